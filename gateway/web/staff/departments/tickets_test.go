// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

// Leads can set their department's ticket policy, but operators cannot.
func TestLeadsSetTheTicketPolicy(t *testing.T) {
	l := stafftest.NewLibrary(t)
	lena := l.As("lena")
	const at = "/departments/reference"
	lena.Get(at).AssertContains(t, http.StatusOK, "Response target")
	lena.Save(at, "within", "soon").AssertContains(t, http.StatusUnprocessableEntity, "The response target must be a whole number of hours")
	lena.SaveAndFollow(at, "within", " 6 ").AssertContains(t, http.StatusOK, "Reference was saved.")
	if p := lena.Get(at); p.Value("within") != "6" || p.Value("quote") != "1" {
		t.Errorf("response target = %q hours, want 6, with quoting enabled", p.Value("within"))
	}

	l.As("ana").PostBlank(at, "within", "1").AssertContains(t, http.StatusForbidden)
}
