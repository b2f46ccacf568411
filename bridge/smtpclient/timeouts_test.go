// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"context"
	"errors"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/bridge/maildial"
)

// The client waits as long as RFC 5321 §4.5.3.2 requires. The test uses synctest's fake clock.
func TestTimeouts(t *testing.T) {
	for name, tc := range map[string]struct {
		late time.Duration
		at   string
		kind Kind
		sent bool
	}{
		"a filter looks at the mail for nine minutes": {9 * time.Minute, "DOT", 0, true},
		"no answer to the dot: unsure":                {11 * time.Minute, "DOT", OutcomeUnknown, false},
		"the greeting takes four minutes":             {4 * time.Minute, "GREETING", 0, true},
		"RCPT takes four minutes":                     {4 * time.Minute, "RCPT", 0, true},
		"no answer to DATA: the account rests":        {3 * time.Minute, "DATA", AccountFailure, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := &server{t: t, answers: map[string]string{}, late: map[string]time.Duration{tc.at: tc.late}}
				w := (&Route{Config: Config{Server: maildial.Server{
					Address: "mail.test:25",
					TLS:     maildial.NoTLS,
					Dial:    s.pipe,
				}, Hello: "desk.test"}}).Connection()

				_, err := w.Send(t.Context(), testMail, Hooks{})
				var e *Error
				if sent := err == nil; sent != tc.sent || (errors.As(err, &e) && e.Kind != tc.kind) {
					t.Errorf("got %v, want sent: %v, kind %d", err, tc.sent, tc.kind)
				}

				_ = w.Close()
				s.wg.Wait()
			})
		})
	}
}

// pipe connects without a network.
func (s *server) pipe(context.Context, string, string) (net.Conn, error) {
	near, far := net.Pipe()
	s.wg.Go(func() { s.serve(far) })
	return near, nil
}
