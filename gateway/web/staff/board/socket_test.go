// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"
	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestBoardAlone(t *testing.T) {
	v := stafftest.NewLive(t)
	ana := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	ready := ana.WaitFor("ready")
	if ready["reset"] != true || ready["show"] != "online" {
		t.Errorf("ready = %v, want reset and online", ready)
	}
	ana.WaitFor("board", func(f stafftest.Object) bool {
		return f["board"].(stafftest.Object)["me"].(stafftest.Object)["duty"] == "on"
	})

	n := v.OpenChat("p1", "Mia", "how do i renew a book?")
	ring := ana.WaitFor("ring", stafftest.Has("chat", float64(n)))
	if text := fmt.Sprint(ring["text"]); !strings.Contains(text, "Mia") || !strings.Contains(text, "renew a book") {
		t.Errorf("ring text = %q, want the patron's name and question", text)
	}
	ana.WaitFor("board", func(f stafftest.Object) bool {
		w := f["board"].(stafftest.Object)["waiting"].([]any)
		return len(w) == 1 && w[0].(stafftest.Object)["rings"] != 0.0 && w[0].(stafftest.Object)["page"] == "/renew?x=1"
	})
	v.Eventually("the ring is known to be received", func() bool { return slices.Contains(v.Chat(n).RingAcked, "ana") })

	ana.Send(stafftest.Object{"type": "run", "id": "claim-0001", "chat": n, "command": "claim", "values": stafftest.Object{}})
	if a := ana.Answer("claim-0001"); a["refused"] != nil || v.Chat(n).Owner != "ana" {
		t.Fatalf("claim = %v, want ana to own the chat", a)
	}
	ana.Send(stafftest.Object{"type": "open", "chat": n})
	chat := ana.WaitFor("chat", stafftest.Has("chat", float64(n)))
	h := chat["head"].(stafftest.Object)
	if h["writable"] != true || len(chat["lines"].([]any)) != 1 {
		t.Errorf("chat = %v, want it writable with one message", chat)
	}
	v.PostAsPatron("p1", n, "l2", "It is due today.")
	ana.WaitFor("line", func(f stafftest.Object) bool {
		return f["line"].(stafftest.Object)["text"] == "It is due today." && f["line"].(stafftest.Object)["n"] == 2.0
	})
	ana.Send(stafftest.Object{"type": "say", "id": "say-00001", "chat": n, "text": "On your account page."})
	if a := ana.Answer("say-00001"); a["posted"] != true || a["line"] != 3.0 {
		t.Errorf("answer = %v, want it posted as message 3", a)
	}
	ana.WaitFor("line", func(f stafftest.Object) bool {
		l := f["line"].(stafftest.Object)
		return l["mine"] == true && l["id"] == "say-00001"
	})
	ana.Send(stafftest.Object{"type": "form", "id": "form-0001", "chat": n, "command": "close"})
	form := ana.WaitFor("form", stafftest.Has("id", "form-0001"))["form"].(stafftest.Object)
	if form["title"] != "Close chat" || len(form["fields"].([]any)) == 0 {
		t.Errorf("form = %v, want Close chat with its fields", form)
	}
	ana.Send(stafftest.Object{"type": "run", "id": "close-0001", "chat": n, "command": "close", "values": stafftest.Object{"tags": []string{"renewals"}}})
	if a := ana.Answer("close-0001"); a["refused"] != nil {
		t.Errorf("answer = %v, want no refusal", a)
	}
	if c := v.Chat(n); c.State != desk.Closed || !slices.Equal(c.Tags, []string{"renewals"}) {
		t.Errorf("the chat is %s with tags %v, want closed with [renewals]", c.State, c.Tags)
	}
	want := []string{"patron: how do i renew a book?", "patron: It is due today.", "staff: On your account page."}
	if diff := cmp.Diff(want, v.Transcript(n)); diff != "" {
		t.Errorf("messages (-want +got):\n%s", diff)
	}
}

