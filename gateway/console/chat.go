// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"

	"refdesk/cluster/desk"
)

// The predicates in this file describe how an account relates to a chat. The command table uses
// them to select the chats that a command applies to.

func isWaiting(chat *desk.Chat, _ string) bool { return chat.State == desk.Waiting }

func canClaim(chat *desk.Chat, _ string) bool {
	return chat.State == desk.Waiting || chat.List() == desk.Missed
}

// canVerify reports whether the account can send the patron an email verification code.
func canVerify(chat *desk.Chat, me string) bool {
	return isParticipant(chat, me) && chat.State == desk.Claimed && chat.Email != "" && !chat.Verified
}

func isOffered(chat *desk.Chat, me string) bool { return chat.Offer.To == me }

// canDecline reports whether a chat is offered to the account or rings for it.
func canDecline(chat *desk.Chat, me string) bool {
	rings := chat.State == desk.Waiting && slices.Contains(chat.Rung, me) && !slices.Contains(chat.Declined, me)
	return isOffered(chat, me) || rings
}

func canJoin(chat *desk.Chat, me string) bool {
	return chat.State == desk.Claimed && chat.Owner != me && !slices.Contains(chat.Joined, me)
}

func canWatch(chat *desk.Chat, me string) bool {
	return chat.State == desk.Claimed && chat.Owner != me && !slices.Contains(chat.Watching, me)
}

// isParticipant reports whether the account owns the chat or has joined it.
func isParticipant(chat *desk.Chat, me string) bool {
	return chat.Owner == me || slices.Contains(chat.Joined, me)
}

// isActiveParticipant reports whether the account owns or has joined an ongoing chat.
func isActiveParticipant(chat *desk.Chat, me string) bool {
	return chat.State == desk.Claimed && isParticipant(chat, me)
}
