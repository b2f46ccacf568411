// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBulkCloseAndUndo(t *testing.T) {
	l := stafftest.NewLibrary(t)
	a := l.OpenTicket("Lost my card", "a@example.org")
	b := l.OpenTicket("Scanner", "b@example.org")
	c := l.OpenTicket("Parking", "c@example.org")
	l.Do("ana", &desk.SetTicketState{Ticket: b, State: desk.TicketPending, NoAnswer: true})
	v := l.As("ana")
	v.PostAndFollow("/tickets/close", "key", "close-too-early", "ticket", stafftest.Decimal(a)).
		AssertContains(t, http.StatusOK, "Nothing was changed: a patron is waiting for a reply, or an email is on hold.")
	list := v.Get("/tickets?whose=")
	key := list.Value("key")
	form := []string{"key", key, "no-answer", "1", "seen", list.Value("seen"), "back", list.Value("back"), "ticket", stafftest.Decimal(a), "ticket", stafftest.Decimal(b), "ticket", "99", "ticket", "x"}

	for range 2 { // a second press of the button does nothing more
		p := v.Post("/tickets/close", form...)
		if p.Status != http.StatusSeeOther {
			t.Fatalf("close: got %d %s, want 303", p.Status, p.Text())
		}
		if want := []desk.TicketState{desk.TicketClosed, desk.TicketClosed, desk.TicketNew}; !slices.Equal(l.TicketStates(a, b, c), want) {
			t.Fatalf("states = %v, want %v", l.TicketStates(a, b, c), want)
		}
		if strings.Contains(p.Location(), "undo=") {
			list = v.Get(p.Location())
			list.AssertContains(t, http.StatusOK, "2 tickets closed. Undo", "Parking")
		}
	}

	p := v.PostAndFollow("/tickets/restore", "key", "restore-0123456789", "undo", list.Value("undo"))
	p.AssertContains(t, http.StatusOK, "2 tickets restored.", "Lost my card", "Waiting for patron 1")
	if want := []desk.TicketState{desk.TicketNew, desk.TicketPending, desk.TicketNew}; !slices.Equal(l.TicketStates(a, b, c), want) {
		t.Errorf("statuses after undo = %v, want %v", l.TicketStates(a, b, c), want)
	}
}

func TestUndoNeedsTheChange(t *testing.T) {
	l := stafftest.NewLibrary(t)
	a := l.OpenTicket("Lost my card", "a@example.org")
	closed := l.Do("ana", &desk.SetTicketState{Ticket: a, State: desk.TicketClosed, NoAnswer: true})

	assertUndo := func(key, suffix string, want desk.TicketState) {
		t.Helper()
		l.As("ana").PostAndFollow("/tickets/restore", "key", key, "undo", "closed:"+stafftest.Decimal(a)+suffix)
		if got := l.TicketStates(a)[0]; got != want {
			t.Errorf("%q: got %s, want %s", suffix, got, want)
		}
	}
	assertUndo("restore-without", "", desk.TicketClosed)
	assertUndo("restore-by-values", "~"+ticketops.Fingerprint(l.ReadTicket(a))+".open", desk.TicketClosed)
	assertUndo("restore-with-it", "@"+stafftest.Decimal(closed.Seq), desk.TicketNew)
}

// Bulk actions ignore tickets outside the user's departments.
func TestBulkChecksPermissions(t *testing.T) {
	l := stafftest.NewLibrary(t)
	a := l.OpenTicket("Lost my card", "a@example.org")
	l.As("dora").PostAndFollow("/tickets/close", "key", "close-01234567", "ticket", stafftest.Decimal(a)).AssertContains(t, http.StatusOK, "no longer available")

	assigned := l.Do("ana", &desk.AssignTicket{Ticket: a, To: "ben"})
	token := "assigned:" + stafftest.Decimal(a) + "@" + stafftest.Decimal(assigned.Seq)
	l.As("dora").PostAndFollow("/tickets/restore", "key", "close-12345678", "undo", token).AssertContains(t, http.StatusOK, "Nothing was changed")
	if got := l.ReadTicket(a); got.State != desk.TicketNew || got.Assignee != "ben" {
		t.Errorf("ticket is %s and with %q, want new and with ben", got.State, got.Assignee)
	}
}

