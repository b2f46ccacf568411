// SPDX-License-Identifier: Apache-2.0

package desk

import "cmp"

// restoredOwner returns the assignee and the out-of-office owner that an undo gives a ticket. An owner
// who is back gets the ticket, and one who can no longer have it is dropped.
func (x *AssignTicket) restoredOwner(s *state, t *Ticket) (to, keptFor string) {
	if !x.Undo || !s.mayKeepTicket(x.KeptFor, t) || s.checkAssignee(x.KeptFor, t.Department) != nil {
		return x.To, ""
	}
	if _, away := s.outOfOfficeOf(x.KeptFor); !away {
		return x.KeptFor, ""
	}
	return x.To, x.KeptFor
}

// undoAssignment is like assignByStaff, but replaces the ticket's out-of-office owner with keptFor.
func (s *state) undoAssignment(t *Ticket, to, department, keptFor string) Result {
	staysWithOwner := keptFor == "" && to == cmp.Or(t.KeptFor, t.Assignee) && department == t.Queue()
	if staysWithOwner && t.SnoozedUntil != 0 { // a snoozed ticket needs no cover
		s.endCover(t)
		return Result{Ticket: t.Number}
	}

	t.KeptFor = ""
	result := s.assignByStaff(t, to, department)
	if keptFor == "" {
		return result
	}

	t.KeptFor = keptFor
	return result.and(s.updateState(t))
}

// RestoresCover reports whether the desk's feature level includes AssignTicket.Undo.
func (r Reader) RestoresCover() bool { return featureUndoRestores.enabledAt(FeatureLevel(r.src)) }
