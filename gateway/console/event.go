// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"slices"

	"refdesk/cluster/desk"
)

// LineText returns a line as a member of staff reads it at the chat's address: the patron's as it is, a colleague's with their
// name, notes marked as such, files with their size. All but the patron's have the desk's mark.
func LineText(r desk.Reader, me string, l *desk.Line) string {
	text := LineWords(r, l)
	switch {
	case l.Kind == desk.NoteLine && l.By == me:
		return Mark + "Note, " + noteMarker + text
	case l.Kind == desk.NoteLine:
		return fmt.Sprintf("%sNote by %s, %s%s", Mark, Names(r)(l.By), noteMarker, text)
	case l.From == desk.FromStaff && l.By != me:
		return Mark + Names(r)(l.By) + ": " + text
	case l.From == desk.FromSystem:
		return Mark + text
	case l.From == desk.FromPatron:
		return Unmarked(text)
	}
	return text
}

// MayTell reports whether EventLine may have a sentence for somebody, judging by the event alone. Most events of a chat concern
// only the people whom they name, so this saves reading the records for all others.
func MayTell(me string, e desk.Event) bool {
	if eventTexts[e.Kind] == nil {
		return false
	}
	switch e.Kind {
	case desk.ChatMissed, desk.AlarmRaised, desk.WaitPromised:
		return true
	}
	return e.Chat == 0 || e.Ticket != 0 || e.Staff == me || e.To == me || slices.Contains(e.Audience.Staff, me)
}

// EventLine describes an event to a member of staff in a chat program, in one sentence and with what to type next. ok is false
// if there is nothing to say: for the reader's own actions, and for events that have a text of their own (rings, lines,
// messages). For patrons' lines there is LineText.
func EventLine(r desk.Reader, me string, e desk.Event) (text string, ok bool) {
	return eventLine(r, me, e, false)
}

// EventOnPage is EventLine for pages, which have buttons and links for what to do next.
func EventOnPage(r desk.Reader, me string, e desk.Event) (text string, ok bool) {
	return eventLine(r, me, e, true)
}

func eventLine(r desk.Reader, me string, e desk.Event, buttons bool) (text string, ok bool) {
	tell := eventTexts[e.Kind]
	if tell == nil {
		return "", false
	}
	v := eventView{r: r, me: me, e: e, buttons: buttons}
	if e.Chat != 0 {
		v.chat, _ = r.Chat(e.Chat)
	}
	if e.Ticket != 0 {
		v.ticket, _ = r.Ticket(e.Ticket)
	}
	text = tell(v)
	return text, text != ""
}

