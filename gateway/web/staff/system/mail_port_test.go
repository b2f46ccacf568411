// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestMailServersGetStandardPorts(t *testing.T) {
	var l *stafftest.Library
	provider := &stafftest.FakeMailProvider{L: &l}
	l = stafftest.NewLibrary(t, withProvider(provider))

	page := l.As("rosa").PostAndFollow("/mail-accounts/new", "address", "help@library.example", "sign_in", "password", "password", "x",
		"server", " smtp.library.example ", "imap", "imap.library.example", "departments", "reference")
	for _, want := range []string{`value="smtp.library.example:587"`, `value="imap.library.example:993"`} {
		if !strings.Contains(page.Body, want) {
			t.Errorf("the account's page lacks %s", want)
		}
	}
}

func TestNoneIsNoMailServer(t *testing.T) {
	var l *stafftest.Library
	l = stafftest.NewLibrary(t, withProvider(&stafftest.FakeMailProvider{L: &l}))

	for field, value := range map[string]string{"relay": "none", "imap": " Off "} {
		page := l.As("rosa").Post("/mail-accounts/new", "address", "help@library.example", "sign_in", "password", "password", "x",
			"server", "smtp.library.example", field, value, "departments", "reference")
		page.AssertContains(t, http.StatusUnprocessableEntity, "To use none, leave it empty")
	}
}
