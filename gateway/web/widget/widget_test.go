// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
	"refdesk/gateway/web/internal/olddesktest"
	"refdesk/gateway/web/webtest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(webtest.Main{M: m}) }

// testDesk is a desk with one or more services on one store, as nodes that never lag.
type testDesk struct {
	t        testing.TB
	store    *desktest.Store
	hints    *localHints
	blobs    *desktest.Blobs
	hold     *atomic.Pointer[chan struct{}] // uploads wait until it is closed
	held     *atomic.Int32                  // how many of them wait
	post     *fakeMailer
	outage   *outage
	services []*Service
	urls     []string

	servers  []*httptest.Server
	contract *openAPI
}

// options of a test desk; the zero value is what most tests want.
type options struct {
	nodes  int
	limits Limits
	frame  func(*web.Config)
	store  func(desk.Store) desk.Store
	demo   bool
	titles bool
	faqs   FAQs
	keeper FileStore
	level  uint64

	oldDesk string // a dump of package olddesktest to start from
}

func newLibraryStore(t testing.TB, o options) *desktest.Store {
	t.Helper()
	if o.oldDesk != "" {
		return olddesktest.Open(t, o.oldDesk)
	}

	store := desktest.NewStoreAt(cmp.Or(o.level, desk.Level))
	if err := store.Library(); err != nil {
		t.Fatal(err)
	}
	return store
}

func newTestDesk(t testing.TB, o options) *testDesk {
	t.Helper()
	h := &testDesk{
		outage:   new(outage),
		t:        t,
		store:    newLibraryStore(t, o),
		hints:    &localHints{},
		post:     &fakeMailer{},
		blobs:    new(desktest.Blobs),
		hold:     &atomic.Pointer[chan struct{}]{},
		held:     &atomic.Int32{},
		contract: readContract(t),
	}

	if err := h.store.Connect("ana"); err != nil {
		t.Fatal(err)
	}

	servers := make([]*httptest.Server, max(o.nodes, 1))
	for i := range servers {
		servers[i] = httptest.NewUnstartedServer(nil)
		h.urls = append(h.urls, "http://"+servers[i].Listener.Addr().String())
	}

	h.servers = servers
	for i, srv := range servers {
		cfg := web.Config{
			PatronHosts: []string{"127.0.0.1", "localhost"}, StaffHosts: []string{"staff.localhost"}, FilesHosts: []string{"files.localhost"},
			Sites: []string{"https://library.example"}, Nodes: h.urls,
		}

		if _, fuzzing := t.(*testing.F); fuzzing { // a fuzzer exceeds every rate limit
			cfg.CampusNetworks = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
			cfg.CampusLimits = 1000
		}
		if o.frame != nil {
			o.frame(&cfg)
		}

		frame, err := web.New(cfg)
		if err != nil {
			t.Fatal(err)
		}
		if o.faqs == nil {
			o.faqs = byWord{h.store, frame.Pages()}
		}

		var store desk.Store = h.store
		if o.store != nil {
			store = o.store(store)
		}

		_, port, _ := strings.Cut(h.urls[i][len("http://"):], ":")
		host := files.New(files.Config{Node: "n0", URL: "http://files.localhost:" + port}, frame, store, blockingBlobs{h})
		d := New(Config{
			Files:  host,
			Node:   "n" + string(rune('0'+i)),
			Demo:   o.demo,
			Titles: o.titles,
			Limits: o.limits,
			FAQs:   o.faqs,
			Forms:  []byte("the key of these tests"),
			Links:  web.SigningKey("another key of these tests"),
			URL:    h.urls[0] + "/",
			Mailer: h.post,
			Keeper: o.keeper,
			Now:    func() time.Time { return h.store.Now().Std() },
		}, frame, store, h.hints)

		h.services = append(h.services, d)
		h.outage.wrap(srv.Config, frame.Handler())
		srv.Start()
		ctx, cancel := context.WithCancel(t.Context())
		var run sync.WaitGroup

		run.Go(func() {
			if err := d.Run(ctx); err != nil {
				t.Error(err)
			}
		})

		t.Cleanup(func() {
			frame.Stop()
			cancel()
			run.Wait()
			srv.CloseClientConnections()
			srv.Close()
		})
	}

	t.Cleanup(http.DefaultClient.CloseIdleConnections)
	testenv.Eventually(t, "the services to start", h.running)
	return h
}

// running reports whether every service commits presence and forwards typing notifications.
func (h *testDesk) running() bool {
	for _, service := range h.services {
		service.presence.mu.Lock()
		started := service.presence.ctx != nil
		service.presence.mu.Unlock()
		if !started {
			return false
		}
	}

	h.hints.mu.Lock()
	defer h.hints.mu.Unlock()
	return len(h.hints.subs) >= len(h.services)
}

// as does a command of a member of staff in the session that Connect made.
func (h *testDesk) as(account string, c desk.Command) desk.Result {
	h.t.Helper()
	r, err := h.store.Do(context.Background(), desk.Request{
		Actor: desk.StaffActor(account, desktest.SessionID(account)), Command: c,
	})
	if err != nil {
		h.t.Fatalf("%s by %s: %v", desk.CommandName(c), account, err)
	}
	return r
}

func newToken() string {
	b := make([]byte, tokenBytes)
	if _, err := rand.Read(b); err != nil {
		panic(err)
	}
	return base64.RawURLEncoding.EncodeToString(b)
}

