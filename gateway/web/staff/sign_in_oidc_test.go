// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/signon"
	"refdesk/gateway/signon/signontest"
	"refdesk/gateway/web/staff/session"
)

// OIDC sign-in creates an account if the rules allow it. Replayed callbacks, disabled accounts and
// username conflicts are rejected.
func TestProvider(t *testing.T) {
	const callback = "https://staff.desk.example" + session.CallbackPath
	var deps *Deps
	l := newLibrary(t, func(_ *session.Config, d *Deps) {
		deps = d
		provider := signon.NewOIDC(signon.OIDCConfig{
			Issuer:       signontest.Provider(t, callback),
			Name:         "university account",
			ClientID:     signontest.Client,
			ClientSecret: func() (string, error) { return signontest.Secret, nil },
			Scopes:       []string{"profile", "email"},
			Redirect:     callback,
		})

		d.Provider = func() *signon.OIDC { return provider }
	})
	back := func(v *visitor) string {
		t.Helper()
		p := v.get("/sign-in/provider?next=%2Fdevices")
		if p.status != http.StatusSeeOther || !strings.HasPrefix(p.location(), deps.Provider().Issuer()) {
			t.Fatalf("on the way: %d %s", p.status, p.location())
		}
		return session.CallbackPath + "?" + signontest.SignIn(t, p.location(), callback, signontest.User, signontest.Password).Encode()
	}
	v := l.visit()
	v.get("/sign-in?next=%2Fdevices").assertContains(t, http.StatusOK, "Sign in with your university account", "Or use your username and password")
	v.get(back(v)).assertContains(t, http.StatusUnprocessableEntity, "hasn’t been given access to this desk yet")

	l.pages.service.Rules = func() signon.Rules { return signon.Rules{Default: desk.RoleTrainee} }
	way := back(v)
	l.visit().get(way).assertContains(t, http.StatusUnprocessableEntity, "began in another window") // a link that somebody was sent
	if p := v.get(way); p.status != http.StatusSeeOther || p.location() != "/devices" {
		t.Fatalf("signed in: %d %s %s", p.status, p.location(), p.text())
	}
	v.get("/devices").assertContains(t, http.StatusOK, "trainee", "test-user2@desk.example")
	v.get(way).assertContains(t, http.StatusUnprocessableEntity, "sign in again")

	l.doAsAdmin(&desk.DisableStaff{Account: "test-user2"})
	v.get(back(v)).assertContains(t, http.StatusUnprocessableEntity, "is disabled")

	// Somebody who calls themselves as a colleague is called doesn't get the colleague's account. A
	// link joins nobody to whoever is signed in.
	second := func(v *visitor) page {
		p := v.get("/sign-in/provider?next=%2Fdevices")
		return v.get(session.CallbackPath + "?" + signontest.SignIn(t, p.location(), callback, "test-user@127.0.0.1", signontest.Password).Encode())
	}
	const taken = "an account with your name or email address here already"
	l.doAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "test-user",
		Name:       "Tess",
		PublicName: "Tess",
		Role:       desk.RoleAdmin,
	}, New: true})
	second(l.visit()).assertContains(t, http.StatusUnprocessableEntity, taken)
	second(l.as("ana")).assertContains(t, http.StatusUnprocessableEntity, taken)

	v.get("/sign-in/provider")
	v.get(session.CallbackPath+"?error=access_denied").assertContains(t, http.StatusUnprocessableEntity, "sign in again")
}

