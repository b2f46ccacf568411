// SPDX-License-Identifier: Apache-2.0

package replica

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/membership"
)

// CommandBlocked is LevelBlocked for the feature level that c requires.
func (s *Store) CommandBlocked(members []membership.Member, c desk.Command) string {
	return s.LevelBlocked(members, desk.RequiredLevel(c))
}

// LevelBlocked returns an "until ..." clause naming the members that keep the desk below a feature
// level, because they run an older release or are on hold. It returns "" if there are none.
func (s *Store) LevelBlocked(members []membership.Member, level uint64) string {
	var ids []string
	for _, m := range members {
		// Just after an upgrade, this node's record still shows the previous release's level.
		starting := m.ID == s.NodeID && !s.Hold
		if m.Level < level && m.Level > 0 && !starting {
			ids = append(ids, m.ID)
		}
	}

	if len(ids) == 0 {
		return ""
	}
	return fmt.Sprintf("until all nodes run this release and none is on hold (a file named hold next to refdesk.toml, or hold = true in it). Restart these: %s",
		strings.Join(ids, ", "))
}
