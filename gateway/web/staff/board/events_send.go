// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/stafftext"
)

// handle translates an event into frames. replayed is true for events that the page missed while
// disconnected, which do not ring.
func (feed *eventFeed) handle(ctx context.Context, e desk.Event, replayed bool) error {
	feed.dirty = feed.dirty || (e.Kind != desk.ChatMessageSeen && e.Kind != desk.DraftChanged && e.Kind != desk.TicketTypingChanged)
	if feed.changesSelf(&e) {
		feed.meExpires = 0
	}
	if feed.inAudience(e) {
		feed.invalidateChat(&e)
		feed.client.session.recordSent(e)
	}
	if feed.failedTransfers[e.Chat] && e.Kind != desk.ChatMessageSeen {
		feed.bellStale = true
	}
	if feed.inAudience(e) && notice.MaySupersede(feed.client.who.Account, e) {
		feed.bellStale = true
	}

	switch e.Kind {
	case desk.ChatMessagePosted, desk.ChatMessageRedacted:
		return feed.sendChatMessage(ctx, e)
	case desk.ChatMessageSeen:
		if feed.inAudience(e) {
			return feed.client.conn.Write(ctx, serverFrame{
				Type:  "seen",
				Chat:  e.Chat,
				Seq:   e.Ref,
				Shown: e.Value == desk.ValueShown,
			})
		}
		return nil
	case desk.TextHeld:
		if err := feed.handleTextHeld(ctx, e); err != nil {
			return err
		}
	case desk.ChatRang:
		return feed.sendRing(ctx, e, replayed)
	case desk.ChatClaimed, desk.ChatMissed, desk.ChatClosed:
		feed.bellStale = feed.bellStale || feed.askedAbout[e.Chat]
		if err := feed.sendAnswered(ctx, e, replayed); err != nil {
			return err
		}
	case desk.UrgencyChanged:
		return feed.sendHelpCall(ctx, e, replayed)
	case desk.TicketTypingChanged:
		return feed.sendWriting(ctx, e, replayed)
	case desk.DirectMessageSent:
		if err := feed.sendMessage(ctx, e, replayed); err != nil || replayed {
			return err
		}
		return feed.sendTeamCount(ctx, "")
	case desk.TicketAssigned, desk.ShiftAnswered:
		feed.bellStale = feed.bellStale || feed.inAudience(e)
	case desk.TicketChanged:
		if e.Value == desk.ValueRequester { // a chat shows its ticket's address
			feed.invalidateOpenChats()
		}
	case desk.RoomMessagePosted:
		return feed.sendTeamCount(ctx, e.Department)
	case desk.ReadMarkerMoved:
		if replayed || !feed.inAudience(e) { // the bell follows the replay
			return nil
		}
		return feed.sendBell(ctx, nil)
	case desk.ShowChanged:
		if err := feed.sendShow(ctx, e); err != nil || e.Session != feed.client.session.id {
			return err
		}
		return feed.sendOfflineWarning(ctx, e)
	case desk.SessionClosed:
		if e.Session == feed.client.session.id && e.Value != desk.ValueLost {
			feed.client.board.presence.forget(feed.client.session)
			feed.client.conn.Close(statusSignInAgain, "session")
			return errSignIn
		}
	case desk.WebSessionEnded, desk.StaffDisabled, desk.StaffChanged:
		if e.Staff == feed.client.who.Account && !replayed {
			feed.client.conn.Close(statusSignInAgain, "sign in")
			return errSignIn
		}
	}

	if e.Kind == desk.DutyChanged && e.Staff == feed.client.who.Account {
		return feed.sendOfflineWarning(ctx, e)
	}
	return feed.sendEventText(ctx, e, replayed)
}

