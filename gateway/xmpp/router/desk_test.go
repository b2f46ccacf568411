// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"crypto/tls"
	"encoding/pem"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"go.uber.org/goleak"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/auth"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/notify/dispatch"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	domain   = "desk.example"
	password = "k7mp-x2ua-9crd-hh4w"
	bot      = "desk@chat.desk.example"
)

// devices gives every account a laptop with the same password when it first signs in.
type devices struct {
	h    *testDesk
	mu   sync.Mutex
	made map[string]bool
}

func (d *devices) Devices(ctx context.Context, name string) (found []*desk.Device, ok bool, err error) {
	d.mu.Lock()
	defer d.mu.Unlock()

	if !d.made[name] {
		laptop, err := auth.Derive(name, "laptop", password, []byte("salt of "+name), 4096)
		if err != nil {
			return nil, false, err
		}
		if err := d.h.Admin(&desk.AddDevice{Device: *laptop}); err != nil {
			return nil, false, err
		}
		d.made[name] = true
	}

	err = d.h.View(ctx, desk.NodeActor("n0"), func(r desk.Reader) error {
		found = r.Devices(name)
		return nil
	})
	return found, true, err
}

// typingLog records the typing notifications that the router forwards.
type typingLog struct {
	mu  sync.Mutex
	got []bool
	ch  chan struct{}
}

func (y *typingLog) record(_ uint64, on bool) {
	y.mu.Lock()
	defer y.mu.Unlock()
	y.got = append(y.got, on)
	select {
	case y.ch <- struct{}{}:
	default:
	}
}

// testDesk is a library whose staff can sign in, on one or more nodes with one store.
type testDesk struct {
	*desktest.Store
	t       testing.TB
	routers []*Router
	events  []*dispatch.Dispatcher
	servers []*c2s.Server
	ctx     context.Context
	client  *tls.Config
	cert    []byte // of the servers, DER
	typed   *typingLog
	serving sync.WaitGroup
	fault   func() ([]byte, error) // what nodes that are asked answer; nil = what their sessions do
	after   func(time.Duration) <-chan time.Time
}

func newTestDesk(t testing.TB, nodes int) *testDesk {
	t.Helper()
	h := &testDesk{Store: desktest.NewCurrentStore(), t: t, typed: &typingLog{ch: make(chan struct{}, 1)}, after: time.After}
	if err := h.Library(); err != nil {
		t.Fatal(err)
	}

	cert := testenv.NewCertificate(t, domain)
	server := cert.Server
	client := cert.Client(domain)
	h.client = client
	h.cert = server.Certificates[0].Certificate[0]
	ctx, cancel := context.WithCancel(context.Background())
	h.ctx = ctx
	var behind sync.WaitGroup
	stop, end := context.WithCancel(context.Background())
	laptops := &devices{h: h, made: map[string]bool{}}

	for i := range nodes {
		node := "n" + string(rune('0'+i))
		events := dispatch.New(node, h.Store, nil)
		r, err := New(Config{
			Domain:  domain,
			Node:    node,
			Version: "1",
			Now:     func() time.Time { return h.Now().Std() },
			Nodes:   fakeNodes{h, node},
			Files:   uploads{},
			After:   func(d time.Duration) <-chan time.Time { return h.after(d) },
		}, h.Store, events, h.typed.record)
		if err != nil {
			t.Fatal(err)
		}

		auth, err := auth.New(auth.Config{Domain: domain, Secret: make([]byte, 32)}, laptops)
		if err != nil {
			t.Fatal(err)
		}

		srv, err := c2s.NewServer(c2s.Config{Domain: domain, TLS: server, Features: r.Features()}, auth, r)
		if err != nil {
			t.Fatal(err)
		}

		behind.Go(func() { _ = events.Run(stop) })
		behind.Go(func() { _ = r.Run(stop) })
		h.events = append(h.events, events)
		h.routers, h.servers = append(h.routers, r), append(h.servers, srv)
	}

	t.Cleanup(func() {
		cancel()
		h.serving.Wait()
		end()
		behind.Wait()
	})
	return h
}

// fakeNodes connects one node of a testDesk to the others.
type fakeNodes struct {
	h    *testDesk
	node string
}

