// SPDX-License-Identifier: Apache-2.0

package system_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// reportSkippedMail records 51 skipped emails for the account "help", at revision 7.
func reportSkippedMail(l *stafftest.Library) {
	state := desk.MailboxState{Since: 1, Revision: 7, Unknown: desk.SkippedMail{Count: 51}}
	for _, c := range desk.SaveMailboxState("help", "help@library.example", state) {
		l.DoAsAdmin(c)
	}
}

func TestSkippedMailCanBeImportedOrDismissed(t *testing.T) {
	var l *stafftest.Library
	l = stafftest.NewLibrary(t, withProvider(&stafftest.FakeMailProvider{L: &l}))
	account := desk.MailAccount{
		ID:      "help",
		Address: "help@library.example",
		Server:  "mail.example:587",
		SignIn:  desk.MailPassword,
	}
	l.DoAsAdmin(&desk.SetMailAccount{Account: account})
	reportSkippedMail(l)

	rosa := l.As("rosa")
	for _, page := range []string{"/mail-accounts", "/mail-accounts/help"} {
		rosa.Get(page).AssertContains(t, http.StatusOK, "skipped 51 emails", "Import emails")
	}

	const path = "/mail-accounts/help/skipped"
	rosa.PostAndFollow(path, "decision", "dismiss", "revision", "6").AssertContains(t, http.StatusOK, "have changed", "skipped 51 emails")
	rosa.PostAndFollow(path, "decision", "import", "revision", "7").AssertContains(t, http.StatusOK, "The import is pending.")
	if got := rosa.PostAndFollow(path, "decision", "dismiss", "revision", "7").Text(); strings.Contains(got, "51 emails") {
		t.Errorf("got %q, want no warning after dismissing", got)
	}
}
