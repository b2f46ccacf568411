// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"crypto/sha256"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// briefingKey identifies a text of an account's briefing.
type briefingKey struct {
	account string
	text    [sha256.Size]byte
}

// brief sends the account's console.Briefing. Clients return from Away often, so each text is sent at most
// once per calendar day. Another node, or this one after a restart, may repeat it.
func (m *member) brief(ctx context.Context) {
	clients := m.reachable()
	if len(clients) == 0 {
		return
	}

	now := m.r.now()
	var today uint64
	texts, ok := get(ctx, m, func(r desk.Reader) []string {
		today = uint64(desk.DayOf(now.Std().In(rota.StaffZone(r, m.account))))
		return m.r.console.Briefing(r, m.account, now)
	})
	if !ok {
		return
	}

	for _, text := range texts {
		key := briefingKey{m.account, sha256.Sum256([]byte(text))}
		if m.r.briefed.get(key) >= today {
			continue
		}

		m.r.briefed.set(key, today)
		for _, c := range clients {
			c.send(ephemeral(m.r.notice(m.r.domains.Bot(), c.s.Bare(), text)))
		}
	}
}

// showsOnline reports whether e says that one of the account's sessions has become available. No
// DutyChanged follows if the account was online already, or has only reconnected.
func (m *member) showsOnline(e desk.Event) bool {
	return e.Kind == desk.ShowChanged && e.Staff == m.account && desk.PresenceShow(e.Value) == desk.ShowOnline
}
