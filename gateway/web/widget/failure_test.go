// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web"
	"refdesk/gateway/web/internal/input"
)

// blockingStore is a store whose commands can be held up, as by a desk that has lost its majority, and
// are counted.
type blockingStore struct {
	desk.Store
	mu   sync.Mutex
	shut chan struct{} // closed when open again; nil: open
	only string        // the one command that is held up; "": all
	did  map[string]int
}

func (g *blockingStore) Do(ctx context.Context, r desk.Request) (desk.Result, error) {
	g.mu.Lock()
	shut := g.shut
	if g.only != "" && g.only != desk.CommandName(r.Command) {
		shut = nil
	}
	if g.did == nil {
		g.did = make(map[string]int)
	}

	g.did[desk.CommandName(r.Command)]++
	g.mu.Unlock()
	if shut != nil {
		select {
		case <-shut:
		case <-ctx.Done():
			return desk.Result{}, ctx.Err()
		}
	}

	return g.Store.Do(ctx, r)
}

func (g *blockingStore) count(command string) int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.did[command]
}

// close holds up the named commands, or all, until open is called.
func (g *blockingStore) close(only string) (open func()) {
	g.mu.Lock()
	defer g.mu.Unlock()

	c := make(chan struct{})
	g.shut, g.only = c, only
	return func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		close(c)
		g.shut = nil
	}
}

// withBlockingStore returns the options of a desk whose store can hold up commands.
func withBlockingStore(o options) (*blockingStore, options) {
	g := &blockingStore{}
	o.store = func(s desk.Store) desk.Store {
		g.Store = s
		return g
	}
	return g, o
}

func TestCommitTimeout(t *testing.T) {
	g, o := withBlockingStore(options{limits: Limits{CommitTimeout: 20 * time.Millisecond}})
	h := newTestDesk(t, o)
	chat, token, _ := h.open("Hello")
	n, _ := strconv.ParseUint(chat, 10, 64)
	s := h.dial(0, chat, token, desk.Cursor{})
	s.expect("ready")
	s.events(2)
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n)
	open := g.close("")

	for path, body := range map[string]any{
		"/" + chat + "/messages": obj{"id": "m1", "text": "x"}, "/" + chat + "/contact": obj{"name": "Noor"}, "/" + chat + "/leave": nil,
		"": obj{"id": "q9", "token": newToken(), "department": "reference", "question": "x"},
	} {
		a := h.call("POST", "/api/v1/chats"+path, token, body)
		if a.status != 503 || a.code() != web.CodeUnavailable || a.header.Get("Retry-After") == "" {
			t.Errorf("POST /api/v1/chats%s = %d %s, want 503 unavailable with Retry-After", path, a.status, a.body)
		}
	}

	s.send(obj{"type": "message", "id": "m2", "text": "y"})
	if f := s.expect("error"); f.Code != web.CodeUnavailable || f.ID != "m2" || f.RetryAfter < 1 {
		t.Errorf("frame: %+v", f)
	}
	if a := h.call("GET", "/api/v1/chats/"+chat+"/events", token, nil); a.status != 200 {
		t.Errorf("reading needs no majority: %d", a.status)
	}

	open()
	s.send(obj{"type": "message", "id": "m2", "text": "y"})
	seen := map[string]bool{}
	for !seen["ack"] || !seen["event"] {
		f, ok := s.next()
		if !ok {
			t.Fatal("the socket was closed")
		}
		seen[f.Type] = true
	}

	want := []string{"waiting", "message patron: Hello", "message patron: y"}
	if got := summarizeEvents(h.history(chat, token).Events); !slices.Equal(got, want) {
		t.Errorf("afterwards: %v", got)
	}
}

