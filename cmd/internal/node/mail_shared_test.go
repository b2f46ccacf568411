// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

func TestPagesWarnOfSharedMailbox(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()

	server := testenv.FreeAddr(t)
	for id, departments := range map[string][]string{"archives": {department}, "help": nil} {
		d.admin("mail add", adminapi.MailArgs{Password: "secret", MailAccount: desk.MailAccount{
			ID: id, Address: id + "@library.test", Departments: departments,
			SignIn: desk.MailPassword, Server: server, IMAP: server, User: "help",
		}})
	}

	const warning = "archives@library.test and help@library.test read the same mailbox"
	for path, want := range map[string]bool{"": true, "/help": true, "/archives": true, "/config": false} {
		if got := strings.Contains(d.staffPage("/mail-accounts"+path, nil), warning); got != want {
			t.Errorf("/mail-accounts%s has the warning = %t, want %t", path, got, want)
		}
	}
}
