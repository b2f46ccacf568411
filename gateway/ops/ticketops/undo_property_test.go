// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

const day = 24 * time.Hour

var undoSeeds = flag.Uint64("undo-seeds", 150, "random desks on which each Undo is tested")

// world is a desk with a random history.
type world struct {
	*desktest.Store
	t       *testing.T
	random  *rand.Rand
	tickets []uint64
	mails   int
	log     []string
	origin  *world // the one that it was cloned from
}

func pick[T any](w *world, values ...T) T { return values[w.random.IntN(len(values))] }

func newWorld(t *testing.T, seed, level uint64) *world {
	w := &world{Store: desktest.NewStoreAt(level), t: t, random: rand.New(rand.NewPCG(seed, 0))}
	if err := w.Library(); err != nil {
		t.Fatal(err)
	}

	for range 3 {
		w.receive(0)
	}
	for range w.random.IntN(25) {
		w.step()
	}
	return w
}

// request implements Request.
type request struct {
	*world
	actor desk.Actor
}

func (r request) Commit(ctx context.Context, _ string, c desk.Command) (desk.Result, error) {
	r.Jump(time.Second)
	result, err := r.Do(ctx, desk.Request{Actor: r.actor, Command: c})
	if err == nil {
		r.log = append(r.log, fmt.Sprintf("%s: %s %.120s", r.actor.ID, desk.CommandName(c), fmt.Sprint(c)))
	}
	return result, err
}

func (w *world) as(account string) Ops {
	actor := desk.StaffActor(account, "")
	return New(w.Store, nil, nil).For(actor, request{w, actor})
}

// try commits a command, which the desk may refuse.
func (w *world) try(actor desk.Actor, c desk.Command) desk.Result {
	result, _ := request{w, actor}.Commit(w.t.Context(), "", c)
	return result
}

// receive delivers an email from the patron of a ticket or forward, or from a new one if number is 0.
// It returns the ticket in which it is filed.
func (w *world) receive(number uint64) uint64 {
	w.mails++
	id := fmt.Sprintf("%064x", w.mails)
	mail := &desk.IngestMail{
		Group: "help", Department: "reference", DedupeKey: id, BodyHash: id, Kind: desk.MailHuman, Auth: desk.AuthPass,
		Silent: true, From: fmt.Sprintf("p%d@patron.test", w.mails), Subject: "Loans", Text: fmt.Sprint("Question ", w.mails),
	}
	if number != 0 {
		mail.From = w.stored()[number].Email
		mail.Candidates = []desk.MailCandidate{{Kind: desk.ByToken, Ticket: number}}
	}

	filedIn := w.try(desk.NodeActor("n0"), mail).Ticket
	w.add(filedIn)
	return filedIn
}

func (w *world) add(number uint64) {
	if number != 0 && !slices.Contains(w.tickets, number) {
		w.tickets = append(w.tickets, number)
	}
}

func (w *world) account() string { return pick(w, "ana", "ana", "ben", "lena") }
func (w *world) ticket() uint64  { return pick(w, w.tickets...) }

// step makes a random change.
func (w *world) step() {
	actor := desk.StaffActor(w.account(), "")
	n := w.ticket()
	switch w.random.IntN(16) {
	case 0, 1:
		w.receive(n)
	case 2, 3:
		w.try(actor, &desk.ReplyTicket{Ticket: n, Text: "Ordered.", State: pick(w, desk.TicketPending, desk.TicketClosed), Holding: pick(w, true, false)})
	case 4, 5:
		away := desk.OutOfOffice{Until: pick(w, w.Now().Add(20*day), w.Now().Add(20*day), 0), Deputy: pick(w, "ben", "ben", "")}
		w.try(desk.StaffActor("ana", ""), &desk.SetOutOfOffice{OutOfOffice: away})
	case 6:
		w.try(actor, pick[desk.Command](w, &desk.MarkTicketRead{Ticket: n}, &desk.MergeTickets{Ticket: n, Into: w.ticket()}))
	case 7:
		w.add(w.try(actor, pick[desk.Command](w,
			&desk.ForwardTicket{Ticket: n, To: []string{"team@partner.test"}, Text: "Can you help?"},
			&desk.SplitTicket{Ticket: n, Entry: 1 + w.random.Uint64N(4)},
		)).Ticket)
	case 8:
		if err := w.Advance(pick(w, time.Hour, 3*day, 15*day)); err != nil {
			w.t.Fatal(err)
		}
		w.try(desk.NodeActor("n0"), &desk.Expire{})
	case 9:
		w.try(actor, &desk.AssignTicket{Ticket: n, To: "ana"})
	case 10: // its tickets keep the tags that leave the list
		tags := pick(w, []string{"renewals"}, []string{"renewals", "printing"})
		_ = w.Admin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Tags: tags, Default: true}})
	default:
		_, _ = w.as(actor.ID).Apply(w.t.Context(), n, w.edit(pick(w, actions...)))
	}
}

