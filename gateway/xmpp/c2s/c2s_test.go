// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"crypto/tls"
	"net"
	"slices"
	"sync"
	"testing"

	"go.uber.org/goleak"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/auth"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	domain   = "desk.example"
	password = "k7mp-x2ua-9crd-hh4w"
)

// devices is a store with the same password for every account it has.
type devices map[string][]*desk.Device

func (d devices) Devices(_ context.Context, account string) ([]*desk.Device, bool, error) {
	list, ok := d[account]
	return list, ok, nil
}

func newDevices(t testing.TB, accounts ...string) devices {
	d := devices{}
	for _, a := range accounts {
		dev, err := auth.Derive(a, "laptop", password, []byte("salt of "+a), auth.Iterations)
		if err != nil {
			t.Fatal(err)
		}
		d[a] = []*desk.Device{dev}
	}

	return d
}

// fakeHandler is a Handler that records its calls and runs the test's hooks.
type fakeHandler struct {
	bind   func(Stream) error
	stanza func(context.Context, Stream, *element.Element, uint32)
	resume map[string]uint32

	mu      sync.Mutex
	bound   []Stream
	stanzas []string // id of each, in order
	nums    []uint32
	acked   []any
	ended   int
	lost    int
	back    int
	changed chan struct{}
}

func newFakeHandler() *fakeHandler { return &fakeHandler{changed: make(chan struct{})} }

func (h *fakeHandler) update(f func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	f()
	close(h.changed)
	h.changed = make(chan struct{})
}

// await waits until cond holds; it is called with the lock held.
func (h *fakeHandler) await(t testing.TB, cond func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), xmpptest.Timeout)
	defer cancel()

	for {
		h.mu.Lock()
		ok := cond()
		changed := h.changed
		h.mu.Unlock()
		if ok {
			return
		}

		select {
		case <-changed:
		case <-ctx.Done():
			t.Fatal("it never came to that")
		}
	}
}

func (h *fakeHandler) Bind(_ context.Context, s Stream) error {
	if h.bind != nil {
		if err := h.bind(s); err != nil {
			return err
		}
	}
	h.update(func() { h.bound = append(h.bound, s) })
	return nil
}

func (h *fakeHandler) Stanza(ctx context.Context, s Stream, el *element.Element, num uint32) {
	if h.stanza != nil {
		h.stanza(ctx, s, el, num)
	}

	h.update(func() {
		h.stanzas = append(h.stanzas, el.Attr("id"))
		h.nums = append(h.nums, num)
	})

	if xmpp.IsRequest(el) { // after the note: who has the answer may look
		s.Send(xmpp.Result(el, nil), nil)
	}
}

func (h *fakeHandler) Acked(_ Stream, tokens []any) {
	h.update(func() { h.acked = append(h.acked, tokens...) })
}

func (h *fakeHandler) End(Stream) { h.update(func() { h.ended++ }) }

func (h *fakeHandler) Lost(Stream) { h.update(func() { h.lost++ }) }
func (h *fakeHandler) Back(Stream) { h.update(func() { h.back++ }) }

func (h *fakeHandler) Resume(_ context.Context, account, id string) (uint32, bool) {
	n, ok := h.resume[account+" "+id]
	return n, ok
}

func (h *fakeHandler) session(t testing.TB, i int) *Session {
	t.Helper()
	h.await(t, func() bool { return len(h.bound) > i })
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.bound[i].(*Session)
}

func (h *fakeHandler) seen() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.stanzas)
}

// testServer is a running server.
type testServer struct {
	t       testing.TB
	srv     *Server
	h       *fakeHandler
	client  *tls.Config
	plain   string // address with STARTTLS
	direct  string // address with TLS
	auth    *auth.Service
	stop    func()
	stopped chan error
}

func start(t testing.TB, h *fakeHandler, change func(*Config)) *testServer {
	t.Helper()
	return startWithDirectory(t, h, change, nil)
}

func startWithDirectory(t testing.TB, h *fakeHandler, change func(*Config), directory auth.Directory) *testServer {
	t.Helper()
	cert := testenv.NewCertificate(t, domain)
	server := cert.Server
	client := cert.Client(domain)
	cfg := Config{Domain: domain, TLS: server, Negotiation: xmpptest.Timeout, Write: xmpptest.Timeout}
	if change != nil {
		change(&cfg)
	}

	accounts := auth.Config{Domain: domain, Secret: []byte("0123456789abcdef"), Directory: directory, PlainOnly: directory != nil}
	auth, err := auth.New(accounts, newDevices(t, "ana", "ben"))
	if err != nil {
		t.Fatal(err)
	}

	srv, err := NewServer(cfg, auth, h)
	if err != nil {
		t.Fatal(err)
	}

	r := &testServer{t: t, srv: srv, h: h, client: client, auth: auth, stopped: make(chan error, 1)}
	ctx, cancel := context.WithCancel(context.Background())
	var ls []Listener
	for _, direct := range []bool{false, true} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		ls = append(ls, Listener{l, direct})
	}

	r.plain, r.direct = ls[0].Addr().String(), ls[1].Addr().String()
	r.stop = cancel
	done := make(chan struct{})
	go func() {
		defer close(done)
		r.stopped <- srv.Run(ctx, ls...)
	}()

	t.Cleanup(func() {
		cancel()
		<-done
	})
	return r
}

// dial connects without opening a stream.
func (r *testServer) dial() *xmpptest.Client {
	r.t.Helper()
	return xmpptest.Dial(r.t, r.plain, domain)
}

// dialFrom dials from another network of this machine.
func (r *testServer) dialFrom(addr string) *xmpptest.Client {
	r.t.Helper()
	conn, err := (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(addr)}}).DialContext(r.t.Context(), "tcp", r.plain)
	if err != nil {
		r.t.Fatal(err)
	}
	return xmpptest.New(r.t, conn, domain)
}

// login returns a client with a bound session, and the session.
func (r *testServer) login(resource string) (*xmpptest.Client, *Session) {
	r.t.Helper()
	r.h.mu.Lock()
	n := len(r.h.bound)
	r.h.mu.Unlock()
	c := r.dial()
	c.Login(r.client, "ana", password, resource)
	return c, r.h.session(r.t, n)
}

// assertLoginWorks checks that the server still accepts a login.
func (r *testServer) assertLoginWorks() {
	r.t.Helper()
	c, _ := r.login("after")
	c.Roundtrip("works")
	c.Send("</stream:stream>")
	c.ExpectEnd()
}
