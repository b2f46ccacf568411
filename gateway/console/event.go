// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/danger"
)

// FormatChatMessage formats a chat message for the account me. Colleagues' messages, notes and system
// messages start with DeskPrefix; any imitation of DeskPrefix is stripped from the patron's messages.
// Files are shown by name and size.
func FormatChatMessage(r desk.Reader, me string, m *desk.ChatMessage) string {
	text := ChatMessageText(r, m)
	switch {
	case m.Kind == desk.NoteMessage && m.By == me:
		return DeskPrefix + "Note, " + noteMarker + text
	case m.Kind == desk.NoteMessage:
		return fmt.Sprintf("%sNote by %s, %s%s", DeskPrefix, PublicNames(r)(m.By), noteMarker, text)
	case m.From == desk.FromStaff && m.By != me:
		return DeskPrefix + PublicNames(r)(m.By) + ": " + text
	case m.From == desk.FromSystem:
		return DeskPrefix + "To the patron: " + quoted(text, desk.MaxText)
	case m.From == desk.FromPatron:
		return StripDeskPrefix(text)
	}

	return text
}

// MayHaveEventText is a cheap filter for EventForXMPP: if it returns false, the event has no text for the
// account me. Most chat events concern only the staff they name, so this avoids store reads for
// everyone else.
func MayHaveEventText(me string, e desk.Event) bool {
	if eventTexts[e.Kind] == nil {
		return false
	}
	switch e.Kind {
	case desk.ChatMissed, desk.AlertRaised, desk.WaitPromised:
		return true
	}
	return e.Chat == 0 || e.Ticket != 0 || e.Staff == me || e.To == me || slices.Contains(e.Audience.Staff, me)
}

// EventForXMPP renders an event for the account me in an XMPP client, with a line for each next
// step. ok is false if there is nothing to show, as for the account's own actions and for events
// rendered elsewhere (rings, chat messages, direct messages). See also FormatChatMessage.
func EventForXMPP(r desk.Reader, me string, e desk.Event) (text string, ok bool) {
	return eventLine(r, me, e, false)
}

// EventForWeb is like EventForXMPP but omits the hints, because the web UI has buttons for them.
func EventForWeb(r desk.Reader, me string, e desk.Event) (text string, ok bool) {
	return eventLine(r, me, e, true)
}

func eventLine(r desk.Reader, me string, e desk.Event, webUI bool) (text string, ok bool) {
	render := eventTexts[e.Kind]
	if render == nil {
		return "", false
	}

	v := eventView{r: r, me: me, e: e, webUI: webUI}
	if e.Chat != 0 {
		v.chat, _ = r.Chat(e.Chat)
	}
	if e.Ticket != 0 {
		v.ticket, _ = r.Ticket(e.Ticket)
	}

	text = render(v)
	if text != "" && v.warnsOfDanger() {
		text = danger.Prefix + text
	}
	return text, text != ""
}

// openHint ends a notification about a ticket.
const openHint = "\n$open"

