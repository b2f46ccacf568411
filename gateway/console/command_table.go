// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// commands lists all staff commands in the order of the help. The parser, the help, forms and menus are made from it.
var commands = []command{
	{
		name: "take", node: "claim", topic: aboutChats, label: "Take a chat", help: "takes a waiting or missed chat",
		more: "take alone takes the waiting chat, if there is only one. You can also just send the bot the number: 42",
		role: desk.RoleTrainee, about: aboutChat, number: anyNumber, resembles: likeNumber,
		fits: canClaim, implied: isWaiting, noneFits: (*commandContext).nobodyWaits, menu: 3, botMenu: 2, botEntries: newestWork, run: claimChat,
		ticket: ticketCommand{help: "takes a ticket", fits: isUnassigned, run: claimTicket},
	},
	{
		name: "take!", node: "claim!", topic: aboutChats, label: "Take a chat anyway", help: "takes a chat that a colleague has promised to take", hidden: true,
		role: desk.RoleTrainee, about: aboutChat, number: anyNumber, resembles: likeNumber, fits: canClaim, run: claimChat,
	},
	{
		name: "release", topic: aboutChats, label: "Return to queue", help: "returns your chat to the queue",
		more: "The patron keeps their place in the queue.",
		role: desk.RoleTrainee, about: aboutChat, number: ownNumber, resembles: likeNumber, fits: isOwner, menu: 20,
		run: then("Take it back", "take", does("Not released", "Chat $number is back in the queue.", func(inv invocation) desk.Command {
			return &desk.ReleaseChat{Chat: inv.chat}
		})),
		ticket: ticketCommand{
			help: "returns a ticket to its department", fits: isAssignee,
			run: then("Take it back", "take", does("Not released", "Ticket $number is back with its department.", func(inv invocation) desk.Command {
				return &desk.AssignTicket{Ticket: inv.ticket}
			})),
		},
	},
	{
		name: "transfer", topic: aboutColleagues, args: "WHO|DEPARTMENT [WHY]", label: "Transfer", help: "offers your chat to a colleague, or moves it to a department",
		more: "WHO is an account, a name or its beginning: !transfer ben knows the archive. You keep the chat until they accept. !transfer digital moves it to that department's queue, where it keeps its place. If a department and a colleague share a name, write #digital or @ben. !transfer alone lists who is there.",
		role: desk.RoleTrainee, about: aboutChat, resembles: likeRecipient, fits: isOwner, menu: 8,
		fields: transferFields, read: readRecipient("choose who gets it"), run: transferChat,
		ticket: ticketCommand{help: "gives a ticket to a colleague or a department", fields: assignFields, run: assignTicket},
	},
	{
		name: "accept", topic: aboutChats, label: "Accept a chat", help: "takes a chat that is offered to you",
		role: desk.RoleTrainee, about: aboutChat, number: anyNumber, resembles: likeNumber, fits: isOffered, implied: isOffered,
		menu: 2, botMenu: 1, botEntries: func(s *snapshot, row *command) []entry { return s.chatEntries(row, s.chatsThat(isOffered), 1) },
		run: does("", "Chat $number is yours.$there", func(inv invocation) desk.Command { return &desk.AcceptTransfer{Chat: inv.chat} }),
	},
	{
		name: "decline", topic: aboutChats, label: "Decline a chat", help: "turns down a chat that is ringing, or offered to you",
		role: desk.RoleTrainee, about: aboutChat, number: anyNumber, resembles: likeNumber, fits: canDecline, implied: canDecline, menu: 4, run: declineChat,
	},
	{
		name: "join", topic: aboutColleagues, label: "Join a chat", help: "lets you write in a colleague's chat",
		role: desk.RoleTrainee, about: aboutChat, number: anyNumber, resembles: likeNumber, fits: canJoin, menu: 11, run: joinChat,
	},
	{
		name: "watch", topic: aboutColleagues, label: "Watch a chat", help: "lets you read a colleague's chat as it happens",
		role: desk.RoleTrainee, about: aboutChat, number: anyNumber, resembles: likeNumber, fits: canWatch,
		run: then("Stop", "leave", does("Not done", "You are watching chat $number.", func(inv invocation) desk.Command {
			return &desk.JoinChat{Chat: inv.chat, Watch: true}
		})),
	},
	{
		name: "leave", topic: aboutColleagues, label: "Leave a chat", help: "ends your part in a colleague's chat",
		role: desk.RoleTrainee, about: aboutChat, number: ownNumber, resembles: likeNumber, fits: hasJoined, menu: 10,
		run: does("", "You have left chat $number.", func(inv invocation) desk.Command { return &desk.PartChat{Chat: inv.chat} }),
	},
	{
		name: "close", topic: aboutChats, args: "[TAGS]", label: "Close chat", help: "ends your chat",
		intro: "The chat ends, for the patron too.",
		more:  "A chat needs at least one tag: !close renewals, printing adds two; !close 1 3 takes them from the newest list of tags. If the patron has written something you haven't seen, you are shown it and the chat stays open; !close! closes it anyway.",
		role:  desk.RoleTrainee, about: aboutChat, resembles: likeTags, fits: isOwner, menu: 6, fields: closeFields, read: readClose, run: tagging(closeChat),
		ticket: ticketCommand{help: "closes a ticket, and adds any tags you name", fits: isOpen, fields: ticketTagFields, run: tagging(closeTicket)},
	},
	{
		name: "close!", topic: aboutChats, args: "[TAGS]", label: "Close chat anyway", help: "ends your chat even though the patron has just written", hidden: true,
		role: desk.RoleTrainee, about: aboutChat, resembles: likeTags, fits: isOwner, run: tagging(closeChat),
	},
	{
		name: "dismiss", topic: aboutChats, args: "WHY", label: "Dismiss a missed chat", help: "takes a missed chat off the list; WHY becomes a note",
		intro: "The chat leaves the list of missed chats, and your reason is kept as a note.",
		role:  desk.RoleOperator, about: aboutChat, freeText: true,
		fits: func(chat *desk.Chat, _ string) bool { return chat.List() == desk.Missed }, menu: 14,
		fields: only(Field{Var: varWhy, Label: "Why (becomes a note)", Type: TextSingle, Required: true}), read: readWhy, run: dismissChat,
	},
	{
		name: "c", topic: aboutReplies, args: "[NAME|N [show]]", label: "Send a saved reply", help: "sends a saved reply, or lists them",
		intro: "The reply that you choose goes to the patron.",
		more:  "!c greeting sends it with its gaps filled in, !c greeting show only shows it. If there is nothing to put into a gap and it has no fallback, the reply is not sent.",
		role:  desk.RoleTrainee, about: aboutEither, resembles: likeCanned, publishes: true, fits: isActive,
		fields: cannedFields, read: readOne(varName, "choose a reply"), run: useCanned,
		ticket: ticketCommand{run: useCanned},
	},
	{
		name: "faq", topic: aboutReplies, args: "WORDS|N|N show|N link", label: "Send an FAQ's answer", help: "searches the FAQs, and sends an answer from the list",
		more: "!faq renew lists what fits, !faq 2 sends the second answer, !faq 2 show only shows it, !faq 2 link sends its address.",
		role: desk.RoleTrainee, about: aboutEither, resembles: likeFAQ, publishes: true, menu: 16,
		fields: faqFields, read: readFAQ, run: useFAQs,
		ticket: ticketCommand{run: useFAQs},
	},
	{
		name: "answers", topic: aboutReplies, args: "[WORDS]", label: "Answers at hand", help: "lists earlier answers that fit the question",
		more: "!answers takes what the patron asked last, !answers renew online looks for that. !1 then shows the first answer; nothing is sent.",
		role: desk.RoleTrainee, about: aboutEither, readOnly: true,
		fields: only(textField("The question, if it is not what was asked last", false)), run: listAnswers,
		ticket: ticketCommand{run: listAnswers},
	},
	{
		name: "upload", topic: aboutReplies, label: "Send a file", help: "opens a page for sending the patron a file", readOnly: true,
		more: "If your chat program can send files, just send the file to the chat. The page works for 10 minutes and takes one file.",
		role: desk.RoleTrainee, about: aboutChat, number: ownNumber, resembles: likeNumber, fits: isActive, run: showUploadPage,
	},
	{
		name: "wait", topic: aboutChats, args: "MINUTES", label: "Say how long you'll be", help: "tells the patron how many minutes you will be",
		more: "For example !wait 3. You can do this before you take the chat: it then stops ringing for others, and you are reminded.",
		role: desk.RoleTrainee, about: aboutChat, resembles: likeMinutes, needsArgs: true,
		fits: func(chat *desk.Chat, me string) bool { return chat.State == desk.Waiting || isOwner(chat, me) }, menu: 17,
		fields: only(textField("Minutes", true)), run: promiseWait,
	},
	{
		name: "still", topic: aboutChats, label: "Ask if they're still there", help: "asks the patron whether they are still there",
		role: desk.RoleTrainee, about: aboutChat, number: ownNumber, resembles: likeNumber, fits: isOwner,
		run: does("Not asked", "The patron is being asked if they're still there. If they don't answer, chat $number ends by itself.", func(inv invocation) desk.Command {
			return &desk.AskStillThere{Chat: inv.chat}
		}),
	},
	{
		name: "form", topic: aboutPatrons, label: "Ask for an e-mail address", help: "asks the patron for an e-mail address",
		role: desk.RoleTrainee, about: aboutChat, fits: takesPart, // "form 42" may be a paper
		run: does("Not asked", "The patron is being asked for an e-mail address. You'll see it here when they give one.", func(inv invocation) desk.Command {
			return &desk.RequestContact{Chat: inv.chat}
		}),
	},
	{
		name: "verify", topic: aboutPatrons, label: "Verify the e-mail address", help: "sends the patron a code, to see whether the address is theirs",
		more: "The patron types the code in the chat. Then you see what they have asked before.",
		role: desk.RoleTrainee, about: aboutChat, fits: canVerify, run: verifyAddress,
	},
	{
		name: "name", topic: aboutPatrons, args: "NAME", label: "Add the patron's name", help: "adds the patron's name",
		role: desk.RoleTrainee, about: aboutChat, resembles: likeName, needsArgs: true, fits: takesPart,
		fields: only(textField("Name", true)), run: setName,
		ticket: ticketCommand{run: setName},
	},
	{
		name: "email", topic: aboutPatrons, args: "ADDRESS", label: "Add an e-mail address", help: "adds the patron's e-mail address",
		role: desk.RoleTrainee, about: aboutChat, resembles: likeAddress, needsArgs: true, fits: takesPart,
		fields: only(textField("E-mail address", true)), run: setEmail,
		ticket: ticketCommand{run: setEmail},
	},
	{
		name: "set", topic: aboutPatrons, args: "FIELD=VALUE", label: "Fill in a field", help: "fills in one of the department's fields",
		more: "For example !set course=biology; !set course= clears it. You can also set name and email, and in a ticket subject and state.",
		role: desk.RoleTrainee, about: aboutChat, resembles: likeSetting, needsArgs: true, fits: takesPart, fields: setFields, read: readSet, run: setDetail,
		ticket: ticketCommand{run: setDetail},
	},
	{
		name: "scale", topic: aboutPatrons, aliases: []string{"read"}, args: "N", label: "READ scale", help: "records the effort on the READ scale, 1 to 6",
		more: "The department needs a closing field called read or scale for it.",
		role: desk.RoleTrainee, about: aboutChat, resembles: likeFigure, needsArgs: true, fits: takesPart,
		fields: only(Field{Var: varText, Label: "Effort on the READ scale", Type: ListSingle, Required: true, Options: options("1", "2", "3", "4", "5", "6")}),
		run:    setScale,
	},
	{
		name: "ask", topic: aboutColleagues, args: "QUESTION", label: "Ask colleagues", help: "asks the colleagues who are online",
		more: "They get it as a message from you and reply to you. In a chat it is also kept as a note.",
		role: desk.RoleTrainee, about: aboutEither, resembles: likeQuestion, needsArgs: true, numberInText: true,
		fields: only(textField("Question for colleagues", true)), run: askColleagues,
		ticket: ticketCommand{run: askColleagues},
	},
	{
		name: "urgent", topic: aboutColleagues, args: "[WHY]", label: "Call for help: urgent", help: "calls for help when somebody may be in danger",
		more: "It calls your safeguarding contacts. If none of them answers within 30 s, everybody on duty is called, until somebody answers. The patron sees nothing of it. " +
			"Once the chat is over, only the contacts, the admins and those who answered can read it. " +
			"Contacts send urgent to the bot for a list of these chats, and settle 42 when all is well.",
		role: desk.RoleTrainee, about: aboutEither, fits: isActive, menu: 26,
		fields: only(textField("What is wrong (those who come to help read this)", false)), run: markUrgent,
	},
	{
		name: "respond", topic: aboutColleagues, label: "Answer a call for help", help: "answers a colleague's call for help",
		more: "Your colleague is told, and you can read the chat; the patron doesn't see that. respond alone answers the only call. You can also just send the bot the chat's number: 42",
		role: desk.RoleTrainee, about: aboutEither, number: anyNumber, resembles: likeNumber,
		fits: func(*desk.Chat, string) bool { return false }, run: answerCall,
	},
	{
		name: "settle", topic: aboutColleagues, label: "Settle an urgent chat", help: "ends the alarm: the chat can be read again, and is kept like any other",
		hidden: true, role: desk.RoleOperator, about: aboutChat, number: ownNumber,
		fits: func(*desk.Chat, string) bool { return true },
		run: does("Nothing was done", "Chat $number is settled. Its department can read it again, and it's kept as long as any other chat.", func(inv invocation) desk.Command {
			return &desk.SettleUrgent{Chat: inv.chat}
		}),
	},
	{
		name: "ban", topic: aboutChats, args: "[WHY]", label: "End and ban", help: "ends your chat and stops its patron from starting another for 24 hours",
		intro: "The chat ends, and its patron can’t start another for 24 hours.",
		more: "For somebody who abuses the chat. The ban applies at this library, to their browser and, unless many people share it, to their internet address. " +
			"They see the desk as closed and can still leave a question by e-mail. WHY becomes a note. To lift it: !unban.",
		role: desk.RoleOperator, about: aboutChat, fits: isOwner, menu: 60, freeText: true,
		fields: only(Field{Var: varWhy, Label: "Why (becomes a note)", Type: TextSingle}), read: readWhy,
		run: then("Lift the ban", "unban", does("Not banned", "Chat $number is closed, and its patron is banned for 24 hours.", func(inv invocation) desk.Command {
			return &desk.BanPatron{Chat: inv.chat, Why: wording.OneLine(inv.rest)}
		})),
	},
	{
		name: "unban", topic: aboutChats, label: "Lift the ban", help: "lets a chat's patron chat again", hidden: true,
		role: desk.RoleOperator, about: aboutChat, number: ownNumber,
		fits: func(chat *desk.Chat, _ string) bool { return chat.Ending == desk.EndedBanned },
		run:  does("Nothing was changed", "The patron of chat $number can open chats again.", func(inv invocation) desk.Command { return &desk.LiftBan{Chat: inv.chat} }),
	},
	{
		name: "redact", topic: aboutChats, args: "WORD|last", label: "Remove text for good", help: "removes a word or a message from a chat for good",
		more: "It also disappears from the patron's page, the search and the archive. This can't be undone. If somebody has written after you, you are asked which message you mean.",
		role: desk.RoleTrainee, about: aboutChat, resembles: likeWord, needsArgs: true, fits: takesPart,
		fields: redactFields, read: readRedact, run: redactChat,
	},
	{
		name: "undo", topic: aboutChats, label: "Undo", help: "undoes your last tag, release or close within a minute",
		role: desk.RoleTrainee, about: aboutChat, number: ownNumber, resembles: likeNumber,
		fits: func(chat *desk.Chat, me string) bool { return chat.Undo.By == me && me != "" }, menu: 19, run: undoChat,
		ticket: ticketCommand{help: "stops the e-mail while it waits, or drops the draft's last line", run: undoMail},
	},
	{
		name: "reopen", topic: aboutChats, label: "Reopen", help: "reopens a chat that ended recently, or a closed ticket",
		role: desk.RoleTrainee, about: aboutChat, number: anyNumber, resembles: likeNumber,
		fits: func(chat *desk.Chat, _ string) bool { return chat.State == desk.Closed }, menu: 18,
		run: does("Not reopened", "Chat $number is open again, and yours.$there", func(inv invocation) desk.Command {
			return &desk.ReopenChat{Chat: inv.chat}
		}),
		ticket: ticketCommand{
			help: "opens a closed ticket again",
			fits: func(ticket *desk.Ticket, _ string) bool { return ticket.State == desk.TicketClosed },
			run: does("Not reopened", "Ticket $number is open again.", func(inv invocation) desk.Command {
				return &desk.SetTicketState{Ticket: inv.ticket, State: desk.TicketOpen}
			}),
		},
	},
	{
		name: "note", topic: aboutColleagues, aliases: []string{"n"}, args: "TEXT", label: "Write a note", help: "writes a note that only staff see",
		more: "Everything after the word is the note, on several lines if you like. In a chat, >>TEXT is short for it.",
		role: desk.RoleTrainee, about: aboutChat, freeText: true, multiline: true, notBefore: "that", lateToo: true, fits: takesPart, menu: 9,
		fields: only(Field{Var: varText, Label: "Note (only staff see it)", Type: TextMulti, Required: true}), run: writeNote,
		ticket: ticketCommand{run: writeNote},
	},
	{
		name: "tag", topic: aboutChats, args: "TAGS", label: "Tag a chat", help: "tags a chat; the first letters of a tag are enough",
		intro: "Choose what it was about.",
		more:  "!tag renew, print or !tag 1 3 with the numbers of !tags. Closed chats can be tagged, too.",
		role:  desk.RoleTrainee, about: aboutChat, resembles: likeTags, fits: takesPart, menu: 7, read: readTags, run: tagging(addTags),
		fields: func(s *formView) []Field { return []Field{s.tagField(true)} },
		ticket: ticketCommand{help: "tags a ticket; the first letters of a tag are enough", fields: ticketTagFields, run: tagging(addTags)},
	},
	{
		name: "untag", topic: aboutChats, args: "TAG", label: "Remove a tag", help: "removes a tag",
		role: desk.RoleTrainee, about: aboutChat, resembles: likeTags,
		fits: func(chat *desk.Chat, me string) bool { return takesPart(chat, me) && len(chat.Tags) > 0 }, menu: 21,
		fields: untagFields, read: readOne(varTag, "choose the tag to remove"), run: tagging(removeTag),
		ticket: ticketCommand{fits: func(ticket *desk.Ticket, _ string) bool { return len(ticket.Tags) > 0 }, run: tagging(removeTag)},
	},
	{
		name: "tags", topic: aboutChats, label: "List the tags", help: "lists the tags, numbered", readOnly: true,
		role: desk.RoleTrainee, about: aboutEither, number: ownNumber, resembles: likeNumber, run: listTags,
		ticket: ticketCommand{run: listTags},
	},
	{
		name: "send", topic: aboutReplies, label: "Send the held text", help: "sends the text that was held back",
		more: "Text that looks like a mistake, arrived late or couldn't be sent is kept for 10 minutes, and only you can send it. A ticket's e-mail waits 60 s before it leaves; until then, !undo stops it.",
		role: desk.RoleTrainee, about: aboutChat, sendsHeld: true, publishes: true, menu: 1, fields: heldFields, run: sendHeld,
		ticket: ticketCommand{help: "sends your draft", run: sendDraft},
	},
	{
		name: "ticket", topic: aboutMail, args: "[DEPARTMENT] [ADDRESS] [SUBJECT]", label: "Make a ticket", help: "turns a chat into a ticket, to answer by e-mail",
		more: "The patron is asked for an e-mail address if there is none. For example !ticket renewing from abroad. A chat has one ticket; repeat the command to change its subject. To start one without a chat, send the bot: ticket digital ana@example.org SUBJECT. In a chat, write a department with #: !ticket #digital renewing from abroad.",
		role: desk.RoleOperator, about: aboutEither, resembles: likeTicket, fits: takesPart, menu: 15, fields: ticketFields, read: readTicketForm, run: makeTicket,
		ticket: ticketCommand{help: "shows which ticket this is, or sets its subject", fields: only(textField("Subject", true)), run: nameTicket},
	},
	{
		name: "assign", topic: aboutMail, args: "WHO|DEPARTMENT [WHY]", label: "Assign a ticket", help: "gives a ticket to a colleague or a department, or to yourself with me",
		intro: "Choose who looks after the ticket.",
		role:  desk.RoleOperator, about: aboutChat, needsArgs: true, menu: 12, read: readRecipient("choose who gets the ticket"),
		resembles: func(args string, v vocabulary) bool { return recipientWord(args) == "me" || likeRecipient(args, v) },
		ticket:    ticketCommand{fields: assignFields, run: assignTicket},
	},
	{
		name: "putoff", node: "delay", topic: aboutMail, args: "DAY", label: "Put a ticket off", help: "takes a ticket off the list until a day",
		more: "It comes back earlier if the patron writes. DAY is tomorrow, the name of a day or a date: !putoff thursday, !putoff 2026-12-24. If you are closed then, the ticket comes back on the next day you are open.",
		role: desk.RoleOperator, about: aboutChat, needsArgs: true, menu: 27,
		ticket: ticketCommand{fields: only(textField("Until (a day)", true)), run: delayTicket},
	},
	{
		name: "reply", topic: aboutMail, args: "[TEXT]", label: "Draft an answer", help: "adds to your draft, or shows it",
		more: "Nothing is sent before !send. In a ticket, everything you type without a command is added to the draft.",
		role: desk.RoleOperator, about: aboutChat, needsArgs: true, multiline: true, menu: 5,
		resembles: func(args string, _ vocabulary) bool {
			first, more := token(args)
			return isNumber(first) && more != ""
		},
		ticket: ticketCommand{fields: draftFields, run: draftReply},
	},
	{
		name: "mail", topic: aboutMail, args: "[TEXT]", label: "Continue by e-mail", help: "turns a chat into a ticket, with TEXT or the held text as your draft",
		intro: "The chat becomes a ticket. What you write here is the draft of your answer; nothing is sent yet.",
		role:  desk.RoleOperator, about: aboutChat, resembles: likeNumber, multiline: true, fits: takesPart, fields: draftFields, run: continueByMail,
	},
	{
		name: "who", topic: aboutPatrons, args: "[COLLEAGUE]", label: "About this patron", help: "shows who the patron is, or who is at the desk", readOnly: true,
		more: "In a chat it tells you about its patron. At the bot, who tells you about the desk, who 42 about a patron, who ben about a colleague.",
		role: desk.RoleTrainee, about: aboutEither, number: anyNumber, menu: 13, botMenu: 7, run: whoIs,
		resembles: func(args string, v vocabulary) bool {
			first, more := token(args)
			return more == "" && (isNumber(first) || startsOne(v.people, plainWord(first), 2))
		},
		ticket: ticketCommand{run: whoTicket},
	},
	{
		name: HistoryCommand, topic: aboutChats, label: "What was said", help: "repeats the last messages of a chat", readOnly: true, hidden: true,
		more: "Use it when you switch to another device in the middle of a chat.",
		role: desk.RoleTrainee, about: aboutChat, number: ownNumber, resembles: likeNumber, fits: takesPart, run: showHistory,
	},
	{
		name: "queue", topic: aboutChats, label: "Waiting chats", help: "lists the waiting chats", readOnly: true,
		role: desk.RoleTrainee, menu: 22, botMenu: 3, run: listQueue,
	},
	{
		name: "mine", topic: aboutChats, label: "My chats", help: "lists your chats, chats offered to you, and those you have to tag", readOnly: true,
		role: desk.RoleTrainee, menu: 23, botMenu: 4, run: listMine,
	},
	{
		name: "missed", topic: aboutChats, label: "Missed chats", help: "lists the chats that nobody answered", readOnly: true,
		role: desk.RoleOperator, menu: 24, botMenu: 5, run: listMissed,
	},
	{
		name: "tickets", topic: aboutMail, args: "[all|closed|DEPARTMENT]", label: "Tickets", help: "lists your tickets and unassigned ones", readOnly: true,
		role: desk.RoleOperator, resembles: likeTicketFilter, botMenu: 6, run: listTickets,
	},
	{
		name: "find", topic: aboutMail, args: "WORDS", label: "Find", help: "searches chats, tickets and FAQs", readOnly: true,
		more: "find late fee, find microfilm last spring, find tag:renewals staff:ana, find patron:ana is:ticket. A phrase goes in quotation marks.",
		role: desk.RoleOperator, resembles: likeSearch, needsArgs: true,
		fields: only(textField("Words", true)), run: findAnything,
	},
	{
		name: "lookup", topic: aboutPatrons, args: "[NAME|N write]", label: "Look up a patron", help: "looks up a patron in the library's records",
		more: "!lookup quill lists who matches; without a name it uses the one the patron gave. In a chat, !1 then adds the first one's address. If a missed patron left only a name, you can ask by e-mail whether it was them: lookup 42 quill, then lookup 42 1 write.",
		role: desk.RoleOperator, about: aboutEither, resembles: likeName, fields: only(textField("Name, e-mail address or library id", false)), run: lookUpPatron,
		ticket: ticketCommand{run: lookUpPatron},
	},
	{
		name: "status", topic: aboutShifts, label: "My status", help: "shows whether chats ring for you, and how the departments are doing", readOnly: true,
		role: desk.RoleTrainee, run: showStatus,
	},
	{
		name: "rota", topic: aboutShifts, label: "Who is on duty", help: "shows who is on duty now, and who is not", readOnly: true,
		role: desk.RoleTrainee, run: showRota,
	},
	{
		name: "on", topic: aboutShifts, args: "[2h]", label: "Go on duty", help: "lets chats ring for you",
		role: desk.RoleTrainee, resembles: likeSpan, fields: spanFields, run: setDuty(true),
	},
	{
		name: "off", topic: aboutShifts, args: "[2h]", label: "Go off duty", help: "stops chats from ringing for you",
		role: desk.RoleTrainee, resembles: likeSpan, fields: spanFields, run: setDuty(false),
	},
	{
		name: "practice", topic: aboutShifts, label: "Practise with a pretend patron", help: "has a pretend patron ring, so that you can try the desk",
		more: "Nobody else sees the chat, and it isn't counted.",
		role: desk.RoleTrainee, run: practise,
	},
	{
		name: "handover", topic: aboutColleagues, args: "WHO", label: "Hand over all chats", help: "offers all your chats to a colleague",
		more: "Each stays yours until they accept it. You keep your tickets; to pass one on, use assign.",
		role: desk.RoleTrainee, resembles: likeRecipient, needsArgs: true, read: readOne(varTo, "choose who gets it"), run: handOver,
		fields: func(s *formView) []Field {
			return []Field{{Var: varTo, Label: "To", Type: ListSingle, Required: true, Options: s.connected(desk.Border{})}}
		},
	},
	{
		name: "swap", topic: aboutShifts, args: "[NUMBER WHO|WHO|yes|no]", label: "Swap shifts", help: "lists your next shifts, and asks a colleague to take one or to swap",
		more: "swap lists your shifts; swap 1 ben asks Ben to take the first. swap ben lists his shifts below yours, and swap 1 4 asks him to swap these two. Your colleague replies swap yes or swap no; until then nothing changes.",
		role: desk.RoleTrainee, resembles: likeNumber, fields: swapFields, read: readSwap, run: swapShift,
	},
	{
		name: "mode", topic: aboutShifts, args: "[lines|chats]", label: "Fixed lines for my chats",
		help: "puts your chats on a few fixed contacts, or on one each",
		more: "With mode lines the chats you take come to the same few contacts, one after the other. To go back: mode chats. Staff pages stay as they are.",
		role: desk.RoleTrainee, resembles: func(args string, _ vocabulary) bool { _, ok := lineMode(args); return ok },
		fields: only(Field{Var: varText, Label: "Where your chats are", Type: ListSingle, Required: true, Options: []Option{
			{Label: "On a few fixed lines", Value: "lines"}, {Label: "Each at its own address", Value: "chats"},
		}}),
		run: setLineMode,
	},
	{
		name: "help", topic: aboutShifts, args: "[COMMAND|TOPIC|all]", label: "Help", help: "explains a command or a topic", readOnly: true,
		role: desk.RoleViewer, resembles: func(args string, v vocabulary) bool {
			first, more := token(args)
			return more == "" && v.command(strings.TrimLeft(plainWord(first), "!"))
		},
		menu: 25, botMenu: 8, run: showHelp,
	},
}

// reservedWords are kept for future commands, so that nobody sends them as text by accident.
var reservedWords = []string{"ring"}
