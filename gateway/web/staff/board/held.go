// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
)

// heldText is one of the user's held messages, in any chat. The page keeps a copy, so that it can
// quote the message after the desk has deleted it.
type heldText struct {
	Chat    uint64    `json:"chat"`
	ID      string    `json:"id"` // of the message that sending it creates; may be empty
	Text    string    `json:"text"`
	At      desk.Time `json:"at"`
	Expires desk.Time `json:"expires"`
}

// handleTextHeld schedules a "held" frame, and reports a discarded text. A page that was disconnected
// when the text would have expired could not otherwise tell the two apart.
func (feed *eventFeed) handleTextHeld(ctx context.Context, e desk.Event) error {
	if !feed.inAudience(e) {
		return nil
	}

	feed.heldStale = true
	if e.Value != desk.HeldDropped {
		return nil
	}
	return feed.client.conn.Write(ctx, serverFrame{Type: "dropped", Seq: e.Seq, Chat: e.Chat})
}

// sendHeld sends the user's held messages if they have changed. Expiry and erasure emit no event, so
// it reads them on every call for as long as there are any.
func (feed *eventFeed) sendHeld(ctx context.Context) error {
	if !feed.heldStale && len(feed.held) == 0 {
		return nil
	}

	frame, err := get(ctx, feed, func(r desk.Reader) serverFrame { return heldFrame(r, feed.client.board.Now()) })
	if err != nil {
		return feed.closeOnReadError(ctx, err)
	}
	if !feed.heldStale && slices.Equal(frame.Held, feed.held) {
		return nil
	}

	for _, before := range feed.held {
		feed.ifOpen(before.Chat, func(c *followedChat) { c.stale = true })
	}
	feed.held = frame.Held
	feed.heldStale = false
	return feed.client.conn.Write(ctx, frame)
}

func heldFrame(r desk.Reader, now desk.Time) serverFrame {
	frame := serverFrame{Type: "held", Seq: r.Cursor().Seq, At: now}
	for _, t := range r.HeldTexts(now) {
		expires := t.At.Add(r.Timeout(desk.TimeoutHeldText))
		frame.Held = append(frame.Held, heldText{Chat: t.Chat, ID: t.ID, Text: t.Text, At: t.At, Expires: expires})
	}
	return frame
}
