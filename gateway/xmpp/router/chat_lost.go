// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"refdesk/cluster/desk"
)

// noteLost remembers the event by which the account has lost a chat, for as long as they are advised to take it back.
func (m *member) noteLost(ctx context.Context, e desk.Event) {
	chat, _ := read(ctx, m, func(r desk.Reader) (*desk.Chat, error) { return optional(r.Chat(e.Chat)) })
	if chat != nil && chat.State == desk.Waiting {
		m.lost[e.Chat] = e
	}
}

// correctLost corrects that advice when an event has taken the chat out of the queue: a phone that sleeps reads it only when it resumes.
func (m *member) correctLost(ctx context.Context, e desk.Event) {
	lost, advised := m.lost[e.Chat]
	delete(m.lost, e.Chat)
	if !advised || e.Staff == m.account {
		return
	}
	if text, _ := m.eventText(ctx, lost); text != "" {
		from := m.chatAddress(ctx, e.Chat, lost.Seq)
		m.replace(m.live(), e, from, eventID(lost.Seq), m.r.marked(from, text), false)
	}
}