// When two operators claim a chat concurrently, one wins and the other is told who did.
func TestConcurrentClaimsHaveOneWinner(t *testing.T) {
	v := stafftest.NewLive(t)
	boards := map[string]*stafftest.BoardClient{
		"ana": v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"}), "lena": v.OpenBoard(v.Session("lena"), stafftest.Object{"show": "online"}),
	}

	for round := range 8 {
		n := v.OpenChat(fmt.Sprint("p", round), "", "Hello?")
		id := fmt.Sprintf("claim-%04d", round)
		var both sync.WaitGroup
		answers := map[string]stafftest.Object{}
		var mu sync.Mutex

		for account, b := range boards {
			both.Go(func() {
				b.Send(stafftest.Object{"type": "run", "id": id, "chat": n, "command": "claim", "values": stafftest.Object{}})
				a := b.Answer(id)
				mu.Lock()
				defer mu.Unlock()
				answers[account] = a
			})
		}

		both.Wait()
		owner := v.Chat(n).Owner
		for account, a := range answers {
			switch {
			case account == owner && a["refused"] != nil:
				t.Errorf("%s won chat %d but got the refusal %v", account, n, a)
			case account != owner && (a["refused"] != "conflict" || !strings.Contains(fmt.Sprint(a["text"]), map[string]string{"ana": "Ana", "lena": "Lena"}[owner])):
				t.Errorf("%s lost chat %d to %s and got %v, want a conflict that names the winner", account, n, owner, a)
			}
		}

		v.Do(owner, &desk.TagChat{Chat: n, Tags: []string{"printing"}})
		v.Do(owner, &desk.CloseChat{Chat: n, Force: true})
	}
}

// A reconnecting page resumes its session from its cursor, with each missed message once and no stale
// rings.
func TestResumeAfterDisconnect(t *testing.T) {
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	token := v.Session("ana")
	first := v.OpenBoard(token, stafftest.Object{"show": "online"})
	n := v.OpenChat("p1", "Mia", "Hello?")
	first.Send(stafftest.Object{"type": "run", "id": "claim-0001", "chat": n, "command": "claim", "values": stafftest.Object{}})
	first.Answer("claim-0001")
	v.PostAsPatron("p1", n, "l2", "before the cut")
	seen := first.WaitFor("line", func(f stafftest.Object) bool { return f["line"].(stafftest.Object)["text"] == "before the cut" })
	epoch := first.WaitFor("ready")["epoch"]
	_ = first.Conn.CloseNow()
	session := v.SessionsOf("ana")[0].ID

	v.PostAsPatron("p1", n, "l3", "during the cut")
	v.PostAsPatron("p1", n, "l4", "and once more")
	again := v.OpenBoard(token, stafftest.Object{"show": "online", "epoch": epoch, "after": seen["seq"]})
	if ready := again.WaitFor("ready"); ready["reset"] == true {
		t.Errorf("ready = %v, want no reset", ready)
	}
	v.PostAsPatron("p1", n, "l5", "after the cut")
	again.WaitFor("line", func(f stafftest.Object) bool { return f["line"].(stafftest.Object)["text"] == "after the cut" })
	var got []string
	for _, f := range again.Past {
		switch f["type"] {
		case "line":
			got = append(got, fmt.Sprint(f["line"].(stafftest.Object)["text"]))
		case "ring":
			t.Errorf("got a ring for a chat that is no longer waiting: %v", f)
		}
	}
	if diff := cmp.Diff([]string{"during the cut", "and once more"}, got); diff != "" {
		t.Errorf("messages (-want +got):\n%s", diff)
	}
	if all := v.SessionsOf("ana"); len(all) != 1 || all[0].ID != session {
		t.Errorf("sessions after resuming = %v, want only the original one", all)
	}
}

