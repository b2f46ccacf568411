// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"crypto/rand"
	"slices"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

const (
	patronAddress = "alice@patron.test"
	expertAddress = "bob@patron.test"
)

// incoming returns an email to the desk. If to is not nil, it is a reply that quotes it.
func (r *rig) incoming(from, text string, to *mail.Message) mail.Draft {
	d := mail.Draft{
		From:      mimeparse.Address{Addr: from},
		To:        []mimeparse.Address{{Addr: "help@desk.test"}},
		Subject:   "Journal access",
		Date:      r.desk.Now(),
		MessageID: "<" + rand.Text() + "@patron.test>",
		Boundary:  rand.Text(),
		Text:      text,
	}
	if to != nil {
		d.To = to.ReplyTo
		d.Subject = to.Subject
		d.Reply = true
		d.InReplyTo = to.MessageID
		d.References = to.References
		d.Text += "\n\nOn 7 September 2026 at 10:00, Main Library wrote:\n> " + strings.ReplaceAll(to.Text, "\n", "\n> ")
	}
	return d
}

func (r *rig) encode(d mail.Draft) []byte {
	r.t.Helper()
	raw, err := mail.Compose(d)
	if err != nil {
		r.t.Fatal(err)
	}
	return raw
}

func (r *rig) ingestDraft(d mail.Draft) desk.Result {
	r.t.Helper()
	result, err := r.b.inbox.Receive(r.t.Context(), envelope(), bytes.NewReader(r.encode(d)))
	if err != nil {
		r.t.Fatal(err)
	}
	return result
}

// composed composes the pending emails, and returns that of an entry.
func (r *rig) composed(ticket, entry uint64) *mail.Message {
	r.t.Helper()
	r.b.composePending(r.t.Context())
	m, _ := r.parsed(ticket, entry)
	return m
}

// emailFor applies a command as ana, and returns the email that it sends.
func (r *rig) emailFor(c desk.Command) *mail.Message {
	r.t.Helper()
	result := r.desk.Staff("ana", c)
	return r.composed(result.Ticket, result.Entry)
}

func assertSubject(t *testing.T, m *mail.Message, want string) {
	t.Helper()
	if m.Subject != want {
		t.Errorf("got subject %q, want %q", m.Subject, want)
	}
}

func assertQuote(t *testing.T, m *mail.Message, want string) {
	t.Helper()
	if _, got, _ := strings.Cut(m.Text, "\n> "); strings.TrimSpace(got) != want {
		t.Errorf("got quote %q, want %q", got, want)
	}
}

func TestReplyToEmailKeepsItsSubject(t *testing.T) {
	r := newRig(t)
	first := r.ingestDraft(r.incoming(patronAddress, "May I?", nil)).Ticket
	r.desk.Staff("ana", &desk.SetTicketSubject{Ticket: first, Subject: "Renamed by staff"})
	assertSubject(t, r.emailFor(&desk.ReplyTicket{Ticket: first, Text: "Yes."}), "Re: Journal access")

	r.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.SubjectNumberSetting, Value: desk.SettingOn}})
	second := r.ingestDraft(r.incoming(expertAddress, "And I?", nil)).Ticket
	assertSubject(t, r.emailFor(&desk.ReplyTicket{Ticket: first, Text: "Still."}), "Re: Journal access")
	long := strings.Repeat("é ", 10000) // stored as a blob
	assertSubject(t, r.emailFor(&desk.ReplyTicket{Ticket: second, Text: long}), "Re: Journal access [#2]")

	r.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.SubjectNumberSetting}})
	assertSubject(t, r.emailFor(&desk.ReplyTicket{Ticket: second, Text: "Still."}), "Re: Journal access [#2]")
}

func TestSubjectTypedByStaffIsSent(t *testing.T) {
	r := newRig(t)
	m := r.emailFor(&desk.OpenTicket{
		Department: "reference", Subject: "Your interlibrary loan", Email: patronAddress,
		Text: "Phoned, sounded annoyed.", Answer: "It has arrived.",
	})
	assertSubject(t, m, "Your interlibrary loan [#1]")
	assertQuote(t, m, "")
	assertSubject(t, r.emailFor(&desk.ReplyTicket{Ticket: 1, Text: "Until Friday."}), "Re: Your interlibrary loan [#1]")
}

func TestUnverifiedAddressGetsPatronTextOnlyFromStaff(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Cheap Pills", patronAddress, "Pills at HTTPS://a.example/x, www.b.example, c.example/y or d.com? me@e.org")
	ack := r.composed(ticket, 2)
	if _, raw := r.parsed(ticket, 2); bytes.Contains(raw, []byte("Pills")) {
		t.Errorf("the acknowledgement has patron text:\n%s", raw)
	}

	m := r.emailFor(&desk.ReplyTicket{Ticket: ticket, Text: "No, sorry."})
	assertSubject(t, m, "Re: "+ack.Subject)
	assertQuote(t, m, "Pills at [link], [link], [link] or [link]? me@e.org")
	assertQuote(t, r.emailFor(&desk.ReplyTicket{Ticket: ticket, Text: "No.", Quote: desk.QuoteChoice{Omit: true}}), "")
}

