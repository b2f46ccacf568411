// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	_ "unsafe" // for go:linkname

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

//go:linkname testHookApplied refdesk/cluster/desk.testHookApplied
var testHookApplied atomic.Pointer[func(desk.Tx, desk.Command)]

// applyWithBug applies a command and runs bug after its writes. Its callers must not be parallel.
func applyWithBug(tx desk.Tx, env desk.Envelope, bug func(desk.Tx)) (escaped any, err error) {
	testHookApplied.Store(new(func(tx desk.Tx, _ desk.Command) { bug(tx) }))
	defer testHookApplied.Store(nil)
	defer func() { escaped = recover() }()

	result, events, err := desk.Apply(tx, env)
	if result != (desk.Result{}) || len(events) > 0 {
		return nil, fmt.Errorf("reply %+v with %d events", result, len(events))
	}
	return nil, err
}

const patronText = "a patron's words"

func panicWithText(desk.Tx) { panic(patronText) }

// fragileTx records the panic that Apply reports. If broken is set, its next call panics.
type fragileTx struct {
	*desktest.Memory
	report string
	broken bool
}

func (x *fragileTx) ReportPanic(summary, stack string) { x.report = summary + "\n" + stack }

func (x *fragileTx) use() *desktest.Memory {
	if x.broken {
		x.broken = false
		panic("store")
	}
	return x.Memory
}

func (x *fragileTx) Get(t desk.Table, key string) ([]byte, bool) { return x.use().Get(t, key) }

func (x *fragileTx) Delete(t desk.Table, key string, drop []desk.IndexEntry) {
	x.use().Delete(t, key, drop)
}

func (x *fragileTx) Put(t desk.Table, key string, data []byte, drop, add []desk.IndexEntry) {
	x.use().Put(t, key, data, drop, add)
}

func (x *fragileTx) Scan(t desk.Table, r desk.Range) iter.Seq2[string, []byte] {
	return x.use().Scan(t, r)
}

func newFragileTx(t *testing.T) *fragileTx {
	tx := &fragileTx{Memory: desktest.NewMemory()}
	_, _, err := desk.Apply(tx, nodeEnvelope(&desk.RaiseLevel{Level: desk.Level}, desktest.Start))
	must(t, err)
	return tx
}

func nodeEnvelope(c desk.Command, at desk.Time) desk.Envelope {
	return desk.Envelope{Request: desk.Request{Actor: node, Command: c}, Stamp: at}
}

var nodeUpEnvelope = nodeEnvelope(&desk.NodeUp{Node: "n0", Incarnation: "1"}, desktest.Start)

// dumpRows returns every record and index row, including the counters and idempotency keys.
func dumpRows(src desk.ReadTx) (rows []string) {
	for _, table := range desk.Tables() {
		for _, index := range append([]desk.Index{desk.ByKey}, table.Indexes...) {
			for value, data := range src.Scan(table.Table, desk.Range{Index: index}) {
				rows = append(rows, value, string(data))
			}
		}
	}
	return rows
}

func assertRolledBack(t rapid.TB, m *desktest.Memory, env desk.Envelope) {
	t.Helper()
	env.Key = desk.IdempotencyKey{Kind: desk.KeyAdmin, Principal: "test", ID: "panic"}
	before := dumpRows(m)

	escaped, err := applyWithBug(&fragileTx{Memory: m}, env, panicWithText)
	if !errors.Is(err, &desk.Error{Code: desk.Internal}) {
		t.Fatalf("%T: got error %v and panic %v, want Internal", env.Command, err, escaped)
	}
	if !slices.Equal(dumpRows(m), before) {
		t.Fatalf("%T changed the records, want them rolled back", env.Command)
	}
}

func TestPanicChangesNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := library(t)
		log := envelopes(t)
		apply(t, m, log[:len(log)-1])

		assertRolledBack(t, m, log[len(log)-1])
		for _, timer := range desk.NextTimer(m, 1) {
			assertRolledBack(t, m, nodeEnvelope(&desk.FireTimer{Timer: timer}, timer.At))
		}
	})
}

func TestPanicUndoesClockRewind(t *testing.T) {
	tx := newFragileTx(t)
	future := desktest.Start.Add(48 * time.Hour)
	for _, c := range []desk.Command{&desk.JumpTime{From: desktest.Start}, nodeUpEnvelope.Command} {
		_, _, err := desk.Apply(tx, nodeEnvelope(c, future))
		must(t, err)
	}

	rewind := nodeEnvelope(&desk.JumpTime{From: future}, desktest.Start.Add(time.Hour))
	assertRolledBack(t, tx.Memory, rewind)
	_, _, err := desk.Apply(tx, rewind)
	must(t, err)
}

func TestPanicReportOmitsText(t *testing.T) {
	for want, bug := range map[string]func(desk.Tx){
		"NodeUp panicked with a value of type string": panicWithText,
		"NodeUp panicked with runtime error: index out of range": func(tx desk.Tx) {
			for _, data := range tx.Scan("node", desk.Range{}) {
				_ = data[len(data)]
			}
		},
	} {
		tx := newFragileTx(t)
		_, err := applyWithBug(tx, nodeUpEnvelope, bug)
		assertErrorCode(t, want, err, desk.Internal)

		hasStack := strings.Contains(tx.report, "(*state).apply (apply.go:")
		if !strings.HasPrefix(tx.report, want) || !hasStack || strings.Contains(tx.report, patronText) {
			t.Errorf("got report %q, want %q and the stack, without the patron's text", tx.report, want)
		}
	}
}

func TestStorePanicIsNotRecovered(t *testing.T) {
	for name, use := range map[string]func(desk.Tx){
		"Get":    func(tx desk.Tx) { tx.Get("node", "x") },
		"Put":    func(tx desk.Tx) { tx.Put("node", "x", nil, nil, nil) },
		"Delete": func(tx desk.Tx) { tx.Delete("node", "x", nil) },
		"Scan":   func(tx desk.Tx) { desk.NextTimer(tx, 1) },
		"undo":   panicWithText,
		"before a deferred read": func(tx desk.Tx) {
			defer tx.Get("node", "x")
			tx.Delete("node", "x", nil)
		},
	} {
		store := newFragileTx(t)
		escaped, err := applyWithBug(store, nodeUpEnvelope, func(tx desk.Tx) {
			store.broken = true
			use(tx)
		})
		if escaped != "store" {
			t.Errorf("%s: got error %v and panic %v, want the store's panic", name, err, escaped)
		}
	}
}

func TestRecoveredPanicFailsTests(t *testing.T) {
	if escaped, err := applyWithBug(newFragileTx(t).Memory, nodeUpEnvelope, panicWithText); escaped == nil {
		t.Errorf("got error %v, want desktest.Memory to panic", err)
	}
}