// httpResult is what a call got.
type httpResult struct {
	status int
	header http.Header
	body   []byte
}

func (a httpResult) code() string {
	var p struct {
		Code string `json:"code"`
	}
	if json.Unmarshal(a.body, &p) != nil {
		return ""
	}
	return p.Code
}

func (a httpResult) decode(t testing.TB, v any) {
	t.Helper()
	if err := json.Unmarshal(a.body, v); err != nil {
		t.Fatalf("%v in %s", err, a.body)
	}
}

// call does one request on node 0. body may be nil, a string (sent as it is) or a value (sent as JSON).
func (h *testDesk) call(method, path, token string, body any, edit ...func(*http.Request)) httpResult {
	h.t.Helper()
	var rd io.Reader
	switch b := body.(type) {
	case nil:
	case string:
		rd = strings.NewReader(b)
	default:
		data, err := json.Marshal(b)
		if err != nil {
			h.t.Fatal(err)
		}
		rd = bytes.NewReader(data)
	}

	ctx, cancel := context.WithTimeout(h.t.Context(), testenv.Timeout)
	defer cancel()

	r, err := http.NewRequestWithContext(ctx, method, h.urls[0]+path, rd)
	if err != nil {
		h.t.Fatal(err)
	}
	if body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}

	for _, f := range edit {
		f(r)
	}

	resp, err := http.DefaultClient.Do(r)
	if err != nil {
		h.t.Fatal(err)
	}
	defer resp.Body.Close()

	data, err := io.ReadAll(resp.Body)
	if err != nil {
		h.t.Fatal(err)
	}

	a := httpResult{resp.StatusCode, resp.Header, data}
	h.contract.assertResponse(h.t, method, path, a)
	return a
}

type obj = map[string]any

// open opens a chat and returns its number, token and seq.
func (h *testDesk) open(question string) (chat, token string, seq uint64) {
	h.t.Helper()
	token = newToken()
	a := h.call("POST", "/api/v1/chats", "", obj{
		"id": "q-" + token[:8], "token": token, "department": "reference", "question": question,
	})
	if a.status != http.StatusCreated {
		h.t.Fatalf("open: %d %s", a.status, a.body)
	}

	var o openResponse
	a.decode(h.t, &o)
	return o.Chat, token, o.Seq
}

// pollResponse is the response of a long poll.
type pollResponse struct {
	Epoch  uint64  `json:"epoch"`
	Events []Event `json:"events"`
	Reset  bool    `json:"reset,omitempty"`
}

// history is the whole chat by one poll.
func (h *testDesk) history(chat, token string) pollResponse {
	h.t.Helper()
	a := h.call("GET", "/api/v1/chats/"+chat+"/events?after=0", token, nil)
	if a.status != http.StatusOK {
		h.t.Fatalf("events: %d %s", a.status, a.body)
	}
	var p pollResponse
	a.decode(h.t, &p)
	return p
}

// summarizeEvents shortens events to lines like "message patron: hello".
func summarizeEvents(events []Event) []string {
	var out []string
	for _, e := range events {
		s := e.Kind
		if e.From != "" {
			s += " " + e.From
		}
		if e.By != "" {
			s += " " + e.By
		}
		if e.Text != nil {
			s += ": " + *e.Text
		}

		out = append(out, s)
	}

	return out
}

// localHints is Hints within one process.
type localHints struct {
	mu   sync.Mutex
	subs map[chan Typing]uint64
	said []Typing
}

func (w *localHints) Publish(t Typing) {
	w.mu.Lock()
	defer w.mu.Unlock()

	w.said = append(w.said, t)
	for c, chat := range w.subs {
		if chat == t.Chat || chat == 0 {
			select {
			case c <- t:
			default:
			}
		}
	}
}

func (w *localHints) Subscribe(chat uint64) (<-chan Typing, func()) {
	w.mu.Lock()
	defer w.mu.Unlock()

	if w.subs == nil {
		w.subs = make(map[chan Typing]uint64)
	}

	c := make(chan Typing, 4)
	w.subs[c] = chat
	return c, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.subs, c)
	}
}

// kill ends a node at once: its port is closed and its connections break.
func (h *testDesk) kill(node int) {
	_ = h.servers[node].Listener.Close()
	h.servers[node].CloseClientConnections()
	h.services[node].server.Stop() // sockets are no longer the server's to close
}

// missNewestChat has staff close the newest waiting chat without an answer, so that it is listed as missed
// while its patron is still connected.
func (h *testDesk) missNewestChat() {
	h.t.Helper()
	n := h.lastChat(desk.Waiting)
	h.until("attached", func(c *desk.Chat) bool { return len(c.Attached) > 0 }, n) // later, that would requeue it
	h.as("ana", &desk.ClaimChat{Chat: n})
	h.as("ana", &desk.CloseChat{Chat: n, Tags: []string{"printing"}})
}

// chatRecord returns the record of a chat.
func (h *testDesk) chatRecord(n uint64) *desk.Chat {
	h.t.Helper()
	chat, err := desk.Read(h.t.Context(), h.store, desk.NodeActor("test"), func(rd desk.Reader) (*desk.Chat, error) { return rd.Chat(n) })
	if err != nil {
		h.t.Fatal(err)
	}
	return chat
}
