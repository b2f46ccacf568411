// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// MaxAPIPage is the largest page of chats or tickets that an API key can request.
const MaxAPIPage = 100

// keyCan is Can for an API key. Reads are decided by chatAccess and readsTicket instead, because
// they depend on more than an AccessObject holds.
func keyCan(k *APIKey, action Action, o AccessObject) bool {
	if action == RecordQuestions && len(o.Departments) > 0 {
		return k.Allows(ScopeCreateQuestions, o.Departments[0]) // the others only help to answer it
	}
	return action == ReadPublic
}

// chatAccess is Reader.access for an API key, which may be nil.
func (k *APIKey) chatAccess(src ReadTx, chat *Chat) (ok, lines bool) {
	ok = k.Allows(ScopeReadChats, chat.Department) && !chat.NoStore && !chat.Practice() &&
		load[UrgentChat](src, chat.key()) == nil
	return ok, ok && k.Has(ScopeReadText)
}

// readsTicket reports whether an API key, which may be nil, can read a ticket. It cannot if any
// part of the ticket came from an urgent chat.
func (k *APIKey) readsTicket(src ReadTx, t *Ticket) bool {
	t = hostOf(src, t)
	fromUrgentChat := func(number uint64) bool {
		part := t
		if number != t.Number {
			part = loadOr(src, &Ticket{Number: number})
		}
		return part.Chat != 0 && load[UrgentChat](src, chatKey(part.Chat)) != nil
	}
	return k.Allows(ScopeReadTickets, t.Department) && !slices.ContainsFunc(threadParts(src, t), fromUrgentChat)
}

// byOpened is an index of department, opening time and number.
const byOpened Index = "opened"

func openedKey(at Time, number uint64) string {
	return string(key("").num(uint64(max(at, 0))).num(number))
}

func openedEntry(department string, at Time, number uint64) IndexEntry {
	return IndexEntry{byOpened, string(departmentKey(department)) + openedKey(at, number)}
}

// OpenedFilter selects the chats or tickets of some departments that were opened in [From, To).
type OpenedFilter struct {
	Departments []string
	From, To    Time
}

// Matches reports whether a chat or ticket passes the filter.
func (f OpenedFilter) Matches(department string, opened Time) bool {
	return slices.Contains(f.Departments, department) && opened >= f.From && opened < f.To
}

// OpenedSearch requests a page of the chats or tickets that match a filter and a search query.
type OpenedSearch struct {
	OpenedFilter
	Text    string
	Tickets bool           // instead of chats
	Zone    *time.Location // for dates in Text
	Cursor  string
	Limit   int

	// A patron: filter prefers a whole name among all patrons whom the caller may see, even outside the page.
	OtherDepartments []string // readable, but not searched
	ReadsBothKinds   bool     // chats and tickets
}

// FieldCursor is the Error.Field for a malformed cursor.
const FieldCursor = "cursor"

// NewestChats returns up to limit readable chats, newest first. cursor is "" or the After of the
// previous page. The cost depends on the limit and on the number of departments, not of chats.
func (r Reader) NewestChats(f OpenedFilter, cursor string, limit int) (Page[*Chat], error) {
	return newestPage(r.src, f, cursor, limit, chatOpened, r.readable)
}

// NewestTickets is like NewestChats. It omits forwards, and tickets that were merged into others.
func (r Reader) NewestTickets(f OpenedFilter, cursor string, limit int) (Page[*Ticket], error) {
	return newestPage(r.src, f, cursor, limit, ticketOpened, r.canReadTicket)
}

func newestPage[T any, P recordPointer[T]](
	src ReadTx, f OpenedFilter, cursor string, limit int, timeAndNumber func(P) (Time, uint64), readable func(P) bool,
) (Page[P], error) {
	end := openedKey(f.To, 0)
	if cursor != "" && len(cursor) != len(end) {
		return Page[P]{}, refuseField(Invalid, FieldCursor)
	}

	tooOld := func(x P) bool {
		at, _ := timeAndNumber(x)
		return at < f.From
	}
	l := &listing[T, P]{
		sortKey: func(x P) string { return openedKey(timeAndNumber(x)) },
		keep:    func(x P) bool { return tooOld(x) || readable(x) }, // older records end the scan
	}
	for _, id := range f.Departments {
		l.ranges = append(l.ranges, Range{Index: byOpened, Prefix: string(departmentKey(id)), Desc: true})
	}

	rows, next := l.read(src, min(cmp.Or(cursor, end), end), false, limit+1)
	if i := slices.IndexFunc(rows, tooOld); i >= 0 {
		return Page[P]{Rows: rows[:i]}, nil
	}
	if len(rows) > limit {
		return Page[P]{Rows: rows[:limit], After: l.sortKey(rows[limit-1])}, nil
	}
	return Page[P]{Rows: rows, After: next}, nil
}
