// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"refdesk/bridge/inbox"
	"refdesk/bridge/mailserver"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// problemNoticeDelay is how long an account may have a problem that may pass by itself before anybody is told.
const problemNoticeDelay = 30 * time.Second

// firstLook is how long it takes a new leader to find out whether a server is still away.
const firstLook = mailserver.ConnectTime + 10*time.Second

// running is what the leader does for one account.
type running struct {
	*mailAccount
	mailbox  *inbox.Mailbox // nil = none
	stop     context.CancelFunc
	over     sync.WaitGroup
	reported *desk.ReportMailAccount // last; nil = not known yet
	doubted  time.Time               // until then, no news of a problem doesn't mean that there is none
}

// lead reads the mailboxes of all accounts, renews their tokens and reports how they are, for one term.
func (s *mailAccounts) lead(ctx context.Context) {
	on := map[string]*running{}
	defer func() {
		for _, r := range on {
			r.end()
		}
	}()
	for ctx.Err() == nil {
		boxes := map[string]*inbox.Mailbox{}
		for _, a := range s.list() {
			if r := on[a.ID]; r == nil || r.mailAccount != a {
				on[a.ID] = s.start(ctx, a, r)
			}
			s.report(ctx, on[a.ID])
			boxes[a.ID] = on[a.ID].mailbox
		}
		for id, r := range on {
			if _, stays := boxes[id]; !stays {
				r.end()
				delete(on, id)
			}
		}
		s.mu.Lock()
		s.mailboxes = boxes
		s.mu.Unlock()
		lifetime.Every(ctx, readEvery)
	}
}

// start begins the work for an account, in place of that for an earlier version; nil = there is none.
func (s *mailAccounts) start(ctx context.Context, a *mailAccount, earlier *running) *running {
	ctx, stop := context.WithCancel(ctx)
	r := &running{mailAccount: a, stop: stop}
	if earlier == nil {
		r.doubted = time.Now().Add(firstLook)
	} else { // somebody has changed the account, and what was wrong with it doesn't count
		earlier.end()
		r.reported = earlier.reported
	}
	r.over.Go(func() { a.keep(ctx) })
	if a.IMAP == "" {
		return r
	}

	cfg := a.mailbox()
	cfg.AccountID = a.ID
	cfg.AccountAddress = a.Address
	mailbox := inbox.NewMailbox(cfg, a.inbox())

	if a.hasMailbox() {
		r.mailbox = mailbox
		r.over.Go(func() { mailbox.Run(ctx) })
	} else if err := mailbox.Register(ctx); err != nil {
		s.b.warn(ctx, "register an unconfirmed mailbox", err, "account", a.ID)
	}
	return r
}

func (r *running) end() {
	r.stop()
	r.over.Wait()
}

// standing is how an account is: its token first, since nothing else works without one. What was last reported holds until the account is
// seen to work, so that a restart doesn't pass for a cure.
func (r *running) standing(last desk.ReportMailAccount, now time.Time) desk.ReportMailAccount {
	r.mu.Lock()
	works := r.sent
	var all []trouble
	if r.trouble != nil {
		all = append(all, trouble{r.trouble.Why, r.trouble.Final, r.since})
	}
	all = append(all, r.sending)
	r.mu.Unlock()
	if r.mailbox != nil {
		h := r.mailbox.Health()
		all = append(all, trouble{h.Why, h.Lasting, h.Since})
		works = works && h.Reading
	}
	if r.Unconfirmed() {
		all = append(all, trouble{why: unconfirmed, lasting: true})
	}
	x := worst(r.ID, all)
	unsure := slices.ContainsFunc(all, func(t trouble) bool { return t.why != "" }) || !works && time.Now().Before(r.doubted)
	if x.Problem == "" && unsure {
		x.Problem, x.Lasting = last.Problem, last.Lasting
	}
	x.Days = daysLeft(r.SecretEnds, now)
	return x
}

// worst picks the first trouble that people have to know of.
func worst(id string, all []trouble) desk.ReportMailAccount {
	for _, t := range all {
		if t.why != "" && (t.lasting || time.Since(t.since) > problemNoticeDelay) {
			return desk.ReportMailAccount{Account: id, Problem: mailserver.OneLine(t.why), Lasting: t.lasting}
		}
	}
	return desk.ReportMailAccount{Account: id}
}

// daysLeft is the warning that is due before a secret ends: 30, 7 or 1 day before; 0 = none.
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

// report commits how an account is when that has changed.
func (s *mailAccounts) report(ctx context.Context, a *running) {
	last := a.reported
	if last == nil { // a new leader reads what the last one said
		v, err := desk.Get(ctx, s.b.store, s.b.node(), func(r desk.Reader) desk.MailAccountStatus { return r.MailAccountStatus(a.ID) })
		if err != nil {
			return
		}
		last = &desk.ReportMailAccount{Account: a.ID, Problem: v.Problem, Lasting: v.Lasting, Days: v.Told}
	}
	x := a.standing(*last, s.b.cfg.Now())
	if *last != x {
		_, err := s.b.propose(ctx, &x)
		if refusal, ok := errors.AsType[*desk.Error](err); err != nil && !(ok && refusal.Field == "version") { // there are nodes of an older program yet
			s.b.warn(ctx, "report how a mail account is", err, "account", x.Account)
			return
		}
		status := desk.MailAccountStatus{Account: x.Account, Problem: x.Problem, Lasting: x.Lasting}
		if x.Problem != "" && last.Problem == "" {
			s.b.tell(ctx, s.b.mailAccountAlarm(status, 0), nil)
		}
		if x.Days != 0 && x.Days != last.Days {
			s.b.tell(ctx, s.b.mailAccountAlarm(status, x.Days), nil)
		}
	}
	a.reported = &x
}

// note keeps what the sender says of the account; "" = it sends.
func (a *mailAccount) note(why string, lasting bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case why == "" && a.sending.why != "":
		a.of.b.cfg.Log.Info("a mail account can send again", "account", a.ID)
	case why != "" && a.sending.why == "":
		a.of.b.cfg.Log.Error("a mail account can't send; its mails wait", "account", a.ID, "err", why, "lasting", lasting)
		a.sending.since = time.Now()
	}
	a.sending.why, a.sending.lasting, a.sent = why, lasting, why == ""
}

// mailboxOf returns the mailbox in which e-mails from an address may be looked for. It fails until the leader has opened it.
func (b *Bridge) mailboxOf(from string) (*inbox.Mailbox, error) {
	a := b.accounts.from(from)
	b.accounts.mu.Lock()
	defer b.accounts.mu.Unlock()
	if box := b.accounts.mailboxes[a.ID]; box != nil {
		return box, nil
	}
	return nil, errors.New("the mailbox isn't read")
}
