// SPDX-License-Identifier: Apache-2.0

package console

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func TestArchivedDepartmentIsNotListed(t *testing.T) {
	s := desktest.NewCurrentStore()
	if err := errors.Join(
		s.Library(),
		s.Admin(&desk.RaiseLevel{Level: desk.Level}),
		s.Admin(&desk.ArchiveDepartment{ID: "digital", Archived: true}),
	); err != nil {
		t.Fatal(err)
	}

	assertOnlyActive := func(name, got string, err error) {
		t.Helper()
		if err != nil || strings.Contains(got, "Digital") || !strings.Contains(got, "Reference") {
			t.Errorf("%s: got %q, %v; want only Reference", name, got, err)
		}
	}

	c := New(s, s.Now, Options{})
	ana := desk.StaffActor("ana", "")
	for _, command := range []string{"who", "status", "rota", "tags"} {
		response, err := c.Handle(t.Context(), Input{Actor: ana, Body: command})
		assertOnlyActive(command, response.Text, err)
	}

	form, err := c.Form(t.Context(), ana, Conversation{}, "ticket")
	assertOnlyActive("ticket form", fmt.Sprint(form.Fields), err)
}
