// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestNodesPage(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Cluster = stafftest.ThreeNodes{} })
	p := l.As("rosa").Get("/nodes")
	if p.Status != http.StatusOK {
		t.Fatalf("status = %d, want 200", p.Status)
	}

	for _, want := range []string{
		"2 of 3 voters are up.", "n0 (this one)", "12.3 GB", "1 entry", "Leader", "unreachable for 3 hours", "1234 entries", "no contact yet", "Catching up", "Term 7",
		"See whether its machine is on", "The last backup is from 2 March",
	} {
		if !strings.Contains(p.Body, want) {
			t.Errorf("the page does not contain %q", want)
		}
	}
}

func TestSetDeskAddress(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) { d.Admin.Cluster = stafftest.ThreeNodes{} })
	rosa := l.As("rosa")
	rosa.Get("/nodes").AssertContains(t, http.StatusOK, "Shared URL", "its users have to wait")
	for typed, why := range map[string]string{"https://desk.example/chat": "Enter a URL with a host name", "staff.desk.example": "That host name is used for the staff pages"} {
		p := rosa.Post("/settings/desk.url", "value", typed)
		p.AssertContains(t, http.StatusUnprocessableEntity, "Nothing was changed", why)
		if p.Value("value") != typed {
			t.Errorf("the rejected form lost the value %s", typed)
		}
	}

	for typed, want := range map[string]string{"Chat.Library.Example/": "https://chat.library.example", "": ""} {
		if p := rosa.Post("/settings/desk.url", "value", typed); p.Status != http.StatusSeeOther {
			t.Fatalf("saving %q: got %d %s, want 303", typed, p.Status, p.Text())
		}
		l.Read(func(r desk.Reader) error {
			got := r.Setting(desk.AddressSetting)
			if got != want {
				t.Errorf("address %q was stored as %q, want %q", typed, got, want)
			}
			return nil
		})
	}

	if p := l.As("ana").Post("/settings/desk.url", "value", "https://other.example"); p.Status != http.StatusForbidden {
		t.Errorf("change by an operator: status = %d, want 403", p.Status)
	}
}
