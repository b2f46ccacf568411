// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"refdesk/cluster/desk"
)

// noteLost records the event that took a chat away from the account. It does so only if the chat is
// still waiting, since the notice then suggests claiming it again.
func (m *member) noteLost(ctx context.Context, e desk.Event) {
	chat, _ := read(ctx, m, func(r desk.Reader) (*desk.Chat, error) { return optional(r.Chat(e.Chat)) })
	if chat != nil && chat.State == desk.Waiting {
		m.lost[e.Chat] = e
	}
}

// correctLost corrects the message that told a staff member they had lost a chat, once that chat
// has left the queue. A sleeping phone would
// otherwise show stale advice when it resumes.
func (m *member) correctLost(ctx context.Context, e desk.Event) {
	lost, advised := m.lost[e.Chat]
	delete(m.lost, e.Chat)
	if !advised || e.Staff == m.account {
		return
	}
	if text, _ := m.eventText(ctx, lost); text != "" {
		from := m.chatAddress(ctx, e.Chat, lost.Seq)
		m.replace(m.live(), e, from, eventID(lost.Seq), m.r.markSystem(from, text), false)
	}
}
