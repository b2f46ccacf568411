// SPDX-License-Identifier: Apache-2.0

package desk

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
