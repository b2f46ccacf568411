// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// ChatsByEmail lists up to limit readable chats that have this email address and no ticket, newest
// first. The address is as typed in the chat, and may not be the patron's own.
func (r Reader) ChatsByEmail(email string, limit int) []*Chat {
	var out []*Chat
	withAddress := Range{Index: byEmail, Prefix: string(key("").word(lower(email))), Desc: true, Limit: 20}
	for chat := range each[Chat](r.src, withAddress) {
		if !r.readable(chat) || chat.State == Ticketed || ticketOf(r.src, chat.Number) != nil {
			continue
		}
		out = append(out, chat)
		if len(out) == limit {
			break
		}
	}

	// Sort by time, because imported chats are older than their numbers suggest.
	slices.SortStableFunc(out, func(a, b *Chat) int { return cmp.Compare(b.Opened, a.Opened) })
	return out
}

// SameAddress reports whether two non-empty email addresses are equal, ignoring case and
// surrounding space.
func SameAddress(a, b string) bool {
	return a != "" && strings.EqualFold(strings.TrimSpace(a), strings.TrimSpace(b))
}
