// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// endUndecidedChats lets three of Ana's chats time out. The second has an email address.
func (v *live) endUndecidedChats() {
	for i, c := range []struct{ name, question, reply string }{
		{"Sofia Nguyen", "Are renewals possible by phone?", "Yes, on weekdays."},
		{"Elif Kaur", "Can you get a thesis from another university?", "Usually, yes. Let me see who holds it."},
		{"", "Is a group room free on Friday?", "Hello, how can I help?"},
	} {
		n := v.openChat(fmt.Sprint("p", i+1), c.name, c.question)
		v.do("ana", &desk.ClaimChat{Chat: n})
		v.do("ana", &desk.PostLine{Chat: n, Text: c.reply})
	}

	v.doAsPatron("p1", &desk.PostLine{Chat: 1, Text: "that worked, thank you!"})
	v.doAsPatron("p1", &desk.LeaveChat{Chat: 1})
	v.doAsPatron("p2", &desk.SetContact{Chat: 2, Email: "elif@patron.test"})
	v.advanceClock(16 * time.Minute)
}

func TestBrowserWrapUp(t *testing.T) {
	v := newLive(t)
	var reference desk.Department
	v.read(func(r desk.Reader) error {
		d, err := r.Department("reference")
		reference = *d
		return err
	})
	reference.Notice = "The second floor is closed until Friday. Ask at the front desk and we’ll fetch your books."
	v.doAsAdmin(&desk.SetDepartment{Department: reference})

	s := newScreen(t, v)
	s.signIn("ana")
	v.endUndecidedChats()
	now := v.store.Now()
	v.doAsAdmin(&desk.SetCalendar{Calendar: desk.Calendar{
		Department: "reference",
		Open:       []desk.Interval{{From: now, To: now.Add(9 * time.Hour)}},
		Shifts: []desk.ShiftInterval{
			{Staff: "lena", Interval: desk.Interval{From: now, To: now.Add(time.Hour)}},
			{Staff: "ana", Interval: desk.Interval{From: now.Add(5 * time.Minute), To: now.Add(4 * time.Hour)}},
		},
	}})
	s.waitFor(`all("#wrap-up li").length === 3 && $("#wrap-up-1").textContent.includes("Patron left")`)
	s.open("/board")
	s.waitFor(`$("#start-here").innerText.includes("starts in 5 minutes") && all("#shift-rota li").length === 2`)
	s.checkLayout("wrap-up")

	s.click("#wrap-up-1 [data-tag=renewals]")
	s.click("#wrap-up-1 [value=close]")
	s.waitFor(`!$("#wrap-up-1") && $("#told").textContent.includes("Chat 1 is marked as answered and tagged renewals")`)

	// Triage to another team, changing nothing but the department and the reply.
	s.click("#wrap-up-2 [value=followup]")
	s.waitFor(`$("#dock-form").open`)
	s.run(`($("#dock-form select").value = "digital", $("#dock-form textarea").value = "I've passed this on.")`)
	s.checkLayout("wrap-up-ticket")
	s.click("#dock-form .main")
	s.waitFor(`$("#told").textContent.includes("Chat 2 is now ticket 4. Digital Learning will answer it.")`)
	if got := v.readTicket(4); got.State != desk.TicketOpen || got.Assignee != "" {
		t.Errorf("the ticket is %s with %q, want open and unassigned", got.State, got.Assignee)
	}
	v.as("dora").get(ticketURL(4)).assertContains(t, http.StatusOK, "Moved to Digital Learning.")

	s.open("/sign-out/chats")
	s.waitFor(`all("#wrap-up li").length === 1`)
	s.checkLayout("wrap-up-end-shift")
	s.click("[name=stay]")
	s.waitFor(`$("#news b")?.textContent === "1" && $("#wrap-up").hidden`)
}

func TestBrowserWrapUpInOpenedChat(t *testing.T) {
	v := newLive(t)
	s := newScreen(t, v)
	s.signIn("ana")
	v.endUndecidedChats()

	// The chat list has the chats to wrap up only while another one is open.
	v.do("ana", &desk.ClaimChat{Chat: v.openChat("p4", "Jo", "Do you have a scanner?")})
	s.waitFor(`all("#list-to-tag li").length === 3`)
	s.click(`#list-mine [data-chat="4"]`)
	s.waitFor(`$("#pane-name").textContent === "Jo" && $("#pane-wrap-up").hidden`)

	open := func(chat int) {
		s.run(fmt.Sprintf(`$("#list-to-tag [data-chat='%d'] .chat-row").click()`, chat))
		s.waitFor(`!$("#pane-wrap-up").hidden && $("#pane-do [data-command=close]").hidden`)
	}

	open(1)
	s.checkLayout("wrap-up-in-chat")
	s.run(`$("#pane-answered").click()`)
	s.waitFor(`$("#dock-form").open && $("#form-title").textContent === "Answered"`)
	s.run(`$("#dock-form [value=renewals]").click()`)
	s.click("#dock-form .main")
	s.waitFor(`$("#pane-wrap-up").hidden && $("#pane-log").textContent.includes("marked as answered and tagged renewals")`)

	s.waitFor(`all("#list-to-tag li").length === 2`)
	open(2)
	s.run(`$("#pane-follow-up").click()`)
	s.waitFor(`$("#pane-wrap-up").hidden && $("dialog[open]")?.textContent.includes("Create ticket")`)

	s.open("/chats/3")
	s.waitFor(`$("main .shift-decision")`)
	s.checkLayout("wrap-up-chat-page")
}

