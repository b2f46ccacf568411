// SPDX-License-Identifier: Apache-2.0

package faqfile_test

import (
	"strings"
	"testing"

	"refdesk/gateway/format/faqfile"
	"refdesk/gateway/format/sheet"
)

func TestDoubtfulReadingsGetOneWarning(t *testing.T) {
	for _, tc := range []struct{ file, want string }{
		{"Question,Answer\nRooms?,Yes, online, for a week.\nLockers?,Yes.\n", "without a heading are ignored on line 2;"},
		{"Question,Answer,\nA?,Yes,online\nB?,No,\nC?,No,sorry\n", "on lines 2, 4;"},
		{"Question,Answer\nRooms?,\"Yes, online\",, \n", ""},

		{"Question,Answer,Link\nA?,a,https://x.example/cafe\nB?,b,https://x.example/b\n", "«Link» is read as"},
		{"Question,Answer,Link\nA?,a,https://x.example/faq/12\n", ""},
		{"Question,Answer,Chosen\nA?,a,https://x.example/cafe\n", ""},

		{"Question,Answer,Topics\nA?,a,\"ILL, Loans\"\nB?,b,\"Maps, Fees\"\n", "«ILL; Loans»"},
		{"Question,Answer,Topics\nA?,a,\"Print, copy; Fees\"\n", ""},
		{"# A?\ntopics: ILL, Loans\n\na\n", "«ILL; Loans»"},

		{"# Library FAQ\n\n## Cards\n\n### Who gets one?\nAll.\n### When?\nNow.\n", "«# Who gets one?»"},
		{"# How do I print?\n\nUpstairs.\n## Need colour?\nAsk.\n", ""},
		{"# Printing\nslug: printing\n\n## Need colour?\nAsk.\n", ""},
	} {
		got, err := faqfile.Read(strings.NewReader(tc.file), faqfile.Options{Overrides: sheet.Overrides{"chosen": "url"}})
		switch {
		case err != nil:
			t.Errorf("%q: %v", tc.file, err)
		case tc.want == "" && len(got.Remarks) == 0:
		case tc.want == "", len(got.Remarks) != 1, !strings.Contains(got.Remarks[0].Text, tc.want):
			t.Errorf("%q: got the warnings %v, want %q", tc.file, got.Remarks, tc.want)
		}
	}
}
