// SPDX-License-Identifier: Apache-2.0

package console

import "refdesk/cluster/desk"

// ticketCommands create, assign and answer tickets.
var ticketCommands = []command{
	{
		name:          "ticket",
		topic:         topicTickets,
		args:          "[DEPARTMENT] [EMAIL] [SUBJECT]",
		label:         "Create ticket",
		help:          "creates a ticket, so that you can reply by email",
		longHelp:      "For example, !ticket renewing from abroad. The patron is asked for an email address if they haven't given one. Each chat has one ticket; repeat the command to change its subject. To choose a department in a chat, use #: !ticket #digital renewing from abroad. To create a ticket without a chat, send the bot: ticket digital ana@example.org SUBJECT.",
		minRole:       desk.RoleOperator,
		scope:         scopeEither,
		looksLikeArgs: looksLikeTicket,
		appliesTo:     isParticipant,
		menuRank:      15,
		fields:        ticketFields,
		readForm:      readTicketForm,
		run:           createTicket,
		ticket: ticketCommand{
			help:   "shows which ticket this is, or sets its subject",
			fields: staticFields(textField("Subject", true)),
			run:    showOrRenameTicket,
		},
	},
	{
		name:      "assign",
		topic:     topicTickets,
		args:      "WHO|DEPARTMENT [REASON]",
		label:     "Assign ticket",
		help:      "assigns a ticket to a colleague, a department or yourself (me)",
		intro:     "Choose a colleague or department.",
		minRole:   desk.RoleOperator,
		scope:     scopeChat,
		needsArgs: true,
		menuRank:  12,
		readForm:  readRecipient("choose an assignee"),
		looksLikeArgs: func(args string, v vocabulary) bool {
			return recipientWord(args) == "me" || looksLikeRecipient(args, v)
		},
		ticket: ticketCommand{fields: assignFields, run: assignTicket},
	},
	{
		name:       "snooze",
		legacyName: "putoff",
		node:       "delay",
		topic:      topicTickets,
		args:       "DAY",
		label:      "Snooze ticket",
		help:       "snoozes a ticket until the day you choose",
		longHelp:   "DAY is tomorrow, a weekday or a date: !snooze thursday, !snooze 2026-12-24. The ticket returns sooner if the patron writes. If the department is closed that day, it returns on the next open day.",
		minRole:    desk.RoleOperator,
		scope:      scopeChat,
		needsArgs:  true,
		menuRank:   27,
		ticket:     ticketCommand{fields: staticFields(textField("Snooze until (day or date)", true)), run: snoozeTicket},
	},
	{
		name:      "reply",
		topic:     topicTickets,
		args:      "[TEXT]",
		label:     "Draft a reply",
		help:      "adds to your draft, or shows it",
		longHelp:  "Nothing is sent until you type !send. In a ticket, anything you type other than a command is added to the draft.",
		minRole:   desk.RoleOperator,
		scope:     scopeChat,
		needsArgs: true,
		multiline: true,
		menuRank:  5,
		looksLikeArgs: func(args string, _ vocabulary) bool {
			first, more := cutWord(args)
			return isNumber(first) && more != ""
		},
		ticket: ticketCommand{fields: draftFields, run: draftReply},
	},
	{
		name:          "mail",
		topic:         topicTickets,
		args:          "[TEXT]",
		label:         "Continue by email",
		help:          "creates a ticket, with TEXT or the held message as your draft",
		intro:         "This creates a ticket from the chat. Your text is saved as a draft reply and is not sent yet.",
		minRole:       desk.RoleOperator,
		scope:         scopeChat,
		looksLikeArgs: looksLikeNumber,
		multiline:     true,
		appliesTo:     isParticipant,
		fields:        draftFields,
		run:           continueByMail,
	},
}
