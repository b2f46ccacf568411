// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	// eventLine matches a line with a full timestamp but no speaker, such as "10:02:33 - Chat ended".
	eventLine   = lazyregexp.New(`(?m)^([\[(]?(?:[\d/.-]{6,10},? )?\d\d?:\d\d:\d\d(?: ?[AaPp][Mm])?(?:[\])]| -)) ([^:\n]+)$`)
	renameEvent = lazyregexp.New(`^[* ]*(.+) (?:is now known as|(?:has )?changed (?:their |his |her )?name to) (.+?)[*. ]*$`)
)

// eventAuthor is one of systemNames.
const eventAuthor = "System"

// labelEvents gives events an author, so that they do not become part of the previous message.
func labelEvents(text string) string {
	if !mayHaveEvents(text) || !timedPrefix().MatchString(text) {
		return text
	}
	return eventLine().ReplaceAllString(text, "$1 "+eventAuthor+": $2")
}

// mayHaveEvents is a fast precondition for eventLine, whose last colon is that before the seconds.
func mayHaveEvents(text string) bool {
	for line := range strings.Lines(text) {
		i := strings.LastIndexByte(line, ':') + 1
		if i > 0 && i < len(line) && '0' <= line[i] && line[i] <= '9' {
			return true
		}
	}
	return false
}

// followRenames keeps a speaker who changed their name on the same side.
func (s *speakers) followRenames(messages []message) {
	for _, msg := range messages {
		if msg.author != eventAuthor {
			continue
		}
		m := renameEvent().FindStringSubmatch(msg.text)
		if m == nil {
			continue
		}

		side := sideNamed(m[1])
		if old := s.byName[strings.ToLower(m[1])]; old != nil {
			side = old.side
		}
		if renamed := s.byName[strings.ToLower(m[2])]; renamed != nil && renamed.side == "" {
			renamed.side = side
		}
	}
}
