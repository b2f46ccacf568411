// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"errors"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/session"
)

// handle sends the page what an event means for it. late means that it happened while the page was disconnected, so it doesn't
// ring.
func (u *updates) handle(ctx context.Context, e desk.Event, late bool) error {
	u.dirty = u.dirty || e.Kind != desk.LineSeen && e.Kind != desk.DraftChanged && e.Kind != desk.WritingChanged
	if u.changesSelf(&e) {
		u.meUntil = 0
	}
	if e.Chat != 0 && u.follows(e.Chat) {
		u.heads[e.Chat] = true
	}
	if u.concerns(e) {
		u.client.session.noteSent(e)
	}
	switch e.Kind {
	case desk.LinePosted, desk.LineRedacted:
		return u.sendLine(ctx, e)
	case desk.LineSeen:
		if u.concerns(e) {
			return u.client.conn.Write(ctx, serverFrame{Type: "seen", Chat: e.Chat, Seq: e.Ref, Shown: e.Value == "shown"})
		}
		return nil
	case desk.ChatRang:
		return u.sendRing(ctx, e, late)
	case desk.ChatClaimed, desk.ChatMissed, desk.ChatClosed:
		if err := errors.Join(u.sendAnswered(ctx, e, late), u.sendWithheld(ctx, e)); err != nil {
			return err
		}
	case desk.UrgencyChanged:
		return u.sendCall(ctx, e, late)
	case desk.WritingChanged:
		return u.sendWriting(ctx, e, late)
	case desk.MessageSent:
		return u.sendMessage(ctx, e)
	case desk.ShowChanged:
		return u.sendShow(ctx, e)
	case desk.SessionClosed:
		if e.Session == u.client.session.id && e.Value != "lost" {
			u.client.board.presence.forget(u.client.session)
			u.client.conn.Close(signInAgain, "session")
			return errSignIn
		}
	case desk.WebSessionEnded, desk.StaffDisabled, desk.StaffChanged:
		if e.Staff == u.client.who.Account && !late {
			u.client.conn.Close(signInAgain, "sign in")
			return errSignIn
		}
	}
	return u.sendEventText(ctx, e)
}

// concerns reports whether an event names the person.
func (u *updates) concerns(e desk.Event) bool {
	return slices.Contains(e.Audience.Staff, u.client.who.Account)
}

// sendLine sends a line of a chat that the person has a part in, or that the page shows.
func (u *updates) sendLine(ctx context.Context, e desk.Event) error {
	if !u.concerns(e) && !u.follows(e.Chat) {
		return nil
	}
	x, err := read(ctx, u, func(r desk.Reader) (line, error) {
		l, err := r.Line(e.Chat, e.Line)
		if err != nil {
			return line{}, err
		}
		return u.client.board.readLine(r, l, u.client.who.Account)
	})
	if err != nil {
		return desk.IgnoreHidden(err)
	}
	if x.From == string(desk.FromPatron) {
		u.noteTyping(e.Chat, false)
	}
	u.noteRead(ctx, e.Chat)
	return u.client.conn.Write(ctx, serverFrame{Type: "line", Seq: e.Seq, Chat: e.Chat, Line: &x})
}

// sendRing sends a ring for a chat that is still waiting.
func (u *updates) sendRing(ctx context.Context, e desk.Event, late bool) error {
	off := u.client.session.currentShow() == desk.NoShow && e.Department != desk.PracticeDepartment // off duty is when one practises
	if late || !u.concerns(e) || off {
		return nil
	}
	text, heard, err := u.client.board.overview.ring(ctx, e.Chat, u.client.who.Account)
	if err != nil || text == "" {
		return desk.IgnoreHidden(err)
	}
	u.ringing[e.Chat] = true
	if err := u.client.conn.Write(ctx, serverFrame{Type: "ring", Seq: e.Seq, Chat: e.Chat, Text: text}); err != nil {
		return err
	}
	// It was written to the socket: the ring has been received. The desk asks only whether anybody has it.
	if heard || !u.client.board.confirms.first(e.Seq) {
		return nil
	}
	u.work.Go(func() {
		_, err := u.client.board.Do(ctx, u.client.actor(), desk.Key{}, &desk.RingReceived{Chat: e.Chat, Session: u.client.session.id})
		if err != nil && ctx.Err() == nil {
			u.client.board.Log.DebugContext(ctx, "ring not confirmed", "chat", e.Chat, "err", err)
		}
	})
	return nil
}

