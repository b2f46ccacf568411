// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

var byCatalogue = (&desk.APIKey{Name: "catalogue"}).Actor()

func addCatalogueKey(departments ...string) *desk.AddAPIKey {
	return &desk.AddAPIKey{
		Name:        "catalogue",
		Hash:        desk.HashAPIKey("secret"),
		Scopes:      desk.APIScopes(),
		Departments: departments,
		Expires:     desktest.Start.Add(1000 * 24 * time.Hour),
	}
}

func submission(department string) *desk.SubmitTicket {
	return &desk.SubmitTicket{Form: desk.AskQuestion{Department: department, Question: "The link is broken."}}
}

func TestAPIKeyCommandsStayWithinKey(t *testing.T) {
	l := newAuditLog(t)
	l.do(byAdmin, &desk.SetDepartment{Department: desk.Department{ID: "law", Name: "Law", AnsweredBy: []string{"reference"}}})
	l.do(byAdmin, addCatalogueKey("reference"))
	l.do(byCatalogue, submission("reference"))

	assertRefused := func(c desk.Command) {
		t.Helper()
		_, err := l.s.Do(t.Context(), desk.Request{Actor: byCatalogue, Command: c})
		if err == nil || desk.IgnoreHidden(err) != nil {
			t.Errorf("%s: got %v, want NotAllowed or NotFound", desk.CommandName(c), err)
		}
	}

	assertRefused(submission("law"))
	assertRefused(&desk.RecordQuestion{Department: "law", Channel: desk.ChannelDesk})
	assertRefused(&desk.AddNote{Ticket: 1, Text: "Hello"})
	assertRefused(addCatalogueKey())

	l.do(byAdmin, &desk.RevokeAPIKey{Name: "catalogue"})
	assertRefused(submission("reference"))
	assertRefused(&desk.UseAPIKey{})
}

// Otherwise the key would gain access to another library's department that reuses the ID.
func TestAPIKeyBlocksDepartmentDeletion(t *testing.T) {
	l := newAuditLog(t)
	l.do(byAdmin, plainDepartment("annex"))
	l.do(byAdmin, addCatalogueKey("annex"))

	want := &desk.Error{Code: desk.Conflict, Field: desk.DepartmentHasAPIKey}
	if err := l.s.Admin(&desk.DeleteDepartment{ID: "annex"}); !errors.Is(err, want) {
		t.Errorf("got %v, want %v", err, want)
	}
}
