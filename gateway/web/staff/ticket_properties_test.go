// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/webtest"
)

// valuesOf writes down the values of a ticket that its line shows.
func (l *library) valuesOf(n uint64) string {
	t := l.readTicket(n)
	return fmt.Sprint(t.Assignee, "|", t.Department, "|", t.State, "|", t.PostponedUntil, "|", t.Spam, "|", t.Tags)
}

// undo presses the button that a page has beside what it says was done.
func (v *visitor) undo(p page, key string) page {
	return v.postAndFollow("/tickets/restore", "key", key, "undo", p.value("undo"), "values", p.value("values"), "seen", p.value("seen"))
}

// Undo restores all of a ticket's properties, for each kind of change and starting state.
func TestTicketValuesAreUndone(t *testing.T) {
	l := newLibrary(t)
	rosa := l.as("rosa")
	answered := func(n uint64) { l.do("ana", &desk.ReplyTicket{Ticket: n, Text: "Yes."}) }
	tickets := 0

	for state, prepare := range map[string]func(uint64){
		"new":     func(uint64) {},
		"pending": answered,
		"closed without an answer": func(n uint64) {
			l.do("ana", &desk.SetTicketState{Ticket: n, State: desk.TicketClosed, NoAnswer: true})
		},
		"put off": func(n uint64) {
			l.do("ana", &desk.AssignTicket{Ticket: n, To: "ana"})
			l.do("ana", &desk.PostponeTicket{Ticket: n, Until: l.store.Now() + 5*24*3600*1000})
		},
	} {
		for _, change := range [][]string{
			{"assign", "to", "ben"}, {"assign", "department", "digital"}, {"state", "state", "open"}, {"postpone", "until", "2026-09-10"}, {"tags", "tag", "renewals"},
		} {
			tickets++
			n := l.openTicket(fmt.Sprint("Question ", tickets), fmt.Sprint("p", tickets, "@example.org"))
			prepare(n)
			before := l.valuesOf(n)
			p := rosa.postAndFollow(ticketURL(n)+"/"+change[0], "key", fmt.Sprint("change-key-", tickets), change[1], change[2])
			if l.valuesOf(n) == before {
				t.Errorf("%s, %v: nothing has changed", state, change)
			}

			rosa.undo(p, fmt.Sprint("undo-key-", tickets)).assertContains(t, http.StatusOK, "Change undone.")
			if got := l.valuesOf(n); got != before {
				t.Errorf("%s, %v and back: %s, was %s", state, change, got, before)
			}
		}
	}
}

// Undo is rejected if a colleague has reassigned the ticket since.
func TestUndoKeepsAColleaguesChange(t *testing.T) {
	l := newLibrary(t)
	n := l.openTicket("May I renew?", "mia@example.org")
	ana := l.as("ana")
	p := ana.postAndFollow(ticketURL(n)+"/assign", "key", "assign-key-1", "to", "ana")
	p.assertContains(t, http.StatusOK, "Ticket assigned to Ana Lima.")
	l.do("ben", &desk.AssignTicket{Ticket: n, To: "lena"})
	ana.undo(p, "undo-key-1").assertContains(t, http.StatusOK, "That can’t be undone any more", "Assigned to Lena")
}

// A merge names its target in the confirmation and can be undone. Merging into spam is rejected.
func TestMergeNamesTargetTicket(t *testing.T) {
	l := newLibrary(t)
	n := l.openTicket("May I renew?", "mia@example.org")
	other := l.openTicket("Room 3", "jo@example.org")
	spam := l.openTicket("You won", "win@spam.example")
	l.do("ana", &desk.MarkSpam{Ticket: spam})
	ana := l.as("ana")
	ana.postAndFollow(ticketURL(n)+"/merge", "key", "merge-key-1", "into", decimal(spam)).assertContains(t, http.StatusOK, "Not merged: ticket 3 is spam.")
	p := ana.postAndFollow(ticketURL(n)+"/merge", "key", "merge-key-2", "into", decimal(other))
	p.assertContains(t, http.StatusOK, "Ticket 1 was merged into this one, “Room 3”, from")
	ana.undo(p, "undo-key-1").assertContains(t, http.StatusOK, "Change undone.")
	if got := l.readTicket(n); got.Number != n || got.Merged != 0 {
		t.Errorf("ticket %d leads to %d", n, got.Number)
	}
}

