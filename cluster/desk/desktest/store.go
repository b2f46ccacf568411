// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"context"
	"fmt"
	"iter"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// Store is an in-memory desk.Store that applies commands synchronously. It serves front-end tests
// that do not need Raft.
type Store struct {
	mu        sync.Mutex
	state     *Memory
	now       atomic.Int64  // a desk.Time; may be read within View
	changed   chan struct{} // closed and replaced at every change
	refusal   error         // if set, Do fails with it
	Term      uint64        // Raft term; do not set it concurrently with other calls
	wallClock func() time.Time
	minLevel  uint64 // the feature level that the store started at
}

// NewLiveStore returns an empty store that stamps commands with strictly increasing times from now.
// The caller must raise its feature level. Use NewCurrentStore to control timers with Advance.
func NewLiveStore(now func() time.Time) *Store {
	s := NewStoreAt(0)
	s.wallClock = now
	return s
}

// BeginTerm starts a new Raft term and returns it.
func (s *Store) BeginTerm() desk.Term {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.Term++
	return desk.Term{Number: s.Term, Start: desk.CurrentCursor(s.state)}
}

// NewCurrentStore returns an empty store at the current feature level, with a fake clock set to Start.
func NewCurrentStore() *Store { return NewStoreAt(desk.Level) }

// NewStoreAt is like NewCurrentStore, for tests of the previous release (desk.Floor) or an upgrade.
// Level 0 is a blank desk, and any other below desk.Floor panics. The store refuses RaiseLevel with a
// lower level, which would leave a test running other rules than it names.
func NewStoreAt(level uint64) *Store {
	s := &Store{state: NewMemory(), changed: make(chan struct{}), minLevel: level}
	s.now.Store(int64(Start))
	if level == 0 {
		return s
	}
	if level < desk.Floor {
		panic(fmt.Sprintf("desktest: there are no rules for level %d, which is below desk.Floor", level))
	}

	if err := s.Admin(&desk.RaiseLevel{Level: level}); err != nil {
		panic(err) // an empty desk has no node that could object
	}
	return s
}

// Clone returns an independent store with the same records and time.
func (s *Store) Clone() *Store {
	s.mu.Lock()
	defer s.mu.Unlock()

	c := &Store{state: s.state.Clone(), changed: make(chan struct{}), Term: s.Term, wallClock: s.wallClock, minLevel: s.minLevel}
	c.now.Store(s.now.Load())
	return c
}

// Start is the initial time of a Store's fake clock: Monday, 7 September 2026, 10:00 UTC.
var Start = desk.TimeOf(time.Date(2026, 9, 7, 10, 0, 0, 0, time.UTC))

// Now returns the store's current time.
func (s *Store) Now() desk.Time { return desk.Time(s.now.Load()) }

// Jump moves the clock forward by d without firing timers.
func (s *Store) Jump(d time.Duration) { s.now.Store(int64(s.Now().Add(d))) }

// Advance moves the clock forward by d, firing each timer at its due time.
func (s *Store) Advance(d time.Duration) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	end := s.Now().Add(d)
	for {
		timer := desk.NextTimer(s.state, 1)
		if len(timer) == 0 || timer[0].At > end {
			s.now.Store(int64(end))
			return nil
		}

		s.now.Store(int64(max(s.Now(), timer[0].At)))
		if _, err := s.do(desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.FireTimer{Timer: timer[0]}}); err != nil {
			return err
		}
	}
}

// Refuse makes later Do calls fail with err, to simulate a lost quorum. Pass nil to reset it.
func (s *Store) Refuse(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refusal = err
}

// Changed returns a channel that is closed when the next command is applied.
func (s *Store) Changed() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changed
}

// Do applies a command.
func (s *Store) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	if err := ctx.Err(); err != nil {
		return desk.Result{}, err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if s.refusal != nil {
		return desk.Result{}, s.refusal
	}
	return s.do(r)
}

func (s *Store) do(r desk.Request) (desk.Result, error) {
	if x, ok := r.Command.(*desk.RaiseLevel); ok && x.Level < s.minLevel {
		return desk.Result{}, fmt.Errorf("the store started at level %d; use NewStoreAt(%d)", s.minLevel, x.Level)
	}
	if s.wallClock != nil {
		s.now.Store(int64(max(s.Now()+1, desk.TimeOf(s.wallClock()))))
	}

	// Round-trip through the codec, as the Raft log does.
	env, err := desk.DecodeEnvelope(desk.EncodeEnvelope(nil, desk.Envelope{Request: r, Stamp: s.Now()}))
	if err != nil {
		return desk.Result{}, err
	}

	env.Term = s.Term
	result, _, err := desk.Apply(s.state, env)
	close(s.changed)
	s.changed = make(chan struct{})
	return result, err
}

// View implements desk.Store.
func (s *Store) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return desk.View(s.state, actor, f)
}

// Subscribe yields batches of at most 100 events.
func (s *Store) Subscribe(
	ctx context.Context, actor desk.Actor, topic desk.Topic, after desk.Cursor,
) iter.Seq2[desk.Batch, error] {
	return func(yield func(desk.Batch, error) bool) {
		for first := true; ; first = false {
			s.mu.Lock()
			changed := s.changed
			b, err := desk.EventsAfter(s.state, actor, topic, after, 100)
			s.mu.Unlock()
			if err != nil {
				yield(desk.Batch{}, err)
				return
			}

			after = b.Cursor
			if (first || len(b.Events) > 0) && !yield(b, nil) {
				return
			}
			if len(b.Events) > 0 {
				continue
			}
			if !lifetime.Wait(ctx, changed) {
				yield(desk.Batch{}, ctx.Err())
				return
			}
		}
	}
}

