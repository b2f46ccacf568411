// SPDX-License-Identifier: Apache-2.0

package router

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

const t1 = "t1@chat.desk.example"

// ticket makes the desk's first ticket, by lena.
func (h *testDesk) ticket() {
	h.t.Helper()
	h.do(desk.StaffActor("lena", ""), &desk.OpenTicket{
		Department: "reference",
		Subject:    "Old maps",
		Name:       "Ida",
		Email:      "ida@example.org",
		Text:       "Have you got them?",
	})
}

// mail lets a patron's mail come in to ticket 1.
func (h *testDesk) mail(from, text string) {
	h.t.Helper()
	hash := fmt.Sprintf("%x", sha256.Sum256([]byte(text)))
	h.do(desk.NodeActor("n0"), &desk.IngestMail{
		Group:      "help",
		Mailbox:    "INBOX",
		Department: "reference",
		From:       from,
		Subject:    "Re",
		Text:       text,
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		BodyHash:   hash,
		Blob:       hash,
		DedupeKey:  hash,
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: 1}},
	})
}

// answers counts the emails that staff have sent to the patron of ticket 1.
func (h *testDesk) answers() (n int) {
	h.t.Helper()
	err := h.View(h.ctx, desk.NodeActor("n0"), func(r desk.Reader) error {
		all, err := r.Entries(1, 0, 0)
		for _, e := range all {
			if e.Purpose == desk.MailAnswer && e.Mail == desk.OutToCompose {
				n++
			}
		}
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}

	return n
}

func TestNewTicketShowsQuestionOnce(t *testing.T) {
	const question = "Where is the map?"
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	h.do(desk.StaffActor("lena", ""), &desk.OpenTicket{
		Department: "reference",
		Subject:    question,
		Text:       question,
		Email:      "ida@example.org",
		For:        desk.ForCreator,
		Assignee:   "ana",
	})

	got := ""
	for !strings.Contains(got, "What you type here is a draft") {
		got += xmpp.Body(ana.receive(t1, "")) + "\n"
	}
	got += strings.Join(ana.bodiesSoFar(question), "\n")
	if strings.Count(got, question) != 1 {
		t.Errorf("got %q, want the question once", got)
	}
}

func TestTicketIsInAssigneesRoster(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	ben := h.online("ben", 0)
	h.ticket()
	ana.receive(bot, "New ticket 1 Ida – Old maps")
	h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: 1, To: "ana"})
	item := ana.expectPush(t1)
	if got := item.Attr("name"); got != "Ticket 1 – Ida – Old maps" || item.ChildText(xmpp.NSRoster, "group") != groupTickets {
		t.Errorf("the contact: %s", item)
	}
	ana.expectPresence(t1 + "/patron")
	ana.receive(t1, "Lena has assigned you ticket 1")
	ana.receive(t1, "Have you got them?")

	ana.write(t1, "Dear Ida,")
	ana.receive(t1, "Draft to ida@example.org. Your signature")
	ana.write(t1, "we have got them.")
	ana.receive(t1, "Draft, 2 lines.")
	if n := h.answers(); n != 0 {
		t.Fatalf("%d mails without !send", n)
	}
	ana.write(t1, "!send")
	ana.receive(t1, `Sending "Dear Ida," (2 lines) to ida@example.org`)
	if n := h.answers(); n != 1 {
		t.Errorf("%d mails after !send", n)
	}
	ana.write(t1, "!undo")
	ana.receive(t1, "Your email was cancelled")

	h.mail("ida@example.org", "thanks")
	ana.receive(t1, "ida@example.org: thanks")
	ana.receive(bot, "New email in ticket 1 Ida – Old maps")
	h.mail("tim@example.org", "metoo")
	if body := xmpp.Body(ana.receive(t1, "is on hold")); strings.Contains(body, "metoo") {
		t.Errorf("a held mail is shown: %s", body)
	}
	ben.sync()
	ana.write(t1, "!close")
	ana.receive(t1, "Not closed: nobody has answered this")
	ana.write(t1, "!close")
	ana.receive(t1, "an email in ticket 1 is on hold; please check it on the staff pages first")
	h.do(desk.StaffActor("lena", ""), &desk.DismissEntry{Ticket: 1, Entry: 6})
	ana.write(t1, "!close")
	if item := ana.expectPush(t1); item.Attr("subscription") != "remove" {
		t.Errorf("after the close: %s", item)
	}
}

