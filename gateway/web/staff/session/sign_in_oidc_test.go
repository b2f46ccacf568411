// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/auth/signon/signontest"
	"refdesk/gateway/web/staff"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

// OIDC sign-in creates an account if the rules allow it. Replayed callbacks, disabled accounts and
// username conflicts are rejected.
func TestProvider(t *testing.T) {
	const callback = "https://staff.desk.example" + session.CallbackPath
	var deps *staff.Deps
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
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
	back := func(v *stafftest.Visitor) string {
		t.Helper()
		p := v.Get("/sign-in/provider?next=%2Fdevices")
		if p.Status != http.StatusSeeOther || !strings.HasPrefix(p.Location(), deps.Provider().Issuer()) {
			t.Fatalf("got %d to %s, want 303 to the provider", p.Status, p.Location())
		}
		return session.CallbackPath + "?" + signontest.SignIn(t, p.Location(), callback, signontest.User, signontest.Password).Encode()
	}
	v := l.Visit()
	v.Get("/sign-in?next=%2Fdevices").AssertContains(t, http.StatusOK, "Sign in with your university account", "Or use your username and password")
	v.Get(back(v)).AssertContains(t, http.StatusUnprocessableEntity, "hasn’t been given access to this desk yet")

	l.Service.Rules = func() signon.Rules { return signon.Rules{Default: desk.RoleTrainee} }
	way := back(v)
	l.Visit().Get(way).AssertContains(t, http.StatusUnprocessableEntity, "began in another window") // a link that somebody was sent
	if p := v.Get(way); p.Status != http.StatusSeeOther || p.Location() != "/devices" {
		t.Fatalf("callback: got %d to %s, want 303 to /devices: %s", p.Status, p.Location(), p.Text())
	}
	v.Get("/devices").AssertContains(t, http.StatusOK, "trainee", "test-user2@desk.example")
	v.Get(way).AssertContains(t, http.StatusUnprocessableEntity, "sign in again")

	l.DoAsAdmin(&desk.DisableStaff{Account: "test-user2"})
	v.Get(back(v)).AssertContains(t, http.StatusUnprocessableEntity, "is disabled")

	// A user with the same username at the provider does not get the colleague's account, and a URL
	// cannot link an identity to the signed-in user.
	second := func(v *stafftest.Visitor) stafftest.Page {
		p := v.Get("/sign-in/provider?next=%2Fdevices")
		return v.Get(session.CallbackPath + "?" + signontest.SignIn(t, p.Location(), callback, "test-user@127.0.0.1", signontest.Password).Encode())
	}
	const taken = "an account with your name or email address here already"
	l.DoAsAdmin(&desk.SetStaff{Staff: desk.Staff{
		Account:    "test-user",
		Name:       "Tess",
		PublicName: "Tess",
		Role:       desk.RoleAdmin,
	}, New: true})
	second(l.Visit()).AssertContains(t, http.StatusUnprocessableEntity, taken)
	second(l.As("ana")).AssertContains(t, http.StatusUnprocessableEntity, taken)

	v.Get("/sign-in/provider")
	v.Get(session.CallbackPath+"?error=access_denied").AssertContains(t, http.StatusUnprocessableEntity, "sign in again")
}

