// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/web/webtest"
)

// Navigation never focuses a docked chat, so stray typing cannot reach the patron. The access key does
// focus it.
func TestBrowserCursorStaysOutOfTheChat(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	n := v.OpenChat("p1", "Mia", "Where is the map room?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	k := v.OpenTicket("Is there a map?", "jo@patron.example")
	s := stafftest.NewScreen(t, v)
	h := &stafftest.User{Screen: s, Keyboard: true}
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`document.activeElement === $("#pane-text")`)
	const restored = `($("#pane-expand") || all("#pane-lines li:not(.claimed)").length === 1)` // collapsed or expanded
	s.Resize(1600, 800)
	nothing := func(where string) {
		t.Helper()
		s.WaitFor(restored)
		s.Press("not for Mia")
		if s.EvalBool(`$("#pane-text").value !== "" || document.activeElement === $("#pane-text")`) {
			t.Errorf("%s: the composer took the focus or the typed text", where)
		}
		s.Enter()
	}
	for _, path := range []string{stafftest.TicketURL(k), "/tickets", "/faqs", "/replies", "/outbox", "/missed", "/devices", "/board"} {
		s.Open(path)
		nothing(path)
	}
	s.Do(chromedp.Reload())
	nothing("the board, loaded again")
	s.Resize(1280, 800)
	s.Open("/faqs")
	s.WaitFor(restored)
	h.PressAccessKey("m")
	s.WaitFor(`document.activeElement === $("#pane-text")`)
	s.Open("/replies")
	s.WaitFor(`location.pathname === "/replies" && ` + restored)
	s.Run(`history.back()`)
	s.WaitFor(`location.pathname === "/faqs"`)
	nothing("back")

	h.PressAccessKey("m")
	s.Say("On the second floor.")
	s.WaitFor(`all("#pane-lines .mine .tick").length === 1`)
	if got, want := v.Transcript(n)[1:], []string{"staff: On the second floor."}; !slices.Equal(got, want) {
		t.Errorf("sent messages = %q, want %q", got, want)
	}
}

// The composer loses focus when the page enters the back/forward cache.
func TestBrowserBackForwardCache(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Where is the map room?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`document.activeElement === $("#pane-text")`)
	s.Run(`dispatchEvent(new PageTransitionEvent("pagehide", {persisted: true}))`)
	s.WaitFor(`document.activeElement === document.body`)
}

// A slow claim does not switch chats if the operator has started typing in another one.
func TestBrowserChatClaimedWhileTyping(t *testing.T) {
	t.Parallel()
	g := &gatedStore{name: "ClaimChat", came: make(chan struct{}, 1)}
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { g.Store = d.Store; d.Store = g })
	mia := v.OpenChat("p1", "Mia", "Where is the map room?")
	v.Do("ana", &desk.ClaimChat{Chat: mia})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")
	s.Click("#list-mine .chat-row")
	s.WaitFor(`document.activeElement === $("#pane-text")`)

	slowly := func(patron, name string, meanwhile func()) uint64 {
		t.Helper()
		gate := make(chan struct{})
		g.mu.Lock()
		g.gate = gate
		g.mu.Unlock()
		n := v.OpenChat(patron, name, "Hello?")
		s.WaitFor(`$("#ring").textContent.includes("` + name + `")`)
		s.Click("[accesskey=t]")
		<-g.came
		meanwhile()
		close(gate)
		s.WaitFor(`$("#list-mine [data-chat='` + stafftest.Decimal(n) + `']")`)
		return n
	}

	jo := slowly("p2", "Jo", func() {
		s.Click("#pane-text")
		s.Press("On the sec")
	})

	s.WaitFor(`$("#told").textContent.includes("Chat ` + stafftest.Decimal(jo) + ` is yours.")`)
	s.CheckLayout("taken-while-writing")
	s.Say("ond floor.")
	s.WaitFor(`all("#pane-lines .mine .tick").length === 1 && $("#pane-title").textContent.includes("Mia")`)
	slowly("p3", "Kim", func() {})
	s.WaitFor(`$("#pane-title").textContent.includes("Kim") && document.activeElement === $("#pane-text")`) // who waits for it gets it
	if got := v.Transcript(mia); got[len(got)-1] != "staff: On the second floor." || len(v.Transcript(jo)) != 1 {
		t.Errorf("Mia's transcript = %q, Jo's = %q; want the reply only in Mia's", got, v.Transcript(jo))
	}
}

