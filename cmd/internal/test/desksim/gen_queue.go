// SPDX-License-Identifier: Apache-2.0

package desksim

import "refdesk/cluster/desk"

func (s *simulation) sendDigest() desk.Command {
	due := s.reader().DigestsDue(s.now, 1)
	if len(due) == 0 {
		return nil
	}

	digest := &desk.SendDigest{To: due[0].To, Version: due[0].Version, Mail: *s.notice(due[0].Address)}
	for _, t := range due[0].Tickets {
		digest.Tickets = append(digest.Tickets, t.Number)
	}
	return digest
}

func (s *simulation) queueGenerators() []generator {
	return []generator{
		{2, byStaff, func() desk.Command {
			return &desk.SetQueueSubscriptions{Account: s.account, Departments: oneOf(s, nil, departments[:1], departments[:2])}
		}},
		{2, byNode, func() desk.Command {
			t := pick(s, func(t *desk.Ticket) bool { return t.Assignee == "" })
			return &desk.ReportOverdue{Ticket: t.Number, Department: t.Queue(), Since: t.Since()}
		}},
		{3, byNode, func() desk.Command {
			forward := pick(s, func(t *desk.Ticket) bool { return t.AwaitedSince() != 0 })
			return &desk.ReportSilentTeam{Forward: forward.Number, Since: forward.AwaitedSince()}
		}},
		{4, byNode, s.sendDigest},
	}
}
