// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"refdesk/bridge/inbox"
	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// problemNoticeDelay is how long a transient problem must last before it raises an alert.
const problemNoticeDelay = 30 * time.Second

// startupGrace is how long a new leader needs to find out whether a server is still unreachable.
const startupGrace = maildial.DialTimeout + 10*time.Second

// accountWorker holds the goroutines that the leader runs for one account.
type accountWorker struct {
	*mailAccount
	mailbox    *inbox.Mailbox // nil = none
	stop       context.CancelFunc
	wg         sync.WaitGroup
	reported   *desk.ReportMailAccount // last status committed; nil if not loaded yet
	graceUntil time.Time               // until then, an absence of errors does not prove recovery
	refused    accountProblem          // from the refusalTracker
}

// lead reads all mailboxes, refreshes tokens and reports account status for one Raft term.
func (s *mailAccounts) lead(ctx context.Context) {
	workers := map[string]*accountWorker{}
	defer func() {
		for _, r := range workers {
			r.shutdown()
		}
	}()

	for ctx.Err() == nil {
		boxes := map[string]*inbox.Mailbox{}
		for _, a := range s.enabled() {
			if r := workers[a.ID]; r == nil || r.mailAccount != a {
				workers[a.ID] = s.start(ctx, a, r)
			}
			s.report(ctx, workers[a.ID])
			boxes[a.ID] = workers[a.ID].mailbox
		}

		for id, r := range workers {
			if _, stays := boxes[id]; !stays {
				r.shutdown()
				delete(workers, id)
			}
		}

		s.mu.Lock()
		s.mailboxes = boxes
		s.mu.Unlock()
		lifetime.Every(ctx, reloadInterval)
	}
}

// start starts a worker for an account. It stops earlier, the previous version's worker, if not
// nil.
func (s *mailAccounts) start(ctx context.Context, a *mailAccount, earlier *accountWorker) *accountWorker {
	ctx, stop := context.WithCancel(ctx)
	r := &accountWorker{mailAccount: a, stop: stop}
	if earlier == nil {
		r.graceUntil = time.Now().Add(startupGrace)
	} else { // the settings changed, so earlier problems no longer apply
		earlier.shutdown()
		r.reported = earlier.reported
	}
	r.wg.Go(func() { a.refreshLoop(ctx) })
	if a.IMAP == "" {
		return r
	}

	cfg := a.mailbox()
	cfg.AccountID = a.ID
	cfg.AccountAddress = a.Address
	mailbox := inbox.NewMailbox(cfg, a.inbox())

	if a.hasMailbox() {
		r.mailbox = mailbox
		r.wg.Go(func() { mailbox.Run(ctx) })
	} else if err := mailbox.Register(ctx); err != nil {
		s.b.warn(ctx, "register an unconfirmed mailbox", err, "account", a.ID)
	}
	return r
}

func (w *accountWorker) shutdown() {
	w.stop()
	w.wg.Wait()
}

// status returns the account's current status. Token problems take priority, since nothing works
// without a token. The last reported problem is kept until the account is seen to work, so that a
// restart is not mistaken for a recovery.
func (w *accountWorker) status(last desk.ReportMailAccount, now time.Time) desk.ReportMailAccount {
	w.mu.Lock()
	works := w.sendOK
	var all []accountProblem
	if w.tokenErr != nil {
		all = append(all, accountProblem{w.tokenErr.Why, w.tokenErr.Final, w.since})
	}

	all = append(all, w.sendProblem)
	w.mu.Unlock()
	if w.mailbox != nil {
		h := w.mailbox.Health()
		all = append(all, accountProblem{h.Why, h.Lasting, h.Since})
		works = works && h.Reading
	}

	if w.Unconfirmed() {
		all = append(all, accountProblem{reason: unconfirmed, permanent: true})
	}

	all = append(all, w.refused) // last, so that it does not hide a certain failure
	x := firstReportable(w.ID, all)
	failing := slices.ContainsFunc(all, func(t accountProblem) bool { return t.reason != "" })
	unsure := failing || (!works && time.Now().Before(w.graceUntil))
	if x.Problem == "" && unsure {
		x.Problem = last.Problem
		x.Permanent = last.Permanent
	}

	x.Days = secretWarningDays(&w.MailAccount, now)
	return x
}

// firstReportable returns the first problem that is permanent or older than problemNoticeDelay.
func firstReportable(id string, all []accountProblem) desk.ReportMailAccount {
	for _, t := range all {
		if t.reason != "" && (t.permanent || time.Since(t.since) > problemNoticeDelay) {
			return desk.ReportMailAccount{Account: id, Problem: maildial.OneLine(t.reason), Permanent: t.permanent}
		}
	}
	return desk.ReportMailAccount{Account: id}
}

// daysLeft returns which expiry warning is due for a client secret: 30, 7 or 1 days, or 0 for none.
func daysLeft(ends desk.Time, now time.Time) uint64 {
	if ends == 0 {
		return 0
	}

	left := ends.Std().Sub(now)
	for _, days := range []uint64{1, 7, 30} {
		if left <= time.Duration(days)*24*time.Hour {
			return days
		}
	}
	return 0
}

// report commits the account's status if it has changed, and raises alerts.
func (s *mailAccounts) report(ctx context.Context, a *accountWorker) {
	last := a.reported
	if last == nil { // a new leader starts from the stored status
		v, err := desk.Get(ctx, s.b.store, s.b.node(), func(r desk.Reader) desk.MailAccountStatus {
			return r.MailAccountStatus(a.ID)
		})
		if err != nil {
			return
		}
		last = &desk.ReportMailAccount{Account: a.ID, Problem: v.Problem, Permanent: v.Permanent, Days: v.Told}
	}

	a.refused = s.refusals.problem(a.ID, s.b.cfg.Now())
	x := a.status(*last, s.b.cfg.Now())
	if *last != x {
		if _, err := s.b.propose(ctx, &x); err != nil {
			s.b.warn(ctx, "record mail account status", err, "account", x.Account)
			return
		}

		status := desk.MailAccountStatus{Account: x.Account, Problem: x.Problem, Permanent: x.Permanent}
		if x.Problem != "" && last.Problem == "" {
			s.b.sendAlert(ctx, s.b.mailAccountAlert(status, 0), nil)
		}
		if x.Days != 0 && x.Days != last.Days {
			s.b.sendAlert(ctx, s.b.mailAccountAlert(status, x.Days), nil)
		}
	}

	a.reported = &x
}

// setSendProblem records why the account cannot send. An empty reason means that it can.
func (a *mailAccount) setSendProblem(why string, lasting bool) {
	a.mu.Lock()
	defer a.mu.Unlock()

	switch {
	case why == "" && a.sendProblem.reason != "":
		a.owner.b.cfg.Log.Info("a mail account can send again", "account", a.ID)
	case why != "" && a.sendProblem.reason == "":
		a.owner.b.cfg.Log.Error("mail account can't send; messages stay queued", "account", a.ID, "err", why, "lasting", lasting)
		a.sendProblem.since = time.Now()
	}

	a.sendProblem.reason = why
	a.sendProblem.permanent = lasting
	a.sendOK = why == ""
}

// mailboxOf returns the mailbox of the account that sends from an address. It fails until the
// leader has opened the mailbox.
func (b *Bridge) mailboxOf(from string) (*inbox.Mailbox, error) {
	a := b.accounts.forAddress(from)
	b.accounts.mu.Lock()
	defer b.accounts.mu.Unlock()
	if box := b.accounts.mailboxes[a.ID]; box != nil {
		return box, nil
	}
	return nil, errors.New("mailbox is not being read")
}
