// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// reportSkippedMail records 51 skipped emails for the account "help", at revision 7.
func reportSkippedMail(l *library) {
	state := desk.MailboxState{Since: 1, Revision: 7, Unknown: desk.SkippedMail{Count: 51}}
	for _, c := range desk.SaveMailboxState("help", "help@library.example", state) {
		l.doAsAdmin(c)
	}
}

func TestSkippedMailCanBeImportedOrDismissed(t *testing.T) {
	var l *library
	l = newLibrary(t, withProvider(&fakeMailProvider{l: &l}))
	account := desk.MailAccount{
		ID:      "help",
		Address: "help@library.example",
		Server:  "mail.example:587",
		SignIn:  desk.MailPassword,
	}
	l.doAsAdmin(&desk.SetMailAccount{Account: account})
	reportSkippedMail(l)

	rosa := l.as("rosa")
	for _, page := range []string{"/mail-accounts", "/mail-accounts/help"} {
		rosa.get(page).assertContains(t, http.StatusOK, "skipped 51 emails", "Import emails")
	}

	const path = "/mail-accounts/help/skipped"
	rosa.postAndFollow(path, "decision", "dismiss", "revision", "6").assertContains(t, http.StatusOK, "have changed", "skipped 51 emails")
	rosa.postAndFollow(path, "decision", "import", "revision", "7").assertContains(t, http.StatusOK, "The import is pending.")
	if got := rosa.postAndFollow(path, "decision", "dismiss", "revision", "7").text(); strings.Contains(got, "51 emails") {
		t.Errorf("got %q, want no warning after dismissing", got)
	}
}
