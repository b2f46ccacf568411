// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/webtest"
)

// valuesOf writes down the values of a ticket that its row shows.
func valuesOf(l *stafftest.Library, n uint64) string {
	t := l.ReadTicket(n)
	return fmt.Sprint(t.Assignee, "|", t.Department, "|", t.State, "|", t.SnoozedUntil, "|", t.Spam, "|", t.Tags)
}

// postUndo presses the button that a page has beside what it says was done.
func postUndo(v *stafftest.Visitor, p stafftest.Page, key string) stafftest.Page {
	return v.PostAndFollow("/tickets/restore", "key", key, "undo", p.Value("undo"), "values", p.Value("values"), "seen", p.Value("seen"))
}

// Undo restores all of a ticket's properties, for each kind of change and starting state.
func TestTicketValuesAreUndone(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	answered := func(n uint64) { l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Yes."}) }
	tickets := 0

	for state, prepare := range map[string]func(uint64){
		"new":     func(uint64) {},
		"pending": answered,
		"closed without an answer": func(n uint64) {
			l.Do("ana", &desk.SetTicketState{Ticket: n, State: desk.TicketClosed, NoAnswer: true})
		},
		"put off": func(n uint64) {
			l.Do("ana", &desk.AssignTicket{Ticket: n, To: "ana"})
			l.Do("ana", &desk.SnoozeTicket{Ticket: n, Until: l.Store.Now() + 5*24*3600*1000})
		},
	} {
		for _, change := range [][]string{
			{"assign", "to", "ben"}, {"assign", "department", "digital"}, {"state", "state", "open"}, {"postpone", "until", "2026-09-10"}, {"tags", "tag", "renewals"},
		} {
			tickets++
			n := l.OpenTicket(fmt.Sprint("Question ", tickets), fmt.Sprint("p", tickets, "@example.org"))
			prepare(n)
			before := valuesOf(l, n)
			p := rosa.PostAndFollow(stafftest.TicketURL(n)+"/"+change[0], "key", fmt.Sprint("change-key-", tickets), change[1], change[2])
			if valuesOf(l, n) == before {
				t.Errorf("%s ticket: change %v had no effect", state, change)
			}

			postUndo(rosa, p, fmt.Sprint("undo-key-", tickets)).AssertContains(t, http.StatusOK, "Change undone.")
			if got := valuesOf(l, n); got != before {
				t.Errorf("%s ticket after undoing %v = %s, want %s", state, change, got, before)
			}
		}
	}
}

// Undo is rejected if a colleague has reassigned the ticket since.
func TestUndoKeepsAColleaguesChange(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("May I renew?", "mia@example.org")
	ana := l.As("ana")
	p := ana.PostAndFollow(stafftest.TicketURL(n)+"/assign", "key", "assign-key-1", "to", "ana")
	p.AssertContains(t, http.StatusOK, "Ticket assigned to Ana Lima.")
	l.Do("ben", &desk.AssignTicket{Ticket: n, To: "lena"})
	postUndo(ana, p, "undo-key-1").AssertContains(t, http.StatusOK, "That can’t be undone any more", "Assigned to Lena")
}

// A merge names its target in the confirmation and can be undone. Merging into spam is rejected.
func TestMergeNamesTargetTicket(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("May I renew?", "mia@example.org")
	other := l.OpenTicket("Room 3", "jo@example.org")
	spam := l.OpenTicket("You won", "win@spam.example")
	l.Do("ana", &desk.MarkSpam{Ticket: spam})
	ana := l.As("ana")
	ana.PostAndFollow(stafftest.TicketURL(n)+"/merge", "key", "merge-key-1", "into", stafftest.Decimal(spam)).AssertContains(t, http.StatusOK, "Not merged: ticket 3 is spam.")
	p := ana.PostAndFollow(stafftest.TicketURL(n)+"/merge", "key", "merge-key-2", "into", stafftest.Decimal(other))
	p.AssertContains(t, http.StatusOK, "Tickets merged.", "Room 3")
	postUndo(ana, p, "undo-key-1").AssertContains(t, http.StatusOK, "Change undone.")
	if got := l.ReadTicket(n); got.Number != n || got.Merged != 0 {
		t.Errorf("ticket %d was merged into %d, want no merge", n, got.Number)
	}
}

// After a reply is undone, its added recipient is back in the Cc field, and has no checkbox.
func TestRecipientIsListedOnce(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.OpenTicket("May I renew?", "mia@example.org")
	ana := l.As("ana")
	ana.Post(stafftest.TicketURL(n)+"/reply", "ticks", "1", "cc", "law@elsewhere.test", "text", "What do you say?")
	p := ana.PostAndFollow(fmt.Sprintf("%s/entries/%d/undo", stafftest.TicketURL(n), len(l.Entries(n))), "key", "undo-key-1")
	if strings.Contains(p.Body, `name="to" value="law@`) || p.Value("cc") != "law@elsewhere.test" {
		t.Errorf("Cc = %q, want law@elsewhere.test there and not among the other recipients: %s", p.Value("cc"), p.Text())
	}
}

// Undoing a reopen is rejected if the patron has written since.
func TestUndoDoesNotCloseUnansweredTicket(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "May I renew?")
	l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Yes.", State: desk.TicketClosed})
	ana := l.As("ana")
	p := ana.PostAndFollow(stafftest.TicketURL(n)+"/state", "key", "state-key-1", "state", "open")

	l.Do("", &desk.IngestMail{
		Group:      "help",
		Mailbox:    "INBOX",
		Department: "reference",
		From:       l.ReadTicket(n).Email,
		Text:       "And the other book?",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		BodyHash:   fmt.Sprintf("%064d", 7),
		DedupeKey:  fmt.Sprintf("%064d", 7),
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
	})

	postUndo(ana, p, "undo-key-1").AssertContains(t, http.StatusOK, "That can’t be undone any more", "And the other book?")
	if got := l.ReadTicket(n); got.WaitingSince == 0 {
		t.Errorf("the ticket is %s and no longer awaits a reply", got.State)
	}
}

