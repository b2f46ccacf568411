// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"context"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"refdesk/bridge/mail"
	"refdesk/bridge/mailtest"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// rig is a Bridge on an in-memory desk.
type rig struct {
	t     *testing.T
	desk  *mailtest.Desk
	blobs *desktest.Blobs
	cfg   Config
	b     *Bridge
	told  uint64 // seq of the last event that sendUrgentAlerts has looked at
}

func newRig(t *testing.T) *rig {
	t.Helper()
	r := &rig{t: t, desk: mailtest.NewDesk(t), blobs: &desktest.Blobs{}}
	r.cfg = Config{
		Node:     "n0",
		Domain:   "desk.test",
		DeskKeys: []mail.Key{{ID: 'a', Secret: []byte("0123456789abcdef0123456789abcdef")}},
		Dir:      t.TempDir(),
		Now:      r.desk.Now,
		Capture:  true,
	}

	r.newBridge()
	return r
}

// newBridge creates the Bridge from the rig's configuration.
func (r *rig) newBridge() {
	r.t.Helper()
	b, err := New(r.cfg, r.desk, r.desk, r.blobs)
	if err != nil {
		r.t.Fatal(err)
	}
	r.b = b
}

// run runs the Bridge, in a new term; the returned function ends it.
func (r *rig) run() (end func()) {
	r.t.Helper()
	ctx, cancel := context.WithCancel(r.t.Context())
	var wg sync.WaitGroup
	b := r.b

	wg.Go(func() {
		if err := b.Run(ctx); err != nil {
			r.t.Error(err)
		}
	})

	end = func() { cancel(); wg.Wait() }
	r.t.Cleanup(end)
	return end
}

// answer replies to a ticket as ana.
func (r *rig) answer(ticket uint64, text string) uint64 {
	r.t.Helper()
	return r.desk.Staff("ana", &desk.ReplyTicket{Ticket: ticket, Text: text}).Entry
}

// entry is one entry of a ticket.
func (r *rig) entry(ticket, n uint64) *desk.TicketEntry {
	r.t.Helper()
	for _, e := range r.desk.Entries(ticket) {
		if e.N == n {
			return e
		}
	}
	r.t.Fatalf("ticket %d has no entry %d", ticket, n)
	return nil
}

// waitForState waits until an entry's message reaches a state, and returns the entry.
func (r *rig) waitForState(ticket, n uint64, state desk.MailState) *desk.TicketEntry {
	r.t.Helper()
	testenv.Eventually(r.t, "the mail is "+string(state), func() bool { return r.entry(ticket, n).Mail == state })
	return r.entry(ticket, n)
}

// parsed returns an entry's outgoing message, parsed.
func (r *rig) parsed(ticket, n uint64) (*mail.Message, []byte) {
	r.t.Helper()
	for _, m := range r.desk.Mails(ticket) {
		if m.Entry == n {
			body := m.Body
			if m.Blob != "" {
				body = r.blobs.Get(m.Blob)
			}
			return mail.Parse(context.Background(), bytes.NewReader(body)), body
		}
	}

	r.t.Fatalf("entry %d of ticket %d has no mail", n, ticket)
	return nil, nil
}

// scripted is a fake transport that follows one step per message, and then accepts everything.
type scripted struct {
	mu    sync.Mutex
	steps []step
	sent  []smtpclient.Mail // with their dot
	tries int
}

type step struct {
	ask  bool // the questions are asked
	took bool // the dot is sent
	late time.Duration
	r    smtpclient.Result
	err  error
}

func (s *scripted) Send(ctx context.Context, m smtpclient.Mail, hooks smtpclient.Hooks) (smtpclient.Result, error) {
	s.mu.Lock()
	now := step{ask: true, took: true, r: smtpclient.Result{QueueID: "q1"}}
	s.tries++
	if len(s.steps) > 0 {
		now = s.steps[0]
		s.steps = s.steps[1:]
	}
	s.mu.Unlock()

	if now.ask {
		if err := hooks.BeforeData(ctx); err != nil {
			return smtpclient.Result{}, err
		}
		if err := hooks.BeforeDot(ctx); err != nil {
			return smtpclient.Result{}, err
		}
	}

	if now.late > 0 { // in a bubble of synctest
		select {
		case <-time.After(now.late):
		case <-ctx.Done():
			return smtpclient.Result{}, &smtpclient.Error{Kind: smtpclient.OutcomeUnknown, Why: "closed"}
		}
	}

	if now.took {
		s.mu.Lock()
		s.sent = append(s.sent, m)
		s.mu.Unlock()
	}
	return now.r, now.err
}

func (s *scripted) Close() error { return nil }

func (s *scripted) all() []smtpclient.Mail {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]smtpclient.Mail{}, s.sent...)
}

// heal drops the remaining steps, so that every message is accepted.
func (s *scripted) heal() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.steps = nil
}

// calls returns the number of Send calls.
func (s *scripted) calls() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.tries
}

// useTransport configures a mail server backed by the test's transport.
func (r *rig) useTransport(s *scripted) {
	r.t.Helper()
	r.cfg.Account.Server = "mail.example:587"
	if err := r.b.Reconfigure(r.t.Context(), r.cfg.LocalConfig); err != nil {
		r.t.Fatal(err)
	}
	r.b.testTransport = func() smtpclient.Transport { return s }
}

// sendProblem returns why the desk cannot send.
func (r *rig) sendProblem() accountProblem {
	a := r.b.accounts.forAddress("help@desk.test")
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.authState.sendProblem
}

func (r *rig) script(steps ...step) *scripted {
	s := &scripted{steps: steps}
	r.b.testTransport = func() smtpclient.Transport { return s }
	return s
}