// After a reply is undone, its added recipient is back in the Cc field, and has no checkbox.
func TestRecipientIsListedOnce(t *testing.T) {
	l := newLibrary(t)
	n := l.openTicket("May I renew?", "mia@example.org")
	ana := l.as("ana")
	ana.post(ticketURL(n)+"/reply", "ticks", "1", "cc", "law@elsewhere.test", "text", "What do you say?")
	p := ana.postAndFollow(fmt.Sprintf("%s/entries/%d/undo", ticketURL(n), len(l.entries(n))), "key", "undo-key-1")
	if strings.Contains(p.body, `name="to" value="law@`) || p.value("cc") != "law@elsewhere.test" {
		t.Errorf("the field has %q, and the page says %s", p.value("cc"), p.text())
	}
}

// Undoing a reopen is rejected if the patron has written since.
func TestUndoDoesNotCloseUnansweredTicket(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "May I renew?")
	l.do("ana", &desk.ReplyTicket{Ticket: n, Text: "Yes.", State: desk.TicketClosed})
	ana := l.as("ana")
	p := ana.postAndFollow(ticketURL(n)+"/state", "key", "state-key-1", "state", "open")

	l.do("", &desk.IngestMail{
		Group:      "help",
		Mailbox:    "INBOX",
		Department: "reference",
		From:       l.readTicket(n).Email,
		Text:       "And the other book?",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
		BodyHash:   fmt.Sprintf("%064d", 7),
		DedupeKey:  fmt.Sprintf("%064d", 7),
		Candidates: []desk.MailCandidate{{Kind: desk.ByToken, Ticket: n}},
	})

	ana.undo(p, "undo-key-1").assertContains(t, http.StatusOK, "That can’t be undone any more", "And the other book?")
	if got := l.readTicket(n); got.WaitingSince == 0 {
		t.Errorf("the ticket is %s, and nobody waits", got.State)
	}
}

// Ticket property menus restore focus, and a change can be undone by keyboard without losing an
// attachment. Enter in the reason field selects no assignee.
func TestBrowserTicketValues(t *testing.T) {
	v := newLive(t)
	n := v.openTicket("Is there a map?", "mia@patron.example")
	s := newScreen(t, v)
	s.signIn("ana")
	s.open(ticketURL(n))
	s.waitFor(inWindow + `($("#open-reply")) && ` + inWindow + `($(".thread"))`)

	for _, value := range []string{"department", "state", "later", "tags", "who", "more"} {
		s.click("#value-" + value + " summary")
		s.waitFor(`all(".dropdown[open]").length === 1 && $("#value-` + value + ` .dropdown-box").style.translate`)
		s.checkLayout("ticket " + value)
		s.press(kb.Escape)
		s.waitFor(`!$(".dropdown[open]") && document.activeElement === $("#value-` + value + ` summary")`)
	}

	s.click("#open-reply")
	s.run(`$("#reply").dispatchEvent(new DragEvent("drop", {dataTransfer: ` + webtest.Files("map.pdf", "%PDF-1.7") + `, bubbles: true, cancelable: true}))`)
	s.waitFor(`$("#attached [name=file]")`)
	s.click("#value-with summary")
	s.click("#why")
	s.say("he knows the maps")
	s.checkLayout("ticket with")
	s.click("#value-with [value=ben]")
	s.waitFor(`$("#value-with summary").textContent === "Ben Okoro" && document.activeElement === $("#undo") && $(".thread").textContent.includes("he knows the maps")`)
	s.checkLayout("ticket undo")
	s.press(kb.Enter)
	s.waitFor(`$("#value-with summary").textContent === "Unassigned" && !$("#undo") && $("#attached").textContent.includes("map.pdf")`)
}
