// SPDX-License-Identifier: Apache-2.0

package replica

import (
	"strings"

	"refdesk/cluster/membership"
)

// LevelBlocked returns an "until ..." clause naming the members that keep the desk below a feature
// level, because they run an older release or are on hold. It returns "" if there are none.
func (s *Store) LevelBlocked(members []membership.Member, level uint64) string {
	var held, older, unreachable []string
	for _, m := range members {
		self := m.ID == s.NodeID
		switch {
		case m.Level == 0 || m.Level >= level:
		case m.Hold || (self && s.Hold):
			held = append(held, m.ID)
		case self: // just after an upgrade, its record still shows the previous release's level
		case m.Up:
			older = append(older, m.ID)
		default:
			unreachable = append(unreachable, m.ID)
		}
	}

	var steps []string
	if len(older) > 0 {
		steps = append(steps, "upgrade "+strings.Join(older, ", "))
	}
	if len(unreachable) > 0 {
		steps = append(steps, "start "+strings.Join(unreachable, ", ")+" with this release and no hold")
	}
	if len(held) > 0 {
		steps = append(steps, "lift the hold on "+strings.Join(held, ", ")+liftHoldAdvice)
	}

	if len(steps) == 0 {
		return ""
	}
	return "until you " + strings.Join(steps, " and ")
}

const liftHoldAdvice = " (remove the file named hold next to refdesk.toml, or hold = true in it, then restart the node)"
