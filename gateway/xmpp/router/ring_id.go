// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"strconv"
	"strings"
)

// Rings are not stored, and a reply or reaction may reach another node or come from another device.
// The ring's stanza ID therefore names its chat.
const (
	ringPrefix = "ring-"
	callPrefix = "call-" // a call for help, which no reaction answers
)

// ringID returns the stanza ID of a chat's ring. unique tells it from the chat's other rings.
func ringID(chat uint64, unique string) string {
	return fmt.Sprintf("%s%d-%s", ringPrefix, chat, unique)
}

// rungChat returns the chat in the ID of a ring or of its correction, and 0 for any other ID.
func rungChat(id string) uint64 {
	rest, isRing := strings.CutPrefix(id, ringPrefix)
	digits, _, hasUnique := strings.Cut(rest, "-")
	chat, err := strconv.ParseUint(digits, 10, 64)
	if !isRing || !hasUnique || err != nil {
		return 0
	}
	return chat
}
