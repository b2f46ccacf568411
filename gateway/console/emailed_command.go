// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/gateway/wording"
)

// hasCommandLine reports whether a line of text starts with "!" and the name of a command.
func hasCommandLine(text string) bool {
	g := newGrammar(slices.Concat(commands, libraryCommands()))
	return slices.ContainsFunc(wording.SplitLines(text), func(l string) bool {
		first, _ := wording.CutWord(strings.TrimLeftFunc(l, wording.IsInvisible))
		name, bang := strings.CutPrefix(wording.NormalizeWord(first), "!")
		return bang && g.isCommandName(name)
	})
}
