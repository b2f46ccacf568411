// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestTicketListViews(t *testing.T) {
	l := stafftest.NewLibrary(t)
	mine := l.OpenTicket("Lost card", "a@example.org")
	l.Do("ana", &desk.AssignTicket{Ticket: mine, To: "ana"})
	if err := l.Store.Advance(72 * time.Hour); err != nil {
		t.Fatal(err)
	}

	mailed := l.IngestPatronMail("1", "Is the scanner free today?")
	l.Do("ana", &desk.AddNote{Ticket: mailed, Text: "It is broken again."})

	ana := l.As("ana")
	assertRows := func(path string, want ...string) {
		t.Helper()
		if got := rows(ana.Get(path)); !slices.Equal(got, want) {
			t.Errorf("%s: got tickets %v, want %v", path, got, want)
		}
	}

	p := ana.Get("/tickets")
	p.AssertContains(t, http.StatusOK,
		"Mine 1 Unassigned 1 All open 2", "Is the scanner free today? Email Unassigned", "Phone or desk Ana", "3 days")
	assertRows(p.LinkTo("Mine"), stafftest.Decimal(mine))
	assertRows(p.LinkTo("Unassigned"), stafftest.Decimal(mailed))
	assertRows("/tickets", stafftest.Decimal(mine), stafftest.Decimal(mailed))

	l.IngestPatronMail("2", "I want to kill myself.", desk.MailCandidate{Kind: desk.ByToken, Ticket: mailed})
	assertRows("/tickets", stafftest.Decimal(mailed), stafftest.Decimal(mine))

	if got, want := ana.Get("/tickets?q=lost+card").Location(), "/search?q=is%3Aticket+lost+card"; got != want {
		t.Errorf("search redirects to %q, want %q", got, want)
	}
}

func TestReplyCanKeepTicketOpen(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("Parish records", "a@example.org")
	ana := l.As("ana")
	fields := []string{"text", "I will get back to you.", "state", "open"}

	rejected := ana.Post(stafftest.TicketURL(n)+"/reply", append(fields, "cc", "nonsense")...)
	if rejected.Value("default-state") != "open" {
		t.Error("a rejected reply lost its status after sending")
	}

	ana.PostAndFollow(stafftest.TicketURL(n)+"/reply", fields...).AssertContains(t, http.StatusOK, "Status Open", "Reply due tomorrow 10:00")
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "Tickets 1", "All open 1", "Ana: I will get back to you.")
}

func TestCreateTicketForColleague(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	fields := []string{"text", "Is there a map?", "department", "reference"}

	ana.Get("/tickets/new").AssertContains(t, http.StatusOK, "Assigned to Me Unassigned", "Ben")
	ana.Post("/tickets/new", append(fields, "colleague", "Zed")...).
		AssertContains(t, http.StatusUnprocessableEntity, "Zed", "Is there a map?")
	ana.PostAndFollow("/tickets/new", append(fields, "to", "ben")...).
		AssertContains(t, http.StatusOK, "Ticket 1 created.", "Assigned to Ben")
	ana.PostAndFollow("/tickets/new", append(fields, "to", "-")...).
		AssertContains(t, http.StatusOK, "Assigned to Unassigned")
	ana.PostAndFollow("/tickets/new", append(fields, "to", "unknown")...).
		AssertContains(t, http.StatusOK, "could not be assigned", "Assigned to Ana")
}

func TestCreateTicketFromChatForColleague(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p1", "Mia", "Is there a map?")
	l.Do("ana", &desk.ClaimChat{Chat: chat})

	ana := l.As("ana")
	path := "/chats/" + stafftest.Decimal(chat) + "/do/ticket"
	if p := ana.Get(path); !strings.Contains(p.Body, `value="@ben"`) {
		t.Fatalf("the form does not offer Ben: %s", p.Text())
	}

	ana.Post(path, "key", "ticket-0123456789", "to", "reference", "address", "mia@example.org", "whose", "@ben")
	if got := l.ReadTicket(chat + 1).Assignee; got != "ben" {
		t.Errorf("assignee = %q, want ben", got)
	}
}

func TestTicketHistoryNeedsVerifiedAddress(t *testing.T) {
	l := stafftest.NewLibrary(t)
	earlier := l.IngestPatronMail("1", "May I renew?")
	l.Do("ana", &desk.ReplyTicket{Ticket: earlier, Text: "Yes.", State: desk.TicketClosed})
	verified := l.IngestPatronMail("2", "Is there a map?")
	typed := l.OpenTicket("What did I ask before?", l.ReadTicket(earlier).Email)

	for n, want := range map[uint64]bool{verified: true, typed: false} {
		if got := strings.Contains(l.As("ana").Get(stafftest.TicketURL(n)).Text(), "Ticket #1 ·"); got != want {
			t.Errorf("ticket %d shows history: got %v, want %v", n, got, want)
		}
	}
}

// TestBrowserTicketReplyBox checks that a long thread leaves the reply box in view, that a note is
// separate from the reply, and that the side panel can be reached on a phone.
func TestBrowserTicketReplyBox(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.IngestPatronMail("1", strings.Repeat("A long question.\n", 100))
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	s.WaitFor(stafftest.InWindow + `($("#open-reply")) && ` + stafftest.InWindow + `($(".entry-head"))`)

	s.Click("#open-reply")
	s.TypeIn("#text", "Dear Mia,")
	s.Click(".reply-mode [data-open=none]")
	s.Click("#open-note")
	s.WaitFor(`!$("#reply").checkVisibility()`)
	s.Run(`$("#reply .main").click()`) // as its access key would
	s.TypeIn("#note", "Ask the archivist.")
	s.Click("#add-note [type=submit]")
	s.WaitFor(`$(".entry.staff-note")?.textContent.includes("Ask the archivist.") && $("#text").value === "Dear Mia,"`)

	s.Click("#open-reply")
	s.Resize(390, 800)
	s.WaitFor(stafftest.InWindow + `($("#reply .main")) && !$("#value-with").checkVisibility()`)
	s.Click(".reply-mode [data-open=none]")
	s.Click("#show-details")
	s.WaitFor(stafftest.InWindow + `($("#value-with")) && $("#needs-none").checkVisibility()`)
	s.CheckLayout("ticket details")
}
