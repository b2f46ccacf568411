// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"fmt"
	"regexp"
)

// RingEnd is the end of every ring.
const RingEnd = " to claim"

var ringRE = regexp.MustCompile(`[Rr]eply (\d+)` + RingEnd)

// Ring returns text that only the rings of a chat contain. Its word "reply" lacks the first letter,
// whose case varies.
func Ring(chat any) string { return fmt.Sprint("eply ", chat, RingEnd) }

// RungChat returns the chat number of the first ring in text, or "" if there is none.
func RungChat(text string) string {
	if m := ringRE.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}
