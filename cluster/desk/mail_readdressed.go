// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
)

// A patron's reply or forward joins its ticket, whichever department it is addressed to. That
// department gets no ticket, so the ticket gets a SentToOtherDepartment entry.

// sentElsewhere reports whether a patron has forwarded one of t's emails to another department, or has
// readdressed a reply to one.
func (s *state) sentElsewhere(x *IngestMail, t *Ticket) bool {
	if x.Kind != MailHuman || t.Parent != 0 {
		return false
	}

	// PassedOn is also set for replies that have an attached email, or come through a form or a group.
	toReplyAddress := slices.ContainsFunc(x.Candidates, func(c MailCandidate) bool { return c.Kind == ByToken })
	relayed := authorAddress(x.From, x.Others) == ""
	if toReplyAddress || relayed || s.isInDepartment(t.Number, x.Department) {
		return false
	}

	if x.PassedOn {
		return !s.sharesAddress(x, []string{t.Department})
	}

	// An ordinary reply goes to the department that wrote, even if the ticket has moved since.
	past := s.departmentsOfThread(t)
	wasThere := slices.Contains(past, x.Department) || slices.Contains(past, intakeDepartment(s.tx, x.Department))
	return !wasThere && !s.sharesAddress(x, past)
}

// setDepartment moves a ticket to a department. The caller stores it.
func (s *state) setDepartment(t *Ticket, department string) {
	isNew := t.Department != department && !slices.Contains(t.FormerDepartments, t.Department)
	if isNew {
		t.FormerDepartments = append(slices.Clone(t.FormerDepartments), t.Department)
	}

	s.moveTicketTags(t, department)
	t.Department = department
}

// departmentsOfThread lists the departments that have or had t, or a ticket that was merged into it.
func (s *state) departmentsOfThread(t *Ticket) (all []string) {
	for _, part := range s.withMerged(t) {
		all = append(all, part.Department, part.Queue())
		all = append(all, s.formerDepartments(part)...)
	}

	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(id string) bool { return id == "" })
}

// formerDepartments lists the departments that t came from. Ticket.FormerDepartments lacks the moves
// before level 17, so it adds what other records show. The result may have duplicates and empty strings.
func (s *state) formerDepartments(t *Ticket) []string {
	former := append([]string{t.HandedOverFrom}, t.FormerDepartments...)
	if chat := get[Chat](s, chatKey(t.Chat)); chat != nil {
		former = append(former, chat.Department)
	}

	for _, e := range newestEntries(s.tx, t) {
		if e.What == MovedToDepartment {
			former = append(former, e.Target)
		}
	}
	return former
}

// sharesAddress reports whether x went to the address from which one of the departments sends. All email
// to that address is filed under one department, whichever of them the patron meant.
func (s *state) sharesAddress(x *IngestMail, departments []string) bool {
	accounts := find[MailAccount](s, Range{})
	senderOf := func(department string) *MailAccount {
		return departmentSender(accounts, mailScope(s.tx, department), department)
	}

	addressee := senderOf(x.Department)
	return slices.ContainsFunc(departments, func(department string) bool {
		a := senderOf(department)
		if a == nil {
			return false
		}

		// A server may allow only one sender. An account without departments files its email under the
		// default one, even if that has another account.
		address := cmp.Or(a.Address, loadOr(s.tx, &MailTestResult{Account: a.ID}).From)
		inItsMailbox := len(a.Departments) == 0 && a.IMAP != "" && strings.EqualFold(x.Mailbox, a.MailboxUser())
		return address != "" && (a == addressee || inItsMailbox)
	})
}
