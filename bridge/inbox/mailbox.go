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

	"refdesk/bridge/mailserver"
)

// IMAPConfig says which mailbox is read.
type IMAPConfig struct {
	mailserver.Server               // without an Address there is no mailbox
	User              string        // whose mailbox it is
	Folder            string        // "" = INBOX
	Poll              time.Duration // how often the folder is looked at besides IDLE; 0 = 30 s
	Watchdog          time.Duration // limit of one command; 0 = 30 s
	MostPause         time.Duration // for tests: the longest pause after trouble; 0 = as long as it needs
	// Changed returns when what signs in last changed, which ends the wait after a refusal; nil = never.
	Changed func() time.Time

	// AccountID and AccountAddress identify the mail account, and with it the desk.MailboxState.
	AccountID      string
	AccountAddress string
}

// Health is the state of the mailbox's reader.
type Health struct {
	Reading bool      // connected, and a look for new mail has succeeded
	Why     string    // of the last failure since
	Since   time.Time // of that failure
	Lasting bool      // somebody has to do something: the sign-in was refused
}

// Mailbox reads one IMAP mailbox. One goroutine, one connection.
type Mailbox struct {
	cfg      IMAPConfig
	inbox    *Inbox
	requests chan request // for the connection

	mu     sync.Mutex
	health Health

	tries  map[imap.UID]try // the mails that could not be taken
	secret time.Time        // when that had been set which the connection signs in with
	opened bool             // it has been read before
	stuck  bool             // over this connection a mail couldn't be moved

	disconnects map[messageRef]try // fetches that ended the connection
	justAdded   bool               // this is the account's first connection attempt
}

// try is a mail that failed to be taken.
type try struct {
	n    int
	next time.Time
}

// NewMailbox makes a reader.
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
		tries:       map[imap.UID]try{},
		disconnects: map[messageRef]try{},
	}
}

// Health reports how the reading is.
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

// Run reads the mailbox until ctx ends, and reconnects after failures.
func (b *Mailbox) Run(ctx context.Context) {
	defer b.setHealth(func(h *Health) { *h = Health{} })
	refused := false
	for n := 0; ctx.Err() == nil; {
		began := time.Now()
		err := b.serve(ctx)
		if ctx.Err() != nil {
			return
		}
		if b.Health().Reading && time.Since(began) >= steady {
			n = 0
		}
		b.connectionFailed(err)
		pause, again := pauseAfter(n, err), refused
		if refused = errors.Is(err, errSignIn); refused && !again {
			pause = pauseAfter(0, nil) // some servers need a moment until they know a new password
		}
		if b.cfg.MostPause > 0 {
			pause = min(pause, b.cfg.MostPause)
		}
		b.rest(ctx, pause)
		n++
	}
}

// steady is how long a connection has to last before the pauses begin anew. Some servers end those of busy clients after a moment.
const steady = time.Minute

// connectionFailed notes a failure.
func (b *Mailbox) connectionFailed(err error) {
	b.setHealth(func(h *Health) {
		if h.Why == "" {
			b.inbox.cfg.Log.Warn("the mailbox can't be read; it is tried again", "err", err)
			h.Since = time.Now()
		}
		t := explain(err)
		h.Reading, h.Why, h.Lasting = false, cmp.Or(t.why, err.Error()), t.lasting
	})
}

// rest waits before the next connection. Meanwhile requests fail; a new password ends the wait.
func (b *Mailbox) rest(ctx context.Context, d time.Duration) {
	end, look := time.After(d), time.Tick(2*time.Second)
	for {
		select {
		case <-end:
			return
		case <-look:
			if b.cfg.Changed().After(b.secret) {
				return
			}
		case q := <-b.requests:
			q.answer <- errNotReading
		case <-ctx.Done():
			return
		}
	}
}

var errNotReading = errors.New("the mailbox can't be read now")

// pauseAfter is how long to wait after the n-th failure in a row: 1, 2, 4 … 40 s, or as long as the trouble needs.
func pauseAfter(n int, err error) time.Duration {
	d := max(min(time.Second<<min(n, 10), 40*time.Second), explain(err).pause)
	return d + rand.N(d/5+1)
}

// serve is one connection.
func (b *Mailbox) serve(ctx context.Context) error {
	b.secret = b.cfg.Changed()
	if err := b.Register(ctx); err != nil {
		return err
	}

	l, err := b.dial(ctx)
	if err != nil {
		return err
	}
	defer l.close()
	b.stuck = false
	m, err := b.enter(ctx, l)
	if err != nil {
		return err
	}
	for {
		if err := b.receiveAll(ctx, l, m); err != nil {
			return err
		}
		if err := b.importSkipped(ctx, l, m); err != nil {
			return err
		}
		if err := b.await(ctx, l); err != nil {
			return err
		}
	}
}

// importCheckInterval is how often an idle reader checks whether an import was requested.
const importCheckInterval = 2 * time.Second

// await waits for IDLE to report a change, for the next poll, for a request, or for an import. Some
// servers report nothing during IDLE, hence the poll.
func (b *Mailbox) await(ctx context.Context, l *imapConn) error {
	stop, err := l.idle()
	if err != nil {
		return err
	}

	poll := time.After(b.cfg.Poll)
	for {
		select {
		case <-l.wake:
		case <-poll:
		case <-l.c.Closed():
		case <-ctx.Done():
		case <-time.After(importCheckInterval):
			if state, err := b.readState(ctx); err != nil || !state.Importing {
				continue
			}
		case q := <-b.requests:
			if err = stop(); err == nil {
				err = l.do(q.what, func() error { return q.do(l) })
			}
			q.answer <- err
			return errors.Join(err, ctx.Err())
		}
		return errors.Join(stop(), ctx.Err())
	}
}
