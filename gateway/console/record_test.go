// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestRecordText(t *testing.T) {
	s, c := newClaimedDesk(t)
	in := Input{Actor: staff("sally"), Body: "!record #reference phone time=10 Text= Is E=mc2 at=risk? 4111111111111111"}
	if got := handle(t, c, in).Text; !strings.HasPrefix(got, "Not recorded: this department doesn't store") {
		t.Errorf("got %q, want a refusal while the setting is off", got)
	}

	s.admin(&desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", RecordsText: true}})
	a := handle(t, c, in)
	s.read(in.Actor, func(r desk.Reader) error {
		const want = "Is E=mc2 at=risk? [card number]"
		if got := r.QuestionText(a.Reply.Value); got != want || !strings.Contains(a.Text, cardNotice) {
			t.Errorf("got text %q and answer %q, want %q and a notice about the card", got, a.Text, want)
		}
		return nil
	})
}
