// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// A verification code is sent in the patron's language. Typing it in the chat verifies the email
// address.
func TestAddressCode(t *testing.T) {
	h := newTestDesk(t, options{})
	chat, token, n := h.openIn("es", "¿Dónde?")
	h.as("ana", &desk.ClaimChat{Chat: n})
	ana := desk.StaffActor("ana", desktest.SessionID("ana"))
	if _, err := h.services[0].SendCode(t.Context(), ana, n); !errors.Is(err, &desk.Error{Code: desk.NeedsEmail, Field: "email"}) {
		t.Errorf("without an address: %v", err)
	}

	h.as("ana", &desk.SetContact{Chat: n, Email: "mia@example.org"})
	h.post.refuse(&desk.Error{Code: desk.Busy, Field: "email"})
	if _, err := h.services[0].SendCode(t.Context(), ana, n); !errors.Is(err, &desk.Error{Code: desk.Busy, Field: "email"}) {
		t.Errorf("to an address that gets no more: %v", err)
	}

	h.post.refuse(nil)
	if got := h.describeEvents(chat, token); slices.ContainsFunc(got, func(s string) bool { return strings.Contains(s, "código") }) {
		t.Errorf("the patron is told of a code that wasn't sent: %q", got)
	}
	if _, err := h.services[0].SendCode(t.Context(), ana, n); err != nil {
		t.Fatal(err)
	}

	mail := h.post.last(t)
	code := regexp.MustCompile(`\b\d{6}\b`).FindString(mail.Text)
	if mail.To != "mia@example.org" || code == "" || strings.Contains(mail.Text, "¿Dónde?") {
		t.Errorf("the mail: %+v", mail)
	}
	if got := h.describeEvents(chat, token); !strings.Contains(got[len(got)-1], "Hemos enviado un código por correo electrónico.") {
		t.Errorf("the patron reads %q", got)
	}

	h.call("POST", "/api/v1/chats/"+chat+"/messages", token, obj{"id": "code-1", "text": "Es " + code[:3] + " " + code[3:]})
	h.until("verified", func(c *desk.Chat) bool { return c.Verified }, n)
	if _, err := h.services[0].SendCode(t.Context(), ana, n); !errors.Is(err, &desk.Error{Code: desk.Exists, Field: "verified"}) {
		t.Errorf("once more: %v", err)
	}
}
