// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// Navigation never focuses a docked chat, so stray typing cannot reach the patron. The access key does
// focus it.
func TestBrowserCursorStaysOutOfTheChat(t *testing.T) {
	v := newLive(t, func(_ *session.Config, d *Deps) { d.Board.SessionGrace = time.Minute })
	n := v.openChat("p1", "Mia", "Where is the map room?")
	v.do("ana", &desk.ClaimChat{Chat: n})
	k := v.openTicket("Is there a map?", "jo@patron.example")
	s := newScreen(t, v)
	h := &hand{screen: s, keys: true}
	s.signIn("ana")
	s.click("#list-mine .chat-row")
	s.waitFor(`document.activeElement === $("#pane-text")`)
	const restored = `($("#pane-expand") || all("#pane-lines li:not(.claimed)").length === 1)` // collapsed or expanded
	s.resize(1600, 800)
	nothing := func(where string) {
		t.Helper()
		s.waitFor(restored)
		s.press("not for Mia")
		if s.evalBool(`$("#pane-text").value !== "" || document.activeElement === $("#pane-text")`) {
			t.Errorf("%s: the cursor is in the chat's field", where)
		}
		s.enter()
	}
	for _, path := range []string{ticketURL(k), "/tickets", "/faqs", "/replies", "/outbox", "/missed", "/devices", "/board"} {
		s.open(path)
		nothing(path)
	}
	s.Do(chromedp.Reload())
	nothing("the board, loaded again")
	s.resize(1280, 800)
	s.open("/faqs")
	s.waitFor(restored)
	h.access("m")
	s.waitFor(`document.activeElement === $("#pane-text")`)
	s.open("/replies")
	s.waitFor(`location.pathname === "/replies" && ` + restored)
	s.run(`history.back()`)
	s.waitFor(`location.pathname === "/faqs"`)
	nothing("back")

	h.access("m")
	s.say("On the second floor.")
	s.waitFor(`all("#pane-lines .mine .tick").length === 1`)
	if got, want := v.transcript(n)[1:], []string{"staff: On the second floor."}; !slices.Equal(got, want) {
		t.Errorf("sent lines = %q, want %q", got, want)
	}
}

// The composer loses focus when the page enters the back/forward cache.
func TestBrowserBackForwardCache(t *testing.T) {
	v := newLive(t)
	n := v.openChat("p1", "Mia", "Where is the map room?")
	v.do("ana", &desk.ClaimChat{Chat: n})
	s := newScreen(t, v)
	s.signIn("ana")
	s.click("#list-mine .chat-row")
	s.waitFor(`document.activeElement === $("#pane-text")`)
	s.run(`dispatchEvent(new PageTransitionEvent("pagehide", {persisted: true}))`)
	s.waitFor(`document.activeElement === document.body`)
}

// A slow claim does not switch chats if the operator has started typing in another one.
func TestBrowserTakenWhileWriting(t *testing.T) {
	g := &gatedStore{name: "ClaimChat", came: make(chan struct{}, 1)}
	v := newLive(t, func(_ *session.Config, d *Deps) { g.Store = d.Store; d.Store = g })
	mia := v.openChat("p1", "Mia", "Where is the map room?")
	v.do("ana", &desk.ClaimChat{Chat: mia})
	s := newScreen(t, v)
	s.signIn("ana")
	s.click("#start")
	s.click("#list-mine .chat-row")
	s.waitFor(`document.activeElement === $("#pane-text")`)

	slowly := func(patron, name string, meanwhile func()) uint64 {
		t.Helper()
		gate := make(chan struct{})
		g.mu.Lock()
		g.gate = gate
		g.mu.Unlock()
		n := v.openChat(patron, name, "Hello?")
		s.waitFor(`$("#ring").textContent.includes("` + name + `")`)
		s.click("[accesskey=t]")
		<-g.came
		meanwhile()
		close(gate)
		s.waitFor(`$("#list-mine [data-chat='` + decimal(n) + `']")`)
		return n
	}

	jo := slowly("p2", "Jo", func() {
		s.click("#pane-text")
		s.press("On the sec")
	})

	s.waitFor(`$("#told").textContent.includes("Chat ` + decimal(jo) + ` is yours.")`)
	s.checkLayout("taken-while-writing")
	s.say("ond floor.")
	s.waitFor(`all("#pane-lines .mine .tick").length === 1 && $("#pane-title").textContent.includes("Mia")`)
	slowly("p3", "Kim", func() {})
	s.waitFor(`$("#pane-title").textContent.includes("Kim") && document.activeElement === $("#pane-text")`) // who waits for it gets it
	if got := v.transcript(mia); got[len(got)-1] != "staff: On the second floor." || len(v.transcript(jo)) != 1 {
		t.Errorf("Mia has %q, Jo %q", got, v.transcript(jo))
	}
}

