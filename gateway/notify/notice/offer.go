// SPDX-License-Identifier: Apache-2.0

package notice

import (
	"fmt"

	"refdesk/cluster/desk"
)

// OfferWithdrawn explains why a chat that was offered to the account me no longer is. It returns "" if
// chat is nil, or if the offer stands, was answered or has lapsed, all of which have their own events.
func OfferWithdrawn(chat *desk.Chat, me string) string {
	var reason string
	switch {
	case chat == nil, chat.Owner == me, chat.Offer.To == me:
		return ""
	case chat.State == desk.Waiting:
		reason = "it is back in the queue"
	case chat.State != desk.Claimed:
		reason = "it was closed before you accepted"
	case chat.Offer.To != "" && !chat.Offer.Late:
		reason = "another colleague was asked"
	default:
		return ""
	}
	return fmt.Sprintf("Chat %d is no longer offered to you: %s.", chat.Number, reason)
}
