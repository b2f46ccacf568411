// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"crypto/rand"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// receiveFromMara delivers an email with further header fields, and returns its entry.
func (r *rig) receiveFromMara(header, body string) *desk.TicketEntry {
	r.t.Helper()
	raw := "From: Mara Test <mara@patron.test>\nSubject: Locked out\nMessage-ID: <" + rand.Text() + "@patron.test>\n" + header + "\n" + body
	result, err := r.b.inbox.Receive(r.t.Context(), envelope(), strings.NewReader(raw))
	if err != nil {
		r.t.Fatal(err)
	}
	return r.entry(result.Ticket, result.Entry)
}

// answerAndRedact returns the acknowledgement and a reply that were composed before a PIN was redacted.
func (r *rig) answerAndRedact() (ack, answer *mail.Message) {
	ticket := r.receiveFromMara("", "I cannot open https://example.org/account.\nMy PIN is 48213 and it used to work.\nMara").Ticket
	r.b.composePending(r.t.Context())
	n := r.answer(ticket, "We will look into it.")
	r.b.composePending(r.t.Context())
	ack, _ = r.parsed(ticket, 2)
	answer, _ = r.parsed(ticket, n)
	r.desk.Staff("ana", &desk.RedactTicket{Ticket: ticket, Word: "48213"})
	return ack, answer
}

func replyQuoting(m *mail.Message) string {
	return "Any news?\n\nOn 18 Dec 2026 at 09:14, Ana <help@desk.test> wrote:\n> " + strings.ReplaceAll(m.Text, "\n", "\n> ")
}

func TestQuotesOfOurEmailsAfterRedaction(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, client := range mailtest.Clients() {
		r := newRig(t)
		ack, answer := r.answerAndRedact()
		for _, m := range []*mail.Message{ack, answer} {
			header := "In-Reply-To: " + m.MessageID + "\n"
			body, page := client.Answer("Any news?", sentAs(m.FromAddress().Name, m.Subject, time.Unix(1e9, 0), m.Text, m.HTML))
			if page != "" {
				header += "Content-Type: text/html\n"
				body = page
			}

			e := r.receiveFromMara(header, body)
			if e.Text != "Any news?" || strings.Contains(e.Trimmed, "48213") || e.MayRepeat || e.Blob != "" || e.QuoteMasked != strings.Contains(m.Text, "48213") {
				t.Errorf("%s: got %q, trimmed %q, flagged %t, original %q, want only the new text", client.Name, e.Text, e.Trimmed, e.MayRepeat, e.Blob)
			}
		}
	}
}

func TestOriginalIsDiscardedOnlyIfNothingIsLost(t *testing.T) {
	long := strings.Repeat("word ", desk.MaxBody/4)
	for name, c := range map[string]struct {
		header, body      string
		original, flagged bool
	}{
		"quote":                {"", "QUOTE", false, false},
		"automatic reply":      {"Auto-Submitted: auto-replied\n", "QUOTE", false, false},
		"announced correction": {"", "Corrected below. QUOTE", true, true},
		"no quote":             {"", "Any news?", true, false},
		"long text":            {"", long + "QUOTE", true, true},
		"long trimmed text":    {"", "QUOTE\n> " + long, true, true},
	} {
		r := newRig(t)
		_, m := r.answerAndRedact()
		e := r.receiveFromMara(c.header+"In-Reply-To: "+m.MessageID+"\n", strings.Replace(c.body, "QUOTE", replyQuoting(m), 1))
		if (e.Blob != "") != c.original || e.MayRepeat != c.flagged || strings.Contains(e.FullText(), "48213") {
			t.Errorf("%s: got %.400q, original %q, flagged %t, want %t and %t", name, e.FullText(), e.Blob, e.MayRepeat, c.original, c.flagged)
		}
	}
}

