// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"net"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// serverRig is a desk that sends through a real Postfix, with STARTTLS and a password, and reads
// from a real Dovecot.
type serverRig struct {
	*rig
	post *mailtest.Postfix
	box  *mailtest.Dovecot
}

func newReal(t *testing.T, settings ...string) *serverRig {
	t.Helper()
	t.Parallel() // the servers keep a test waiting, not the processor
	mailtest.Need(t, "swaks")
	r := &serverRig{rig: newRig(t), box: mailtest.StartDovecot(t)}
	r.post = mailtest.StartPostfix(t, r.box, "", settings...)

	r.cfg.Account = LocalAccount{Password: "deskpw", MailAccount: desk.MailAccount{
		Server:  mailtest.Loopback(r.post.Submission),
		TLS:     maildial.StartTLS,
		IMAP:    mailtest.Loopback(r.box.IMAP),
		IMAPTLS: maildial.StartTLS,
		User:    "desk",
	}}

	r.cfg.TLS = r.box.Trust
	r.cfg.Poll = 2 * time.Second
	r.newBridge()
	return r
}

// startBridge starts the Bridge and waits until it reads the mailbox. Earlier messages are ignored.
func (r *serverRig) startBridge() (end func()) {
	r.t.Helper()
	end = r.run()
	testenv.Eventually(r.t, "the mailbox is read", func() bool { return isReading(r.b, desk.ConfiguredMail) })
	return end
}

// waitForMail waits until a patron has the given number of messages, and returns the newest.
func (r *serverRig) waitForMail(name string, n int) *mail.Message {
	r.t.Helper()
	testenv.Eventually(r.t, fmt.Sprintf("%s has %d mails", name, n), func() bool { return len(r.box.Mails(name, "")) == n })
	all := r.box.Mails(name, "")
	return mail.Parse(r.t.Context(), strings.NewReader(all[len(all)-1]))
}

// patronEmail returns a message from alice.
func patronEmail(id, text string, more ...string) string {
	return strings.Join(append(more, "From: Alice <alice@patron.test>", "Date: "+time.Now().Format(time.RFC1123Z), "Message-ID: <"+id+"@patron.test>"), "\r\n") +
		"\r\n\r\n" + strings.ReplaceAll(text, "\n", "\r\n") + "\r\n"
}

// waitForEntries waits until a ticket has the given number of entries, and returns the last.
func (r *serverRig) waitForEntries(ticket uint64, n int) *desk.TicketEntry {
	r.t.Helper()
	testenv.Eventually(r.t, fmt.Sprintf("ticket %d has %d entries", ticket, n), func() bool { return len(r.desk.Entries(ticket)) == n })
	return r.desk.Entries(ticket)[n-1]
}

func TestThroughPostfixAndDovecot(t *testing.T) {
	r := newReal(t)
	r.startBridge()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew a book?")
	m := r.waitForMail("alice", 1)
	if e := r.waitForState(ticket, 2, desk.OutSent); e.MessageID != m.MessageID {
		t.Errorf("the patron has %s, the desk sent %s", m.MessageID, e.MessageID)
	}
	if id := r.desk.Mails(ticket)[0].QueueID; id == "" || strings.Contains(id, " ") {
		t.Errorf("the queue id is %q", id)
	}
	if e := r.entry(ticket, 1); e.Text != "May I renew a book?" {
		t.Errorf("the question is %q", e.Text)
	}

	// By the address alone, with all ids gone and another subject.
	r.post.Inject("alice@patron.test", m.ReplyTo[0].Addr, patronEmail("1", "By the address.", "To: "+m.ReplyTo[0].Addr, "Subject: something else"))
	if e := r.waitForEntries(ticket, 3); e.Text != "By the address." || e.Held != "" {
		t.Errorf("by the address: %+v", e)
	}
	// By the id alone, to the plain address.
	r.post.Inject("alice@patron.test", "help@desk.test", patronEmail("2", "By the id.\n\nOn Monday, 7 September 2026 at 10:00 Main Library <help@desk.test> wrote:\n> quoted", "To: help@desk.test", "Subject: x", "In-Reply-To: "+m.MessageID))
	if e := r.waitForEntries(ticket, 4); e.Text != "By the id." || e.Held != "" {
		t.Errorf("by the id: %+v", e)
	}
	// By the reference to the patron's own mail, from somebody who has no part in the ticket: staff
	// decide about him.
	r.post.Inject("bob@patron.test", "help@desk.test", strings.Replace(patronEmail("3", "Me too.", "To: help@desk.test", "Subject: x", "In-Reply-To: <1@patron.test>"), "Alice <alice@", "Bob <bob@", 1))
	testenv.Eventually(t, "all are filed", func() bool { return len(r.box.Mails("desk", "Refdesk/Done")) == 3 })
	if e := r.waitForEntries(ticket, 5); e.Text != "Me too." || e.Held != desk.HeldUnknownSender || len(r.desk.Tickets()) != 1 {
		t.Errorf("somebody else in the thread: %+v, %d tickets", e, len(r.desk.Tickets()))
	}

	n := r.answer(ticket, "Yes.\n.\nFrom now on.")
	m = r.waitForMail("alice", 2)
	r.waitForState(ticket, n, desk.OutSent)
	if !strings.HasPrefix(m.Text, "Yes.\n.\nFrom now on.") || !slices.Contains(m.References, "<1@patron.test>") {
		t.Errorf("the answer is %q, references %q", m.Text, m.References)
	}
	if n := len(r.box.Mails("bob", "")); n != 0 {
		t.Errorf("who was not let in has %d mails", n)
	}
}

