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
		"/privacy":                              {"your chat for 90 days after it ends", "Digital Learning: 30 days", "Files you send", "chat again after 24 hours", `href="/chat/reference"`},
		"/privacy?department=digital":           {"your chat for 30 days after it ends", "Reference: 90 days"},
		"/privacy?department=nowhere&lang=es":   {"durante 90 días", `lang="es"`},
		"/privacy?department=reference&lang=fr": {"90 jours après la fin"},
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

func TestPrivacyPageSaysWhatRemains(t *testing.T) {
	h := newTestDesk(t, options{level: 7})
	h.as("ana", &desk.OpenTicket{Department: "reference", Text: "From before the upgrade"})
	if err := h.store.Admin(&desk.RaiseLevel{Level: desk.Level}); err != nil {
		t.Fatal(err)
	}

	page := string(h.call("GET", "/privacy", "", nil).body)
	for _, want := range []string{"we also remove it from the messages", "may still have it", "The rest of the text stays"} {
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