func (o fakeNodes) RelayIQ(node string, q RelayedIQ) func(context.Context) ([]byte, error) {
	if o.h.fault != nil {
		return func(context.Context) ([]byte, error) { return o.h.fault() }
	}

	ctx, cancel := context.WithCancel(context.Background())
	answer := o.h.routers[node[1]-'0'].AnswerIQ(ctx, o.node, q)
	return func(wait context.Context) ([]byte, error) {
		defer cancel()
		defer context.AfterFunc(wait, cancel)()
		return answer(), nil
	}
}

func (o fakeNodes) Broadcast(stanza []byte) {
	for _, r := range o.h.routers {
		if r.cfg.Node != o.node {
			r.Relayed(o.node, stanza)
		}
	}
}

// connect opens a connection to node i.
func (h *testDesk) connect(node int) *xmpptest.Client {
	h.t.Helper()
	h.waitDispatched(node) // or the client would also get earlier events as live ones

	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		h.t.Fatal(err)
	}

	accepted := make(chan struct{})
	h.serving.Go(func() {
		conn, err := l.Accept()
		close(accepted)
		if err == nil {
			h.servers[node].Serve(h.ctx, conn, false)
		}
	})

	c := xmpptest.Dial(h.t, l.Addr().String(), domain)
	<-accepted // closing it before would reset the connection
	if err := l.Close(); err != nil {
		h.t.Fatal(err)
	}
	return c
}

// login lets one real client connect to node 0.
func (h *testDesk) login(name string) xmpptest.Login {
	h.t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		h.t.Fatal(err)
	}

	h.t.Cleanup(func() { l.Close() })
	h.serving.Go(func() {
		if conn, err := l.Accept(); err == nil {
			h.servers[0].Serve(h.ctx, conn, false)
		}
	})

	ca := filepath.Join(h.t.TempDir(), "ca.pem")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: h.cert}), 0o600); err != nil {
		h.t.Fatal(err)
	}
	return xmpptest.Login{JID: name + "@" + domain, Password: password, Addr: l.Addr().String(), CA: ca}
}

// staffClient is a member of staff on a scripted client.
type staffClient struct {
	*xmpptest.Client
	t    testing.TB
	name string
	n    int

	early []*element.Element // messages that came before an answer that was waited for
}

// signIn binds a client without presence.
func (h *testDesk) signIn(name string, node int) *staffClient {
	h.t.Helper()
	c := h.connect(node)
	c.Login(h.client, name, password, "pc")
	return &staffClient{Client: c, t: h.t, name: name}
}

// device signs in an additional client and sends its presence.
func (h *testDesk) device(name, resource string, node int) *staffClient {
	h.t.Helper()
	c := h.connect(node)
	c.Login(h.client, name, password, resource)
	s := &staffClient{Client: c, t: h.t, name: name}
	h.sendPresence(s, node)
	return s
}

// online signs in, asks for the contact list, and is online.
func (h *testDesk) online(name string, node int) *staffClient {
	h.t.Helper()
	s := h.signIn(name, node)
	s.Send("<iq type='get' id='roster'><query xmlns='jabber:iq:roster'/></iq>")
	s.expectResponse("roster")
	h.sendPresence(s, node)
	return s
}

// sendPresence makes a client available, and reads past the resulting events, such as the bot's greeting.
func (h *testDesk) sendPresence(s *staffClient, node int) {
	h.t.Helper()
	s.Send("<presence/>")
	s.sync()

	h.waitDispatched(node)
	h.routers[node].member(s.name).await(h.ctx, func(context.Context) {})
	s.sync()
}

// waitDispatched waits until a node has queued the events committed so far for its members.
func (h *testDesk) waitDispatched(node int) {
	h.t.Helper()
	committed, err := desk.Get(h.ctx, h.Store, desk.NodeActor("n0"), desk.Reader.Cursor)
	if err != nil {
		h.t.Fatal(err)
	}

	testenv.Eventually(h.t, "the node has dispatched all events", func() bool {
		at, err := h.events[node].SubscribeAll(h.ctx, idleSubscriber{})
		return err == nil && at.Seq >= committed.Seq
	})
}

// idleSubscriber subscribes only to learn a dispatcher's cursor.
type idleSubscriber struct{}

func (idleSubscriber) HandleEvents([]desk.Event) {}
func (idleSubscriber) HandleGap(desk.Cursor)     {}

// sync waits until the stanzas sent so far are handled. Their events may arrive later.
func (s *staffClient) sync() {
	s.t.Helper()
	s.n++
	s.Roundtrip("settle-" + string(rune('a'+s.n%26)))
}