func TestWordTypedInPlaceOfSecretIsNotLostSilently(t *testing.T) {
	r := newRig(t)
	_, m := r.answerAndRedact()
	quote := strings.NewReplacer("48213", "77777", "Any news?", "").Replace(replyQuoting(m))
	for name, c := range map[string]struct {
		body string
		kept bool
	}{
		"no sign of editing": {"Thanks" + quote, false},
		"no other text":      {quote, true},
		"only a signature":   {"Sent from my iPhone" + quote, true},
		"pointer":            {"See below." + quote, true},
		"another edit":       {"Thanks" + strings.Replace(quote, "look into it.", "look into it. Please do!", 1), true},
	} {
		e := r.receiveFromMara("In-Reply-To: "+m.MessageID+"\n", c.body)
		if !e.QuoteMasked || (e.Blob != "") != c.kept || e.MayRepeat != c.kept {
			t.Errorf("%s: got %+v, want the replacement recorded, and the original and flag = %t", name, e, c.kept)
		}
	}
}

func TestStaffReplyQuotingRedactedText(t *testing.T) {
	r := newRig(t)
	r.staffByMail("ana@staff.example")
	ticket := r.desk.Ask("Mara Test", "mara@patron.test", "My PIN is 48213 and it used to work.")
	r.desk.Admin(&desk.AssignTicket{Ticket: ticket, To: "ana"})
	notice := r.lastStaffMail()
	r.desk.Staff("ana", &desk.RedactTicket{Ticket: ticket, Word: "48213"})

	raw := "From: ana@staff.example\nSubject: Re: " + notice.Subject + "\nIn-Reply-To: " + notice.MessageID + "\n\n" + replyQuoting(notice)
	result, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader(raw))
	if err != nil {
		t.Fatal(err)
	}
	if e := r.entry(ticket, result.Entry); e.Text != "Any news?" || strings.Contains(e.Subject+e.Trimmed, "48213") || e.MayRepeat || e.Blob != "" {
		t.Errorf("got %+v, want the reply without the PIN or the original", e)
	}
}

func TestRedactionWhileReceiving(t *testing.T) {
	r := newRig(t)
	_, m := r.answerAndRedact()
	r.desk.Before(func(c desk.Command) error {
		if _, ok := c.(*desk.IngestMail); ok {
			r.desk.Staff("ana", &desk.RedactTicket{Ticket: 1, Word: "account"})
		}
		return nil
	})

	if e := r.receiveFromMara("In-Reply-To: "+m.MessageID+"\n", replyQuoting(m)); !e.MayRepeat {
		t.Errorf("got %+v, want it flagged", e)
	}
}

func TestTrimmedTextIsMaskedRedactedAndNeverSent(t *testing.T) {
	r := newRig(t)
	_, m := r.answerAndRedact()
	e := r.receiveFromMara("In-Reply-To: "+m.MessageID+"\n", "Paid.\n-- \nHeron House, 4111 1111 1111 1111, Alder\nLane")
	preview, err := desk.Read(t.Context(), r.desk, desk.StaffActor("ana", ""), func(rd desk.Reader) (*desk.RedactionPreview, error) {
		return rd.PreviewRedaction(e.Ticket, "Alder Lane")
	})
	if err != nil || len(preview.Matches) != 1 {
		t.Errorf("preview = %+v, %v, want the match in the trimmed text", preview, err)
	}

	r.desk.Staff("ana", &desk.RedactTicket{Ticket: e.Ticket, Word: "Alder Lane"})
	if got, want := r.entry(e.Ticket, e.N).Trimmed, "Heron House, [card number], [redacted]\n[redacted]"; got != want {
		t.Errorf("trimmed text = %q, want %q", got, want)
	}

	n := r.answer(e.Ticket, "Thank you.")
	r.b.composePending(t.Context())
	sent, _ := r.parsed(e.Ticket, n)
	for _, item := range r.forwardItems(e.Ticket) {
		sent.Text += item.Text
	}
	if !strings.Contains(sent.Text, "> Paid.") || strings.Contains(sent.Text, "Heron") {
		t.Errorf("reply and forward = %q, want only the shown text", sent.Text)
	}

	r.desk.Staff("ana", &desk.RedactTicket{Ticket: e.Ticket, Entry: e.N})
	if got := r.entry(e.Ticket, e.N).FullText(); got != "[redacted]" {
		t.Errorf("redacted message = %q, want only the placeholder", got)
	}
}

