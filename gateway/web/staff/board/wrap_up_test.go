// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// endUndecidedChats lets three of Ana's chats time out. The second has an email address.
func endUndecidedChats(v *stafftest.Live) {
	for i, c := range []struct{ name, question, reply string }{
		{"Sofia Nguyen", "Are renewals possible by phone?", "Yes, on weekdays."},
		{"Elif Kaur", "Can you get a thesis from another university?", "Usually, yes. Let me see who holds it."},
		{"", "Is a group room free on Friday?", "Hello, how can I help?"},
	} {
		n := v.OpenChat(fmt.Sprint("p", i+1), c.name, c.question)
		v.Do("ana", &desk.ClaimChat{Chat: n})
		v.Do("ana", &desk.PostChatMessage{Chat: n, Text: c.reply})
	}

	v.DoAsPatron("p1", &desk.PostChatMessage{Chat: 1, Text: "that worked, thank you!"})
	v.DoAsPatron("p1", &desk.LeaveChat{Chat: 1})
	v.DoAsPatron("p2", &desk.SetContact{Chat: 2, Email: "elif@patron.test"})
	v.AdvanceClock(16 * time.Minute)
}

func TestBrowserWrapUp(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	var reference desk.Department
	v.Read(func(r desk.Reader) error {
		d, err := r.Department("reference")
		reference = *d
		return err
	})
	reference.Greeting = "The second floor is closed until Friday. Ask at the front desk and we’ll fetch your books."
	v.DoAsAdmin(&desk.SetDepartment{Department: reference})

	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	endUndecidedChats(v)
	now := v.Store.Now()
	v.DoAsAdmin(&desk.SetCalendar{Calendar: desk.Calendar{
		Department: "reference",
		Open:       []desk.Interval{{From: now, To: now.Add(9 * time.Hour)}},
		Shifts: []desk.ShiftInterval{
			{Staff: "lena", Interval: desk.Interval{From: now, To: now.Add(time.Hour)}},
			{Staff: "ana", Interval: desk.Interval{From: now.Add(5 * time.Minute), To: now.Add(4 * time.Hour)}},
		},
	}})
	s.WaitFor(`all("#wrap-up li").length === 3 && $("#wrap-up-1").textContent.includes("Patron left")`)
	s.Open("/board")
	s.WaitFor(`$("#start-here").innerText.includes("starts in 5 minutes") && all("#shift-rota li").length === 1`)
	s.CheckLayout("wrap-up")

	s.Click("#wrap-up-1 [data-tag=renewals]")
	s.Click("#wrap-up-1 [value=close]")
	s.WaitFor(`!$("#wrap-up-1") && $("#told").textContent.includes("Chat 1 is marked as answered and tagged renewals")`)

	// Triage to another team, changing nothing but the department and the reply.
	s.Click("#wrap-up-2 [value=followup]")
	s.WaitFor(`$("#dock-form").open`)
	s.Run(`($("#dock-form select").value = "digital", $("#dock-form textarea").value = "I've passed this on.")`)
	s.CheckLayout("wrap-up-ticket")
	s.Click("#dock-form .main")
	s.WaitFor(`$("#told").textContent.includes("Chat 2 is now ticket 4. Digital Learning will answer it.")`)
	if got := v.ReadTicket(4); got.State != desk.TicketOpen || got.Assignee != "" {
		t.Errorf("the ticket is %s with %q, want open and unassigned", got.State, got.Assignee)
	}
	v.As("dora").Get(stafftest.TicketURL(4)).AssertContains(t, http.StatusOK, "Moved to Digital Learning.")

	s.Open("/sign-out/chats")
	s.WaitFor(`all("#wrap-up li").length === 1`)
	s.CheckLayout("wrap-up-end-shift")
	s.Click("[name=stay]")
	s.WaitFor(`$("#news b")?.textContent === "1" && $("#wrap-up").hidden`)
	s.WaitFor(`$(".flash").textContent.includes("Your shift has ended")`)
	s.Click("#start")
	s.WaitFor(`!$(".flash")`)
}

func TestBrowserWrapUpInOpenedChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	endUndecidedChats(v)

	// The chat list has the chats to wrap up only while another one is open.
	v.Do("ana", &desk.ClaimChat{Chat: v.OpenChat("p4", "Jo", "Do you have a scanner?")})
	s.WaitFor(`all("#list-to-tag li").length === 3`)
	s.Click(`#list-mine [data-chat="4"]`)
	s.WaitFor(`$("#pane-name").textContent === "Jo" && $("#pane-wrap-up").hidden`)

	open := func(chat int) {
		s.Run(fmt.Sprintf(`$("#list-to-tag [data-chat='%d'] .chat-row").click()`, chat))
		s.WaitFor(`!$("#pane-wrap-up").hidden && $("#pane-do [data-command=close]").hidden`)
	}

	open(1)
	s.CheckLayout("wrap-up-in-chat")
	s.Run(`$("#pane-answered").click()`)
	s.WaitFor(`$("#dock-form").open && $("#form-title").textContent === "Answered"`)
	s.Run(`$("#dock-form [value=renewals]").click()`)
	s.Click("#dock-form .main")
	s.WaitFor(`$("#pane-wrap-up").hidden && $("#pane-log").textContent.includes("marked as answered and tagged renewals")`)

	s.WaitFor(`all("#list-to-tag li").length === 2`)
	open(2)
	s.Run(`$("#pane-follow-up").click()`)
	s.WaitFor(`$("#pane-wrap-up").hidden && $("dialog[open]")?.textContent.includes("Create ticket")`)

	s.Open("/chats/3")
	s.WaitFor(`$("main .shift-decision")`)
	s.CheckLayout("wrap-up-chat-page")
}