// A user who has left the permitted groups is disabled at the next OIDC sign-in, loses their sessions
// and cannot request a password reset.
func TestLeavingAtTheProvider(t *testing.T) {
	const callback = "https://staff.desk.example" + session.CallbackPath
	said := map[string]any{"groups": []string{"library-desk"}}
	var failed error
	l := newLibrary(t, func(_ *session.Config, d *Deps) {
		issuer := signontest.ProviderWith(t, callback, func(string) (map[string]any, error) { return said, failed })
		provider := signon.NewOIDC(signon.OIDCConfig{
			Issuer:       issuer,
			Name:         "university account",
			ClientID:     signontest.Client,
			ClientSecret: func() (string, error) { return signontest.Secret, nil },
			Scopes:       []string{"profile", "email"},
			Redirect:     callback,
		})

		d.Provider = func() *signon.OIDC { return provider }
		d.Rules = func() signon.Rules { return signon.Rules{Roles: map[string]desk.Role{"library-desk": desk.RoleLead}} }
	})
	comes := func(v *visitor) page {
		t.Helper()
		p := v.get("/sign-in/provider?next=%2Fdevices")
		return v.get(session.CallbackPath + "?" + signontest.SignIn(t, p.location(), callback, signontest.User, signontest.Password).Encode())
	}
	forgets := func(who string, mails int) {
		t.Helper()
		l.mails = nil
		l.visit().postAndFollow("/forgot", "username", who).assertContains(t, http.StatusOK, "If there is such an account", "reset your password there")
		l.pages.admin.MailLinks(t.Context())
		if len(l.mails) != mails {
			t.Errorf("%s gets %d mails, want %d", who, len(l.mails), mails)
		}
	}
	v := l.visit()
	if p := comes(v); p.status != http.StatusSeeOther {
		t.Fatalf("got %d %s, want 303", p.status, p.text())
	}
	p := v.post("/devices", "client", "gajim", "name", "Gajim")
	p.assertContains(t, http.StatusOK, "shown only once")
	forgets("test-user2", 0)
	forgets("rosa", 1)

	said, failed = nil, errors.New("the database is down")
	if p := comes(l.visit()); p.status != http.StatusSeeOther {
		t.Errorf("a question that failed: %d %s", p.status, p.text())
	}
	v.get("/devices").assertContains(t, http.StatusOK, "lead")

	said = map[string]any{"groups": []string{"students"}}
	failed = nil
	comes(l.visit()).assertContains(t, http.StatusUnprocessableEntity, "none of its groups has access to this desk")
	if p := v.get("/devices"); p.status != http.StatusSeeOther {
		t.Errorf("the browser in which they were signed in: %d", p.status)
	}
	l.as("rosa").get("/people").assertContains(t, http.StatusOK, "test-user2 lead Reference disabled", "signed in with their university account for a while")
	forgets("test-user2", 0)
	said = map[string]any{"groups": []string{"library-desk"}}
	if p := comes(v); p.status != http.StatusSeeOther {
		t.Errorf("back in the group: %d %s", p.status, p.text())
	}

	// An admin may still hand them a link.
	l.as("rosa").postAndFollow("/people/test-user2/invite", "kind", "reset").assertContains(t, http.StatusOK, "is on its way to test-user2@zitadel.ch")
}

// Admins set how many idle days disable a single sign-on account, and the warning email gives the
// date.
func TestDaysWithoutASignIn(t *testing.T) {
	l := newLibrary(t, func(_ *session.Config, d *Deps) {
		provider := signon.NewOIDC(signon.OIDCConfig{Issuer: "https://login.university.example", Name: "university account"})
		d.Provider = func() *signon.OIDC { return provider }
	})

	v := l.as("rosa")
	if got := v.get("/people").setting(desk.IdleDaysSetting); got != "" {
		t.Errorf("on a desk from before it is on: %q", got)
	}

	v.postAndFollow("/settings/sign-in.idle-days", "value", "30").assertContains(t, http.StatusOK, "Single sign-on accounts are disabled after 30 days without a sign-in")
	v.post("/settings/sign-in.idle-days", "value", "soon").assertContains(t, http.StatusUnprocessableEntity, "Nothing was changed")
	if got := v.get("/people").setting(desk.IdleDaysSetting); got != "30" {
		t.Errorf("idle days = %q, want 30", got)
	}

	v.postAndFollow("/settings/sign-in.idle-days", "value", "").assertContains(t, http.StatusOK, "accounts stay enabled")
	who := desk.IdleSoon{Staff: &desk.Staff{
		Account: "rosa",
		Name:    "Rosa Diaz",
		Email:   "rosa@library.example",
	}, At: l.store.Now().Add(9 * 24 * time.Hour)}

	for range 2 {
		if err := l.pages.WarnOfIdle(t.Context(), who); err != nil {
			t.Fatal(err)
		}
	}

	if len(l.mails) != 2 || l.mails[0].ID == "" || l.mails[0].ID != l.mails[1].ID || !strings.Contains(l.mails[0].Text, "16 September 2026") {
		t.Errorf("warned by %+v", l.mails)
	}
}