// Bulk assignment and tagging validate their input and can be undone.
func TestBulkAssignAndTag(t *testing.T) {
	l := stafftest.NewLibrary(t)
	a := l.OpenTicket("Lost my card", "a@example.org")
	b := l.OpenTicket("Scanner", "b@example.org")
	l.Do("ana", &desk.AssignTicket{Ticket: a, To: "lena"})
	l.Do("ana", &desk.TagTicket{Ticket: b, Tags: []string{"printing"}})

	now := func() (out []string) {
		for _, n := range []uint64{a, b} {
			ticket := l.ReadTicket(n)
			out = append(out, ticket.Assignee+" "+strings.Join(ticket.Tags, "+"))
		}
		return out
	}

	v := l.As("ana")
	v.Get("/tickets").AssertContains(t, http.StatusOK, "Assign to…", "Add tag", "Ben", "printing")
	change := func(what string, want []string, says string, form ...string) {
		t.Helper()
		list := v.PostAndFollow("/tickets/"+what, append(form, "key", "many-key-"+what+stafftest.Decimal(uint64(len(says))), "back", "/tickets?state=new", "ticket", stafftest.Decimal(a), "ticket", stafftest.Decimal(b))...)
		list.AssertContains(t, http.StatusOK, says)
		if got := now(); !slices.Equal(got, want) {
			t.Errorf("%s: %q, want %q", what, got, want)
		}
		if list.Value("undo") == "" {
			return
		}

		v.PostAndFollow("/tickets/restore", "key", "back-key-"+what+stafftest.Decimal(uint64(len(says))), "undo", list.Value("undo")).AssertContains(t, http.StatusOK, "restored")
		if got := now(); !slices.Equal(got, []string{"lena ", " printing"}) {
			t.Errorf("assignees and tags after undoing %s = %q, want the original ones", what, got)
		}
	}

	change("assign", []string{"ben ", "ben printing"}, "2 tickets assigned to Ben Okoro. Ben Okoro is offline.", "to", "ben")
	change("assign", []string{" ", " printing"}, "1 ticket unassigned.", "to", "-")
	change("assign", []string{"lena ", " printing"}, "choose an assignee", "to", "")
	change("tag", []string{"lena printing", " printing"}, "1 ticket tagged.", "tag", "printing")
	change("tag", []string{"lena ", " printing"}, "their department doesn’t have this tag", "tag", "no such tag")
}

func TestBulkDismissMissedChats(t *testing.T) {
	l := stafftest.NewLibrary(t)
	a := l.OpenMissedChat("p1", "Nora", "Is it open?")
	b := l.OpenMissedChat("p2", "", "hello")
	c := l.OpenMissedChat("p3", "Kim", "Maps?")
	v := l.As("ana")
	v.Get("/missed").AssertContains(t, http.StatusOK, "Select chat "+stafftest.Decimal(a), "Dismiss selected")
	v.PostAndFollow("/missed/dismiss", "key", "dismiss-0001", "chat", stafftest.Decimal(a), "chat", stafftest.Decimal(b)).AssertContains(t, http.StatusOK, "enter a reason")
	v.PostAndFollow("/missed/dismiss", "key", "dismiss-0002", "why", "tests").AssertContains(t, http.StatusOK, "Nothing was selected")
	v.PostAndFollow("/missed/dismiss", "key", "dismiss-0003", "why", strings.Repeat("x", 501), "chat", stafftest.Decimal(a)).AssertContains(t, http.StatusOK, "longer than 500")
	v.PostAndFollow("/missed/dismiss", "key", "dismiss-0004", "why", "only tests", "chat", stafftest.Decimal(a), "chat", stafftest.Decimal(b), "chat", "99").
		AssertContains(t, http.StatusOK, "2 chats dismissed", "1 skipped", "Kim")
	for n, want := range map[uint64]desk.ChatState{a: desk.Dismissed, b: desk.Dismissed, c: desk.Missed} {
		if got := l.Chat(n).State; got != want {
			t.Errorf("%d is %s, want %s", n, got, want)
		}
	}

	if got := l.Transcript(a); !slices.Contains(got, "note: only tests") {
		t.Errorf("messages = %v, want a note with the reason", got)
	}
	// Somebody else was first.
	v.PostAndFollow("/missed/dismiss", "key", "dismiss-0005", "why", "again", "chat", stafftest.Decimal(a)).AssertContains(t, http.StatusOK, "Nothing was changed: already changed by a colleague")
}
