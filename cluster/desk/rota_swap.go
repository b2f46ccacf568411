// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// DatedShift is one occurrence of a shift. From is in minutes after midnight, and Interval is the
// absolute time. Package rota computes them.
type DatedShift struct {
	Staff string `departure:"skip"`
	Day   Day
	From  uint16
	Interval
}

// ShiftOffer asks a colleague to take a shift. It lapses when the shift begins.
type ShiftOffer struct {
	Department string `departure:"own"`
	Give       DatedShift
	To         string     `departure:"skip"` // account
	Want       DatedShift // the colleague's shift in return; Staff "" = none
}

func (o *ShiftOffer) table() Table { return "shiftoffer" }
func (o *ShiftOffer) key() key     { return shiftOfferKey(o.Department, o.Give) }

func shiftOfferKey(department string, t DatedShift) key {
	return key("").word(department).word(t.Staff).num(uint64(t.Day)).num(uint64(t.From))
}

func (o *ShiftOffer) entries() []IndexEntry {
	return []IndexEntry{
		{byTime, string(key("").num(uint64(o.Give.Interval.From)))},
		{byAccount, string(key("").word(o.Give.Staff).num(uint64(o.Give.Interval.From)))},
		{byAccount, string(key("").word(o.To).num(uint64(o.Give.Interval.From)))},
	}
}

// OfferShift asks a colleague in the same department to take one of the actor's shifts, or to swap
// it for one of theirs. The shift stays the actor's until they accept. A new offer of the same
// shift replaces the earlier one.
type OfferShift struct{ Offer ShiftOffer }

func (x *OfferShift) apply(s *state) (Result, error) {
	o := x.Offer
	if s.env.Actor.Kind != StaffKind || o.Give.Staff != s.env.Actor.ID {
		return Result{}, refuse(NotAllowed)
	}

	p := get[Staff](s, staffKey(o.To))
	if !p.worksIn(o.Department, RoleTrainee) || o.To == o.Give.Staff {
		return Result{}, refuseField(NotFound, FieldTo)
	}
	if o.Want != (DatedShift{}) && o.Want.Staff != o.To {
		return Result{}, refuseField(Invalid, "want")
	}
	if _, err := s.rotaAfterSwap(&o); err != nil {
		return Result{}, err
	}

	if was := get[ShiftOffer](s, o.key()); was != nil && was.To != o.To {
		s.emitShift(was, ShiftAnswered, ValueWithdrawn)
	}

	put(s, &o)
	return s.emitShift(&o, ShiftOffered, ""), nil
}

// AnswerShiftOffer accepts or declines the offer of a shift, or withdraws the actor's own offer.
type AnswerShiftOffer struct {
	Department string
	Give       DatedShift
	Take       bool
}

func (x *AnswerShiftOffer) apply(s *state) (Result, error) {
	o := get[ShiftOffer](s, shiftOfferKey(x.Department, x.Give))
	me := s.env.Actor.ID
	switch {
	case s.env.Actor.Kind != StaffKind:
		return Result{}, refuse(NotAllowed)
	case o == nil || (me != o.To && (me != o.Give.Staff || x.Take)):
		return Result{}, refuseField(NotFound, FieldOffer)
	case !x.Take:
		remove(s, o)
		if me == o.To {
			return s.emitShift(o, ShiftAnswered, ValueDeclined), nil
		}
		return s.emitShift(o, ShiftAnswered, ValueWithdrawn), nil
	}

	r, err := s.rotaAfterSwap(o)
	if err != nil {
		return Result{}, err
	}

	remove(s, o)
	r.Version++
	r.By = me
	r.At = s.now
	put(s, r)

	if calendar := get[Calendar](s, departmentKey(o.Department)); calendar != nil {
		calendar.reassign(o.Give, o.To)
		calendar.reassign(o.Want, o.Give.Staff)
		s.putCalendar(calendar)
	}

	s.emit(Event{
		Kind:       RotaChanged,
		Department: o.Department,
		Staff:      me,
		Audience:   Audience{Departments: s.answeringDepartments(o.Department)},
	})

	result := s.emitShift(o, ShiftAnswered, ValueTaken)
	s.updateDutyOf(o.Department)
	return result, nil
}

// emitShift emits an event for both sides of an offer.
func (s *state) emitShift(o *ShiftOffer, kind EventKind, value string) Result {
	return s.emit(Event{
		Kind:       kind,
		Department: o.Department,
		Staff:      o.Give.Staff,
		To:         o.To,
		Value:      value,
		Ref:        uint64(o.Give.Interval.From),
		Audience:   Audience{Staff: unique([]string{o.Give.Staff, o.To})},
	})
}