// eventTexts has the sentences for each kind of event; the first that concerns the reader is used. Entries of the reader's own
// tickets are EntryText's, and claims that weren't offered are told by Taken.
var eventTexts = map[desk.EventKind]func(eventView) string{
	desk.ChatClaimed: first(
		told("$staff has accepted chat $chat.", eventView.handedOver, eventView.toMe),
		told("$staff has taken over chat $chat from $to.", eventView.handedOver, eventView.part),
	),
	desk.ChatReleased: first(
		toldWithHint("$staff has signed out and is handing chat $heading over to you.", " To take it: !take $chat.", eventView.toMe, eventView.waits),
		lostText,
		told("$staff has gone offline, so chat $chat is back in the queue.", eventView.byOther, hasValue("operator-lost")),
		told("$staff has returned chat $chat to the queue.", eventView.byOther, eventView.byStaff),
	),
	desk.ChatTransferred: told("$staff has transferred chat $chat to $goal.", eventView.byOther),
	desk.ChatMissed: first(
		told("The patron of chat $chat has found the answer in the FAQs.", followsUp(desk.Nowhere)),
		told("Chat $chat was missed. It waits for an answer in a ticket.", not(eventView.own), followsUp(desk.InTicket)),
		told("$staff has closed chat $chat without an answer. It is now a missed chat.", eventView.byOther, eventView.byStaff),
		toldWithHint("Chat $chat was missed.", " To follow it up: !take $chat.", not(eventView.byStaff), eventView.toOperator),
		told("Chat $chat was missed.", not(eventView.byStaff)),
	),
	desk.ChatClosed: first(
		told("Chat $chat has ended before its patron had an answer, so it is listed among the missed chats.", eventView.byOther, followsUp(desk.InMissed)),
		told("Chat $chat has ended, as the patron stopped replying. It still needs a tag; mine lists the chats you have to tag.",
			eventView.byOther, hasValue(string(desk.EndedSilent)), eventView.mustTag),
		told("Chat $chat has ended, as the patron stopped replying.", eventView.byOther, hasValue(string(desk.EndedSilent))),
		told("Chat $chat has ended, as the patron left while waiting for another answer. It still needs a tag; mine lists the chats you have to tag.",
			eventView.byOther, eventView.endedWaiting, eventView.mustTag),
		told("Chat $chat has ended, as the patron left while waiting for another answer.", eventView.byOther, eventView.endedWaiting),
		told("$staff has closed chat $chat.", eventView.byOther, eventView.byStaff),
		told("Chat $chat is closed.", eventView.byOther),
	),
	desk.BanSettled: first(
		told("The ban of chat $chat applies at $library, to the patron's browser and their internet address. Anybody who shares that address can't chat either.",
			hasValue(desk.BanReachesAddress)),
		told("The ban of chat $chat applies at $library, to the patron's browser only, because many people share their network."),
	),
	desk.ChatReopened: first(
		told("Chat $chat is open again, and yours: $patron has written again.", eventView.wroteAgain, eventView.own),
		told("Chat $chat is open again: $patron has written again.", eventView.wroteAgain),
		told("$staff has reopened chat $chat.", eventView.byOther),
	),
	desk.ChatTagged:   told("$staff has tagged chat $chat $value.", eventView.byOther),
	desk.ChatUntagged: told("$staff has removed the tag $value from chat $chat.", eventView.byOther),
	desk.TransferOffered: first(
		toldWithHint("$staff can't get to chat $heading, and its patron has waited longer than promised. Can you take it?",
			" If so: !accept $chat. Otherwise: !decline $chat.", eventView.toMe, eventView.late),
		toldWithHint("$staff is offering you chat $heading$why.", " To take it: !accept $chat. To leave it with $staff: !decline $chat.", eventView.toMe),
	),
	desk.TransferDeclined: told("$to has declined chat $chat, so it stays with you.", eventView.own),
	desk.TransferLapsed: first(
		told("$staff has answered in chat $chat, so you needn't take it.", eventView.toMe, hasValue("answered")),
		told("$to hasn't answered in time, so chat $chat stays with you.", eventView.own, hasValue("")),
		told("Chat $chat is no longer offered to you; it stays with $staff.", eventView.toMe),
	),
	desk.StaffJoined: first(
		told("$staff is watching chat $chat.", eventView.byOther, eventView.byWatcher, hasValue("")), // else they have answered a call for help
		told("$staff has joined chat $chat.", eventView.byOther, hasValue("")),
	),
	desk.StaffLeft: first(
		toldWithHint("$staff has ended their shift, and no longer helps in chat $chat.", " To call for help again: !urgent", eventView.byOther, hasValue(desk.HelperWent)),
		told("$staff has left chat $chat.", eventView.byOther),
	),
	desk.ContactChanged: first(
		told("$Patron in chat $chat has typed the code: $email is theirs.", eventView.part, eventView.hasEmail, hasValue(desk.AddressVerified)),
		told("The patron in chat $chat is $caller, $email (not verified).", eventView.byOther, eventView.hasEmail),
		told("The patron in chat $chat is $caller.", eventView.byOther),
	),
	desk.ContactWanted: told("The patron in chat $chat is being asked for an e-mail address.", eventView.byOther),
	desk.PatronGone: first(
		told("The patron has left urgent chat $chat. Please follow it up, and settle it when that is done.", eventView.followsUrgent),
		leftText,
		told("$Patron has left chat $chat. You can still write, or close it.", eventView.part, hasValue("left")),
		told("$Patron has closed the page of chat $chat, or lost the connection. You can still write, or close it.", eventView.part),
	),
	desk.PatronAttached: told("$Patron is back in chat $chat and can read what you wrote there. No e-mail is sent.", eventView.part, hasValue("back")),
	desk.AnswerHeld:     toldWithHint("Your answer goes by e-mail in $seconds.", " To take it back: !undo", eventView.ownChat),
	desk.PatronSilent: first(
		told("$Patron has said nothing for $seconds. The chat ends by itself if they stay silent.", eventView.waitsForPatron, eventView.onPage),
		told("$Patron has said nothing for $seconds. To ask whether they're still there: !still $chat. Otherwise the chat ends by itself.", eventView.waitsForPatron),
	),
	desk.PatronHere:   told("$Patron is still there in chat $chat.", eventView.part, hasValue("")),
	desk.ChatRated:    told("$Patron has rated chat $chat $n out of 5.", eventView.part),
	desk.LineRedacted: told("$staff has removed text from chat $chat.", eventView.redactedByOther),
	desk.OperatorLost: told("$staff has gone offline. The patron in chat $chat has been told that someone will be back.", eventView.byOther),
	desk.OperatorBack: told("$staff is back in chat $chat.", eventView.byOther),
	desk.WaitPromised: first(
		told("$staff has told the patron in chat $chat it will be about $n min.", eventView.byOther),
		told("$staff has told the patron in chat $chat it will be about $n min.", not(eventView.own), eventView.waits),
	),
	desk.WaitDue: first(
		toldWithHint("$Patron in chat $chat expects you in $seconds.", " To take it, reply $chat.", eventView.own, eventView.waits, eventView.soon),
		toldWithHint("$Patron in chat $chat expects your answer in $seconds.", " If you need longer: !wait $chat 3", eventView.own, eventView.soon),
		toldWithHint("Your time is up: the patron in chat $chat expects you now.", " To take it, reply $chat.", eventView.own, eventView.waits),
		told("Your time is up: the patron in chat $chat expects you now.", eventView.own),
	),
	desk.WaitLapsed: first(
		told("The time you gave the patron in chat $chat has passed. They have been told, and the chat is ringing again.", eventView.own, eventView.waits),
		told("The time you gave the patron in chat $chat has passed. They have been told, and $offered is asked to take over.", eventView.own, eventView.late),
		told("The time you gave the patron in chat $chat has passed. They have been told.", eventView.own),
	),
	desk.AlarmRaised:    told("Nobody has taken chat $heading for $seconds.", eventView.waits),
	desk.UrgencyChanged: urgencyText,

	desk.TicketOpened: first(
		told("Chat $chat is now ticket $ticket: $subject.", eventView.ofOwnChat, not(eventView.justAnswered)),
		toldWithHint("New ticket $about – $queue.", " To open it, reply with its number.", not(eventView.own), eventView.unassigned),
	),
	desk.TicketAssigned: first(
		told("Ticket $about is yours again.", hasN(desk.TicketReturned), eventView.toMe, eventView.ownTicket),
		toldWithHint("Ticket $about waits for an answer, and $keeper is away. Can you answer it?", " To open it, reply with its number.",
			hasN(desk.TicketCovered), eventView.covers),
		told("Ticket $ticket is with $cover while you are away. It is yours again once it is answered.", hasN(desk.TicketCovered), eventView.keeps),
		told("$staff has assigned you ticket $about.", eventView.assignedByOther, eventView.toMe, eventView.byStaff),
		told("Ticket $about is now yours.", eventView.assignedByOther, eventView.toMe),
		told("Ticket $ticket now belongs to $to.", eventView.assignedByOther, eventView.named, eventView.toStaff),
		told("Ticket $ticket is no longer yours.", eventView.assignedByOther, eventView.named),
		toldWithHint("Ticket $about is now with your department.", " To open it, reply with its number.", eventView.assignedByOther, not(eventView.toStaff), not(hasValue(""))),
	),
	desk.TicketChanged: first(
		toldWithHint("Chat $chat has ended, and its patron waits for an answer in ticket $ticket.", " To open it, reply with its number.",
			hasValue(desk.TicketTookOver), eventView.tookOver),
		told("Ticket $about is back on your list. It was put off until today.", eventView.ownTicketByOther, hasValue("back")),
		told("Ticket $ticket has been merged into $ref.", eventView.ownTicketByOther, hasValue("merged")),
		told("$staff has set ticket $ticket to $state.", eventView.ownTicketByOther, hasValue("state"), eventView.byStaff), // else the patron's mail says so itself
		told("Ticket $ticket has a new subject: «$title».", eventView.ownTicketByOther, hasValue("subject")),
		told("Answers in ticket $ticket now go to $recipients.", eventView.ownTicketByOther, hasValue("requester")),
	),
	desk.TicketLapsed: first(
		told("Chat $chat did not become a ticket: the patron gave no address. It is now a missed chat.", eventView.ownOrPart, eventView.missed),
		told("Chat $chat did not become a ticket: the patron gave no address.", eventView.ownOrPart),
	),
	desk.EntryAdded: first(
		told("An e-mail for ticket $about is on hold. Please check it on the staff pages.", eventView.answered, eventView.onHold),
		toldWithHint("New e-mail in ticket $about", " – to open it, reply with its number.", eventView.answered, eventView.unread),
	),
	desk.MailStateChanged: first(
		toldWithHint("Your e-mail in ticket $about could not be delivered.", " To check the address: who $ticket.", eventView.ownMail, hasValue(string(desk.OutFailed))),
		told("Nobody knows whether your e-mail in ticket $about arrived. Please decide on the staff pages.", eventView.ownMail, hasValue(string(desk.OutDoubtful))),
		told("The e-mail in ticket $ticket hasn't gone yet. The desk keeps trying.", eventView.ownMail, hasValue(string(desk.OutDeferred))),
	),

	desk.DutyChanged:  dutyChangedText,
	desk.ShiftOffered: shiftOfferedText,
	desk.ShiftAnswered: first(
		told("$staff doesn't need you for the shift $moment any more.", eventView.toMe, hasValue("withdrawn")),
		told("$to has agreed to take your shift $moment.", eventView.own, hasValue("taken")),
		told("$to can't take your shift $moment. It stays yours.", eventView.own, not(hasValue("withdrawn"))),
	),
	desk.MissedListSent:     missedListText,
	desk.MailAccountProblem: mailProblemText,
	desk.BackupProblem:      backupProblemText,
}
