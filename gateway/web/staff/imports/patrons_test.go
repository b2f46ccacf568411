// SPDX-License-Identifier: Apache-2.0

package imports_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestPatronImportAsksForLibrary(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North Library", Departments: []string{"reference"}}})
	l.DoAsAdmin(&desk.SetLibrary{Library: desk.Library{ID: "south", Name: "South Library", Departments: []string{"digital"}}})

	rosa := l.As("rosa")
	at := rosa.Upload("/import/patrons", "", "p.csv", "Name,Email\nAda Quill,ada@patron.test\n").Location()
	rosa.Get(at).AssertContains(t, http.StatusOK, "No library could see these patrons", "South Library")
	rosa.Post(at, "do", "import").AssertContains(t, http.StatusUnprocessableEntity, "Nothing was imported")
	rosa.Post(at, sheet.AnswerKey("library"), "south", "do", "import").AssertContains(t, http.StatusOK, "1 person")

	_, err := desk.Read(t.Context(), l.Store, desk.Actor{Kind: desk.AdminKind}, func(r desk.Reader) (*desk.PatronList, error) {
		return r.PatronList("south")
	})
	if err != nil {
		t.Errorf("got %v, want a directory for the chosen library", err)
	}
}
