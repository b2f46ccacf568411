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

	"refdesk/bridge/webhook"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Timing of webhook deliveries.
const (
	webhookPollInterval = 5 * time.Second // events also wake the loop
	maxWebhookBackoff   = 10 * time.Minute
)

// maxConsecutiveFailures is how many different messages must fail in a row before the endpoint
// counts as down. Until then, a failure delays only its own chat or ticket.
const maxConsecutiveFailures = 5

// webhooks delivers queued webhook messages on the leader. Each response is committed, so that the
// next leader can resume. Delivery is at least once: after a failover, a message may be repeated
// with the same ID.
type webhooks struct {
	b       *Bridge
	client  *webhook.Client
	ready   atomic.Bool // the configured targets are stored, so alerts go through the queue
	changed atomic.Bool // the configured targets must be stored again
	wake    lifetime.Flag

	slowAfter time.Duration // replaces slowRequest in tests
}

// batchResult is the outcome of delivering the due messages of one webhook.
type batchResult struct {
	webhookKey uint64
	nextDue    time.Time     // when the next message is due; zero if none is queued
	failed     bool          // the endpoint is unreachable or failing
	delivered  bool          // at least one message was accepted
	retryAfter time.Duration // the endpoint's Retry-After
}

// webhookBackoff pauses a failing webhook as a whole, since all its messages would fail alike.
type webhookBackoff struct {
	until time.Time
	pause time.Duration
}

// next returns the backoff after a batch. The delay doubles until a message is accepted.
func (r webhookBackoff) next(result batchResult, now time.Time) webhookBackoff {
	if !result.failed {
		return webhookBackoff{}
	}
	if result.delivered {
		r.pause = 0
	}
	pause := min(max(2*r.pause, 5*time.Second), maxWebhookBackoff)
	return webhookBackoff{now.Add(max(pause, result.retryAfter)), pause}
}

// isGone reports whether the last response was 410 Gone. Such a webhook receives only test
// messages.
func isGone(s desk.WebhookStatus) bool { return s.Answer == webhook.Gone.Error() }

// lead delivers messages for one Raft term. Each webhook gets its own goroutine, so that a slow one
// does not delay the others.
func (w *webhooks) lead(ctx context.Context, term uint64) {
	var work sync.WaitGroup
	defer work.Wait()
	defer w.ready.Store(false)

	busy := map[uint64]bool{}
	again := map[uint64]bool{} // messages may have been queued since the goroutine started
	backoffs := map[uint64]webhookBackoff{}
	results := make(chan batchResult)
	for {
		next := time.Now().Add(webhookPollInterval)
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

			if r := backoffs[hook.Made]; time.Now().Before(r.until) && !hook.Testing {
				if r.until.Before(next) {
					next = r.until
				}
				continue
			}

			busy[hook.Made] = true
			work.Go(func() {
				result := w.deliverDue(ctx, term, &hook.Webhook, isGone(hook.Status))
				select {
				case results <- result:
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
			case result := <-results:
				delete(busy, result.webhookKey)
				backoffs[result.webhookKey] = backoffs[result.webhookKey].next(result, time.Now())
				if !result.nextDue.IsZero() && result.nextDue.Before(next) {
					next = result.nextDue
				}
				wait = !again[result.webhookKey]
				delete(again, result.webhookKey)
			case <-ctx.Done():
				return
			}
		}
	}
}

// list returns the webhooks. With NoAccounts, as in a trial restore, it omits those created by
// admins.
func (w *webhooks) list(ctx context.Context) []desk.WebhookView {
	all, err := desk.Get(ctx, w.b.store, w.b.node(), desk.Reader.Webhooks)
	if err != nil {
		w.b.warn(ctx, "read the webhooks", err)
	}
	return slices.DeleteFunc(all, func(x desk.WebhookView) bool { return !x.Configured && w.b.cfg.NoAccounts })
}

// report commits a delivery result, retrying indefinitely, since the message would otherwise be
// resent. It returns false if leadership was lost.
func (w *webhooks) report(ctx context.Context, x *desk.ReportWebhook) bool {
	for {
		_, err := w.b.propose(ctx, x)
		switch {
		case err == nil:
			return true
		case errors.Is(err, &desk.Error{Code: desk.Conflict}) || ctx.Err() != nil: // leadership was lost
			return false
		case desk.IsNotFound(err): // the message expired meanwhile
			return true
		}

		w.b.warn(ctx, "record webhook response", err)
		lifetime.Sleep(ctx, time.Second)
	}
}

func (w *webhooks) send(ctx context.Context, hook *desk.Webhook, m webhook.Message) (status int, err error) {
	var to target.Target
	if err := w.b.open(webhookPurpose(hook.ID), hook.Sealed, &to); err != nil {
		return 0, err
	}
	return w.client.Deliver(ctx, to, hook.Configured, m)
}

// webhookPurpose returns the additional data with which a webhook's target is encrypted.
func webhookPurpose(id string) string { return desk.SecretWebhook.AdditionalData(id) }

// sendDirect sends an alert to the admin-created webhooks without the Raft log, which may have no
// quorum. The notifier handles the configured targets.
func (w *webhooks) sendDirect(ctx context.Context, a webhook.Alert) {
	var sent sync.WaitGroup
	defer sent.Wait()

	for _, hook := range w.list(ctx) {
		if hook.Configured || isGone(hook.Status) || !receivesProblems(hook) {
			continue
		}
		sent.Go(func() {
			if _, err := w.send(ctx, &hook.Webhook, a.Message("refdesk-"+rand.Text(), w.b.cfg.Now())); err != nil {
				w.b.warn(ctx, "send node event to webhook", err, "webhook", hook.ID)
			}
		})
	}
}

// configure stores the configured targets as webhooks, so that they use the same queue.
// Until that succeeds, the notifier handles them instead.
func (w *webhooks) configure(ctx context.Context) {
	all := map[string]desk.Webhook{}
	for _, t := range w.b.notifier.Targets() {
		if t.Kind == target.Mail {
			continue
		}

		id := w.b.configuredID(t)
		sealed, err := w.b.seal(webhookPurpose(id), t)
		if err != nil {
			w.b.warn(ctx, "encrypt webhook URL", err)
			return
		}

		all[id] = desk.Webhook{
			ID:         id,
			Kind:       desk.WebhookKind(t.Kind),
			Host:       t.Host(),
			Sealed:     sealed,
			Types:      []desk.WebhookType{desk.WebhookAlert},
			Department: t.Department,
		}
	}

	ids := slices.Sorted(maps.Keys(all))
	x := &desk.ConfigureWebhooks{}
	known := []string{}
	for _, id := range ids {
		x.Webhooks = append(x.Webhooks, all[id])
	}

	stored, err := desk.Get(ctx, w.b.store, w.b.node(), desk.Reader.Webhooks)
	for _, hook := range stored {
		if hook.Configured {
			known = append(known, hook.ID)
		}
	}

	if err == nil && !slices.Equal(known, ids) {
		_, err = w.b.propose(ctx, x)
	}
	if err != nil && !errors.Is(err, &desk.Error{Code: desk.NoQuorum}) {
		w.b.warn(ctx, "save alert targets", err)
	}
	w.ready.Store(err == nil)
}
