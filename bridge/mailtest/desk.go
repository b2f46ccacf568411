// SPDX-License-Identifier: Apache-2.0

package mailtest

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Desk is an in-memory desk.Store and desk.Leader. Each call to Lead starts a new term, which
// fences earlier claims.
type Desk struct {
	*desktest.Store
	t     testing.TB
	ahead atomic.Int64 // offset from the real clock; atomic because it is read within View

	mu     sync.Mutex
	before func(desk.Command) error // see Before
	after  func(desk.Command) error // see After
}

// NewDesk returns a desk with the departments reference (the default) and digital, and the operator
// ana (ana@staff.example) in reference. The unsend delay is one millisecond.
func NewDesk(t testing.TB) *Desk {
	t.Helper()
	d := &Desk{t: t}
	d.Store = desktest.NewLiveStore(d.Now)
	for _, c := range []desk.Command{
		&desk.RaiseLevel{Level: desk.Level},
		&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true}},
		&desk.SetDepartment{Department: desk.Department{ID: "digital", Name: "Digital Learning"}},
		&desk.SetStaff{New: true, Staff: desk.Staff{
			Account:     "ana",
			Name:        "Ana Lima",
			PublicName:  "Ana",
			Email:       "ana@staff.example",
			Role:        desk.RoleOperator,
			Departments: []string{"reference"},
		}},
		&desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "1ms"}},
		&desk.SetSetting{Setting: desk.Setting{Name: "desk.name", Value: "Main Library"}},
	} {
		d.Admin(c)
	}

	return d
}

// Now returns the real time plus the offset added by Advance.
func (d *Desk) Now() time.Time {
	return time.Now().Add(time.Duration(d.ahead.Load()))
}

// Advance moves the clock.
func (d *Desk) Advance(by time.Duration) {
	d.ahead.Add(int64(by))
}

// Before sets a hook that runs before each command and can fail it. nil removes the hook.
func (d *Desk) Before(f func(desk.Command) error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.before = f
}

// After sets a hook that runs after each commit. Do returns its error, which simulates a lost
// response to a committed command.
func (d *Desk) After(f func(desk.Command) error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.after = f
}

// Lead runs f in a new term until ctx ends.
func (d *Desk) Lead(ctx context.Context, f func(context.Context, desk.Term) error) error {
	if err := f(ctx, d.Store.BeginTerm()); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// Do applies a command in the present term.
func (d *Desk) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	d.mu.Lock()
	before := d.before
	after := d.after
	d.mu.Unlock()

	if before != nil {
		if err := before(r.Command); err != nil {
			return desk.Result{}, err
		}
	}

	result, err := d.Store.Do(ctx, r)
	if after != nil && err == nil {
		err = after(r.Command)
	}
	return result, err
}

// Admin applies a command as an admin, and fails the test on error.
func (d *Desk) Admin(c desk.Command) desk.Result {
	d.t.Helper()
	return d.must(desk.Actor{Kind: desk.AdminKind, ID: "test"}, c)
}

// Staff applies a command as a staff member, and fails the test on error.
func (d *Desk) Staff(account string, c desk.Command) desk.Result {
	d.t.Helper()
	return d.must(desk.StaffActor(account, "session"), c)
}

func (d *Desk) must(by desk.Actor, c desk.Command) desk.Result {
	d.t.Helper()
	result, err := d.Do(context.Background(), desk.Request{Actor: by, Command: c})
	if err != nil {
		d.t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
	}
	return result
}

// Read runs f with a node's permissions, and fails the test on error.
func (d *Desk) Read(f func(desk.Reader) error) {
	d.t.Helper()
	check(d.t, d.View(context.Background(), desk.NodeActor("n0"), f))
}

func read[T any](d *Desk, f func(desk.Reader) (T, error)) T {
	d.t.Helper()
	v, err := desk.Read(context.Background(), d, desk.NodeActor("n0"), f)
	check(d.t, err)
	return v
}

// Ask opens a ticket for a patron, as the question form does; it is acknowledged.
func (d *Desk) Ask(name, email, question string) uint64 {
	d.t.Helper()
	return d.Admin(&desk.AskQuestion{
		ID:         d.Store.Now().Std().String(),
		Department: "reference",
		Question:   question,
		Name:       name,
		Email:      email,
	}).Ticket
}

// Tickets lists all tickets, the oldest first.
func (d *Desk) Tickets() []*desk.Ticket {
	d.t.Helper()
	all := read(d, func(r desk.Reader) ([]*desk.Ticket, error) { return r.Tickets(desk.TicketFilter{Limit: 500}), nil })
	slices.Reverse(all)
	return all
}

// Entries lists a ticket's entries.
func (d *Desk) Entries(ticket uint64) []*desk.TicketEntry {
	d.t.Helper()
	return read(d, func(r desk.Reader) ([]*desk.TicketEntry, error) { return r.Entries(ticket, 0, 0) })
}

// Mails lists a ticket's outgoing messages.
func (d *Desk) Mails(ticket uint64) []*desk.MailOut {
	d.t.Helper()
	return read(d, func(r desk.Reader) ([]*desk.MailOut, error) { return r.TicketMails(ticket) })
}