func TestBrowserWrapUpAsSoonAsPatronLeaves(t *testing.T) {
	v := newLive(t)
	s := newScreen(t, v)
	s.signIn("ana")
	for i, name := range []string{"Sofia Nguyen", "Elif Kaur", "Jo"} {
		patron := fmt.Sprint("p", i+1)
		n := v.openChat(patron, name, "Are renewals possible by phone?")
		v.do("ana", &desk.ClaimChat{Chat: n})
		v.do("ana", &desk.PostLine{Chat: n, Text: "Yes, on weekdays."})
	}
	v.doAsPatron("p2", &desk.SetContact{Chat: 2, Email: "elif@patron.test"})

	s.waitFor(`all("#list-mine li").length === 3`)
	s.click(`#list-mine [data-chat="1"]`)
	s.waitFor(`$("#pane-name").textContent === "Sofia Nguyen" && $("#pane-wrap-up").hidden`)
	for n := range uint64(3) {
		v.doAsPatron(fmt.Sprint("p", n+1), &desk.LeaveChat{Chat: n + 1})
	}
	s.waitFor(`!$("#pane-wrap-up").hidden`)
	s.checkLayout("wrap-up-left")
	s.run(`$("#pane-follow-up").click()`)
	s.waitFor(`document.body.textContent.includes("Chat 1 is listed under Missed chats")`)

	s.open("/sign-out/chats")
	s.waitFor(`all("#wrap-up li").length === 2`)
	s.checkLayout("wrap-up-left-end-shift")
	s.click("#wrap-up-2 [value=followup]")
	s.waitFor(`!$("#hand-over-2") && $("#told").textContent.includes("continues in ticket 4")`)
	s.click("#wrap-up-3 [data-tag=renewals]")
	s.click("#wrap-up-3 [value=close]")
	s.waitFor(`!$("#hand-over-3")`)

	v.read(func(r desk.Reader) error {
		if missed := r.MissedPage("", desk.PageRequest{Limit: 5}).Rows; len(missed) != 1 || missed[0].Number != 1 {
			t.Errorf("got missed chats %+v, want chat 1", missed)
		}
		return nil
	})
	if v.readTicket(4).WaitingSince == 0 {
		t.Error("ticket 4 does not wait for a reply")
	}
}

func TestWrapUpOnChatPage(t *testing.T) {
	v := newLive(t)
	v.endUndecidedChats()
	ana := v.as("ana")

	const offer = `aria-label="Wrap up"`
	if p := ana.get("/chats/1"); !strings.Contains(p.body, offer) {
		t.Errorf("a chat to wrap up: got %s, want the wrap-up buttons", p.text())
	}
	ana.post("/chats/1/do/close").assertContains(t, http.StatusUnprocessableEntity, "needs a tag", "renewals")

	for name, p := range map[string]page{
		"a colleague's chat":  v.as("lena").get("/chats/2"),
		"an answered chat":    ana.postAndFollow("/chats/1/do/close", "tags", "renewals"),
		"a chat to follow up": ana.postAndFollow("/chats/3/do/followup"),
	} {
		p.assertContains(t, http.StatusOK, "Chat details")
		if strings.Contains(p.body, offer) {
			t.Errorf("%s: got the wrap-up buttons, want none", name)
		}
	}

	if p := ana.postAndFollow("/chats/2/do/followup"); !strings.Contains(p.body, `action="/chats/2/do/ticket"`) {
		t.Errorf("follow-up with an email address: got %s, want the Create ticket form", p.text())
	}
}

func TestWrapUpWithoutJavaScript(t *testing.T) {
	v := newLive(t)
	v.endUndecidedChats()
	ana := v.as("ana")

	ana.get("/sign-out/chats").assertContains(t, http.StatusOK, "To wrap up", "Sofia Nguyen: that worked")
	ana.postAndFollow("/chats/1/do/close", "tags", "", "back", "/board").assertContains(t, http.StatusOK, "needs a tag")
	ana.postAndFollow("/chats/3/do/followup", "tags", "", "back", "/missed").
		assertContains(t, http.StatusOK, "Is a group room free on Friday?")
}

func TestBrowserStatusSurvivesReload(t *testing.T) {
	v := newLive(t)
	n := v.openTicket("Do you have the 1911 census?", "mia@patron.test")
	s := newScreen(t, v)
	s.signIn("ana")
	s.open(ticketURL(n))
	s.run(`($("#after").value = "open", $("#after").dispatchEvent(new Event("change")))`)

	s.open(ticketURL(n))
	s.waitFor(`$("#after").value === "open"`)
}
