// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"sort"
)

// OpenedChats lists the numbers of the chats that match a filter and that the actor may read. It
// omits practice chats, and other libraries' chats, which only those libraries may export. Start
// with after = 0 and continue with next, which is 0 at the end.
func (r Reader) OpenedChats(f StatsFilter, after uint64) (numbers []uint64, next uint64) {
	r.prepareFilter(&f)
	return openedNumbers(r.src, f, after, chatOpened, func(chat *Chat) bool {
		return !chat.Practice() && f.matches(chat.Department, chat.Tags) && r.readable(chat)
	})
}

// OpenedTickets is like OpenedChats for tickets. It omits tickets that were merged into others.
func (r Reader) OpenedTickets(f StatsFilter, after uint64) (numbers []uint64, next uint64) {
	r.prepareFilter(&f)
	return openedNumbers(r.src, f, after, ticketOpened, func(t *Ticket) bool {
		return t.Merged == 0 && t.Parent == 0 && f.matches(t.Department, t.Tags) && r.canReadTicket(t)
	})
}

// openedNumbers reads a page like openedAfter and returns the numbers of those records that keep accepts.
func openedNumbers[T any, P recordPointer[T]](
	src ReadTx, f StatsFilter, after uint64, timeAndNumber func(P) (Time, uint64), keep func(P) bool,
) (numbers []uint64, next uint64) {
	found, next := openedAfter(src, f, after, timeAndNumber)
	for _, x := range found {
		if keep(x) {
			_, n := timeAndNumber(x)
			numbers = append(numbers, n)
		}
	}
	return numbers, next
}

func chatOpened(chat *Chat) (Time, uint64)  { return chat.Opened, chat.Number }
func ticketOpened(t *Ticket) (Time, uint64) { return t.Opened, t.Number }

// numberRun is a range of chat and ticket numbers within which opening times ascend: either one import,
// or the numbers assigned between two imports.
type numberRun struct{ first, last uint64 }

// runOf returns the run that contains a number; ok is false after the last one.
func runOf(src ReadTx, number uint64) (r numberRun, ok bool) {
	m := loadMeta(src)
	if number > m.Number {
		return numberRun{}, false
	}

	r = numberRun{1, m.Number}
	for _, i := range scan[Import](src, Range{}) {
		switch {
		case i.contains(number):
			return numberRun{i.First, i.First + i.Count - 1}, true
		case i.Count == 0:
		case i.First > number:
			r.last = min(r.last, i.First-1)
		default:
			r.first = max(r.first, i.First+i.Count)
		}
	}

	return r, true
}

// openedAfter reads a page of the records that were opened in a filter's period: those after a
// number, or from the beginning of the period if it is 0. next is the number to continue after, 0
// at the end. A page may be empty although there is a next one.
func openedAfter[T any, P recordPointer[T]](
	src ReadTx, f StatsFilter, after uint64, timeAndNumber func(P) (Time, uint64),
) (found []P, next uint64) {
	r, ok := runOf(src, after+1)
	if !ok {
		return nil, 0
	}
	if after+1 == r.first {
		after = beforeOpened(src, r, f.From, timeAndNumber)
	}

	found = scan[T, P](src, Range{After: string(key("").num(after)), Limit: pageSize})
	scanned := len(found)
	found = slices.DeleteFunc(found, func(p P) bool {
		at, number := timeAndNumber(p)
		return number > r.last || at >= f.To
	})
	if len(found) == scanned && scanned == pageSize {
		_, next = timeAndNumber(found[scanned-1])
		return found, next
	}

	if _, more := runOf(src, r.last+1); !more {
		return found, 0
	}
	return found, r.last
}

// beforeOpened binary-searches a run for the number just before its first record opened at or after
// from.
func beforeOpened[T any, P recordPointer[T]](src ReadTx, r numberRun, from Time, timeAndNumber func(P) (Time, uint64)) (after uint64) {
	first := sort.Search(int(r.last-r.first)+1, func(n int) bool {
		found := scanFirst[T, P](src, Range{After: string(key("").num(r.first - 1 + uint64(n)))})
		if found == nil {
			return true
		}
		at, number := timeAndNumber(found)
		return number > r.last || at >= from
	})
	return r.first - 1 + uint64(first)
}
