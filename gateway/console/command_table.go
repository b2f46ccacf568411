// SPDX-License-Identifier: Apache-2.0

package console

import "slices"

// commands defines all staff commands, in help order. It drives the parser, help, forms and menus.
var commands = slices.Concat(
	lifecycleCommands,
	patronCommands,
	handlingCommands,
	ticketCommands,
	queryCommands,
	staffCommands,
)

// reservedWords are kept for future commands, so that nobody sends them as text by accident.
var reservedWords = []string{"ring"}

// formerNames maps the names that commands once had to their current ones. A former name runs nothing,
// but is kept from the patron like a command, because staff may type it out of habit.
var formerNames = map[string]string{"take": "claim", "take!": "claim!", "putoff": "snooze"}