// updateOnline records whether the user is online, and reports whether they have gone offline since
// the previous call.
func (feed *eventFeed) updateOnline(ctx context.Context) (wentOffline bool, err error) {
	state, err := read(ctx, feed, func(r desk.Reader) (desk.DutyState, error) {
		state, _, err := r.Duty(feed.client.who.Account, feed.client.board.Now())
		return state, err
	})
	if err != nil {
		return false, desk.IgnoreHidden(err)
	}

	wasOnline := feed.online
	feed.online = state != desk.DutyOff && state != desk.DutyGone
	return wasOnline && !feed.online, nil
}

// sendOfflineWarning tells a user who has just gone offline what they leave unattended. The event
// alone does not show that they have: opening a session emits the same events.
func (feed *eventFeed) sendOfflineWarning(ctx context.Context, e desk.Event) error {
	wentOffline, err := feed.updateOnline(ctx)
	if err != nil || !wentOffline {
		return err
	}

	text, err := get(ctx, feed, func(r desk.Reader) string {
		return console.OfflineWarning(r, feed.client.who.Account, e.At)
	})
	if err != nil || text == "" {
		return desk.IgnoreHidden(err)
	}
	return feed.client.conn.Write(ctx, serverFrame{Type: "told", Seq: e.Seq, Text: text, While: "offline"})
}

// inAudience reports whether the event is addressed to the user.
func (feed *eventFeed) inAudience(e desk.Event) bool {
	return slices.Contains(e.Audience.Staff, feed.client.who.Account)
}

// sendChatMessage sends a new or redacted message if the user participates in the chat. Other readers
// get it from sendChat.
func (feed *eventFeed) sendChatMessage(ctx context.Context, e desk.Event) error {
	if !feed.inAudience(e) {
		return nil
	}

	feed.sendingChat.Lock()
	defer feed.sendingChat.Unlock()

	// Advance first, so that an invalidation during the read is not overwritten.
	feed.ifOpen(e.Chat, func(c *followedChat) {
		if c.sent+1 == e.MessageNumber {
			c.sent++
		}
	})

	x, err := read(ctx, feed, func(r desk.Reader) (chatMessage, error) {
		m, err := r.ChatMessage(e.Chat, e.MessageNumber)
		if err != nil {
			return chatMessage{}, err
		}
		return feed.client.board.readMessage(r, m, feed.client.who.Account)
	})
	if err != nil {
		return desk.IgnoreHidden(err)
	}

	if x.From == string(desk.FromPatron) {
		feed.setPatronTyping(e.Chat, false)
	}

	return feed.client.conn.Write(ctx, serverFrame{Type: "line", Seq: e.Seq, Chat: e.Chat, Line: &x})
}

// sendRing sends a ring for a chat that is still waiting.
func (feed *eventFeed) sendRing(ctx context.Context, e desk.Event, replayed bool) error {
	// Practice chats ring even for offline staff, since that is when they practise.
	off := feed.client.session.currentShow() == desk.ShowNone && e.Department != desk.PracticeDepartment
	if replayed || !feed.inAudience(e) || off {
		return nil
	}

	text, confirmed, err := feed.client.board.overview.ringText(ctx, e.Chat, feed.client.who.Account)
	if err != nil || text == "" {
		return desk.IgnoreHidden(err)
	}

	feed.ringing[e.Chat] = true
	if err := feed.client.conn.Write(ctx, serverFrame{Type: "ring", Seq: e.Seq, Chat: e.Chat, Text: text}); err != nil {
		return err
	}

	// A ring counts as received once it is written to the socket. One receipt per ring is enough.
	if confirmed || !feed.client.board.ringReceipts.add(e.Seq) {
		return nil
	}

	feed.wg.Go(func() {
		receipt := &desk.RingReceived{Chat: e.Chat, Session: feed.client.session.id}
		_, err := feed.client.board.Do(ctx, feed.client.actor(), desk.IdempotencyKey{}, receipt)
		if err != nil && ctx.Err() == nil {
			feed.client.board.Log.DebugContext(ctx, "failed to acknowledge ring", "chat", e.Chat, "err", err)
		}
	})
	return nil
}

