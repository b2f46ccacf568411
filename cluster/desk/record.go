// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"iter"
	"math/bits"
	"reflect"
	"slices"
	"sync"
)

// record is implemented by every stored type.
type record interface {
	table() Table
	key() key
}

// indexEntries returns a record's index rows. Only records of indexed tables have an entries
// method.
func indexEntries(r any) []IndexEntry {
	if indexed, ok := r.(interface{ entries() []IndexEntry }); ok {
		return indexed.entries()
	}
	return nil
}

// recordPointer constrains *T to be a record, so that generic code such as get[Chat] can allocate one.
type recordPointer[T any] interface {
	*T
	record
}

// TableInfo is a table with its indexes.
type TableInfo struct {
	Table   Table
	Indexes []Index
}

// Tables lists all tables. Stores create them in this order.
func Tables() []TableInfo {
	var out []TableInfo
	for _, t := range recordTypes {
		out = append(out, TableInfo{t.zero.table(), t.indexes})
	}
	return out
}

// The indexes, named after what their values start with.
const (
	byExpiry     Index = "expiry"     // time
	byTime       Index = "time"       // time
	byChat       Index = "chat"       // chat number, seq
	byAccount    Index = "account"    // account, …
	byPair       Index = "pair"       // account, colleague, seq
	byDepartment Index = "department" // department, …
	byNode       Index = "node"       // node
	byToken      Index = "token"      // token hash
	byState      Index = "state"      // state, department, time queued
	byOwner      Index = "owner"      // account that owns or has joined a chat
	byGuest      Index = "guest"      // account that watches a claimed chat or is offered it, and hasn't joined it
	byEmail      Index = "email"      // address in lower case, number
	byMessage    Index = "message"    // Message-ID
	byToTag      Index = "totag"      // owner of a chat to wrap up, chat number
	byHash       Index = "hash"       // hash of a file that the record refers to
	byTurn       Index = "turn"       // ticket state, department, time of entering the state, number
	byAssignee   Index = "assignee"   // assignee, ticket state, time of entering the state, number
	byEnd        Index = "ended"      // department, end time; only records not yet masked
	byTexts      Index = "texts"      // end time; only masked records that still have text
	byFile       Index = "file"       // ID of an attached File
	byReference  Index = "reference"  // Message-ID that an email references
)

// decodeRecord decodes a stored record and reports success. A corrupt record fails the transaction.
func decodeRecord(src ReadTx, data []byte, r record) bool {
	err := decode(data, r)
	if err != nil {
		src.Fail(fmt.Errorf("record in table %s: %w", r.table(), err))
	}
	return err == nil
}

// load reads one record, nil if there is none.
func load[T any, P recordPointer[T]](src ReadTx, k key) P {
	r := P(new(T))
	if data, ok := src.Get(r.table(), string(k)); !ok || !decodeCached(src, k, data, r) {
		return nil
	}
	return r
}

// loadOr reads the record that has the key of blank, and returns blank if there is none.
func loadOr[T any, P recordPointer[T]](src ReadTx, blank P) P {
	return cmp.Or(load[T, P](src, blank.key()), blank)
}

// scanFirst reads the first record of a range, nil if there is none.
func scanFirst[T any, P recordPointer[T]](src ReadTx, r Range) P {
	r.Limit = 1
	if found := scan[T, P](src, r); len(found) > 0 {
		return found[0]
	}
	return nil
}

// scan reads all records of a range into a slice, so the caller can write while iterating.
func scan[T any, P recordPointer[T]](src ReadTx, r Range) []P {
	var found []P
	for _, data := range src.Scan(P(new(T)).table(), r) {
		rec := P(new(T))
		if !decodeRecord(src, data, rec) {
			return nil
		}
		found = append(found, rec)
	}

	return found
}

// pageSize is how many records are read at once when a whole table is read.
const pageSize = 500

