// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// promise checks one of the product's promises. It reports a violation with simulation.fail, and counts
// what it has checked in simulation.reached, under its name.
type promise interface {
	// before is called before every command, for example to note what its sender was shown.
	before(desk.Request)

	// after is called after every command that took effect, once the model has been updated.
	after(outcome)

	check(phase)
}

// phase is a point in a history at which promises are checked.
type phase int

const (
	stepDone      phase = iota // no erasure is in progress
	queuesDrained              // after the last step, the senders have nothing left to do
	retentionOver              // all work was finished more than a retention period ago
	textsExpired
)

// promises lists the promises by name. Each needs a planted bug in TestPlantedBugs.
var promises = map[string]func(*simulation) promise{
	"Listed":              newListed,
	"Answerable":          func(s *simulation) promise { return &answerable{s: s} },
	"Sent":                newSent,
	"Right party":         newRightParty,
	"DraftAudience":       func(s *simulation) promise { return &draftAudience{s: s} },
	"Undone":              func(s *simulation) promise { return &undone{s: s} },
	"Expires":             func(s *simulation) promise { return &expires{s: s} },
	erasedAlonePromise:    func(s *simulation) promise { return &erasedAlone{s: s} },
	staysErasedPromise:    func(s *simulation) promise { return &staysErased{s: s} },
	guardedAddressPromise: func(s *simulation) promise { return &guardedAddress{s: s} },
	omittedCcPromise:      func(s *simulation) promise { return &omittedCc{s: s} },
	keptApartPromise:      newKeptApart,
	"Redacted":            func(s *simulation) promise { return &redacted{s: s} },
	"No stale reference":  newNoStaleReference,
}

// noHooks is embedded by promises that do not need every method.
type noHooks struct{}

func (noHooks) before(desk.Request) {}
func (noHooks) after(outcome)       {}
func (noHooks) check(phase)         {}

// outcome is a command that took effect.
type outcome struct {
	desk.Request
	reply   desk.Result
	changes []change
}

// written yields the records of type T that a command stored, before and after. A new record was empty
// before.
func written[T any](o outcome) iter.Seq2[*T, *T] {
	return func(yield func(before, after *T) bool) {
		for _, c := range o.changes {
			after, ok := c.after.(*T)
			if !ok {
				continue
			}

			before, existed := c.before.(*T)
			if !existed {
				before = new(T)
			}
			if !yield(before, after) {
				return
			}
		}
	}
}

// failure is a broken promise.
type failure struct {
	promise string
	kind    string // the message's format, which shrinking preserves
	message string
	logged  int // the length of the log at the time
}

func (s *simulation) fail(promise, format string, args ...any) {
	if s.failure == nil {
		s.failure = &failure{promise, format, fmt.Sprintf(format, args...), len(s.log)}
	}
}

func (s *simulation) watchPromises() {
	s.model = newModel(s)
	for _, name := range slices.Sorted(maps.Keys(promises)) {
		s.promises = append(s.promises, promises[name](s))
	}
}

func (s *simulation) observe(o outcome) {
	if s.model == nil {
		return
	}

	s.model.update(o)
	for _, p := range s.promises {
		p.after(o)
	}
}

// endStep completes any erasure, as the leader does at once, and checks the promises.
func (s *simulation) endStep() {
	if s.untidy {
		return
	}

	for range matching(s, func(e *desk.Erasure) bool { return e.Done == 0 }) {
		s.finishJob(&desk.ContinueErasure{})
	}
	s.check(stepDone)
}

func (s *simulation) check(at phase) {
	for _, p := range s.promises {
		p.check(at)
	}
}

func hasAddress(list []string, address string) bool {
	return slices.ContainsFunc(list, func(a string) bool { return strings.EqualFold(a, address) })
}
