// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/cmd/internal/node/health"
)

// The account has no token, and its own server is down.
func TestOAuthAccountSendsThroughRelay(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()

	down := testenv.FreeAddr(t)
	relay := startRelay(t)
	d.admin("mail add", adminapi.MailArgs{MailAccount: desk.MailAccount{
		ID: "help", Address: "help@library.test", SignIn: desk.MailOAuth, Client: "x", Server: down, TokenURL: "http://" + down,
	}})
	d.admin("mail set", adminapi.MailChange{ID: "help", Relay: &relay, RelayTLS: "none"})

	assertSends := func(want bool) {
		t.Helper()
		var got adminapi.MailTestResult
		args := adminapi.MailTestArgs{ByID: adminapi.ByID{ID: "help"}, To: "ada@patron.test"}
		d.must(ctl.Call(t.Context(), d.cfg.Desk.Dir, "mail test", args, &got))
		if got.Accepted != want {
			t.Errorf("test email = %+v, want accepted = %t", got, want)
		}
	}

	assertSends(true)
	d.saveForm("/mail-accounts/help", url.Values{"relay": {relay}})
	assertSends(true)
	d.saveForm("/mail-accounts/help", url.Values{"relay": {""}})
	assertSends(false)
}

func TestTrialCopyIsLabelled(t *testing.T) {
	d := newAgingDesk(t, "desk.trial=true")
	d.setUpLibrary()

	var status health.Status
	d.must(ctl.Call(t.Context(), d.cfg.Desk.Dir, "status", nil, &status))
	texts := map[string]string{"status": status.Summary, "/tickets": d.staffPage("/tickets", nil)}
	for _, path := range []string{"/faq", "/chat/" + department, "/form/" + department} {
		texts[path], _ = d.send(d.newRequest(path, "", nil))
	}

	for name, text := range texts {
		if !strings.Contains(strings.ToLower(text), "trial copy") {
			t.Errorf("%s: got %.300s, want the label of a trial copy", name, text)
		}
	}
}
