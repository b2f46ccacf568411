// SPDX-License-Identifier: Apache-2.0

package wording_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func TestSkippedMailWarnsAfterAMigration(t *testing.T) {
	one := desk.SkippedMail{Count: 1, Oldest: 2000, Newest: 2000}
	moved := desk.DoneCheckpoint{Migrated: 1000}
	for name, c := range map[string]struct {
		state desk.MailboxState
		want  bool
	}{
		"lost":               {desk.MailboxState{Lost: one}, false},
		"lost and moved":     {desk.MailboxState{Lost: one, Done: moved}, true},
		"restored and moved": {desk.MailboxState{Restored: one, Done: moved}, true},
		"only moved":         {desk.MailboxState{Done: moved}, false},
	} {
		if text := wording.SkippedMail(c.state); strings.Contains(text, "erased question") != c.want {
			t.Errorf("%s: got %q, want the warning: %v", name, text, c.want)
		}
	}
}
