// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"net/http"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestViewersAreMarkedAmongContacts(t *testing.T) {
	const mark = "(viewer: can’t open chats)"
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetStaff{New: true, Staff: desk.Staff{
		Account: "vic", Name: "Vic", PublicName: "Vic", Role: desk.RoleViewer, Departments: []string{"reference"},
	}})

	rosa := l.As("rosa")
	rosa.PostAndFollow("/urgent/contacts", "contact", "vic").AssertContains(t, http.StatusOK, "Vic "+mark, "This alerts Rosa")

	l.DoAsAdmin(&desk.SetLibrary{Library: desk.Library{
		ID: "north", Name: "North", Departments: []string{"reference"}, Contacts: []string{"vic"},
	}})
	rosa.Get("/libraries/north").AssertContains(t, http.StatusOK, "Vic "+mark)
}
