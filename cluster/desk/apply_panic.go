// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"iter"
	"path"
	"runtime"
	"strings"
	"sync/atomic"
)

// PanicReporter is a Tx that is told when Apply recovers from a panic.
type PanicReporter interface {
	// ReportPanic is called after the rollback. Neither argument contains user text.
	ReportPanic(summary, stack string)
}

// testHookApplied lets tests plant a panic after a command's writes. They reach it with go:linkname.
var testHookApplied atomic.Pointer[func(Tx, Command)]

// applyOrRecover is like apply, but turns a panic in the domain's rules into a refusal.
//
// That refusal is the command's result on every node, so fixing the panic changes what Apply does,
// and needs a feature level.
func (s *state) applyOrRecover() (result Result, err error) {
	tx := s.tx
	s.guard.Tx = tx
	s.tx = &s.guard

	defer func() {
		if s.guard.unfinished > 0 || tx.Err() != nil {
			return
		}
		value := recover()
		if value == nil {
			return
		}

		s.undo()
		err = refuse(Internal)
		if reporter, ok := tx.(PanicReporter); ok {
			reporter.ReportPanic(CommandName(s.env.Command)+" panicked with "+describePanic(value), panicStack())
		}
	}()
	return s.apply()
}

// describePanic omits any value that may quote user text. The runtime's errors have only numbers
// and types.
func describePanic(value any) string {
	if err, ok := value.(runtime.Error); ok {
		return err.Error()
	}
	return fmt.Sprintf("a value of type %T", value)
}

// panicStack returns the stack of a panic to a deferred function. Unlike debug.Stack, it omits the
// arguments.
func panicStack() string {
	const skip = 3 // Callers, panicStack and the deferred function
	callers := make([]uintptr, 64)
	frames := runtime.CallersFrames(callers[:runtime.Callers(skip, callers)])

	var lines []string
	for {
		frame, more := frames.Next()
		lines = append(lines, fmt.Sprintf("%s (%s:%d)", frame.Function, path.Base(frame.File), frame.Line))
		if !more {
			return strings.Join(lines, "\n")
		}
	}
}

// guardedTx detects a panic inside the store, after which the undo log cannot be trusted.
type guardedTx struct {
	Tx
	// unfinished counts the store calls and rollbacks that have not returned. A flag would be reset
	// by deferred functions that use the store during a panic.
	unfinished int
}

func (g *guardedTx) Get(t Table, key string) ([]byte, bool) {
	g.unfinished++
	data, ok := g.Tx.Get(t, key)
	g.unfinished--
	return data, ok
}

func (g *guardedTx) Put(t Table, key string, data []byte, drop, add []IndexEntry) {
	g.unfinished++
	g.Tx.Put(t, key, data, drop, add)
	g.unfinished--
}

func (g *guardedTx) Delete(t Table, key string, drop []IndexEntry) {
	g.unfinished++
	g.Tx.Delete(t, key, drop)
	g.unfinished--
}

func (g *guardedTx) Scan(t Table, r Range) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		g.unfinished++
		g.Tx.Scan(t, r)(func(value string, data []byte) bool {
			g.unfinished-- // the loop's body belongs to the domain
			more := yield(value, data)
			g.unfinished++
			return more
		})
		g.unfinished--
	}
}
