// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// submitForm posts a page's form as it is rendered.
func submitForm(v *stafftest.Visitor, page stafftest.Page, action string, pairs ...string) stafftest.Page {
	return v.PostAndFollow(action, v.Fill(page, action, pairs...)...)
}

func snoozedTicket(l *stafftest.Library, id string) uint64 {
	n := l.IngestPatronMail(id, "Can you order it?")
	l.Do("ana", &desk.SnoozeTicket{Ticket: n, Until: desktest.Start.Add(11 * 24 * time.Hour)})
	return n
}

func TestUndoOfCloseWithoutReplyRestoresTheTicketAfterAReload(t *testing.T) {
	l := stafftest.NewLibrary(t)
	snoozed := snoozedTicket(l, "1")
	covered := l.IngestPatronMail("2", "Where are the maps?")
	l.Do("ana", &desk.AssignTicket{Ticket: covered, To: "ana"})
	l.As("ana").PostAndFollow("/away", "date", "2026-09-21", "deputy", "ben")

	ben := l.As("ben")
	for _, n := range []uint64{snoozed, covered} {
		url := stafftest.TicketURL(n)
		ben.Get(url)
		before := l.ReadTicket(n)
		ben.PostAndFollow(url+"/state", "state", "closed", "no-answer", "1")

		submitForm(ben, ben.Get(url), "/tickets/restore").AssertContains(t, http.StatusOK, "Change undone.", "“No reply needed” was undone.")
		for _, difference := range desktest.UndoDifferences(*l.ReadTicket(n), *before) {
			t.Errorf("ticket %d: %s", n, difference)
		}
	}
}

func TestUndoOfBulkCloseIncludesTheTicketsThatNeededNoConfirmation(t *testing.T) {
	l := stafftest.NewLibrary(t)
	answered := l.IngestPatronMail("1", "Can you order it?")
	waiting := l.IngestPatronMail("2", "Thanks!")
	l.Do("ana", &desk.ReplyTicket{Ticket: answered, Text: "Ordered.", State: desk.TicketPending})

	ana := l.As("ana")
	page := ana.PostAndFollow("/tickets/close", "ticket", stafftest.Decimal(answered), "ticket", stafftest.Decimal(waiting))
	_, confirmation, _ := strings.Cut(page.Body, `id="close-unanswered"`)
	page.Body, _, _ = strings.Cut(confirmation, "</form>")
	page = ana.PostAndFollow("/tickets/close", "ticket", page.Value("ticket"), "no-answer", "1", "undo", page.Value("undo"))
	submitForm(ana, page, "/tickets/restore").AssertContains(t, http.StatusOK, "2 tickets restored.")
	if got := l.TicketStates(answered, waiting); got[0] != desk.TicketPending || got[1] != desk.TicketNew {
		t.Errorf("states = %v, want pending and new", got)
	}
}

func TestUndoneAssignmentIsInTheThread(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := snoozedTicket(l, "1")
	ana := l.As("ana")
	page := ana.PostAndFollow(stafftest.TicketURL(n)+"/assign", "to", "ben")
	submitForm(ana, page, "/tickets/restore").InOrder(t,
		"Assigned to Ben Okoro.", "The assignment was undone. Back with Ana Lima.", "Snoozed again until Friday, 18 September.")
}

func TestUndoneMoveNamesTheDepartmentInTheThread(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	moveAndUndo := func(n uint64) stafftest.Page {
		page := rosa.PostAndFollow(stafftest.TicketURL(n)+"/assign", "department", "digital")
		submitForm(rosa, page, "/tickets/restore")
		return rosa.Get(stafftest.TicketURL(n))
	}

	page := moveAndUndo(l.IngestPatronMail("1", "Where are the maps?"))
	page.InOrder(t, "Moved to Digital Learning.", "Moved to Reference.")
	if strings.Contains(page.Body, "The assignment was undone.") {
		t.Error("the thread has an undone assignment, but the ticket was never assigned")
	}

	moveAndUndo(snoozedTicket(l, "2")).InOrder(t, "Moved to Digital Learning.", "Moved to Reference.", "Back with Ana Lima.")
}

func TestSplitTicketReturnsToTheAbsentOwner(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Can you order it?")
	l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Ordered.", State: desk.TicketPending})
	l.As("ana").PostAndFollow("/away", "date", "2026-09-21", "deputy", "ben")
	l.IngestPatronMail("2", "And where are the maps?", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})

	split := l.Do("ben", &desk.SplitTicket{Ticket: n, Entry: l.NewestEntry(n).N}).Ticket
	l.As("ana").PostAndFollow("/away", "back-now", "1")
	if got := l.ReadTicket(split).Assignee; got != "ana" {
		t.Errorf("assignee = %q, want ana", got)
	}
}

func TestBulkActionThatChangesNothingSaysSo(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := stafftest.Decimal(l.IngestPatronMail("1", "Can you order it?"))
	ana := l.As("ana")
	for _, c := range []struct{ path, field, value, already string }{
		{"assign", "to", "ben", "assigned to Ben Okoro"},
		{"move", "department", "reference", "in that department"},
		{"tag", "tag", "renewals", "tagged"},
		{"postpone", "date", "2026-09-18", "snoozed"},
		{"postpone", "back-now", "1", "unsnoozed"},
		{"close", "no-answer", "1", "closed"},
		{"spam", "seen", "0", "marked as spam"},
	} {
		ana.PostAndFollow("/tickets/"+c.path, c.field, c.value).AssertContains(t, http.StatusOK, "Nothing was selected")
		ana.PostAndFollow("/tickets/"+c.path, "ticket", n, c.field, c.value)
		ana.PostAndFollow("/tickets/"+c.path, "ticket", n, c.field, c.value).
			AssertContains(t, http.StatusOK, "Nothing was changed: the tickets are already "+c.already)
	}
}

func TestSnoozeThatEndsEarlyLeavesItsDate(t *testing.T) {
	const entry = "The snooze until Friday, 18 September ended early."
	const notice = "This ended the snooze until Friday, 18 September."
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	plain := func(id string) string { return stafftest.Decimal(l.IngestPatronMail(id, "Any news?")) }
	snoozed := func(id string) string { return stafftest.Decimal(snoozedTicket(l, id)) }

	for _, post := range [][]string{
		{snoozed("1") + "/assign", "to", "ben"},
		{snoozed("2") + "/state", "state", "new"},
		{snoozed("3") + "/state", "state", "closed", "no-answer", "1"},
		{snoozed("4") + "/merge", "into", plain("5")},
		{plain("6") + "/merge", "into", snoozed("7")},
		{snoozed("8") + "/reply", "text", "It is here.", "state", "closed"},
	} {
		lena.PostAndFollow("/tickets/"+post[0], post[1:]...).AssertContains(t, http.StatusOK, notice, entry)
	}

	moved := snoozed("9")
	lena.PostAndFollow("/tickets/move", "ticket", moved, "department", "digital").AssertContains(t, http.StatusOK, "This ended 1 snooze.")
	l.As("dora").Get("/tickets/"+moved).AssertContains(t, http.StatusOK, entry)

	n := snoozedTicket(l, "10")
	l.Do("ana", &desk.AddNote{Ticket: n, Text: "Asked the supplier."})
	stafftest.AssertBodyLacks(t, lena.Get(stafftest.TicketURL(n)), entry)
	l.IngestPatronMail("11", "Thanks!", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	lena.Get(stafftest.TicketURL(n)).AssertContains(t, http.StatusOK, entry)
}
