// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/auth/signon/signontest"
)

// TestProviderClaimFormats signs in at a provider that sends what those of universities send, and looks
// which rights come of it.
func TestProviderClaimFormats(t *testing.T) {
	const team, it = "0760b6cf-170e-4a14-91b3-4b78e0739963", "3b2b0c93-acd8-4208-8eba-7a48db1cd4c0"
	entra := func(more map[string]any) map[string]any {
		said := map[string]any{
			"oid": "cb7eda1b-d09a-40ae-b8bb-37836ebc6abd", "tid": "833ced3d-cb2e-41de-92f1-29e2af035ddc", "ver": "2.0",
			"preferred_username": "Maya.Ortiz@university.example", "name": "Maya Ortiz",
		}
		maps.Copy(said, more)
		return said
	}

	graph := map[string]any{"src1": map[string]any{"endpoint": "https://graph.windows.net/833ced3d/users/cb7eda1b/getMemberObjects"}}
	keycloak := map[string]any{
		"preferred_username": "maya.ortiz", "name": "Maya Ortiz", "groups": []string{"/staff", "/library/desk", "/library-it"},
		"realm_access":    map[string]any{"roles": []string{"offline_access", "desk-lead"}},
		"resource_access": map[string]any{"desk.library.example": map[string]any{"roles": []string{"desk-admin"}}},
	}

	google := map[string]any{"hd": "library.example", "email": "maya.ortiz@library.example", "email_verified": true, "name": "Maya Ortiz"}
	for name, c := range map[string]struct {
		claims map[string]any
		groups string // oidc.groups
		roles  map[string]desk.Role
		role   desk.Role // 0 = none
		answer desk.GroupsClaim
		many   bool
	}{
		"Entra ID, ids":              {entra(map[string]any{"groups": []string{it, team}}), "groups", map[string]desk.Role{team: desk.RoleOperator}, desk.RoleOperator, desk.GroupsListed, false},
		"Entra ID, ids in capitals":  {entra(map[string]any{"groups": []string{team}}), "groups", map[string]desk.Role{"0760B6CF-170E-4A14-91B3-4B78E0739963": desk.RoleOperator}, desk.RoleOperator, desk.GroupsListed, false},
		"Entra ID, more than 200":    {entra(map[string]any{"_claim_names": map[string]any{"groups": "src1"}, "_claim_sources": graph}), "groups", map[string]desk.Role{team: desk.RoleOperator}, 0, desk.GroupsWithheld, true},
		"Entra ID, hasgroups":        {entra(map[string]any{"hasgroups": true}), "groups", map[string]desk.Role{team: desk.RoleOperator}, 0, desk.GroupsWithheld, true},
		"Entra ID, app roles":        {entra(map[string]any{"roles": []string{"Desk.Lead"}, "hasgroups": true}), "roles", map[string]desk.Role{"desk.lead": desk.RoleLead}, desk.RoleLead, desk.GroupsListed, false},
		"Entra ID, no app role":      {entra(map[string]any{"hasgroups": true}), "roles", map[string]desk.Role{"desk.lead": desk.RoleLead}, 0, desk.GroupsAbsent, false},
		"Keycloak":                   {keycloak, "groups", map[string]desk.Role{"/library-it": desk.RoleAdmin}, desk.RoleAdmin, desk.GroupsListed, false},
		"Keycloak, without a slash":  {keycloak, "groups", map[string]desk.Role{"Library-IT": desk.RoleAdmin}, desk.RoleAdmin, desk.GroupsListed, false},
		"Keycloak, a path":           {keycloak, "groups", map[string]desk.Role{"library/desk": desk.RoleOperator}, desk.RoleOperator, desk.GroupsListed, false},
		"Keycloak, a part of a path": {keycloak, "groups", map[string]desk.Role{"desk": desk.RoleOperator, "/library": desk.RoleOperator}, 0, desk.GroupsListed, false},
		"Keycloak, realm roles":      {keycloak, "realm_access.roles", map[string]desk.Role{"desk-lead": desk.RoleLead}, desk.RoleLead, desk.GroupsListed, false},
		"Keycloak, client roles":     {keycloak, "resource_access.desk.library.example.roles", map[string]desk.Role{"desk-admin": desk.RoleAdmin}, desk.RoleAdmin, desk.GroupsListed, false},
		"Google":                     {google, "groups", map[string]desk.Role{"desk": desk.RoleOperator}, 0, desk.GroupsAbsent, false},
	} {
		t.Run(name, func(t *testing.T) {
			issuer := signontest.ProviderWithToken(t, callback, func(string) map[string]any { return c.claims })
			o := NewOIDC(OIDCConfig{
				Issuer:       issuer,
				ClientID:     signontest.Client,
				ClientSecret: func() (string, error) { return signontest.Secret, nil },
				Scopes:       []string{"email"},
				Redirect:     callback,
				Groups:       c.groups,
			})

			p := completeSignIn(t, o)
			x := Rules{Roles: c.roles}.SignIn(issuer, p)
			if x.Role != c.role || p.Answer != c.answer || errors.Is(p.Withheld, ErrTooManyGroups) != c.many {
				t.Errorf("role %s, answer %d, %v", x.Role, p.Answer, p.Withheld)
			}
			if x.Account != "maya.ortiz" || x.Name != "Maya Ortiz" || x.Login == "" {
				t.Errorf("they are called %+v", x)
			}
			if c.answer == desk.GroupsListed && !slices.Contains(p.Claims, c.groups) {
				t.Errorf("%q isn't among the claims that came: %q", c.groups, p.Claims)
			}
		})
	}
}

