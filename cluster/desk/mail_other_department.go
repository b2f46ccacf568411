// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// An email to several departments is in one ticket, so that the patron gets one answer. The ticket names
// the other departments, and their queues are notified.

// SentToOtherDepartment is the What of a system entry about an email that made no ticket in a department to
// which it was sent. Its Text is that department's ID.
const SentToOtherDepartment = "copy"

// OtherDepartmentText describes a SentToOtherDepartment entry.
func (r Reader) OtherDepartmentText(e *TicketEntry) string {
	name := cmp.Or(loadOr(r.src, &Department{ID: e.Text}).Name, e.Text, "another department")
	return "This email was also sent to " + name + ", but made no ticket there."
}

// bypassBlock returns x or, if its department has blocked the sender, a copy for the first of x.Addressees
// that has not. A shared mailbox gets the email only once, so it must not be filed as spam for them all.
func (s *state) bypassBlock(x *IngestMail) *IngestMail {
	accepts := func(department string) bool {
		return get[Department](s, departmentKey(department)) != nil && s.blockOf(x, intakeDepartment(s.tx, department)) == nil
	}

	i := slices.IndexFunc(x.Addressees, accepts)
	if i < 0 || accepts(x.Department) {
		return x
	}

	redirected := *x
	redirected.Department = x.Addressees[i]
	return &redirected
}

// recordOtherDepartment records that x, which is filed at filed, was also sent to a department, and
// notifies that department.
func (s *state) recordOtherDepartment(x *IngestMail, filed Result, department string) {
	t := s.loadTicket(filed.Ticket)
	if slices.Contains(s.otherDepartmentsSince(t, filed.Entry), department) { // through another copy
		return
	}
	s.addSystemEntry(t, SentToOtherDepartment, department, 0)

	asked := intakeDepartment(s.tx, department)
	held := loadOr(s.tx, &TicketEntry{Ticket: t.Number, N: filed.Entry}).Held != NotHeld
	spam := x.MarkedAsSpam || s.blockOf(x, asked) != nil
	if held || spam || s.queuePolicy != queueNotify {
		return
	}

	for _, to := range queueRecipients(s.tx, asked) {
		s.addItemToDigest(to, t, digestItem{Reason: QueueElsewhere, Asked: asked, Entry: filed.Entry})
	}
}

// recordAddressees calls recordOtherDepartment for each of x.Addressees whose email does not go to the
// ticket's department.
func (s *state) recordAddressees(x *IngestMail, filed Result) {
	if len(x.Addressees) == 0 || filed.Value == ResultSpam || filed.Value == ResultNote {
		return
	}

	t := s.resolveTicket(filed.Ticket)
	if t == nil || t.Parent != 0 {
		return
	}

	past := s.departmentsOfThread(t) // a patron keeps writing to those after the ticket has moved
	for _, department := range x.Addressees {
		exists := get[Department](s, departmentKey(department)) != nil
		if exists && !slices.Contains(past, department) && !slices.Contains(past, intakeDepartment(s.tx, department)) {
			s.recordOtherDepartment(x, filed, department)
		}
	}
}

// otherDepartmentsSince lists the departments of the SentToOtherDepartment entries after entry n of t.
func (s *state) otherDepartmentsSince(t *Ticket, n uint64) (departments []string) {
	for _, e := range find[TicketEntry](s, Range{Prefix: string(t.key()), After: string(entryKey(t.Number, n))}) {
		if e.What == SentToOtherDepartment {
			departments = append(departments, e.Text)
		}
	}
	return departments
}

// needsElsewhereNotice reports whether a QueueElsewhere notification about t, which may be nil, applies
// now. asked is the department to which the email was sent.
func (to QueueRecipient) needsElsewhereNotice(src ReadTx, t *Ticket, asked string) bool {
	if t == nil || t.Erased() || to.address(src) == "" {
		return false
	}

	holder := hostOf(src, mergeRoot(src, t.Number))
	if holder == nil || holder.Spam || holder.Queue() == asked || !inSameLibrary(src, holder.Department, asked) {
		return false
	}
	if ticketObject(src, t).Urgent || ticketObject(src, holder).Urgent {
		return false
	}

	if to.Team != "" {
		return to.Team == asked
	}
	who := subjectOf(src, StaffActor(to.Account, ""))
	queue := AccessObject{Departments: loadOr(src, &Department{ID: asked}).AnsweringDepartments()}
	return isSubscribed(src, asked, to.Account) && Can(who, ReadTicket, queue)
}

// inSameLibrary reports whether two departments are in one library, or both in none.
func inSameLibrary(src ReadTx, a, b string) bool {
	if l := libraryOf(src, a); l != nil {
		return slices.Contains(l.Departments, b)
	}
	return libraryOf(src, b) == nil
}

// elsewhereListing returns what a QueueElsewhere notification says about t. It has the subject of the
// email that was sent to the recipient's department, because the ticket's may come from another message.
func (to QueueRecipient) elsewhereListing(src ReadTx, t *Ticket, item digestItem) DigestTicket {
	listed := DigestTicket{
		Number:     t.Number,
		Department: item.Asked,
		Reason:     QueueElsewhere,
		Holder:     hostOf(src, mergeRoot(src, t.Number)).Queue(),
	}

	if e := loadOr(src, &TicketEntry{Ticket: t.Number, N: item.Entry}); to.Team == "" && !e.MayRepeat {
		listed.Subject = e.Subject
	}
	return listed
}
