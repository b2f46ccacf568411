// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// UnclosedTickets reports a department that has yet to opt in to automatic closing. It is not a
// problem, so that an upgrade does not fail monitoring checks.
type UnclosedTickets struct {
	Department string `json:"department"`
	Tickets    int    `json:"tickets"`
	Summary    string `json:"words"`
}

// FullStatus is StatusWithMailQueue plus the information that frequent checks do not need.
func (m *Monitor) FullStatus(ctx context.Context) (Status, error) {
	s, err := m.StatusWithMailQueue(ctx)
	if err != nil {
		return s, err
	}

	s.UnlistedPush, err = m.unlistedPush(ctx)
	if err != nil {
		s.Error = err.Error()
	}

	s.SharedMailboxes, err = desk.Get(ctx, m.Store, m.Store.Actor(), m.sharedMailboxes)
	if err != nil {
		s.Error = err.Error()
	}

	s.Orphaned, err = m.orphanedAccounts(ctx)
	if err != nil {
		s.Error = err.Error()
	}

	all, err := desk.Get(ctx, m.Store, m.Store.Actor(), desk.Reader.UnclosedTickets)
	if err != nil {
		s.Error = err.Error()
	}
	for _, x := range all {
		remedy := fmt.Sprintf(" To close them automatically, run: refdesk dept set %s --close-after %d",
			x.Department, desk.DefaultCloseAfter)
		s.Unclosed = append(s.Unclosed, UnclosedTickets{x.Department, x.Count, wording.UnclosedTickets(x) + remedy})
	}
	return s, nil
}