// edit returns a random edit that is an action. For Merged, which is no edit, it returns a snooze.
func (w *world) edit(action Action) Edit {
	switch action {
	case Closed:
		return SetStatus(desk.TicketClosed, pick(w, true, true, false), 0)
	case StatusChanged:
		return SetStatus(pick(w, desk.TicketNew, desk.TicketOpen, desk.TicketOpen, desk.TicketPending), true, 0)
	case Assigned:
		return Assign(pick(w, Assignment{}, Assignment{To: w.account()}, Assignment{To: w.account(), Why: "Yours?"},
			Assignment{Department: pick(w, "reference", "digital")}, Assignment{To: w.account(), Department: "digital"}))
	case Tagged:
		return Tag([]string{pick(w, "renewals", "printing")}, nil)
	case Untagged:
		return Tag(nil, []string{pick(w, "renewals", "printing")})
	case Snoozed, Merged:
		return Snooze(w.Now().Std().AddDate(0, 0, pick(w, 2, 30)), 0)
	case Unsnoozed:
		return Unsnooze()
	case MarkedSpam, MarkedNotSpam:
		return SetSpam(action == MarkedSpam, 0)
	}

	w.t.Fatalf("no edit for the action %q", action)
	return Edit{}
}

// act performs an action on one ticket or on all, and returns its token as a page would send it back.
func (w *world) act(o Ops, action Action, bulk bool) Change {
	var change Change
	switch ctx := w.t.Context(); {
	case action == Merged:
		result, _ := o.Merge(ctx, w.ticket(), w.ticket())
		change = result.Change
	case bulk:
		result, _ := o.ApplyAll(ctx, w.tickets, w.edit(action))
		change = result.Change
		if len(change.items) < result.Done { // the actor has lost access to some
			return Change{}
		}
	default:
		result, _ := o.Apply(ctx, w.ticket(), w.edit(action))
		change = result.Change
	}
	return ParseChange(change.String())
}

func (w *world) read(f func(desk.Reader)) {
	_ = w.View(w.t.Context(), desk.NodeActor("n0"), func(rd desk.Reader) error {
		f(rd)
		return nil
	})
}

func (w *world) stored() map[uint64]desk.Ticket {
	all := map[uint64]desk.Ticket{}
	w.read(func(rd desk.Reader) {
		for _, n := range w.tickets {
			if t, err := rd.UnmergedTicket(n); err == nil {
				all[n] = *t
			}
		}
	})
	return all
}

func (w *world) undo(o Ops, c Change) BulkResult {
	result, err := o.Undo(w.t.Context(), c)
	if err != nil {
		w.t.Fatal(err)
	}
	return result
}

func (w *world) clone() *world {
	c := *w
	c.Store = w.Clone()
	c.tickets = slices.Clone(w.tickets)
	c.log = slices.Clone(w.log)
	c.origin = w
	return &c
}

// failFunc reports a failure, unless one of its kind has been reported.
type failFunc func(kind, format string, args ...any)

// forEachAction calls check for every action that offers Undo, singly and in bulk, on random desks.
func forEachAction(t *testing.T, level uint64, check func(w *world, o Ops, c Change, before map[uint64]desk.Ticket, fail failFunc)) {
	reported := map[string]bool{}
	offered := map[Action]int{}
	for seed := range *undoSeeds {
		start := newWorld(t, seed, level)
		before := start.stored()
		for i, action := range slices.Concat(actions, actions) {
			w := start.clone()
			o := w.as(w.account())
			change := w.act(o, action, i >= len(actions))
			if len(change.items) == 0 {
				continue
			}

			offered[action]++
			check(w, o, change, before, func(kind, format string, args ...any) {
				if kind = string(action) + ", " + kind; !reported[kind] {
					t.Errorf("seed %d, %s: %s\n%s", seed, kind, fmt.Sprintf(format, args...), strings.Join(w.log, "\n"))
				}
				reported[kind] = true
			})
		}
	}

	for _, action := range actions {
		if offered[action] < 5 {
			t.Errorf("%s: Undo was offered %d times, want at least 5", action, offered[action])
		}
	}
}

func (w *world) entries(number uint64) (entries []*desk.TicketEntry) {
	w.read(func(rd desk.Reader) { entries, _ = rd.Entries(number, 0, 1000) })
	return entries
}

// lastAssignment returns the last entry of a ticket that says who has it.
func (w *world) lastAssignment(number uint64) (last desk.TicketEntry) {
	for _, e := range w.entries(number) {
		if e.What == desk.AssignedToStaff || e.What == desk.MovedToDepartment || e.What == desk.AssignmentUndone {
			last = *e
		}
	}
	return last
}

