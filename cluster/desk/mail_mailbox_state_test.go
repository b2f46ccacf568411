// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestSkippedMailCoversItsPeriod(t *testing.T) {
	var skipped desk.SkippedMail
	if skipped.Covers(0) {
		t.Error("an empty period covers time 0")
	}

	for _, arrived := range []desk.Time{20, 10, 30} {
		skipped.Add(arrived)
	}
	for arrived, want := range map[desk.Time]bool{9: false, 10: true, 30: true, 31: false} {
		if got := skipped.Covers(arrived); got != want {
			t.Errorf("Covers(%d) = %t, want %t", arrived, got, want)
		}
	}
}

func TestMailboxStateFollowsIDOrAddress(t *testing.T) {
	s := newTestStore(t)
	saved := desk.MailboxState{Since: 1, Cursor: "inbox"}
	for account, address := range map[string]string{"main": "ask@library.test", desk.ConfiguredMail: ""} {
		for _, c := range desk.SaveMailboxState(account, address, saved) {
			s.do(node, c)
		}
	}

	for _, c := range []struct {
		account, address string
		want             desk.MailboxState
	}{
		{"main", "renamed@library.test", saved},
		{"added-again", "ASK@library.test", saved},
		{desk.ConfiguredMail, "", saved},
		{"other", "", desk.MailboxState{}},
	} {
		s.view(node, func(r desk.Reader) {
			if got := r.MailboxState(c.account, c.address); got != c.want {
				t.Errorf("MailboxState(%q, %q) = %+v, want %+v", c.account, c.address, got, c.want)
			}
		})
	}
}
