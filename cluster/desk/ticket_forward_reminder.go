// SPDX-License-Identifier: Apache-2.0

package desk

import "fmt"

// ValueTeamSilent is the Value of the TicketChanged event of ReportSilentTeam. Ref is the forward.
const ValueTeamSilent = "team-silent"

// TicketPath returns the path of a ticket's staff page, at one of its forwards unless that is 0.
func TicketPath(ticket, forward uint64) string {
	if forward == 0 {
		return fmt.Sprintf("/tickets/%d", ticket)
	}
	return fmt.Sprintf("/tickets/%d#forward-%d", ticket, forward)
}

func (r OpenReason) awaitsTeam() bool { return r.Kind == ReasonAwaitsTeam }

// AwaitedSince returns when staff last began to wait for the answer to a forward, or 0 if they do not.
func (t *Ticket) AwaitedSince() (since Time) {
	for _, r := range t.OpenFor {
		if r.awaitsTeam() {
			since = max(since, r.Since)
		}
	}
	return since
}

// mayRemindOf reports whether a forward of host has a wait that ReportSilentTeam has yet to report.
func mayRemindOf(host, forward *Ticket) bool {
	return host.needsStaff() && !host.Erased() && !forward.Masked() && forward.AwaitedSince() > forward.RemindedAt
}

// WatchedForwards lists the unanswered forwards of new and open tickets that staff have not been reminded
// of. Each has its host's department. Nodes only.
func (r Reader) WatchedForwards() (forwards []*Ticket) {
	if !r.require(NodeOperations) {
		return nil
	}

	for _, list := range []TicketState{TicketNew, TicketOpen} {
		for host := range each[Ticket](r.src, Range{Index: byTurn, Prefix: string(key("").word(string(list)))}) {
			for _, forward := range forwardsOf(r.src, withMerged(r.src, host)...) {
				if mayRemindOf(host, forward) {
					forward.followHost(r.src)
					forwards = append(forwards, forward)
				}
			}
		}
	}
	return forwards
}

// ReportSilentTeam reminds a ticket's assignee, or else its queue, of an unanswered forward, once for each
// wait. The leader proposes it, like ReportOverdue. It does nothing if the wait has changed meanwhile.
type ReportSilentTeam struct {
	Forward uint64
	Since   Time // its AwaitedSince
}

func (x *ReportSilentTeam) apply(s *state) (Result, error) {
	forward := s.loadTicket(x.Forward)
	host := s.hostTicket(x.Forward)
	if forward == nil || !mayRemindOf(host, forward) || forward.AwaitedSince() != x.Since {
		return Result{}, nil
	}

	forward.RemindedAt = s.now
	put(s, forward)

	e := Event{Kind: TicketChanged, Value: ValueTeamSilent, Ref: forward.Number}
	switch {
	case host.Assignee == "":
		for _, p := range membersOf(s.tx, host.Queue()) { // by name, so that it waits for those who are offline
			e.Audience.Staff = append(e.Audience.Staff, p.Account)
		}
		for _, to := range queueRecipients(s.tx, host.Queue()) {
			s.addItemToDigest(to, host, digestItem{Reason: QueueTeamSilent, Forward: forward.Number})
		}
	case s.answersByEmail(host.Assignee):
		s.notifyAssignee(forward, StaffTeamSilent, 0)
	default:
		s.addItemToDigest(QueueRecipient{Account: host.Assignee}, host, digestItem{Reason: QueueOwnTeamSilent, Forward: forward.Number})
	}
	return s.emitTicket(host, e), nil
}
