// SPDX-License-Identifier: Apache-2.0

package searchtext_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording/searchtext"
)

func TestStaffQuery(t *testing.T) {
	staff := []*desk.Staff{
		{Account: "ben", Name: "Ben Okoro"}, {Account: "al", Name: "Ana Lima"}, {Account: "ar", Name: "Ana Ruiz"}, {Account: "nameless"},
	}
	for query, want := range map[string]string{
		"Ben Zotero":                    "staff:ben Zotero",
		"zotero from:BEN":               "zotero staff:ben",
		"Okoro’s maps":                  "staff:ben maps",
		"Ana Ruiz maps":                 "staff:ar maps",
		"maps Ana":                      "maps staff:ana",
		`"old maps" ben`:                `"old maps" staff:ben`,
		`"the Big Ben clock"`:           "",
		"patron:ben -ben bench from: @": "",
		"ben staff:al":                  "",
		"":                              "",
	} {
		if got := searchtext.StaffQuery(query, staff); got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
}
