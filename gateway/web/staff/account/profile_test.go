// SPDX-License-Identifier: Apache-2.0

package account_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestEditOwnProfile(t *testing.T) {
	l := stafftest.NewLibrary(t)
	ana := l.As("ana")
	ana.Post("/devices/profile", "public_name", " ", "signature", "Map room").
		AssertContains(t, http.StatusUnprocessableEntity, "Enter a display name.", "Map room")
	ana.Post("/devices/profile", "public_name", "Ana", "signature", strings.Repeat("é", desk.MaxSignature+1)).
		AssertContains(t, http.StatusUnprocessableEntity, "up to 1000 characters")

	for _, c := range []struct{ typed, want string }{{"Ana Lima\r\nMap room\r\n", "Ana Lima\nMap room"}, {" ", ""}} {
		ana.PostAndFollow("/devices/profile", "public_name", "Ana L.", "signature", c.typed).
			AssertContains(t, http.StatusOK, "Profile saved.", "Patrons see you as Ana L.")
		l.Read(func(rd desk.Reader) error {
			if got := rd.Signature("ana"); got != c.want {
				t.Errorf("signature: got %q, want %q", got, c.want)
			}
			return nil
		})
	}
}

func TestAgreeToBeAskedFor(t *testing.T) {
	ana := stafftest.NewLibrary(t).As("ana")
	for _, c := range []struct {
		name     string
		fields   []string
		wantCode bool
	}{
		{"ticked", []string{"askable_shown", "1", "askable", "1"}, true},
		{"a page without the checkbox", nil, true},
		{"unticked", []string{"askable_shown", "1"}, false},
	} {
		page := ana.PostAndFollow("/devices/profile", append(c.fields, "public_name", "Ana", "signature", "")...)
		page.AssertContains(t, http.StatusOK, "This makes your account name")
		if got := strings.Contains(page.Body, `data-staff="ana"`); got != c.wantCode {
			t.Errorf("%s: got an embed code: %v, want %v", c.name, got, c.wantCode)
		}
	}
}
