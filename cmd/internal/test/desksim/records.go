// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Row identifies a stored record.
type Row struct {
	Table desk.Table
	Key   string
}

// write is a change to a row. A missing row has no data.
type write struct {
	row       Row
	old, data []byte
	drop, add []desk.IndexEntry
}

// recorder is a desk.Tx that notes its writes.
type recorder struct {
	*desktest.Memory
	writes []write
}

func (r *recorder) Put(t desk.Table, key string, data []byte, drop, add []desk.IndexEntry) {
	old, _ := r.Get(t, key)
	r.writes = append(r.writes, write{Row{t, key}, old, data, drop, add})
	r.Memory.Put(t, key, data, drop, add)
}

func (r *recorder) Delete(t desk.Table, key string, drop []desk.IndexEntry) {
	old, _ := r.Get(t, key)
	r.writes = append(r.writes, write{row: Row{t, key}, old: old, drop: drop})
	r.Memory.Delete(t, key, drop)
}

func (r *recorder) rollBack() {
	for _, w := range slices.Backward(r.writes) {
		if w.old == nil {
			r.Memory.Delete(w.row.Table, w.row.Key, w.add)
		} else {
			r.Memory.Put(w.row.Table, w.row.Key, w.old, w.add, w.drop)
		}
	}
}

// changedState reports whether anything but the counters and idempotency keys was written.
func (r *recorder) changedState() bool {
	return slices.ContainsFunc(r.writes, func(w write) bool { return w.row.Table != "meta" && w.row.Table != "key" })
}

func (r *recorder) finalValues() map[Row][]byte {
	values := map[Row][]byte{}
	for _, w := range r.writes {
		values[w.row] = w.data
	}
	return values
}

// mirror holds the desk's records in decoded form. They must not be modified.
type mirror struct {
	byRow  map[Row]*storedRecord
	byType map[reflect.Type][]*storedRecord // in order of creation
}

// storedRecord is a record and its origin, which identifies it even if shrinking changes its key.
type storedRecord struct {
	value   any
	step    int // the step that created it
	ordinal int // among that step's records of its type
}

// change is a record before and after a command. Either may be nil.
type change struct{ before, after any }

func newMirror() mirror {
	return mirror{byRow: map[Row]*storedRecord{}, byType: map[reflect.Type][]*storedRecord{}}
}

// update applies a command's writes to the mirror.
func (m mirror) update(writes []write, step int) (changes []change) {
	for i, w := range writes {
		if w.row.Table == "meta" || w.row.Table == "event" || w.row.Table == "audit" {
			continue // written all the time, and no generator needs them
		}
		if !slices.ContainsFunc(writes[i+1:], func(later write) bool { return later.row == w.row }) {
			changes = append(changes, m.store(w, step))
		}
	}
	return changes
}

func (m mirror) store(w write, step int) (c change) {
	record := m.byRow[w.row]
	if record != nil {
		c.before = record.value
	}

	if w.data == nil {
		kind := reflect.TypeOf(c.before)
		m.byType[kind] = slices.DeleteFunc(m.byType[kind], func(r *storedRecord) bool { return r == record })
		delete(m.byRow, w.row)
		return c
	}

	value, err := desk.Decode(w.row.Table, w.data)
	if err != nil {
		panic(err)
	}

	if record == nil {
		kind := reflect.TypeOf(value)
		record = &storedRecord{step: step}
		if all := m.byType[kind]; len(all) > 0 && all[len(all)-1].step == step {
			record.ordinal = all[len(all)-1].ordinal + 1
		}
		m.byType[kind] = append(m.byType[kind], record)
		m.byRow[w.row] = record
	}

	record.value = value
	c.after = value
	return c
}

// matching returns the stored records of type T that satisfy match (nil = all), oldest first.
func matching[T any](s *simulation, match func(*T) bool) (found []*T) {
	for _, r := range s.records.byType[reflect.TypeFor[*T]()] {
		if record := r.value.(*T); match == nil || match(record) {
			found = append(found, record)
		}
	}
	return found
}

// lookUp returns the oldest record that satisfies match, or an empty one.
func lookUp[T any](s *simulation, match func(*T) bool) *T {
	for _, r := range s.records.byType[reflect.TypeFor[*T]()] {
		if record := r.value.(*T); match(record) {
			return record
		}
	}
	return new(T)
}

// recentSteps is how much older than the newest candidate a picked record usually is, at most.
const recentSteps = 40

// pick returns a stored record that satisfies match. It prefers recent ones, so that one chat or
// ticket sees a long sequence of commands. If there is none, it sets s.noTarget and returns the zero
// value.
//
// It uses rendezvous hashing, so a step picks the same record after shrinking has removed others.
func pick[T any](s *simulation, match func(*T) bool) T {
	if s.untidy && s.chance(5) {
		match = nil
	}
	salt := s.rand.Uint64()
	spread := oneOf[float64](s, recentSteps, recentSteps, 1e6)

	var best *T
	var bestScore float64
	for _, r := range s.records.byType[reflect.TypeFor[*T]()] {
		record := r.value.(*T)
		if match != nil && !match(record) {
			continue
		}

		hash := rand.NewPCG(salt, uint64(r.step)<<16|uint64(r.ordinal)).Uint64()
		score := float64(r.step) + spread*float64(hash)/math.MaxUint64
		if score >= bestScore {
			best = record
			bestScore = score
		}
	}

	if best == nil {
		s.noTarget = true
		return *new(T)
	}
	return *best
}

func pickAny[T any](s *simulation) T { return pick[T](s, nil) }

// optional is like pick, for a record that the command can do without.
func optional[T any](s *simulation, match func(*T) bool) T {
	noTarget := s.noTarget
	record := pick(s, match)
	s.noTarget = noTarget
	return record
}

func (s *simulation) storedTicket(number uint64) *desk.Ticket {
	return lookUp(s, func(t *desk.Ticket) bool { return t.Number == number })
}

func (s *simulation) storedChat(number uint64) *desk.Chat {
	return lookUp(s, func(c *desk.Chat) bool { return c.Number == number })
}

func (s *simulation) storedEntry(ref desk.EntryRef) *desk.TicketEntry {
	return lookUp(s, func(e *desk.TicketEntry) bool { return e.Ticket == ref.Ticket && e.N == ref.Entry })
}

func (s *simulation) storedMail(id uint64) *desk.MailOut {
	return lookUp(s, func(m *desk.MailOut) bool { return m.ID == id })
}

func (s *simulation) storedStaff(account string) *desk.Staff {
	return lookUp(s, func(p *desk.Staff) bool { return p.Account == account })
}

func (s *simulation) storedDepartment(id string) *desk.Department {
	return lookUp(s, func(d *desk.Department) bool { return d.ID == id })
}

func (s *simulation) ticketOfChat(chat uint64) *desk.Ticket {
	return lookUp(s, func(t *desk.Ticket) bool { return t.Chat == chat })
}

// thread returns the ticket whose page shows a ticket or forward.
func (s *simulation) thread(number uint64) *desk.Ticket {
	t := s.storedTicket(number)
	if next := cmp.Or(t.Parent, t.Merged); next != 0 {
		return s.thread(next)
	}
	return t
}

func entryRef(ticket, entry uint64) desk.EntryRef { return desk.EntryRef{Ticket: ticket, Entry: entry} }
