// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
)

func TestMovedEventWithoutTitle(t *testing.T) {
	const (
		ana = "ATTENDEE:mailto:ana@library.test\n"
		ben = "ATTENDEE:mailto:ben@library.test\n"
		oof = "X-MICROSOFT-CDO-BUSYSTATUS:OOF\n"
	)
	staff := []*desk.Staff{
		{Account: "ana", Name: "Ana Lima", Email: "ana@library.test", Role: desk.RoleOperator, Departments: []string{"reference"}},
		{Account: "ben", Name: "Ben Okoro", Email: "ben@library.test", Role: desk.RoleOperator, Departments: []string{"reference"}},
	}

	for name, tc := range map[string]struct{ series, moved, want string }{
		"title and place":  {"SUMMARY:Ana\nLOCATION:Hall\n", "", "[ana@Hall]"},
		"own place":        {"SUMMARY:Ana\nLOCATION:Hall\n", "LOCATION:Annex\n", "[ana@Annex]"},
		"attendees":        {"SUMMARY:Desk\n" + ana, "", "[ana@]"},
		"own attendees":    {"SUMMARY:Desk\n" + ana, ben, "[ben@]"},
		"other attendee":   {"SUMMARY:Ana\n", ben, "[ben@]"},
		"declined":         {"SUMMARY:Ana\nATTENDEE;PARTSTAT=DECLINED:mailto:ana@library.test\n", "", "[]"},
		"leave":            {"SUMMARY:Ana\n" + oof, "", "[]"},
		"own busy status":  {"SUMMARY:Ana\n" + oof, "X-MICROSOFT-CDO-BUSYSTATUS:BUSY\n", "[ana@]"},
		"category":         {"SUMMARY:Ana\nCATEGORIES:Vacation\n", "", "[]"},
		"own category":     {"SUMMARY:Ana\nCATEGORIES:Vacation\n", "CATEGORIES:Desk\n", "[ana@]"},
		"cancelled series": {"SUMMARY:Ana\nSTATUS:CANCELLED\n", "", "[]"},
		"own title":        {"SUMMARY:Ana\nLOCATION:Hall\n" + ana, "SUMMARY:Ben\n", "[ben@]"},
	} {
		file := "BEGIN:VCALENDAR\n" +
			"BEGIN:VEVENT\nUID:1\nRECURRENCE-ID:20261221T090000\nDTSTART:20261222T140000\nDURATION:PT1H\n" + tc.moved + "END:VEVENT\n" +
			"BEGIN:VEVENT\nUID:1\nDTSTART:20261207T090000\nDURATION:PT1H\nRRULE:FREQ=WEEKLY\n" + tc.series + "END:VEVENT\nEND:VCALENDAR"
		in, err := Import([]byte(file), reference("UTC"), staff, thursday, ImportOptions{})

		var moved []string
		for _, shift := range in.Shifts {
			if shift.From == 14*60 {
				moved = append(moved, shift.Staff+"@"+shift.Location)
			}
		}
		if got := fmt.Sprint(moved); got != tc.want {
			t.Errorf("%s: got %s (%v, %v), want %s", name, got, in.Remarks, err, tc.want)
		}
	}
}
