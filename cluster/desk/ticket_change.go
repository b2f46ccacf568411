// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
)

// AssignTicket assigns a ticket to a staff member, a department, or both. If both are empty, it
// unassigns the ticket. A ticket can leave its library only for a partner, and still belongs to its
// library unless a lead sets Move.
type AssignTicket struct {
	Ticket     uint64
	To         string // account
	Department string
	Why        string // added as a note for the new assignee
	Move       bool   `since:"5"` // give it to Department's library; the former library loses access

	// Undo makes this the reversal of an earlier change, which also restores Ticket.KeptFor. Only releases
	// up to 0.17.0 propose that; see UndoTicketChange.
	Undo    bool   `since:"17"`
	KeptFor string `since:"17"`
}

func (x *AssignTicket) apply(s *state) (Result, error) {
	if err := checkBody(x.Why, FieldWhy, true); err != nil {
		return Result{}, err
	}

	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	to, keptFor := x.restoredOwner(s, t)
	if err := s.checkAssigneeRole(to); err != nil {
		return Result{}, err
	}

	if x.Department != "" && get[Department](s, departmentKey(x.Department)) == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if err := s.checkTransferTarget(t.Department, to, x.Department); err != nil {
		return Result{}, err
	}

	if s.lockedOut(to, t) {
		return Result{}, refuseField(NotAllowed, FieldUrgentAssignee)
	}

	if x.Move {
		if err := s.moveTicket(t, x.Department); err != nil {
			return Result{}, err
		}
		t.LastChange = undoPoint{} // only a lead may move it back
	} else {
		s.beginChange(t, true)
	}

	var result Result
	if x.Why != "" {
		result = s.addEntry(t, TicketEntry{Kind: EntryNote, From: FromStaff, By: s.staffActor(), Text: x.Why})
	}
	if x.Undo {
		return result.and(s.undoAssignment(t, to, x.Department, keptFor)), nil
	}
	return result.and(s.assignByStaff(t, to, x.Department)), nil
}

// moveTicket gives a ticket, and those merged into it, to another library. The caller must then
// assign it there, which notifies both libraries.
func (s *state) moveTicket(t *Ticket, to string) error {
	isLead := s.authorize(ManageDepartment, AccessObject{Departments: []string{t.Department}}) == nil
	switch {
	case !isLead || (t.Chat != 0 && s.urgent(t.Chat) != nil):
		return refuseField(NotAllowed, FieldMove)
	case to == "" || !s.leavesLibrary(t.Department, to):
		return refuseField(Invalid, FieldMove)
	}

	s.audit(AuditEntry{By: s.staffActor(), What: AuditChanged, Of: "library of ticket", Ref: t.Number})
	from := t.Department
	s.setDepartment(t, to) // before the parts are loaded, because it may change them
	for _, part := range s.withMerged(t) {
		s.setDepartment(part, to)
		part.With = ""
		put(s, part)
	}

	t.With = from
	return nil
}

// assign assigns a ticket, and notifies both the previous and the new assignee and department.
func (s *state) assign(t *Ticket, to, department string) Result {
	return s.reassign(t, to, department, 0)
}

// reassign is like assign, with a reason (TicketCovered or TicketReturned) for Event.N.
func (s *state) reassign(t *Ticket, to, department string, reason uint64) Result {
	e := Event{Kind: TicketAssigned, Staff: s.staffActor(), To: to, N: reason}
	if t.Assignee != "" {
		e.Audience.Staff = append(e.Audience.Staff, t.Assignee)
	}

	if queue := t.Queue(); department != "" && department != queue {
		if d := get[Department](s, departmentKey(queue)); d != nil {
			e.Audience.Departments = d.AnsweringDepartments()
		}

		e.Value = queue
		if s.leavesLibrary(t.Department, department) {
			t.With = department
		} else {
			s.setDepartment(t, department)
			t.With = ""
		}
	} else if p := get[Staff](s, staffKey(to)); p != nil && !slices.Contains(p.Departments, t.With) {
		t.With = ""
	}

	previous := t.Assignee
	t.Assignee = to
	t.CarriedOwner = t.CarriedOwner.afterAssignment(t, reason)
	t.Updated = s.now
	put(s, t)
	if to != previous && reason != TicketReturned {
		s.notifyAssignee(t, StaffAssigned, 0)
	}
	return s.emitTicket(t, e)
}

