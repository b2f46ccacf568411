// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// tellBot sends Ana's message to the XMPP bot, in a ticket's conversation unless ticket is 0.
func tellBot(l *stafftest.Library, ticket uint64, body string) console.Response {
	l.T.Helper()
	in := console.Input{Actor: desk.StaffActor("ana", ""), Conversation: console.Conversation{Ticket: ticket}, Body: body}
	response, err := console.New(l.Store, l.Store.Now, console.Options{}).Handle(l.T.Context(), in)
	if err != nil {
		l.T.Fatal(err)
	}
	return response
}

// describeTicket summarises everything that the ticket operations change.
func describeTicket(l *stafftest.Library, n uint64) string {
	t := l.ReadTicket(n)
	words := []string{"#" + stafftest.Decimal(t.Number), t.Department, cmp.Or(t.Assignee, "unassigned"), string(t.List())}
	if t.SnoozedUntil != 0 {
		words = append(words, t.SnoozedUntil.Std().UTC().Format("Mon 2"))
	}
	words = append(words, t.Tags...)

	for _, e := range l.Entries(n) {
		if e.From == desk.FromStaff {
			words = append(words, fmt.Sprintf("%s(%s):%s", e.Kind, e.Mail, e.Text))
		}
	}
	return strings.Join(words, " ")
}

// ticketOperations lists each operation with its input at the entry points that offer it. Forms are a
// path followed by names and values. Tickets 1 and 2 are new emails.
var ticketOperations = []struct {
	name       string
	page, bulk []string
	bot        []string // messages in ticket 1
	want       string
	undo       bool // the pages offer Undo
}{
	{
		name: "reply",
		page: []string{"reply", "text", "Yes."},
		bot:  []string{"Yes.", "!send"},
		want: "#1 reference ana pending public(wanted):Yes.",
	},
	{
		name: "note",
		page: []string{"note", "text", "Checking."},
		bot:  []string{"!note Checking."},
		want: "#1 reference unassigned new note():Checking.",
	},
	{
		name: "assign",
		page: []string{"assign", "to", "ben"},
		bulk: []string{"assign", "to", "ben"},
		bot:  []string{"!assign ben"},
		want: "#1 reference ben new",
		undo: true,
	},
	{
		name: "snooze until a closed day",
		page: []string{"postpone", "until", "2026-09-12"},
		bulk: []string{"postpone", "until", "2026-09-12"},
		bot:  []string{"!snooze 2026-09-12"},
		want: "#1 reference ana postponed Mon 14",
		undo: true,
	},
	{
		name: "tag",
		page: []string{"tags", "tag", "renewals"},
		bulk: []string{"tag", "tag", "renewals"},
		bot:  []string{"!tag renewals"},
		want: "#1 reference unassigned new renewals",
		undo: true,
	},
	{
		name: "tag in other letter case",
		page: []string{"tags", "tag", "Renewals"},
		bulk: []string{"tag", "tag", "RENEWALS"},
		bot:  []string{"!tag Renewals"},
		want: "#1 reference unassigned new renewals",
		undo: true,
	},
	{
		name: "close",
		page: []string{"state", "state", "closed", "no-answer", "1"},
		bulk: []string{"close", "no-answer", "1"},
		bot:  []string{"!close", "!close"}, // the first shows the unread question
		want: "#1 reference unassigned closed",
	},
	{
		name: "spam",
		page: []string{"spam"},
		bulk: []string{"spam"},
		want: "#1 reference unassigned spam",
	},
	{
		name: "merge",
		page: []string{"merge", "into", "2"},
		want: "#2 reference unassigned new",
		undo: true,
	},
}

func newTwoTicketLibrary(t *testing.T) *stafftest.Library {
	t.Helper()
	l := stafftest.NewLibrary(t)
	l.IngestPatronMail("1", "May I renew?")
	l.IngestPatronMail("2", "Is room 3 free?")
	return l
}

func assertTicket(t *testing.T, l *stafftest.Library, n uint64, want string) {
	t.Helper()
	if got := describeTicket(l, n); got != want {
		t.Errorf("ticket %d: got %q, want %q", n, got, want)
	}
}

func TestTicketOperationsAtEveryEntryPoint(t *testing.T) {
	for _, op := range ticketOperations {
		for _, entry := range []struct {
			name, prefix string
			fields       []string
		}{{"page", "/tickets/1/", op.page}, {"bulk", "/tickets/", op.bulk}} {
			if entry.fields == nil {
				continue
			}

			t.Run(op.name+"/"+entry.name, func(t *testing.T) {
				l := newTwoTicketLibrary(t)
				ana := l.As("ana")
				before := describeTicket(l, 1)
				p := ana.PostAndFollow(entry.prefix+entry.fields[0], slices.Concat(entry.fields[1:], []string{"ticket", "1"})...)
				assertTicket(t, l, 1, op.want)

				if op.undo || entry.name == "bulk" {
					postUndo(ana, p, "undo-key-1")
					assertTicket(t, l, 1, before)
				}
			})
		}

		if op.bot != nil {
			t.Run(op.name+"/bot", func(t *testing.T) {
				l := newTwoTicketLibrary(t)
				for _, body := range op.bot {
					t.Log(tellBot(l, 1, body).Text)
				}
				assertTicket(t, l, 1, op.want)
			})
		}
	}
}

