// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
)

// Event is something that has happened in a Scripted client. Which fields are set depends on Event:
// "online", "resumed", "message", "presence", "roster", "commands", "archive", "answer", "entered",
// "refused", "disconnected".
type Event struct {
	Event     string   `json:"event"`
	JID       string   `json:"jid"` // the peer; for "online", the client's own full JID
	Type      string   `json:"type"`
	ID        string   `json:"id"`
	Text      string   `json:"text"`      // body, status, name or reason
	Condition string   `json:"condition"` // error condition of a message or IQ
	Groups    []string `json:"groups"`    // roster groups, command nodes, or texts for "archive" and "entered"
}

// Scripted drives a client library through a small program that reads JSON commands from stdin and
// writes JSON events to stdout. The program exits when stdin closes.
type Scripted struct {
	tb       testing.TB
	name     string
	in       io.Writer
	stderr   lockedBuffer
	consumed int               // how many events Back has seen
	more     *lifetime.Changes // signals new events
	ended    chan struct{}     // closed at the end of the output

	mu     sync.Mutex
	events []Event
}

// startScripted starts the program and waits until it has signed in. It stops when the test ends.
func startScripted(tb testing.TB, name string, login Login, cmd *exec.Cmd) *Scripted {
	tb.Helper()
	s := &Scripted{tb: tb, name: name, more: lifetime.NewChanges(), ended: make(chan struct{})}
	cmd.Stderr = &s.stderr
	in, err := cmd.StdinPipe()
	check(tb, err)
	out, err := cmd.StdoutPipe()
	check(tb, err)
	check(tb, cmd.Start())

	s.in = in
	go s.read(out)

	tb.Cleanup(func() {
		in.Close() // the program ends with its input
		kill := time.AfterFunc(endGrace, func() { _ = cmd.Process.Kill() })
		<-s.ended
		_ = cmd.Wait()
		kill.Stop()
		if tb.Failed() {
			tb.Logf("%s as %s saw:\n%s%s", name, login.user(), s.transcript(), s.stderr.String())
		}
	})

	s.Wait("sign-in", func(e Event) bool { return e.Event == "online" })
	return s
}

func (s *Scripted) read(out io.Reader) {
	defer close(s.ended)
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		var e Event
		if json.Unmarshal(lines.Bytes(), &e) == nil {
			s.mu.Lock()
			s.events = append(s.events, e)
			s.mu.Unlock()
			s.more.Broadcast()
		}
	}
}

// Events returns everything that has happened so far.
func (s *Scripted) Events() []Event {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.events)
}

// Wait returns the first event, past ones included, for which match returns true. what describes it
// in the failure message.
func (s *Scripted) Wait(what string, match func(Event) bool) Event {
	s.tb.Helper()
	timeout := time.After(Timeout)
	for ended := false; ; {
		more := s.more.Next()
		events := s.Events()
		if i := slices.IndexFunc(events, match); i >= 0 {
			return events[i]
		}
		if ended {
			s.tb.Fatalf("%s ended before %s: %s", s.name, what, s.stderr.String())
		}

		select {
		case <-more:
		case <-s.ended:
			ended = true
		case <-timeout:
			s.tb.Fatalf("no %s after %s; so far:\n%s", what, Timeout, s.transcript())
		}
	}
}

// WaitMessage waits for a message from a bare JID whose text contains part.
func (s *Scripted) WaitMessage(jid, part string) Event {
	s.tb.Helper()
	return s.Wait(fmt.Sprintf("message from %s with %q", jid, part), func(e Event) bool {
		return e.Event == "message" && xmpp.Bare(e.JID) == jid && strings.Contains(e.Text, part)
	})
}

// Say sends one message.
func (s *Scripted) Say(jid, text string) {
	s.tb.Helper()
	s.do(map[string]string{"do": "send", "jid": jid, "text": text})
}

// Received returns the messages from a bare JID.
func (s *Scripted) Received(jid string) []string {
	var got []string
	for _, e := range s.Events() {
		if e.Event == "message" && e.Type != "error" && xmpp.Bare(e.JID) == jid {
			got = append(got, e.Text)
		}
	}
	return got
}

// Join joins a room.
func (s *Scripted) Join(room, nick string) {
	s.tb.Helper()
	s.do(map[string]string{"do": "enter", "jid": room, "text": nick})
}

// Back signs in again after the connection broke, and resumes the session if the server still has it.
func (s *Scripted) Back() {
	s.tb.Helper()
	s.next("end of the connection", "disconnected")
	s.do(map[string]string{"do": "back"}) // some libraries reconnect by themselves
	s.next("return", "online", "resumed")
}

// next waits for one of these events after the last one that next returned.
func (s *Scripted) next(what string, names ...string) {
	s.tb.Helper()
	waitUntil(s.tb, func() bool {
		events := s.Events()
		i := slices.IndexFunc(events[s.consumed:], func(e Event) bool { return slices.Contains(names, e.Event) })
		s.consumed += i + 1
		return i >= 0
	}, func() string { return "no " + what + " of " + s.name + "; it saw:\n" + s.transcript() })
}

func (s *Scripted) do(command map[string]string) {
	s.tb.Helper()
	if err := json.NewEncoder(s.in).Encode(command); err != nil {
		s.tb.Fatalf("sending a command to %s: %v\n%s", s.name, err, s.stderr.String())
	}
}

func (s *Scripted) transcript() string {
	var b strings.Builder
	for _, e := range s.Events() {
		fmt.Fprintf(&b, "%s %s %s %q\n", e.Event, e.JID, e.Type, e.Text)
	}
	return b.String()
}