// unassign unassigns an account's tickets, except those on the closed list.
func (s *state) unassign(account string) (result Result) {
	for _, list := range []TicketState{TicketNew, TicketOpen, TicketPending, ListSnoozed, ListSpam} {
		assigned := Range{Index: byAssignee, Prefix: string(key("").word(account).word(string(list)))}
		for _, t := range find[Ticket](s, assigned) {
			result = s.assign(t, "", "")
		}
	}
	return result
}

// SetTicketState sets a ticket's state. TicketNew and TicketOpen keep it with staff even if no one
// is waiting.
//
// TicketPending and TicketClosed fail with Conflict while an email is held (Field "held")
// or, unless NoAnswer is set, a participant is waiting for a reply (Field "unanswered").
// Any change fails with NewerMessage if the ticket has entries that the actor hasn't seen.
type SetTicketState struct {
	Ticket   uint64
	State    TicketState
	NoAnswer bool   `since:"4"` // no reply is needed: end all waits
	Seen     uint64 `since:"4"` // seq up to which the actor has seen the ticket; 0 = unknown

	ResumeCheck bool `since:"9"` // with TicketPending: this undoes the change that ended an AnswerCheck
}

func (x *SetTicketState) apply(s *state) (Result, error) {
	if !slices.Contains(ticketStates(), x.State) {
		return Result{}, refuseField(Invalid, FieldState)
	}

	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	opens := x.State == TicketNew || x.State == TicketOpen
	onlyUnsnoozes := t.State == x.State && opens && t.SnoozedUntil != 0
	if onlyUnsnoozes {
		return (&SnoozeTicket{Ticket: t.Number, Seen: x.Seen}).apply(s)
	}
	if t.State == x.State {
		return Result{Ticket: t.Number}, nil
	}
	if err := s.checkSeen(t, x.Seen); err != nil {
		return Result{}, err
	}

	s.beginChange(t, false)
	var result Result
	if opens {
		if !s.hasWaits(t) { // otherwise a later message has reopened it
			s.undoNoAnswer(t, 0)
		}
		s.setAnswered(t, x.State == TicketOpen)
		s.awaitSilentTeams(t) // closing it may have been a mistake
	} else {
		waits := s.hasWaits(t)
		switch {
		case s.hasHeldMail(t):
			return Result{}, refuseField(Conflict, FieldHeld)
		case waits && !x.NoAnswer:
			return Result{}, refuseField(Conflict, FieldUnanswered)
		case waits:
			result = s.addSystemEntry(t, noAnswer, "", 0)
		}

		t.markAnswered()
		s.endReasons(t.Number, everyReason)
	}

	s.setRestingState(t, x.State)
	if opens { // only TicketOpen counts as waiting for staff; see setAnswered
		t.LeftAs = TicketOpen
	}
	if x.ResumeCheck && x.State == TicketPending && t.Check.At != 0 {
		t.LeftAt = t.Check.LeftAt
	}

	s.endSnooze(t)
	s.unmarkSpam(t)
	result = result.and(s.updateState(t))
	result.Ticket = t.Number
	return result, nil
}

// undoNoAnswer resumes the waits that "no answer needed" ended, if that was chosen after the event with
// a sequence number. The caller calls updateState.
func (s *state) undoNoAnswer(t *Ticket, after uint64) {
	e := get[TicketEntry](s, entryKey(t.Number, t.NoAnswer))
	if e == nil || t.NoAnswer == 0 || e.Seq < after {
		return
	}

	s.resumeWaits(e, nil)
	e.What = noAnswerUndone
	put(s, e)
	t.NoAnswer = 0
}

