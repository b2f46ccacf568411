// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// bounces is a mail whose envelope names the address that bounces tell it by.
var bounces = Mail{From: "bounce+1.abc@desk.test", Plain: "help@desk.test", To: testMail.To, Body: testMail.Body}

// If the server rejects the VERP sender at MAIL, RCPT or the end of DATA, all of the account's
// connections fall back to the plain address.
func TestSenderThatTheServerDoesNotAllow(t *testing.T) {
	for name, tc := range map[string]struct {
		at, says string
		want     []string
		later    bool // the mail has to come again
	}{
		"at MAIL":                 {"MAIL FROM:<bounce+", "553 5.7.1 not your address\r\n", []string{"bounce", "help", "help", "help"}, false},
		"at RCPT":                 {"RCPT", "553 5.7.1 <bounce+1.abc@desk.test>: Sender address rejected: not owned by user desk\r\n", []string{"bounce", "help", "help", "help"}, false},
		"at RCPT, in other words": {"RCPT", "554 denied\r\n", []string{"bounce", "help", "help", "help"}, false},
		"after the dot":           {"DOT", "554 5.2.252 SendAsDenied; desk@desk.test not allowed to send as bounce+1.abc@desk.test\r\n", []string{"bounce", "help", "help", "help"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t, map[string]string{})
			s.allowOnly("help@desk.test", tc.at, tc.says)
			way := &Route{Config: s.config()}
			one := way.Connection()
			two := way.Connection()
			defer func() { _, _ = one.Close(), two.Close() }()

			_, err := one.Send(t.Context(), bounces, Hooks{})
			if tc.later {
				var e *Error
				if !errors.As(err, &e) || e.Kind != AccountFailure || e.Lasting {
					t.Fatalf("got %v, want a short rest of the account", err)
				}
				_, err = one.Send(t.Context(), bounces, Hooks{})
			}

			for _, w := range []*SMTP{one, two} {
				if err == nil {
					_, err = w.Send(t.Context(), bounces, Hooks{})
				}
			}

			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff(tc.want, s.senders()); d != "" {
				t.Errorf("the senders (-want +got):\n%s", d)
			}
		})
	}
}

// If RCPT fails for both the VERP and the plain sender, the recipient is at fault and VERP stays on.
func TestUnknownRecipientIsNoSender(t *testing.T) {
	s := newServer(t, map[string]string{"RCPT": "550 no\r\n"})
	w := (&Route{Config: s.config()}).Connection()
	defer func() { _ = w.Close() }()

	_, err := w.Send(t.Context(), bounces, Hooks{})
	var e *Error
	if !errors.As(err, &e) || e.Kind != PermanentFailure || !e.Hard {
		t.Fatalf("got %v, want an address that is no good", err)
	}

	s.set("RCPT", "250 ok\r\n")
	if _, err := w.Send(t.Context(), bounces, Hooks{}); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff([]string{"bounce", "help", "bounce"}, s.senders()); d != "" {
		t.Errorf("the senders (-want +got):\n%s", d)
	}
}

// Several messages share one connection without repeating EHLO.
func TestServerThatIsGreetedOnce(t *testing.T) {
	s := newServer(t, map[string]string{})
	s.strict = true
	w := (&Route{Config: s.config()}).Connection()
	defer func() { _ = w.Close() }()

	for range 3 {
		if _, err := w.Send(t.Context(), testMail, Hooks{}); err != nil {
			t.Fatal(err)
		}
	}

	if s.conns != 1 {
		t.Errorf("%d connections for three mails, want one", s.conns)
	}
}

// A connection-level failure is retried once on a new connection.
func TestConnectionThatIsAtFault(t *testing.T) {
	for name, says := range map[string]string{"a bad sequence": "503 5.5.1 greet me first\r\n", "the server leaves": "421 4.3.2 bye\r\n", "it ends": ""} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t, map[string]string{"MAIL": says})
			w := (&Route{Config: s.config()}).Connection()
			defer func() { _ = w.Close() }()

			asked := 0
			s.heal("MAIL")
			if _, err := w.Send(t.Context(), testMail, Hooks{BeforeDot: func(context.Context) error { asked++; return nil }}); err != nil {
				t.Fatal(err)
			}
			if s.conns != 2 || asked != 1 {
				t.Errorf("%d connections and %d dots, want 2 and 1", s.conns, asked)
			}
		})
	}
}

// allowOnly rejects all other senders at the given command.
func (s *server) allowOnly(sender, at, says string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.judge = func(from, line string) (string, bool) {
		return says, strings.HasPrefix(line, at) && !strings.Contains(from, sender)
	}
}

// heal makes a command succeed from the second attempt on.
func (s *server) heal(command string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.once = command
}

// senders returns the MAIL FROM local parts, without tags.
func (s *server) senders() []string {
	s.mu.Lock()
	defer s.mu.Unlock()

	var out []string
	for _, h := range s.heard {
		if from, ok := strings.CutPrefix(h, "MAIL FROM:<"); ok {
			out = append(out, from[:strings.IndexAny(from, "+@")])
		}
	}
	return out
}
