// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// ChatsByEmail lists the chats without a ticket in which an address was given and that the actor may read, newest first, at most
// limit. Whoever typed the address wasn't necessarily its owner.
func (r Reader) ChatsByEmail(email string, limit int) []*Chat {
	var out []*Chat
	for chat := range each[Chat](r.src, Range{Index: byEmail, Prefix: string(key("").word(lower(email))), Desc: true, Limit: 20}) {
		if !r.readable(chat) || chat.State == Ticketed || ticketOf(r.src, chat.Number) != nil {
			continue
		}
		if out = append(out, chat); len(out) == limit {
			break
		}
	}
	// An imported chat is older than its number.
	slices.SortStableFunc(out, func(a, b *Chat) int { return cmp.Compare(b.Opened, a.Opened) })
	return out
}

// SameAddress reports whether two e-mail addresses are the same.
func SameAddress(a, b string) bool {
	return a != "" && strings.EqualFold(strings.TrimSpace(a), strings.TrimSpace(b))
}