// A reply written in NeoMutt joins its ticket with the quote trimmed.
func TestNeomutt(t *testing.T) {
	r := newReal(t)
	r.startBridge()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew a book?")
	m := r.waitForMail("alice", 1)
	mailtest.Neomutt(t, r.box, r.post, "alice", "Yes, the red one.")
	e := r.waitForEntries(ticket, 3)
	if e.Text != "Yes, the red one." || e.Held != "" || e.Email != "alice@patron.test" {
		t.Errorf("neomutt's answer to %s became %+v", m.MessageID, e)
	}
}

// Mail queued during an SMTP outage is delivered afterwards, without using up its retries.
func TestServerDown(t *testing.T) {
	r := newReal(t)
	r.startBridge()
	r.post.Stop()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.waitForState(ticket, 2, desk.OutDeferred)
	if now := r.sendProblem(); now.permanent || now.reason == "" {
		t.Errorf("the trouble is %+v", now)
	}

	n := r.answer(ticket, "Yes.")
	testenv.Eventually(t, "the answer waits for the server", func() bool {
		state := r.entry(ticket, n).Mail
		return state == desk.OutQueued || state == desk.OutDeferred // it is tried after a short pause
	})
	r.post.Start()
	r.waitForState(ticket, 2, desk.OutSent)
	r.waitForState(ticket, n, desk.OutSent)
	r.waitForMail("alice", 2)
	if m := r.desk.Mails(ticket); m[0].Tries != 0 || m[0].Resent {
		t.Errorf("the mail is %+v; the server was at fault, not the mail", m[0])
	}
}

// A bounce is recorded on the ticket, marks the address as failed and is not acknowledged.
func TestBounce(t *testing.T) {
	r := newReal(t)
	r.startBridge()
	ticket := r.desk.Ask("Gone", "gone@patron.test", "?")
	r.waitForState(ticket, 2, desk.OutFailed)
	assertEntry(t, r.rig, ticket, "bounced", "gone@patron.test")
	if tk := r.desk.Tickets(); len(tk) != 1 || !slices.Contains(tk[0].Failed, "gone@patron.test") {
		t.Errorf("%d tickets, failed %q", len(tk), tk[0].Failed)
	}

	testenv.Eventually(t, "the bounce is filed", func() bool { return len(r.box.Mails("desk", "Refdesk/Done")) == 1 })
	if n := len(r.desk.Mails(ticket)); n != 1 {
		t.Errorf("%d mails; a bounce is not answered", n)
	}
}

