// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// changeReference changes the department Reference.
func (h *testDesk) changeReference(change func(*desk.Department)) {
	h.t.Helper()
	var d *desk.Department
	err := h.store.View(h.t.Context(), desk.NodeActor("test"), func(rd desk.Reader) (err error) {
		d, err = rd.Department("reference")
		return err
	})
	if err == nil {
		change(d)
		err = h.store.Admin(&desk.SetDepartment{Department: *d})
	}

	if err != nil {
		h.t.Fatal(err)
	}
	h.forgetDepartments()
}

// forgetDepartments has the nodes read the departments anew.
func (h *testDesk) forgetDepartments() {
	for _, d := range h.services {
		d.departmentCache.mu.Lock()
		d.departmentCache.list = nil
		d.departmentCache.mu.Unlock()
	}
}

// Patron pages and the API use the department's public name.
func TestPublicName(t *testing.T) {
	h := newTestDesk(t, options{})
	h.changeReference(func(d *desk.Department) { d.PublicName, d.NoStore = "Ask the library", true })
	chat, token, _ := h.open("Where are the comics?")
	for _, path := range []string{"/", "/chat", "/chat/Reference", "/privacy", "/api/v1/departments", "/api/v1/chats/" + chat + "/transcript"} {
		if got := string(h.call("GET", path, token, nil).body); !strings.Contains(got, "Ask the library") || strings.Contains(strings.ReplaceAll(got, "/chat/Reference", ""), "Reference") {
			t.Errorf("%s: %.2000s", path, got)
		}
	}
}

// A department is unattended if its connected staff are all off duty, but not if they are only busy.
func TestUnattendedDepartment(t *testing.T) {
	h := newTestDesk(t, options{})
	h.changeReference(func(d *desk.Department) { d.Greeting, d.OfflineMessage = "open", "closed" })
	check := func(unattended bool, notice string) {
		t.Helper()
		h.forgetDepartments()
		var all []departmentView
		h.call("GET", "/api/v1/departments", "", nil).decode(t, &all)
		v := all[slices.IndexFunc(all, func(v departmentView) bool { return v.ID == "reference" })]
		if v.State != "away" || v.Unattended != unattended || v.Notice != notice {
			t.Errorf("got %+v, want state away, unattended %t, notice %q", v, unattended, notice)
		}
	}

	h.show("ana", desk.ShowDND)
	check(false, "open")
	h.as("ana", &desk.SetDuty{})
	check(true, "closed")
}
