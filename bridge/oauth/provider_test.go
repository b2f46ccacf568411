// SPDX-License-Identifier: Apache-2.0

package oauth

import (
	"errors"
	"net/url"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
)

func microsoft(m *mailtest.Microsoft) Client {
	return Client{
		Provider: desk.ProviderMicrosoft, Tenant: "desk.test", ID: mailtest.ClientID, Secret: mailtest.ClientSecret,
		AuthURL: m.URL("authorize"), TokenURL: m.URL("token"), DeviceURL: m.URL("devicecode"),
	}
}

func google(g *mailtest.Google) Client {
	return Client{
		Provider: desk.ProviderGoogle,
		ID:       mailtest.ClientID,
		Secret:   mailtest.ClientSecret,
		AuthURL:  g.URL("authorize"),
		TokenURL: g.URL("token"),
	}
}

// assertOwner checks which user an access token belongs to.
func assertOwner(t *testing.T, s interface{ Owner(string) (string, bool) }, want string, got Tokens, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	if owner, ok := s.Owner(got.Access); !ok || owner != want {
		t.Fatalf("the token belongs to %q (%t), want %q", owner, ok, want)
	}
}

// After a device code sign-in, Microsoft treats the application as a public client and rejects its
// secret.
func TestMicrosoftCodeIsRenewedWithoutSecret(t *testing.T) {
	m := mailtest.StartMicrosoft(t)
	c := microsoft(m)
	d, err := c.StartDeviceFlow(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.DeviceTokens(t.Context(), d.Code); !errors.Is(err, desk.ErrMailCodePending) || errors.Is(err, ErrSlowDown) {
		t.Errorf("nobody has typed the code: %v", err)
	}
	m.SlowDown(1)
	if _, err := c.DeviceTokens(t.Context(), d.Code); !errors.Is(err, desk.ErrMailCodePending) || !errors.Is(err, ErrSlowDown) {
		t.Errorf("asked too early: %v", err)
	}
	m.TypeCode("ana@desk.test")
	got, err := c.DeviceTokens(t.Context(), d.Code)
	assertOwner(t, m, "ana@desk.test", got, err)
	for range 2 {
		got, err = c.RefreshTokens(t.Context(), got)
		assertOwner(t, m, "ana@desk.test", got, err)
	}
	if n := m.Secrets(); n != 0 {
		t.Errorf("%d requests had the client secret", n)
	}

	// Tokens that an earlier program has stored don't say that they are a public client's. One
	// refusal tells.
	got.Public = false
	got, err = c.RefreshTokens(t.Context(), got)
	assertOwner(t, m, "ana@desk.test", got, err)
	if !got.Public || m.Secrets() != 1 {
		t.Errorf("public is %t after %d requests with the secret", got.Public, m.Secrets())
	}
}

func TestMicrosoftPageNeedsSecret(t *testing.T) {
	m := mailtest.StartMicrosoft(t)
	c := microsoft(m)
	got, err := signInOnPage(t, c, m, "ana@desk.test")
	assertOwner(t, m, "ana@desk.test", got, err)
	before := got
	got, err = c.RefreshTokens(t.Context(), got)
	assertOwner(t, m, "ana@desk.test", got, err)
	if got.Public || got.Refresh == before.Refresh {
		t.Errorf("renewed are %+v", got)
	}

	c.Secret = ""
	if _, err := c.RefreshTokens(t.Context(), got); !final(err) || !strings.Contains(err.Error(), "AADSTS7000218") || !strings.Contains(err.Error(), "Allow public client flows") {
		t.Errorf("without the secret: %v", err)
	}

	c.Secret = "another"
	if _, err := c.RefreshTokens(t.Context(), got); !final(err) || !strings.Contains(err.Error(), "AADSTS7000215") || strings.Contains(err.Error(), "Trace ID") {
		t.Errorf("with another secret: %v", err)
	}
}

// Throttling and loop detection are temporary errors, although Microsoft reports the latter as
// invalid_grant.
func TestMicrosoftIsBusy(t *testing.T) {
	m := mailtest.StartMicrosoft(t)
	c := microsoft(m)
	got, err := signInOnPage(t, c, m, "ana@desk.test")
	for err == nil && m.Asked("refresh_token") < 20 {
		_, err = c.RefreshTokens(t.Context(), got)
	}

	var why *Error
	if !errors.As(err, &why) || why.Final || why.After != 5*time.Minute || !strings.Contains(why.Why, "AADSTS50196") {
		t.Errorf("a loop: %+v", err)
	}

	m.Throttle(1)
	c.App = true
	_, err = c.RefreshTokens(t.Context(), Tokens{})
	if !errors.As(err, &why) || why.Final || why.After != time.Minute {
		t.Errorf("too many requests: %+v", err)
	}

	got, err = c.RefreshTokens(t.Context(), Tokens{})
	assertOwner(t, m, "", got, err)
}

// signInOnPage completes the authorization code flow.
func signInOnPage(t *testing.T, c Client, s interface {
	SignIn(page, person string) *url.URL
}, person string,
) (Tokens, error) {
	t.Helper()
	const redirect = "http://localhost"
	verifier := NewVerifier()
	page, err := c.SignInURL(redirect, "state", verifier, person)
	if err != nil {
		t.Fatal(err)
	}
	return c.Exchange(t.Context(), redirect, s.SignIn(page, person).Query().Get("code"), verifier)
}

// Google omits the refresh token from refresh responses, so the client must keep the original.
func TestGoogleKeepsRefreshToken(t *testing.T) {
	g := mailtest.StartGoogle(t)
	c := google(g)
	got, err := signInOnPage(t, c, g, "help@desk.test")
	assertOwner(t, g, "help@desk.test", got, err)
	refresh := got.Refresh
	for range 2 {
		got, err = c.RefreshTokens(t.Context(), got)
		assertOwner(t, g, "help@desk.test", got, err)
	}

	if refresh == "" || got.Refresh != refresh {
		t.Errorf("the refresh token was %q and is %q", refresh, got.Refresh)
	}
}

func TestGoogleServiceAccount(t *testing.T) {
	g := mailtest.StartGoogle(t)
	c := Client{
		Provider: desk.ProviderGoogle,
		App:      true,
		Secret:   g.ServiceAccountKey(),
		Mailbox:  "help@desk.test",
		TokenURL: g.URL("token"),
	}

	if _, err := c.RefreshTokens(t.Context(), Tokens{}); !final(err) || !strings.Contains(err.Error(), "domain-wide delegation") {
		t.Errorf("before an administrator has allowed it: %v", err)
	}

	g.Delegate(googleScope)
	got, err := c.RefreshTokens(t.Context(), Tokens{})
	assertOwner(t, g, "help@desk.test", got, err)
	if _, err := g.Authenticate(mailtest.SignIn{User: "help@desk.test", Token: got.Access}); err != nil {
		t.Errorf("Gmail refuses the token: %v", err)
	}

	c.Mailbox = "help@elsewhere.test"
	if _, err := c.RefreshTokens(t.Context(), Tokens{}); !final(err) || !strings.Contains(err.Error(), "Invalid email or User ID") {
		t.Errorf("somebody else's mailbox: %v", err)
	}

	for name, key := range map[string]string{
		"nothing": "", "a password": "secret", "a client": `{"installed": {"client_id": "1"}}`, "no key": strings.Replace(c.Secret, "BEGIN PRIVATE", "BEGIN NO", 1),
		"a damaged key": strings.Replace(c.Secret, "MII", "mii", 1),
	} {
		c.Secret = key
		if err := c.Check(); !final(err) {
			t.Errorf("%s is taken for a key: %v", name, err)
		}
	}
}
