// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"

	"refdesk/cluster/desk"
)

// TestAuthFreshness: a provider that lets somebody through on an earlier sign-in hasn't asked them.
func TestAuthFreshness(t *testing.T) {
	id := &oidc.IDToken{IssuedAt: time.Unix(10_000, 0)}
	for at, want := range map[any]CredentialPrompt{nil: PromptUnknown, "now": PromptUnknown, 9_990.0: PromptedNow, 10_001.0: PromptedNow, 9_000.0: PromptedEarlier} {
		if got := authFreshness(id, map[string]any{"auth_time": at}); got != want {
			t.Errorf("auth_time %v: %d, want %d", at, got, want)
		}
	}
}

func TestEmailVerifiedClaim(t *testing.T) {
	for claim, want := range map[any]bool{nil: true, true: true, "true": true, "True": true, false: false, "false": false, "": false, 0.0: false} {
		p := NewOIDC(OIDCConfig{}).person("1", map[string]any{"email": "maya@u.example", "email_verified": claim})
		if got := p.Email != ""; got != want {
			t.Errorf("email_verified = %#v: address accepted = %t, want %t", claim, got, want)
		}
	}
}

func TestOnlyVerifiedEmailLinks(t *testing.T) {
	type claims = map[string]any
	const address = "maya@u.example"
	for name, c := range map[string]struct {
		token, info claims
		want        bool
	}{
		"verified":                 {claims{"email": address, "email_verified": true}, nil, true},
		"verified in UserInfo":     {claims{"email": address}, claims{"email": address, "email_verified": "true"}, true},
		"no claim":                 {claims{"email": address}, nil, false},
		"unverified":               {claims{"email": address, "email_verified": false}, nil, false},
		"another address verified": {claims{"email": address}, claims{"email": "x@u.example", "email_verified": true}, false},
		"groups withheld":          {claims{"email": address, "email_verified": true, "hasgroups": true}, nil, false},
	} {
		if c.token["hasgroups"] == nil {
			c.token["groups"] = "desk"
		}
		mergeUserInfo(c.token, c.info)

		rules := Rules{Roles: map[string]desk.Role{"desk": desk.RoleOperator}}
		if got := rules.SignIn("", NewOIDC(OIDCConfig{}).person("1", c.token)).EmailVerified; got != c.want {
			t.Errorf("%s: EmailVerified = %t, want %t", name, got, c.want)
		}
	}
}

func TestLoginPrompt(t *testing.T) {
	for issuer, want := range map[string]string{
		"https://login.microsoftonline.com/tenant/v2.0": "login",
		"https://accounts.google.com":                   "select_account",
		"https://login.university.example/realms/staff": "login",
	} {
		if got := loginPrompt(issuer); got != want {
			t.Errorf("prompt for %s = %s, want %s", issuer, got, want)
		}
	}
}
