// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func lastingSessions(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute }

func TestTicketShowsNewerChatMessagesBelowReply(t *testing.T) {
	l := stafftest.NewLibrary(t)
	chat := l.OpenChat("p1", "Mia", "How do I renew?")
	l.Do("ana", &desk.ClaimChat{Chat: chat})
	n := l.Do("ana", &desk.OpenTicket{
		Chat:    chat,
		Email:   "mia@patron.example",
		Subject: "Renewals",
		Answer:  "In your account.",
	}).Ticket
	l.PostAsPatron("p1", chat, "l2", "It says blocked.")
	l.PostAsPatron("p1", chat, "l3", "What now?")
	ana := l.As("ana")
	ana.Get(stafftest.TicketURL(n)).InOrder(t, "How do I renew?", "In your account.", "Later in the chat", "It says blocked.", "What now?")
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "No open tickets")

	l.Do("ana", &desk.CloseChat{Chat: chat, Tags: []string{"renewals"}})
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "Renewals", "1 new")
	p := ana.Get(stafftest.TicketURL(n))
	p.InOrder(t, "How do I renew?", "In your account.", "in chat #1", "It says blocked.", "What now?")
	if thread, _, _ := strings.Cut(p.Text(), "Quote their message"); strings.Count(thread, "It says blocked.") != 1 {
		t.Errorf("the message does not appear exactly once:\n%s", p.Text())
	}
}

// A lead sees live waiting times for colleagues' chats, and who is busy with an urgent one.
func TestBrowserWaitsWithColleagues(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	mia := v.OpenChat("p1", "Mia", "Where are the maps?")
	jo := v.OpenChat("p2", "Jo", "Do you have a scanner?")
	v.AdvanceClock(2 * time.Minute)
	v.Do("ben", &desk.ClaimChat{Chat: mia})
	v.Do("ana", &desk.ClaimChat{Chat: jo})
	s := stafftest.NewScreen(t, v)
	s.SignIn("lena")
	const turns = `all("#list-others .chat-row").map((a) => a.querySelector(".where").textContent.split(" · ")[0] + ": " + a.querySelector(".when").textContent).join(", ")`
	s.WaitFor(turns + ` === "with Ben: 2 min, with Ana: 2 min"`)
	v.Do("ben", &desk.PostChatMessage{Chat: mia, Kind: desk.TextMessage, Text: "On the third floor."})
	s.WaitFor(turns + ` === "with Ana: 2 min, with Ben: "`)
	s.CheckLayout("with-colleagues")

	const ben = `$("#colleagues [data-to=ben]").parentElement.textContent`
	v.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: "lena"}})
	v.Do("ben", &desk.MarkUrgent{Chat: mia})
	s.WaitFor(ben + `.includes("Busy")`)
	v.DoAsPatron("p1", &desk.LeaveChat{Chat: mia})
	s.WaitFor(`!` + ben + `.includes("Busy") && document.body.textContent.includes("The patron has left urgent chat 1")`)
	s.Open("/urgent")
	s.WaitFor(`$("main").textContent.includes("the patron has left")`)
	s.CheckLayout("urgent-gone")
}

func TestBrowserMissedChatsCountInTheMenu(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	mia := v.OpenChat("p1", "Mia", "My exam is tomorrow.")
	jo := v.OpenChat("p2", "Jo", "So is mine.")
	v.DoAsPatron("p1", &desk.SetContact{Chat: mia, Email: "mia@patron.example"})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`all("#list-waiting .chat-row").length === 2`)
	v.DoAsPatron("p1", &desk.LeaveChat{Chat: mia})
	v.DoAsPatron("p2", &desk.LeaveChat{Chat: jo})
	s.WaitFor(`$("#missed-chats").textContent === "2" && $("#unread-tickets").textContent === "1"`)
	s.Open("/missed")
	s.WaitFor(`all(".missed h2 a").map((a) => a.textContent).sort().join() === "Jo #2,Mia #1"`)
	s.CheckLayout("missed")
	v.As("ana").Get("/faqs").AssertContains(t, http.StatusOK, "Missed chats 2", "Tickets 1") // without scripts
}

