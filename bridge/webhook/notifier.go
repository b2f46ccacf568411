// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"refdesk/bridge/webhook/target"
	"refdesk/cluster/lib/lifetime"
)

// maxQueued limits the pending alerts per target.
const maxQueued = 16

// retryDelays are the delays between attempts. After the last, the alert is dropped as too late to
// help.
var retryDelays = []time.Duration{time.Second, 5 * time.Second, 15 * time.Second}

// Notifier sends alerts directly to the configured targets, bypassing the replicated queue. It is
// used without a quorum and until the targets are stored as webhooks. It skips email targets.
type Notifier struct {
	client      *Client
	log         *slog.Logger
	retryDelays []time.Duration
	life        *lifetime.Lifetime

	mu      sync.Mutex
	targets []target.Target
	// waiting has a queue for each target to which something is being sent, so that a slow one
	// doesn't delay the others.
	waiting map[target.Target][]Alert
}

// NewNotifier returns a notifier that sends with a client. A nil log discards. The caller must call
// Close.
func NewNotifier(client *Client, targets []target.Target, log *slog.Logger) *Notifier {
	log = cmp.Or(log, slog.New(slog.DiscardHandler))
	return &Notifier{
		client:      client,
		log:         log,
		retryDelays: retryDelays,
		life:        lifetime.New(log),
		targets:     targets,
		waiting:     map[target.Target][]Alert{},
	}
}

// Targets returns all alert targets, including email targets.
func (n *Notifier) Targets() []target.Target {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.targets
}

// Change replaces the targets. Pending alerts are still sent to the targets that remain.
func (n *Notifier) Change(targets []target.Target) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.targets = targets
}

// Notify queues an alert for its targets. It does not block; an alert is dropped when the queue is full.
func (n *Notifier) Notify(a Alert) {
	n.mu.Lock()
	defer n.mu.Unlock()

	for _, to := range n.targets {
		switch queue, busy := n.waiting[to]; {
		case to.Kind == target.Mail || !to.For(a.Department) || n.life.IsStopping():
		case !busy:
			n.waiting[to] = nil
			n.life.Go(func() { n.serve(to, a) })
		case len(queue) < maxQueued:
			n.waiting[to] = append(queue, a)
		default:
			n.log.Warn("alert dropped: queue is full", "target", to.String(), "chat", a.Chat)
		}
	}
}

// Close cancels deliveries in progress and closes the client.
func (n *Notifier) Close() {
	n.mu.Lock() // so that Notify starts nothing afterwards
	n.life.Stop()
	n.mu.Unlock()
	n.life.Wait()
	n.client.Close()
}

// serve delivers a and then drains the target's queue.
func (n *Notifier) serve(to target.Target, a Alert) {
	for more := true; more; a, more = n.next(to) {
		n.deliver(n.life.Context(), to, a)
	}
}

// next pops an alert from a target's queue. It deletes the queue if it is empty or the target was
// removed.
func (n *Notifier) next(to target.Target) (Alert, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()

	queue := n.waiting[to]
	if len(queue) == 0 || !slices.Contains(n.targets, to) {
		delete(n.waiting, to)
		return Alert{}, false
	}

	n.waiting[to] = queue[1:]
	return queue[0], true
}

// deliver sends one alert, with retries.
func (n *Notifier) deliver(ctx context.Context, to target.Target, a Alert) {
	id := fmt.Sprintf("refdesk-%d", a.Event)
	if a.Event == 0 {
		id = "refdesk-" + rand.Text()
	}

	at := time.Now()
	for tries := 0; ; tries++ {
		err := n.client.Send(ctx, to, true, a.Message(id, at))
		if err == nil && a.Told != nil {
			a.Told(to.Kind, "")
		}
		if err == nil || ctx.Err() != nil {
			return
		}
		if _, final := errors.AsType[Refusal](err); final || tries == len(n.retryDelays) {
			n.log.Warn("failed to deliver alert", "target", to.String(), "chat", a.Chat, "err", err)
			return
		}

		lifetime.Sleep(ctx, max(n.retryDelays[tries], RetryAfter(err)))
	}
}
