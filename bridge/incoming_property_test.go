// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"sync"
	"testing"
	"time"

	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// forwardPort makes a server on loopback reachable on another port, and returns the new address.
func forwardPort(t *testing.T, port int) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	pipe := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		_ = to.Close()
	}
	var wg sync.WaitGroup
	wg.Go(func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}

			server, err := net.Dial("tcp", mailtest.Loopback(port))
			if err != nil {
				_ = client.Close()
				continue
			}

			wg.Go(func() { pipe(client, server) })
			wg.Go(func() { pipe(server, client) })
		}
	})

	t.Cleanup(func() {
		_ = l.Close()
		wg.Wait()
	})
	return mailtest.Loopback(l.Addr().(*net.TCPAddr).Port)
}

// incomingHistory drives one mail account through changes while patrons write to it.
type incomingHistory struct {
	*rig
	account  desk.MailAccount // Version is 0 while it is removed
	password string
	arrived  int
	stop     func()
}

// save adds or changes the account.
func (h *incomingHistory) save(password string) {
	h.t.Helper()
	if err := h.b.SetAccount(h.t.Context(), boss, h.account, desk.MailSecrets{Password: password}); err != nil {
		h.t.Fatal(err)
	}
	h.account.Version++
	h.password = password
}

func (h *incomingHistory) remove() {
	if h.account.Version != 0 {
		h.desk.Admin(&desk.RemoveMailAccount{ID: h.account.ID})
		h.account.Version = 0
	}
}

// restart starts a new Bridge and waits for the outcome of its first login.
func (h *incomingHistory) restart() {
	h.t.Helper()
	if h.stop != nil {
		h.stop()
	}
	h.newBridge()
	h.stop = h.run()
	if h.account.Version == 0 {
		return
	}

	testenv.Eventually(h.t, "a login attempt", func() bool {
		box, err := h.b.mailboxOf(h.account.Address)
		return err == nil && (box.Health().Reading || box.Health().Why != "")
	})
}

// question returns the next patron's email.
func (h *incomingHistory) question() string {
	h.arrived++
	return fmt.Sprintf("From: alice+%[1]d@patron.test\r\nTo: desk@desk.test\r\nMessage-ID: <%[1]d@patron.test>\r\n"+
		"Subject: Question %[1]d\r\n\r\nWhere is shelf %[1]d?\r\n", h.arrived)
}

func (h *incomingHistory) state() (state desk.MailboxState) {
	h.desk.Read(func(r desk.Reader) error {
		state = r.MailboxState(h.account.ID, h.account.Address)
		return nil
	})
	return state
}

// assertAccounted waits until every email is either a ticket or reported as skipped.
func (h *incomingHistory) assertAccounted() {
	h.t.Helper()
	err := testenv.Poll(func() error {
		tickets := len(h.desk.Tickets())
		if skipped := h.state().Skipped(); tickets+skipped != h.arrived {
			return fmt.Errorf("got %d tickets and %d skipped emails, want %d in all", tickets, skipped, h.arrived)
		}
		return nil
	})
	if err != nil {
		h.t.Fatal(err)
	}
}

// assertIngestedOnce imports the skipped mail and checks that each email was ingested exactly once.
func (h *incomingHistory) assertIngestedOnce() {
	h.t.Helper()
	h.desk.Admin(desk.DecideSkippedMail(h.account.ID, desk.ImportSkipped, h.state().Revision))
	testenv.Eventually(h.t, "the import", func() bool { return h.state().Skipped() == 0 })

	entries := map[string]int{}
	for _, ticket := range h.desk.Tickets() {
		for _, e := range h.desk.Entries(ticket.Number) {
			entries[e.Text]++
		}
	}
	for n := 1; n <= h.arrived; n++ {
		if got := entries[fmt.Sprintf("Where is shelf %d?", n)]; got != 1 {
			h.t.Errorf("email %d: got %d entries, want 1", n, got)
		}
	}
}

// Every email that arrives after an account was added is ingested once or reported as skipped.
func TestIncomingMailIsIngestedOnceOrReported(t *testing.T) {
	testenv.SkipIfShort(t)
	seeds := uint64(24)
	if testing.Short() {
		seeds = 6
	}

	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			runIncomingHistory(t, rand.New(rand.NewPCG(seed, 0)))
		})
	}
}

func runIncomingHistory(t *testing.T, random *rand.Rand) {
	const address = "desk@desk.test"
	server := mailtest.StartExchange(t)
	endpoints := []string{mailtest.Loopback(server.IMAP), forwardPort(t, server.IMAP), forwardPort(t, server.IMAP)}
	pick := func(options ...string) string { return options[random.IntN(len(options))] }

	h := &incomingHistory{rig: newRig(t), account: desk.MailAccount{
		ID: "help", Address: address, SignIn: desk.MailPassword,
		Server: mailtest.Loopback(server.SMTP), TLS: maildial.StartTLS,
		IMAP: endpoints[0], IMAPTLS: maildial.TLS,
	}}
	h.cfg.TLS = server.Trust
	h.cfg.Poll = 20 * time.Millisecond
	h.cfg.MaxPause = 100 * time.Millisecond
	h.save(pick("deskpw", "wrong"))
	h.restart()

	for range 12 {
		step := pick("mail", "mail", "burst", "reply", "password", "port", "remove", "add again", "uidvalidity", "restart")
		t.Log(step)

		switch step {
		case "mail":
			server.Drop(address, "", h.question())
			continue
		case "burst": // more than a resync ingests unasked
			for h.arrived < 60 {
				server.Drop(address, "", h.question())
			}
			continue
		case "reply":
			if tickets := h.desk.Tickets(); len(tickets) > 0 {
				h.answer(tickets[0].Number, "On the second floor.")
			}
			continue
		case "uidvalidity":
			server.Renumber(address, "")
			continue
		case "password":
			h.save(pick("deskpw", "wrong"))
		case "port":
			h.account.IMAP = pick(endpoints...)
			h.save(h.password)
		case "remove":
			h.remove()
		case "add again":
			h.remove()
			h.account.ID = pick("help", "desk")
			h.save(h.password)
		}
		h.restart() // a running Bridge would take a second to notice the change
	}

	h.save("deskpw")
	h.restart()
	h.assertAccounted()
	h.assertIngestedOnce()
}

func TestRepairedAccountCatchesUpWithPostfixAndDovecot(t *testing.T) {
	dovecot := mailtest.StartDovecot(t)
	postfix := mailtest.StartPostfix(t, dovecot, "")
	newPort := forwardPort(t, dovecot.IMAP)

	h := &incomingHistory{rig: newRig(t), account: desk.MailAccount{
		ID: "help", Address: "desk@desk.test", SignIn: desk.MailPassword,
		Server: mailtest.Loopback(postfix.Submission), TLS: maildial.StartTLS,
		IMAP: mailtest.Loopback(dovecot.IMAP), IMAPTLS: maildial.StartTLS,
	}}
	h.cfg.TLS = dovecot.Trust

	for _, repaired := range []string{h.account.IMAP, newPort} {
		h.save("wrong")
		h.restart()
		postfix.Inject("alice@patron.test", "desk@desk.test", h.question())
		postfix.Settle()

		h.account.IMAP = repaired
		h.save("deskpw")
		h.assertAccounted()
		if got := h.state().Skipped(); got != 0 {
			t.Errorf("got %d skipped emails, want 0", got)
		}
	}
}
