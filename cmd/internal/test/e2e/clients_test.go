// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// TestClients runs real XMPP clients through a shift. By default it checks two of them against the
// table in gateway/xmpp/xmpptest/README.md. Set REFDESK_CLIENTS to "all", "desktop" or a
// comma-separated list of partial names to run those clients and update the table.
func TestClients(t *testing.T) {
	testenv.Integration(t)
	t.Parallel()
	clients := wantedClients(t, func(c client) bool { return c.server == nil })
	site := testenv.FreeAddr(t)
	r := start(t, 1, "--staff", strconv.Itoa(len(clients)), "--set", "http.sites=http://"+site)
	r.WaitReady(0)
	colleague := xmpptest.StartSlixmpp(t, r.Login("lena", 0))
	colleague.Enter(staffRoom(r.Desk), "Lena")
	proxy := proxyTo(t, r.HTTPS)
	rows := make([]row, len(clients))
	t.Run("shift", func(t *testing.T) {
		for i, c := range clients {
			t.Run(c.name, func(t *testing.T) {
				t.Parallel()
				mine := *r
				mine.T = t
				s := &shift{runningDemo: &mine, client: c, colleague: colleague, account: "op" + strconv.Itoa(i+1), cells: map[step]string{}}
				s.login = r.Login(s.account, 0)
				if c.listener != nil {
					s.login.Addr = c.listener(r.Desk)
				}
				s.login.Proxy, s.login.Site, s.login.Web = proxy, site, strings.TrimPrefix(r.HTTPS, "https://")
				s.work()
				rows[i] = row{c.name, c.version(), s.cells}
			})
		}
	})
	keep(t, rows)
}

// TestClientsOfALibrary is like TestClients, with staff accounts on the library's own XMPP server.
func TestClientsOfALibrary(t *testing.T) {
	clients := wantedClients(t, func(c client) bool { return c.server != nil })
	rows := make([]row, len(clients))
	for i, c := range clients {
		t.Run(c.name, func(t *testing.T) {
			lib := c.server(t)
			r := start(t, 1, "--set", "xmpp.component.server="+lib.Component, "--set", "xmpp.component.domain="+xmpptest.ComponentDomain,
				"--set", "xmpp.component.secret="+xmpptest.ComponentSecret, "--set", "xmpp.component.staff_domain="+xmpptest.LibraryDomain)
			r.WaitReady(0)
			r.ChatDomain = xmpptest.ComponentDomain
			r.mustRun("staff", "address", "--everybody", "--dir", r.DataDir(0))
			s := &shift{runningDemo: r, client: c, login: lib.Login(elsewhereStaff[0]), cells: map[step]string{}}
			if c.browser {
				s.login.Addr, s.login.Host, s.login.Site = lib.Web, "127.0.0.1", testenv.FreeAddr(t)
			}
			s.starts = lib.Login(elsewhereStaff[0])
			s.work()
			rows[i] = row{c.name, c.version(), s.cells}
		})
	}
	keep(t, rows)
}

// wantedClients are those of a kind that REFDESK_CLIENTS names; without any the test is skipped.
func wantedClients(t *testing.T, kind func(client) bool) []client {
	t.Helper()
	names := os.Getenv("REFDESK_CLIENTS")
	clients := slices.DeleteFunc(allClients(), func(c client) bool { return !kind(c) || !c.wanted(names) })
	if len(clients) == 0 {
		t.Skipf("REFDESK_CLIENTS=%q names none of them", names)
	}
	return clients
}

// keep writes the rows into the table, or compares them with it in an ordinary run. A client that was skipped or failed has none.
func keep(t *testing.T, rows []row) {
	t.Helper()
	rows = slices.DeleteFunc(rows, func(r row) bool { return r.cells == nil })
	if os.Getenv("REFDESK_CLIENTS") != "" {
		writeTable(t, rows)
	} else {
		checkTable(t, rows)
	}
}

func (c client) wanted(names string) bool {
	graphical := slices.ContainsFunc(desktopClients, func(d client) bool { return d.name == c.name })
	if names == "" {
		return c.usual
	}
	return slices.ContainsFunc(strings.Split(strings.ToLower(names), ","), func(w string) bool {
		return w == "all" && !graphical || w == "desktop" && graphical || w != "" && strings.Contains(strings.ToLower(c.name), w)
	})
}

func staffRoom(d demotest.Desk) string { return "reference@rooms." + d.Domain }

// step is a column of the table.
type step string

const (
	signsIn   step = "signs in"
	isRung    step = "is rung"
	claims    step = "claims"
	talks     step = "reads and answers"
	entersIt  step = "in the room"
	sendsFile step = "sends a file"
	getsFile  step = "gets a file"
	returns   step = "reconnects"
)

