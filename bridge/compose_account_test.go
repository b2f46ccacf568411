// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// Nothing follows the quote in a reply, because mail clients would treat it as new text.
func TestQuoteComesLast(t *testing.T) {
	for name, plus := range map[string]desk.MailTestOutcome{"nothing is known": desk.MailTestUnknown, "plus-addresses arrive": desk.MailTestYes, "they don't": desk.MailTestNo} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			r.desk.Admin(&desk.SetMailTestResult{Result: desk.MailTestResult{Account: desk.ConfiguredMail, Plus: plus}})
			ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew?")
			r.b.composePending(t.Context())
			ack, _ := r.parsed(ticket, 2)
			_, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader(patronEmail("1", "The red one.", "To: help@desk.test", "Subject: Books", "In-Reply-To: "+ack.MessageID)))
			if err != nil {
				t.Fatal(err)
			}

			n := r.answer(ticket, "Yes.")
			r.b.composePending(t.Context())
			m, _ := r.parsed(ticket, n)
			if !strings.HasPrefix(m.Text, "Yes.\n\nAna\nMain Library") {
				t.Errorf("the text is %q", m.Text)
			}
			if has := strings.Contains(m.Text, "[ref:"); has != (plus != desk.MailTestYes) {
				t.Errorf("a line leads back: %v", has)
			}
			if has := len(m.ReplyTo) > 0 && strings.Contains(m.ReplyTo[0].Addr, "+t1."); has != (plus != desk.MailTestNo) {
				t.Errorf("the address leads back: %v (%v)", has, m.ReplyTo)
			}

			if !strings.HasSuffix(strings.TrimSpace(m.Text), "wrote:\n> The red one.") {
				t.Errorf("the quotation isn't last: %q", m.Text)
			}
		})
	}
}

// If the server allows only one sender address, it is used for both From and the envelope.
func TestAccountThatMayUseOneAddress(t *testing.T) {
	r := newRig(t)
	const only = "library@university.test"
	r.desk.Admin(&desk.SetMailTestResult{Result: desk.MailTestResult{
		Account:  desk.ConfiguredMail,
		Sent:     true,
		From:     only,
		Envelope: only,
	}})

	s := &scripted{}
	r.useTransport(s)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.run()
	r.waitForState(ticket, 2, desk.OutSent)
	m, _ := r.parsed(ticket, 2)
	if m.From[0].Addr != only || !strings.HasPrefix(m.ReplyTo[0].Addr, "library+t1.") || s.all()[0].From != only {
		t.Errorf("from %v, reply to %v, envelope %s", m.From, m.ReplyTo, s.all()[0].From)
	}
}

// The results of an account test apply to the next message, even if the node has cached the account.
func TestFindingsApplyImmediately(t *testing.T) {
	r := newRig(t)
	for _, id := range []string{desk.ConfiguredMail, "help"} {
		if id == "help" {
			r.desk.Admin(&desk.SetMailAccount{Account: desk.MailAccount{
				ID:      id,
				Address: "help@desk.test",
				Server:  "127.0.0.1:9",
				SignIn:  desk.MailPassword,
			}})
			if err := r.b.accounts.reload(t.Context()); err != nil {
				t.Fatal(err)
			}
		}

		r.desk.Admin(&desk.SetMailTestResult{Result: desk.MailTestResult{Account: id, Plus: desk.MailTestNo}})
		ticket := r.desk.Ask("Alice", id+"@patron.test", "May I renew?")
		r.b.composePending(t.Context())
		if m, _ := r.parsed(ticket, 2); len(m.ReplyTo) != 0 {
			t.Errorf("%s: answers go to %v, which is lost", id, m.ReplyTo)
		}
	}
}