// If a chat was claimed and released during a disconnection, replaying the claim must not cancel the
// new ring.
func TestResumeKeepsANewRing(t *testing.T) {
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { d.Board.SessionGrace = time.Minute })
	token := v.Session("ana")
	first := v.OpenBoard(token, stafftest.Object{"show": "online"})
	ready := first.WaitFor("ready")
	n := v.OpenChat("p1", "Mia", "Hello?")
	ring := first.WaitFor("ring")
	_ = first.Conn.CloseNow()
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.ReleaseChat{Chat: n})
	watching := v.OpenBoard(token, stafftest.Object{"show": "online", "page": "page-00000002"})
	watching.WaitFor("ready")
	m := v.OpenChat("p2", "Jo", "And films?")
	watching.WaitFor("ring", func(f stafftest.Object) bool { return f["chat"] == float64(m) }) // the node has passed all of that on

	again := v.OpenBoard(token, stafftest.Object{"show": "online", "epoch": ready["epoch"], "after": ring["seq"]})
	again.WaitFor("ready")
	last := v.OpenChat("p3", "Gita", "And maps?")
	again.WaitFor("ring", func(f stafftest.Object) bool { return f["chat"] == float64(last) })
	for _, f := range again.Past {
		if f["type"] == "answered" {
			t.Errorf("a waiting chat stopped ringing: %v", f)
		}
	}
}

// A missing or invalid cursor gets a reset, which makes the page reload its chats.
func TestInvalidCursorsCauseReset(t *testing.T) {
	v := stafftest.NewLive(t)
	for name, hello := range map[string]stafftest.Object{
		"a new page":        {},
		"another epoch":     {"epoch": 7, "after": 3},
		"from the future":   {"epoch": 1, "after": 1 << 40},
		"without an epoch":  {"after": 3},
		"without a history": {"epoch": 1},
	} {
		if ready := v.OpenBoard(v.Session("ana"), hello).WaitFor("ready"); ready["reset"] != true {
			t.Errorf("%s: ready = %v, want a reset", name, ready)
		}
	}
}

// A request that is repeated with the same ID is applied once, even from another page.
func TestSocketRequestsAreIdempotent(t *testing.T) {
	v := stafftest.NewLive(t)
	token := v.Session("ana")
	n := v.OpenChat("p1", "", "Hello?")
	for i := range 3 {
		b := v.OpenBoard(token, stafftest.Object{"show": "online", "page": fmt.Sprintf("page-%08d", i)})
		b.Send(stafftest.Object{"type": "run", "id": "claim-0001", "chat": n, "command": "claim", "values": stafftest.Object{}})
		if a := b.Answer("claim-0001"); a["refused"] != nil {
			t.Errorf("claim %d = %v, want no refusal", i, a)
		}

		b.Send(stafftest.Object{"type": "say", "id": "say-00001", "chat": n, "text": "Once."})
		if a := b.Answer("say-00001"); a["posted"] != true || a["line"] != 2.0 {
			t.Errorf("answer %d = %v, want it posted as message 2", i, a)
		}
		_ = b.Conn.CloseNow()
	}

	if diff := cmp.Diff([]string{"patron: Hello?", "staff: Once."}, v.Transcript(n)); diff != "" {
		t.Errorf("messages (-want +got):\n%s", diff)
	}
}