// A transfer does not steal focus. If the open chat disappears, further typing goes to no other chat.
func TestBrowserChatChangesHands(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	first := v.OpenChat("p1", "Mia", "Where is the map room?")
	second := v.OpenChat("p2", "Jo", "Somebody is following me.")
	v.OpenChat("p3", "Kim", "Hello?")
	v.Do("ben", &desk.ClaimChat{Chat: first})
	v.Do("ben", &desk.ClaimChat{Chat: second})
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Click("#start")
	s.Click(`#list-others [data-chat="` + stafftest.Decimal(first) + `"]`)
	s.WaitFor(`document.activeElement === $("#pane-title") && all("#pane-lines li:not(.claimed)").length === 1`)
	v.Do("ben", &desk.TransferChat{Chat: first, To: "ana"})
	v.Do("ana", &desk.AcceptTransfer{Chat: first})
	s.WaitFor(`!$("#pane-do [data-command=release]").hidden && ` + noteSelected)
	v.Server.CloseClientConnections() // what is open comes whole again
	v.PostAsPatron("p1", first, "l2", "Hello?")
	s.WaitFor(`all("#pane-lines li.patron").length === 2`)
	if s.EvalBool(`document.activeElement.matches("textarea")`) {
		t.Error("a transferred chat took the focus")
	}

	s.Click(`#list-others [data-chat="` + stafftest.Decimal(second) + `"]`)
	s.WaitFor(`$("#pane-title").textContent.includes("Jo") && all("#pane-lines li:not(.claimed)").length === 1`)
	s.Click("#pane-note")
	s.Press("He is")
	v.Do("ben", &desk.MarkUrgent{Chat: second})
	s.WaitFor(`$("#pane").hidden`)
	s.Press(" on his way")
	s.Enter()
	if !s.EvalBool(`$("#pane").hidden && document.activeElement === $("#dock")`) {
		t.Errorf("the next key press opened %s, want no chat opened", s.Text(`$("#pane-title").textContent`))
	}
}

// A file dropped on the ticket page is attached to the ticket. Only a drop on the docked chat goes to
// that chat.
func TestBrowserFileForTheTicket(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Where is the map room?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	k := v.OpenTicket("Is there a map?", "jo@patron.example")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open(stafftest.TicketURL(k))
	s.Click("#dock-chats .chip")
	s.WaitFor(`$("#pane-attach") && !$("#pane-attach").hidden`)
	drop := func(onto, name string) {
		s.Run(`$("` + onto + `").dispatchEvent(new DragEvent("drop", {dataTransfer: ` + webtest.Files(name, "%PDF-1.7") + `, bubbles: true, cancelable: true}))`)
	}

	s.Click("#open-reply")
	drop("h1", "for Jo.pdf")
	drop("#reply", "also for Jo.pdf")
	drop("#pane-log", "for Mia.pdf")
	s.WaitFor(`all("#pane-files li").length === 1`)
	s.Click("#pane-send")
	s.WaitFor(`all("#attached input[name=file]").length === 2 && all("#pane-lines .mine a.file").length === 1`)
	if got := s.Text(`$("#pane-lines .mine a.file").textContent`); got != "for Mia.pdf 8 bytes" {
		t.Errorf("Mia received %q, want the file meant for her", got)
	}
}

// gatedStore blocks selected commands, so that tests can observe the state before their commit.
type gatedStore struct {
	desk.Store
	mu   sync.Mutex
	name string
	gate chan struct{}
	came chan struct{}
}

// Do waits at the gate with commands of the guarded name.
func (g *gatedStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	g.mu.Lock()
	gate := g.gate
	if desk.CommandName(r.Command) != g.name {
		gate = nil
	}
	g.mu.Unlock()

	if gate != nil {
		select {
		case g.came <- struct{}{}:
		default:
		}
		select {
		case <-gate:
		case <-ctx.Done():
			return desk.Result{}, ctx.Err()
		}
	}

	return g.Store.Do(ctx, r)
}