func completeSignIn(t *testing.T, o *OIDC) Person {
	t.Helper()
	page, a, err := o.Begin(t.Context(), true)
	if err != nil {
		t.Fatal(err)
	}
	if u, err := url.Parse(page); err != nil || u.Query().Get("prompt") != "login" {
		t.Errorf("nobody is asked whose account it is: %s, %v", page, err)
	}

	p, err := o.Finish(t.Context(), a, signIn(t, page, signontest.User, signontest.Password).Get("code"))
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// TestGoogleHostedDomain: Google's sign-in is open to everybody, so the desk looks which organisation
// an account belongs to.
func TestGoogleHostedDomain(t *testing.T) {
	var claims map[string]any
	o := NewOIDC(OIDCConfig{
		Issuer:       signontest.ProviderWithToken(t, callback, func(string) map[string]any { return claims }),
		ClientID:     signontest.Client,
		ClientSecret: func() (string, error) { return signontest.Secret, nil },
		Redirect:     callback,
		Domain:       "Library.example",
	})

	for domain, in := range map[string]bool{"library.example": true, "other.example": false, "": false} {
		claims = map[string]any{"hd": domain}
		if domain == "" {
			claims = nil
		}

		page, a, err := o.Begin(t.Context(), false)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := o.Finish(t.Context(), a, signIn(t, page, signontest.User, signontest.Password).Get("code")); errors.Is(err, ErrOtherDomain) == in || (in && err != nil) {
			t.Errorf("domain %q: Finish() = %v, want accepted: %t", domain, err, in)
		}
	}
}

// TestReport: what came is recorded in a form that the desk takes, and not again for every message
// of a program.
func TestReport(t *testing.T) {
	store := desktest.NewCurrentStore()
	for _, err := range []error{store.Library(), store.Admin(&desk.RaiseLevel{Level: desk.Level})} {
		if err != nil {
			t.Fatal(err)
		}
	}

	p := Person{Subject: "1", Groups: []string{"Öffentlich\n", "", "Öffentlich"}, Claims: []string{"groups"}}
	for i := range 400 {
		p.Groups = append(p.Groups, fmt.Sprint("group ", i))
	}

	var before []byte
	for i := range 2 {
		if err := Report(t.Context(), store, "n0", "i", "ana", p); err != nil {
			t.Fatal(err)
		}
		after := store.Digest()
		if i == 1 && string(after) != string(before) {
			t.Errorf("recorded again")
		}
		before = after
	}

	if err := store.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		all := r.SignInReports()
		if len(all) != 1 || len(all[0].Groups) != desk.MaxReportedGroups || all[0].More != 101 || all[0].Account != "ana" {
			t.Errorf("recorded %+v", all)
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
}

// FuzzClaims: whatever a provider sends, the desk finds each claim under the name that its page shows.
func FuzzClaims(f *testing.F) {
	for _, seed := range []string{
		`{"groups": ["/library-it"], "realm_access": {"roles": ["a"]}}`, `{"a.b": null, "a": {"b": {"c": 1}, "b.c": []}}`, `{"": {"": "x"}}`,
		`{"_claim_names": {"groups": "src1"}, "hasgroups": "true"}`, `{"groups": {"groups": [1, null, {}]}}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, sent []byte) {
		var claims map[string]any
		if json.Unmarshal(sent, &claims) != nil {
			return
		}

		for _, name := range claimNames(claims) {
			if lookupClaim(claims, name) == nil {
				t.Errorf("%q isn't found in %s", name, sent)
			}
			parseGroupsClaim(claims, name)
		}
	})
}

// Okta's ID token has every claim except email_verified.
func TestEmailVerifiedOnlyInUserInfo(t *testing.T) {
	token := map[string]any{"preferred_username": "maya", "name": "Maya", "email": "maya@u.example", "groups": []string{"desk"}}
	for address, want := range map[string]bool{"maya@u.example": true, "other@u.example": false} {
		p := completeSignIn(t, NewOIDC(OIDCConfig{
			Issuer:       signontest.ProviderWithClaims(t, callback, token, map[string]any{"email": address, "email_verified": true}),
			ClientID:     signontest.Client,
			ClientSecret: func() (string, error) { return signontest.Secret, nil },
			Redirect:     callback,
		}))
		if p.EmailVerified != want {
			t.Errorf("UserInfo verifies %s: EmailVerified = %t, want %t", address, p.EmailVerified, want)
		}
	}
}