// Requests that started before the patron left, including a pending AttachPatron, do not reopen the
// chat. A new message does.
func TestLeaveIsFinal(t *testing.T) {
	g, o := withBlockingStore(options{})
	h := newTestDesk(t, o)
	open := g.close("AttachPatron")
	chat, token, _ := h.open("Hello")
	n, _ := strconv.ParseUint(chat, 10, 64)
	testenv.Eventually(t, "AttachPatron is held up", func() bool { return g.count("AttachPatron") != 0 })
	left := make(chan int, 1)
	go func() { left <- h.call("POST", "/api/v1/chats/"+chat+"/leave", token, nil).status }()
	s := h.services[0].presence

	look := func(f func(*patronPresence)) {
		s.mu.Lock()
		defer s.mu.Unlock()
		f(s.patrons[n])
	}

	testenv.Eventually(t, "the patron has left", func() (gone bool) {
		look(func(x *patronPresence) { gone = x.left })
		return gone
	})

	if got := g.count("LeaveChat"); got != 0 {
		t.Error("the goodbye overtook the attachment")
	}

	open()
	if got := <-left; got != 204 {
		t.Errorf("leave: %d", got)
	}

	early := patron{chat: n, requestStart: time.Now().Add(-time.Minute)}
	early.hash, _ = hashToken(token)
	s.touch(early)                     // a poll that ends
	s.openStream(t.Context(), early)() // a socket that the page closed meanwhile

	look(func(x *patronPresence) {
		if !x.left || x.attached || x.busy {
			t.Errorf("an earlier call is a return: %+v", x)
		}
	})

	h.until("missed", func(c *desk.Chat) bool { return c.State == desk.Missed && len(c.Attached) == 0 }, n)
	if a := h.call("POST", "/api/v1/chats/"+chat+"/messages", token, obj{"id": "m1", "text": "Me again"}); a.status != 201 {
		t.Errorf("back: %d", a.status)
	}
	h.until("back in the queue", func(c *desk.Chat) bool { return c.State == desk.Waiting && len(c.Attached) == 1 }, n)
}

// A patron can leave and then reopen the chat with a message on the same socket.
func TestLeaveBySocket(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{PollingFor: time.Millisecond}})
	chat, token, _ := h.open("Hello")
	n, _ := strconv.ParseUint(chat, 10, 64)
	s := h.dial(0, chat, token, desk.Cursor{})
	s.expect("ready")
	s.send(obj{"type": "leave"})
	h.until("missed", func(c *desk.Chat) bool { return c.State == desk.Missed && len(c.Attached) == 0 }, n)
	s.send(obj{"type": "message", "id": "m1", "text": "Me again"})
	h.until("back", func(c *desk.Chat) bool { return c.State == desk.Waiting && len(c.Attached) == 1 }, n)
}

// Reading a missed chat on any node does not reopen it. Only /here or a new message does.
func TestOnlyPatronReopensEndedChat(t *testing.T) {
	g, o := withBlockingStore(options{nodes: 2})
	h := newTestDesk(t, o)
	chat, token, _ := h.open("Hello")
	n, _ := strconv.ParseUint(chat, 10, 64)
	path := "/api/v1/chats/" + chat
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) == 1 }, n)

	for _, back := range []func() httpResult{
		func() httpResult { return h.call("POST", path+"/here", token, obj{}) },
		func() httpResult {
			return h.call("POST", path+"/messages", token, obj{"id": "m1", "text": "One more thing"})
		},
	} {
		if a := h.call("POST", path+"/leave", token, nil); a.status != 204 {
			t.Fatalf("leave: %d", a.status)
		}

		asked := g.count("AttachPatron")
		if a := h.call("GET", path, token, nil); a.status != 200 {
			t.Errorf("status: %d", a.status)
		}

		s := h.dial(1, chat, token, desk.Cursor{})
		s.expect("ready")
		testenv.Eventually(t, "AttachPatron is held up", func() bool { return g.count("AttachPatron") != asked })
		h.until("still missed", func(c *desk.Chat) bool { return c.State == desk.Missed && len(c.Attached) == 0 }, n)
		if a := back(); a.status/100 != 2 {
			t.Errorf("back: %d %s", a.status, a.body)
		}

		h.until("back in the queue", func(c *desk.Chat) bool { return c.State == desk.Waiting && len(c.Attached) > 0 }, n)
		s.close()
	}
}

// The first read receipt is committed immediately. Later ones are combined and flushed when the patron
// leaves.
func TestReceiptsAreBatched(t *testing.T) {
	g, o := withBlockingStore(options{limits: Limits{SeenEvery: time.Hour, DetachAfter: time.Millisecond}})
	h := newTestDesk(t, o)
	chat, token, first := h.open("Hello")
	n, _ := strconv.ParseUint(chat, 10, 64)
	s := h.dial(0, chat, token, desk.Cursor{})
	s.expect("ready")
	var last uint64

	for i := range 5 {
		a := h.call("POST", "/api/v1/chats/"+chat+"/messages", token, obj{"id": "m" + strconv.Itoa(i), "text": "x"})
		var got struct{ Seq uint64 }
		a.decode(t, &got)
		last = got.Seq
	}

	s.send(obj{"type": "seen", "seq": first, "visible": true})
	h.until("the first is committed", func(c *desk.Chat) bool { return c.Shown == first }, n)
	for seq := first + 1; seq <= last; seq++ {
		s.send(obj{"type": "seen", "seq": seq, "visible": true})
	}

	s.send(obj{"type": "ping"})
	for f := s.expectAny(); f.Type != "pong"; f = s.expectAny() {
	}
	if got := g.count("MarkSeen"); got != 1 {
		t.Errorf("%d commits within the time", got)
	}

	s.close()
	// The calls above keep the patron attached for a while; leaving ends that.
	if a := h.call("POST", "/api/v1/chats/"+chat+"/leave", token, nil); a.status != 204 {
		t.Errorf("leave: %d", a.status)
	}

	h.until("the rest is committed when the patron goes", func(c *desk.Chat) bool { return c.Shown == last }, n)
	if got := g.count("MarkSeen"); got != 2 {
		t.Errorf("%d commits in all", got)
	}
}

