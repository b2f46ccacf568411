// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// urgencyChanged delivers a call for help, which rings like a waiting chat but is never left out. Later it replaces the ring
// with what became of the call.
func (m *member) urgencyChanged(ctx context.Context, e desk.Event) {
	rung := slices.ContainsFunc(m.allClients(), func(c *client) bool { return c.rings[e.Chat] != "" })
	text, _ := m.eventText(ctx, e)
	switch e.Value {
	case "marked", desk.HelpCalled, desk.HelpRepeated:
		if e.Staff == m.account {
			break
		}
		for _, c := range m.reachable() {
			if text != "" {
				c.ring(c.s.Bare(), e.Chat, "ring-"+eventID(e.Seq), text)
			}
		}
		return
	case desk.HelpAnswered, "settled":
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

// callToHelp rings a client for the calls for help that nobody has answered yet.
func (m *member) callToHelp(ctx context.Context, c *client) {
	m.view(ctx, func(r desk.Reader) error {
		open, err := r.HelpCalls(m.r.now())
		for _, x := range open {
			c.ring(c.s.Bare(), x.Chat, "ring-"+newStanzaID(), console.CallLine(r, x))
		}
		return err
	})
}
