// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"context"
	"errors"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/notify/dispatch"
	"refdesk/gateway/xmpp/component"
	"refdesk/gateway/xmpp/router"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	bot = "desk@" + xmpptest.ComponentDomain
	c1  = "c1@" + xmpptest.ComponentDomain
	l1  = "line1@" + xmpptest.ComponentDomain
)

// soleLeader is a desk.Leader that always leads.
type soleLeader struct{}

// Lead implements desk.Leader.
func (soleLeader) Lead(ctx context.Context, f func(context.Context, desk.Term) error) error {
	if err := f(ctx, desk.Term{Number: 1}); err != nil {
		return err
	}
	<-ctx.Done()
	return nil
}

// linkedDesk is a desk whose staff are on a library's own server.
type linkedDesk struct {
	*desktest.Store
	t    testing.TB
	link *component.Link
	wire *proxy
	stop func() // ends the link, as at the end of a term
}

// startLinked starts a linkedDesk, applying change to its configuration.
func startLinked(t testing.TB, lib *xmpptest.Library, change ...func(*component.Config)) *linkedDesk {
	t.Helper()
	h := newLinked(t, lib)
	h.link, h.stop = h.startNode("n0", h.Store, soleLeader{}, change...)
	return h
}

// newLinked returns a linkedDesk without any nodes.
func newLinked(t testing.TB, lib *xmpptest.Library) *linkedDesk {
	t.Helper()
	h := &linkedDesk{Store: desktest.NewCurrentStore(), t: t, wire: newProxy(t, lib.Component)}
	t.Cleanup(h.wire.close)
	if err := errors.Join(h.Library(), h.Admin(&desk.RaiseLevel{Level: desk.Level})); err != nil {
		t.Fatal(err)
	}
	h.connect()
	return h
}

// startNode starts a node, which runs until the test ends. stop ends its link before.
func (h *linkedDesk) startNode(id string, store desk.Store, leader desk.Leader, change ...func(*component.Config)) (l *component.Link, stop func()) {
	h.t.Helper()
	events := dispatch.New(id, store, nil)
	r, err := router.New(router.Config{
		Domain:  "desk.example",
		Chat:    xmpptest.ComponentDomain,
		Node:    id,
		Version: "1",
		Now:     func() time.Time { return h.Now().Std() },
	}, store, events, nil)
	if err != nil {
		h.t.Fatal(err)
	}

	cfg := component.Config{
		Server:            h.wire.Addr().String,
		Domain:            xmpptest.ComponentDomain,
		StaffDomain:       xmpptest.LibraryDomain,
		AccountDomain:     "desk.example",
		Node:              id,
		Secret:            func() (string, error) { return xmpptest.ComponentSecret, nil },
		SubscriptionPause: time.Millisecond,
	}

	for _, f := range change {
		f(&cfg)
	}

	l = component.New(cfg, store, leader, r)
	front, cancel := context.WithCancel(context.Background())
	behind, end := context.WithCancel(context.Background())
	var first, second sync.WaitGroup
	second.Go(func() { _ = events.Run(behind) })
	second.Go(func() { _ = r.Run(behind) })

	first.Go(func() {
		if err := l.Run(front); err != nil {
			h.t.Errorf("the link ended: %v", err)
		}
	})

	stop = func() {
		cancel()
		first.Wait()
	}

	h.t.Cleanup(func() {
		stop()
		end()
		second.Wait()
	})
	return l, stop
}

// connect links all staff to their accounts on the library's server.
func (h *linkedDesk) connect() {
	h.t.Helper()
	var staff []*desk.Staff
	err := h.View(h.t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		staff = r.StaffList()
		return nil
	})

	for _, p := range staff {
		err = errors.Join(err, h.Admin(&desk.SetStaffAddress{Account: p.Account}))
	}

	if err != nil {
		h.t.Fatal(err)
	}
}

// disableSlots gives the accounts one JID per chat, like accounts linked by an earlier release.
func (h *linkedDesk) disableSlots(accounts ...string) {
	h.t.Helper()
	for _, a := range accounts {
		h.do(desk.StaffActor(a, ""), &desk.SetSlotMode{Fixed: true})
		h.do(desk.StaffActor(a, ""), &desk.SetSlotMode{})
	}
}

// proxy relays the link's TCP connection, so that tests can cut it.
type proxy struct {
	net.Listener
	to     string
	mu     sync.Mutex
	broken bool
	open   []*net.TCPConn // to the server
	work   sync.WaitGroup
	gone   sync.WaitGroup // connections that the server has not closed
	deaf   bool           // what the server sends gets lost
	missed strings.Builder
}