func TestBrowserWrapUpAsSoonAsPatronLeaves(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	for i, name := range []string{"Sofia Nguyen", "Elif Kaur", "Jo"} {
		patron := fmt.Sprint("p", i+1)
		n := v.OpenChat(patron, name, "Are renewals possible by phone?")
		v.Do("ana", &desk.ClaimChat{Chat: n})
		v.Do("ana", &desk.PostChatMessage{Chat: n, Text: "Yes, on weekdays."})
	}
	v.DoAsPatron("p2", &desk.SetContact{Chat: 2, Email: "elif@patron.test"})

	s.WaitFor(`all("#list-mine li").length === 3`)
	s.Click(`#list-mine [data-chat="1"]`)
	s.WaitFor(`$("#pane-name").textContent === "Sofia Nguyen" && $("#pane-wrap-up").hidden`)
	for n := range uint64(3) {
		v.DoAsPatron(fmt.Sprint("p", n+1), &desk.LeaveChat{Chat: n + 1})
	}
	s.WaitFor(`!$("#pane-wrap-up").hidden`)
	s.CheckLayout("wrap-up-left")
	s.Run(`$("#pane-follow-up").click()`)
	s.WaitFor(`document.body.textContent.includes("Chat 1 is listed under Missed chats")`)

	s.Open("/sign-out/chats")
	s.WaitFor(`all("#wrap-up li").length === 2`)
	s.WaitFor(`!$("#hand-over-form .card") && new FormData($("#hand-over-form")).has("chat-2")`)
	s.CheckLayout("wrap-up-left-end-shift")
	s.TypeIn("#wrap-up-2 textarea", "Ask the archive.")
	s.Click("#wrap-up-2 [value=followup]")
	s.WaitFor(`!$("#hand-over-2") && $("#told").textContent.includes("continues in ticket 4")`)
	s.Click("#wrap-up-3 [data-tag=renewals]")
	s.Click("#wrap-up-3 [value=close]")
	s.WaitFor(`!$("#hand-over-3")`)
	v.As("ana").Get("/chats/2").AssertContains(t, http.StatusOK, "Ask the archive.")

	v.Read(func(r desk.Reader) error {
		if missed := r.MissedPage("", desk.PageRequest{Limit: 5}).Rows; len(missed) != 1 || missed[0].Number != 1 {
			t.Errorf("got missed chats %+v, want chat 1", missed)
		}
		return nil
	})
	if v.ReadTicket(4).WaitingSince == 0 {
		t.Error("ticket 4 does not wait for a reply")
	}
}

func TestWrapUpOnChatPage(t *testing.T) {
	v := stafftest.NewLive(t)
	endUndecidedChats(v)
	ana := v.As("ana")

	const offer = `aria-label="Wrap up"`
	if p := ana.Get("/chats/1"); !strings.Contains(p.Body, offer) {
		t.Errorf("a chat to wrap up: got %s, want the wrap-up buttons", p.Text())
	}
	ana.Post("/chats/1/do/close").AssertContains(t, http.StatusUnprocessableEntity, "needs a tag", "renewals")

	for name, p := range map[string]stafftest.Page{
		"a colleague's chat":  v.As("lena").Get("/chats/2"),
		"an answered chat":    ana.PostAndFollow("/chats/1/do/close", "tags", "renewals"),
		"a chat to follow up": ana.PostAndFollow("/chats/3/do/followup"),
	} {
		p.AssertContains(t, http.StatusOK, "Chat details")
		if strings.Contains(p.Body, offer) {
			t.Errorf("%s: got the wrap-up buttons, want none", name)
		}
	}

	if p := ana.PostAndFollow("/chats/2/do/followup"); !strings.Contains(p.Body, `action="/chats/2/do/ticket"`) {
		t.Errorf("follow-up with an email address: got %s, want the Create ticket form", p.Text())
	}
}

func TestWrapUpWithoutJavaScript(t *testing.T) {
	v := stafftest.NewLive(t)
	endUndecidedChats(v)
	ana := v.As("ana")

	ana.Get("/sign-out/chats").AssertContains(t, http.StatusOK, "To wrap up", "Sofia Nguyen: that worked")
	ana.PostAndFollow("/chats/1/do/close", "tags", "", "back", "/board").AssertContains(t, http.StatusOK, "needs a tag")
	ana.PostAndFollow("/chats/3/do/followup", "tags", "", "back", "/missed").
		AssertContains(t, http.StatusOK, "Is a group room free on Friday?")
}
