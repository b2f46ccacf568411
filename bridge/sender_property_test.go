// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/maildial"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// TestSentMeansAccepted mixes incoming and outgoing mail with account changes. After every step,
// a message is marked as sent if and only if a server has it, and no server has it twice. Once the
// account works again, everything that was queued is delivered.
func TestSentMeansAccepted(t *testing.T) {
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w := newSendingWorld(t, seed)
			steps := []func(){
				w.reply, w.reply, w.reply, w.receive, w.receive, w.repair, w.repair,
				w.removeAccount, w.wrongPassword, w.switchOff, w.moveServer, w.changeAddress, w.renumber, w.restart,
			}
			for range 30 {
				steps[w.random.IntN(len(steps))]()
				w.sendAndCheck()
			}

			w.repair()
			w.stopReader()
			w.desk.Advance(2 * time.Second) // past the retry delay
			if unsent := w.sendAndCheck(); unsent != 0 {
				t.Errorf("after the repair: got %d unsent messages, want 0", unsent)
			}
		})
	}
}

// sendingWorld is a desk with two fake Exchange servers, which reject a From that is not the
// account's. The test runs the sender's passes itself, so it never waits for a timer.
type sendingWorld struct {
	*rig
	random    *rand.Rand
	servers   []*mailtest.FakeServer // the account uses the first
	addresses []string               // the account uses the first
	sender    *sender
	reader    *accountWorker // nil unless the account works
}

func newSendingWorld(t *testing.T, seed uint64) *sendingWorld {
	w := &sendingWorld{
		rig:       newRig(t),
		random:    rand.New(rand.NewPCG(seed, 0)),
		servers:   []*mailtest.FakeServer{mailtest.StartExchange(t), mailtest.StartExchange(t)},
		addresses: []string{"ask@library.test", "info@library.test"},
	}
	for _, server := range w.servers {
		for _, address := range w.addresses {
			server.Add(address, "right")
		}
	}

	w.cfg.Capture = false
	w.cfg.Poll = 10 * time.Millisecond
	w.cfg.MaxPause = 10 * time.Millisecond
	w.cfg.TLS = w.servers[0].Trust.Clone()
	w.cfg.TLS.InsecureSkipVerify = true // each fake server has its own CA
	w.start()
	t.Cleanup(w.stop)

	w.desk.Ask("Alice", "alice@patron.test", "May I renew?")
	return w
}

func (w *sendingWorld) start() {
	w.newBridge()
	w.readAccounts()
	w.sender = newSender(w.b, w.desk.BeginTerm().Number)
}

func (w *sendingWorld) stop() {
	w.stopReader()
	w.sender.shutdown(w.t.Context())
}

func (w *sendingWorld) restart() {
	w.t.Log("restart")
	reading := w.reader != nil
	w.stop()
	w.start()
	if reading {
		w.startReader()
	}
}

func (w *sendingWorld) startReader() {
	w.reader = w.b.accounts.start(w.t.Context(), w.b.accounts.enabled()[0], nil)
	testenv.Eventually(w.t, "the mailbox is read", func() bool { return w.reader.mailbox.Health().Reading })
}

func (w *sendingWorld) stopReader() {
	if w.reader != nil {
		w.reader.shutdown()
		w.reader = nil
	}
}

// version returns the version of the account, or 0 if the desk has none.
func (w *sendingWorld) version() (version uint64) {
	w.desk.Read(func(r desk.Reader) error {
		for _, a := range r.MailAccounts() {
			version = a.Version
		}
		return nil
	})
	return version
}

func (w *sendingWorld) setAccount(password string, off bool) {
	w.t.Logf("set account %s: port %d, %s password, off %v", w.addresses[0], w.servers[0].SMTP, password, off)
	w.stopReader()

	account := desk.MailAccount{
		ID: "help", Address: w.addresses[0], SignIn: desk.MailPassword, Off: off, Version: w.version(),
		Server: mailtest.Loopback(w.servers[0].SMTP), TLS: maildial.StartTLS,
		IMAP: mailtest.Loopback(w.servers[0].IMAP), IMAPTLS: "tls",
	}
	if err := w.b.SetAccount(w.t.Context(), boss, account, desk.MailSecrets{Password: password}); err != nil {
		w.t.Fatal(err)
	}
}

func (w *sendingWorld) repair() {
	w.setAccount("right", false)
	w.startReader()
}

func (w *sendingWorld) wrongPassword() { w.setAccount("wrong", false) }

func (w *sendingWorld) switchOff() { w.setAccount("right", true) }

func (w *sendingWorld) moveServer() {
	slices.Reverse(w.servers)
	w.repair()
}

// changeAddress replaces the account at once, before the bridge has noticed the removal.
func (w *sendingWorld) changeAddress() {
	slices.Reverse(w.addresses)
	w.deleteRecord()
	w.repair()
}

func (w *sendingWorld) removeAccount() {
	w.deleteRecord()
	w.readAccounts()
}

func (w *sendingWorld) deleteRecord() {
	w.t.Log("remove account")
	w.stopReader()
	if w.version() != 0 {
		w.desk.Admin(&desk.RemoveMailAccount{ID: "help"})
	}
}

func (w *sendingWorld) renumber() {
	w.t.Log("new UIDVALIDITY")
	w.servers[0].Renumber(w.addresses[0], "INBOX")
	w.restart()
}

func (w *sendingWorld) reply() {
	tickets := w.desk.Tickets()
	ticket := tickets[w.random.IntN(len(tickets))].Number
	w.t.Log("reply in ticket", ticket)
	w.answer(ticket, "Yes.")
}

func (w *sendingWorld) receive() {
	id := fmt.Sprint("q", w.random.Uint32())
	w.t.Log("receive", id)
	w.servers[0].Inject("alice@patron.test", w.addresses[0], patronEmail(id, id, "To: "+w.addresses[0], "Subject: "+id))
	if w.reader == nil {
		return
	}

	testenv.Eventually(w.t, "the message is a ticket", func() bool {
		return slices.ContainsFunc(w.desk.Tickets(), func(t *desk.Ticket) bool { return t.Subject == id })
	})
}

// sendAndCheck runs the sender once, checks the invariant, and returns the number of unsent messages.
func (w *sendingWorld) sendAndCheck() (unsent int) {
	w.desk.Advance(2 * time.Millisecond) // past the undo period
	w.sender.runOnce(w.t.Context())
	for id := range w.sender.jobs {
		w.sender.await(w.t.Context(), id)
	}

	var delivered string
	for _, server := range w.servers {
		delivered += strings.Join(server.Mails("alice@patron.test", "INBOX"), "")
	}

	for _, ticket := range w.desk.Tickets() {
		for _, m := range w.desk.Mails(ticket.Number) {
			state := w.entry(m.Ticket, m.Entry).Mail
			want := 1
			if state != desk.OutSent {
				want = 0
				unsent++
			}
			if got := strings.Count(delivered, "Message-ID: "+m.MessageID); got != want {
				w.t.Fatalf("message %d is %s: got %d deliveries, want %d", m.ID, state, got, want)
			}
		}
	}
	return unsent
}

// readAccounts has the bridge read the mail accounts now instead of at its next tick.
func (r *rig) readAccounts() {
	r.t.Helper()
	if err := r.b.accounts.reload(r.t.Context()); err != nil {
		r.t.Fatal(err)
	}
}
