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
	"refdesk/cluster/lifetime"
)

// queued is how many alarms wait for one target.
const queued = 16

// retryDelays says how long to wait after the first, second … failure. After the last one the alarm is dropped: it would come too late to help.
var retryDelays = []time.Duration{time.Second, 5 * time.Second, 15 * time.Second}

// Notifier sends alarms to the configured targets at once, without the desk's records: for desks that have lost their majority, or whose
// records have no webhooks yet because an upgrade isn't finished. It leaves out targets of mail.
type Notifier struct {
	client      *Client
	log         *slog.Logger
	retryDelays []time.Duration
	life        *lifetime.Lifetime

	mu      sync.Mutex
	targets []target.Target
	// waiting has a queue for each target to which something is being sent, so that a slow one doesn't delay the others.
	waiting map[target.Target][]Alarm
}

// NewNotifier returns a notifier that sends with a client. A nil log discards. The caller must call Close.
func NewNotifier(client *Client, targets []target.Target, log *slog.Logger) *Notifier {
	log = cmp.Or(log, slog.New(slog.DiscardHandler))
	return &Notifier{client: client, log: log, retryDelays: retryDelays, life: lifetime.New(log), targets: targets, waiting: map[target.Target][]Alarm{}}
}

// Targets are the targets that alarms go to, those of mail included.
func (t *Notifier) Targets() []target.Target {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.targets
}

// Change replaces the targets. Alarms that wait for one that stays are sent.
func (t *Notifier) Change(targets []target.Target) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.targets = targets
}

// Notify queues an alarm for its targets. It does not block; an alarm is dropped when the queue is full.
func (t *Notifier) Notify(a Alarm) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, to := range t.targets {
		switch queue, busy := t.waiting[to]; {
		case to.Kind == target.Mail || !to.For(a.Department) || t.life.Over():
		case !busy:
			t.waiting[to] = nil
			t.life.Go(func() { t.serve(to, a) })
		case len(queue) < queued:
			t.waiting[to] = append(queue, a)
		default:
			t.log.Warn("an alarm is left out: too many wait", "target", to.String(), "chat", a.Chat)
		}
	}
}

// Close breaks off what is being sent, and closes the client.
func (t *Notifier) Close() {
	t.mu.Lock() // so that Notify starts nothing afterwards
	t.life.Stop()
	t.mu.Unlock()
	t.life.Wait()
	t.client.Close()
}

// serve sends an alarm to a target, and then those that have come for it meanwhile.
func (t *Notifier) serve(to target.Target, a Alarm) {
	for more := true; more; a, more = t.next(to) {
		t.deliver(t.life.Context(), to, a)
	}
}

// next takes an alarm from a target's queue. If there is none, or the target is gone, the queue ends.
func (t *Notifier) next(to target.Target) (Alarm, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	queue := t.waiting[to]
	if len(queue) == 0 || !slices.Contains(t.targets, to) {
		delete(t.waiting, to)
		return Alarm{}, false
	}
	t.waiting[to] = queue[1:]
	return queue[0], true
}

// deliver sends one alarm, several times if need be.
func (t *Notifier) deliver(ctx context.Context, to target.Target, a Alarm) {
	id := fmt.Sprintf("refdesk-%d", a.Event)
	if a.Event == 0 {
		id = "refdesk-" + rand.Text()
	}
	at := time.Now()
	for tries := 0; ; tries++ {
		err := t.client.Send(ctx, to, true, a.Message(id, at))
		if err == nil && a.Told != nil {
			a.Told(to.Kind, "")
		}
		if err == nil || ctx.Err() != nil {
			return
		}
		if _, final := errors.AsType[Refusal](err); final || tries == len(t.retryDelays) {
			t.log.Warn("an alarm could not be told", "target", to.String(), "chat", a.Chat, "err", err)
			return
		}
		lifetime.Sleep(ctx, max(t.retryDelays[tries], After(err)))
	}
}