func TestCreateForColleagueAtEveryEntryPoint(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.As("ana").Post("/tickets/new", "department", "reference", "subject", "Maps", "email", "mia@example.org",
		"to", "ben", "answer", "Ben will write.", "state", "pending")

	bot := console.New(l.Store, l.Store.Now, console.Options{})
	_, err := bot.Submit(t.Context(), console.Input{Actor: desk.StaffActor("ana", "")}, "ticket", map[string][]string{
		"to": {"reference"}, "text": {"Maps"}, "address": {"mia@example.org"},
		"whose": {"@ben"}, "answer": {"Ben will write."}, "status": {"pending"},
	})
	if err != nil {
		t.Fatal(err)
	}

	assertTicket(t, l, 1, "#1 reference ben open public(wanted):Ben will write.")
	assertTicket(t, l, 2, "#2 reference ben open public(wanted):Ben will write.")
}

func TestReadsAreAuditedAtEveryEntryPoint(t *testing.T) {
	l := newTwoTicketLibrary(t)
	l.As("ana").Get(stafftest.TicketURL(1))
	tellBot(l, 0, "2")

	for _, n := range []uint64{1, 2} {
		found, err := desk.Get(t.Context(), l.Store, desk.StaffActor("rosa", ""), func(rd desk.Reader) []*desk.AuditEntry {
			return rd.AuditLog(desk.AuditFilter{Ref: n}, desk.PageRequest{Limit: 10}).Rows
		})
		isRead := func(e *desk.AuditEntry) bool { return e.By == "ana" && e.What == desk.AuditRead }
		if !slices.ContainsFunc(found, isRead) {
			t.Errorf("ticket %d: got %v, %v; want a read by ana", n, found, err)
		}
	}
}

func TestListsFilterBeforeTheLimit(t *testing.T) {
	l := stafftest.NewLibrary(t)
	open := func(subject, assignee string) uint64 {
		return l.Do("ben", &desk.OpenTicket{Department: "reference", Subject: subject, Assignee: assignee}).Ticket
	}
	for range 510 {
		open("Backlog", "ben")
	}
	first := open("Atlas", "ana")
	open("Globe", "ana")
	l.Do("ben", &desk.TagTicket{Ticket: open("Toner", ""), Tags: []string{"printing"}})

	ana := l.As("ana")
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "Mine 2 ")
	ana.Get("/tickets?whose=mine").AssertContains(t, http.StatusOK, "Atlas", "Globe")
	ana.Get("/tickets?whose=nobody").AssertContains(t, http.StatusOK, "Toner")
	ana.Get("/tickets?tag=printing").AssertContains(t, http.StatusOK, "Toner")
	ana.Get(stafftest.TicketURL(first)+"?list=whose%3Dmine").AssertContains(t, http.StatusOK, "Next: #512 Globe")

	if got := tellBot(l, 0, "tickets").Text; !strings.HasPrefix(got, "3 tickets.") {
		t.Errorf("bot: got %q, want 3 tickets", got)
	}
}

func TestBulkUndoKeepsLaterChanges(t *testing.T) {
	for _, action := range [][]string{
		{"assign", "to", "ben"}, {"postpone", "until", "2026-09-10"}, {"close", "no-answer", "1"}, {"spam", "not", ""},
	} {
		t.Run(action[0], func(t *testing.T) {
			l := newTwoTicketLibrary(t)
			ana := l.As("ana")
			list := ana.PostAndFollow("/tickets/"+action[0], action[1], action[2], "ticket", "1", "ticket", "2")
			l.Do("lena", &desk.AssignTicket{Ticket: 2, To: "lena"})
			want := describeTicket(l, 2)

			for range 2 { // a double click reports the same result
				postUndo(ana, list, "undo-key-1").AssertContains(t, http.StatusOK, "1 ticket restored; 1 skipped")
			}
			assertTicket(t, l, 1, "#1 reference unassigned new")
			assertTicket(t, l, 2, want)
		})
	}
}

func TestUndoOfHandOverRestoresStatusAndSnooze(t *testing.T) {
	for _, c := range []struct {
		status  desk.TicketState
		snoozed bool
	}{{desk.TicketPending, false}, {desk.TicketClosed, false}, {desk.TicketOpen, true}, {desk.TicketPending, true}} {
		for _, path := range []string{"/tickets/1/assign", "/tickets/assign"} {
			t.Run(fmt.Sprint(c, path), func(t *testing.T) {
				l := newTwoTicketLibrary(t)
				l.Do("ana", &desk.ReplyTicket{Ticket: 1, Text: "Yes.", State: c.status})
				if c.snoozed {
					l.Do("ana", &desk.SnoozeTicket{Ticket: 1, Until: l.Store.Now().Add(72 * time.Hour)})
				}
				want := valuesOf(l, 1)

				ana := l.As("ana")
				p := ana.PostAndFollow(path, "to", "ben", "ticket", "1")
				assertTicket(t, l, 1, "#1 reference ben open public(wanted):Yes.")
				postUndo(ana, p, "undo-key-1")
				if got := valuesOf(l, 1); got != want {
					t.Errorf("after undo: got %s, want %s", got, want)
				}

				// If the patron writes in between, the ticket returns but stays open.
				p = ana.PostAndFollow(path, "to", "ben", "ticket", "1")
				l.IngestPatronMail("3", "And the other book?", desk.MailCandidate{Kind: desk.ByToken, Ticket: 1})
				postUndo(ana, p, "undo-key-2")
				assertTicket(t, l, 1, "#1 reference ana open public(wanted):Yes.")
			})
		}
	}
}