func TestFlaggedSubjectIsNotSentUntilChecked(t *testing.T) {
	for _, next := range []string{"nothing", "split", "another email", "message redacted"} {
		r := newRig(t)
		_, m := r.answerAndRedact()
		receive := func(body string) *desk.TicketEntry {
			raw := "From: mara@patron.test\nSubject: About 48213\nMessage-ID: <" + rand.Text() + "@patron.test>\nIn-Reply-To: " + m.MessageID
			result, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader(raw+"\n\n"+body))
			if err != nil {
				t.Fatal(err)
			}
			return r.entry(result.Ticket, result.Entry)
		}

		e := receive("See this.\n\n> PIN: 48213")
		switch next {
		case "split":
			e = r.entry(r.desk.Staff("ana", &desk.SplitTicket{Ticket: e.Ticket, Entry: e.N}).Ticket, 1)
		case "another email":
			receive("Any news?")
		case "message redacted":
			r.desk.Staff("ana", &desk.RedactTicket{Ticket: e.Ticket, Entry: e.N})
		}

		for _, checked := range []bool{false, true} {
			n := r.answer(e.Ticket, "Thank you.")
			r.b.composePending(t.Context())
			if sent, _ := r.parsed(e.Ticket, n); strings.Contains(sent.Subject, "48213") != (checked && next != "split") {
				t.Errorf("%s, checked = %t: got subject %q", next, checked, sent.Subject) // a running thread keeps its subject
			}
			r.desk.Staff("ana", &desk.MarkEntryChecked{Ticket: e.Ticket, Entry: e.N})
		}
	}
}

func TestRepeatOutsideAQuoteIsKeptAndFlagged(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range []struct{ before, passage, after, secret string }{
		{"Please hold Emma.\n\n", "-- \nTed Sigg\nMobile 07700 900789\nHistory Department", "", "07700 900789"},
		{"Please hold Emma.\n\n", "-- \nOli Quinn\nHome: 12 Larkspur Lane", "", "12 Larkspur Lane"},
		{"Please hold Emma.\n\n", "Oli Quinn\nHeron House", "", "Heron House"},
		{"Please hold Emma.\nAl\n", "Tel 900789", "", "900789"},
		{"", "The code on my card is Stoat73m I believe.", "", "Stoat73m"},
		{"I am locked out. ", "My password is quillwort.", " Can you help?", "quillwort"},
	} {
		for _, quotes := range []bool{false, true} {
			r := newRig(t)
			ticket := r.receiveFromMara("", c.before+c.passage+c.after).Ticket
			n := r.answer(ticket, "We will look into it.")
			r.b.composePending(t.Context())
			m, _ := r.parsed(ticket, n)
			r.desk.Staff("ana", &desk.RedactTicket{Ticket: ticket, Word: c.secret})

			header := "In-Reply-To: " + m.MessageID + "\n"
			quote := ""
			if quotes {
				quote = strings.TrimPrefix(replyQuoting(m), "Any news?")
			}
			if e := r.receiveFromMara(header, "Dear Ana,\nIs it in by 5?\nOli"+quote); e.MayRepeat {
				t.Errorf("%q, quote %t: %q is flagged", c.passage, quotes, e.FullText())
			}

			for _, start := range []string{"Resending:\n\n", "Once more.\n\n"} { // the thread then has the line
				e := r.receiveFromMara(header, start+c.passage+"\n"+quote)
				if !e.MayRepeat || !strings.Contains(e.FullText(), c.secret) {
					t.Errorf("quote %t: got %q, flagged %t, want it kept and flagged", quotes, e.FullText(), e.MayRepeat)
				}
			}
		}
	}
}
