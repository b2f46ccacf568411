// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"bytes"
	"slices"
	"strings"
)

// The values of [Error.Field] that say why a department cannot be archived or deleted. Their code
// is Conflict.
const (
	DepartmentIsDefault   = "department_default"
	DepartmentIsLast      = "department_last" // its library has no other active department
	DepartmentHasOpenWork = "department_open_work"
	DepartmentHasHistory  = "department_history"
	DepartmentHasStaff    = "department_staff"
	DepartmentHelpsOthers = "department_helps" // another one lists it in AnsweredBy or Fallbacks
	DepartmentInLibrary   = "department_library"
	DepartmentHasMailbox  = "department_mailbox"
	DepartmentHasWebhook  = "department_webhook"
	DepartmentHasAPIKey   = "department_api_key"
)

// FieldArchived is the [Error.Field] for an operation that needs an active department.
const FieldArchived = "archived"

// ArchiveDepartment archives or unarchives a department. An archived department is always closed,
// and new questions for it go to its successor (see intakeDepartment). Its history, staff and
// retention period are unchanged.
type ArchiveDepartment struct {
	ID       string
	Archived bool
}

func (x *ArchiveDepartment) apply(s *state) (Result, error) {
	d := get[Department](s, departmentKey(x.ID))
	switch {
	case d == nil:
		return Result{}, refuseField(NotFound, FieldDepartment)
	case d.Archived == x.Archived:
		return Result{}, nil
	case !x.Archived: // unarchiving has no preconditions
	case d.Default:
		return Result{}, refuseField(Conflict, DepartmentIsDefault)
	case successorOf(s.tx, d.ID) == d.ID && takesQuestions(s.tx, d.ID):
		return Result{}, refuseField(Conflict, DepartmentIsLast)
	case hasOpenWork(s.tx, d.ID):
		return Result{}, refuseField(Conflict, DepartmentHasOpenWork)
	}

	d.Archived = x.Archived
	put(s, d)
	s.updateDutyOf(d.ID)

	s.auditChange("department " + d.ID)
	return s.emitDepartment(d), nil
}

// hasOpenWork reports whether a department has unfinished chats or tickets.
func hasOpenWork(src ReadTx, id string) bool {
	for _, list := range []ChatState{Waiting, Claimed, Missed} {
		if scanFirst[Chat](src, chatsIn(list, id)) != nil {
			return true
		}
	}

	for _, chat := range scan[Chat](src, Range{Index: byToTag}) {
		if chat.Department == id && chat.FollowUp == WaitInWrapUp {
			return true
		}
	}

	for _, list := range unfinishedLists() {
		prefix := key("").word(string(list)).word(id)
		if scanFirst[Ticket](src, Range{Index: byTurn, Prefix: string(prefix)}) != nil {
			return true
		}
	}
	return false
}

func isArchived(src ReadTx, department string) bool {
	d := load[Department](src, departmentKey(department))
	return d != nil && d.Archived
}

// staysArchived reports whether a ticket belongs to an archived department, and only staff may move
// it. The successor's staff were never meant to read its messages and notes.
func (s *state) staysArchived(t *Ticket) bool {
	return isArchived(s.tx, t.Department)
}

// needsNewTicket reports whether a person's email opens a new ticket instead of reopening t.
func (s *state) needsNewTicket(t *Ticket) bool { return t.endedLongAgo(s.now) || s.staysArchived(t) }

// intakeDepartment returns the department that receives new questions addressed to id.
func intakeDepartment(src ReadTx, id string) string {
	if isArchived(src, id) {
		return successorOf(src, id)
	}
	return id
}

// IntakeDepartment returns the department that receives new questions addressed to id: id itself,
// unless it is archived.
func (r Reader) IntakeDepartment(id string) string { return intakeDepartment(r.src, id) }

// successorOf returns another active department of the same library, preferring the default one.
// If there is none it returns id, because questions must never move to another library.
func successorOf(src ReadTx, id string) string {
	var siblings []string
	if l := libraryOf(src, id); l != nil {
		siblings = l.Departments
	} else {
		siblings = departmentsOutside(src, scan[Library](src, Range{}))
	}

	successor := id
	for _, d := range scan[Department](src, Range{}) {
		eligible := d.ID != id && !d.Archived && slices.Contains(siblings, d.ID)
		if eligible && (d.Default || successor == id) {
			successor = d.ID
		}
	}
	return successor
}

