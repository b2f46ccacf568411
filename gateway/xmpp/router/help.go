// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// urgencyChanged rings for a call for help, bypassing the ring rate limit. When the call is
// answered or settled, it corrects the ring with the outcome.
func (m *member) urgencyChanged(ctx context.Context, e desk.Event) {
	rung := slices.ContainsFunc(m.allClients(), func(c *client) bool { return c.rings[e.Chat] != "" })
	text, _ := m.eventText(ctx, e)
	switch e.Value {
	case desk.ValueMarked, desk.HelpCalled, desk.HelpRepeated:
		if e.Staff == m.account {
			break
		}

		for _, c := range m.reachable() {
			if text != "" {
				c.ring(c.s.Bare(), e.Chat, callPrefix+eventID(e.Seq), text)
			}
		}
		return
	case desk.HelpAnswered, desk.ValueSettled:
		switch {
		case rung && text != "":
			m.correctRing(e.Chat, text)
			return
		case rung:
			m.forgetRing(e.Chat)
		}
	}

	m.announce(ctx, e, m.live())
}

// ringHelpCalls rings a client for each unanswered call for help.
func (m *member) ringHelpCalls(ctx context.Context, c *client) {
	m.view(ctx, func(r desk.Reader) error {
		open, err := r.HelpCalls(m.r.now())
		for _, x := range open {
			c.ring(c.s.Bare(), x.Chat, callPrefix+newStanzaID(), stafftext.HelpCallWithCommand(r, x))
		}
		return err
	})
}