var steps = []step{signsIn, isRung, claims, talks, entersIt, sendsFile, getsFile, returns}

// shift is the work of one member of staff with one client.
type shift struct {
	*runningDemo
	client    client
	account   string
	login     xmpptest.Login
	starts    xmpptest.Login    // of the other device that is online before
	colleague *xmpptest.Slixmpp // in the department's room
	cells     map[step]string

	staff  xmpptest.Staff
	relay  *relay
	patron *demotest.Patron
	bot    string
	chat   string // its address
}

func (s *shift) work() {
	s.relay = newRelay(s.T, s.login.Addr)
	s.login.Addr = s.relay.Addr().String()
	s.bot = "desk@" + s.ChatDomain
	for _, now := range []struct {
		step step
		do   func() string
	}{
		{signsIn, s.signIn},
		{isRung, s.beRung},
		{claims, s.claim},
		{talks, s.talk},
		{entersIt, s.enter},
		{sendsFile, s.sendFile},
		{getsFile, s.getFile},
		{returns, s.comeBack},
	} {
		s.cells[now.step] = now.do()
		s.T.Logf("%s: %s", now.step, s.cells[now.step])
	}
	s.staff.Say(s.chat, "!close other")
	s.Until("the chat is closed", func() error {
		_, err := s.patronHas(func(e demotest.Event) bool { return e.Kind == "closed" })
		return err
	})
}

const (
	yes    = "yes"
	cannot = "–"
)

func (s *shift) signIn() string {
	if s.client.second {
		first := xmpptest.StartSlixmpp(s.T, s.starts)
		first.WaitMessage(s.bot, "Please accept their requests")
		s.open()
		first.WaitMessage(s.bot, xmpptest.Ring(s.patron.Chat))
	}
	s.staff = s.client.start(s.T, s.login)
	return yes
}

func (s *shift) beRung() string {
	if s.patron == nil {
		s.open()
	}
	s.reads(s.bot, xmpptest.Ring(s.patron.Chat))
	return yes
}

// open has a patron ask something.
func (s *shift) open() {
	s.T.Helper()
	s.patron = demotest.NewPatron([]string{s.HTTP}, 0)
	name := "Ida of " + s.client.name
	s.Until("the desk is open", func() error { return demotest.CheckOnline(http.DefaultClient, s.HTTP) })
	question := "How do I renew a book? " + demotest.ManyScripts
	if err := s.patron.OpenAs(s.T.Context(), "reference", question, map[string]string{"name": name}); err != nil {
		s.T.Fatal(err)
	}
	s.chat = "c" + s.patron.Chat + "@" + s.ChatDomain
	if s.client.server != nil { // whom the desk connects with that server has chat slots
		s.chat = "line1@" + s.ChatDomain
	}
}

func (s *shift) claim() string {
	s.staff.Say(s.bot, s.patron.Chat)
	s.reads(s.chat, "How do I renew a book? "+demotest.ManyScripts)
	return yes
}

func (s *shift) talk() string {
	s.patronSends("It is due today. " + demotest.ManyScripts)
	s.reads(s.chat, "It is due today. "+demotest.ManyScripts)
	s.staffSends("I renewed it. " + demotest.ManyScripts)
	return yes
}

func (s *shift) enter() string {
	c, ok := s.staff.(xmpptest.Joiner)
	if !ok || s.client.server != nil { // that server has rooms of its own
		return cannot
	}
	nick := "Operator " + strings.TrimPrefix(s.account, "op") // as the demo names its people
	c.Join(staffRoom(s.Desk), nick)
	s.Until(nick+" is in the room", func() error {
		if !slices.ContainsFunc(s.colleague.Events(), func(e xmpptest.Event) bool {
			return e.Event == "presence" && e.JID == staffRoom(s.Desk)+"/"+nick && e.Type == "available"
		}) {
			return errors.New("the room has others")
		}
		return nil
	})
	line := "Who has the key, " + nick + "? " + demotest.ManyScripts
	s.colleague.SayInRoom(staffRoom(s.Desk), line)
	s.reads(staffRoom(s.Desk), line)
	return yes
}

// sendFile uploads a file with the client, or with the desk's page if the client can't.
func (s *shift) sendFile() string {
	const name, content = "form.txt", "Name: …\n"
	c, ok := s.staff.(xmpptest.FileSender)
	if ok && s.client.server == nil { // that server has no service for files by itself
		file := filepath.Join(s.T.TempDir(), name)
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			s.T.Fatal(err)
		}
		c.SendFile(s.chat, file)
		s.hasFile(s.patron, name, content)
		return yes
	}
	s.staff.Say(s.chat, "!upload")
	page := webAddress.FindString(s.reads(s.chat, "/upload/"))
	if status, body := s.runningDemo.sendFile(s.T, 0, page, "", name, content); status != http.StatusOK {
		s.T.Fatalf("the page of !upload: %d %s", status, body)
	}
	s.hasFile(s.patron, name, content)
	return "`!upload`"
}

