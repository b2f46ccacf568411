// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"log/slog"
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

// university is a provider whose accounts open the staff pages.
type university struct {
	*stafftest.Library
	claims map[string]any // in its ID tokens
}

const universityCallback = "https://staff.desk.example" + session.CallbackPath

func newUniversity(t *testing.T, rules signon.Rules) *university {
	t.Helper()
	u := &university{}
	u.Library = stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
		provider := signon.NewOIDC(signon.OIDCConfig{
			Issuer:       signontest.ProviderWithToken(t, universityCallback, func(string) map[string]any { return u.claims }),
			Name:         "university account",
			ClientID:     signontest.Client,
			ClientSecret: func() (string, error) { return signontest.Secret, nil },
			Scopes:       []string{"profile", "email"},
			Redirect:     universityCallback,
		})

		d.Provider = func() *signon.OIDC { return provider }
		d.Rules = func() signon.Rules { return rules }
	})

	return u
}

// authenticate completes the sign-in at the provider to which the visitor was redirected.
func (u *university) authenticate(v *stafftest.Visitor, sent stafftest.Page) stafftest.Page {
	u.T.Helper()
	if sent.Status != http.StatusSeeOther {
		u.T.Fatalf("not sent to the provider: %d %s", sent.Status, sent.Text())
	}
	return v.Get(session.CallbackPath + "?" + signontest.SignIn(u.T, sent.Location(), universityCallback, signontest.User, signontest.Password).Encode())
}

// Linking an OIDC account needs confirmation with the local password and any two-factor code. The
// offer expires and is bound to the user, and an admin can unlink the accounts.
func TestLinkAccounts(t *testing.T) {
	u := newUniversity(t, signon.Rules{Default: desk.RoleViewer})
	u.claims = map[string]any{"preferred_username": "maya.ito@university.example", "name": "Maya Ito"}
	ana := u.As("ana")
	ana.Get("/devices").AssertContains(t, http.StatusOK, "Link your university account")
	sent := ana.Get(session.LinkProviderPath)
	if !strings.Contains(sent.Location(), "prompt=login") {
		t.Errorf("redirect for linking = %s, want prompt=login", sent.Location())
	}
	form := u.authenticate(ana, sent)
	form.AssertContains(t, http.StatusOK, "Are both of these yours?", "At this desk Ana Lima (ana)", "The university account Maya Ito", "maya.ito@university.example")
	ana.Get("/devices").AssertContains(t, http.StatusOK, "Link your university account") // nothing has happened yet

	offer := form.Value("offer")
	ana.Post(session.LinkProviderPath+"/now", "offer", offer, "confirm", "wrong").AssertContains(t, http.StatusUnprocessableEntity, "isn’t your password", "Maya Ito")
	u.As("rosa").PostAndFollow(session.LinkProviderPath+"/now", "offer", offer, "confirm", stafftest.Password).AssertContains(t, http.StatusOK, "Nothing was linked; please start again")
	ana.PostAndFollow(session.LinkProviderPath+"/now", "offer", "x"+offer, "confirm", stafftest.Password).AssertContains(t, http.StatusOK, "Nothing was linked")
	secret, _ := enrol(ana)
	form = u.authenticate(ana, ana.Get(session.LinkProviderPath))
	form.AssertContains(t, http.StatusOK, "Code from your app")
	offer = form.Value("offer")
	ana.Post(session.LinkProviderPath+"/now", "offer", offer, "confirm", stafftest.Password, "present", "000000").AssertContains(t, http.StatusUnprocessableEntity, "That code isn’t right")
	ana.PostAndFollow(session.LinkProviderPath+"/now", "offer", offer, "confirm", stafftest.Password, "present", codeAt(u.Library, secret, 30*time.Second)).
		AssertContains(t, http.StatusOK, "Accounts linked.", "maya.ito@university.example is linked to this account")

	v := u.Visit()
	if p := u.authenticate(v, v.Get("/sign-in/provider?next=%2Fdevices")); p.Status != http.StatusSeeOther {
		t.Errorf("OIDC sign-in: got %d %s, want 303", p.Status, p.Text())
	}
	v.Get("/devices").AssertContains(t, http.StatusOK, "ana@desk.example")

	// Nobody else gets it, and an admin separates the two.
	rosa := u.As("rosa")
	rosa.PostAndFollow(session.LinkProviderPath+"/now", "offer", u.authenticate(rosa, rosa.Get(session.LinkProviderPath)).Value("offer"), "confirm", stafftest.Password).
		AssertContains(t, http.StatusOK, "is linked to another account here")
	rosa.Get("/people/ana").AssertContains(t, http.StatusOK, "maya.ito@university.example is linked to this account")
	rosa.PostAndFollow("/people/ana/separate").AssertContains(t, http.StatusOK, "no longer signs Maya Ito in") // names come from the university
	if p := v.Get("/devices"); p.Status != http.StatusSeeOther {
		t.Errorf("OIDC session after unlinking: status = %d, want 303", p.Status)
	}

	// Signing out during the flow cancels the linking.
	form = u.authenticate(rosa, rosa.Get(session.LinkProviderPath))
	u.DoAsAdmin(&desk.Expire{})
	if err := u.Store.Advance(11 * time.Minute); err != nil {
		t.Fatal(err)
	}
	rosa.PostAndFollow(session.LinkProviderPath+"/now", "offer", form.Value("offer"), "confirm", stafftest.Password).AssertContains(t, http.StatusOK, "That took too long")
	sent = rosa.Get(session.LinkProviderPath)
	rosa.Post("/sign-out")
	u.authenticate(rosa, sent).AssertContains(t, http.StatusUnprocessableEntity, "You were signed out of this desk in the meantime")
}

