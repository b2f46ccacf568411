// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// sendHelpCall starts or stops the ringing for a call for help. Replayed calls do not ring, because
// sendOpenHelpCalls covered them when the page connected.
func (feed *eventFeed) sendHelpCall(ctx context.Context, e desk.Event, replayed bool) error {
	me := feed.client.who.Account
	switch e.Value {
	case desk.ValueMarked, desk.HelpCalled, desk.HelpRepeated:
		if e.Staff == me || !feed.inAudience(e) {
			break
		}
		if replayed {
			return nil
		}

		text, err := get(ctx, feed, func(r desk.Reader) string { return stafftext.EventForWeb(r, me, e).Text })
		if err != nil || text == "" {
			return desk.IgnoreHidden(err)
		}
		return feed.ringForHelp(ctx, e.Seq, e.Chat, text)
	case desk.HelpAnswered, desk.ValueSettled:
		if !feed.inAudience(e) {
			break
		}
		if err := feed.client.conn.Write(ctx, serverFrame{Type: "answered", Seq: e.Seq, Chat: e.Chat}); err != nil {
			return err
		}
	}

	return feed.sendEventText(ctx, e, replayed)
}

// sendOpenHelpCalls rings for every unanswered call for help.
func (feed *eventFeed) sendOpenHelpCalls(ctx context.Context, seq uint64) error {
	var open []desk.HelpCall
	var texts []string
	err := feed.view(ctx, func(r desk.Reader) (err error) {
		open, err = r.HelpCalls(feed.client.board.Now())
		for _, c := range open {
			texts = append(texts, stafftext.HelpCallText(r, c))
		}
		return err
	})
	if err != nil {
		return feed.closeOnReadError(ctx, err)
	}

	for i, c := range open {
		if err := feed.ringForHelp(ctx, seq, c.Chat, texts[i]); err != nil {
			return err
		}
	}
	return nil
}

func (feed *eventFeed) ringForHelp(ctx context.Context, seq, chat uint64, text string) error {
	ring := serverFrame{Type: "ring", Seq: seq, Chat: chat, Text: text, Urgent: true}
	if err := feed.client.conn.Write(ctx, ring); err != nil {
		return err
	}
	feed.wg.Go(func() { feed.confirmHelpCall(ctx, chat) })
	return nil
}

// confirmHelpCall commits a receipt for a call for help, unless one of the user's pages already
// has.
func (feed *eventFeed) confirmHelpCall(ctx context.Context, chat uint64) {
	b := feed.client.board
	c, err := desk.Read(ctx, b.Store, b.Node(), func(r desk.Reader) (desk.HelpCall, error) { return r.HelpCall(chat) })
	recipient := desk.HelpRecipient{Staff: feed.client.who.Account, By: desk.WebFrontEnd}
	if err == nil && c.Open && !slices.Contains(c.Reached, recipient) {
		receipt := &desk.RingReceived{Chat: chat, Session: feed.client.session.id}
		_, err = b.Do(ctx, feed.client.actor(), desk.IdempotencyKey{}, receipt)
	}
	if err != nil && ctx.Err() == nil {
		b.Log.DebugContext(ctx, "failed to acknowledge call for help", "chat", chat, "err", err)
	}
}
