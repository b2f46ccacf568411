// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"maps"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Typing sends a patron's typing state to the chat's participants (XEP-0085).
func (r *Router) Typing(chat uint64, on bool) {
	state := "active"
	if on {
		state = "composing"
		r.typing.start(chat)
	}
	r.sendChatState(chat, state)
}

// TabHidden tells the chat's participants whether the patron's browser tab is in the background.
func (r *Router) TabHidden(chat uint64, hidden bool) {
	state := "active"
	if hidden {
		state = "inactive"
	}
	r.sendChatState(chat, state)
}

func (r *Router) sendChatState(chat uint64, state string) {
	for _, m := range r.allMembers() {
		m.post(func(ctx context.Context) {
			if !m.chats[chat] {
				return
			}
			from := m.chatAddress(ctx, chat, 0)
			for _, c := range m.reachable() {
				c.send(xmpp.Message(xmpp.Chat, from, c.s.Bare(), "", "").
					Add(element.New(xmpp.NSChatStates, state), xmpp.Hint("no-store")))
			}
		})
	}
}

// staffTyping forwards the chat state notification in el, if there is one. Other messages without a
// body are ignored.
func (c *client) staffTyping(ctx context.Context, at xmpp.Target, el *element.Element) {
	for child := range el.Elements() {
		if child.Space != xmpp.NSChatStates {
			continue
		}
		if at.Ticket != 0 {
			c.noteDrafting(ctx, at.Ticket, child.Local == "composing")
			return
		}
		if at.Slot != 0 {
			c.trackComposing(at.Slot, child.Local)
		}

		c.m.post(func(ctx context.Context) {
			chat := at.Chat
			if u := c.m.chatSlots(ctx).Last(at.Slot); u != nil {
				chat = u.Chat
			}
			if c.m.chats[chat] {
				c.r.onTyping(chat, child.Local == "composing")
			}
		})
	}
}

// draftingTimeout bounds the SetTicketTyping commit, which blocks the client's next stanza.
const draftingTimeout = 2 * time.Second

// noteDrafting commits that the user started or stopped typing in a ticket. Colleagues see this on
// the staff pages.
func (c *client) noteDrafting(ctx context.Context, ticket uint64, on bool) {
	if on == (c.draftingTicket == ticket) {
		return
	}

	c.draftingTicket = 0
	if on {
		c.draftingTicket = ticket
	}

	ctx, cancel := context.WithTimeout(ctx, draftingTimeout)
	defer cancel()

	if err := c.r.console.Tickets().SetTyping(ctx, c.actor, ticket, on); err != nil {
		c.r.log.Debug("failed to record typing in a ticket", "staff", c.m.account, "ticket", ticket, "err", err)
	}
}

const (
	// typingTTL is how long a patron counts as typing after a notification. It keeps staff from
	// closing the chat mid-sentence.
	typingTTL = 10 * time.Second
	// maxTyping limits the number of chats tracked.
	maxTyping = 1000
)

// typingTracker tracks which patrons are typing, based on the notifications that reached this node.
type typingTracker struct {
	now func() desk.Time

	mu sync.Mutex
	at map[uint64]desk.Time // by chat
}

func newTypingTracker(now func() desk.Time) *typingTracker {
	return &typingTracker{now: now, at: map[uint64]desk.Time{}}
}

// start records that the patron of a chat is typing.
func (t *typingTracker) start(chat uint64) {
	now := t.now()
	t.mu.Lock()
	defer t.mu.Unlock()

	if len(t.at) >= maxTyping {
		maps.DeleteFunc(t.at, func(_ uint64, at desk.Time) bool { return now.Sub(at) > typingTTL })
	}
	if len(t.at) < maxTyping {
		t.at[chat] = now
	}
}

// stop records that the patron has sent what they typed.
func (t *typingTracker) stop(chat uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.at, chat)
}

// active reports whether the chat's patron typed within typingTTL.
func (t *typingTracker) active(chat uint64) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	at, ok := t.at[chat]
	return ok && t.now().Sub(at) <= typingTTL
}
