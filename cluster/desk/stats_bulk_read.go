// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"iter"
	"strings"
)

// BulkReadTx is a ReadTx that can read many records for less than the cost of a Scan.
type BulkReadTx interface {
	ReadTx

	// Concat returns the concatenated encodings of the records with after < key <= last, by key.
	Concat(t Table, after, last string) string
}

// concat reads the records numbered after+1 to last, with BulkReadTx.Concat if src has it.
func concat(src ReadTx, t Table, after, last uint64) string {
	from := string(key("").num(after))
	to := string(key("").num(last))
	if bulk, ok := src.(BulkReadTx); ok {
		return bulk.Concat(t, from, to)
	}

	var all strings.Builder
	for k, data := range eachRow(src, t, Range{After: from}) {
		if k > to {
			break
		}
		all.Write(data)
	}
	return all.String()
}

// eachProjected yields the records numbered after+1 to last. Each overwrites the one before.
func eachProjected[T any, P recordPointer[T]](src ReadTx, p *projection[T], after, last uint64) iter.Seq[P] {
	return func(yield func(P) bool) {
		record := P(&p.record)
		for rest := concat(src, record.table(), after, last); rest != ""; {
			var err error
			rest, err = p.decode(rest)
			if err != nil {
				src.Fail(fmt.Errorf("record in table %s: %w", record.table(), err))
				return
			}
			if !yield(record) {
				return
			}
		}
	}
}

// openedSpans yields ranges (after, last] of at most pageSize numbers, in ascending order. Together
// they hold the records that were opened in a filter's period.
func openedSpans[T any, P recordPointer[T]](src ReadTx, f StatsFilter, timeAndNumber func(P) (Time, uint64)) iter.Seq2[uint64, uint64] {
	return func(yield func(after, last uint64) bool) {
		for r, ok := runOf(src, 1); ok; r, ok = runOf(src, r.last+1) {
			end := beforeOpened(src, r, f.To, timeAndNumber)
			for after := beforeOpened(src, r, f.From, timeAndNumber); after < end; after += pageSize {
				if !yield(after, min(after+pageSize, end)) {
					return
				}
			}
		}
	}
}

// lookahead finds records in the byChat index for ascending numbers. It reads the index page by page,
// instead of once for each number.
type lookahead[T any, P recordPointer[T]] struct {
	src    ReadTx
	number func(P) uint64
	page   []P
	done   bool // page reaches the end of the index
}

// at returns the records that are indexed under n, which must not be less than in the previous call.
func (l *lookahead[T, P]) at(n uint64) []P {
	if !l.done && (len(l.page) == 0 || l.number(l.page[len(l.page)-1]) <= n) {
		const limit = 100
		l.page = scan[T, P](l.src, Range{Index: byChat, After: string(chatKey(n - 1)), Limit: limit})
		l.done = len(l.page) < limit
	}

	for len(l.page) > 0 && l.number(l.page[0]) < n {
		l.page = l.page[1:]
	}

	end := 0
	for end < len(l.page) && l.number(l.page[end]) == n {
		end++
	}
	return l.page[:end]
}
