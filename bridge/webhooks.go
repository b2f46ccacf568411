// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/bridge/mailserver"
	"refdesk/bridge/webhook"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// When webhooks are looked at.
const (
	webhooksEvery = 5 * time.Second // events wake the sender besides
	mostRest      = 10 * time.Minute
)

// webhooks sends what happens at the desk to the webhooks of the records. Only the leader does so. It reports each answer as a command, so that
// the next leader goes on where this one stops. A message can go twice if a leader dies before its report, and has the same ID then.
type webhooks struct {
	b       *Bridge
	client  *webhook.Client
	ready   atomic.Bool // the records have the webhooks of this node's configuration, so alarms are told from there
	changed atomic.Bool // the configuration has changed since
	wake    lifetime.Flag
}

// served says how it went with a webhook for which a goroutine has worked.
type served struct {
	made   uint64
	again  time.Time     // when something is due next; zero = nothing waits
	failed bool          // it doesn't answer, or is in trouble itself
	took   bool          // something before that
	after  time.Duration // how long it has asked the desk to wait
}

// rest is the pause of a webhook that is in trouble: whatever waits for it would meet the same.
type rest struct {
	until time.Time
	pause time.Duration
}

// next returns the rest that follows a round. The pauses double while nothing is taken, and begin anew when something is.
func (r rest) next(done served, now time.Time) rest {
	if !done.failed {
		return rest{}
	}
	if done.took {
		r.pause = 0
	}
	pause := min(max(2*r.pause, 5*time.Second), mostRest)
	return rest{now.Add(max(pause, done.after)), pause}
}

// ended reports whether a webhook wants nothing more, as its last answer says. Only a test is sent there.
func ended(s desk.WebhookStatus) bool { return s.Answer == webhook.Gone.Error() }

// lead sends messages for one term. Each webhook has a goroutine of its own while something is due, so that a slow one holds up no others.
func (w *webhooks) lead(ctx context.Context, term uint64) {
	var work sync.WaitGroup
	defer work.Wait()
	defer w.ready.Store(false)
	busy, again := map[uint64]bool{}, map[uint64]bool{} // again: something has come since its goroutine began
	resting, back := map[uint64]rest{}, make(chan served)
	for {
		next := time.Now().Add(webhooksEvery)
		if !w.ready.Load() || w.changed.Swap(false) {
			w.configure(ctx)
		}
		for _, hook := range w.list(ctx) {
			if hook.Waiting == 0 {
				continue
			}
			if busy[hook.Made] {
				again[hook.Made] = true
				continue
			}
			if r := resting[hook.Made]; time.Now().Before(r.until) && !hook.Testing {
				if r.until.Before(next) {
					next = r.until
				}
				continue
			}
			busy[hook.Made] = true
			work.Go(func() {
				done := w.serve(ctx, term, &hook.Webhook, ended(hook.Status))
				select {
				case back <- done:
				case <-ctx.Done():
				}
			})
		}
		for wait := true; wait; {
			select {
			case <-w.wake:
				wait = false
			case <-time.After(time.Until(next)):
				wait = false
			case done := <-back:
				delete(busy, done.made)
				resting[done.made] = resting[done.made].next(done, time.Now())
				if !done.again.IsZero() && done.again.Before(next) {
					next = done.again
				}
				wait = !again[done.made]
				delete(again, done.made)
			case <-ctx.Done():
				return
			}
		}
	}
}

// list reads the webhooks. A desk that was restored to try it out leaves those of its admins alone.
func (w *webhooks) list(ctx context.Context) []desk.WebhookView {
	all, err := desk.Get(ctx, w.b.store, w.b.node(), desk.Reader.Webhooks)
	if err != nil {
		w.b.warn(ctx, "read the webhooks", err)
	}
	return slices.DeleteFunc(all, func(x desk.WebhookView) bool { return !x.Configured && w.b.cfg.NoAccounts })
}

