// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/web"
	"refdesk/gateway/wording"
)

// maxMessages is how many of a chat's messages are sent when it is opened.
const maxMessages = 500

// followedChat is a chat that a page has open.
type followedChat struct {
	stop       func()    // stops forwarding typing notifications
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

// follows reports whether the page has a chat open.
func (feed *eventFeed) follows(chat uint64) bool {
	feed.mu.Lock()
	defer feed.mu.Unlock()
	return feed.open[chat] != nil
}

// openChat subscribes the page to a chat and sends its state and the messages numbered above after.
func (feed *eventFeed) openChat(ctx context.Context, chat, after uint64) error {
	// Wait for the event subscription. Otherwise anything that happens between the read below and
	// the start of the subscription would be lost.
	if !lifetime.Wait(ctx, feed.subscribed) {
		return ctx.Err()
	}
	if chat == 0 || !feed.subscribe(ctx, chat) {
		return web.BadRequest("That chat can't be opened on this page.")
	}

	// Later changes now arrive as events, and this read covers all earlier ones.
	frame := serverFrame{Type: "chat", Chat: chat}
	err := feed.view(ctx, func(r desk.Reader) (err error) {
		frame.Seq = r.Cursor().Seq
		frame.Head, err = feed.readChatState(r, chat)
		if err != nil {
			return err
		}
		frame.Lines, err = feed.client.board.readMessages(r, chat, after, maxMessages, feed.client.who.Account)
		return err
	})
	if err != nil {
		return feed.closeUnreadableChat(ctx, chat, err)
	}

	frame.Head.Commands = feed.client.board.commands(ctx, feed.client.actor(), chat)
	feed.auditRead(ctx, chat)
	return feed.client.conn.Write(ctx, frame)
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
		Text: wording.RefusalSentence(&desk.Error{Code: desk.NotFound}),
	})
}

// sendWithheld resends an open chat once staff of a partner library claim it. Its messages were
// withheld from them while it was ringing.
func (feed *eventFeed) sendWithheld(ctx context.Context, e desk.Event) error {
	if e.Kind != desk.ChatClaimed || e.Staff != feed.client.who.Account || !feed.follows(e.Chat) {
		return nil
	}
	partner, err := get(ctx, feed, func(r desk.Reader) bool { return r.IsPartner(e.Department) })
	if err != nil || !partner {
		return err
	}
	return feed.openChat(ctx, e.Chat, 0)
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

// subscribe marks a chat as open and forwards its patron's typing until closeChat.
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

// readChatState reads a chat's state and updates the flags of its followedChat.
func (feed *eventFeed) readChatState(r desk.Reader, chat uint64) (*chatState, error) {
	h, err := readChat(r, chat, feed.client.who, feed.client.board.Now())
	if err != nil {
		return nil, err
	}

	feed.ifOpen(chat, func(c *followedChat) {
		c.writable = h.Writable
		c.needsAudit = h.foreign
	})
	return h, nil
}

// sendChat sends the state of an open chat.
func (feed *eventFeed) sendChat(ctx context.Context, chat uint64) error {
	if !feed.follows(chat) {
		return nil
	}

	h, err := read(ctx, feed, func(r desk.Reader) (*chatState, error) { return feed.readChatState(r, chat) })
	if err != nil {
		return feed.closeUnreadableChat(ctx, chat, err)
	}

	h.Commands = feed.client.board.commands(ctx, feed.client.actor(), chat)
	return feed.client.conn.Write(ctx, serverFrame{Type: "head", Chat: chat, Head: h})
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
