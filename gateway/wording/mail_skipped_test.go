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
	moved := desk.DoneFolderCheckpoint{Migrated: 1000}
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

// A new UIDVALIDITY follows both a migration and the deletion of the folder.
func TestSkippedMailNamesBothCauses(t *testing.T) {
	var m desk.MailboxState
	m.Lost.Count = 1
	m.Done.Migrated = 1

	const want = "The mailbox or the folder Refdesk/Done was replaced"
	if got := wording.SkippedMail(m); !strings.Contains(got, want) {
		t.Errorf("got %q, want it to contain %q", got, want)
	}
}