// rotaAfterSwap returns the rota that results from accepting an offer. It fails if either shift is no
// longer on the rota or has begun, or if a staff member would have overlapping shifts.
func (s *state) rotaAfterSwap(o *ShiftOffer) (*Rota, error) {
	r := get[Rota](s, departmentKey(o.Department))
	calendar := get[Calendar](s, departmentKey(o.Department))
	if r == nil || calendar == nil {
		return nil, refuseField(NotFound, FieldShift)
	}

	moved := *calendar
	moved.Shifts = slices.Clone(calendar.Shifts)
	if grace := get[RotaGrace](s, departmentKey(o.Department)); grace != nil { // a grace period is not a real shift
		moved.Shifts = slices.DeleteFunc(moved.Shifts, func(shift ShiftInterval) bool {
			return shift.Interval == grace.Interval && slices.Contains(grace.Staff, shift.Staff)
		})
	}

	for _, m := range []struct {
		shift DatedShift
		to    string
	}{{o.Give, o.To}, {o.Want, o.Give.Staff}} {
		switch {
		case m.shift == DatedShift{}:
			continue
		case !get[Staff](s, staffKey(m.to)).worksIn(o.Department, RoleTrainee):
			return nil, refuseField(NotFound, FieldTo)
		case !r.reassign(m.shift, m.to) || !moved.reassign(m.shift, m.to):
			return nil, refuseField(NotFound, FieldShift)
		case m.shift.Interval.From <= s.now:
			return nil, refuseField(Ended, FieldShift)
		}
	}

	for _, t := range []DatedShift{o.Give, o.Want} {
		for _, account := range []string{o.To, o.Give.Staff} {
			if t != (DatedShift{}) && moved.overlaps(account, t.Interval) {
				return nil, &Error{Code: Conflict, Field: FieldTo, Staff: account}
			}
		}
	}

	if !r.WithinLimits() {
		return nil, refuseField(Busy, FieldShifts)
	}
	return r, nil
}

// reassign gives one occurrence of a shift to another account. It returns false if the shift isn't on
// the rota or has too many exceptions.
func (r *Rota) reassign(t DatedShift, to string) (ok bool) {
	i := slices.IndexFunc(r.Shifts, func(shift Shift) bool {
		return shift.Staff == t.Staff && shift.From == t.From && shift.On(t.Day)
	})
	if i < 0 || len(r.Shifts[i].Except) >= MaxShiftExceptions {
		return false
	}

	r.Shifts = slices.Clone(r.Shifts)
	shift := &r.Shifts[i]
	if shift.First == shift.Last && shift.First != 0 {
		shift.Staff = to
		return true
	}

	single := Shift{Staff: to, Location: shift.Location, Every: 1, First: t.Day, Last: t.Day, From: shift.From, To: shift.To}
	shift.Except = append(slices.Clone(shift.Except), t.Day)
	slices.Sort(shift.Except)
	r.Shifts = append(r.Shifts, single)
	return true
}

// reassign gives a shift in the calendar to another account, and reports whether it was found.
func (c *Calendar) reassign(t DatedShift, to string) (ok bool) {
	for i, shift := range c.Shifts {
		if shift.Staff == t.Staff && shift.Interval == t.Interval {
			c.Shifts[i].Staff = to
			return true
		}
	}
	return false
}

// overlaps reports whether more than one of the account's shifts intersects span.
func (c *Calendar) overlaps(account string, span Interval) bool {
	n := 0
	for _, shift := range c.Shifts {
		if shift.Staff == account && shift.From < span.To && shift.To > span.From {
			n++
		}
	}
	return n > 1
}

// ShiftOffers lists the offers to and by the actor, next shift first. It omits those that would give a
// shift to a colleague who no longer works for the department.
func (r Reader) ShiftOffers(now Time) []*ShiftOffer {
	if r.who.Kind != StaffKind {
		return nil
	}

	prefix := key("").word(r.who.ID)
	offers := scan[ShiftOffer](r.src, Range{
		Index:  byAccount,
		Prefix: string(prefix),
		After:  string(prefix.num(uint64(now))),
	})

	return slices.DeleteFunc(offers, func(o *ShiftOffer) bool {
		left := func(account string) bool {
			return !load[Staff](r.src, staffKey(account)).worksIn(o.Department, RoleTrainee)
		}
		return left(o.To) || (o.Want.Staff != "" && left(o.Give.Staff))
	})
}