func (s *shift) getFile() string {
	const name, content = "card.txt", "No. 4711\n"
	address := "/api/v1/chats/" + s.patron.Chat + "/files"
	if status, answer := s.runningDemo.sendFile(s.T, 0, s.HTTP+address, s.patron.Opening["token"], name, content); status != http.StatusCreated {
		s.T.Fatalf("the patron's file: %d %s", status, answer)
	}
	link := webAddress.FindString(s.reads(s.chat, "/"+name))
	if status, body := s.fetch(s.T, 0, link); status != http.StatusOK || body != content {
		s.T.Errorf("GET %s = %d %q, want 200 %q", link, status, body, content)
	}
	return yes
}

// comeBack loses the client's connection while the patron writes, and then the client itself. The desk takes it for open all the time.
func (s *shift) comeBack() string {
	const before, first, second, after = "Before the cut.", "Are you there?", "Hello?", "There you are."
	s.patronSends(before)
	s.reads(s.chat, before)
	s.relay.lose()
	s.patronSends(first)
	s.patronSends(second)
	typed := ""
	if s.client.managed && !s.client.forgetful {
		typed = s.typeLost()
	}
	s.relay.hangUp()
	if c, ok := s.staff.(xmpptest.Returner); ok {
		c.Back()
	}
	s.reads(s.chat, first)
	s.reads(s.chat, second)
	s.patronSends(after)
	s.reads(s.chat, after)
	s.staffSends("Here I am again.")
	if typed != "" {
		s.answered(typed)
	}

	// What was said long before has its answer in any client.
	once := []string{"It is due today.", after}
	if s.client.managed {
		once = append(once, before, first, second)
	}
	for _, text := range once {
		if n := len(s.received(s.chat, text)); n != 1 {
			s.T.Errorf("%q came %d times", text, n)
		}
	}
	switch {
	case !s.client.managed:
		return "none lost"
	case s.client.forgetful:
		return "loses its last message"
	}
	return yes
}

// typeLost sends a message with the client that the desk doesn't get, and returns it.
func (s *shift) typeLost() string {
	s.T.Helper()
	typed := "I look it up" + strings.Repeat(", and up", 50) // long enough to tell from what clients write by themselves
	s.staff.Say(s.chat, typed)
	s.Until("the client writes", func() error {
		if n := s.relay.heard(); n < len(typed) {
			return fmt.Errorf("it has written %d bytes", n)
		}
		return nil
	})
	return typed
}

// patronSends sends a message as the patron.
func (s *shift) patronSends(text string) {
	s.T.Helper()
	if err := s.patron.Post(s.T.Context(), text); err != nil {
		s.T.Fatal(err)
	}
}

// staffSends sends a message to the patron and checks that it arrives once.
func (s *shift) staffSends(text string) {
	s.T.Helper()
	s.staff.Say(s.chat, text)
	s.answered(text)
}

func (s *shift) answered(text string) {
	s.T.Helper()
	s.Until("the patron reads "+text, func() error {
		n, err := s.patronHas(func(e demotest.Event) bool { return e.From == "staff" && e.Text == text })
		if n > 1 {
			s.T.Fatalf("the patron reads %q %d times", text, n)
		}
		return err
	})
}

// patronHas counts events in the patron's chat; none is an error.
func (s *shift) patronHas(is func(demotest.Event) bool) (int, error) {
	ctx, cancel := context.WithTimeout(s.T.Context(), demotest.AttemptTimeout)
	defer cancel()
	events, err := s.patron.History(ctx, s.HTTP)
	n := 0
	for _, e := range events {
		if is(e) {
			n++
		}
	}
	if n == 0 && err == nil {
		err = fmt.Errorf("the chat has %+v", events)
	}
	return n, err
}

// reads waits until something with a text has come from a bare JID, and returns it.
func (s *shift) reads(jid, text string) string {
	s.T.Helper()
	var got []string
	s.Until(s.client.name+" has "+strconv.Quote(text), func() error {
		if got = s.received(jid, text); len(got) == 0 {
			return errors.New("from " + jid + " it has " + strings.Join(s.staff.Received(jid), "\n"))
		}
		return nil
	})
	return got[0]
}

func (s *shift) received(jid, text string) []string {
	return slices.DeleteFunc(slices.Clone(s.staff.Received(jid)), func(m string) bool { return !strings.Contains(m, text) })
}