// Write swallows the server's output while the proxy is dropping it.
func (w *proxy) Write(b []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.missed.Write(b)
}

// toDesk is the server-to-desk direction of a proxy.
type toDesk struct {
	io.Writer
	w *proxy
}

func (d toDesk) Write(b []byte) (int, error) {
	d.w.mu.Lock()
	deaf := d.w.deaf
	d.w.mu.Unlock()
	if deaf {
		return d.w.Write(b)
	}
	return d.Writer.Write(b)
}

// lose drops a staff message after the server has forwarded it.
func (h *linkedDesk) lose(text string, write func()) {
	h.t.Helper()
	w := h.wire
	w.mu.Lock()
	w.deaf = true
	w.mu.Unlock()
	write()

	testenv.Eventually(h.t, "the server sends "+text, func() bool {
		w.mu.Lock()
		defer w.mu.Unlock()
		return strings.Contains(w.missed.String(), text)
	})
}

func newProxy(t testing.TB, to string) *proxy {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	w := &proxy{Listener: l, to: to}
	w.work.Go(func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			w.join(c)
		}
	})

	return w
}

func (w *proxy) join(c net.Conn) {
	w.mu.Lock()
	defer w.mu.Unlock()

	s, err := net.Dial("tcp", w.to)
	if err != nil || w.broken {
		c.Close()
		return
	}

	server := s.(*net.TCPConn)
	w.open = append(w.open, server)
	w.work.Go(func() {
		_, _ = io.Copy(server, c)
		_ = server.CloseWrite()
	})

	w.gone.Go(func() {
		_, _ = io.Copy(toDesk{c, w}, server)
		c.Close()
		server.Close()
	})
}

// cut closes the connections and waits for the server to notice. New ones fail until restore.
func (w *proxy) cut() {
	w.mu.Lock()
	w.broken = true
	for _, s := range w.open {
		_ = s.CloseWrite()
	}
	w.open = nil
	w.mu.Unlock()
	w.gone.Wait()
}

func (w *proxy) restore() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.broken = false
	w.deaf = false
}

func (w *proxy) close() {
	w.Listener.Close()
	w.cut()
	w.work.Wait()
}

func (h *linkedDesk) do(who desk.Actor, c desk.Command) {
	h.t.Helper()
	if _, err := h.Do(h.t.Context(), desk.Request{Actor: who, Command: c}); err != nil {
		h.t.Fatal(err)
	}
}

// await waits until the desk's records satisfy a condition.
func (h *linkedDesk) await(what string, is func(desk.Reader) (bool, error)) {
	h.t.Helper()
	ctx, cancel := context.WithTimeout(h.t.Context(), xmpptest.Timeout)
	defer cancel()

	for {
		changed := h.Changed()
		ok := false
		err := h.View(ctx, desk.NodeActor("n0"), func(r desk.Reader) (err error) {
			ok, err = is(r)
			return err
		})
		if err != nil {
			h.t.Fatalf("waiting for %q: %v", what, err)
		}
		if ok {
			return
		}

		select {
		case <-changed:
		case <-ctx.Done():
			h.t.Fatalf("never: %s", what)
		}
	}
}

// signIn signs a scripted client in, without presence.
func signIn(t testing.TB, lib *xmpptest.Library, name string) *xmpptest.Client {
	t.Helper()
	c := xmpptest.Dial(t, lib.Clients, xmpptest.LibraryDomain)
	l := lib.Login(name)
	c.Login(lib.Trust(), name, l.Password, "pc")
	return c
}

// cut breaks the link and waits until the server bounces requests to the desk.
func (h *linkedDesk) cut(staff *xmpptest.Client) {
	h.t.Helper()
	h.wire.cut()
	for i := 0; ; i++ {
		asked := "asked-" + strconv.Itoa(i)
		here := "here-" + strconv.Itoa(i)
		for id, to := range map[string]string{asked: xmpptest.ComponentDomain, here: xmpptest.LibraryDomain} {
			staff.Send(xmpp.IQ(xmpp.Get, "", to, id, element.New(xmpp.NSPing, "ping")).String())
		}

		for answer := (*element.Element)(nil); answer.Attr("id") != here; {
			answer = staff.Skip(xmpp.NSClient, "iq")
			if strings.HasPrefix(answer.Attr("id"), "asked-") && answer.Attr("type") == xmpp.TypeError {
				return
			}
		}
	}
}

// awaitAvailability waits until an account has the given availability.
func (h *linkedDesk) awaitAvailability(account string, want desk.Availability) {
	h.t.Helper()
	h.await(account+" is online", func(r desk.Reader) (bool, error) {
		return r.Availability(account, h.Now()) == want, nil
	})
}