// An OIDC sign-in ends the browser's previous session. After a sign-out, the provider is asked to
// prompt for an account.
func TestSharedComputer(t *testing.T) {
	u := newUniversity(t, signon.Rules{Default: desk.RoleTrainee})
	v := u.As("vera")
	before := v.Cookies["__Host-refdesk"]
	asks := func(want bool) {
		t.Helper()
		if sent := v.Get("/sign-in/provider"); strings.Contains(sent.Location(), "prompt=") != want {
			t.Errorf("asked whose account it is: %v, want %v: %s", !want, want, sent.Location())
		}
	}

	asks(false)
	u.authenticate(v, v.Get("/sign-in/provider?next=%2Fdevices"))
	v.Get("/devices").AssertContains(t, http.StatusOK, "test-user2@desk.example")
	old := u.Visit()
	old.Cookies["__Host-refdesk"] = before
	if p := old.Get("/devices"); p.Status != http.StatusSeeOther {
		t.Errorf("earlier session: status = %d, want 303", p.Status)
	}

	v.Post("/sign-out")
	asks(true)
	again := v.Get("/sign-in/provider?next=%2Fdevices")
	state := again.Location()[strings.Index(again.Location(), "&state=")+len("&state="):]
	state, _, _ = strings.Cut(state, "&")
	if p := v.Get(session.CallbackPath + "?error=invalid_request&state=" + state); strings.Contains(p.Location(), "prompt=") || p.Status != http.StatusSeeOther {
		t.Errorf("after the provider rejected the prompt: got %d to %s, want 303 without a prompt", p.Status, p.Location())
	}

	var log strings.Builder
	u.Service.Log = slog.New(slog.NewTextHandler(&log, nil))
	_, state, _ = strings.Cut(v.Get("/sign-in/provider").Location(), "&state=")
	v.Get(session.CallbackPath+"?error=temporarily_unavailable&state="+state).AssertContains(t, http.StatusUnprocessableEntity, "Please try again")
	if !strings.Contains(log.String(), "err=temporarily_unavailable") {
		t.Errorf("got log %q, want the provider's error code", log.String())
	}
	asks(true)

	u.authenticate(v, v.Get("/sign-in/provider"))
	asks(false)
}

// If the provider omits groups because there are too many, existing permissions are kept, and the user
// and admins are shown the fix.
func TestTooManyGroups(t *testing.T) {
	const team = "0760b6cf-170e-4a14-91b3-4b78e0739963"
	u := newUniversity(t, signon.Rules{Roles: map[string]desk.Role{team: desk.RoleLead}})
	many := map[string]any{
		"_claim_names":   map[string]any{"groups": "src1"},
		"_claim_sources": map[string]any{"src1": map[string]any{"endpoint": "https://graph.windows.net/833ced3d/users/cb7eda1b/getMemberObjects"}},
	}
	v := u.Visit()
	rosa := u.As("rosa")
	rosa.Get("/sign-ins").AssertContains(t, http.StatusOK, "No sign-ins yet")
	u.claims = many
	u.authenticate(v, v.Get("/sign-in/provider")).AssertContains(t, http.StatusUnprocessableEntity, "the desk can’t see whether you work here", "Groups assigned to the application")
	if sent := v.Get("/sign-in/provider"); !strings.Contains(sent.Location(), "prompt=login") {
		t.Errorf("redirect after a refused sign-in = %s, want prompt=login", sent.Location())
	}
	rosa.Get("/sign-ins").AssertContains(t, http.StatusOK, "Unknown user (access denied)", "too many to be sent")

	u.claims = map[string]any{"groups": []string{"1111", team}}
	u.authenticate(v, v.Get("/sign-in/provider?next=%2Fdevices"))
	rosa.Get("/sign-ins").AssertContains(t, http.StatusOK, team+" Copy test-user2 lead", "1111 Copy test-user2 nothing", "2 groups", "email, email_verified")
	u.claims = many
	u.authenticate(v, v.Get("/sign-in/provider?next=%2Fdevices"))
	v.Get("/devices").AssertContains(t, http.StatusOK, "lead", "your permissions are unchanged", "Groups assigned to the application")
	for _, path := range []string{"/sign-ins", "/people"} {
		rosa.Get(path).AssertContains(t, http.StatusOK, "The university account sends no groups for test-user2, because there are too many")
	}
}

