// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/sheet"
)

func TestFlagHintsFollowCodes(t *testing.T) {
	for code, want := range map[sheet.WarningCode]string{
		"":                     "text",
		sheet.AssumedDateOrder: "text (--dates day)",
		sheet.AssumedGroup:     `text (--map "Site=")`,
		sheet.RemotePicture:    "text; --copy-pictures copies it",
	} {
		r := sheet.Report{Remarks: []sheet.Warning{{Text: "text", Code: code, Heading: "Site"}}}
		if err := addFlagHints(r, nil); err != nil || r.Remarks[0].Text != want {
			t.Errorf("%q: got %q, %v; want %q", code, r.Remarks[0].Text, err, want)
		}
	}

	for code, want := range map[string]string{
		adminapi.CodeAmbiguousDates: "text; specify --dates day or --dates month",
		adminapi.CodeInvalidFile:    "text",
	} {
		if got := fmt.Sprint(addFlagHints(sheet.Report{}, &ctl.Error{Code: code, Text: "text"})); got != want {
			t.Errorf("%s: got %q, want %q", code, got, want)
		}
	}
}

func TestColumnChoiceHintKeepsTheKindOfGrid(t *testing.T) {
	for field, want := range map[string]string{
		sheet.TopicHeading: `if the headings are topics, add --map "A=topic heading" --map "B=topic heading"`,
		sheet.TimeHeading:  `to count them, add --map "A=time heading" --map "B=time heading"`,
	} {
		r := sheet.Report{MustChoose: "A", Undecided: []sheet.ColumnQuestion{{Field: field, Headings: []string{"A", "B"}}}}
		if got := columnChoiceHint(r); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q in it", field, got, want)
		}
	}
}
