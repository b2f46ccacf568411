// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth/signon/signontest"
)

const callback = "http://staff.localhost/sign-in/provider/callback"

func newOIDCClient(t *testing.T) *OIDC {
	t.Helper()
	return NewOIDC(OIDCConfig{
		Issuer:       signontest.Provider(t, callback),
		ClientID:     signontest.Client,
		ClientSecret: func() (string, error) { return signontest.Secret, nil },
		Scopes:       []string{"profile", "email"},
		Redirect:     callback,
	})
}

func signIn(t *testing.T, page, user, password string) url.Values {
	t.Helper()
	return signontest.SignIn(t, page, callback, user, password)
}

func TestProvider(t *testing.T) {
	o := newOIDCClient(t)
	page, a, err := o.Begin(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	if u, err := url.Parse(page); err != nil || u.Query().Get("code_challenge_method") != "S256" {
		t.Errorf("without PKCE: %s %v", page, err)
	}
	back := signIn(t, page, "test-user2", "verysecure")
	if back.Get("state") != a.State || a.State == "" {
		t.Errorf("came back with %v", back)
	}
	stolen := a
	stolen.Verifier = strings.Repeat("x", 43)
	if _, err := o.Finish(t.Context(), stolen, back.Get("code")); err == nil {
		t.Error("a code without its verifier was taken")
	}

	page, a, err = o.Begin(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	code := signIn(t, page, "test-user2", "verysecure").Get("code")
	p, err := o.Finish(t.Context(), a, code)
	if err != nil || p.Subject != "id2" || p.Account != "test-user2" || p.Email != "test-user2@zitadel.ch" || p.Name == "" {
		t.Errorf("signed in: %+v, %v", p, err)
	}
	if _, err := o.Finish(t.Context(), a, code); err == nil {
		t.Error("a code was taken twice")
	}

	page, a, err = o.Begin(t.Context(), false)
	if err != nil {
		t.Fatal(err)
	}
	a.Nonce = "of another sign-in"
	if _, err := o.Finish(t.Context(), a, signIn(t, page, "test-user2", "verysecure").Get("code")); err == nil {
		t.Error("the token of another sign-in was taken")
	}
}

// TestGroups: what a provider says of groups, and what it means that it says nothing.
func TestGroups(t *testing.T) {
	var claims map[string]any
	var broken error
	o := NewOIDC(OIDCConfig{
		Issuer:       signontest.ProviderWith(t, callback, func(string) (map[string]any, error) { return claims, broken }),
		ClientID:     signontest.Client,
		ClientSecret: func() (string, error) { return signontest.Secret, nil },
		Scopes:       []string{"profile"},
		Redirect:     callback,
	})

	for name, c := range map[string]struct {
		claims map[string]any
		broken error
		groups []string
		answer desk.GroupsClaim
	}{
		"a list":                 {map[string]any{"groups": []string{"library-desk", "staff"}}, nil, []string{"library-desk", "staff"}, desk.GroupsListed},
		"an empty list":          {map[string]any{"groups": []string{}}, nil, nil, desk.GroupsListed},
		"one group":              {map[string]any{"groups": "library-desk"}, nil, []string{"library-desk"}, desk.GroupsListed},
		"a name with a blank":    {map[string]any{"groups": "Library Desk"}, nil, []string{"Library", "Desk", "Library Desk"}, desk.GroupsListed},
		"nothing":                {nil, nil, nil, desk.GroupsAbsent},
		"null":                   {map[string]any{"groups": nil}, nil, nil, desk.GroupsAbsent},
		"too many, at Microsoft": {map[string]any{"_claim_names": map[string]string{"groups": "src1"}, "_claim_sources": map[string]any{"src1": map[string]string{"endpoint": "https://graph.example/me"}}}, nil, nil, desk.GroupsWithheld},
		"too many, in one word":  {map[string]any{"hasgroups": true}, nil, nil, desk.GroupsWithheld},
		"other claims elsewhere": {map[string]any{"_claim_names": map[string]string{"address": "src1"}}, nil, nil, desk.GroupsAbsent},
		"something else":         {map[string]any{"groups": []any{"a", map[string]string{"name": "library-desk"}}}, nil, []string{"a"}, desk.GroupsWithheld},
		"a number":               {map[string]any{"groups": 7}, nil, nil, desk.GroupsWithheld},
		"no answer":              {nil, errors.New("database is down"), nil, desk.GroupsWithheld},
	} {
		t.Run(name, func(t *testing.T) {
			claims = c.claims
			broken = c.broken
			page, a, err := o.Begin(t.Context(), false)
			if err != nil {
				t.Fatal(err)
			}

			p, err := o.Finish(t.Context(), a, signIn(t, page, signontest.User, signontest.Password).Get("code"))
			if err != nil || p.Answer != c.answer || !slices.Equal(p.Groups, c.groups) || (p.Withheld != nil) != (c.answer == desk.GroupsWithheld) {
				t.Errorf("got %+v, %v, want status %v and groups %q", p, err, c.answer, c.groups)
			}

			x := Rules{Roles: map[string]desk.Role{"library-desk": desk.RoleOperator}, Default: desk.RoleViewer}.SignIn("i", p)
			if !x.SignIn || x.Groups != c.answer || x.Managed != (c.answer != desk.GroupsWithheld) {
				t.Errorf("the desk is told %+v", x)
			}
		})
	}
}

func TestProviderThatIsDown(t *testing.T) {
	srv := httptest.NewServer(http.NotFoundHandler())
	o := NewOIDC(OIDCConfig{Issuer: srv.URL})
	if _, _, err := o.Begin(t.Context(), false); err == nil || !strings.Contains(err.Error(), srv.URL) {
		t.Errorf("got %v", err)
	}

	srv.Close()
	if _, _, err := o.Begin(t.Context(), false); err == nil {
		t.Error("nobody is there, and it went on")
	}
}

func TestRules(t *testing.T) {
	r := Rules{
		Roles:       map[string]desk.Role{"library-desk": desk.RoleOperator, "cn=IT, ou=groups, dc=u, dc=example": desk.RoleAdmin},
		Departments: map[string]string{"Maps": "maps", "library-desk": "reference"},
	}

	for name, c := range map[string]struct {
		groups      []string
		role        desk.Role
		departments []string
	}{
		"no group":                  {nil, 0, nil},
		"another group":             {[]string{"students"}, 0, nil},
		"by its name":               {[]string{"library-desk"}, desk.RoleOperator, []string{"reference"}},
		"by its whole name":         {[]string{"cn=it,ou=groups,dc=u,dc=example"}, desk.RoleAdmin, nil},
		"its common name, capitals": {[]string{"CN=Library-Desk,OU=Groups,DC=u", "CN=maps,OU=Groups"}, desk.RoleOperator, []string{"maps", "reference"}},
		"the highest role":          {[]string{"library-desk", "CN=IT,OU=groups,DC=u,DC=example"}, desk.RoleAdmin, []string{"reference"}},
	} {
		t.Run(name, func(t *testing.T) {
			x := r.Admit("i", Person{
				Subject: "1",
				Account: "Maya.Ortiz@u.example",
				Name:    " Maya \n Ortiz ",
				Groups:  c.groups,
			})
			if x.Role != c.role || !slices.Equal(x.Departments, c.departments) || x.Account != "maya.ortiz" || x.Name != "Maya Ortiz" || !x.Managed {
				t.Errorf("got %+v", x)
			}
		})
	}

	if x := (Rules{Default: desk.RoleTrainee}).Admit("i", Person{Account: "Łucja Žižka"}); x.Managed || x.Role != desk.RoleTrainee || x.Account != "ucja--i-ka" {
		t.Errorf("without rules: %+v", x)
	}
}