func TestUndoLeavesTicketsAsTheyWere(t *testing.T) {
	forEachAction(t, desk.Level, func(w *world, o Ops, c Change, before map[uint64]desk.Ticket, fail failFunc) {
		changed := w.stored()
		if result := w.undo(o, c); len(result.Refused) > 0 {
			fail("refused", "%+v", result.Refused[0].Reason)
			return
		}

		for n, after := range w.stored() {
			for _, difference := range desktest.UndoDifferences(after, before[n]) {
				fail(strings.Fields(difference)[0], "ticket %d: %s", n, difference)
			}
			if after.ClosedAt != before[n].ClosedAt && c.Action != Merged && changed[n].Entries == before[n].Entries {
				fail("ClosedAt", "ticket %d: the retention period starts at %v, want %v", n, after.ClosedAt, before[n].ClosedAt)
			}
			last := w.lastAssignment(n)
			movedBack := last.What == desk.MovedToDepartment && last.Target == after.Queue() && after.Assignee == ""
			if last.N > before[n].Entries && last.What != desk.AssignmentUndone && !movedBack {
				fail("thread", "ticket %d: the last assignment in the thread is %q, want its undo", n, last.What)
			}

			entries := w.entries(n)
			for i, want := range w.origin.entries(n) {
				if !reflect.DeepEqual(entries[i], want) {
					fail("entry", "got %+v, want %+v", entries[i], want)
				}
			}
			if after.Entries < changed[n].Entries {
				fail("entries", "ticket %d has %d entries, want at least %d", n, after.Entries, changed[n].Entries)
			}
		}
	})
}

func TestActionsLeaveNoReplyToAnAbsentAssignee(t *testing.T) {
	forEachAction(t, desk.Level, func(w *world, o Ops, _ Change, before map[uint64]desk.Ticket, fail failFunc) {
		stranded := func(t desk.Ticket) (stranded bool) {
			w.read(func(rd desk.Reader) { stranded = rd.OutOfOffice(t.Assignee, w.Now()).Until != 0 })
			return stranded && t.Merged == 0 && t.Parent == 0 && (t.List() == desk.TicketNew || t.List() == desk.TicketOpen)
		}

		for n, after := range w.stored() {
			if stranded(after) && !stranded(before[n]) && after.Assignee != o.Actor.ID {
				fail("stranded", "ticket %d needs a reply from %s, who is out of office", n, after.Assignee)
			}
		}
	})
}

func TestUndoNeverHidesANewMessage(t *testing.T) {
	forEachAction(t, desk.Level, func(w *world, o Ops, c Change, before map[uint64]desk.Ticket, fail failFunc) {
		n := pick(w, c.Tickets()...)
		if _, existed := before[w.receive(n)]; !existed || (w.stored()[n].Spam && c.Action != MarkedSpam) {
			return
		}

		w.undo(o, c)
		w.read(func(rd desk.Reader) {
			after, _ := rd.Ticket(n)
			isOpen := after.List() == desk.TicketNew || after.List() == desk.TicketOpen
			if waits := len(rd.ReplyWaits(after)); !isOpen || waits == 0 || after.Unread == 0 {
				fail("hidden", "ticket %d is %s with %d waits and %d unread, want it open and unread", n, after.List(), waits, after.Unread)
			}
		})
	})
}

func TestUndoRefusesAChangedTicket(t *testing.T) {
	for _, level := range []uint64{desk.Floor, desk.Level} {
		forEachAction(t, level, func(w *world, o Ops, c Change, _ map[uint64]desk.Ticket, fail failFunc) {
			if c.Action == Tagged || c.Action == Untagged { // tags are always restored
				return
			}

			n := pick(w, c.Tickets()...)
			if w.try(o.Actor, &desk.SnoozeTicket{Ticket: n, Until: w.Now().Add(100 * day)}).Seq == 0 {
				return
			}

			changed := w.stored()[n]
			result := w.undo(o, c)
			refused := slices.ContainsFunc(result.Refused, func(r Refused) bool { return r.Ticket == n })
			if differences := desktest.UndoDifferences(w.stored()[n], changed); !refused || len(differences) > 0 {
				fail("changed", "ticket %d: refused = %v, differences = %q; want a refusal", n, refused, differences)
			}
		})
	}
}

func TestMoveToAnotherLibraryOffersNoUndo(t *testing.T) {
	w := &world{Store: desktest.NewCurrentStore(), t: t}
	admin := desk.Staff{Account: "ada", Name: "Ada Quill", PublicName: "Ada", Role: desk.RoleAdmin}
	if err := errors.Join(w.Consortium(), w.Admin(&desk.SetStaff{Staff: admin, New: true})); err != nil {
		t.Fatal(err)
	}

	o := w.as("ada")
	n := w.try(o.Actor, &desk.OpenTicket{Department: "north", Subject: "Loans"}).Ticket
	result, err := o.Apply(t.Context(), n, Assign(Assignment{Department: "south", Move: true}))
	if err != nil || result.Ticket.Department != "south" || len(result.Change.Tickets()) > 0 {
		t.Errorf("got %+v, %v, want a moved ticket and no change to undo", result, err)
	}
}