// expectAny reads the next frame, and fails if there is none.
func (w *testSocket) expectAny() serverFrame {
	w.t.Helper()
	f, ok := w.next()
	if !ok {
		w.t.Fatal("the socket was closed")
	}
	return f
}

// Polling returns all events, whether the chat is smaller or larger than the store's batch size.
func TestWholeChatIsUnpaged(t *testing.T) {
	h := newTestDesk(t, options{limits: Limits{Messages: 1000}})
	for _, events := range []int{99, 100, 101, 200, 350} {
		chat, token, _ := h.open("line")
		for i := 2; i < events; i++ {
			if a := h.call("POST", "/api/v1/chats/"+chat+"/messages", token, obj{"id": "m" + strconv.Itoa(i), "text": "x"}); a.status != 201 {
				t.Fatalf("message %d: %d", i, a.status)
			}
		}

		all := h.history(chat, token).Events
		if len(all) != events {
			t.Errorf("%d of %d events", len(all), events)
		}

		// From within, and with time to wait: everything that is there comes at once.
		var p pollResponse
		h.call("GET", fmt.Sprintf("/api/v1/chats/%s/events?after=%d&wait=30", chat, all[0].Seq), token, nil).decode(t, &p)
		if len(p.Events) != events-1 {
			t.Errorf("%d of %d events after the first", len(p.Events), events-1)
		}
	}
}

// Opening the same chat repeatedly cannot bypass the message rate limit, even on a campus network.
func TestQuestionsUnderOneToken(t *testing.T) {
	h := newTestDesk(t, options{
		limits: Limits{MessageEvery: time.Hour, Messages: 3, Chats: 1, ChatEvery: time.Hour},
		frame:  func(c *web.Config) { c.CampusNetworks = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")} },
	})

	token := newToken()
	var got []int
	for i := range 4 {
		a := h.call("POST", "/api/v1/chats", "", obj{"id": "q" + strconv.Itoa(i), "token": token, "department": "reference", "question": "x"})
		got = append(got, a.status)
	}

	if !slices.Equal(got, []int{201, 200, 200, 429}) {
		t.Errorf("statuses %v", got)
	}
	if _, other, _ := h.open("from the next reader"); other == "" {
		t.Error("campus is limited by network")
	}
}

func TestSocketFrames(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, _ := h.open("Hello")
	if a := h.call("GET", "/api/v1/chats/"+chat+"/socket", token, nil); a.status != 400 || a.code() != web.CodeBadRequest {
		t.Errorf("no handshake: %d %s", a.status, a.body)
	}
	if a := h.call("GET", "/api/v1/chats/"+chat+"/socket?token="+token, "", nil); a.code() != web.CodeTokenInURL {
		t.Errorf("token in URL: %s", a.body)
	}

	tooFast := newTestDesk(t, options{limits: Limits{AuthTimeout: 30 * time.Millisecond}})
	other, _, _ := tooFast.open("Hello")
	if f := tooFast.dialRaw(0, other).expect("error"); f.Code != web.CodeUnauthorized {
		t.Errorf("nothing within the time: %+v", f)
	}

	for name, c := range map[string]struct {
		kind websocket.MessageType
		data string
	}{
		"over 64 KiB":  {websocket.MessageText, `{"type":"message","id":"m1","text":"` + strings.Repeat("x", web.MaxBody) + `"}`},
		"bytes":        {websocket.MessageBinary, `{"type":"ping"}`},
		"no JSON":      {websocket.MessageText, `{"type":`},
		"deep JSON":    {websocket.MessageText, strings.Repeat("[", 20000)},
		"another type": {websocket.MessageText, `{"type":7}`},
	} {
		s := h.dial(0, chat, token, desk.Cursor{})
		s.expect("ready")
		s.events(2)
		if err := s.conn.Write(t.Context(), c.kind, []byte(c.data)); err != nil {
			t.Fatal(err)
		}

		f, open := s.next()
		for open {
			f, open = s.next()
		}

		if f.Type != "" {
			t.Errorf("%s: %+v after the end", name, f)
		}
	}

	noProtocol := h.dialRaw(0, chat, func(o *websocket.DialOptions) { o.Subprotocols = nil })
	if f, ok := noProtocol.next(); ok {
		t.Errorf("without the subprotocol: %+v", f)
	}

	// An old epoch: the whole chat again, and said so.
	s := h.dial(0, chat, token, desk.Cursor{Epoch: 77, Seq: 1})
	s.expect("ready")
	s.expect("reset")
	if got := summarizeEvents(s.events(2)); got[1] != "message patron: Hello" {
		t.Errorf("after the reset: %v", got)
	}
}

func TestOrigins(t *testing.T) {
	h := newTestDesk(t, options{nodes: 2})
	chat, _, _ := h.open("Hello")
	for origin, want := range map[string]int{
		"https://library.example": http.StatusSwitchingProtocols, h.urls[1]: http.StatusSwitchingProtocols, h.urls[0]: http.StatusSwitchingProtocols,
		"https://evil.example": http.StatusForbidden, "null": http.StatusForbidden,
	} {
		conn, resp, err := websocket.Dial(t.Context(), strings.Replace(h.urls[0], "http", "ws", 1)+"/api/v1/chats/"+chat+"/socket",
			&websocket.DialOptions{Subprotocols: []string{protocol.Name}, HTTPHeader: http.Header{"Origin": {origin}}})
		if resp == nil || resp.StatusCode != want {
			t.Errorf("WebSocket handshake from %s = %v, %v; want status %d", origin, resp, err, want)
		}
		if conn != nil {
			_ = conn.CloseNow()
		}
	}
}

func FuzzCleanText(f *testing.F) {
	for _, s := range []string{"a\r\nb\rc\u0085d", "\u202ex\u2066y\u2069", "\x00\x7f\u009b", "مرحبا 😀", "\ufeff"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		s = strings.ToValidUTF8(s, "")
		once := cleanText(s)
		if again := cleanText(once); again != once {
			t.Errorf("%q becomes %q, then %q", s, once, again)
		}
		if strings.ContainsFunc(once, func(r rune) bool { return input.IsUnsafeRune(r) || r == '\r' }) {
			t.Errorf("%q becomes %q", s, once)
		}
		if line := cleanLine(s); strings.ContainsAny(line, "\n\t\r") || line != strings.TrimSpace(line) {
			t.Errorf("%q as one line is %q", s, line)
		}
	})
}