// A mistyped command is held instead of reaching the patron, and can still be sent deliberately.
func TestMistypedCommandsAreNotPosted(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Hello?")
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	b.Send(stafftest.Object{"type": "open", "chat": n})
	say := func(id, text string) stafftest.Object {
		b.Send(stafftest.Object{"type": "say", "id": id, "chat": n, "text": text})
		return b.Answer(id)
	}

	if a := say("say-00000", "before the claim"); a["refused"] != "not-allowed" || a["held"] != true {
		t.Errorf("response before the claim = %v, want not-allowed with the text held", a)
	}

	v.Do("ana", &desk.ClaimChat{Chat: n})
	for i, slip := range []string{"!colse", "note she seems upset", "/note x", "1note y"} {
		a := say(fmt.Sprintf("slip-%04d", i), slip)
		if a["posted"] == true || a["text"] == nil {
			t.Errorf("%q: answer = %v, want an explanation and nothing posted", slip, a)
		}
	}

	if a := say("note-0001", "!note she is on her way"); a["note"] != true {
		t.Errorf("answer = %v, want a note", a)
	}
	if diff := cmp.Diff([]string{"patron: Hello?", "note: she is on her way"}, v.Transcript(n)); diff != "" {
		t.Errorf("messages (-want +got):\n%s", diff)
	}

	// Held text is shown with the chat, and can still be sent.
	say("slip-0009", "!colse")
	b.WaitFor("head", func(f stafftest.Object) bool { return f["head"].(stafftest.Object)["held"] == "!colse" })
	b.Send(stafftest.Object{"type": "run", "id": "send-0001", "chat": n, "command": "send", "values": stafftest.Object{}})
	b.Answer("send-0001")
	if got := v.Transcript(n); got[len(got)-1] != "staff: !colse" {
		t.Errorf("transcript = %v, want it to end with the literal !colse", got)
	}
}

// A chat cannot be closed until the page has acknowledged the patron's newest message.
func TestCloseRequiresNewestMessage(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	v.Do("ana", &desk.PostChatMessage{Chat: n, Kind: desk.TextMessage, Text: "Yes?"})
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	b.Send(stafftest.Object{"type": "open", "chat": n})
	lines := b.WaitFor("chat")["lines"].([]any)
	b.Send(stafftest.Object{"type": "got", "chat": n, "seq": lines[len(lines)-1].(stafftest.Object)["seq"]})
	v.PostAsPatron("p1", n, "l3", "Wait, one more thing")
	b.Send(stafftest.Object{"type": "run", "id": "close-0001", "chat": n, "command": "close", "values": stafftest.Object{"tags": []string{"printing"}}})
	if a := b.Answer("close-0001"); a["refused"] != "newer-line" || !strings.Contains(fmt.Sprint(a["text"]), "one more thing") {
		t.Errorf("close = %v, want a newer-message refusal quoting the message", a)
	}

	line := b.WaitFor("line", func(f stafftest.Object) bool { return f["line"].(stafftest.Object)["text"] == "Wait, one more thing" })
	b.Send(stafftest.Object{"type": "got", "chat": n, "seq": line["seq"]})
	b.Send(stafftest.Object{"type": "run", "id": "close-0002", "chat": n, "command": "close", "values": stafftest.Object{"tags": []string{"printing"}}})
	if a := b.Answer("close-0002"); a["refused"] != nil {
		t.Errorf("the second close was refused: %v", a)
	}
}

func TestTypingGoesBothWays(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "Mia", "Hello?")
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	b.Send(stafftest.Object{"type": "open", "chat": n})
	b.WaitFor("chat")
	b.Send(stafftest.Object{"type": "typing", "chat": n, "on": true}) // not hers: nobody is told
	b.Send(stafftest.Object{"type": "open", "chat": n})
	b.WaitFor("chat") // frames are taken in order
	v.Do("ana", &desk.ClaimChat{Chat: n})
	b.WaitFor("head", func(f stafftest.Object) bool { return f["head"].(stafftest.Object)["writable"] == true })
	b.Send(stafftest.Object{"type": "typing", "chat": n, "on": true})
	b.Send(stafftest.Object{"type": "typing", "chat": n, "on": false})

	v.Eventually("the patron is told", func() bool {
		v.Hints.Mu.Lock()
		defer v.Hints.Mu.Unlock()
		return slices.Equal(v.Hints.StaffTyping, []bool{true, false})
	})

	v.Hints.SetPatronTyping(n, true)
	b.WaitFor("typing", stafftest.Has("on", true))
}