// WaitApplied blocks until the event with sequence number seq is applied.
func (s *Store) WaitApplied(ctx context.Context, seq uint64) error {
	for {
		s.mu.Lock()
		changed := s.changed
		c := desk.CurrentCursor(s.state)
		s.mu.Unlock()
		if c.Seq >= seq {
			return nil
		}
		if !lifetime.Wait(ctx, changed) {
			return ctx.Err()
		}
	}
}

// Sync implements desk.Store. This store never lags.
func (s *Store) Sync(context.Context) error { return nil }

// Digest returns the set hash of the state.
func (s *Store) Digest() []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	return desk.Digest(s.state)
}

// Read calls f with the raw state, bypassing permission checks.
func (s *Store) Read(f func(desk.ReadTx) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return f(s.state)
}

// Admin applies a command as the admin actor.
func (s *Store) Admin(c desk.Command) error {
	_, err := s.Do(context.Background(), desk.Request{Actor: desk.Actor{Kind: desk.AdminKind, ID: "test"}, Command: c})
	return err
}

// Library loads the fixture that most tests use. It has two departments, both always open.
// "reference" is the default, with operators ana and ben, lead lena, and the tags renewals,
// printing and opening hours. "digital" has operator dora.
func (s *Store) Library() error { return s.setUp(libraryCommands()) }

func (s *Store) setUp(log []desk.Command) error {
	for _, c := range log {
		if err := s.Admin(c); err != nil {
			return fmt.Errorf("%s: %w", desk.CommandName(c), err)
		}
	}
	return nil
}

func alwaysOpen(department string) *desk.SetCalendar {
	open := desk.Interval{From: Start.Add(-24 * time.Hour), To: Start.Add(8 * 7 * 24 * time.Hour)}
	return &desk.SetCalendar{Calendar: desk.Calendar{Department: department, Open: []desk.Interval{open}}}
}

func libraryCommands() []desk.Command {
	tags := []string{"renewals", "printing", "opening hours"}
	log := []desk.Command{
		&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Tags: tags, Default: true}},
		&desk.SetDepartment{Department: desk.Department{ID: "digital", Name: "Digital Learning", TagOptional: true}},
		alwaysOpen("reference"),
		alwaysOpen("digital"),
	}

	for _, p := range []desk.Staff{
		{
			Account:     "ana",
			Name:        "Ana Lima",
			PublicName:  "Ana",
			Role:        desk.RoleOperator,
			Departments: []string{"reference"},
		},
		{
			Account:     "ben",
			Name:        "Ben Okoro",
			PublicName:  "Ben",
			Role:        desk.RoleOperator,
			Departments: []string{"reference"},
		},
		{
			Account:     "lena",
			Name:        "Lena Vogt",
			PublicName:  "Lena",
			Role:        desk.RoleLead,
			Departments: []string{"reference"},
		},
		{
			Account:     "dora",
			Name:        "Dora Nagy",
			PublicName:  "Dora",
			Role:        desk.RoleOperator,
			Departments: []string{"digital"},
		},
	} {
		log = append(log, &desk.SetStaff{Staff: p, New: true})
	}

	return log
}

// Consortium sets up three libraries with a department each. North and South answer for each other;
// East is on its own. Each has an operator and a lead: nils and nora, sam and sue, eve and emil.
func (s *Store) Consortium() error { return s.ConsortiumAt(desk.Level) }

// ConsortiumAt is like Consortium, at the given feature level.
func (s *Store) ConsortiumAt(level uint64) error {
	log := []desk.Command{&desk.RaiseLevel{Level: level}}
	for _, x := range [][3]string{{"north", "nils", "nora"}, {"south", "sam", "sue"}, {"east", "eve", "emil"}} {
		id := x[0]
		title := strings.ToUpper(id[:1]) + id[1:]
		log = append(
			log,
			&desk.SetDepartment{Department: desk.Department{
				ID:          id,
				Name:        title + " desk",
				TagOptional: true,
				Default:     id == "north",
			}},
			alwaysOpen(id),
			&desk.SetLibrary{Library: desk.Library{
				ID:          id,
				Name:        title + " Library",
				Departments: []string{id},
				Profile:     "# " + title + "\n\nFees: none.",
			}},
		)

		for i, account := range x[1:] {
			name := strings.ToUpper(account[:1]) + account[1:]
			role := []desk.Role{desk.RoleOperator, desk.RoleLead}[i]
			log = append(log, &desk.SetStaff{New: true, Staff: desk.Staff{
				Account:     account,
				Name:        name + " of " + title,
				PublicName:  name,
				Role:        role,
				Departments: []string{id},
			}})
		}
	}

	log = append(
		log,
		&desk.SetDepartment{Department: desk.Department{
			ID:          "north",
			Name:        "North desk",
			TagOptional: true,
			Default:     true,
			Fallbacks:   []string{"#south"},
		}},
		&desk.SetDepartment{Department: desk.Department{
			ID:          "south",
			Name:        "South desk",
			TagOptional: true,
			Fallbacks:   []string{"#north"},
		}},
	)

	return s.setUp(log)
}

// SessionID returns the ID of the session that Connect opens for an account.
func SessionID(account string) string { return "session-of-" + account + "-0123456789" }

// Connect opens a session for an account and sets its presence to online.
func (s *Store) Connect(account string) error {
	id := SessionID(account)
	err := s.Admin(&desk.OpenSession{ID: id, Account: account, FrontEnd: "xmpp", Node: "n0", Resource: "desk"})
	if err != nil {
		return err
	}
	return s.Admin(&desk.SetShow{ID: id, Show: desk.ShowOnline})
}
