// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"sync"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// topicHub wakes subscribers when events of their topic are applied. They then read the events
// themselves.
type topicHub struct {
	mu      sync.Mutex
	waiters map[desk.Topic]map[lifetime.Flag]struct{}
}

func newTopicHub() *topicHub { return &topicHub{waiters: map[desk.Topic]map[lifetime.Flag]struct{}{}} }

// subscribe returns a flag that is set whenever there are new events of the topic.
func (h *topicHub) subscribe(t desk.Topic) (wake lifetime.Flag, stop func()) {
	wake = lifetime.NewFlag()
	h.mu.Lock()
	defer h.mu.Unlock()

	if h.waiters[t] == nil {
		h.waiters[t] = map[lifetime.Flag]struct{}{}
	}

	h.waiters[t][wake] = struct{}{}
	return wake, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.waiters[t], wake)
		if len(h.waiters[t]) == 0 {
			delete(h.waiters, t)
		}
	}
}

// notify wakes the subscribers of each event's topics.
func (h *topicHub) notify(events []desk.Event) {
	if len(events) == 0 {
		return
	}

	h.mu.Lock()
	defer h.mu.Unlock()

	h.wake(desk.TopicAll())
	for _, e := range events {
		if e.Chat != 0 {
			h.wake(desk.TopicChat(e.Chat))
		}

		for _, a := range e.Audience.Staff {
			h.wake(desk.TopicAccount(a))
		}

		for _, d := range e.Audience.Departments {
			h.wake(desk.TopicDepartment(d))
		}
	}
}

// notifyAll wakes every subscriber, after a snapshot install.
func (h *topicHub) notifyAll() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for t := range h.waiters {
		h.wake(t)
	}
}

func (h *topicHub) wake(t desk.Topic) {
	for w := range h.waiters[t] {
		w.Set()
	}
}