// A user who has left the permitted groups is disabled at the next OIDC sign-in, loses their sessions
// and cannot request a password reset.
func TestLeavingAtTheProvider(t *testing.T) {
	const callback = "https://staff.desk.example" + session.CallbackPath
	said := map[string]any{"groups": []string{"library-desk"}}
	var failed error
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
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
	comes := func(v *stafftest.Visitor) stafftest.Page {
		t.Helper()
		p := v.Get("/sign-in/provider?next=%2Fdevices")
		return v.Get(session.CallbackPath + "?" + signontest.SignIn(t, p.Location(), callback, signontest.User, signontest.Password).Encode())
	}
	forgets := func(who string, mails int) {
		t.Helper()
		l.Mails = nil
		l.Visit().PostAndFollow("/forgot", "username", who).AssertContains(t, http.StatusOK, "If there is such an account", "reset your password there")
		l.Account.SendQueuedLinks(t.Context())
		if len(l.Mails) != mails {
			t.Errorf("%s gets %d mails, want %d", who, len(l.Mails), mails)
		}
	}
	v := l.Visit()
	if p := comes(v); p.Status != http.StatusSeeOther {
		t.Fatalf("got %d %s, want 303", p.Status, p.Text())
	}
	p := v.Post("/devices", "client", "gajim", "name", "Gajim")
	p.AssertContains(t, http.StatusOK, "shown only once")
	forgets("test-user2", 0)
	forgets("rosa", 1)

	said, failed = nil, errors.New("the database is down")
	if p := comes(l.Visit()); p.Status != http.StatusSeeOther {
		t.Errorf("sign-in after a failed group lookup: got %d %s, want 303", p.Status, p.Text())
	}
	v.Get("/devices").AssertContains(t, http.StatusOK, "lead")

	said = map[string]any{"groups": []string{"students"}}
	failed = nil
	comes(l.Visit()).AssertContains(t, http.StatusUnprocessableEntity, "none of its groups has access to this desk")
	if p := v.Get("/devices"); p.Status != http.StatusSeeOther {
		t.Errorf("session after leaving the group: status = %d, want 303", p.Status)
	}
	l.As("rosa").Get("/people").AssertContains(t, http.StatusOK, "test-user2 lead Reference disabled", "signed in with their university account for a while")
	forgets("test-user2", 0)
	said = map[string]any{"groups": []string{"library-desk"}}
	if p := comes(v); p.Status != http.StatusSeeOther {
		t.Errorf("sign-in after rejoining the group: got %d %s, want 303", p.Status, p.Text())
	}

	// An admin may still hand them a link.
	l.As("rosa").PostAndFollow("/people/test-user2/invite", "kind", "reset").AssertContains(t, http.StatusOK, "is on its way to test-user2@zitadel.ch")
}

// Admins set how many idle days disable a single sign-on account, and the warning email gives the
// date.
func TestDaysWithoutASignIn(t *testing.T) {
	l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
		provider := signon.NewOIDC(signon.OIDCConfig{Issuer: "https://login.university.example", Name: "university account"})
		d.Provider = func() *signon.OIDC { return provider }
	})

	v := l.As("rosa")
	if got := v.Get("/people").Setting(desk.IdleDaysSetting); got != "" {
		t.Errorf("inactivity limit on an upgraded desk = %q, want none", got)
	}

	v.PostAndFollow("/settings/sign-in.idle-days", "value", "30").AssertContains(t, http.StatusOK, "Single sign-on accounts are disabled after 30 days without a sign-in")
	v.Post("/settings/sign-in.idle-days", "value", "soon").AssertContains(t, http.StatusUnprocessableEntity, "Nothing was changed")
	if got := v.Get("/people").Setting(desk.IdleDaysSetting); got != "30" {
		t.Errorf("idle days = %q, want 30", got)
	}

	v.PostAndFollow("/settings/sign-in.idle-days", "value", "").AssertContains(t, http.StatusOK, "accounts stay enabled")
	who := desk.SoonIdleAccount{Staff: &desk.Staff{
		Account: "rosa",
		Name:    "Rosa Diaz",
		Email:   "rosa@library.example",
	}, At: l.Store.Now().Add(9 * 24 * time.Hour)}

	for range 2 {
		if err := l.Pages.WarnIdleAccount(t.Context(), who); err != nil {
			t.Fatal(err)
		}
	}

	if len(l.Mails) != 2 || l.Mails[0].ID == "" || l.Mails[0].ID != l.Mails[1].ID || !strings.Contains(l.Mails[0].Text, "16 September 2026") {
		t.Errorf("warnings = %+v, want two with the same ID and the deadline", l.Mails)
	}
}