// setAnswered sets whether a ticket that waits for staff is TicketOpen (true) or TicketNew.
func (s *state) setAnswered(t *Ticket, answered bool) {
	if answered {
		t.AnsweredAt = cmp.Or(t.AnsweredAt, s.now)
		return
	}
	for _, part := range s.withMerged(t) {
		part.AnsweredAt = 0
		put(s, part)
	}
}

// TagTicket adds and removes tags. If the department has a tag list, only those tags can be added.
type TagTicket struct {
	Ticket uint64
	Tags   []string
	Untag  []string
}

func (x *TagTicket) apply(s *state) (Result, error) {
	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	d := get[Department](s, departmentKey(t.Department))
	for _, tag := range x.Untag {
		if !d.carriesTag(t.Tags, tag) {
			return Result{}, refuseField(NotFound, FieldTag)
		}
		t.Tags = d.withoutTag(t.Tags, tag)
		t.Untagged = tagChecksum(d.CurrentTag(tag))
	}

	if err := s.addTags(t, d, x.Tags); err != nil {
		return Result{}, err
	}
	return s.saveTicket(t, ValueTags, ""), nil
}

// addTags adds tags, which d must allow unless it is nil. The caller stores the ticket.
func (s *state) addTags(t *Ticket, d *Department, tags []string) error {
	for _, tag := range tags {
		returns := t.Untagged == tagChecksum(d.CurrentTag(tag)) && isPlainText(tag, 64)
		if !d.allowsTag(tag) && !returns {
			return refuseField(Invalid, FieldTag)
		}
		if !d.repeatsTag(t.Tags, tag) {
			t.Tags = append(t.Tags, d.CurrentTag(tag))
		}
	}

	if len(t.Tags) > MaxTags {
		return refuseField(Busy, FieldTag)
	}
	return nil
}

// SetTicketSubject changes the subject of a ticket.
type SetTicketSubject struct {
	Ticket  uint64
	Subject string
}

func (x *SetTicketSubject) apply(s *state) (Result, error) {
	if !isPlainText(x.Subject, maxSubject) {
		return Result{}, refuseField(Invalid, FieldSubject)
	}

	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	t.Subject = s.maskNewSubject(x.Subject)
	return s.saveTicket(t, ValueSubject, ""), nil
}

// maskNewSubject masks card numbers in a subject that staff give to an existing or pending ticket.
func (s *state) maskNewSubject(subject string) string {
	subject, _ = s.maskLiveCards(subject)
	return subject
}

// FieldOwnAddress is the Error.Field for a patron or recipient whose email would come back to the desk.
const FieldOwnAddress = "own_address"

// SetTicketRequester corrects a ticket's requester and Cc list. An empty Name or Email is left
// unchanged. Unsent replies to the old address fail, and the result's Value is then ResultMailCancelled.
// Use ResendEntry to resend emails that failed. Unsent copies to a removed Cc address are cancelled.
type SetTicketRequester struct {
	Ticket      uint64
	Name, Email string
	AddCc       []string
	RemoveCc    []string

	// Accept applies an AddressProposal, and ignores the name and the Cc list. It fails with Conflict
	// (Field "proposal") unless Ticket, Email and Resend still match the proposal.
	Accept bool     `since:"10"`
	Resend []uint64 `since:"10"` // entry numbers of AddressProposal.Replies

	// RemoveEmail removes the requester's address, also from the ticket's chat. Email must be empty.
	RemoveEmail bool `since:"18"`
}