// The show frame sets the user's availability, and closing the socket ends the session.
func TestShowMakesAvailable(t *testing.T) {
	v := stafftest.NewLive(t)
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "off"})
	b.WaitFor("ready")
	duty := func() (state desk.DutyState) {
		v.Read(func(rd desk.Reader) (err error) {
			state, _, err = rd.Duty("ana", v.Store.Now())
			return err
		})
		return state
	}

	if got := duty(); got != desk.DutyGone {
		t.Errorf("duty = %s, want %s", got, desk.DutyGone)
	}

	for show, want := range map[string]desk.DutyState{"online": desk.DutyOn, "away": desk.DutyAway, "off": desk.DutyGone} {
		b.Send(stafftest.Object{"type": "show", "show": show})
		v.Eventually(show, func() bool { return duty() == want })
	}

	b.Send(stafftest.Object{"type": "show", "show": "online"})
	v.Eventually("online", func() bool { return duty() == desk.DutyOn })
	if live := v.Pages.LiveSessions(); len(live) != 1 || live[0] != v.SessionsOf("ana")[0].ID {
		t.Errorf("live sessions = %v, want only Ana's", live)
	}

	_ = b.Conn.CloseNow()
	v.Eventually("the session ends", func() bool { return len(v.SessionsOf("ana")) == 0 && len(v.Pages.LiveSessions()) == 0 })
}

// Two pages of one user share a session and its availability.
func TestTwoPagesOfOneAccount(t *testing.T) {
	v := stafftest.NewLive(t)
	board := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	board.WaitFor("ready")
	other := v.OpenBoard(v.Session("ana"), stafftest.Object{"page": "another-page-01", "show": "off"})
	if f := other.WaitFor("ready"); f["show"] != "online" {
		t.Errorf("the second page's ready frame = %v, want online", f)
	}
	if all := v.SessionsOf("ana"); len(all) != 1 || all[0].Show != desk.ShowOnline {
		t.Errorf("sessions = %v, want one online session", all)
	}

	other.Send(stafftest.Object{"type": "show", "show": "away"})
	board.WaitFor("show", stafftest.Has("show", "away"))
	board.Send(stafftest.Object{"type": "show", "show": "off"})
	other.WaitFor("show", stafftest.Has("show", "off"))
	_ = board.Conn.CloseNow()
	other.Send(stafftest.Object{"type": "show", "show": "online"})
	other.WaitFor("board", func(f stafftest.Object) bool {
		return f["board"].(stafftest.Object)["me"].(stafftest.Object)["duty"] == "on"
	})
}

