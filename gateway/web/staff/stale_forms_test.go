// SPDX-License-Identifier: Apache-2.0

package staff_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// A stale staff form reports a conflict instead of overwriting a newer change.
func TestStalePersonForm(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	seen := v.Get("/people/ana").Value("seen")
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "ana",
		Name:       "Ana Lima",
		PublicName: "Ana",
		Role:       desk.RoleViewer,
	}})

	late := v.Save("/people/ana", "seen", seen, "name", "Ana Costa", "role", "operator")
	late.AssertContains(t, http.StatusConflict, "has been changed since")
	v.SaveAndFollow("/people/ana", "seen", late.Value("seen"), "name", "Ana Costa", "role", "viewer").AssertContains(t, http.StatusOK, "Ana Costa was updated")
}

// Stale department and library forms warn before overwriting a newer change, and keep the typed text.
func TestStaleForms(t *testing.T) {
	l := stafftest.NewLibrary(t)
	v := l.As("rosa")
	v.PostAndFollow("/libraries", "name", "Harbour", "departments", "digital")

	for _, c := range []struct {
		path, field string
		rest        []string
	}{
		{"/departments/reference", "notice", []string{"name", "Reference", "zone", "UTC"}},
		{"/departments/reference", "special", []string{"name", "Reference", "zone", "UTC"}},
		{"/libraries/harbour", "card", []string{"name", "Harbour", "departments", "digital"}},
	} {
		save := func(from stafftest.Page, text string) stafftest.Page {
			return v.Save(c.path, append([]string{"key", from.Value("key"), "seen", from.Value("seen"), c.field, text}, c.rest...)...)
		}

		const first, second = "2030-12-24 closed", "2030-12-31 closed"
		one := v.Get(c.path)
		other := v.Get(c.path)
		if p := save(one, first); p.Status != http.StatusSeeOther {
			t.Fatalf("%s: got %d %s, want 303", c.path, p.Status, p.Text())
		}
		if strings.Contains(save(one, first).Text(), "Someone else has changed") {
			t.Errorf("%s reports a double submission as an edit conflict", c.path)
		}

		late := save(other, second)
		late.AssertContains(t, http.StatusConflict, "in the meantime", second)
		v.Get(c.path).AssertContains(t, http.StatusOK, first)
		save(late, second)
		v.Get(c.path).AssertContains(t, http.StatusOK, second)
	}
}
