// SPDX-License-Identifier: Apache-2.0

package main

import (
	"maps"
	"slices"
	"strings"

	"refdesk/cmd/internal/config"
	"refdesk/cmd/internal/setup"
	"refdesk/cmd/internal/shell"
	"refdesk/gateway/wording"
)

// suggest returns a suffix for an error message that names the choice closest to a typo, or "".
func suggest(typo string, choices []string) string {
	return didYouMean("", config.ClosestName(strings.ToLower(typo), choices))
}

// suggestCommand is like suggest, for an unknown top-level command. A word that the help uses is no
// typo, so it leads to the subcommands of that name, or else to the commands that it describes.
func suggestCommand(word string) string {
	singular := strings.TrimSuffix(strings.ToLower(word), "s")
	matches := func(s string) bool { return strings.TrimSuffix(strings.Trim(s, ",;"), "s") == singular }

	var named, described []string
	for _, g := range groups() {
		for _, c := range g.commands {
			switch {
			case matches(c.lastWord()):
				named = append(named, c.name)
			case c.parent() == "" && slices.ContainsFunc(strings.Fields(c.summary), matches):
				described = append(described, c.name)
			}
		}
	}

	switch {
	case len(named) > 0:
		return didYouMean("", wording.ListWithOr(named))
	case len(described) > 0:
		return didYouMean("", wording.ListWithOr(described))
	}
	return suggest(word, lastWords(subcommands("")))
}

// alternatives says what to use for a subcommand that does not exist, and is spelt like its opposite.
var alternatives = map[string]map[string]string{
	"staff":     {"enable": "refdesk staff set ACCOUNT --enable", "export": "refdesk staff list"},
	"rota":      {"export": "refdesk rota list"},
	"library":   {"import": "refdesk staff import, faq import, replies import or chats import"},
	"chats":     {"export": "Export CSV on the Transcripts page, or " + exportOnePatron},
	"questions": {"export": "the CSV downloads on the Statistics page"},
	"patrons":   {"export": exportOnePatron},
	"mail":      {"export": exportOnePatron},
}

const exportOnePatron = "refdesk export --person ADDRESS FILE for one patron"

// suggestSubcommand is like suggest, for an unknown subcommand of parent.
func suggestSubcommand(parent, word string, choices []string) string {
	missing := slices.Sorted(maps.Keys(alternatives[parent]))
	name := config.ClosestName(strings.ToLower(word), slices.Concat(choices, missing))
	if alternative := alternatives[parent][name]; alternative != "" {
		return " (use " + alternative + ")"
	}
	return didYouMean("", name)
}

// suggestDir is like suggest, for an unexpected argument that names a desk's directory.
func (in *invocation) suggestDir(arg string) string {
	if in.flags.lookup("c") == nil || !setup.HasDesk(arg) {
		return ""
	}
	return didYouMean("--dir ", shell.Word(arg))
}

// suggestFlag is like suggest, for an error from parsing flags.
func (in *invocation) suggestFlag(err error) string {
	typo, ok := strings.CutPrefix(err.Error(), undefinedFlag)
	if !ok {
		return ""
	}

	var names []string
	for _, f := range *in.flags {
		names = append(names, f.Names()...)
	}
	return didYouMean("--", config.ClosestName(strings.ToLower(typo), names))
}

func didYouMean(prefix, name string) string {
	if name == "" {
		return ""
	}
	return " (did you mean " + prefix + name + "?)"
}