func TestChangesFollowTheFirstBoard(t *testing.T) {
	v := stafftest.NewLive(t)
	page := v.OpenBoard(v.Session("lena"), nil)
	page.WaitFor("board")
	v.OpenChat("p1", "Mia", "Hello?")

	var got string
	for !strings.Contains(got, "Mia") {
		_, data, err := page.Conn.Read(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		got = string(data)
	}
	if !strings.HasPrefix(got, `{"type":"changes"`) {
		t.Errorf("got %s, want changes", got)
	}
}

// An acknowledgement advances the delivery position, so that XMPP clients do not get the messages
// again.
func TestAckAdvancesDeliveryPosition(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	b.WaitFor("ready")
	r := v.PostAsPatron("p1", n, "l2", "More")
	b.WaitFor("line")
	b.Send(stafftest.Object{"type": "moved", "seq": r.Seq})

	v.Eventually("the position moves", func() bool {
		var at uint64
		v.Read(func(rd desk.Reader) error {
			at = rd.ReadPosition("ana")
			return nil
		})
		return at == r.Seq
	})
}

func TestSocketPermissions(t *testing.T) {
	v := stafftest.NewLive(t)
	for name, c := range map[string]struct {
		token string
		edit  func(*websocket.DialOptions)
		want  string
	}{
		"signed out":         {"", nil, "401"},
		"a viewer":           {v.Session("vera"), nil, "403"},
		"another site":       {v.Session("ana"), func(o *websocket.DialOptions) { o.HTTPHeader.Set("Origin", "https://evil.example") }, "403"},
		"the patrons' pages": {v.Session("ana"), func(o *websocket.DialOptions) { o.HTTPHeader.Set("Origin", "https://desk.example") }, "403"},
		"no origin":          {v.Session("ana"), func(o *websocket.DialOptions) { o.HTTPHeader.Del("Origin") }, "403"},
	} {
		edit := c.edit
		if edit == nil {
			edit = func(*websocket.DialOptions) {}
		}

		conn, resp, err := v.Dial(c.token, edit)
		if err == nil {
			_ = conn.CloseNow()
			t.Errorf("%s: the socket opened, want a refusal", name)
		} else if !strings.HasPrefix(dialStatus(err, resp), c.want) {
			t.Errorf("%s: got %s, want %s", name, dialStatus(err, resp), c.want)
		}
	}

	conn, _, err := v.Dial(v.Session("tia"), func(o *websocket.DialOptions) { o.Subprotocols = []string{"chat"} })
	if err != nil {
		t.Fatal(err)
	}

	b := &stafftest.BoardClient{T: t, Conn: conn}
	if got := b.WaitForClose(); got != websocket.StatusPolicyViolation {
		t.Errorf("close code for an unknown subprotocol = %v, want policy violation", got)
	}
	v.OpenBoard(v.Session("tia"), nil).WaitFor("ready") // a trainee may
}

// Signing out, a role change and disabling the account each close the socket with code 4401.
func TestSigningOutEndsTheBoard(t *testing.T) {
	v := stafftest.NewLive(t)
	for name, end := range map[string]func(hash string){
		"signed out": func(hash string) { v.Do("", &desk.CloseWebSession{Hash: hash}) },
		"another role": func(string) {
			v.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
				Account:     "ana",
				Name:        "Ana Lima",
				PublicName:  "Ana",
				Role:        desk.RoleTrainee,
				Departments: []string{"reference"},
			}})
		},
	} {
		token := v.Session("ana")
		b := v.OpenBoard(token, stafftest.Object{"show": "online"})
		b.WaitFor("ready")
		end(auth.HashToken(token))
		if got := b.WaitForClose(); got != 4401 {
			t.Errorf("%s: close code = %v, want 4401", name, got)
		}
	}

	b := v.OpenBoard(v.Session("ana"), nil)
	b.WaitFor("ready")
	v.DoAsAdmin(&desk.DisableStaff{Account: "ana"})
	if got := b.WaitForClose(); got != 4401 {
		t.Errorf("disabled account: close code = %v, want 4401", got)
	}
}

