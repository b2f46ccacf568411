// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestAssignToOutOfOfficeColleague(t *testing.T) {
	for deputy, want := range map[string]string{"": "it is now unassigned.", "bella": "it is now with the deputy, Bella"} {
		sr := runScript(t, "sally: status")
		sr.s.mustDo(staff("ben"), &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Until: sr.s.Now().Add(48 * time.Hour), Deputy: deputy}})

		form, err := sr.c.Form(t.Context(), staff("sally"), Conversation{Ticket: 2}, "assign")
		if err != nil {
			t.Fatal(err)
		}
		for _, option := range form.Fields[0].Options {
			if got := strings.HasSuffix(option.Label, "(away until 9 Sep)"); got != (option.Value == "ben") {
				t.Errorf("got option %q, want only Ben marked as away", option.Label)
			}
		}

		sr.assertTalk("sally: !assign 2 ben")
		if got := sr.last.ForXMPP(); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
