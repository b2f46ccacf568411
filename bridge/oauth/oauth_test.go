// SPDX-License-Identifier: Apache-2.0

package oauth

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/emersion/go-sasl"
	"go.uber.org/goleak"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func client(p *mailtest.Provider) Client {
	return Client{
		ID:        "refdesk",
		Secret:    "client secret",
		AuthURL:   p.URL("authorize"),
		TokenURL:  p.URL("token"),
		DeviceURL: p.URL("device"),
	}
}

// The authorization code, device code and client credentials grants each yield a working token. A
// rotated refresh token cannot be reused.
func TestGrantTypes(t *testing.T) {
	p := mailtest.StartProvider(t)
	c := client(p)
	const redirect = "https://staff.library.example/mail-accounts/back"
	verifier := NewVerifier()
	page, err := c.SignInURL(redirect, "a state", verifier, "desk@desk.test")
	if err != nil {
		t.Fatal(err)
	}
	back := p.SignIn(page, "desk@desk.test")
	if back.Query().Get("state") != "a state" || !strings.HasPrefix(back.String(), redirect) {
		t.Errorf("it leads back to %s", back)
	}
	if _, err := c.Exchange(t.Context(), redirect, back.Query().Get("code"), "another"); !final(err) {
		t.Errorf("another's verifier: %v", err)
	}
	byPage, err := c.Exchange(t.Context(), redirect, p.SignIn(page, "desk@desk.test").Query().Get("code"), verifier)
	good(t, p, byPage, err)

	d, err := c.StartDeviceFlow(t.Context())
	if err != nil || d.UserCode != "ABCD-EFGH" || d.Every < 5*time.Second {
		t.Fatalf("Device = %+v, %v; want code ABCD-EFGH and an interval of at least 5s", d, err)
	}
	if _, err := c.DeviceTokens(t.Context(), d.Code); !errors.Is(err, desk.ErrMailCodePending) {
		t.Errorf("nobody has typed the code: %v", err)
	}
	p.TypeCode("desk@desk.test")
	byCode, err := c.DeviceTokens(t.Context(), d.Code)
	good(t, p, byCode, err)

	renewed, err := c.RefreshTokens(t.Context(), byCode)
	good(t, p, renewed, err)
	if renewed.Refresh == byCode.Refresh {
		t.Error("the provider's new refresh token is lost")
	}
	if left := renewed.Renew().Sub(renewed.Issued); left < 47*time.Minute || left > 49*time.Minute {
		t.Errorf("a token of an hour is renewed after %s", left)
	}
	if _, err := c.RefreshTokens(t.Context(), byCode); !final(err) || !strings.Contains(err.Error(), "invalid_grant (AADSTS1: invalid_grant)") {
		t.Errorf("a token that was used: %v", err)
	}

	c.App = true
	c.Secret = "client secret"
	byApp, err := c.RefreshTokens(t.Context(), Tokens{})
	good(t, p, byApp, err)
	p.Down(true)
	if _, err := c.RefreshTokens(t.Context(), Tokens{}); err == nil || final(err) {
		t.Errorf("a provider that is away: %v; it comes back", err)
	}
}

func good(t *testing.T, p *mailtest.Provider, got Tokens, err error) {
	t.Helper()
	if err != nil || !p.Good(got.Access) || !got.Expires.After(time.Now()) {
		t.Fatalf("got %+v, %v", got, err)
	}
}

func final(err error) bool {
	var e *Error
	return errors.As(err, &e) && e.Permanent()
}

func TestCheck(t *testing.T) {
	for name, c := range map[string]Client{
		"no id":                      {Provider: desk.ProviderGoogle},
		"an app without a secret":    {Provider: desk.ProviderMicrosoft, App: true, ID: "x", Tenant: "t"},
		"an app without a tenant":    {Provider: desk.ProviderMicrosoft, App: true, ID: "x", Secret: "s"},
		"no addresses":               {ID: "x"},
		"secrets readable for all":   {ID: "x", TokenURL: "http://login.example/token"},
		"an address with a password": {ID: "x", TokenURL: "https://a:b@login.example/token"},
	} {
		if err := c.Check(); !final(err) {
			t.Errorf("%s: got %v, want a permanent error", name, err)
		}
	}

	for _, c := range []Client{{Provider: desk.ProviderGoogle, ID: "x"}, {Provider: desk.ProviderMicrosoft, ID: "x"}, {Provider: desk.ProviderMicrosoft, ID: "x", Secret: "s", App: true, Tenant: "t"}} {
		if err := c.Check(); err != nil {
			t.Error(err)
		}
	}

	if (Client{Provider: desk.ProviderGoogle, ID: "x"}).HasDevice() || !(Client{Provider: desk.ProviderMicrosoft, ID: "x"}).HasDevice() {
		t.Error("Google gives no codes for mail, Microsoft does")
	}
}

func TestBearer(t *testing.T) {
	refused := 0
	b := Bearer{User: "help,desk=1@library.example", Token: "abc", Judged: func(accepted bool) {
		if !accepted {
			refused++
		}
	}}

	for mechanism, want := range map[string]string{
		xoauth2:          "user=help,desk=1@library.example\x01auth=Bearer abc\x01\x01",
		sasl.OAuthBearer: "n,a=help=2Cdesk=3D1@library.example,\x01auth=Bearer abc\x01\x01",
	} {
		c, err := b.Choose(func(name string) bool { return name == mechanism })
		if err != nil {
			t.Fatal(err)
		}

		name, first, err := c.Start()
		if name != mechanism || string(first) != want || err != nil {
			t.Errorf("%s %q %v, want %q", name, first, err, want)
		}
		if _, err := c.Next([]byte(`{"status":"401","schemes":"bearer"}`)); !final(err) || err.Error() != "the access token was rejected (401)" {
			t.Errorf("a challenge: %v", err)
		}
	}

	if _, err := b.Choose(func(string) bool { return false }); err == nil {
		t.Error("a server without OAuth is taken")
	}

	b.User = "a\x01auth=Bearer other"
	if _, _, err := b.Start(); err == nil {
		t.Error("a name may hold another token")
	}

	b.ReportAuthResult(true)
	b.ReportAuthResult(false)
	if refused != 1 {
		t.Errorf("refused %d times", refused)
	}
}
