// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
)

func dateIn(days int) time.Time { return time.Now().UTC().Truncate(day).AddDate(0, 0, days) }

// addAppAccount adds the OAuth account "maps", which serves no department that the tests write to.
func (d *agingDesk) addAppAccount(ends time.Time) {
	d.t.Helper()
	d.admin("department add", desk.Department{ID: "atlases", Name: "Atlases"})
	d.admin("mail add", adminapi.MailArgs{ClientSecret: mailtest.ClientSecret, MailAccount: desk.MailAccount{
		ID: "maps", Address: "maps@campus.test", Departments: []string{"atlases"}, Server: startRelay(d.t), TLS: "none",
		SignIn: desk.MailApp, Client: mailtest.ClientID, TokenURL: mailtest.StartProvider(d.t).URL("token"), SecretEnds: desk.TimeOf(ends),
	}})
}

func TestExpiringClientSecretIsAnnounced(t *testing.T) {
	const warning = "The client secret for maps@campus.test expires"
	d := newMonitoredDesk(t)
	d.restart()
	d.addAppAccount(dateIn(5))

	for days, want := range map[int]bool{-1: false, 0: true, 5: true, 30: true, 32: false} {
		d.admin("mail set", adminapi.MailChange{ID: "maps", SecretEnds: desk.TimeOf(dateIn(days))})
		problems := d.currentStatus().Problems
		if got := strings.Contains(strings.Join(problems, " "), warning); got != want || (!want && len(problems) > 0) {
			t.Fatalf("%d days left: got problems %q, want a warning = %t", days, problems, want)
		}
	}

	d.admin("mail set", adminapi.MailChange{ID: "maps", SecretEnds: desk.TimeOf(dateIn(5))})
	d.waitForEmails(warning, 1)
	d.waitForBanner(warning, true)
}

func TestNewClientSecretClearsExpiryDate(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	soon := dateIn(5)
	later := dateIn(400)
	d.addAppAccount(soon)

	byCommand := func(secret string, ends desk.Time) func() {
		return func() {
			d.admin("mail set", adminapi.MailChange{ID: "maps", SecretEnds: ends, Secrets: desk.MailSecrets{Client: secret}})
		}
	}
	onPage := func(secret string, ends time.Time) func() {
		return func() {
			d.saveForm("/mail-accounts/maps", url.Values{"client_secret": {secret}, "ends": {ends.Format(time.DateOnly)}})
		}
	}

	for _, c := range []struct {
		name   string
		change func()
		want   desk.Time
	}{
		{"same secret", byCommand(mailtest.ClientSecret, 0), desk.TimeOf(soon)},
		{"new secret, same date given", byCommand("second", desk.TimeOf(soon)), desk.TimeOf(soon)},
		{"new secret", byCommand("third", 0), 0},
		{"page, new secret and date", onPage("fourth", later), desk.TimeOf(later)},
		{"page, no secret", onPage("", later), desk.TimeOf(later)},
		{"page, new secret", onPage("fifth", later), 0},
	} {
		c.change()
		for _, a := range recordsOf[desk.MailAccount](d) {
			if a.ID == "maps" && a.SecretEnds != c.want {
				t.Errorf("%s: got expiry %d, want %d", c.name, a.SecretEnds, c.want)
			}
		}
	}
}

func TestRevokedSignInAdvisesSigningIn(t *testing.T) {
	provider := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch {
		case r.URL.Path == "/device":
			fmt.Fprint(w, `{"device_code": "d", "user_code": "u", "verification_uri": "https://login.example", "expires_in": 900}`)
		case r.PostFormValue("device_code") != "":
			fmt.Fprint(w, `{"access_token": "a", "refresh_token": "r", "token_type": "Bearer", "expires_in": 1}`)
		default:
			w.WriteHeader(http.StatusBadRequest)
			fmt.Fprint(w, `{"error": "invalid_grant"}`)
		}
	}))
	t.Cleanup(provider.Close)

	d := newAgingDesk(t)
	d.setUpLibrary()
	for id, method := range map[string]desk.MailSignIn{"person": desk.MailOAuth, "app": desk.MailApp} {
		d.admin("department add", desk.Department{ID: id, Name: id})
		d.admin("mail add", adminapi.MailArgs{ClientSecret: "x", MailAccount: desk.MailAccount{
			ID: id, Address: id + "@campus.test", Departments: []string{id}, Server: startRelay(t), TLS: "none",
			SignIn: method, Client: "x", TokenURL: provider.URL + "/token", DeviceURL: provider.URL + "/device",
		}})
	}

	var code desk.MailDeviceCode
	d.must(ctl.Call(t.Context(), d.cfg.Desk.Dir, "mail code", adminapi.MailSignInArgs{ID: "person"}, &code))
	d.admin("mail signed in", code)

	for id, want := range map[string]string{"person": "refdesk mail sign-in person", "app": "click Test"} {
		var got string
		testenv.Eventually(t, "the rejection for "+id, func() bool {
			for _, got = range d.currentStatus().Problems {
				if strings.Contains(got, id+"@campus.test") && strings.Contains(got, "invalid_grant") {
					return true
				}
			}
			return false
		})
		d.assertText(got, want)
	}
}