func TestNumberSentToBotOpensTicket(t *testing.T) {
	h := newTestDesk(t, 1)
	h.ticket()
	ana := h.online("ana", 0)
	ana.write(bot, "1")
	ana.expectPush(t1)
	ana.receive(t1, "Have you got them?")
	ana.receive(bot, "Ticket 1 Ida (unassigned)")
	h.mail("ida@example.org", "hello")
	ana.receive(t1, "hello") // she has it open
	ana.ask("", "set", "<query xmlns='jabber:iq:roster'><item jid='"+t1+"' subscription='remove'/></query>")

	if item := ana.expectPush(t1); item.Attr("subscription") == "remove" {
		ana.sync()
	} else {
		t.Errorf("what is not one's own can be taken off: %s", item)
	}

	ana.write(t1, "!claim")
	ana.expectPush(t1)
	ana.receive(t1, "Ticket 1 is yours")
}

func TestOtherDepartmentsTicketIsHidden(t *testing.T) {
	h := newTestDesk(t, 1)
	h.ticket()
	dora := h.online("dora", 0)
	if got := string(xmpp.ReadError(dora.ask(t1, "get", "<query xmlns='http://jabber.org/protocol/disco#info'/>"))); got != "item-not-found" {
		t.Errorf("disco of the ticket: %s", got)
	}

	dora.write(t1, "Dear Ida,")
	dora.receive(t1, "ticket 1 doesn't exist, or you don't have access to it")
	ana := h.online("ana", 0)
	if got := ana.ask(t1, "get", "<query xmlns='http://jabber.org/protocol/disco#items' node='http://jabber.org/protocol/commands'/>"); !strings.Contains(got.String(), "reply") {
		t.Errorf("the commands: %s", got)
	}
	if got := ana.ask(t1, "get", "<vCard xmlns='vcard-temp'/>"); !strings.Contains(got.String(), "Ticket 1 – Ida") {
		t.Errorf("the card: %s", got)
	}
}

func TestOfflineTicketEntriesHaveDelay(t *testing.T) {
	h := newTestDesk(t, 1)
	h.ticket()
	ana := h.online("ana", 0)
	h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: 1, To: "ana"})
	h.confirm(ana, ana.receive(t1, "Have you got them?"))
	h.disconnect(ana)
	h.mail("ida@example.org", "thanks")
	again := h.reconnect("ana", 0)
	if el := again.receive(t1, "ida@example.org: thanks"); el.Child(xmpp.NSDelay, "delay") == nil {
		t.Errorf("without its time: %s", el)
	}
}

func TestTicketIsFoundInListAndDomain(t *testing.T) {
	h := newTestDesk(t, 1)
	h.ticket()
	h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: 1, To: "ana"})
	ana := h.signIn("ana", 0)
	if got := ana.ask("", "get", "<query xmlns='jabber:iq:roster'/>").String(); !strings.Contains(got, t1) {
		t.Errorf("the list: %s", got)
	}
	if got := ana.ask("chat.desk.example", "get", "<query xmlns='http://jabber.org/protocol/disco#items'/>").String(); !strings.Contains(got, t1) {
		t.Errorf("the domain: %s", got)
	}

	ana.Send("<presence/>")
	ana.expectPresence(t1 + "/patron")
}