// Postfix relays replies and VERP bounces to the listener over LMTP or SMTP, and retries if the desk
// cannot commit.
func TestListenerBehindPostfix(t *testing.T) {
	for name, lmtp := range map[string]bool{"LMTP": true, "SMTP": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &serverRig{rig: newRig(t), box: mailtest.StartDovecot(t)}
			mailtest.Need(t, "swaks")
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			way := map[bool]string{true: "lmtp", false: "smtp"}[lmtp]
			r.post = mailtest.StartPostfix(t, r.box, fmt.Sprintf("%s:[127.0.0.1]:%d", way, l.Addr().(*net.TCPAddr).Port))
			r.cfg.Listen = l
			r.cfg.LMTP = lmtp
			r.cfg.Account.Server = mailtest.Loopback(r.post.MX)
			r.cfg.Account.TLS = maildial.NoTLS
			r.newBridge()
			r.run()

			ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
			m := r.waitForMail("alice", 1)
			if path := m.Header.Raw("Return-Path"); !strings.Contains(path, "bounce+1.") {
				t.Errorf("the envelope's sender is %s", path)
			}
			refusals := 0
			r.desk.Before(func(c desk.Command) error {
				if _, ok := c.(*desk.IngestMail); ok && refusals == 0 {
					refusals++
					return &desk.Error{Code: desk.NoQuorum}
				}
				return nil
			})
			r.post.Inject("alice@patron.test", m.ReplyTo[0].Addr, patronEmail("1", "Yes.", "To: x@y.example", "Subject: x"))
			tries := 0
			testenv.Eventually(t, "Postfix tries again", func() bool {
				tries++
				if tries%50 == 0 { // a second
					r.post.Flush()
				}
				return len(r.desk.Entries(ticket)) >= 3
			})
			if e := r.waitForEntries(ticket, 3); e.Text != "Yes." || refusals != 1 {
				t.Errorf("got %+v after %d refusals", e, refusals)
			}
			gone := r.desk.Ask("Gone", "gone@patron.test", "?")
			r.waitForState(gone, 2, desk.OutFailed)
			assertEntry(t, r.rig, gone, "bounced", "gone@patron.test")
		})
	}
}

// A 24 MiB message arrives through Postfix without truncation.
func TestLargeMailThroughPostfix(t *testing.T) {
	r := newReal(t)
	r.startBridge()
	line := strings.Repeat("QUJD", 19) + "\r\n"
	body := strings.Repeat(line, 24<<20/len(line))
	r.post.Inject("alice@patron.test", "help@desk.test", patronEmail("1", "", "To: help@desk.test", "Subject: Scan", "MIME-Version: 1.0", "Content-Type: multipart/mixed; boundary=a")+
		"--a\r\n\r\nSee the scan.\r\n--a\r\nContent-Type: application/pdf\r\nContent-Transfer-Encoding: base64\r\nContent-Disposition: attachment; filename=scan.pdf\r\n\r\n"+body+"--a--\r\n")
	testenv.Eventually(t, "it is a ticket", func() bool { return len(r.desk.Tickets()) == 1 })
	e := r.desk.Entries(1)[0]
	if len(e.Files) != 1 || e.Files[0].Size < 17<<20 || len(r.blobs.Get(e.Blob)) < len(body) || len(e.Problems) != 0 {
		t.Errorf("files %+v, original %d bytes, problems %q", e.Files, len(r.blobs.Get(e.Blob)), e.Problems)
	}
}

// If the connection drops at the end of DATA, a copy in Sent proves delivery and prevents a resend.
func TestOwnCopyConfirmsDelivery(t *testing.T) {
	r := newReal(t)
	s := r.script(step{ask: true, took: true, err: &smtpclient.Error{Kind: smtpclient.OutcomeUnknown, Why: "EOF"}})
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.b.composePending(t.Context())
	_, body := r.parsed(ticket, 2)
	r.box.Drop(filepath.Join("desk", ".Sent"), string(body)) // as a provider does that keeps what is sent
	r.startBridge()
	r.waitForState(ticket, 2, desk.OutSent)
	if n := len(s.all()); n != 1 || r.desk.Mails(ticket)[0].Resent {
		t.Errorf("it was sent %d times", n)
	}
}

func TestUntrustedServerGetsNothing(t *testing.T) {
	r := newReal(t)
	r.cfg.TLS = nil
	r.newBridge()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.run()
	r.waitForState(ticket, 2, desk.OutDeferred)
	if now := r.sendProblem(); !now.permanent || !strings.Contains(now.reason, "certificate") {
		t.Errorf("the trouble is %+v", now)
	}
}
