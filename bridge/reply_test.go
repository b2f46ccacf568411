// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"errors"
	"strings"
	"testing"

	"refdesk/bridge/inbox"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

func envelope() inbox.Envelope { return inbox.Envelope{Mailbox: "smtp"} }

// Without a mail server, a simulated patron reply to a captured email joins its ticket.
func TestReplyAsThePatron(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Ålice \"A.\" Moor, BA", "alice@patron.test", "May I renew a book?")
	r.run()
	ack := r.waitForState(ticket, 2, desk.OutSent)
	if m := r.desk.Mails(ticket)[0]; m.QueueID != smtpclient.CaptureID {
		t.Errorf("the queue id is %q", m.QueueID)
	}

	text := "Yes, please:\n.\nFrom Bücher, one.\n=20 & <b>"
	if err := r.b.Reply(t.Context(), ack.MailID, text); err != nil {
		t.Fatal(err)
	}

	all := r.desk.Entries(ticket)
	e := all[len(all)-1]
	if e.Kind != desk.EntryMailIn || e.Held != "" || e.Text != text || e.Email != "alice@patron.test" || e.Blob == "" {
		t.Errorf("the entry is %+v", e)
	}
	if ticket := r.desk.Tickets()[0]; !ticket.Verified || len(r.desk.Tickets()) != 1 {
		t.Errorf("%d tickets, verified %v; who answers has got the mail", len(r.desk.Tickets()), ticket.Verified)
	}

	n := r.answer(ticket, "Done.")
	r.waitForState(ticket, n, desk.OutSent)
	m, _ := r.parsed(ticket, n)
	if m.InReplyTo[0] != e.MessageID || !strings.Contains(m.Text, "> Yes, please:") {
		t.Errorf("it answers %q:\n%s", m.InReplyTo, m.Text)
	}
	if err := r.b.Reply(t.Context(), r.entry(ticket, n).MailID, "Thanks"); err != nil {
		t.Fatal(err)
	}
	if ticket := r.desk.Tickets()[0]; ticket.State != desk.TicketOpen {
		t.Errorf("the ticket is %s, want staff's turn", ticket.State)
	}
}

func TestReplyIsRefused(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.b.composePending(t.Context())
	id := r.desk.Mails(ticket)[0].ID

	for name, tc := range map[string]struct {
		id   uint64
		text string
		code desk.ErrorCode
	}{
		"a mail that isn't out": {id, "x", desk.Conflict},
		"no mail":               {id + 1, "x", desk.NotFound},
		"no text":               {id, " \n", desk.Invalid},
		"a text without end":    {id, strings.Repeat("x", desk.MaxBody+1), desk.Invalid},
	} {
		if err := r.b.Reply(t.Context(), tc.id, tc.text); !errors.Is(err, &desk.Error{Code: tc.code}) {
			t.Errorf("%s: got %v, want %s", name, err, tc.code)
		}
	}

	r.useTransport(nil)
	if err := r.b.Reply(t.Context(), id, "x"); !errors.Is(err, ErrNotCaptured) {
		t.Errorf("with a server: got %v; nobody answers in a patron's place", err)
	}
}

func TestSystemMailNeedsServer(t *testing.T) {
	r := newRig(t)
	if err := r.b.Send(t.Context(), desk.SystemMail{To: "ben@staff.example", Subject: "Welcome", Text: "https://desk.test/invite/x"}); !errors.Is(err, ErrCaptured) {
		t.Errorf("got %v, want ErrCaptured", err)
	}
	if _, captured, err := r.b.MailProblem(t.Context()); err != nil || !captured {
		t.Errorf("got captured %v, error %v; want true without a server", captured, err)
	}

	s := &scripted{}
	r.useTransport(s)
	s.steps = []step{took("q")}
	s.steps[0].ask = false
	if err := r.b.Send(t.Context(), desk.SystemMail{To: "ben@staff.example", Name: "Ben", Subject: "Welcome", Text: "https://desk.test/invite/x"}); err != nil {
		t.Fatal(err)
	}
	if got := s.all(); len(got) != 1 || !strings.Contains(string(got[0].Body), "Auto-Submitted: auto-generated") || !strings.Contains(string(got[0].Body), "invite/x") {
		t.Errorf("sent %q", got)
	}

	how := func() (trouble string, captured bool) {
		t.Helper()
		why, captured, err := r.b.MailProblem(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return why, captured
	}

	if why, captured := how(); why != "" || captured {
		t.Errorf("with a server that works: %q, captured %v", why, captured)
	}

	r.b.accounts.forAddress("help@desk.test").setSendProblem("nobody answers there", false)
	if why, _ := how(); why != "nobody answers there" {
		t.Errorf("got mail problem %q, want the last send error", why)
	}
	if _, err := r.b.propose(t.Context(), &desk.ReportMailAccount{Account: desk.ConfiguredMail, Problem: "the password is wrong", Permanent: true}); err != nil {
		t.Fatal(err)
	}
	if why, _ := how(); why != "the password is wrong" {
		t.Errorf("got mail problem %q, want the stored problem", why)
	}

	if err := r.b.Send(t.Context(), desk.SystemMail{To: "ben\r\nBcc: x@staff.example"}); !errors.Is(err, &desk.Error{Code: desk.Invalid}) {
		t.Errorf("an address with a line break: got %v", err)
	}
}

// Queue stores a notice even without a mail server, and rejects header injection in the recipient.
func TestSystemMailIsQueuedOnce(t *testing.T) {
	r := newRig(t)
	if err := r.b.Queue(t.Context(), desk.SystemMail{To: "ben@staff.example", Name: "Ben", Subject: "Welcome", Text: "https://desk.test/invite/x"}); err != nil {
		t.Fatal(err)
	}

	var due []*desk.MailOut
	if err := r.b.view(t.Context(), func(rd desk.Reader) error {
		due = rd.MailsDue(desk.TimeOf(r.b.cfg.Now()), 10)
		return nil
	}); err != nil {
		t.Fatal(err)
	}

	if len(due) != 1 || due[0].To[0] != "ben@staff.example" || due[0].Purpose != desk.MailNotice {
		t.Fatalf("queued: %+v", due)
	}
	if err := r.b.Queue(t.Context(), desk.SystemMail{To: "ben\r\nBcc: x@staff.example"}); !errors.Is(err, &desk.Error{Code: desk.Invalid}) {
		t.Errorf("an address with a line break: got %v", err)
	}
}
