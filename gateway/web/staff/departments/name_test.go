// SPDX-License-Identifier: Apache-2.0

package departments_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// A department's public name is trimmed, limited in length and can be cleared.
func TestDepartmentPublicName(t *testing.T) {
	l := stafftest.NewLibrary(t)
	rosa := l.As("rosa")
	for _, c := range []struct{ typed, says, want string }{
		{" Ask  the library ", "", "Ask the library"},
		{strings.Repeat("x", 201), "The name for patrons can have at most 200 characters.", "Ask the library"},
		{"", "", "Reference"},
	} {
		if page := rosa.Save("/departments/reference", "name", "Reference", "zone", "UTC", "public_name", c.typed); !strings.Contains(page.Text(), c.says) {
			t.Errorf("public name %q: page = %s, want it to contain %q", c.typed, page.Text(), c.says)
		}
		l.Read(func(rd desk.Reader) error {
			d, err := rd.Department("reference")
			if err == nil && d.PatronName() != c.want {
				t.Errorf("public name after entering %q = %q, want %q", c.typed, d.PatronName(), c.want)
			}
			return err
		})
	}

	rosa.Get("/departments/reference").AssertContains(t, http.StatusOK, "Name for patrons")
}
