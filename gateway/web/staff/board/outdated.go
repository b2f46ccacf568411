// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/notify/notice"
	"refdesk/gateway/stafftext"
)

// anyChat reads a chat with the node's permissions, because the user may lose access when it ends. It
// returns nil if that fails.
func (feed *eventFeed) anyChat(ctx context.Context, number uint64) *desk.Chat {
	b := feed.client.board
	chat, _ := desk.Read(ctx, b.Store, b.Node(), func(r desk.Reader) (*desk.Chat, error) { return r.Chat(number) })
	return chat
}

// sendWithdrawnOffers explains the offers that have left the board without an event for the user.
func (feed *eventFeed) sendWithdrawnOffers(ctx context.Context, before, after []*row) error {
	for _, offer := range before {
		if slices.ContainsFunc(after, func(x *row) bool { return x.Chat == offer.Chat }) {
			continue
		}

		text := notice.OfferWithdrawn(feed.anyChat(ctx, offer.Chat), feed.client.who.Account)
		if text == "" {
			continue
		}
		if err := feed.client.conn.Write(ctx, serverFrame{Type: "withdrawn", Chat: offer.Chat, Text: text}); err != nil {
			return err
		}
	}
	return nil
}

// trackNotice watches the chat of a failed transfer or a colleague's question for events that outdate
// the notification. It keeps a question out of the top bar if its chat has already ended.
func (feed *eventFeed) trackNotice(ctx context.Context, f *serverFrame) {
	if f.Topic == string(stafftext.TopicFailedTransfer) {
		feed.failedTransfers[f.Chat] = true
	}
	if f.Type != "message" || f.Chat == 0 {
		return
	}

	chat := feed.anyChat(ctx, f.Chat)
	f.BellOnly = chat == nil || chat.EndTime() >= f.At
	feed.askedAbout[f.Chat] = true
}
