// SPDX-License-Identifier: Apache-2.0

// Package chatstate answers questions about the state of chats, for the bot and its notifications.
package chatstate

import (
	"slices"

	"refdesk/cluster/desk"
)

// IsOwner reports whether the chat is currently claimed by the account.
func IsOwner(chat *desk.Chat, me string) bool { return chat.State == desk.Claimed && chat.Owner == me }

func HasJoined(chat *desk.Chat, me string) bool {
	return slices.Contains(chat.Joined, me) || slices.Contains(chat.Watching, me)
}

// MustWrapUp reports whether an ended chat awaits the account's decision.
func MustWrapUp(chat *desk.Chat, me string) bool { return chat.NeedsWrapUp() && chat.Owner == me }

// IsUndecided is like MustWrapUp, but excludes chats from before feature level 7, which only lack a
// tag.
func IsUndecided(chat *desk.Chat, me string) bool {
	return MustWrapUp(chat, me) && chat.FollowUp == desk.WaitInWrapUp
}

// HasPendingTicket reports whether a chat's promised ticket still lacks an email address.
func HasPendingTicket(r desk.Reader, chat uint64) bool {
	_, err := r.PendingTicket(chat)
	return err == nil
}

// ChatsIn returns the chats in the given states, grouped by state.
func ChatsIn(r desk.Reader, states ...desk.ChatState) (out []*desk.Chat) {
	for _, state := range states {
		out = append(out, r.Chats(desk.ChatFilter{State: state})...)
	}
	return out
}