// Ticket property menus restore focus, and a change can be undone by keyboard without losing an
// attachment. Enter in the reason field selects no assignee.
func TestBrowserTicketValues(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenTicket("Is there a map?", "mia@patron.example")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	s.WaitFor(stafftest.InWindow + `($("#open-reply")) && ` + stafftest.InWindow + `($(".thread"))`)

	for _, value := range []string{"department", "state", "later", "tags", "who", "more"} {
		s.Click("#value-" + value + " summary")
		s.WaitFor(`all(".dropdown[open]").length === 1 && $("#value-` + value + ` .dropdown-box").style.maxBlockSize`)
		s.CheckLayout("ticket " + value)
		s.Press(kb.Escape)
		s.WaitFor(`!$(".dropdown[open]") && document.activeElement === $("#value-` + value + ` summary")`)
	}

	s.Click("#open-reply")
	s.Run(`$("#reply").dispatchEvent(new DragEvent("drop", {dataTransfer: ` + webtest.Files("map.pdf", "%PDF-1.7") + `, bubbles: true, cancelable: true}))`)
	s.WaitFor(`$("#attached [name=file]")`)
	s.Click("#value-with summary")
	s.Click("#why")
	s.Say("he knows the maps")
	s.CheckLayout("ticket with")
	s.Click("#value-with [value=ben]")
	s.WaitFor(`$("#value-with summary").textContent === "Ben Okoro" && document.activeElement === $("#undo-what") && $(".thread").textContent.includes("he knows the maps")`)
	s.CheckLayout("ticket undo")
	s.Press(kb.Tab + kb.Enter)
	s.WaitFor(`$("#value-with summary").textContent === "Unassigned" && !$("#undo") && $("#attached").textContent.includes("map.pdf")`)
}