func TestAcknowledgementOfEmailUsesItsLanguage(t *testing.T) {
	r := newRig(t)
	ticket := r.ingestDraft(r.incoming(patronAddress, "Hola, no puedo abrir el artículo. Gracias.", nil)).Ticket
	if got := r.composed(ticket, 2).Text; !strings.HasPrefix(got, "Hola") {
		t.Errorf("got %q, want Spanish", got)
	}
}

func TestNewCcKeepsThreadWithoutQuote(t *testing.T) {
	r := newRig(t)
	asked := r.incoming(patronAddress, "May I?", nil)
	ticket := r.ingestDraft(asked).Ticket

	m := r.emailFor(&desk.ReplyTicket{Ticket: ticket, Text: "Bob knows.", Cc: []string{expertAddress}})
	assertQuote(t, m, "")
	if !slices.Contains(m.References, asked.MessageID) {
		t.Errorf("got references %v, want %s", m.References, asked.MessageID)
	}

	chosen := desk.QuoteChoice{Entry: desk.EntryRef{Ticket: ticket, Entry: 1}}
	assertQuote(t, r.emailFor(&desk.ReplyTicket{Ticket: ticket, Text: "See below.", Quote: chosen}), "May I?")
}

func TestAsideSharesNoQuoteOrReference(t *testing.T) {
	r := newRig(t)
	r.staffByMail("ana@staff.example")
	ticket := r.ingestDraft(r.incoming(patronAddress, "May I?", nil)).Ticket
	expert := []string{expertAddress}

	aside := r.emailFor(&desk.ReplyTicket{Ticket: ticket, Text: "May she?", To: expert, Cc: expert})
	advice := r.incoming(expertAddress, "Say no.", aside)
	r.ingestDraft(advice)
	if got := r.lastStaffMail().Text; !strings.Contains(got, "the patron has not seen it") {
		t.Errorf("got notification %q, want a warning", got)
	}

	toPatron := r.emailFor(&desk.ReplyTicket{Ticket: ticket, Text: "No."})
	assertQuote(t, toPatron, "May I?")
	if slices.Contains(toPatron.References, aside.MessageID) || slices.Contains(toPatron.References, advice.MessageID) {
		t.Errorf("the patron got the aside's references: %v", toPatron.References)
	}
	assertQuote(t, r.emailFor(&desk.ReplyTicket{Ticket: ticket, Text: "Thanks.", To: expert}), "Say no.")

	both := &desk.ReplyTicket{Ticket: ticket, Text: "To both.", To: []string{patronAddress, expertAddress}}
	for _, m := range []*mail.Message{aside, r.emailFor(both)} {
		assertQuote(t, m, "")
		if len(m.References) != 0 {
			t.Errorf("got references %v, want none", m.References)
		}
	}

	shared := r.incoming(expertAddress, "As I told you both.", aside)
	shared.Cc = []mimeparse.Address{{Addr: patronAddress}}
	r.ingestDraft(shared)
	assertQuote(t, r.emailFor(both), "As I told you both.")
}

func TestReplyTakesTheSubjectOfTheEmailThatItAnswers(t *testing.T) {
	r := newRig(t)
	n := r.ingestDraft(r.incoming(patronAddress, "May I?", nil)).Ticket
	forwarded := r.emailFor(&desk.ForwardTicket{Ticket: n, To: []string{expertAddress}, Text: "May she?"})
	answered := r.emailFor(&desk.ReplyTicket{Ticket: n, Text: "I have asked."})

	for from, sent := range map[string]*mail.Message{expertAddress: forwarded, patronAddress: answered} {
		response := r.incoming(from, "Which account is it?", sent)
		response.Subject = "[campus.test #4471] Access [#99]"
		response.Reply = false
		raw := append([]byte("Precedence: bulk\r\n"), r.encode(response)...)
		got, err := r.b.inbox.Receive(t.Context(), envelope(), bytes.NewReader(raw))
		if err != nil {
			t.Fatal(err)
		}
		assertSubject(t, r.emailFor(&desk.ReplyTicket{Ticket: got.Ticket, Text: "This one."}), "Re: "+response.Subject)
	}

	withNewcomer := &desk.ReplyTicket{Ticket: n, Text: "Adding a tutor.", Cc: []string{"tutor@patron.test"}}
	assertSubject(t, r.emailFor(withNewcomer), "Re: Journal access")
}