// Malformed frames get an error or close the socket, and post nothing to the chat.
func TestBadFrames(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "", "Hello?")
	for name, first := range map[string]string{
		"no JSON": "hello", "an array": "[]", "no hello": `{"type":"ping"}`, "a short page": `{"type":"hello","page":"x"}`,
		"control characters": `{"type":"hello","page":"0123\u00004567"}`,
	} {
		conn, _, err := v.Dial(v.Session("ana"))
		if err != nil {
			t.Fatal(err)
		}

		ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
		if err := conn.Write(ctx, websocket.MessageText, []byte(first)); err != nil {
			t.Fatal(err)
		}

		b := &stafftest.BoardClient{T: t, Conn: conn}
		if got := b.WaitForClose(); got == websocket.StatusNormalClosure || len(b.Past) == 0 || b.Past[0]["type"] != "error" {
			t.Errorf("%s: closed with %v after %v, want an error frame and an abnormal closure", name, got, b.Past)
		}
		cancel()
	}

	b := v.OpenBoard(v.Session("ana"), nil)
	b.WaitFor("ready")
	for i, f := range []stafftest.Object{
		{"type": "nothing"},
		{"type": "say", "chat": n, "text": "no id"},
		{"type": "say", "id": "short", "chat": n, "text": "x"},
		{"type": "run", "id": "run-00001", "chat": n, "command": "rm -rf", "values": stafftest.Object{}},
		{"type": "show", "show": "dancing"},
		{"type": "form", "id": "form-0001", "chat": n, "command": "<script>"},
		{"type": "open", "chat": 0},
	} {
		b.Send(f)
		b.Send(stafftest.Object{"type": "ping"})
		b.WaitFor("pong")
		bad := slices.ContainsFunc(b.Past, func(f stafftest.Object) bool {
			a, _ := f["answer"].(stafftest.Object)
			return f["type"] == "error" || a["refused"] != nil
		})
		if !bad {
			t.Errorf("case %d: invalid frame %v was accepted; received %v", i, f, b.Past)
		}

		b.Past = nil
	}

	b.Send(stafftest.Object{"type": "open", "chat": 4711})
	b.WaitFor("gone", stafftest.Has("chat", 4711.0))
	b.Send(stafftest.Object{"type": "say", "id": "say-00001", "chat": n, "text": strings.Repeat("x", 64<<10)})
	if got := b.WaitForClose(); got != websocket.StatusMessageTooBig {
		t.Errorf("close code for an oversized frame = %v, want message too big", got)
	}
	if diff := cmp.Diff([]string{"patron: Hello?"}, v.Transcript(n)); diff != "" {
		t.Errorf("messages (-want +got):\n%s", diff)
	}
}

// A throttled request gets an error with its ID and a retry delay.
func TestSocketRateLimit(t *testing.T) {
	v := stafftest.NewLive(t)
	b := v.OpenBoard(v.Session("ana"), nil)
	b.WaitFor("ready")
	for i := range 40 + 20 {
		b.Send(stafftest.Object{"type": "say", "id": fmt.Sprintf("say-%05d", i), "chat": 0, "text": "queue"})
	}

	f := b.WaitFor("error", stafftest.Has("code", "throttled"))
	if f["id"] == nil || f["retry_after"] != 1.0 {
		t.Errorf("throttling frame = %v, want an ID and retry_after 1", f)
	}
}

// The server responds to a message only after committing it.
func TestNoAnswerBeforeTheCommit(t *testing.T) {
	g := &gatedStore{name: "PostLine", gate: make(chan struct{}), came: make(chan struct{}, 1)}
	v := stafftest.NewLive(t, func(_ *session.Config, d *staff.Deps) { g.Store = d.Store; d.Store = g })
	n := v.OpenChat("p1", "", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	b.WaitFor("ready")
	b.Send(stafftest.Object{"type": "say", "id": "say-00001", "chat": n, "text": "Hello."})
	<-g.came
	if got := v.Transcript(n); len(got) != 1 {
		t.Errorf("transcript before the commit = %v, want only the question", got)
	}

	for _, f := range b.Past {
		if f["type"] == "answer" {
			t.Errorf("got a response before the commit: %v", f)
		}
	}

	close(g.gate)
	if a := b.Answer("say-00001"); a["posted"] != true || len(v.Transcript(n)) != 2 {
		t.Errorf("response after the commit = %v, want the message posted once", a)
	}
}

func TestWithoutQuorum(t *testing.T) {
	v := stafftest.NewLive(t)
	n := v.OpenChat("p1", "", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: n})
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	b.WaitFor("ready")
	v.Store.Refuse(&desk.Error{Code: desk.NoQuorum})
	b.Send(stafftest.Object{"type": "say", "id": "say-00001", "chat": n, "text": "Hello."})
	f := b.WaitFor("error", stafftest.Has("id", "say-00001"))
	if f["code"] != "unavailable" || f["retry_after"] != 1.0 {
		t.Errorf("frame without quorum = %v, want unavailable and retry_after 1", f)
	}

	v.Store.Refuse(nil)
	b.Send(stafftest.Object{"type": "say", "id": "say-00001", "chat": n, "text": "Hello."})
	if a := b.Answer("say-00001"); a["posted"] != true {
		t.Errorf("answer = %v, want it posted", a)
	}
}