// expectResponse reads up to the answer to an IQ.
func (s *staffClient) expectResponse(id string) *element.Element {
	s.t.Helper()
	for {
		switch el := s.Next(); {
		case el.Local == "iq" && el.Attr("id") == id:
			return el
		case el.Local == "message":
			s.early = append(s.early, el)
		}
	}
}

// ask sends a request and reads its answer.
func (s *staffClient) ask(to, kind, payload string) *element.Element {
	s.t.Helper()
	s.n++
	id := "ask" + strings.Repeat("x", s.n)
	at := ""
	if to != "" {
		at = " to='" + to + "'"
	}

	s.Send("<iq type='" + kind + "'" + at + " id='" + id + "'>" + payload + "</iq>")
	return s.expectResponse(id)
}

// write sends a chat message.
func (s *staffClient) write(to, body string) {
	s.t.Helper()
	s.n++
	s.Send(xmpptest.Message(to, s.name+strings.Repeat("m", s.n), body))
}

// receive reads up to a message from an address whose body contains part.
func (s *staffClient) receive(from, part string) *element.Element {
	s.t.Helper()
	for {
		var el *element.Element
		if len(s.early) > 0 {
			el = s.early[0]
			s.early = s.early[1:]
		} else {
			el = s.Next()
		}

		body := xmpp.Body(el)
		if el.Local == "message" && xmpp.Bare(el.Attr("from")) == from && strings.Contains(body, part) {
			return el
		}
	}
}

// expectPush reads until a roster push for jid.
func (s *staffClient) expectPush(jid string) *element.Element {
	s.t.Helper()
	for {
		el := s.Next()
		item := el.Child(xmpp.NSRoster, "query").Child(xmpp.NSRoster, "item")
		if el.Local == "iq" && el.Attr("type") == "set" && item.Attr("jid") == jid {
			return item
		}
	}
}

// expectPresence reads up to a presence from an address, full or bare.
func (s *staffClient) expectPresence(from string) *element.Element {
	s.t.Helper()
	for {
		el := s.Next()
		if el.Local == "presence" && (el.Attr("from") == from || xmpp.Bare(el.Attr("from")) == from) {
			return el
		}
	}
}

// openChat opens the next chat and returns its patron.
func (h *testDesk) openChat(id, question string) desk.Actor {
	h.t.Helper()
	p := desk.PatronActor(id)
	h.do(p, &desk.OpenChat{ID: id, Department: "reference", Question: question, Node: "n0", Name: "Ida"})
	return p
}

// claimedChat opens chat 1 of the patron p1, and lets ana claim it from node 0.
func (h *testDesk) claimedChat() (ana *staffClient, patron desk.Actor) {
	h.t.Helper()
	ana = h.online("ana", 0)
	patron = h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ana.write(bot, "1")
	h.confirm(ana, ana.receive(c1, "Hello?"))
	return ana, patron
}

// confirm reads and answers pings until the desk has recorded the delivery of msg.
func (h *testDesk) confirm(s *staffClient, msg *element.Element) {
	h.t.Helper()
	seq := eventSeq(msg.Attr("id"))
	if seq == 0 {
		h.t.Fatalf("the desk keeps no track of %s", msg)
	}
	for h.position(s.name) < seq {
		s.sync()
	}
}

func (h *testDesk) do(who desk.Actor, c desk.Command) desk.Result {
	h.t.Helper()
	result, err := h.Do(context.Background(), desk.Request{Actor: who, Command: c})
	if err != nil {
		h.t.Fatal(err)
	}
	return result
}

// say posts a patron's message.
func (h *testDesk) say(p desk.Actor, chat uint64, text string) desk.Result {
	h.t.Helper()
	return h.do(p, &desk.PostChatMessage{Chat: chat, ID: text, Kind: desk.TextMessage, Text: text})
}

// assertTranscript checks the messages that the patron of chat 1 sees.
func (h *testDesk) assertTranscript(p desk.Actor, want ...string) {
	h.t.Helper()
	if diff := cmp.Diff(want, h.transcript(p, 1)); diff != "" {
		h.t.Errorf("the patron reads (-want +got):\n%s", diff)
	}
}

// transcript returns a chat's messages as its patron sees them.
func (h *testDesk) transcript(p desk.Actor, chat uint64) (out []string) {
	h.t.Helper()
	err := h.View(context.Background(), p, func(r desk.Reader) error {
		messages, err := r.ChatMessages(chat, 0, 0)
		for _, m := range messages {
			out = append(out, m.Text)
		}
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}

	return out
}
