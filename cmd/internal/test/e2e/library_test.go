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

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
)

// A message sent through the library's XMPP server can be lost silently when the leader dies. The next
// leader tells the operator which message the patron last received.
func TestMessageLostWithLeader(t *testing.T) {
	for name, server := range map[string]func(testing.TB) *xmpptest.Library{"Prosody": prosody, "ejabberd": ejabberd} {
		t.Run(name, func(t *testing.T) {
			onLibraryServer(t, server, func(s *linkedChat) {
				s.writeToStoppedLeader("It is due on Friday.", func() {
					s.ana.Ask(xmpptest.LibraryDomain, ping) // so the server has passed the message on
					s.Kill(s.leader)
				})
				s.staffSends("As I said, it is due on Friday.")
				if n := len(s.received(s.chat, `"Which book?"`)); n != 1 {
					s.requireSameTerm()
					s.T.Errorf("it was told %d times", n)
				}
			})
		})
	}
}

// While no leader is connected, Prosody bounces messages in a way that some clients don't show.
func TestCleanShutdownTellsStaffWhatArrived(t *testing.T) {
	onLibraryServer(t, prosody, func(s *linkedChat) {
		s.requireSameTerm()
		s.term = 0
		if err := syscall.Kill(s.Nodes[s.leader].PID, syscall.SIGTERM); err != nil {
			s.T.Fatal(err)
		}
		s.awaitLeader(s.leader)
		s.reads(s.chat, `"Which book?". If you wrote anything after it`)
	})
}

// When a paused leader resumes, it must not post a buffered message that the operator has since
// resent.
func TestMessageDelayedByPausedLeader(t *testing.T) {
	onLibraryServer(t, prosody, func(s *linkedChat) {
		s.writeToStoppedLeader("It is due on Friday.", func() {})
		s.staffSends("It is due on Friday.")
		paused := s.Nodes[s.leader]
		if err := syscall.Kill(paused.PID, syscall.SIGCONT); err != nil {
			s.T.Fatal(err)
		}
		s.Until("the old leader follows", func() error {
			if now := s.Status(s.leader).Leader; now == "" || now == paused.ID {
				return fmt.Errorf("for it, %q leads", now)
			}
			return nil
		})
		s.staffSends("Shall I renew it?")
		s.answered("It is due on Friday.")
	})
}

const ping = "<ping xmlns='urn:xmpp:ping'/>"

// linkedChat is a desk of three nodes that is linked to a library's server, where Ana has asked a patron "Which book?".
type linkedChat struct {
	*shift
	ana           *xmpptest.Slixmpp
	leader, other int    // the node that leads at first, and one that stays
	term          uint64 // in which the test expects the desk to be; 0 while it waits for an election
	upset         bool   // the desk has left that term
}

// onLibraryServer runs a test on a linkedChat. Every election breaks the link, and may cost Ana a
// message that the test doesn't send again. So an attempt that gets stuck after a busy machine has
// caused an election of its own shows nothing, and the test begins anew.
func onLibraryServer(t *testing.T, server func(testing.TB) *xmpptest.Library, test func(*linkedChat)) {
	t.Helper()
	for range 5 {
		s := &linkedChat{}
		passed := t.Run("attempt", func(t *testing.T) {
			s.begin(t, server(t))
			test(s)
		})
		if !passed || !s.upset {
			return
		}
	}
	t.Error("each attempt had an election that the test hadn't caused")
}

func (s *linkedChat) begin(t *testing.T, lib *xmpptest.Library) {
	t.Helper()
	r := start(t, 3, "--set", "xmpp.component.server="+lib.Component, "--set", "xmpp.component.domain="+xmpptest.ComponentDomain,
		"--set", "xmpp.component.secret="+xmpptest.ComponentSecret, "--set", "xmpp.component.staff_domain="+xmpptest.LibraryDomain)
	for i := range r.Nodes {
		r.WaitReady(i)
	}
	r.mustRun("staff", "address", "--everybody", "--dir", r.DataDir(0))
	s.shift = &shift{runningDemo: r, bot: "desk@" + xmpptest.ComponentDomain, chat: "line1@" + xmpptest.ComponentDomain}
	s.leader = s.awaitLeader(-1)
	s.other = (s.leader + 1) % len(r.Nodes)
	r.HTTP, r.Stuck = r.Nodes[s.other].HTTP, s.requireSameTerm
	s.ana = xmpptest.StartSlixmpp(t, lib.Login("ana"))
	s.staff = s.ana
	s.reads(s.bot, "Please accept their requests")
	s.patron = demotest.NewPatron([]string{r.HTTP}, 0)
	s.Until("Ana is on duty, so that a chat opens", func() error { return s.patron.Open(t.Context(), "reference", "How do I renew?") })
	s.reads(s.bot, "How do I renew?")
	s.ana.Say(s.bot, s.patron.Chat)
	s.reads(s.chat, "How do I renew?")
	s.staffSends("Which book?")
}

// awaitLeader waits until a node other than old leads, and expects the desk to stay in that term.
func (s *linkedChat) awaitLeader(old int) (leader int) {
	s.T.Helper()
	s.term = 0
	s.Until("a node leads", func() error {
		status := s.Status(s.other)
		for i, n := range s.Nodes {
			if n.ID == status.Leader && i != old {
				leader, s.term = i, status.Term
				return nil
			}
		}
		return fmt.Errorf("%q leads", status.Leader)
	})
	return leader
}

// requireSameTerm ends the attempt if the desk has left the term that the test expects.
func (s *linkedChat) requireSameTerm() {
	if now := s.Status(s.other).Term; s.term != 0 && now > s.term {
		s.upset = true
		s.T.Skipf("the desk went from term %d to %d by itself, so the test begins anew", s.term, now)
	}
}

// writeToStoppedLeader stops the leader, has Ana write a message, and calls then. It returns once
// she has learnt that the message hasn't arrived.
func (s *linkedChat) writeToStoppedLeader(text string, then func()) {
	s.T.Helper()
	s.requireSameTerm()
	s.term = 0
	stopThreads(s.T, s.Nodes[s.leader].PID)
	s.ana.Say(s.chat, text)
	then()
	s.awaitLeader(s.leader)
	s.reads(s.chat, `"Which book?". If you wrote anything after it`)
	s.Until("Ana is told whose message it is", func() error {
		// If the leader hadn't yet recorded that she has the chat's introduction, she gets that again instead of a reminder.
		if len(s.received(s.chat, "Line 1 is chat "+s.patron.Chat)) == 0 && len(s.received(s.chat, "NEW CHAT ON LINE 1")) < 2 {
			return fmt.Errorf("she has %q", s.ana.Received(s.chat))
		}
		return nil
	})
	s.ana.Ask(s.bot, ping) // her client has answered the desk's own ping before, so she knows whose message it is
}

// stopThreads sends SIGSTOP, and waits until it has taken effect. One thread gets the signal; until that one runs, the others work on.
func stopThreads(t testing.TB, pid int) {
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
