// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mail"
	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// Two desks that email each other do not start a loop of acknowledgements.
func TestTwoDesks(t *testing.T) {
	a := newRig(t)
	b := newRig(t)
	b.cfg.Domain, b.cfg.DeskKeys = "other.test", []mail.Key{{ID: 'a', Secret: []byte("fedcba9876543210fedcba9876543210")}}
	var sockets [2]net.Listener

	for i := range sockets {
		var err error
		sockets[i], err = net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
	}

	var mails atomic.Int32
	for i, r := range []*rig{a, b} {
		r.cfg.Listen = sockets[i]
		r.cfg.Account.Server = sockets[1-i].Addr().String()
		r.cfg.Account.TLS = maildial.NoTLS
		r.desk.After(func(c desk.Command) error {
			if _, ok := c.(*desk.MailSent); ok {
				mails.Add(1)
			}
			return nil
		})

		r.newBridge()
		r.run()
	}

	ticket := a.desk.Ask("The other desk", "help@other.test", "?")
	a.waitForState(ticket, 2, desk.OutSent)
	testenv.Eventually(t, "the other desk has it", func() bool { return len(b.desk.Tickets()) == 1 })
	if e := b.desk.Entries(1); len(e) != 1 || !e[0].Auto {
		t.Errorf("the other desk made %+v of it", e)
	}

	// A person of the first desk writes; the other acknowledges it, and that is a program's mail again.
	from := "help@desk.test"
	_, err := b.b.inbox.Receive(t.Context(), inbox.Envelope{Mailbox: "smtp", From: &from}, strings.NewReader(
		"From: help@desk.test\r\nDate: "+time.Now().Format(time.RFC1123Z)+"\r\nMessage-ID: <1@desk.test>\r\nSubject: Hello\r\n\r\nAre you there?\r\n"))
	if err != nil {
		t.Fatal(err)
	}

	b.waitForState(2, 2, desk.OutSent)
	testenv.Eventually(t, "the acknowledgement is in", func() bool { return len(a.desk.Tickets()) == 2 })
	if e := a.desk.Entries(2); len(e) != 1 || !e[0].Auto {
		t.Errorf("the first desk made %+v of it", e)
	}

	n := a.answer(ticket, "Are you there?")
	a.waitForState(ticket, n, desk.OutSent)
	testenv.Eventually(t, "the answer is in", func() bool { return len(b.desk.Entries(1)) == 2 })
	if got := mails.Load(); got > 3 {
		t.Errorf("%d mails went between the desks, want 3 at most", got)
	}

	for _, r := range []*rig{a, b} {
		r.desk.Read(func(rd desk.Reader) error {
			wanted := rd.MailsToCompose(10)
			if len(wanted) != 0 {
				t.Errorf("%d mails more are wanted", len(wanted))
			}
			return nil
		})
	}
}

// An autoresponder without Auto-Submitted headers receives at most three emails.
func TestVacationResponder(t *testing.T) {
	r := newRig(t)
	r.run()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	for n := range 6 {
		_, err := r.b.inbox.Receive(t.Context(), envelope(), strings.NewReader("From: alice@patron.test\r\nDate: "+r.desk.Now().Format(time.RFC1123Z)+
			fmt.Sprintf("\r\nSubject: I have got your mail\r\nMessage-ID: <%d@patron.test>\r\n\r\nI read my mail on Monday.\r\n", n)))
		if err != nil {
			t.Fatal(err)
		}
	}

	r.waitForState(ticket, 2, desk.OutSent)
	r.b.composePending(t.Context())
	sent := 0
	for _, ticket := range r.desk.Tickets() {
		sent += len(r.desk.Mails(ticket.Number))
	}

	if sent > 3 {
		t.Errorf("%d mails to a program that never says it is one, want 3 at most", sent)
	}
}