// A transfer does not steal focus. If the open chat disappears, further typing goes to no other chat.
func TestBrowserChatChangesHands(t *testing.T) {
	v := newLive(t)
	first := v.openChat("p1", "Mia", "Where is the map room?")
	second := v.openChat("p2", "Jo", "Somebody is following me.")
	v.openChat("p3", "Kim", "Hello?")
	v.do("ben", &desk.ClaimChat{Chat: first})
	v.do("ben", &desk.ClaimChat{Chat: second})
	s := newScreen(t, v)
	s.signIn("ana")
	s.click("#start")
	s.click(`#list-others [data-chat="` + decimal(first) + `"]`)
	s.waitFor(`document.activeElement === $("#pane-title") && all("#pane-lines li:not(.claimed)").length === 1`)
	v.do("ben", &desk.TransferChat{Chat: first, To: "ana"})
	v.do("ana", &desk.AcceptTransfer{Chat: first})
	s.waitFor(`$("#pane-text").placeholder === "Reply to Mia" && $("#pane-hint").textContent === ""`)
	v.srv.CloseClientConnections() // what is open comes whole again
	v.postAsPatron("p1", first, "l2", "Hello?")
	s.waitFor(`all("#pane-lines li.patron").length === 2`)
	if s.evalBool(`document.activeElement === $("#pane-text")`) {
		t.Error("the cursor has moved into the field of a chat that has come over")
	}

	s.click(`#list-others [data-chat="` + decimal(second) + `"]`)
	s.waitFor(`$("#pane-title").textContent.includes("Jo") && all("#pane-lines li:not(.claimed)").length === 1`)
	s.click("#pane-text")
	s.press("He is")
	v.do("ben", &desk.MarkUrgent{Chat: second})
	s.waitFor(`$("#pane").hidden`)
	s.press(" on his way")
	s.enter()
	if !s.evalBool(`$("#pane").hidden && document.activeElement === $("#dock")`) {
		t.Errorf("the next key press has opened %s", s.text(`$("#pane-title").textContent`))
	}
}

// A file dropped on the ticket page is attached to the ticket. Only a drop on the docked chat goes to
// that chat.
func TestBrowserFileForTheTicket(t *testing.T) {
	v := newLive(t)
	n := v.openChat("p1", "Mia", "Where is the map room?")
	v.do("ana", &desk.ClaimChat{Chat: n})
	k := v.openTicket("Is there a map?", "jo@patron.example")
	s := newScreen(t, v)
	s.signIn("ana")
	s.open(ticketURL(k))
	s.click("#dock-chats .chip")
	s.waitFor(`$("#pane-attach") && !$("#pane-attach").hidden`)
	drop := func(onto, name string) {
		s.run(`$("` + onto + `").dispatchEvent(new DragEvent("drop", {dataTransfer: ` + webtest.Files(name, "%PDF-1.7") + `, bubbles: true, cancelable: true}))`)
	}

	s.click("#open-reply")
	drop("h1", "for Jo.pdf")
	drop("#reply", "also for Jo.pdf")
	drop("#pane-log", "for Mia.pdf")
	s.waitFor(`all("#pane-files li").length === 1`)
	s.click("#pane-send")
	s.waitFor(`all("#attached input[name=file]").length === 2 && all("#pane-lines .mine a.file").length === 1`)
	if got := s.text(`$("#pane-lines .mine a.file").textContent`); got != "for Mia.pdf 1 kB" {
		t.Errorf("Mia has got %q", got)
	}
}
