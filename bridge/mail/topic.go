// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// BaseSubject returns the subject without reply prefixes and ticket tags.
func BaseSubject(subject string) string {
	return strings.TrimSpace(replyWord().ReplaceAllString(anyTag().ReplaceAllString(subject, ""), ""))
}

// SameSubject reports whether two subjects match, allowing for added prefixes and truncation.
func SameSubject(subject, earlier string) bool {
	a := topicLetters(subject)
	b := topicLetters(earlier)
	return a == b || a == "" || (len(a) > 40 && strings.HasPrefix(b, a)) || (len(b) > 40 && strings.HasPrefix(a, b))
}

// subjectPrefixes matches prefixes such as "Re:", "[External]" and "*** SPAM ***".
var subjectPrefixes = lazyregexp.New(`^(\s*(\[[^\]]{0,40}\]|\*+[^*]{1,20}\*+|\p{L}{1,4}\s*[:：]|(?i:external|accepted|declined|tentative):))+`)

// HasReplyPrefix reports whether the subject starts with a prefix such as "Re:", perhaps after others such
// as "[External]".
func (m *Message) HasReplyPrefix() bool {
	prefixes := otherPrefixEnd().Split(subjectPrefixes().FindString(m.Subject), -1)
	return slices.ContainsFunc(append(prefixes, m.Subject), replyWord().MatchString)
}

var otherPrefixEnd = lazyregexp.New(`[\]*]|(?i:external|ext):`)

func topicLetters(subject string) string {
	return lettersOf(subjectPrefixes().ReplaceAllString(BaseSubject(subject), ""))
}