func (x *SetTicketRequester) apply(s *state) (Result, error) {
	if err := firstError(checkShort(x.Name, FieldName, 200), checkEmail(x.Email), checkCc(x.AddCc)); err != nil {
		return Result{}, err
	}

	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	if err := t.checkNewAddresses(append([]string{x.Email}, x.AddCc...)...); err != nil {
		return Result{}, err
	}

	if x.RemoveEmail && (x.Email != "" || t.Parent != 0) {
		return Result{}, refuseField(Invalid, FieldEmail)
	}
	if x.Accept {
		return x.acceptProposal(s, t)
	}

	formerCc := t.Cc
	t.Cc = slices.DeleteFunc(slices.Clone(t.Cc), func(a string) bool { return containsAddress(x.RemoveCc, a) })
	for _, address := range x.AddCc {
		if !containsAddress(t.Cc, address) {
			t.addCc([]string{address})
		}
	}

	dropped := func(a string) bool { return !sameAddress(a, t.Email) && !containsAddress(t.Cc, a) }
	if slices.ContainsFunc(x.AddCc, dropped) {
		return Result{}, refuseField(Busy, FieldCc)
	}

	old := t.Email
	email := cmp.Or(x.Email, old)
	if x.RemoveEmail {
		email = ""
	}

	result := s.setRequester(t, cmp.Or(x.Name, t.Name), email)
	s.followTicketAddress(t, old)

	ccCancelled := s.cancelRemovedCc(t, formerCc)
	result = result.and(s.cancelMailTo(t, old))
	if x.RemoveEmail {
		s.deselectAllCc(t)
	}
	if ccCancelled {
		result.Seq = s.meta.Seq
		result.Value = cmp.Or(result.Value, ResultCcCancelled)
	}
	return result, nil
}

// setRequester changes the requester's name and address. A new address is unverified.
func (s *state) setRequester(t *Ticket, name, email string) Result {
	if t.Email != "" && !sameAddress(t.Email, email) {
		s.recordAudience(t)
	}
	if !sameAddress(t.Email, email) {
		t.Verified = false
		t.Cc = withoutAddress(t.Cc, email)
		t.Listed = withoutAddress(t.Listed, t.Email) // otherwise resendTo would keep the old address
	}
	s.correctMerged(t, t.Email, email)

	before := *t
	t.Name = name
	t.Email = email
	s.recordRequester(t, before.Name, before.Email)
	return s.saveTicket(t, ValueRequester, "")
}

// MarkTicketRead marks a ticket as read for the actor only.
type MarkTicketRead struct {
	Ticket uint64
	Seen   uint64   `since:"4"` // as SetTicketState.Seen; 0 = all of it
	Named  []string `since:"5"` // recipients shown to the actor for their draft; empty = unchanged
	Draft  uint64   `since:"8"` // the Draft.Version whose files and choices were shown with them
}

func (x *MarkTicketRead) apply(s *state) (Result, error) {
	t, err := s.ticketOrErased(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	s.confirmDraft(t, x.Named, x.Draft)
	return s.markRead(t, cmp.Or(x.Seen, s.meta.Seq)), nil
}

// markRead records how much of a ticket the actor has seen, and notifies their other sessions.
func (s *state) markRead(t *Ticket, seen uint64) Result {
	me := s.staffActor()
	if d := get[Draft](s, draftKey(me, t.Number)); d != nil && d.Seen < seen {
		d.Seen = seen
		put(s, d)
	}
	if me == "" || t.UnreadFor(me) == 0 {
		return Result{Ticket: t.Number}
	}

	t.markRead(me)
	put(s, t)
	result := s.emitTo(me, Event{
		Kind:       TicketChanged,
		Ticket:     t.Number,
		Department: t.Department,
		Staff:      me,
		Value:      ValueSeen,
	})

	result.Ticket = t.Number
	return result
}

// TicketHandover names a ticket's new assignee when its current one signs out.
type TicketHandover struct {
	Ticket uint64
	To     string // account; "" = unassigned
}

// handOverTickets reassigns the actor's tickets. It skips those that are no longer theirs.
func (s *state) handOverTickets(tickets []TicketHandover) (result Result, err error) {
	for _, x := range tickets {
		t := get[Ticket](s, ticketKey(x.Ticket))
		if t == nil || t.Assignee != s.staffActor() {
			continue
		}

		more, err := (&AssignTicket{Ticket: t.Number, To: x.To}).apply(s)
		if err != nil {
			return Result{}, &Error{Code: NotFound, Field: FieldTicket, Staff: x.To, Chat: t.Number}
		}
		result = result.and(more)
	}
	return result, nil
}