func (h *linkedDesk) postAsPatron(p desk.Actor, text string) {
	h.t.Helper()
	h.do(p, &desk.PostChatMessage{Chat: 1, ID: text, Kind: desk.TextMessage, Text: text})
}

// awaitPatronMessage waits until the patron of chat 1 has a message, and reports how often.
func (h *linkedDesk) awaitPatronMessage(text string) {
	h.t.Helper()
	h.await("the patron reads "+text, func(r desk.Reader) (bool, error) {
		messages, err := r.ChatMessages(1, 0, 0)
		n := 0
		for _, m := range messages {
			if m.Text == text {
				n++
			}
		}

		if n > 1 {
			h.t.Fatalf("%q came %d times", text, n)
		}
		return n == 1, err
	})
}

// assertReceivedOnce checks that a message came just once.
func assertReceivedOnce(t testing.TB, ana *xmpptest.Slixmpp, text string) {
	t.Helper()
	n := 0
	for _, e := range ana.Events() {
		if e.Event == "message" && strings.TrimPrefix(e.Text, "Ida: ") == text {
			n++
		}
	}

	if n != 1 {
		t.Errorf("%q came %d times", text, n)
	}
}

// A shift with the staff's accounts on the library's own server: be connected, be rung on each
// device, claim, read, answer, and go on when the link has been cut.
func shift(t *testing.T, lib *xmpptest.Library, change ...func(*component.Config)) {
	t.Helper()
	h := startLinked(t, lib, append(change, func(c *component.Config) { c.AwakeTime = 3 * time.Second })...)
	phone := xmpptest.Dial(t, lib.Clients, xmpptest.LibraryDomain) // it never answers the desk, as if it slept
	phone.Login(lib.Trust(), "ben", lib.Login("ben").Password, "phone")
	phone.Send("<presence/><presence type='subscribed' to='" + bot + "'/>")
	h.awaitAvailability("ben", desk.Available)
	ana := xmpptest.StartSlixmpp(t, lib.Login("ana"))
	h.awaitAvailability("ana", desk.Available)
	ana.WaitMessage(bot, "Please accept their requests")
	ana.WaitMessage(bot, "Line 1, Line 2, Line 3 and Line 4 are on your contact list now.")
	ida := desk.PatronActor("ida")
	h.do(ida, &desk.OpenChat{ID: "ida", Department: "reference", Question: "How do I renew?", Node: "n0", Name: "Ida"})
	ana.WaitMessage(bot, "How do I renew?")

	// Another device is rung when it comes online, and gets one stanza from each contact.
	pc := xmpptest.StartSlixmpp(t, lib.Login("ana"))
	pc.WaitMessage(bot, "How do I renew?")
	for _, contact := range []string{bot, l1} {
		if n := countPresences(pc, contact); n > 1 {
			t.Errorf("%s sent %d presences at the sign-in", contact, n)
		}
	}
	ana.Say(bot, "1")
	for _, device := range []*xmpptest.Slixmpp{ana, pc} {
		device.WaitMessage(l1, "How do I renew?")
	}
	ana.Say(l1, "Grüße 👋 which book?")
	h.awaitPatronMessage("Grüße 👋 which book?")

	// A device that connects in the middle of a chat can read its history.
	tablet := xmpptest.StartSlixmpp(t, lib.Login("ana"))
	tablet.WaitMessage(l1, "Line 1 is chat")
	h.postAsPatron(ida, "The red one.")
	ana.WaitMessage(l1, "The red one.")
	tablet.WaitMessage(l1, "!history")
	tablet.Say(l1, "!history")
	if said := tablet.WaitMessage(l1, "Earlier messages").Text; !strings.Contains(said, "Ida: How do I renew?") || !strings.Contains(said, "which book?") {
		t.Errorf("the history is %q", said)
	}
	if got := ana.Commands(l1); !slices.Contains(got, "close") {
		t.Errorf("the chat's commands are %q", got)
	}
	for _, text := range append(ana.Received(l1), pc.Received(l1)...) {
		if strings.Contains(text, "!history") || strings.Contains(text, "Earlier messages") {
			t.Errorf("another device got %q", text)
		}
	}

	// A message that gets lost without an error is reported.
	h.lose("It is due on Friday.", func() { ana.Say(l1, "It is due on Friday.") })
	h.cut(signIn(t, lib, "ben"))
	h.postAsPatron(ida, "Are you there?")
	ana.Say(l1, "One moment.")
	ana.Wait("an error for what was typed without a link", func(e xmpptest.Event) bool {
		return e.Event == "message" && e.Type == "error" && strings.HasPrefix(e.JID, l1)
	})
	h.wire.restore()
	ana.WaitMessage(l1, "The last message that Ida received is from you: \"Grüße 👋 which book?\"")
	ana.WaitMessage(l1, "Are you there?")
	ana.Say(l1, "Yes, it is renewed.")
	h.awaitPatronMessage("Yes, it is renewed.")
	for _, text := range []string{"The red one.", "Are you there?"} {
		assertReceivedOnce(t, ana, text)
	}
	if n := len(slices.DeleteFunc(ana.Received(l1), func(s string) bool { return !strings.Contains(s, "was interrupted") })); n != 1 {
		t.Errorf("the break was told %d times", n)
	}

	// Whoever has only a phone that sleeps keeps no department open.
	h.awaitAvailability("ben", desk.Away)

	eve := signIn(t, lib, "eve")
	eve.Send(xmpptest.Message(bot, "m", "queue"))
	if got := eve.Skip(xmpp.NSClient, "message"); xmpp.ReadError(got) != stanza.Forbidden {
		t.Errorf("somebody who isn't of the staff gets %s", got)
	}
	for _, device := range []*xmpptest.Slixmpp{ana, pc, tablet} {
		device.Show("away", "lunch")
	}
	h.awaitAvailability("ana", desk.Away)
}

