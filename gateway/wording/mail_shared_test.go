// SPDX-License-Identifier: Apache-2.0

package wording_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

func TestSharedMailboxes(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*desk.MailAccount)
		want   int
	}{
		"an alias":            {func(*desk.MailAccount) {}, 1},
		"upper case":          {func(a *desk.MailAccount) { a.IMAP, a.User, a.Folder = "MAIL.test:993", "Help@library.test", "Inbox" }, 1},
		"the other IMAP port": {func(a *desk.MailAccount) { a.IMAP = "mail.test:143" }, 1},
		"another port":        {func(a *desk.MailAccount) { a.IMAP = "mail.test:1993" }, 0},
		"another server":      {func(a *desk.MailAccount) { a.IMAP = "other.test:993" }, 0},
		"another IMAP user":   {func(a *desk.MailAccount) { a.IMAPUser = "archives" }, 0},
		"another folder":      {func(a *desk.MailAccount) { a.Folder = "Archives" }, 0},
		"a delegate":          {func(a *desk.MailAccount) { a.Provider = desk.ProviderMicrosoft }, 0},
		"disabled":            {func(a *desk.MailAccount) { a.Off = true }, 0},
		"the same department": {func(a *desk.MailAccount) { a.Departments = nil }, 0},
	} {
		help := &desk.MailAccount{ID: "help", Address: "help@library.test", IMAP: "mail.test:993"}
		archives := &desk.MailAccount{
			ID: "archives", Address: "archives@library.test", IMAP: help.IMAP, User: help.Address, Departments: []string{"archives"},
		}
		tc.change(archives)

		all := []*desk.MailAccount{
			archives, help,
			{ID: "sender", User: "relay", Departments: []string{"maps"}},
			{ID: "other-sender", User: "relay", Departments: []string{"music"}},
		}
		for id, want := range map[string]int{"": tc.want, "help": tc.want, "sender": 0} {
			got := wording.SharedMailboxes(all, id)
			if len(got) != want || (want > 0 && !strings.Contains(got[0], "archives@library.test and help@library.test")) {
				t.Errorf("%s, account %q: got %q, want %d warnings that name both", name, id, got, want)
			}
		}
	}
}