// The Sign-ins page explains that Google sends no groups, and what to change if roles depend on them.
func TestGoogleSendsNoGroups(t *testing.T) {
	for name, c := range map[string]struct {
		roles map[string]desk.Role
		says  string
	}{
		"roles on the page People":   {nil, "Google sends no groups. Choose each person’s role on the Staff page"},
		"roles in the configuration": {map[string]desk.Role{"desk": desk.RoleLead}, "Remove groups.roles from the configuration"},
	} {
		t.Run(name, func(t *testing.T) {
			l := stafftest.NewLibrary(t, func(_ *session.Config, d *staff.Deps) {
				google := signon.NewOIDC(signon.OIDCConfig{Issuer: "https://accounts.google.com", Name: "Google account"})
				d.Provider = func() *signon.OIDC { return google }
				d.Rules = func() signon.Rules { return signon.Rules{Roles: c.roles} }
			})
			l.As("rosa").Get("/sign-ins").AssertContains(t, http.StatusOK, c.says)
		})
	}
}

// Mandatory two-factor authentication applies to LDAP users, but not to OIDC sessions.
func TestTwoFactorForLDAPUsers(t *testing.T) {
	const directory = "ldaps://ldap.university.example"
	u := newUniversity(t, signon.Rules{Default: desk.RoleTrainee})
	u.Service.Directory = func() string { return directory }
	u.DoAsAdmin(&desk.SetSetting{Setting: desk.Setting{Name: desk.SecondFactorSetting, Value: desk.TwoFactorForEveryone}})
	v := u.Visit()
	u.authenticate(v, v.Get("/sign-in/provider?next=%2Fdevices"))
	v.Get("/devices").AssertContains(t, http.StatusOK, "test-user2")
	u.Do("", &desk.AdmitIdentity{Issuer: directory, Subject: "1", Account: "test-user2", Join: true})
	v.Get("/devices").AssertContains(t, http.StatusOK, "test-user2")
	if p := u.As("test-user2").Get("/devices"); p.Location() != "/second-step" {
		t.Errorf("LDAP user: got %d to %s, want a redirect to /second-step", p.Status, p.Location())
	}
}

// An admin can keep an account disabled even if the directory lists the person again.
func TestLockingOutAnAccount(t *testing.T) {
	u := newUniversity(t, signon.Rules{})
	listed := &desk.AdmitIdentity{Issuer: "ldaps://ldap.university.example", Subject: "1", Account: "ana", Join: true}
	u.Do("", listed)
	u.DoAsAdmin(&desk.DisableIdentity{Issuer: listed.Issuer, Subject: "1"})
	rosa := u.As("rosa")
	rosa.Get("/people/ana").AssertContains(t, http.StatusOK, "They can sign in again if your institution still lists them")
	rosa.PostAndFollow("/people/ana/disable").AssertContains(t, http.StatusOK, "Ana Lima can’t sign in until an admin enables the account")
	if p := rosa.Get("/people/ana"); strings.Contains(p.Text(), "Keep disabled") {
		t.Error("Keep disabled is still offered after it was used")
	}
}

func TestLinkingNamesLostDepartments(t *testing.T) {
	u := newUniversity(t, signon.Rules{
		Roles:       map[string]desk.Role{"it": desk.RoleAdmin, "desk": desk.RoleOperator},
		Departments: map[string]string{"desk": "reference"},
	})
	ana := u.As("ana")

	for group, want := range map[string]bool{"it": true, "desk": false} {
		u.claims = map[string]any{"preferred_username": "ana", "groups": []string{group}}
		page := u.authenticate(ana, ana.Get(session.LinkProviderPath)).Text()
		if strings.Contains(page, "removes you from Reference") != want {
			t.Errorf("group %s: got %q, want a warning = %t", group, page, want)
		}
	}
}
