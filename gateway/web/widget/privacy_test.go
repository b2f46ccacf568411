// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"html"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// The privacy page gives the department's retention period in the patron's language, and lists
// departments that differ.
func TestPrivacyPage(t *testing.T) {
	h := newTestDesk(t, options{})
	if err := h.store.Admin(&desk.SetDepartment{Department: desk.Department{ID: "digital", Name: "Digital Learning", Retention: 30}}); err != nil {
		t.Fatal(err)
	}

	for path, want := range map[string][]string{
		"/privacy":                              {"After 90 days, we remove", "Digital Learning keeps text for 10 years and names for 30 days", "files", "for 24 hours", `href="/chat/reference"`},
		"/privacy?department=digital":           {"After 30 days, we remove", "Reference keeps text for 10 years and names for 90 days"},
		"/privacy?department=nowhere&lang=es":   {"Después de 90 días", `lang="es"`},
		"/privacy?department=reference&lang=fr": {"Après 90 jours"},
		"/privacy?lang=ar":                      {`dir="rtl"`, "<li>\u2068Digital Learning\u2069"},
	} {
		a := h.call("GET", path, "", nil)
		for _, w := range want {
			if text := html.UnescapeString(string(a.body)); a.status != 200 || !strings.Contains(text, w) {
				t.Errorf("%s doesn't say %q: %d %s", path, w, a.status, text)
			}
		}
	}

	if page := string(h.call("GET", "/chat/reference", "", nil).body); !strings.Contains(page, `href="/privacy?department=reference&amp;lang=en"`) {
		t.Error("the chat page doesn't lead there")
	}
}

func newOperator(account string, departments ...string) *desk.SetStaff {
	return &desk.SetStaff{New: true, Staff: desk.Staff{
		Account: account, Name: account, PublicName: account, Role: desk.RoleOperator, Departments: departments,
	}}
}

// North's partner is South. East is unrelated, and "digital" belongs to no library.
func TestPrivacyPageInAConsortium(t *testing.T) {
	group := &desk.SetSetting{Setting: desk.Setting{Name: desk.GroupSetting, Value: "digital north south"}}
	eli := newOperator("eli", "east", "digital")
	disabled := newOperator("eli", "east", "digital")
	disabled.Staff.Disabled = true
	eastPeriod := &desk.SetDepartment{Department: desk.Department{ID: "east", Name: "East desk", Retention: 400, RecordsText: true}}
	northDefault := &desk.SetDepartment{Department: desk.Department{ID: "north", Name: "North desk", Default: true}}
	fallback := &desk.SetDepartment{Department: desk.Department{ID: "digital", Name: "Digital", Fallbacks: []string{"eve"}}}
	takeOver := &desk.SetLibrary{Library: desk.Library{ID: "east", Name: "East Library", Departments: []string{"east", "digital"}}}

	for _, c := range []struct {
		name, department string
		setUp            []desk.Command
		want, unwanted   string
	}{
		{"shared rota", "north", []desk.Command{group, eli}, "help us: East Library, South Library.", "Some staff"},
		{"unused shared department", "north", []desk.Command{eli}, "help us: South Library.", "East"},
		{"disabled account", "north", []desk.Command{group, disabled}, "help us: South Library.", "East"},
		{"own staff", "north", []desk.Command{group, newOperator("eli", "north", "east", "digital")}, "help us: South Library.", "East"},
		{"shared department's page", "digital", []desk.Command{eli}, "read and answer them: East Library.", "help us"},
		{"shared department's fallback staff", "digital", []desk.Command{fallback}, "help us: East Library.", "Some staff"},
		{"other library's period", "north", []desk.Command{eastPeriod}, "After 90 days", "400 days"},
		{"whole desk's page", "", []desk.Command{eastPeriod, northDefault}, "East desk keeps text for 10 years and names for 400 days", "North desk keeps"},
		{"own library's period", "digital", []desk.Command{eastPeriod, takeOver}, "names for 400 days", "North desk keeps"},
		{"period after a transfer into a library", "digital", []desk.Command{eastPeriod}, "names for 400 days", "help us"},
	} {
		t.Run(c.name, func(t *testing.T) {
			h := newTestDesk(t, options{})
			if err := h.store.Consortium(); err != nil {
				t.Fatal(err)
			}
			for _, command := range c.setUp {
				if err := h.store.Admin(command); err != nil {
					t.Fatal(err)
				}
			}

			page := string(h.call("GET", "/privacy?department="+c.department, "", nil).body)
			if !strings.Contains(page, c.want) || strings.Contains(page, c.unwanted) {
				t.Errorf("got %s, want %q and not %q", page, c.want, c.unwanted)
			}
		})
	}
}

func TestPrivacyPageSaysWhatRemains(t *testing.T) {
	h := newTestDesk(t, options{oldDesk: "tickets"})
	page := string(h.call("GET", "/privacy", "", nil).body)
	for _, want := range []string{"also removed from messages", "may still have it", "personal details may stay"} {
		if !strings.Contains(page, want) {
			t.Errorf("got %s, want it to contain %q", page, want)
		}
	}
}

func TestPrivacyPageMentionsSMSOnlyWithANumber(t *testing.T) {
	const number = "+12025550100"
	for _, connected := range []bool{false, true} {
		h := newTestDesk(t, options{})
		err := h.store.Admin(&desk.RaiseLevel{Level: desk.Level})
		if err == nil && connected {
			err = h.store.Admin(&desk.SetSMSNumber{New: true, Sealed: []byte("sealed"), Settings: desk.SMSSettings{
				Number: number, Display: number, Gateway: desk.SMSDemo, Department: "reference", DailyCap: 1,
			}})
		}
		if err != nil {
			t.Fatalf("setting up the desk: %v", err)
		}

		page := string(h.call("GET", "/privacy", "", nil).body)
		if got := strings.Contains(page, "If you text STOP"); got != connected {
			t.Errorf("mentions SMS = %v, want %v", got, connected)
		}
	}
}