// eachRow is like ReadTx.Scan, but reads in pages of r.Limit rows (0 = pageSize). In an index, it
// may skip records with duplicate index values.
func eachRow(src ReadTx, t Table, r Range) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		r.Limit = cmp.Or(r.Limit, pageSize)
		for n := r.Limit; n == r.Limit; {
			n = 0
			for k, data := range src.Scan(t, r) {
				if !yield(k, data) {
					return
				}
				r.After = k
				n++
			}
		}
	}
}

// each is like eachRow, but yields decoded records.
func each[T any, P recordPointer[T]](src ReadTx, r Range) iter.Seq[P] {
	return func(yield func(P) bool) {
		for _, data := range eachRow(src, P(new(T)).table(), r) {
			rec := P(new(T))
			if !decodeRecord(src, data, rec) || !yield(rec) {
				return
			}
		}
	}
}

// eachMatching is like each for a whole table, but decodes only the records whose encoding filter accepts.
func eachMatching[T any, P recordPointer[T]](src ReadTx, filter func(data []byte) bool) iter.Seq[P] {
	return func(yield func(P) bool) {
		for _, data := range eachRow(src, P(new(T)).table(), Range{}) {
			if !filter(data) {
				continue
			}

			rec := P(new(T))
			if !decodeRecord(src, data, rec) || !yield(rec) {
				return
			}
		}
	}
}

// setHash is an additive set hash of records: the sum modulo 2^256 of sha-256(table, key, data),
// little-endian words.
type setHash [4]uint64

func rowHash(t Table, k string, data []byte) setHash {
	buf := make([]byte, 0, 1024) // most records fit, which avoids a heap allocation
	buf = append(binary.BigEndian.AppendUint64(buf, uint64(len(t))), t...)
	buf = append(binary.BigEndian.AppendUint64(buf, uint64(len(k))), k...)
	buf = append(binary.BigEndian.AppendUint64(buf, uint64(len(data))), data...)

	out := sha256.Sum256(buf)
	var s setHash
	for i := range s {
		s[i] = binary.LittleEndian.Uint64(out[8*i:])
	}

	return s
}

func (s *setHash) add(o setHash) {
	var carry uint64
	for i := range s {
		s[i], carry = bits.Add64(s[i], o[i], carry)
	}
}

func (s *setHash) subtract(o setHash) {
	var borrow uint64
	for i := range s {
		s[i], borrow = bits.Sub64(s[i], o[i], borrow)
	}
}

// bytes returns the sum as 32 bytes.
func (s setHash) bytes() []byte {
	var out []byte
	for _, w := range s {
		out = binary.LittleEndian.AppendUint64(out, w)
	}
	return out
}

// withoutEntries returns the entries of a that aren't in b.
func withoutEntries(a, b []IndexEntry) []IndexEntry {
	var out []IndexEntry
	for _, e := range a {
		if !slices.Contains(b, e) {
			out = append(out, e)
		}
	}
	return out
}

// structTypes maps tables to the struct types of their records.
var structTypes = sync.OnceValue(func() map[Table]reflect.Type {
	types := map[Table]reflect.Type{}
	for _, t := range recordTypes {
		types[t.zero.table()] = reflect.TypeOf(t.zero).Elem()
	}
	return types
})

// Decode decodes a record of a table and returns a pointer to it.
func Decode(t Table, data []byte) (any, error) {
	kind := structTypes()[t]
	if kind == nil {
		return nil, fmt.Errorf("desk: there is no table %s", t)
	}

	r := reflect.New(kind).Interface()
	if err := decode(data, r); err != nil {
		return nil, fmt.Errorf("record in table %s: %w", t, err)
	}
	return r, nil
}

// IndexEntries returns the index rows of an encoded record. Stores need it only to fill an index that is
// newer than the record; otherwise Apply tells them which rows change.
func IndexEntries(t Table, data []byte) ([]IndexEntry, error) {
	r, err := Decode(t, data)
	if err != nil {
		return nil, err
	}
	return indexEntries(r), nil
}
