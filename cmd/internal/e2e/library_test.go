// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"refdesk/cluster/testenv"
	"refdesk/gateway/xmpp/xmpptest"
)

// What a librarian with an account on the library's own server writes while the leading node dies vanishes without an error. The next leader
// says which of their lines the patron has.
func TestLineLostWithTheLeader(t *testing.T) {
	for name, server := range map[string]func(testing.TB) *xmpptest.Library{"Prosody": prosody, "ejabberd": ejabberd} {
		t.Run(name, func(t *testing.T) {
			s, ana, leader := chatOnLibraryServer(t, server(t))
			r, bot, chat, p := s.running, s.bot, s.chat, s.patron
			stopThreads(t, r.Nodes[leader].PID)
			ana.Say(chat, "It is due on Friday.")
			ana.Ask(xmpptest.LibraryDomain, "<ping xmlns='urn:xmpp:ping'/>") // so the server has passed the line on
			r.kill(leader)
			t.Log(ana.WaitMessage(chat, "«Which book?» If you wrote anything after it").Text)
			ana.WaitMessage(chat, "Line 1 is chat "+p.chat)
			ana.Ask(bot, "<ping xmlns='urn:xmpp:ping'/>") // her client has answered the desk's own ping before, so she knows whose line it is
			s.answers("As I said, it is due on Friday.")
			if n := len(s.received(chat, "«Which book?»")); n != 1 {
				t.Errorf("it was told %d times", n)
			}
		})
	}
}

// stopThreads sends SIGSTOP, and waits until it has taken effect. One thread gets the signal; until that one runs, the others work on.
func stopThreads(t *testing.T, pid int) {
	t.Helper()
	if err := syscall.Kill(pid, syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, "all threads have stopped", func() bool {
		threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/status", pid))
		return !slices.ContainsFunc(threads, func(file string) bool {
			status, _ := os.ReadFile(file)
			return !strings.Contains(string(status), "State:\tT")
		})
	})
}

// chatOnLibraryServer starts three nodes that are linked to a server, where Ana has asked a patron "Which book?".
func chatOnLibraryServer(t *testing.T, lib *xmpptest.Library) (_ *shift, _ *xmpptest.Slixmpp, leader int) {
	t.Helper()
	r := start(t, 3, "--set", "xmpp.component.server="+lib.Component, "--set", "xmpp.component.domain="+xmpptest.ComponentDomain,
		"--set", "xmpp.component.secret="+xmpptest.ComponentSecret, "--set", "xmpp.component.staff_domain="+xmpptest.LibraryDomain)
	for i := range r.Nodes {
		r.ready(i)
	}
	r.words("staff", "address", "--everybody", "--dir", r.data(0))
	const bot, chat = "desk@" + xmpptest.ComponentDomain, "line1@" + xmpptest.ComponentDomain
	ana := xmpptest.StartSlixmpp(t, lib.Login("ana"))
	ana.WaitMessage(bot, "Please accept their requests")
	leader = r.leader()
	r.HTTP = r.Nodes[(leader+1)%3].HTTP // one that stays
	p := newPatron([]string{r.HTTP}, 0)
	if err := p.open(t.Context(), "reference", "How do I renew?"); err != nil {
		t.Fatal(err)
	}
	ana.WaitMessage(bot, "How do I renew?")
	ana.Say(bot, p.chat)
	ana.WaitMessage(chat, "How do I renew?")
	s := &shift{running: r, staff: ana, bot: bot, chat: chat, patron: p}
	s.answers("Which book?")
	return s, ana, leader
}

// A leader that was only paused finds the line when it goes on. By then its writer has sent it again.
func TestLineLateWithAPausedLeader(t *testing.T) {
	s, ana, leader := chatOnLibraryServer(t, prosody(t))
	stopThreads(t, s.Nodes[leader].PID)
	ana.Say(s.chat, "It is due on Friday.")
	ana.WaitMessage(s.chat, "«Which book?» If you wrote anything after it")
	ana.WaitMessage(s.chat, "Line 1 is chat "+s.patron.chat)
	ana.Ask(s.bot, "<ping xmlns='urn:xmpp:ping'/>")
	s.answers("It is due on Friday.")
	if err := syscall.Kill(s.Nodes[leader].PID, syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	s.until("the old leader follows", func() error {
		if now := s.status(leader).Leader; now == "" || now == s.Nodes[leader].ID {
			return fmt.Errorf("for it, %q leads", now)
		}
		return nil
	})
	s.answers("Shall I renew it?")
	s.answered("It is due on Friday.")
}