// serve sends what is due to one webhook, one message after the other. What is due to one that has ended is dropped.
func (w *webhooks) serve(ctx context.Context, term uint64, hook *desk.Webhook, gone bool) served {
	done := served{made: hook.Made}
	for ctx.Err() == nil {
		var due *desk.WebhookMessage
		var message *webhook.Message
		var later desk.Time
		err := w.b.view(ctx, func(r desk.Reader) (err error) {
			var of *desk.Event
			if due, of, later, err = r.WebhookMessage(hook, desk.At(w.b.cfg.Now())); due != nil && err == nil && (!gone || due.Type == desk.WebhookTest) {
				message, err = w.b.webhookMessage(r, hook, due, of)
			}
			return err
		})
		if due == nil {
			if err != nil {
				w.b.warn(ctx, "read what a webhook is to be told", err, "webhook", hook.ID)
			}
			if later != 0 {
				done.again = later.Std()
			}
			return done
		}
		report := &desk.ReportWebhook{Webhook: due.Webhook, Seq: due.Seq, Term: term}
		switch {
		case desk.IsNotFound(err), err == nil && message == nil: // it was erased, or is nobody's business
			report.Skipped = true
		case err != nil:
			w.b.warn(ctx, "read what a webhook is to be told", err, "webhook", hook.ID)
			done.failed = true
			return done
		default:
			err = w.send(ctx, hook, *message)
			if ctx.Err() != nil {
				return done
			}
			gone, done.after = errors.Is(err, webhook.Gone), webhook.After(err)
			report.Answer, report.Taken = "It was taken.", err == nil
			if err != nil {
				report.Answer = mailserver.OneLine(err.Error())
			}
		}
		if !w.report(ctx, report) {
			return done
		}
		done.took = done.took || report.Taken
		if report.Taken && due.Type == desk.ChatUrgentType {
			w.b.helpReached(ctx, due.Of, desk.HelpRecipient{By: string(hook.Kind)})
		}
		if _, refused := errors.AsType[webhook.Refusal](err); err != nil && !report.Skipped && !refused {
			done.failed = true
			return done
		}
	}
	return done
}

// report commits an answer, however long that takes: otherwise the message would go out once more.
func (w *webhooks) report(ctx context.Context, x *desk.ReportWebhook) bool {
	for {
		_, err := w.b.propose(ctx, x)
		switch {
		case err == nil:
			return true
		case errors.Is(err, &desk.Error{Code: desk.Conflict}) || ctx.Err() != nil: // another leads
			return false
		case desk.IsNotFound(err): // its term was over meanwhile
			return true
		}
		w.b.warn(ctx, "report what a webhook answered", err)
		lifetime.Sleep(ctx, time.Second)
	}
}

func (w *webhooks) send(ctx context.Context, hook *desk.Webhook, m webhook.Message) error {
	var to target.Target
	if err := w.b.open(forWebhook(hook.ID), hook.Sealed, &to); err != nil {
		return err
	}
	return w.client.Send(ctx, to, hook.Configured, m)
}

// forWebhook is the purpose for which a webhook's address is sealed.
func forWebhook(id string) string { return desk.SecretWebhook.AdditionalData(id) }

// tellNow sends an alarm to the webhooks of admins without the log, because the desk may have lost its majority. Those of the configuration
// hear of it from the notifier.
func (w *webhooks) tellNow(ctx context.Context, a webhook.Alarm) {
	var sent sync.WaitGroup
	defer sent.Wait()
	for _, hook := range w.list(ctx) {
		if hook.Configured || ended(hook.Status) || hook.Department != "" || !slices.Contains(hook.Types, desk.WebhookAlarm) {
			continue
		}
		sent.Go(func() {
			if err := w.send(ctx, &hook.Webhook, a.Message("refdesk-"+rand.Text(), w.b.cfg.Now())); err != nil {
				w.b.warn(ctx, "tell a webhook of the nodes", err, "webhook", hook.ID)
			}
		})
	}
}

// configure puts the targets of this node's configuration into the records, so that they are told like all others. Desks with older programs
// can't have them; the notifier tells them then.
func (w *webhooks) configure(ctx context.Context) {
	all := map[string]desk.Webhook{}
	for _, t := range w.b.notifier.Targets() {
		if t.Kind == target.Mail {
			continue
		}
		id := w.b.configuredID(t)
		sealed, err := w.b.seal(forWebhook(id), t)
		if err != nil {
			w.b.warn(ctx, "seal the address of a webhook", err)
			return
		}
		all[id] = desk.Webhook{
			ID: id, Kind: desk.WebhookKind(t.Kind), Host: t.Host(), Sealed: sealed, Types: []desk.WebhookType{desk.WebhookAlarm}, Department: t.Department,
		}
	}
	ids := slices.Sorted(maps.Keys(all))
	x, known := &desk.ConfigureWebhooks{}, []string{}
	for _, id := range ids {
		x.Webhooks = append(x.Webhooks, all[id])
	}
	now, err := desk.Get(ctx, w.b.store, w.b.node(), desk.Reader.Webhooks)
	for _, hook := range now {
		if hook.Configured {
			known = append(known, hook.ID)
		}
	}
	if err == nil && !slices.Equal(known, ids) {
		_, err = w.b.propose(ctx, x)
	}
	if err != nil && !errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
		w.b.warn(ctx, "note the targets of alarms", err)
	}
	w.ready.Store(err == nil)
}