// Markup from patrons is unchanged in socket frames and escaped in HTML.
func TestBoardKeepsMarkupAsText(t *testing.T) {
	v := stafftest.NewLive(t)
	bad := `</script><img src=x onerror=alert(1)>` + "\u202e"
	n := v.OpenChat("p1", bad, bad)
	b := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	f := b.WaitFor("board", func(f stafftest.Object) bool { return len(f["board"].(stafftest.Object)["waiting"].([]any)) == 1 })
	if got := f["board"].(stafftest.Object)["waiting"].([]any)[0].(stafftest.Object)["text"]; got != bad {
		t.Errorf("text = %q, want %q", got, bad)
	}

	p := v.As("ana").Get("/board")
	p.AssertContains(t, http.StatusOK, "onerror=alert(1)")
	if strings.Contains(p.Body, "<img") {
		t.Error("the page does not escape the patron's markup")
	}

	p = v.As("ana").Get(session.ChatURL(n))
	if strings.Contains(p.Body, "<img") || !strings.Contains(p.Body, "&lt;img") {
		t.Error("the chat page does not escape the patron's markup")
	}
}

// Messages between colleagues are delivered once despite retries, and invalid ones are rejected.
func TestColleaguesWriteAndAnswer(t *testing.T) {
	v := stafftest.NewLive(t)
	ana := v.OpenBoard(v.Session("ana"), stafftest.Object{"show": "online"})
	lena := v.OpenBoard(v.Session("lena"), stafftest.Object{"show": "online"})
	ana.WaitFor("board")
	lena.WaitFor("board")
	lena.Send(stafftest.Object{"type": "tell", "id": "tell-0001", "to": "ana", "text": "Coffee?"})
	if a := lena.Answer("tell-0001"); a["refused"] != nil {
		t.Fatalf("answer = %v, want no refusal", a)
	}

	m := ana.WaitFor("message")
	if m["by"] != "Lena" || m["from"] != "lena" || m["text"] != "Coffee?" {
		t.Errorf("Ana received %v, want Lena's message", m)
	}

	for range 2 {
		ana.Send(stafftest.Object{"type": "tell", "id": "tell-0002", "to": m["from"], "text": "At four.\r\n"})
		if a := ana.Answer("tell-0002"); a["refused"] != nil {
			t.Fatalf("answer = %v, want no refusal", a)
		}
	}

	ana.Send(stafftest.Object{"type": "tell", "id": "tell-0003", "to": "lena", "text": "Bring cups."})
	ana.Answer("tell-0003")
	for _, want := range []string{"At four.", "Bring cups."} {
		if m := lena.WaitFor("message"); m["text"] != want || m["from"] != "ana" {
			t.Errorf("lena reads %v, want %q", m, want)
		}
	}

	for id, f := range map[string]stafftest.Object{
		"tell-0004": {"to": "nobody", "text": "Hello?"}, "tell-0005": {"to": "lena", "text": "  "}, "tell-0006": {"text": "Hello?"},
		"tell-0007": {"to": "lena", "text": strings.Repeat("x", 4001)},
	} {
		f["type"], f["id"] = "tell", id
		ana.Send(f)
		if a := ana.Answer(id); a["refused"] == nil || a["text"] == "" {
			t.Errorf("%s: answer = %v, want a refusal with a reason", id, a)
		}
	}
}

func dialStatus(err error, resp *http.Response) string {
	if resp != nil {
		return resp.Status
	}
	return err.Error()
}
