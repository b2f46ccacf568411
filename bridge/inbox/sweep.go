// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"math"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	sweepInterval = time.Hour
	sweepRetry    = 5 * time.Minute

	// erasureCheckInterval is how often the sweeper looks for a new erasure.
	erasureCheckInterval = 2 * time.Second
)

// sweeper deletes the emails that the desk has erased or anonymised from Done, Too large and Sent, and
// its notices from Sent. It has a goroutine and a connection of its own, so that it cannot hold up new mail.
type sweeper struct {
	reader *Mailbox
	box    *Mailbox // for connecting and fetching; it shares no state with reader, and has no size limit
	index  sweepIndex

	sent         sentCursor
	sentInterval time.Duration // between checks of Sent for new emails

	day        time.Time // when the counting of downloaded began
	downloaded int64
	sleep      func(context.Context, time.Duration) bool // paces downloads; tests replace it
}

func newSweeper(reader *Mailbox) *sweeper {
	unlimited := *reader.inbox
	unlimited.cfg.MaxSize = math.MaxInt64

	s := &sweeper{
		reader:       reader,
		box:          NewMailbox(reader.cfg, &unlimited),
		sentInterval: min(reader.cfg.Poll, sentCheckInterval),
		sleep:        lifetime.Sleep,
	}
	s.box.opened = true
	return s
}

func (s *sweeper) job() lifetime.Job {
	return lifetime.Job{
		Name: "mailbox sweep for " + cmp.Or(s.box.cfg.AccountAddress, s.box.cfg.User),
		Impact: "Emails still become tickets, but erased and anonymised ones stay in the folders Refdesk/Done, Refdesk/Too large and Sent. " +
			"If this lasts, check the folders' permissions, or delete those emails yourself.",
	}
}

// readGoal returns the newest erasure that a pass has to cover. A new goal calls for a new pass.
func (s *sweeper) readGoal(ctx context.Context) (goal uint64, err error) {
	err = s.view(ctx, func(r desk.Reader) { goal = r.LastErasure() })
	return goal, err
}

// schedule says when recurring work is due. The zero value is due at once.
type schedule struct {
	last time.Time
	wait time.Duration
}

func (s schedule) due(now time.Time) bool {
	return now.Sub(s.last).Abs() >= s.wait // the clock may be set back
}

// run sweeps at once, hourly and after each erasure, and checks Sent in between, until ctx ends. It waits
// while the reader fails, because more logins could lock the account.
func (s *sweeper) run(ctx context.Context) {
	cfg := s.box.inbox.cfg
	var pass, check schedule
	var tried uint64

	for lifetime.Sleep(ctx, min(s.box.cfg.Poll, erasureCheckInterval)) {
		goal, err := s.readGoal(ctx)
		if err != nil || !s.reader.Health().Reading {
			continue
		}

		switch now := cfg.Now(); {
		case goal != tried || pass.due(now):
			tried = goal
			err = s.sweep(ctx)
			s.job().Report(ctx, cfg.Log, withDiagnosis(err))

			pass = schedule{now, sweepInterval}
			if err != nil && !lifetime.IsPermanent(err) {
				pass = schedule{cfg.Now(), max(sweepRetry, diagnose(err).pause)}
			}
			check = schedule{cfg.Now(), max(s.sentInterval, diagnose(err).pause)}

		case check.due(now):
			err = s.checkSent(ctx)
			s.sentJob().Report(ctx, cfg.Log, withDiagnosis(err))

			check = schedule{cfg.Now(), s.sentInterval}
			if lifetime.IsPermanent(err) {
				check.wait = sweepRetry
			} else if err != nil {
				check.wait = max(sentRetry, diagnose(err).pause)
			}
		}
	}
}

func (s *sweeper) view(ctx context.Context, f func(desk.Reader)) error {
	return s.box.inbox.store.View(ctx, desk.NodeActor(s.box.inbox.cfg.Node), func(r desk.Reader) error {
		f(r)
		return nil
	})
}

// sweep makes one pass. If that is complete, it records which erasures it has covered.
func (s *sweeper) sweep(ctx context.Context) error {
	result, err := s.sweepMailbox(ctx)
	for errors.Is(err, errNewGoal) {
		result, err = s.sweepMailbox(ctx)
	}
	if err != nil {
		return err
	}

	var stored desk.MailboxSweep
	if err := s.view(ctx, func(r desk.Reader) { stored = r.LastSweep(s.box.cfg.AccountID) }); err != nil {
		return err
	}

	worthStoring := result.Erasure > 0 || result.Unmatched != stored.Unmatched
	if result != stored && worthStoring {
		_, err = s.box.inbox.propose(ctx, desk.SaveSweep(s.box.cfg.AccountID, result))
	}
	return err
}

// sweepMailbox sweeps all folders for the current goal.
func (s *sweeper) sweepMailbox(ctx context.Context) (result desk.MailboxSweep, err error) {
	goal, err := s.readGoal(ctx)
	if err != nil {
		return result, err
	}

	result = desk.MailboxSweep{Erasure: goal, Sent: true}
	defer s.saveIndex()
	err = s.withPass(ctx, goal, func(p *sweepPass) (err error) {
		result.Unmatched, err = p.sweepFolders(ctx)
		return err
	})
	return result, err
}

// withPass connects and calls f. It starts again if a download ends the connection.
func (s *sweeper) withPass(ctx context.Context, goal uint64, f func(*sweepPass) error) (err error) {
	if err := s.loadIndex(ctx); err != nil {
		return err
	}

	for range maxDisconnects + 1 { // by then, the email counts as unreadable
		var p *sweepPass
		p, err = s.connect(ctx, goal)
		if err != nil {
			return err
		}

		err = f(p)
		p.conn.close()
		if !errors.Is(err, errDownload) || diagnose(err).reason != "" {
			break
		}
	}
	return err
}
