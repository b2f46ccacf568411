// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"iter"
	"runtime"
)

// Table is the name of a record type's table. Tables lists them all.
type Table string

// Index is the name of a table's index.
type Index string

// ByKey selects by the keys themselves instead of an index.
const ByKey Index = ""

// IndexEntry is a row of an index: the value under which a record is found.
type IndexEntry struct {
	Index Index
	Value string
}

// Range selects what Scan returns: the records whose index value (or key, with ByKey) starts with
// Prefix and comes after After in the direction of the scan. Limit 0 means all.
type Range struct {
	Index  Index
	Prefix string
	After  string // exclusive; "" = from the beginning
	Limit  int
	Desc   bool
}

// ReadTx is the read-only half of a transaction. Keys and index values are byte strings, sorted
// bytewise.
//
// Errors are sticky. The first failed read (I/O error or corrupt record) fails the transaction:
// later reads find nothing, and the transaction's owner gets the error from Err.
type ReadTx interface {
	// Get returns the encoding of a record, which the caller must not change.
	Get(t Table, key string) (data []byte, ok bool)
	// Scan yields (index value, data) pairs, or (key, data) with ByKey, sorted bytewise. Records
	// with the same index value are sorted by key. The table must not be written during a scan.
	Scan(t Table, r Range) iter.Seq2[string, []byte]
	// Fail fails the transaction, unless err is nil or it has failed already.
	Fail(err error)
	// Err returns why the transaction has failed; nil if it hasn't.
	Err() error
}

// stopOnFailure calls f, and recovers from a runtime panic if src.Err is set. After a storage error,
// every record loads as nil, which f may dereference. The caller must return src.Err.
func stopOnFailure(src ReadTx, f func()) {
	defer func() {
		if src.Err() == nil {
			return
		}

		p := recover()
		if _, isRuntime := p.(runtime.Error); p != nil && !isRuntime {
			panic(p)
		}
	}()
	f()
}

// Tx is the transaction in which Apply works. If a write fails, so does the whole transaction, and
// the node stops: Apply never sees a half-written state.
type Tx interface {
	ReadTx
	// Put stores a record, removes the drop rows from its indexes and adds the add rows.
	Put(t Table, key string, data []byte, drop, add []IndexEntry)
	// Delete removes a record and its index rows. It does nothing if there is no such record.
	Delete(t Table, key string, drop []IndexEntry)
}