// FuzzBodies checks that any accepted request body produces valid, bounded values for the Raft log.
func FuzzBodies(f *testing.F) {
	f.Add(`{"id":"q1","token":"` + strings.Repeat("A", 43) + `","department":"reference","question":"x","page_url":"https://a.example/b?c#d"}`)
	f.Add(`{"type":"message","id":"m1","text":"\ud800"}`)
	f.Add(`[[[[`)
	f.Add(`{"id":"a1","department":"digital","question":"x","email":"a@b.example","fields":{"faculty":"Arts","":"x","Card\n":"\u202e7"}}`)
	fields := parseFields(`[{"name":"faculty","label":"Faculty","choices":["Arts"],"required":true}]`)

	f.Fuzz(func(t *testing.T, body string) {
		var q questionRequest
		if decode([]byte(body), &q) == nil {
			if c, err := q.command(departmentView{questions: fields}); err == nil {
				if c.Email == "" || c.Question == "" || tooLong(c.Question, desk.MaxText) || len(desk.EncodeCommand(nil, c)) > desk.MaxCommand {
					t.Errorf("%q becomes %+v", body, c)
				}
			}
		}

		for _, f := range parseFields(body) {
			if f.Name == "" || f.Label == "" || tooLong(f.Label, maxLabel) || strings.Contains(f.Label, "\n") {
				t.Errorf("%q has the field %+v", body, f)
			}
		}

		var o openRequest
		if decode([]byte(body), &o) == nil {
			if p, c, err := o.command(nil, nil); err == nil {
				if len(p.hash) != 64 || c.Question == "" || strings.ContainsAny(c.PageURL, "?#\n ") || len(desk.EncodeCommand(nil, c)) > desk.MaxCommand {
					t.Errorf("%q becomes %+v", body, c)
				}
			}
		}

		var u clientFrame
		if err := decode([]byte(body), &u); err == nil {
			if text, err := longText("text", u.Text); err == nil && (text == "" || len(text) > 4*desk.MaxText) {
				t.Errorf("%q becomes %q", body, text)
			}
		}
	})
}
