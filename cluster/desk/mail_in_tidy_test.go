// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestTidyReportsWhatItCuts(t *testing.T) {
	for name, c := range map[string]struct {
		mail      desk.IngestMail
		truncated bool
		problems  []string
	}{
		"within limits": {mail: desk.IngestMail{Text: "Hello"}},
		"cut earlier":   {mail: desk.IngestMail{Truncated: true}, truncated: true},
		"long text":     {mail: desk.IngestMail{Text: strings.Repeat("x", desk.MaxBody+1)}, truncated: true},
		"many files":    {mail: desk.IngestMail{Files: make([]desk.MailFile, 61)}, problems: []string{"attachments"}},
		"many recipients": {
			mail:     desk.IngestMail{Cc: slices.Repeat([]string{"a@b.test"}, desk.MaxCc+1)},
			problems: []string{desk.ProblemRecipients},
		},
	} {
		c.mail.MessageID = "<a@b.test>"
		c.mail.Sanitize()

		assertStrings(t, name+": problems", c.mail.Problems, c.problems...)
		assertStrings(t, name+": Message-ID", []string{c.mail.MessageID}, "<a@b.test>")
		if c.mail.Truncated != c.truncated {
			t.Errorf("%s: Truncated = %t, want %t", name, c.mail.Truncated, c.truncated)
		}
	}
}