func TestBrowserNoAnswerNeededIsUndone(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.IngestPatronMail("1", "Is the reading room open?")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(n))
	s.Run(`$("[accesskey=o]").click()`)
	s.WaitFor(`$("#no-answer")`)
	s.CheckLayout("no-answer")
	s.Run(`$("[accesskey=z]").click()`)
	s.WaitFor(`$("[name=no-answer]") && !$("#no-answer")`)
	if got := v.ReadTicket(n); got.State != desk.TicketNew || len(got.Waiting) != 1 {
		t.Errorf("the ticket is %s with %d waiting, want new with 1", got.State, len(got.Waiting))
	}
}

func TestOutOfOffice(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Can you order it?")
	l.Do("ana", &desk.ReplyTicket{Ticket: n, Text: "Yes.", State: desk.TicketPending})
	ana := l.As("ana")
	ben := l.As("ben")
	ana.Post("/away", "key", "away-0001", "date", "2020-01-01", "deputy", "ben").AssertContains(t, http.StatusUnprocessableEntity, "Choose a date between tomorrow")
	ana.PostAndFollow("/away", "key", "away-0002", "date", "2026-09-21", "deputy", "ben").AssertContains(t, http.StatusOK, "You are back on Monday, 21 September.")
	ana.Get("/tickets").AssertContains(t, http.StatusOK, "You are out of office until Monday, 21 September")

	l.IngestPatronMail("2", "Please call me today.", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	ben.Get("/tickets").AssertContains(t, http.StatusOK, "Tickets 1", "Ben Okoro for")
	ben.Get(stafftest.TicketURL(n)).AssertContains(t, http.StatusOK, "Assigned to Ben Okoro, covering for Ana Lima")
	l.Do("ben", &desk.ReplyTicket{Ticket: n, Text: "I'll call at two.", State: desk.TicketPending})
	if p := ben.Get(stafftest.TicketURL(n)); !strings.Contains(p.Body, "<bdi>Ana Lima</bdi><svg") {
		t.Errorf("the ticket was not reassigned to Ana: %s", p.Text())
	}

	l.IngestPatronMail("3", "Has it come?", desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	ana.PostAndFollow("/away", "key", "away-0003", "date", "2026-09-21", "deputy", "ben", "back-now", "1").AssertContains(t, http.StatusOK, "Welcome back!")
	if got := l.ReadTicket(n); got.Assignee != "ana" {
		t.Errorf("assignee = %q, want ana", got.Assignee)
	}
}

// A patron who may be in danger is flagged in the queue, missed chats, the ticket list and the ticket.
func TestBrowserDangerIsMarkedWhereItWaits(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, lastingSessions)
	v.OpenChat("p0", "Jo", "Have you Durkheim's Suicide?")
	mia := v.OpenChat("p1", "Mia", "can someone help")
	noor := v.OpenChat("p2", "Noor", "hello")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.WaitFor(`all("#list-waiting .chat-row").length === 3`)
	v.PostAsPatron("p1", mia, "l2", "i dont want to live")
	v.PostAsPatron("p2", noor, "l2", "i want to kill myself")
	s.WaitFor(`all("#list-waiting .warning").map((w) => w.checkVisibility()).join() === "true,true,false"`)
	s.CheckLayout("danger-queue")

	v.DoAsPatron("p2", &desk.SetContact{Chat: noor, Email: "noor@patron.example"})
	v.DoAsPatron("p1", &desk.LeaveChat{Chat: mia})
	v.DoAsPatron("p2", &desk.LeaveChat{Chat: noor})
	for _, path := range []string{"/missed", "/tickets", "/tickets/4"} {
		s.Open(path)
		s.WaitFor(`/may be in danger/i.test(($("main .badge.danger") ?? $("#warnings .remark.warn")).textContent)`)
		s.CheckLayout("danger" + strings.ReplaceAll(path, "/", "-"))
	}
}
