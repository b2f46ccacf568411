// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestAPIKeysPage(t *testing.T) {
	rosa := stafftest.NewLibrary(t).As("rosa")
	rosa.Get("/api-keys").AssertContains(t, http.StatusOK, "No API keys yet")

	const invalid = http.StatusUnprocessableEntity
	rosa.Post("/api-keys", "name", "opac", "scopes", "text:read").AssertContains(t, invalid, "needs tickets:read")
	rosa.Post("/api-keys", "name", "a b", "scopes", "chats:read").AssertContains(t, invalid, "letters, digits")
	rosa.Post("/api-keys", "name", "opac", "scopes", "chats:read", "expires", "2001-01-01").AssertContains(t, invalid, "number of days")

	rosa.Post("/api-keys", "name", "OPAC", "scopes", "chats:read", "departments", "reference", "expires", "7").
		AssertContains(t, http.StatusOK, "refdesk_", "won’t be shown again", "Never", "soon")
	if strings.Contains(rosa.Get("/api-keys").Body, "refdesk_") {
		t.Error("the secret is shown again")
	}
	if got := rosa.Get("/api/v1/chats").Status; got != http.StatusUnauthorized {
		t.Errorf("the API with an admin's cookie: got %d, want 401", got)
	}

	rosa.PostAndFollow("/api-keys/opac/revoke").AssertContains(t, http.StatusOK, "opac was revoked", "No API keys yet")
	rosa.Get("/audit").AssertContains(t, http.StatusOK, "added the API key opac", "removed the API key opac", "departments: reference")
}