// sendWriting notifies the page that a colleague started or stopped typing in a ticket.
func (feed *eventFeed) sendWriting(ctx context.Context, e desk.Event, replayed bool) error {
	if replayed || e.Staff == feed.client.who.Account {
		return nil
	}
	name, err := feed.publicName(ctx, e.Staff)
	if err != nil {
		return err
	}
	return feed.client.conn.Write(ctx, serverFrame{Type: "writing", Ticket: e.Ticket, By: name, Seconds: e.N})
}

// sendAnswered stops a chat's ringing. It ignores replayed events: they predate the page's board,
// on which the chat may be ringing again.
func (feed *eventFeed) sendAnswered(ctx context.Context, e desk.Event, replayed bool) error {
	if replayed || !feed.ringing[e.Chat] {
		return nil
	}

	delete(feed.ringing, e.Chat)
	name := ""
	if e.Staff != "" && e.Staff != feed.client.who.Account {
		name, _ = feed.publicName(ctx, e.Staff) // stop the ringing even if the lookup fails
	}
	return feed.client.conn.Write(ctx, serverFrame{Type: "answered", Seq: e.Seq, Chat: e.Chat, By: name})
}

// sendShow sends the user's availability if another of their pages has changed it.
func (feed *eventFeed) sendShow(ctx context.Context, e desk.Event) error {
	if e.Session != feed.client.session.id {
		return nil
	}

	feed.client.session.showChanged(desk.PresenceShow(e.Value), e.Seq)
	show := feed.client.session.currentShow() // the event may predate the "ready" frame
	if feed.swapShow(show) == show {
		return nil
	}
	return feed.client.conn.Write(ctx, serverFrame{Type: "show", Show: showName(show)})
}

// swapShow records the availability that the page displays and returns the previous value.
func (feed *eventFeed) swapShow(show desk.PresenceShow) (before desk.PresenceShow) {
	feed.mu.Lock()
	defer feed.mu.Unlock()
	before = feed.show
	feed.show = show
	return before
}

// sendMessage delivers a direct message from a colleague.
func (feed *eventFeed) sendMessage(ctx context.Context, e desk.Event, replayed bool) error {
	me := feed.client.who.Account
	if e.To != me || e.Staff == me {
		return nil
	}
	return feed.sendNoticeIf(ctx, e, func(r desk.Reader) bool {
		edit := notice.DirectEdits(r, e.Staff, e.Seq-1)[e.Seq]
		isNews := feed.isNews(r, e) // a mention may have been read in its room already
		feed.bellStale = feed.bellStale || edit != notice.Unedited || !isNews
		return !edit.Hidden() && !notice.ForOneClient(r, e.Ref) && (!replayed || isNews)
	})
}

// isNews reports whether a replayed notification should be announced. The bell lists those that were
// read elsewhere.
func (feed *eventFeed) isNews(r desk.Reader, e desk.Event) bool {
	return notice.Open(r, feed.client.who.Account).Unread(e)
}

// sendEventText sends a notification for the event, if there is one for this user.
func (feed *eventFeed) sendEventText(ctx context.Context, e desk.Event, replayed bool) error {
	me := feed.client.who.Account
	if !stafftext.DeliveryOf(me, e).MayHaveText || e.Kind == desk.DutyChanged { // the dock shows the duty state
		return nil
	}

	return feed.sendNoticeIf(ctx, e, func(r desk.Reader) bool {
		return !replayed || !notice.IsKeptWhileAway(me, e) || (feed.isNews(r, e) && notice.Open(r, me).IsRelevantInBell(e, feed.client.board.Now()))
	})
}

func (feed *eventFeed) sendNoticeIf(ctx context.Context, e desk.Event, wanted func(desk.Reader) bool) error {
	frame, err := get(ctx, feed, func(r desk.Reader) serverFrame {
		if !wanted(r) {
			return serverFrame{}
		}
		return noticeFrame(r, feed.client.who.Account, e)
	})
	if err != nil || frame.Text == "" {
		return desk.IgnoreHidden(err)
	}

	feed.trackNotice(ctx, &frame)
	return feed.client.conn.Write(ctx, frame)
}
