// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/stafftext"
)

// trackOffer tells the account when a chat that was offered to it ends or moves on before it answers.
func (m *member) trackOffer(ctx context.Context, e desk.Event) {
	switch stafftext.DeliveryOf(m.account, e).Offer {
	case stafftext.OfferMade:
		m.offers[e.Chat] = true
	case stafftext.OfferSettled:
		delete(m.offers, e.Chat)
	case stafftext.OfferMoot:
		if m.offers[e.Chat] {
			delete(m.offers, e.Chat)
			m.withdrawOffer(ctx, e.Chat)
		}
	}
}

func (m *member) withdrawOffer(ctx context.Context, number uint64) {
	// The account may have lost access to the chat along with the offer.
	chat, _ := desk.Read(ctx, m.r.store, m.r.node, func(r desk.Reader) (*desk.Chat, error) { return r.Chat(number) })
	if text := notice.OfferWithdrawn(chat, m.account); text != "" {
		for _, c := range m.reachable() {
			c.sendNotice(m.r.domains.Bot(), text)
		}
	}
}