// countPresences counts the presences that a client has got from a contact.
func countPresences(c *xmpptest.Slixmpp, contact string) (n int) {
	for _, e := range c.Events() {
		if from, _, _ := strings.Cut(e.JID, "/"); e.Event == "presence" && from == contact {
			n++
		}
	}
	return n
}

// Where Prosody lets the desk edit contact lists, nobody has to accept anything, and chats come and
// go there.
func TestContactsWithoutARequest(t *testing.T) {
	t.Parallel()
	component := strings.Replace(xmpptest.Documented(t, "lua", 0), `component_conflict_resolve = "kick_old"`, `modules_enabled = { "privilege" }`, 1)
	lib := xmpptest.StartProsody(t, []string{"ben"}, component, xmpptest.Documented(t, "lua", 1))
	examine(t, lib, "kick_old")
	h := startLinked(t, lib)
	ben := signIn(t, lib, "ben")
	ben.Send("<iq type='get' id='list'><query xmlns='jabber:iq:roster'/></iq><presence/>")
	h.awaitAvailability("ben", desk.Available)

	contact := func(jid, group string) {
		t.Helper()
		for {
			item := ben.Skip(xmpp.NSClient, "iq").Child(xmpp.NSRoster, "query").Child(xmpp.NSRoster, "item")
			if item.Attr("jid") == jid && (strings.HasSuffix(item.ChildText(xmpp.NSRoster, "group"), group) || item.Attr("subscription") == group) {
				return
			}
		}
	}

	h.do(desk.PatronActor("ida"), &desk.OpenChat{
		ID:         "ida",
		Department: "reference",
		Question:   "How do I renew?",
		Node:       "n0",
		Name:       "Ida",
	})

	contact(c1, "Waiting")
	ben.Send(xmpptest.Message(bot, "m1", "1"))
	contact(c1, "Mine")

	// An item with the subscription "to", as earlier releases left them, is upgraded at sign-in.
	ben.Send("<presence type='unsubscribed' to='" + c1 + "'/>")
	contact(c1, "to")
	ben.Send("<presence type='unavailable'/><presence/>")
	contact(c1, "both")

	ben.Send(xmpptest.Message(c1, "m2", "!close renewals"))
	contact(c1, "remove")
	ben.Send(xmpptest.Message(bot, "m3", "!mode slots"))
	contact(l1, "both")
	h.await("the desk is on ben's list", func(r desk.Reader) (bool, error) {
		return r.StaffAddress("ben", xmpptest.LibraryDomain).Subscription == desk.Subscribed, nil
	})
}

func TestProsody(t *testing.T) {
	t.Parallel()
	lib := xmpptest.StartProsody(t, []string{"ana", "ben", "eve"}, xmpptest.Documented(t, "lua", 0), "")
	examine(t, lib, "has to accept the contact request")
	shift(t, lib)
}

func TestEjabberd(t *testing.T) {
	t.Parallel()
	lib := xmpptest.StartEjabberd(t, []string{"ana", "ben", "eve"}, xmpptest.Documented(t, "yaml", 0))
	examine(t, lib)
	shift(t, lib, func(c *component.Config) { c.SubscriptionPause = xmpptest.EjabberdPause })
}
