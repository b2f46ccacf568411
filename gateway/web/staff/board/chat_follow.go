// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"math"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/web"
)

// maxMessages is how many of a chat's messages are sent at once.
const maxMessages = 500

// followedChat is a chat that a page has open.
type followedChat struct {
	stop       func()    // stops forwarding changes and typing notifications
	sent       uint64    // the page has the current text of the messages up to this number
	stale      bool      // the chat may have changed since it was sent
	writable   bool      // the user may write to the patron
	needsAudit bool      // a colleague's chat whose read is not yet in the audit log
	typedAt    time.Time // when the patron last typed; zero if they have stopped
}

// ifOpen calls f with mu held if the page has the chat open.
func (feed *eventFeed) ifOpen(chat uint64, f func(*followedChat)) {
	feed.mu.Lock()
	defer feed.mu.Unlock()
	if c := feed.open[chat]; c != nil {
		f(c)
	}
}

// openChat subscribes the page to a chat, and sends it.
func (feed *eventFeed) openChat(ctx context.Context, chat uint64) error {
	// Wait for the event subscription. Otherwise anything that happens between the read below and
	// the start of the subscription would be lost.
	if !lifetime.Wait(ctx, feed.subscribed) {
		return ctx.Err()
	}
	if chat == 0 || !feed.subscribe(ctx, chat) {
		return web.BadRequest("That chat can't be opened on this page.")
	}

	// Later changes now invalidate the chat, and this read covers all earlier ones.
	feed.ifOpen(chat, func(c *followedChat) { c.sent = 0 })
	return feed.sendChat(ctx, chat)
}

// invalidateChat makes the next refresh send an event's chat, with any messages that the event changed.
func (feed *eventFeed) invalidateChat(e *desk.Event) {
	feed.ifOpen(e.Chat, func(c *followedChat) {
		c.stale = true
		switch e.Kind {
		case desk.ChatMessageRedacted:
			c.sent = min(c.sent, e.MessageNumber-1)
		case desk.ChatMasked, desk.ConversationGone:
			c.sent = 0
		}
	})
}

// sendChat sends the state of an open chat, together with the messages that the page lacks.
func (feed *eventFeed) sendChat(ctx context.Context, chat uint64) error {
	feed.sendingChat.Lock()
	defer feed.sendingChat.Unlock()

	var followed *followedChat
	var after uint64
	feed.ifOpen(chat, func(c *followedChat) {
		followed = c
		after = c.sent
		c.sent = math.MaxUint64 // so that an invalidation during the read is not overwritten below
		c.stale = false
	})
	if followed == nil {
		return nil
	}

	frame, err := read(ctx, feed, func(r desk.Reader) (serverFrame, error) { return feed.chatFrame(r, chat, after) })
	if err != nil {
		return feed.closeUnreadableChat(ctx, chat, err)
	}
	frame.Head.Commands = feed.client.board.commands(ctx, feed.client.actor(), chat)
	if n := len(frame.Lines); n > 0 {
		after = frame.Lines[n-1].N
	}

	feed.mu.Lock()
	followed.sent = min(followed.sent, after)
	followed.writable = frame.Head.Writable
	followed.needsAudit = frame.Head.foreign
	feed.mu.Unlock()

	if frame.Type == "chat" {
		feed.auditRead(ctx, chat)
	}
	return feed.client.conn.Write(ctx, frame)
}

// chatFrame reads a chat's state, and its messages with numbers greater than after. If they do not
// continue what the page has, they replace it.
func (feed *eventFeed) chatFrame(r desk.Reader, chat, after uint64) (frame serverFrame, err error) {
	frame = serverFrame{Type: "head", Chat: chat}
	frame.Head, err = readChat(r, chat, feed.client.who, feed.client.board.Now())
	if err != nil || (after > 0 && after >= frame.Head.Lines) {
		return frame, err
	}

	frame.Type = "chat"
	frame.Seq = r.Cursor().Seq
	frame.Reset = after == 0 || frame.Head.Lines-after > maxMessages
	frame.Lines, err = feed.client.board.readMessages(r, chat, after, maxMessages, feed.client.who.Account)
	return frame, err
}

