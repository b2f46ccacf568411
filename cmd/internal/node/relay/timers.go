// SPDX-License-Identifier: Apache-2.0

package relay

import (
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/widget"
)

// hiddenTTL is how long a hidden tab is remembered. Patrons who close it never report back.
const hiddenTTL = time.Hour

// timerKey identifies one side's typing timer, or the patron's tab timer, in a chat.
type timerKey struct {
	chat       uint64
	fromPatron bool
	tab        bool
}

// deliver passes a notification to local subscribers. It ends typing after clocks.typing, and
// delays a hidden tab by clocks.tab_hidden. Each node runs its own timers.
func (h *Hub) deliver(t widget.Typing) {
	var delay time.Duration
	switch {
	case t.Tab == widget.TabHidden:
		delay = h.timeout(desk.TimeoutTabHidden)
	case t.On:
		delay = h.timeout(desk.TimeoutTyping)
	}

	h.mu.Lock()
	defer h.mu.Unlock()

	tab := timerKey{chat: t.Chat, tab: true}
	switch {
	case t.Tab == widget.TabHidden:
		h.schedule(tab, delay, func() {
			h.setHidden(t.Chat, true)
			h.schedule(tab, hiddenTTL, func() { h.setHidden(t.Chat, false) })
		})
	case t.Tab == widget.TabVisible, t.FromPatron && t.On:
		h.cancel(tab)
		h.setHidden(t.Chat, false)
	}
	if t.Tab != widget.TabUnchanged {
		return
	}

	typing := timerKey{chat: t.Chat, fromPatron: t.FromPatron}
	h.cancel(typing)
	h.notify(t)
	if t.On {
		h.schedule(typing, delay, func() { h.notify(widget.Typing{Chat: t.Chat, FromPatron: t.FromPatron}) })
	}
}

// setHidden notifies subscribers if the state of a patron's tab has changed. The caller holds mu.
func (h *Hub) setHidden(chat uint64, hidden bool) {
	if h.hidden[chat] == hidden {
		return
	}

	state := widget.TabVisible
	delete(h.hidden, chat)
	if hidden {
		state = widget.TabHidden
		h.hidden[chat] = true
	}
	h.notify(widget.Typing{Chat: chat, FromPatron: true, Tab: state})
}

// schedule replaces a timer. The caller holds mu, and f runs with mu held.
func (h *Hub) schedule(key timerKey, delay time.Duration, f func()) {
	h.cancel(key)

	var timer *time.Timer
	timer = time.AfterFunc(delay, func() {
		h.mu.Lock()
		defer h.mu.Unlock()

		if h.timers[key] == timer {
			delete(h.timers, key)
			f()
		}
	})
	h.timers[key] = timer
}

// cancel stops a timer. The caller holds mu.
func (h *Hub) cancel(key timerKey) {
	if timer := h.timers[key]; timer != nil {
		timer.Stop()
		delete(h.timers, key)
	}
}

// PublishTabHidden implements board.Hints.
func (h *Hub) PublishTabHidden(chat uint64) (<-chan bool, func()) {
	hidden := make(chan bool, subscriberBuffer)
	stop := h.subscribe(chat, func(t widget.Typing) {
		if t.Tab != widget.TabUnchanged {
			trySend(hidden, t.Tab == widget.TabHidden)
		}
	})

	h.mu.Lock()
	defer h.mu.Unlock()
	if h.hidden[chat] {
		trySend(hidden, true)
	}
	return hidden, stop
}
