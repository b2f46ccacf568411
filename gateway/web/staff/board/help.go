// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// sendCall rings for a call for help, and stops when somebody has answered. Open calls that the page had missed were sent when
// it connected.
func (u *updates) sendCall(ctx context.Context, e desk.Event, late bool) error {
	me := u.client.who.Account
	switch e.Value {
	case "marked", desk.HelpCalled, desk.HelpRepeated:
		if e.Staff == me || !u.concerns(e) {
			break
		}
		if late {
			return nil
		}
		text, err := get(ctx, u, func(r desk.Reader) string {
			text, _ := console.EventOnPage(r, me, e)
			return text
		})
		if err != nil || text == "" {
			return desk.IgnoreHidden(err)
		}
		return u.ringForHelp(ctx, e.Seq, e.Chat, text)
	case desk.HelpAnswered, "settled":
		if !u.concerns(e) {
			break
		}
		if err := u.client.conn.Write(ctx, serverFrame{Type: "answered", Seq: e.Seq, Chat: e.Chat}); err != nil {
			return err
		}
	}
	return u.sendEventText(ctx, e)
}

// sendCalls rings for the calls for help that nobody has answered yet.
func (u *updates) sendCalls(ctx context.Context, seq uint64) error {
	var open []desk.HelpCall
	var texts []string
	err := u.view(ctx, func(r desk.Reader) (err error) {
		open, err = r.HelpCalls(u.client.board.Now())
		for _, c := range open {
			texts = append(texts, console.Call(r, c))
		}
		return err
	})
	if err != nil {
		return u.readFailed(ctx, err)
	}
	for i, c := range open {
		if err := u.ringForHelp(ctx, seq, c.Chat, texts[i]); err != nil {
			return err
		}
	}
	return nil
}

func (u *updates) ringForHelp(ctx context.Context, seq, chat uint64, text string) error {
	if err := u.client.conn.Write(ctx, serverFrame{Type: "ring", Seq: seq, Chat: chat, Text: text, Urgent: true}); err != nil {
		return err
	}
	u.work.Go(func() { u.confirmCall(ctx, chat) })
	return nil
}

// confirmCall tells the desk that a page of the person's has received the call, unless the desk knows already.
func (u *updates) confirmCall(ctx context.Context, chat uint64) {
	b := u.client.board
	c, err := desk.Read(ctx, b.Store, b.Node(), func(r desk.Reader) (desk.HelpCall, error) { return r.HelpCall(chat) })
	if err == nil && c.Open && !slices.Contains(c.Reached, desk.HelpRecipient{Staff: u.client.who.Account, By: desk.WebFrontEnd}) {
		_, err = b.Do(ctx, u.client.actor(), desk.Key{}, &desk.RingReceived{Chat: chat, Session: u.client.session.id})
	}
	if err != nil && ctx.Err() == nil {
		b.Log.DebugContext(ctx, "call for help not confirmed", "chat", chat, "err", err)
	}
}