// eventTexts maps event kinds to their renderers. The first text whose conditions hold is used.
// Entries in the viewer's own tickets are rendered by EntryText, and ordinary claims by RingClaimedText.
var eventTexts = map[desk.EventKind]func(eventView) string{
	desk.ChatClaimed: firstText(
		textIf("$staff has accepted chat $chat.", eventView.handedOver, eventView.toMe),
		textIf("$staff has taken over chat $chat from $to.", eventView.handedOver, eventView.inChat),
	),
	desk.ChatReleased: firstText(
		textWithHintIf("$staff has ended their shift and is handing chat $heading over to you.",
			"\nClaim it: !claim $chat", eventView.toMe, eventView.chatWaiting),
		lostText,
		textIf("$staff has gone offline, so chat $chat is back in the queue.",
			eventView.byOther, hasValue("operator-lost")),
		textIf("$staff has returned chat $chat to the queue.", eventView.byOther, eventView.byStaff),
	),
	desk.ChatTransferred: textIf("$staff has transferred chat $chat to $goal.", eventView.byOther),
	desk.ChatMissed: firstText(
		textIf("The patron in chat $chat has found the answer in the FAQs.", followUpIn(desk.WaitNowhere)),
		textIf("Chat $chat was missed. Its ticket needs a reply.",
			not(eventView.byMe), followUpIn(desk.WaitInTicket)),
		textIf("$staff has closed chat $chat without an answer. It is now a missed chat.",
			eventView.byOther, eventView.byStaff),
		textWithHintIf("Chat $chat was missed.", "\nFollow it up: !missed",
			not(eventView.byStaff), eventView.isOperator),
		textIf("Chat $chat was missed.", not(eventView.byStaff)),
	),
	desk.ChatClosed: firstText(
		textIf("Chat $chat ended before the patron got an answer, so it is listed under Missed chats.",
			eventView.byOther, followUpIn(desk.WaitInMissedList)),
		textWithHintIf("Chat $chat ended before you closed it, so it is yours to wrap up.",
			"\nSee the question: !wrapup\nMark it as answered, at the bot: !close $chat TAG\nFollow it up: !followup $chat",
			eventView.byOther, eventView.undecided),
		textWithHintIf("Chat $chat ended because the patron stopped replying. It still needs a tag.",
			"\nList your untagged chats: !mine",
			eventView.byOther, hasValue(string(desk.EndedSilent)), eventView.mustTag),
		textIf("Chat $chat ended because the patron stopped replying.",
			eventView.byOther, hasValue(string(desk.EndedSilent))),
		textWithHintIf("Chat $chat ended because the patron left while waiting for another answer. It still needs a tag.",
			"\nList your untagged chats: !mine",
			eventView.byOther, eventView.endedWaiting, eventView.mustTag),
		textIf("Chat $chat ended because the patron left while waiting for another answer.",
			eventView.byOther, eventView.endedWaiting),
		textIf("$staff has closed chat $chat.", eventView.byOther, eventView.byStaff),
		textIf("Chat $chat is closed.", eventView.byOther),
	),
	desk.WrapUpChanged: textIf("Chat $chat was not wrapped up, so it is now listed under Missed chats.",
		eventView.inChat, not(eventView.byStaff), hasValue(string(desk.WaitInMissedList))),
	desk.BanSettled: firstText(
		textIf("The ban from chat $chat applies at $library to the patron's browser and IP address. It also blocks anyone who shares that address.",
			hasValue(desk.BanScopeIPAddress)),
		textIf("The ban from chat $chat applies at $library to the patron's browser only, because many people share their network."),
	),
	desk.ChatReopened: firstText(
		textIf("Chat $chat is open again and assigned to you: $patron has written again.", eventView.wroteAgain, eventView.byMe),
		textIf("Chat $chat is open again: $patron has written again.", eventView.wroteAgain),
		textIf("$staff has reopened chat $chat.", eventView.byOther),
	),
	desk.ChatTagged:   textIf("$staff has tagged chat $chat $value.", eventView.byOther),
	desk.ChatUntagged: textIf("$staff has removed the tag $value from chat $chat.", eventView.byOther),
	desk.TransferOffered: firstText(
		textWithHintIf("$staff can't get to chat $heading, and the patron has waited longer than promised.",
			"\nTake over: !accept $chat\nDecline: !decline $chat", eventView.toMe, eventView.promiseOverdue),
		textWithHintIf("$staff is offering you chat $heading$why.",
			"\nAccept: !accept $chat\nLeave it with $staff: !decline $chat",
			eventView.toMe),
	),
	desk.TransferDeclined: textIf("$to has declined chat $chat, so it stays with you.", eventView.byMe),
	desk.TransferLapsed: firstText(
		textIf("$staff has answered in chat $chat, so you don't need to take over.", eventView.toMe, hasValue("answered")),
		textIf("$to hasn't answered in time, so chat $chat stays with you.", eventView.byMe, hasValue("")),
		textIf("Chat $chat is no longer offered to you; it stays with $staff.", eventView.toMe),
	),
	desk.StaffJoined: firstText(
		// A non-empty value means that the colleague answered a call for help.
		textIf("$staff is watching chat $chat.", eventView.byOther, eventView.byWatcher, hasValue("")),
		textIf("$staff has joined chat $chat.", eventView.byOther, hasValue("")),
	),
	desk.StaffLeft: firstText(
		textWithHintIf("$staff has ended their shift and is no longer helping in chat $chat.",
			"\nCall for help again: !urgent",
			eventView.byOther, hasValue(desk.ValueHelperLeft)),
		textIf("$staff has left chat $chat.", eventView.byOther),
	),
	desk.ContactChanged: firstText(
		textIf("$Patron in chat $chat has verified their email address, $email.",
			eventView.inChat, eventView.hasEmail, hasValue(desk.AddressVerified)),
		textIf("$staff has removed the email address of $patron in chat $chat.", eventView.byOther, hasValue(desk.AddressRemoved)),
		textIf("The patron in chat $chat is $caller. $addresses", eventView.byOther, eventView.hasTwoAddresses),
		textIf("The patron in chat $chat is $caller, $email (not verified).", eventView.byOther, eventView.hasEmail),
		textIf("The patron in chat $chat is $caller.", eventView.byOther),
	),
	desk.ContactWanted: textIf("The patron in chat $chat is being asked for an email address.", eventView.byOther),
	desk.PatronGone: firstText(
		textIf("The patron has left urgent chat $chat. Please follow up, then resolve it.",
			eventView.isUrgentContact),
		patronGoneText,
		textIf("$Patron has left chat $chat. You can still write, or close it.", eventView.inChat, hasValue("left")),
		textIf("$Patron has closed the page of chat $chat, or lost the connection. You can still write, or close it.",
			eventView.inChat),
	),
	desk.PatronAttached: firstText(
		textIf("$Patron is back in chat $chat and can read what you wrote there. An earlier reply was already emailed.",
			eventView.inChat, hasValue("back"), eventView.chatWasEmailed),
		textIf("$Patron is back in chat $chat and can read what you wrote there. No email will be sent.",
			eventView.inChat, hasValue("back")),
	),
	desk.AnswerHeld: firstText(
		textIf(awaitsAddress, eventView.ownChat, eventView.chatRepliesStopped),
		textWithHintIf("Your reply will be emailed in $seconds.", "\nUnsend it, and remove it from the chat: !undo",
			eventView.ownChat, eventView.replyReachedBrowser),
		textWithHintIf("Your reply will be emailed in $seconds.", "\nUnsend it: !undo", eventView.ownChat),
	),
	desk.AnswerWithheld: answerWithheldText,
	desk.PatronSilent: firstText(
		textIf("$Patron has been idle for $seconds. The chat will close automatically if they don't reply.",
			eventView.waitsForPatron, eventView.onPage),
		textWithHintIf("$Patron has been idle for $seconds. The chat will close automatically if they don't reply.",
			"\nAsk the patron if they're there: !still $chat", eventView.waitsForPatron),
	),
	desk.PatronHere:          textIf("$Patron is still there in chat $chat.", eventView.inChat, hasValue("")),
	desk.ChatRated:           textIf("$Patron has rated chat $chat $n out of 5.", eventView.inChat),
	desk.ChatMessageRedacted: textIf("$staff has redacted text from chat $chat.", eventView.redactedByOther),
	desk.OperatorLost: textIf("$staff has gone offline. The patron in chat $chat has been told that someone will be back.",
		eventView.byOther),
	desk.OperatorBack: textIf("$staff is back in chat $chat.", eventView.byOther),
	desk.WaitPromised: firstText(
		textIf("$staff has told the patron in chat $chat it will be about $n min.", eventView.byOther),
		textIf("$staff has told the patron in chat $chat it will be about $n min.",
			not(eventView.byMe), eventView.chatWaiting),
	),
	desk.WaitDue: firstText(
		textIf("The time you gave $patron in chat $chat is nearly up.", eventView.byMe, eventView.dueSoon, eventView.onPage),
		textWithHintIf("$Patron in chat $chat expects you in $seconds.",
			"\nClaim it: !claim $chat", eventView.byMe, eventView.chatWaiting, eventView.dueSoon),
		textWithHintIf("$Patron in chat $chat expects your answer in $seconds.", "\nAsk the patron for longer: !wait $chat 3",
			eventView.byMe, eventView.dueSoon),
		textWithHintIf("Your time is up: the patron in chat $chat expects you now.",
			"\nClaim it: !claim $chat", eventView.byMe, eventView.chatWaiting),
		textIf("Your time is up: the patron in chat $chat expects you now.", eventView.byMe),
	),
	desk.WaitLapsed: firstText(
		textIf("The time you gave the patron in chat $chat has passed. They have been told, and the chat is ringing again.",
			eventView.byMe, eventView.chatWaiting),
		textIf("The time you gave the patron in chat $chat has passed. They have been told, and $offered has been asked to take over.",
			eventView.byMe, eventView.promiseOverdue),
		textIf("The time you gave the patron in chat $chat has passed. They have been told.", eventView.byMe),
	),
	desk.AlertRaised:    textIf("Nobody has claimed chat $heading for $seconds.", eventView.chatWaiting),
	desk.UrgencyChanged: urgencyText,

	desk.TicketOpened: firstText(
		textIf("Chat $chat is now ticket $ticket: $subject.", eventView.fromOwnChat, not(eventView.alreadyConfirmed)),
		textIf("Chat $chat is now ticket $ticket. Your colleagues will answer it.",
			eventView.leftToColleagues, not(eventView.alreadyConfirmed)),
		textWithHintIf("New ticket $about$queue$channel.", openHint,
			not(eventView.byMe), eventView.unassigned, not(eventView.spam)),
	),
	desk.TicketAssigned: firstText(
		textIf("Ticket $about is yours again.", hasN(desk.TicketReturned), eventView.toMe, eventView.ownTicket),
		textWithHintIf("Ticket $about needs a reply, and $keeper is away.",
			openHint,
			hasN(desk.TicketCovered), eventView.isCovering),
		textIf("Ticket $ticket is assigned to $cover while you are away. It returns to you once it is answered.",
			hasN(desk.TicketCovered), eventView.keptForMe),
		textIf("$staff has assigned you ticket $about.", eventView.assignedByOther, eventView.toMe, eventView.byStaff),
		textIf("Ticket $about is now yours.", eventView.assignedByOther, eventView.toMe),
		textIf("Ticket $ticket is now assigned to $to.", eventView.assignedByOther, eventView.inAudience, eventView.toStaff),
		textIf("Ticket $ticket is no longer assigned to you.", eventView.assignedByOther, eventView.inAudience),
		textWithHintIf("Ticket $about is now assigned to your department.", openHint,
			eventView.assignedByOther, not(eventView.toStaff), not(hasValue(""))),
	),
	desk.TicketChanged: firstText(
		textWithHintIf("Chat $chat has ended, and the patron is waiting for a reply in ticket $ticket.",
			openHint,
			hasValue(desk.TicketTookOver), eventView.inheritsChat),
		textIf("Ticket $about is back on your list. It was snoozed until today.",
			eventView.ownTicketByOther, hasValue("back")),
		textWithHintIf("Ticket $about is due to close, but may not have been answered.",
			"\nKeep it open: !reopen $ticket\nClose it as answered, at the bot: !close $ticket",
			hasValue(desk.ValueAnswerCheck), eventView.isResponsible),
		textIf("Ticket $ticket has been merged into $ref.", eventView.ownTicketByOther, hasValue("merged")),
		// A state change caused by the patron's email needs no separate message.
		textIf("$staff has set ticket $ticket to $state.",
			eventView.ownTicketByOther, hasValue("state"), eventView.byStaff),
		textIf("Ticket $ticket has a new subject: $title", eventView.ownTicketByOther, hasValue("subject")),
		textIf("Replies in ticket $ticket now go to $recipients.", eventView.ownTicketByOther, hasValue("requester")),
	),
	desk.TicketLapsed: firstText(
		textIf("No ticket was created for chat $chat: the patron gave no email address. It is now a missed chat.",
			eventView.byMeOrInChat, eventView.missed),
		textIf("No ticket was created for chat $chat: the patron gave no email address.", eventView.byMeOrInChat),
	),
	desk.EntryAdded: firstText(
		textIf("An email for ticket $about is on hold. Please check it on the staff pages.",
			eventView.patronReplied, eventView.onHold),
		textWithHintIf("New email in forward $ticket of ticket $parent, from $team.", openHint,
			eventView.patronReplied, eventView.unread, eventView.inForward),
		textWithHintIf("New $message in ticket $about", openHint,
			eventView.patronReplied, eventView.unread),
	),
	desk.MailStateChanged: firstText(
		textIf("Your chat messages in ticket $about were not emailed, because the patron may be in danger. If email is safe for them, resend them on the ticket’s page.",
			eventView.ownMail, hasValue(string(desk.OutFailed)), eventView.mailWithheld, eventView.mailIsReply),
		textIf("Your $message in ticket $about was stopped because an address changed. Check it on the ticket’s page before you resend.",
			eventView.ownMail, hasValue(string(desk.OutFailed)), eventView.mailCancelled, eventView.mailIsReply),
		textWithHintIf("Your $message in ticket $about could not be delivered.", "\nCheck the address: !who $ticket",
			eventView.ownMail, hasValue(string(desk.OutFailed)), not(eventView.mailCancelled)),
		textIf("Delivery of your $message in ticket $about could not be confirmed. Check it on the staff pages.",
			eventView.ownMail, hasValue(string(desk.OutUnconfirmed))),
		textIf("The $message in ticket $ticket hasn't been sent yet. The desk will keep trying.",
			eventView.ownMail, hasValue(string(desk.OutDeferred)), not(eventView.mailRetried)),
	),

	desk.DepartmentUnstaffed: unstaffedText,

	desk.WakeMissed:   standbyLapsedText,
	desk.DutyChanged:  dutyChangedText,
	desk.ShiftOffered: shiftOfferedText,
	desk.ShiftAnswered: firstText(
		textIf("$staff no longer needs you to cover the shift $moment.", eventView.toMe, hasValue("withdrawn")),
		textIf("$to has agreed to take your shift $moment.", eventView.byMe, hasValue("taken")),
		textIf("$to can't take your shift $moment. It stays yours.", eventView.byMe, not(hasValue("withdrawn"))),
	),
	desk.MissedListSent:     missedListText,
	desk.MailAccountProblem: mailProblemText,
	desk.BackupProblem:      backupProblemText,
}
