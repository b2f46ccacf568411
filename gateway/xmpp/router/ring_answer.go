// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// handleReaction handles an emoji reaction (XEP-0444) to a ring, the bot's message about a waiting chat.
// It also consumes a message that only withdraws reactions. It returns false for other messages.
func (c *client) handleReaction(ctx context.Context, el *element.Element, at xmpp.Target, from string, num uint32) bool {
	reactions, ok := xmpp.ReadReactions(el)
	chat := rungChat(reactions.ID)
	switch {
	case !ok:
		return false
	case len(reactions.Emojis) == 0:
		return true
	case chat == 0 || at.Kind != xmpp.BotEntity:
		return false
	}

	// A thumbs-up is sent again with each later change to the ring's reactions, from any device. Its key
	// makes it claim only once.
	key := desk.IdempotencyKey{Kind: desk.KeySession, Principal: c.m.account, ID: "reaction " + desk.CutBytes(reactions.ID, maxRingID)}
	used, _ := desk.Get(ctx, c.r.store, c.r.node, func(r desk.Reader) bool { return r.Applied(key) })

	a, _, ok := c.runConsole(ctx, el, console.Conversation{}, num, func(in console.Input) (console.Response, error) {
		in.ReplyTo.Ring = chat
		if used || !slices.Contains(reactions.Emojis, xmpp.ThumbsUp) {
			return c.r.console.IgnoreReaction(ctx, in)
		}

		in.Key = key
		return c.r.console.ClaimRung(ctx, in)
	})
	if ok {
		c.sendNotice(from, a.ForXMPP())
	}
	return true
}

// maxRingID is the length of the longest ID that ringID returns.
const maxRingID = 48

// withoutRingQuotation removes the quotation from a reply to a ring, if the client has not marked it as a
// fallback (XEP-0428). It has the patron's words and the desk's, and none of the sender's.
func withoutRingQuotation(body string, target console.ReplyTarget) string {
	if target.Ring == 0 || body != target.FullBody {
		return body
	}

	rest := body
	for strings.HasPrefix(rest, ">") {
		_, rest, _ = strings.Cut(rest, "\n")
	}
	if strings.TrimSpace(rest) == "" {
		return body
	}
	return rest
}
