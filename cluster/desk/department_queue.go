// SPDX-License-Identifier: Apache-2.0

package desk

import "unicode/utf8"

// The values of [Error.Field] for a department's queue and form settings.
const (
	FieldTicketsOnly = "tickets_only" // Invalid: it still has live chats; Offline: it takes none
	FieldTeamEmail   = "team_email"
	FieldFormTitle   = "form_title"
	FieldFormPrompt  = "form_prompt"
)

// maxPatronLabel is the longest Department.FormTitle, FormPrompt and PartnerLabel, in characters.
const maxPatronLabel = 100

func validPatronLabel(label string) bool {
	return checkShort(label, "", utf8.UTFMax*maxPatronLabel) == nil && utf8.RuneCountInString(label) <= maxPatronLabel
}

func (s *state) checkQueueSettings(d *Department) error {
	hasChats := func(state ChatState) bool { return scanFirst[Chat](s.tx, chatsIn(state, d.ID)) != nil }
	endsChat := d.TicketsOnly && !loadOr(s.tx, &Department{ID: d.ID}).TicketsOnly

	switch {
	case checkEmail(d.TeamEmail) != nil:
		return refuseField(Invalid, FieldTeamEmail)
	case !validPatronLabel(d.FormTitle):
		return refuseField(Invalid, FieldFormTitle)
	case !validPatronLabel(d.FormPrompt):
		return refuseField(Invalid, FieldFormPrompt)
	case endsChat && (hasChats(Waiting) || hasChats(Claimed)):
		return refuseField(Invalid, FieldTicketsOnly)
	}
	return nil
}

// ShownState returns State, or StateTickets for a department that has no chat to be closed.
func (v DepartmentView) ShownState() DepartmentState {
	if v.TicketsOnly && !v.Archived {
		return StateTickets
	}
	return v.State
}

// MaxResponseTargetHours is the maximum response target, in opening hours.
const MaxResponseTargetHours = 1000

// SetTicketPolicy sets a department's response target and whether its replies quote the question.
type SetTicketPolicy struct {
	Department          string
	ResponseTargetHours uint64 // as in Department
	NoQuote             bool   // as in Department
}

func (x *SetTicketPolicy) apply(s *state) (Result, error) {
	d := get[Department](s, departmentKey(x.Department))
	if d == nil {
		return Result{}, refuseField(NotFound, FieldDepartment)
	}
	if err := s.authorize(ManageDepartment, AccessObject{Departments: []string{d.ID}}); err != nil {
		return Result{}, err
	}
	if x.ResponseTargetHours > MaxResponseTargetHours {
		return Result{}, refuseField(Invalid, "answer_within")
	}

	d.ResponseTargetHours = x.ResponseTargetHours
	d.NoQuote = x.NoQuote
	put(s, d)
	return s.emitDepartment(d), nil
}
