// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/maildial"
)

// IMAPConfig configures a Mailbox.
type IMAPConfig struct {
	maildial.Server               // without an Address there is no mailbox
	User            string        // owner of the mailbox
	Folder          string        // "" = INBOX
	Poll            time.Duration // poll interval, in addition to IDLE; 0 = 30 s
	Watchdog        time.Duration // command timeout; 0 = 30 s
	MaxPause        time.Duration // caps the reconnect delay in tests; 0 = no cap
	// Changed, if not nil, returns when the credentials last changed. A change ends the reconnect
	// delay.
	Changed func() time.Time

	// AccountID and AccountAddress identify the mail account, and with it the desk.MailboxState.
	AccountID      string
	AccountAddress string
}

// Health is the state of the mailbox's reader.
type Health struct {
	Reading bool      // connected, and a poll has succeeded
	Why     string    // the latest error, if failing
	Since   time.Time // when the failures began
	Lasting bool      // an admin must fix it, e.g. rejected credentials
}

// Mailbox reads an IMAP mailbox, using one goroutine and one connection. A sweeper runs beside it.
type Mailbox struct {
	cfg      IMAPConfig
	inbox    *Inbox
	requests chan request // operations to run on the connection

	// filed is held while the reader compares our folders with the records, and while the sweeper
	// deletes. An email that vanished meanwhile could pass for unreadable, and be reported as missing.
	filed sync.Mutex

	mu     sync.Mutex
	health Health

	retries    map[imap.UID]retryState // messages that failed to be ingested
	secretTime time.Time               // timestamp of the credentials in use
	opened     bool                    // the mailbox was read at least once

	disconnects map[messageRef]retryState // fetches that ended the connection
	justAdded   bool                      // this is the account's first connection attempt
	passFailed  bool                      // the last receiveAll failed while processing messages
	outage      fetchOutage
	lost        lostCheck
}

// retryState counts a message's failed attempts and schedules the next one.
type retryState struct {
	n     int
	next  time.Time
	waits int // attempts that failed for lack of disk space, which n does not include
}

// NewMailbox returns a Mailbox. Call Run to start reading.
func NewMailbox(cfg IMAPConfig, d *Inbox) *Mailbox {
	cfg.Folder = cmp.Or(cfg.Folder, "INBOX")
	cfg.Poll = cmp.Or(cfg.Poll, 30*time.Second)
	cfg.Watchdog = cmp.Or(cfg.Watchdog, 30*time.Second)
	if cfg.Changed == nil {
		cfg.Changed = func() time.Time { return time.Time{} }
	}

	return &Mailbox{
		cfg:         cfg,
		inbox:       d,
		requests:    make(chan request),
		retries:     map[imap.UID]retryState{},
		disconnects: map[messageRef]retryState{},
	}
}

// Health returns the reader's current state. It is safe for concurrent use.
func (b *Mailbox) Health() Health {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.health
}

func (b *Mailbox) setHealth(f func(*Health)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	f(&b.health)
}

// Run reads and sweeps the mailbox until ctx ends.
func (b *Mailbox) Run(ctx context.Context) {
	var wg sync.WaitGroup
	wg.Go(func() { newSweeper(b).run(ctx) })
	b.read(ctx)
	wg.Wait()
}

// read reads the mailbox until ctx ends, and reconnects after failures.
func (b *Mailbox) read(ctx context.Context) {
	defer b.setHealth(func(h *Health) { *h = Health{} })
	refused := false
	for n := 0; ctx.Err() == nil; {
		began := time.Now()
		err := b.serve(ctx)
		if ctx.Err() != nil {
			return
		}
		if b.Health().Reading && time.Since(began) >= stableAfter {
			n = 0
		}

		b.connectionFailed(err)
		pause := reconnectDelay(n, err)
		again := refused
		refused = errors.Is(err, errSignIn)
		if refused && !again {
			pause = reconnectDelay(0, nil) // a new password can take a moment to propagate
		}
		if b.cfg.MaxPause > 0 {
			pause = min(pause, b.cfg.MaxPause)
		}

		b.waitToReconnect(ctx, pause)
		n++
	}
}

// stableAfter is how long a connection must last to reset the backoff. Some servers throttle
// clients by disconnecting them shortly after login.
const stableAfter = time.Minute

// connectionFailed records err in Health, and logs the first failure of a series.
func (b *Mailbox) connectionFailed(err error) {
	b.setHealth(func(h *Health) {
		if h.Why == "" {
			b.inbox.cfg.Log.Warn("failed to read mailbox; will retry", "err", err)
			h.Since = time.Now()
		}
		t := diagnose(err)
		if b.outage.active && !t.permanent {
			t.reason = cmp.Or(t.reason, outageReason)
		}

		h.Reading = false
		h.Why = cmp.Or(t.reason, err.Error())
		h.Lasting = t.permanent
	})
}

// waitToReconnect waits for d or until the credentials change. Requests fail meanwhile.
func (b *Mailbox) waitToReconnect(ctx context.Context, d time.Duration) {
	end := time.After(d)
	tick := time.Tick(2 * time.Second)
	for {
		select {
		case <-end:
			return
		case <-tick:
			if b.cfg.Changed().After(b.secretTime) {
				return
			}
		case q := <-b.requests:
			q.result <- errNotReading
		case <-ctx.Done():
			return
		}
	}
}

var errNotReading = errors.New("the mailbox can't be read now")

// reconnectDelay returns the delay after the nth consecutive failure: 1, 2, 4 … 40 s, or longer if
// err calls for it.
func reconnectDelay(n int, err error) time.Duration {
	d := max(min(time.Second<<min(n, 10), 40*time.Second), diagnose(err).pause)
	return d + rand.N(d/5+1)
}

// serve connects and processes messages until an error occurs.
func (b *Mailbox) serve(ctx context.Context) error {
	b.secretTime = b.cfg.Changed()
	if err := b.Register(ctx); err != nil {
		return err
	}

	c, err := b.dial(ctx)
	if err != nil {
		return err
	}
	defer c.close()

	cur, err := b.openFolder(ctx, c)
	if err != nil {
		return err
	}

	if err := c.do("subscribe to folders", c.subscribeExisting); err != nil {
		return err
	}

	for {
		if err := b.checkLost(ctx, c, cur); err != nil {
			return err
		}
		if err := b.receiveAll(ctx, c, cur); err != nil {
			return err
		}
		if err := b.importSkipped(ctx, c, cur); err != nil {
			return err
		}
		if err := b.await(ctx, c); err != nil {
			return err
		}
	}
}

// importCheckInterval is how often an idle reader checks whether an import was requested.
const importCheckInterval = 2 * time.Second

// await waits for IDLE to report a change, for the next poll, for a request, or for an import. Some
// servers report nothing during IDLE, hence the poll.
func (b *Mailbox) await(ctx context.Context, c *imapConn) error {
	stop, err := c.idle()
	if err != nil {
		return err
	}

	poll := time.After(b.cfg.Poll)
	for {
		select {
		case <-c.wake:
		case <-poll:
		case <-c.client.Closed():
		case <-ctx.Done():
		case <-time.After(importCheckInterval):
			if state, err := b.readState(ctx); err != nil || !state.Importing {
				continue
			}
		case q := <-b.requests:
			if err = stop(); err == nil {
				err = c.do(q.what, func() error { return q.do(c) })
			}
			q.result <- err
			return errors.Join(err, ctx.Err())
		}
		return errors.Join(stop(), ctx.Err())
	}
}
