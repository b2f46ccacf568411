// SPDX-License-Identifier: Apache-2.0

package board

import (
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/ops/danger"
	"refdesk/gateway/web/staff/session"
)

// failedTransferTopic marks the owner's alert about a failed transfer. It stays unread in the top bar,
// even while its chat is open, until the bell no longer lists it.
const failedTransferTopic = "failed-transfer"

// noticeFrame renders an event or a direct message for the account me. The frame has no text if there
// is nothing to show.
func noticeFrame(r desk.Reader, me string, e desk.Event) serverFrame {
	if e.Kind == desk.DirectMessageSent {
		return messageFrame(r, e)
	}

	text := notice.Open(r, me).BellText(e)
	if text == "" {
		return serverFrame{}
	}

	chat := session.OrNil(r.Chat(e.Chat))
	frame := serverFrame{
		Type:   "told",
		Seq:    e.Seq,
		At:     e.At,
		Chat:   e.Chat,
		Text:   text,
		Button: noticeButton(e),
		Alert:  isPromiseEvent(e) || isHelperLeftEvent(e) || e.Kind == desk.DepartmentUnstaffed || console.ShouldRing(r, me, e),
		Danger: strings.HasPrefix(text, danger.Prefix),
		While:  noticeWhile(e, chat),
		Waits:  notice.IsKeptWhileAway(me, e),

		BellOnly: e.Kind == desk.MissedListSent || e.Kind == desk.TransferOffered, // already in the menu, or ringing
		InPane:   chat != nil && paneShows(r, me, e, chat),
		Withheld: e.Kind == desk.AnswerWithheld,
		Topic:    noticeTopics[e.Kind],
	}

	frame.Routine = !frame.Danger && !staysInBar(r, me, e)
	if e.IsFailedTransfer() && e.Staff == me {
		frame.Alert = true
		frame.Routine = false
		frame.Topic = failedTransferTopic
	}

	if part, err := r.Ticket(console.SplitTicketNumber(r, e)); err == nil {
		e.Ticket = part.Number
	}

	frame.Link, frame.Label = noticeLink(e, chat)
	switch t := session.OrNil(r.Ticket(e.Ticket)); {
	case t == nil && e.Ticket != 0: // the user cannot open it
		frame.Link, frame.Label = noticeLink(desk.Event{Chat: e.Chat}, chat)
	case t != nil && t.Parent != 0:
		frame.Label = "Open the forward"
	case t != nil: // after a merge, the remaining ticket
		frame.Link, frame.Label = noticeLink(desk.Event{Ticket: t.Number}, nil)
	}
	return frame
}

// paneShows reports whether a chat's pane states an event's fact without its notification: in the log,
// the timer, the details or the reply box.
func paneShows(r desk.Reader, me string, e desk.Event, chat *desk.Chat) bool {
	switch e.Kind {
	case desk.PatronGone:
		isUrgent := session.OrNil(r.Urgent(e.Chat)) != nil // then the notification says more
		return chat.Owner == me && !isUrgent && console.PatronLeftForWeb(r, chat) != ""
	case desk.ContactChanged: // the event does not say what changed, so the pane reports a new address itself
		return e.Value != desk.AddressVerified && console.AddressNotice(r, chat) == ""
	case desk.ChatClaimed, desk.WaitPromised, desk.WaitDue, desk.PatronSilent, desk.ChatTagged, desk.ChatUntagged:
		return true
	}
	return false
}

// noticeTopics groups the events of a chat of which only the newest is still true.
var noticeTopics = map[desk.EventKind]string{
	desk.WaitDue:        "wait",
	desk.WaitLapsed:     "wait",
	desk.ChatRated:      "rating",
	desk.AnswerHeld:     "pending-email",
	desk.AnswerWithheld: "pending-email",
	desk.ContactWanted:  "contact",
	desk.ContactChanged: "contact",
	desk.PatronGone:     "patron-presence",
	desk.PatronAttached: "patron-presence",
	desk.PatronSilent:   "patron-presence",
	desk.PatronHere:     "patron-presence",
	desk.OperatorLost:   "operator-presence",
	desk.OperatorBack:   "operator-presence",
}

// staysInBar reports whether an event is about a failure, an overdue answer or a call for help.
func staysInBar(r desk.Reader, me string, e desk.Event) bool {
	switch e.Kind {
	case desk.MailAccountProblem, desk.BackupProblem, desk.TicketLapsed, desk.WakeMissed, desk.DepartmentUnstaffed, desk.AlertRaised,
		desk.AnswerWithheld:
		return true
	case desk.MailStateChanged:
		return e.Value != string(desk.OutDeferred)
	case desk.PatronGone:
		return session.OrNil(r.Urgent(e.Chat)) != nil
	case desk.UrgencyChanged:
		return e.Value != desk.ValueSettled && e.Value != desk.HelpAnswered
	}
	return isPromiseEvent(e) || isHelperLeftEvent(e) || console.ReleasedWhileOffline(me, e)
}

func messageFrame(r desk.Reader, e desk.Event) serverFrame {
	m, err := r.DirectMessage(e.Ref)
	if err != nil {
		return serverFrame{}
	}

	frame := serverFrame{
		Type:  "message",
		Seq:   e.Seq,
		At:    e.At,
		By:    console.PublicNames(r)(m.From),
		From:  m.From,
		Text:  m.Body,
		Chat:  m.ReferencedChat(),
		Waits: true,
	}

	chat, ticket := console.MentionedIn(m)
	frame.Link, frame.Label = noticeLink(desk.Event{Chat: chat, Ticket: ticket}, nil)
	return frame
}

// noticeButton returns the button for an event's notification, or nil if it has none.
func noticeButton(e desk.Event) *command {
	switch e.Kind {
	case desk.AnswerHeld:
		return &command{"undo", "Unsend"}
	case desk.WaitDue, desk.WaitLapsed:
		return &command{"wait", "Give a wait time"}
	case desk.PatronSilent:
		return &command{"still", "Ask if they’re still there"}
	}

	if isHelperLeftEvent(e) {
		return &command{"urgent", "Call for help again"}
	}
	return nil
}

func isPromiseEvent(e desk.Event) bool { return e.Kind == desk.WaitDue || e.Kind == desk.WaitLapsed }

func isHelperLeftEvent(e desk.Event) bool {
	return e.Kind == desk.StaffLeft && e.Value == desk.ValueHelperLeft
}

// noticeWhile returns serverFrame.While for an event: the chat's state if the notification should
// disappear when the patron stops waiting, and "" otherwise.
func noticeWhile(e desk.Event, chat *desk.Chat) string {
	if e.Kind == desk.TransferOffered {
		return "offered" // the page removes it when the offer ends
	}
	if chat != nil && (chat.State == desk.Waiting || isPromiseEvent(e)) {
		return string(chat.State)
	}
	return ""
}

// noticeLink returns the link for an event's notification. chat is nil if the event has no chat.
func noticeLink(e desk.Event, chat *desk.Chat) (path, label string) {
	switch {
	case e.Kind == desk.MissedListSent, e.Kind == desk.ChatMissed && chat != nil && chat.List() == desk.Missed:
		return "/missed", "See missed chats"
	case e.Kind == desk.ShiftOffered, e.Kind == desk.ShiftAnswered:
		return "/rota", "Open the rota"
	case e.Ticket != 0:
		n := strconv.FormatUint(e.Ticket, 10)
		return "/tickets/" + n, "Open ticket " + n
	case e.Chat != 0:
		return session.ChatURL(e.Chat), "Open chat " + strconv.FormatUint(e.Chat, 10)
	}
	return "", ""
}
