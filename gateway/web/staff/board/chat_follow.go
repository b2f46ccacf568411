// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/web"
	"refdesk/gateway/wording"
)

// maxLines is how many of a chat's lines are sent when it is opened.
const maxLines = 500

// followedChat is a chat that a page has open.
type followedChat struct {
	stop     func()    // ends the forwarding of its patron's typing
	writable bool      // the person may write in it
	toNote   bool      // it is a colleague's, and its reading is still to be noted
	typedAt  time.Time // when its patron last typed; zero: they have stopped
}

// ifOpen calls f with a chat, under the lock, if the page has it open.
func (u *updates) ifOpen(chat uint64, f func(*followedChat)) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if c := u.open[chat]; c != nil {
		f(c)
	}
}

// follows reports whether the page has a chat open.
func (u *updates) follows(chat uint64) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.open[chat] != nil
}

// openChat makes the page follow a chat, and sends the chat's state and the lines that follow the one that the page has.
func (u *updates) openChat(ctx context.Context, chat, after uint64) error {
	// A page may ask before the feed has begun; what happened between its reading and the first event would never come.
	if !lifetime.Wait(ctx, u.attached) {
		return ctx.Err()
	}
	if chat == 0 || !u.subscribe(ctx, chat) {
		return web.BadRequest("That chat can't be opened on this page.")
	}
	// From here on events of the chat come. What is read now holds everything before.
	x := serverFrame{Type: "chat", Chat: chat}
	err := u.view(ctx, func(r desk.Reader) (err error) {
		x.Seq = r.Cursor().Seq
		if x.Head, err = u.readHead(r, chat); err != nil {
			return err
		}
		x.Lines, err = u.client.board.readLines(r, chat, after, u.client.who.Account)
		return err
	})
	if err != nil {
		return u.lostChat(ctx, chat, err)
	}
	x.Head.Commands = u.client.board.commands(ctx, u.client.actor(), chat)
	u.noteRead(ctx, chat)
	return u.client.conn.Write(ctx, x)
}

// lostChat closes a chat that couldn't be read. If it isn't there for the person, the page is told so.
func (u *updates) lostChat(ctx context.Context, chat uint64, err error) error {
	u.closeChat(chat)
	if desk.IgnoreHidden(err) != nil {
		return err
	}
	return u.client.conn.Write(ctx, serverFrame{Type: "gone", Chat: chat, Text: wording.RefusalSentence(&desk.Error{Code: desk.NotFound})})
}

// sendWithheld sends an open chat anew to a partner who has taken it: while it only rang, they got none of its lines.
func (u *updates) sendWithheld(ctx context.Context, e desk.Event) error {
	if e.Kind != desk.ChatClaimed || e.Staff != u.client.who.Account || !u.follows(e.Chat) {
		return nil
	}
	partner, err := get(ctx, u, func(r desk.Reader) bool { return r.IsPartner(e.Department) })
	if err != nil || !partner {
		return err
	}
	return u.openChat(ctx, e.Chat, 0)
}

// noteRead records in the audit log that the person reads an open chat, if it is a colleague's. The page doesn't wait for that.
func (u *updates) noteRead(ctx context.Context, chat uint64) {
	u.ifOpen(chat, func(c *followedChat) {
		if c.toNote {
			c.toNote = false // once is enough
			u.work.Go(func() { u.client.board.NoteRead(ctx, u.client.who, desk.AuditChat, chat) })
		}
	})
}

// subscribe marks a chat as open and forwards its patron's typing until closeChat.
func (u *updates) subscribe(ctx context.Context, chat uint64) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.open[chat] != nil {
		return true
	}
	if len(u.open) >= maxOpen {
		return false
	}
	hints, stop := u.client.board.deps.Hints.PatronTypes(chat)
	open, cancel := context.WithCancel(ctx)
	u.open[chat] = &followedChat{stop: cancel}
	u.work.Go(func() {
		defer stop()
		for {
			select {
			case on, ok := <-hints:
				u.noteTyping(chat, on)
				if !ok || u.client.conn.Write(ctx, serverFrame{Type: "typing", Chat: chat, On: on}) != nil {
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
func (u *updates) closeChat(chat uint64) {
	u.ifOpen(chat, func(c *followedChat) {
		c.stop()
		delete(u.open, chat)
	})
}

// readHead reads the state of a chat, and remembers whether the person may write in it.
func (u *updates) readHead(r desk.Reader, chat uint64) (*chatState, error) {
	h, err := readChat(r, chat, u.client.who, u.client.board.Now())
	if err != nil {
		return nil, err
	}
	u.ifOpen(chat, func(c *followedChat) { c.writable, c.toNote = h.Writable, h.others })
	return h, nil
}

// sendChat sends the state of an open chat.
func (u *updates) sendChat(ctx context.Context, chat uint64) error {
	if !u.follows(chat) {
		return nil
	}
	h, err := read(ctx, u, func(r desk.Reader) (*chatState, error) { return u.readHead(r, chat) })
	if err != nil {
		return u.lostChat(ctx, chat, err)
	}
	h.Commands = u.client.board.commands(ctx, u.client.actor(), chat)
	return u.client.conn.Write(ctx, serverFrame{Type: "head", Chat: chat, Head: h})
}

// staffTypes tells a chat's patron that the person is typing, or has stopped.
func (u *updates) staffTypes(chat uint64, on bool) {
	var writable bool
	u.ifOpen(chat, func(c *followedChat) { writable = c.writable })
	if writable {
		u.client.board.deps.Hints.StaffTypes(chat, on)
	}
}

// typingFor is how long a patron counts as typing after a hint. During that time the chat can't be closed without a warning.
const typingFor = 10 * time.Second

func (u *updates) noteTyping(chat uint64, on bool) {
	var at time.Time
	if on {
		at = time.Now()
	}
	u.ifOpen(chat, func(c *followedChat) { c.typedAt = at })
}

// patronTypes reports whether the patron of an open chat was typing a moment ago.
func (u *updates) patronTypes(chat uint64) (types bool) {
	u.ifOpen(chat, func(c *followedChat) { types = time.Since(c.typedAt) < typingFor })
	return types
}

// shown records how far the person has been shown an open chat. It reports whether that is further than before.
func (u *updates) shown(chat, seq uint64) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.open[chat] == nil || u.shownSeqs[chat] >= seq {
		return false
	}
	u.shownSeqs[chat] = seq
	return true
}

func (u *updates) shownUpTo(chat uint64) uint64 {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.shownSeqs[chat]
}