func TestEncryptedMessageIsNotAddedToDraft(t *testing.T) {
	h := newTestDesk(t, 1)
	h.ticket()
	ana := h.online("ana", 0)
	ana.Send("<message type='chat' id='x' to='" + t1 + "'><body>I sent you an OMEMO encrypted message</body><encrypted xmlns='eu.siacs.conversations.axolotl'/></message>")
	ana.receive(t1, "encrypted")

	err := h.View(h.ctx, desk.StaffActor("ana", ""), func(r desk.Reader) error {
		if d, _ := r.Draft(1); d != nil {
			t.Errorf("drafted %q", d.Lines)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// TestTicketReplyIsHeldAfterNewEntry: colleagues see that ana is typing before she has sent a line.
// Entries that arrive before she sends her reply are shown to her, and hold it until another !send.
func TestTicketReplyIsHeldAfterNewEntry(t *testing.T) {
	h := newTestDesk(t, 1)
	h.ticket()
	ana := h.online("ana", 0)
	h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: 1, To: "ana"})
	ana.receive(t1, "Have you got them?")

	writing := func(state string, want int) {
		t.Helper()
		ana.Send("<message type='chat' to='" + t1 + "'><" + state + " xmlns='http://jabber.org/protocol/chatstates'/></message>")
		ana.sync()
		err := h.View(h.ctx, desk.StaffActor("lena", ""), func(r desk.Reader) error {
			ticket, err := r.Ticket(1)
			if err != nil {
				return err
			}

			found := r.Typists(ticket, h.Now())
			if len(found) != want {
				t.Errorf("after %s: %v write", state, found)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}

	writing("composing", 1)
	writing("paused", 0)
	writing("composing", 1)
	h.mail("ida@example.org", "no maps, please")
	ana.receive(t1, "no maps, please")
	h.do(desk.StaffActor("lena", ""), &desk.AddNote{Ticket: 1, Text: "She means it."})
	ana.write(t1, "The maps are here.")
	ana.receive(t1, "Draft to")
	ana.write(t1, "!send")
	body := xmpp.Body(ana.receive(t1, "Not sent: this arrived while you were writing"))
	if !strings.Contains(body, "no maps, please") || !strings.Contains(body, "She means it.") || h.answers() != 0 {
		t.Errorf("%d answers; she reads %s", h.answers(), body)
	}

	ana.write(t1, "!send")
	ana.receive(t1, `Sending "The maps are here." to ida@example.org`)
}

// TestReadingTicketIsAudited: opening a colleague's ticket in an XMPP client is recorded in the audit
// log, like opening its page.
func TestReadingTicketIsAudited(t *testing.T) {
	h := newTestDesk(t, 1)

	ana := h.online("ana", 0)
	ben := h.online("ben", 0)
	h.ticket()
	h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: 1, To: "ana"})
	ana.receive(t1, "Have you got them?")
	for _, s := range []*staffClient{ben, ana} {
		s.write(bot, "1")
		s.receive(t1, "Have you got them?")
	}

	var noted []*desk.AuditEntry
	err := h.View(h.ctx, desk.NodeActor("n0"), func(r desk.Reader) error {
		noted = r.AuditLog(desk.AuditFilter{What: desk.AuditRead}, desk.PageRequest{}).Rows
		return nil
	})
	if err != nil || len(noted) != 1 || noted[0].By != "ben" || noted[0].Owner != "ana" || noted[0].Ref != 1 {
		t.Errorf("the log has %+v, %v", noted, err)
	}
}

func TestBotRepeatsWarningAboutUnsentDraft(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	h.ticket()
	ana.write(bot, "!claim 1")
	if got := ana.expectPush(t1).Attr("subscription"); got != "both" {
		t.Errorf("got subscription %q, want both", got)
	}

	assertWarnings := func(to, command string, want int) {
		t.Helper()
		ana.write(to, command)
		if got := ana.bodiesSoFar("unsent draft.\nReopen the ticket: !reopen 1"); len(got) != want {
			t.Errorf("%s: got %q, want %d warnings", command, got, want)
		}
	}

	assertWarnings(t1, "Yes, it is in", 0)
	h.mail("ida@example.org", "thanks")
	assertWarnings(t1, "!close", 0) // shows the email first
	assertWarnings(t1, "!close", 1)
	assertWarnings(bot, "!reopen 1", 0)
	assertWarnings(bot, "!close 1", 1)
	assertWarnings(bot, "!reopen 1", 0)

	h.mail("tim@example.org", "metoo") // on hold, so closing is refused
	assertWarnings(t1, "!close", 0)
	assertWarnings(t1, "!close", 0)
}
