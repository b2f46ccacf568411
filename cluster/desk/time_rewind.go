// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"reflect"
	"slices"
	"time"
)

// timeShift maps the times written while the clock was ahead to the corrected clock.
type timeShift struct {
	first Time          // earlier times are left alone
	floor Time          // no time moves before this, which keeps the history in order
	by    time.Duration // negative
}

// rewind sets desk time back from from to s.now.
func (s *state) rewind(status *TimeStatus, from Time) {
	shift := timeShift{first: s.now + 1, by: s.now.Sub(from)}
	undone := status.jumpOver(s.now)
	if undone >= 0 {
		shift.first = status.Skipped[undone].To
		shift.floor = status.Skipped[undone].From
	} else {
		earlier := Range{Index: byTime, Desc: true, After: string(key("").num(uint64(shift.first)))}
		if e := scanFirst[Event](s.tx, earlier); e != nil {
			shift.floor = e.At
		}
	}

	for _, t := range recordTypes {
		switch t.zero.(type) {
		case *meta, *TimeStatus:
		case *AuditEntry: // a hash chain, which must never be rewritten
		case *ChatMessage, *TicketEntry: // too many to scan; they move with their chat or ticket
		default:
			s.shiftRecords(t.zero, "", shift)
		}
	}

	status.Skipped = slices.DeleteFunc(status.Skipped, func(i Interval) bool { return i.To > s.now })
	if undone < 0 || status.PausedBy.To > s.now {
		status.PausedUntil = 0
	}
	if undone >= 0 { // the clock may have been corrected only in part
		status.recordJump(Interval{From: shift.floor, To: shift.of(shift.first)})
	}

	s.meta.Last = s.now
	s.auditChange("clock set back by " + shift.by.Abs().Round(time.Second).String())
}

// shiftRecords shifts the times in the records that have zero's type and a key with the prefix.
func (s *state) shiftRecords(zero record, prefix key, shift timeShift) {
	type change struct {
		record     record
		old        []byte
		oldEntries []IndexEntry
	}
	var changes []change

	table := zero.table()
	for k, data := range eachRow(s.tx, table, Range{Prefix: string(prefix)}) {
		r, _ := reflect.TypeAssert[record](reflect.New(reflect.TypeOf(zero).Elem()))
		if !decodeRecord(s.tx, data, r) {
			return
		}
		if timer, ok := r.(*Timer); ok && timer.followsCalendar() {
			continue
		}

		entries := indexEntries(r)
		changed := shift.apply(reflect.ValueOf(r).Elem())
		if chat, ok := r.(*Chat); ok && chat.EndTime() == 0 {
			changed = true // it may have new messages
		}

		// A record whose key is a time, such as an hourly count, stays in its period.
		if changed && string(r.key()) == k {
			changes = append(changes, change{r, slices.Clone(data), entries})
		}
	}

	for _, c := range changes {
		k := string(c.record.key())
		s.overwrite(table, k, c.old, encode(nil, c.record), c.oldEntries, indexEntries(c.record))

		switch r := c.record.(type) {
		case *Chat:
			s.shiftRecords(&ChatMessage{}, chatKey(r.Number), shift)
		case *Ticket:
			s.shiftRecords(&TicketEntry{}, key("").num(r.Number), shift)
		}
	}
}

// followsCalendar reports whether a timer is set to a date rather than after a delay.
func (timer *Timer) followsCalendar() bool {
	return timer.Kind == TimerSnooze || timer.Kind == TimerRota || timer.Kind == TimerDuty || timer.Kind == TimerOutage || timer.Kind == TimerStaffNoticeEnd
}

func (m timeShift) of(t Time) Time {
	if t < m.first {
		return t
	}
	return max(m.floor, t.Add(m.by))
}

// apply shifts every Time within v, and reports whether it changed any. It skips the fields tagged
// `rewind:"keep"`, which hold dates that people chose and so do not depend on the clock.
func (m timeShift) apply(v reflect.Value) (changed bool) {
	t := v.Type()
	switch {
	case t == reflect.TypeFor[Time]():
		old := v.Int()
		v.SetInt(int64(m.of(Time(old))))
		return v.Int() != old
	case t.Kind() == reflect.Slice && t.Elem().Kind() != reflect.Uint8:
		for i := range v.Len() {
			changed = m.apply(v.Index(i)) || changed
		}
	case t.Kind() == reflect.Struct:
		for i := range t.NumField() {
			if v.Field(i).CanSet() && t.Field(i).Tag.Get("rewind") != "keep" {
				changed = m.apply(v.Field(i)) || changed
			}
		}
	}
	return changed
}