// closeUnreadableChat closes a chat after a failed read. It sends a "gone" frame if the chat is
// missing or hidden from the user, and returns any other error.
func (feed *eventFeed) closeUnreadableChat(ctx context.Context, chat uint64, err error) error {
	feed.closeChat(chat)
	if desk.IgnoreHidden(err) != nil {
		return err
	}

	return feed.client.conn.Write(ctx, serverFrame{
		Type: "gone",
		Chat: chat,
		Text: "This chat is not available to you. It may have been passed on or deleted.",
	})
}

// auditRead writes an audit entry in the background if the open chat belongs to a colleague.
func (feed *eventFeed) auditRead(ctx context.Context, chat uint64) {
	feed.ifOpen(chat, func(c *followedChat) {
		if c.needsAudit {
			c.needsAudit = false
			feed.wg.Go(func() { feed.client.board.RecordRead(ctx, feed.client.who, desk.AuditChat, chat) })
		}
	})
}

// subscribe marks a chat as open, and forwards its changes and its patron's typing until closeChat.
func (feed *eventFeed) subscribe(ctx context.Context, chat uint64) bool {
	feed.mu.Lock()
	defer feed.mu.Unlock()

	if feed.open[chat] != nil {
		return true
	}
	if len(feed.open) >= maxOpenChats {
		return false
	}

	hints, stop := feed.client.board.deps.Hints.PublishPatronTyping(chat)
	hidden, stopHidden := feed.client.board.deps.Hints.PublishTabHidden(chat)
	open, cancel := context.WithCancel(ctx)
	feed.open[chat] = &followedChat{stop: cancel}
	context.AfterFunc(open, feed.client.board.overview.tracker.chats.watch(chat, feed))
	feed.wg.Go(func() {
		defer stop()
		defer stopHidden()

		for {
			select {
			case on, ok := <-hints:
				feed.setPatronTyping(chat, on)
				if !ok || feed.client.conn.Write(ctx, serverFrame{Type: "typing", Chat: chat, On: on}) != nil {
					return
				}
			case on := <-hidden:
				if feed.client.conn.Write(ctx, serverFrame{Type: "hidden", Chat: chat, On: on}) != nil {
					return
				}
			case <-open.Done():
				return
			}
		}
	})

	return true
}

// closeChat undoes openChat.
func (feed *eventFeed) closeChat(chat uint64) {
	feed.ifOpen(chat, func(c *followedChat) {
		c.stop()
		delete(feed.open, chat)
	})
}

// forwardStaffTyping sends the user's typing state to the patron, if the user may write in the
// chat.
func (feed *eventFeed) forwardStaffTyping(chat uint64, on bool) {
	var writable bool
	feed.ifOpen(chat, func(c *followedChat) { writable = c.writable })
	if writable {
		feed.client.board.deps.Hints.PublishStaffTyping(chat, on)
	}
}

// typingTTL is how long a patron counts as typing after a typing notification. Closing the chat
// during that time triggers a warning.
const typingTTL = 10 * time.Second

func (feed *eventFeed) setPatronTyping(chat uint64, on bool) {
	var at time.Time
	if on {
		at = time.Now()
	}
	feed.ifOpen(chat, func(c *followedChat) { c.typedAt = at })
}

// isPatronTyping reports whether the patron of an open chat has typed within typingTTL.
func (feed *eventFeed) isPatronTyping(chat uint64) (typing bool) {
	feed.ifOpen(chat, func(c *followedChat) { typing = time.Since(c.typedAt) < typingTTL })
	return typing
}

// markShown records that the page has displayed an open chat up to seq. It reports whether the read
// marker advanced.
func (feed *eventFeed) markShown(chat, seq uint64) bool {
	feed.mu.Lock()
	defer feed.mu.Unlock()
	if feed.open[chat] == nil || feed.shownSeqs[chat] >= seq {
		return false
	}
	feed.shownSeqs[chat] = seq
	return true
}

func (feed *eventFeed) shownUpTo(chat uint64) uint64 {
	feed.mu.Lock()
	defer feed.mu.Unlock()
	return feed.shownSeqs[chat]
}
