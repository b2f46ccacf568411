// SPDX-License-Identifier: Apache-2.0

package push

import (
	"context"
	"log/slog"

	"refdesk/cluster/desk"
)

// watch passes a term's events to handle. It begins with the patrons' messages that staff have not
// acknowledged, because the previous leader may have died before it pushed them.
//
// While the named setting is off, it skips chat messages, so that they cost no store read.
func watch(
	ctx context.Context, store desk.Store, node desk.Actor, term desk.Term, setting string, log *slog.Logger,
	handle func(desk.Event),
) error {
	var disabled bool
	readSetting := func() {
		value, err := desk.Get(ctx, store, node, func(r desk.Reader) string { return r.Setting(setting) })
		disabled = err == nil && value == ""
	}

	catchUp := func(at desk.Cursor, _ bool) {
		readSetting()
		events, err := desk.Get(ctx, store, node, func(r desk.Reader) []desk.Event { return unacknowledgedMessages(r, at.Seq) })
		if err != nil && ctx.Err() == nil {
			log.Warn("unacknowledged messages could not be read", "err", err)
		}
		for _, e := range events {
			handle(e)
		}
	}

	return desk.Watch(ctx, store, node, &term.Start, catchUp, func(b desk.Batch) {
		for _, e := range b.Events {
			if e.Kind == desk.SettingChanged {
				readSetting()
			}
			if disabled && e.Kind == desk.ChatMessagePosted {
				continue
			}
			handle(e)
		}
	})
}

// unacknowledgedMessages rebuilds the event for the patron's last message in each claimed chat whose
// owner has not acknowledged it. It omits messages later than seq.
func unacknowledgedMessages(r desk.Reader, seq uint64) (events []desk.Event) {
	for _, chat := range r.Chats(desk.ChatFilter{State: desk.Claimed}) {
		e := desk.Event{
			Kind:     desk.ChatMessagePosted,
			Seq:      chat.PatronSeq,
			Chat:     chat.Number,
			Audience: desk.Audience{Staff: []string{chat.Owner}},
		}
		if e.Seq > seq || !r.Unacknowledged(chat.Owner, e) {
			continue
		}

		for n := chat.MessageCount; n > 0; n-- {
			if message, err := r.ChatMessage(chat.Number, n); err == nil && message.Seq == e.Seq {
				e.MessageNumber = n
				e.At = message.At
				events = append(events, e)
				break
			}
		}
	}
	return events
}
