// SPDX-License-Identifier: Apache-2.0

package mail

import "strings"

// Topic returns a subject without what replies and the desk add to it.
func Topic(subject string) string {
	return strings.TrimSpace(replyWord().ReplaceAllString(anyTag().ReplaceAllString(subject, ""), ""))
}

// SameTopic reports whether a subject is about the same as an earlier one. Servers put their marks before it, and programs cut it off.
func SameTopic(subject, earlier string) bool {
	a, b := topicLetters(subject), topicLetters(earlier)
	return a == b || a == "" || len(a) > 40 && strings.HasPrefix(b, a) || len(b) > 40 && strings.HasPrefix(a, b)
}

// subjectMarks are words before a colon and marks in brackets at the start of a subject: "Re:", "[External]", "*** SPAM ***".
var subjectMarks = pattern(`^(\s*(\[[^\]]{0,40}\]|\*+[^*]{1,20}\*+|\p{L}{1,4}\s*[:：]|(?i:external|accepted|declined|tentative):))+`)

func topicLetters(subject string) string {
	return lettersOf(subjectMarks().ReplaceAllString(Topic(subject), ""))
}