// DeleteDepartment deletes an unused department, along with its hours, rota and room.
type DeleteDepartment struct{ ID string }

func (x *DeleteDepartment) apply(s *state) (Result, error) {
	d := get[Department](s, departmentKey(x.ID))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if use := departmentUse(s.tx, d); use != "" {
		return Result{}, refuseField(Conflict, use)
	}

	owned := Range{Prefix: string(d.key())}
	removeAll[Calendar](s, owned)
	removeAll[Rota](s, owned)
	removeAll[formerMember](s, owned)
	removeAll[RotaGrace](s, owned)
	removeAll[ShiftOffer](s, owned)
	removeAll[Room](s, owned)
	removeAll[Occupant](s, owned)
	removeAll[RoomMessage](s, owned)
	removeAll[waitHour](s, owned)
	removeAll[queueSubscription](s, owned)
	removeAll[queueDigest](s, owned)
	removeAll[Widget](s, owned)
	removeAll[widgetLogo](s, owned)
	s.putSetting(SpecialHoursSetting+d.ID, "")
	s.putSetting(FieldsSetting+d.ID, "")
	s.scheduleOutageEnd(d.ID, 0)
	s.scheduleStaffNoticeEnd(d.ID, 0)

	remove(s, d)
	s.auditChange("department " + d.ID)
	return s.emitDepartment(d), nil
}

// departmentUse returns the reason why d cannot be deleted, or "".
func departmentUse(src ReadTx, d *Department) string {
	id := d.ID
	helped := func(other *Department) bool {
		listed := slices.Contains(other.AnsweredBy, id) || slices.Contains(other.Fallbacks, "#"+id)
		return listed && other.ID != id
	}

	switch {
	case d.Default && len(scan[Department](src, Range{Limit: 2})) > 1:
		return DepartmentIsDefault
	case hasHistory(src, id):
		return DepartmentHasHistory
	case anyMention(src, id, func(p *Staff) bool { return slices.Contains(p.Departments, id) }):
		return DepartmentHasStaff
	case anyMention(src, id, helped):
		return DepartmentHelpsOthers
	case libraryOf(src, id) != nil, slices.Contains(strings.Fields(settingOf(src, GroupSetting)), id):
		return DepartmentInLibrary
	case anyMention(src, id, func(a *MailAccount) bool { return slices.Contains(a.Departments, id) }):
		return DepartmentHasMailbox
	case anyMention(src, id, func(w *Webhook) bool { return w.Department == id }):
		return DepartmentHasWebhook
	case anyMention(src, id, func(n *SMSNumber) bool { return n.Settings.Department == id }):
		return DepartmentHasSMS
	case anyMention(src, id, func(k *APIKey) bool { return slices.Contains(k.Departments, id) }):
		return DepartmentHasAPIKey
	}
	return ""
}

// hasHistory reports whether any conversation refers to a department. Events count too, because
// clients that catch up look up the departments that a chat has passed through.
func hasHistory(src ReadTx, id string) bool {
	passedThrough := func(e *Event) bool {
		transferred := e.Kind == ChatTransferred && e.Value == id
		return transferred || (e.Department == id && max(e.Chat, e.Ticket) != 0)
	}

	return anyMention(src, id, passedThrough) ||
		scanFirst[RecordedQuestion](src, Range{Index: byDepartment, Prefix: string(departmentKey(id))}) != nil ||
		anyMention(src, id, func(c *Chat) bool { return c.Department == id || c.With == id }) ||
		anyMention(src, id, func(t *Ticket) bool { return t.Department == id || t.With == id }) ||
		anyMention(src, id, func(t *PendingTicket) bool { return t.Department == id })
}

// anyMention reports whether any record of a table matches. It decodes only the records whose
// encoding contains word.
func anyMention[T any, P recordPointer[T]](src ReadTx, word string, match func(P) bool) bool {
	for _, data := range eachRow(src, P(new(T)).table(), Range{}) {
		if !bytes.Contains(data, []byte(word)) {
			continue
		}
		if rec := P(new(T)); decodeRecord(src, data, rec) && match(rec) {
			return true
		}
	}
	return false
}
