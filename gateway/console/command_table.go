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
