// SPDX-License-Identifier: Apache-2.0

package savedreplies_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestReplies(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	lena := l.As("lena")
	ana.Get("/replies").AssertContains(t, http.StatusOK, "No saved replies yet")
	ana.PostBlankAndFollow("/replies", "name", "hello", "text", "Hello {name|there},\r\nhow can I help?").AssertContains(t, http.StatusOK, "“hello” is saved", "how can I help?", "Personal")
	lena.PostBlankAndFollow("/replies", "name", "bye", "text", "Goodbye!", "shared", "1").AssertContains(t, http.StatusOK, "Shared")
	ana.Get("/replies").AssertContains(t, http.StatusOK, "hello", "bye")
	ana.PostBlank("/replies", "name", "bye", "text", "Bye!", "shared", "1").AssertContains(t, http.StatusForbidden, "Your role does not allow this")
	ana.Post("/replies/delete", "name", "bye", "shared", "1").AssertContains(t, http.StatusForbidden)
	if p := lena.Get("/replies"); strings.Contains(p.Text(), "how can I help?") {
		t.Error("Lena sees Ana's personal saved reply")
	}

	ana.Get("/replies?edit=hello").AssertContains(t, http.StatusOK, "hello Personal Type /hello", "Save Cancel")
	if p := ana.Get("/replies?edit=bye"); strings.Contains(p.Text(), "Save Cancel") {
		t.Error("Ana can edit a shared saved reply")
	}

	ana.PostBlank("/replies", "name", "Two words", "text", "x").AssertContains(t, http.StatusUnprocessableEntity, "one word")
	ana.PostBlank("/replies", "name", "x", "text", strings.Repeat("x", 4001)).AssertContains(t, http.StatusUnprocessableEntity, "up to 4,000")
	ana.PostAndFollow("/replies/delete", "name", "hello").AssertContains(t, http.StatusOK, "“hello” was removed")
	ana.PostAndFollow("/replies/delete", "name", "hello")
	lena.PostAndFollow("/replies/delete", "name", "bye", "shared", "1").AssertContains(t, http.StatusOK, "No saved replies yet")
}
