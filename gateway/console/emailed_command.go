// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"
)

// hasCommandLine reports whether a line of text starts with "!" and the name of a command.
func hasCommandLine(text string) bool {
	g := newGrammar(slices.Concat(commands, libraryCommands()))
	return slices.ContainsFunc(splitLines(text), func(l string) bool {
		first, _ := cutWord(strings.TrimLeftFunc(l, isInvisible))
		name, bang := strings.CutPrefix(normalizeWord(first), "!")
		return bang && g.isCommandName(name)
	})
}
