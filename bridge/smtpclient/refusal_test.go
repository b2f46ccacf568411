// SPDX-License-Identifier: Apache-2.0

package smtpclient

import (
	"errors"
	"testing"
)

func TestUnexplainedRefusals(t *testing.T) {
	for _, tc := range []struct {
		command, reply string
		want           bool
	}{
		{"RCPT", "550 relay not permitted", true},
		{"RCPT", "550 5.7.54 Unable to relay recipient in non-accepted domain", true},
		{"RCPT", "554 5.7.1 Recipient address rejected: Access denied", true},
		{"MAIL", "451 4.3.0 lookup failure", true},
		{"DOT", "550 hourly limit exceeded", true},
		{"RCPT", "450 4.1.8 Sender address rejected: Domain not found", true},
		{"RCPT", "450 4.1.2 Recipient address rejected: Domain not found", false},
		{"RCPT", "450 Recipient address rejected: Domain not found", false},
		{"RCPT", "550 5.1.1 rejected", false},
		{"RCPT", "550 No Such User Here", false},
		{"RCPT", "452 4.2.2 over quota", false},
		{"DOT", "552 5.3.4 too large", false},
	} {
		s := newServer(t, map[string]string{tc.command: tc.reply + "\r\n"})
		_, err := (&Route{Config: s.config()}).Connection().Send(t.Context(), testMail, Hooks{})
		if e, ok := errors.AsType[*Error](err); !ok || e.Unexplained != tc.want {
			t.Errorf("%s: got %#v, want Unexplained = %t", tc.reply, err, tc.want)
		}
	}
}
