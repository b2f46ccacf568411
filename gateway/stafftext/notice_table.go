// SPDX-License-Identifier: Apache-2.0

package stafftext

import "refdesk/cluster/desk"

// openHint ends a notification about a ticket.
const openHint = "\n$open"

// noticeRules says how staff are told of each kind of event. Of a kind's texts, the first whose conditions
// hold is used. Entries in the viewer's own tickets are rendered by EntryText, and ordinary claims by
// RingClaimedText.
var noticeRules = map[desk.EventKind]noticeRule{
	desk.ChatRang:          {push: ringPush},
	desk.ChatMessagePosted: {push: patronMessagePush, redelivered: true},
	desk.DirectMessageSent: {push: directMessagePush, redelivered: true},

	desk.ChatClaimed: {
		text: firstText(
			textIf("$staff has accepted chat $chat.", eventView.handedOver, eventView.toMe),
			textIf("$staff has taken over chat $chat from $to.", eventView.handedOver, eventView.inChat),
		),
		waits:       eventView.toMe,
		trueOfChat:  not(eventView.hasChatBack),
		inPane:      always,
		offer:       OfferSettled,
		lost:        eventView.takenOver,
		redelivered: true,
	},
	desk.ChatReleased: {
		text: firstText(
			textWithHintIf("$staff has ended their shift and is handing chat $heading over to you.",
				"\nClaim it: !claim $chat", eventView.toMe, eventView.chatWaiting),
			lostText,
			textIf("$staff has gone offline, so chat $chat is back in the queue.",
				eventView.byOther, hasValue("operator-lost")),
			textIf("$staff has returned chat $chat to the queue.", eventView.byOther, eventView.byStaff),
		),
		danger:     chatWarning,
		waits:      anyOf(eventView.toMe, eventView.releasedWhileOffline),
		trueOfChat: eventView.chatWaiting,
		lost:       eventView.releasedWhileOffline,
		important:  eventView.releasedWhileOffline,
		offer:      OfferMoot,
	},
	desk.ChatTransferred: {
		text:  textIf("$staff has transferred chat $chat to $goal.", eventView.byOther),
		offer: OfferMoot,
	},
	desk.ChatMissed: {
		text: firstText(
			textIf("The patron in chat $chat has found the answer in the FAQs.", followUpIn(desk.WaitNowhere)),
			textIf("Chat $chat was missed. Its ticket needs a reply.",
				not(eventView.byMe), followUpIn(desk.WaitInTicket)),
			textIf("$staff has closed chat $chat without an answer. It is now a missed chat.",
				eventView.byOther, eventView.byStaff),
			textWithHintIf("Chat $chat was missed.", "\nFollow it up: !missed",
				not(eventView.byStaff), eventView.isOperator),
			textIf("Chat $chat was missed.", not(eventView.byStaff)),
		),
		danger:     chatWarning,
		toEveryone: true,
		page:       missedChatPage,
		offer:      OfferMoot,
	},
	desk.ChatClosed: {
		text: firstText(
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
		danger:     missedChatWarning,
		waits:      not(eventView.byMe),
		trueOfChat: eventView.isLastClose,
		offer:      OfferMoot,
	},
	desk.WrapUpChanged: {
		text: textIf("Chat $chat was not wrapped up, so it is now listed under Missed chats.",
			eventView.inChat, not(eventView.byStaff), hasValue(string(desk.WaitInMissedList))),
		waits:      not(eventView.byMe),
		trueOfChat: eventView.hasFollowUp,
	},
	desk.BanSettled: {
		text: firstText(
			textIf("The ban from chat $chat applies at $library to the patron's browser and IP address. It also blocks anyone who shares that address.",
				hasValue(desk.BanScopeIPAddress)),
			textIf("The ban from chat $chat applies at $library to the patron's browser only, because many people share their network."),
		),
	},
	desk.ChatReopened: {
		text: firstText(
			textIf("Chat $chat is open again and assigned to you: $patron has written again.", eventView.wroteAgain, eventView.byMe),
			textIf("Chat $chat is open again: $patron has written again.", eventView.wroteAgain),
			textIf("$staff has reopened chat $chat.", eventView.byOther),
		),
	},
	desk.ChatTagged: {
		text:   textIf("$staff has tagged chat $chat $value.", eventView.byOther),
		inPane: always,
	},
	desk.ChatUntagged: {
		text:   textIf("$staff has removed the tag $value from chat $chat.", eventView.byOther),
		inPane: always,
	},
	desk.TransferOffered: {
		text: firstText(
			textWithHintIf("$staff can't get to chat $heading, and the patron has waited longer than promised.",
				"\nTake over: !accept $chat\nDecline: !decline $chat", eventView.toMe, eventView.promiseOverdue),
			textWithHintIf("$staff is offering you chat $heading$why.",
				"\nAccept: !accept $chat\nLeave it with $staff: !decline $chat",
				eventView.toMe),
		),
		danger:      chatWarning,
		waits:       eventView.toMe,
		trueOfChat:  eventView.offerStands,
		bellOnly:    true,
		offer:       OfferMade,
		push:        offerPush,
		redelivered: true,
	},
	desk.TransferDeclined: {
		text:       textIf("$to has declined chat $chat, so it stays with you.", eventView.byMe),
		waits:      eventView.byMe,
		trueOfChat: eventView.transferUnresolved,
		offer:      OfferSettled,
	},
	desk.TransferLapsed: {
		text: firstText(
			textIf("$staff has answered in chat $chat, so you don't need to take over.", eventView.toMe, hasValue("answered")),
			textIf("$to hasn't answered in time, so chat $chat stays with you.", eventView.byMe, hasValue("")),
			textIf("Chat $chat is no longer offered to you; it stays with $staff.", eventView.toMe),
		),
		waits:      eventView.byMe,
		trueOfChat: eventView.transferUnresolved,
		offer:      OfferSettled,
	},
	desk.StaffJoined: {
		text: firstText(
			// A non-empty value means that the colleague answered a call for help.
			textIf("$staff is watching chat $chat.", eventView.byOther, eventView.byWatcher, hasValue("")),
			textIf("$staff has joined chat $chat.", eventView.byOther, hasValue("")),
		),
	},
	desk.StaffLeft: {
		text: firstText(
			textWithHintIf("$staff has ended their shift and is no longer helping in chat $chat.",
				"\nCall for help again: !urgent",
				eventView.byOther, hasValue(desk.ValueHelperLeft)),
			textIf("$staff has left chat $chat.", eventView.byOther),
		),
		alert:     eventView.helperLeft,
		important: eventView.helperLeft,
		button:    buttonIf("Call for help again", "urgent", eventView.helperLeft),
	},
	desk.ContactChanged: {
		text: firstText(
			textIf("$Patron in chat $chat has verified their email address, $email.",
				eventView.inChat, eventView.hasEmail, hasValue(desk.AddressVerified)),
			textIf("$staff has removed the email address of $patron in chat $chat.", eventView.byOther, hasValue(desk.AddressRemoved)),
			textIf("The patron in chat $chat is $caller. $addresses", eventView.byOther, eventView.hasTwoAddresses),
			textIf("The patron in chat $chat is $caller, $email (not verified).", eventView.byOther, eventView.hasEmail),
			textIf("The patron in chat $chat is $caller.", eventView.byOther),
		),
		inPane: eventView.paneShowsContact,
		topic:  topicContact,
	},
	desk.ContactWanted: {
		text:  textIf("The patron in chat $chat is being asked for an email address.", eventView.byOther),
		topic: topicContact,
	},
	desk.PatronGone: {
		text: firstText(
			textIf("The patron has left urgent chat $chat. Please follow up, then resolve it.",
				eventView.isUrgentContact),
			patronGoneText,
			textIf("$Patron has left chat $chat. You can still write, or close it.", eventView.inChat, hasValue("left")),
			textIf("$Patron has closed the page of chat $chat, or lost the connection. You can still write, or close it.",
				eventView.inChat),
		),
		important: eventView.isUrgent,
		inPane:    eventView.paneShowsAbsence,
		topic:     topicPatronPresence,
	},
	desk.PatronAttached: {
		text: firstText(
			textIf("$Patron is back in chat $chat and can read what you wrote there. An earlier reply was already emailed.",
				eventView.inChat, hasValue("back"), eventView.chatWasEmailed),
			textIf("$Patron is back in chat $chat and can read what you wrote there. No email will be sent.",
				eventView.inChat, hasValue("back")),
		),
		topic: topicPatronPresence,
	},
	desk.AnswerHeld: {
		text: firstText(
			textIf(awaitsAddress, eventView.ownChat, eventView.chatRepliesStopped),
			textWithHintIf("Your reply will be emailed in $seconds.", "\nUnsend it, and remove it from the chat: !undo",
				eventView.ownChat, eventView.replyReachedBrowser),
			textWithHintIf("Your reply will be emailed in $seconds.", "\nUnsend it: !undo", eventView.ownChat),
		),
		topic:  topicPendingEmail,
		button: buttonIf("Unsend", "undo", always),
	},
	desk.AnswerWithheld: {
		text:       answerWithheldText,
		waits:      always,
		trueOfChat: eventView.stillWithheld,
		important:  always,
		withheld:   true,
		topic:      topicPendingEmail,
	},
	desk.PatronSilent: {
		text: firstText(
			textIf("$Patron has been idle for $seconds. The chat will close automatically if they don't reply.",
				eventView.waitsForPatron, eventView.onPage),
			textWithHintIf("$Patron has been idle for $seconds. The chat will close automatically if they don't reply.",
				"\nAsk the patron if they're there: !still $chat", eventView.waitsForPatron),
		),
		inPane: always,
		topic:  topicPatronPresence,
		button: buttonIf("Ask if they’re still there", "still", always),
	},
	desk.PatronHere: {
		text:  textIf("$Patron is still there in chat $chat.", eventView.inChat, hasValue("")),
		topic: topicPatronPresence,
	},
	desk.ChatRated: {
		text:  textIf("$Patron has rated chat $chat $n out of 5.", eventView.inChat),
		topic: topicRating,
	},
	desk.ChatMessageRedacted: {text: textIf("$staff has redacted text from chat $chat.", eventView.redactedByOther)},
	desk.OperatorLost: {
		text: textIf("$staff has gone offline. The patron in chat $chat has been told that someone will be back.",
			eventView.byOther),
		topic: topicOperatorPresence,
	},
	desk.OperatorBack: {
		text:  textIf("$staff is back in chat $chat.", eventView.byOther),
		topic: topicOperatorPresence,
	},
	desk.WaitPromised: {
		text: firstText(
			textIf("$staff has told the patron in chat $chat it will be about $n min.", eventView.byOther),
			textIf("$staff has told the patron in chat $chat it will be about $n min.",
				not(eventView.byMe), eventView.chatWaiting),
		),
		toEveryone: true,
		inPane:     always,
	},
	desk.WaitDue: {
		text: firstText(
			textIf("The time you gave $patron in chat $chat is nearly up.", eventView.byMe, eventView.dueSoon, eventView.onPage),
			textWithHintIf("$Patron in chat $chat expects you in $seconds.",
				"\nClaim it: !claim $chat", eventView.byMe, eventView.chatWaiting, eventView.dueSoon),
			textWithHintIf("$Patron in chat $chat expects your answer in $seconds.", "\nAsk the patron for longer: !wait $chat 3",
				eventView.byMe, eventView.dueSoon),
			textWithHintIf("Your time is up: the patron in chat $chat expects you now.",
				"\nClaim it: !claim $chat", eventView.byMe, eventView.chatWaiting),
			textIf("Your time is up: the patron in chat $chat expects you now.", eventView.byMe),
		),
		alert:     always,
		important: always,
		inPane:    always,
		topic:     topicWait,
		button:    waitButton,
	},
	desk.WaitLapsed: {
		text: firstText(
			textIf("The time you gave the patron in chat $chat has passed. They have been told, and the chat is ringing again.",
				eventView.byMe, eventView.chatWaiting),
			textIf("The time you gave the patron in chat $chat has passed. They have been told, and $offered has been asked to take over.",
				eventView.byMe, eventView.promiseOverdue),
			textIf("The time you gave the patron in chat $chat has passed. They have been told.", eventView.byMe),
		),
		alert:     always,
		important: always,
		topic:     topicWait,
		button:    waitButton,
	},
	desk.AlertRaised: {
		text:       textIf("Nobody has claimed chat $heading for $seconds.", eventView.chatWaiting),
		danger:     chatWarning,
		toEveryone: true,
		important:  always,
	},
	desk.UrgencyChanged: {
		text:      urgencyText,
		waits:     allOf(eventView.toMe, hasValue(desk.HelpAnswered)),
		important: not(anyOf(hasValue(desk.ValueSettled), hasValue(desk.HelpAnswered))),
		push:      helpCallPush,
	},

	desk.TicketOpened: {
		text: firstText(
			textIf("Chat $chat is now ticket $ticket: $subject.", eventView.fromOwnChat, not(eventView.alreadyConfirmed)),
			textIf("Chat $chat is now ticket $ticket. Your colleagues will answer it.",
				eventView.leftToColleagues, not(eventView.alreadyConfirmed)),
			textWithHintIf("New ticket $about$queue$channel.", openHint,
				not(eventView.byMe), eventView.unassigned, not(eventView.spam)),
		),
		danger: ticketWarning,
		alert:  eventView.ringsForText,
	},
	desk.TicketAssigned: {
		text: firstText(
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
		danger:       ticketWarning,
		trueOfTicket: eventView.assignmentStands,
		redelivered:  true,
	},
	desk.TicketChanged: {
		text: firstText(
			textWithHintIf("Chat $chat has ended, and the patron is waiting for a reply in ticket $ticket.",
				openHint,
				hasValue(desk.TicketTookOver), eventView.inheritsChat),
			textIf("Ticket $about is back on your list. It was snoozed until today.",
				eventView.ownTicketByOther, hasValue("back")),
			textWithHintIf("Ticket $about is due to close, but may not have been answered.",
				"\nKeep it open: !reopen $ticket\nClose it as answered, at the bot: !close $ticket",
				hasValue(desk.ValueAnswerCheck), eventView.isResponsible),
			textWithHintIf("$awaited has not answered the forward of ticket $about",
				"\nWrite to them again, at the bot: !reply $ref TEXT",
				hasValue(desk.ValueTeamSilent), eventView.inAudience, eventView.ownOrUnassigned),
			textIf("Ticket $ticket has been merged into $ref.", eventView.ownTicketByOther, hasValue("merged")),
			// A state change caused by the patron's email needs no separate message.
			textIf("$staff has set ticket $ticket to $state.",
				eventView.ownTicketByOther, hasValue("state"), eventView.byStaff),
			textIf("Ticket $ticket has a new subject: $title", eventView.ownTicketByOther, hasValue("subject")),
			textIf("Replies in ticket $ticket now go to $recipients.", eventView.ownTicketByOther, hasValue("requester")),
		),
		danger:       returningTicketWarning,
		trueOfTicket: eventView.changeStands,
	},
	desk.TicketLapsed: {
		text: firstText(
			textIf("No ticket was created for chat $chat: the patron gave no email address. It is now a missed chat.",
				eventView.byMeOrInChat, eventView.missed),
			textIf("No ticket was created for chat $chat: the patron gave no email address.", eventView.byMeOrInChat),
		),
		waits:     always,
		important: always,
	},
	desk.EntryAdded: {
		text: firstText(
			textIf("An email for ticket $about is on hold. Please check it on the staff pages.",
				eventView.patronReplied, eventView.onHold),
			textWithHintIf("New email in forward $ticket of ticket $parent, from $team.", openHint,
				eventView.patronReplied, eventView.unread, eventView.inForward),
			textWithHintIf("New $message in ticket $about", openHint,
				eventView.patronReplied, eventView.unread),
		),
		danger:       ticketWarning,
		waits:        not(eventView.byMe),
		trueOfTicket: eventView.holdStands,
		needsPage:    eventView.onHold,
		alert:        eventView.ringsForText,
		redelivered:  true,
	},
	desk.MailStateChanged: {
		text: firstText(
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
		waits:        anyOf(hasValue(string(desk.OutFailed)), hasValue(string(desk.OutUnconfirmed))),
		trueOfTicket: eventView.mailStateStands,
		needsPage:    anyOf(eventView.mailCancelled, hasValue(string(desk.OutUnconfirmed))),
		important:    not(hasValue(string(desk.OutDeferred))),
	},

	desk.DepartmentUnstaffed: {
		text:      unstaffedText,
		alert:     always,
		important: always,
	},

	desk.WakeMissed: {
		text:      standbyLapsedText,
		important: always,
		push:      standbyLapsedPush,
	},
	desk.DutyChanged: {
		text:  dutyChangedText,
		waits: never,
	},
	desk.ShiftOffered: {
		text:    shiftOfferedText,
		expires: true,
		page:    rotaPage,
	},
	desk.ShiftAnswered: {
		text: firstText(
			textIf("$staff no longer needs you to cover the shift $moment.", eventView.toMe, hasValue("withdrawn")),
			textIf("$to has agreed to take your shift $moment.", eventView.byMe, hasValue("taken")),
			textIf("$to can't take your shift $moment. It stays yours.", eventView.byMe, not(hasValue("withdrawn"))),
		),
		page: rotaPage,
	},
	desk.MissedListSent: {
		text:     missedListText,
		danger:   missedListWarning,
		waits:    never,
		bellOnly: true,
		page:     missedListPage,
	},
	desk.MailAccountProblem: {
		text:      mailProblemText,
		important: always,
	},
	desk.BackupProblem: {
		text:      backupProblemText,
		important: always,
	},
}