// sendWriting says that a colleague is writing in a ticket, or has stopped.
func (u *updates) sendWriting(ctx context.Context, e desk.Event, late bool) error {
	if late || e.Staff == u.client.who.Account {
		return nil
	}
	name, err := u.publicName(ctx, e.Staff)
	if err != nil {
		return err
	}
	return u.client.conn.Write(ctx, serverFrame{Type: "writing", Ticket: e.Ticket, By: name, Seconds: e.N})
}

// sendAnswered stops the ringing for a chat. A late event is older than the page's board, on which the chat may be ringing again.
func (u *updates) sendAnswered(ctx context.Context, e desk.Event, late bool) error {
	if late || !u.ringing[e.Chat] {
		return nil
	}
	delete(u.ringing, e.Chat)
	name := ""
	if e.Staff != "" && e.Staff != u.client.who.Account {
		name, _ = u.publicName(ctx, e.Staff) // the ringing has to stop in any case
	}
	return u.client.conn.Write(ctx, serverFrame{Type: "answered", Seq: e.Seq, Chat: e.Chat, By: name})
}

// sendShow tells the page the person's availability, if another page of theirs has changed it.
func (u *updates) sendShow(ctx context.Context, e desk.Event) error {
	if e.Session != u.client.session.id {
		return nil
	}
	u.client.session.showChanged(desk.Show(e.Value), e.Seq)
	show := u.client.session.currentShow() // the event may be older than what the page was told when it connected
	if u.noteShow(show) == show {
		return nil
	}
	return u.client.conn.Write(ctx, serverFrame{Type: "show", Show: showName(show)})
}

// noteShow records the availability that the page shows, and returns the one before.
func (u *updates) noteShow(show desk.Show) (before desk.Show) {
	u.mu.Lock()
	defer u.mu.Unlock()
	before, u.show = u.show, show
	return before
}

// sendMessage sends a colleague's message to the person.
func (u *updates) sendMessage(ctx context.Context, e desk.Event) error {
	if e.To != u.client.who.Account || e.Staff == u.client.who.Account {
		return nil
	}
	x := serverFrame{Type: "message", Seq: e.Seq}
	err := u.view(ctx, func(r desk.Reader) error {
		m, err := r.Message(e.Ref)
		if err != nil {
			return err
		}
		kept, err := r.Stanza(e.Ref)
		if err == nil && (kept == nil || kept.Session == "") { // else it is for one client alone
			x.By, x.From, x.Text, x.Chat = console.Names(r)(m.From), m.From, m.Body, m.AskedAbout()
		}
		return err
	})
	if err != nil || x.Text == "" {
		return desk.IgnoreHidden(err)
	}
	return u.client.conn.Write(ctx, x)
}

// sendEventText sends an event as a sentence, if the console has one for this person.
func (u *updates) sendEventText(ctx context.Context, e desk.Event) error {
	if !console.MayTell(u.client.who.Account, e) || e.Kind == desk.DutyChanged { // the dock shows how one stands
		return nil
	}
	x := serverFrame{Type: "told", Seq: e.Seq, Chat: e.Chat, Button: noticeButton(e), Alert: aboutPromise(e) || helperWent(e)}
	err := u.view(ctx, func(r desk.Reader) error {
		if text, ok := console.EventOnPage(r, u.client.who.Account, e); ok {
			chat := session.OrNil(r.Chat(e.Chat))
			x.Text, x.While = text, noticeWhile(e, chat)
			x.Link, x.Label = noticeLink(e, chat)
		}
		return nil
	})
	if err != nil || x.Text == "" {
		return desk.IgnoreHidden(err)
	}
	return u.client.conn.Write(ctx, x)
}
