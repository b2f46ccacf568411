// SPDX-License-Identifier: Apache-2.0

package oauth

import (
	"errors"
	"net/url"
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
)

func assertAdvice(t *testing.T, err error, want string) {
	t.Helper()
	if got, ok := errors.AsType[*Error](err); !ok || !got.Final || !strings.Contains(got.Why, want) {
		t.Errorf("got %v, want a final error containing %q", err, want)
	}
}

func TestBlockedDeviceCodeIsExplained(t *testing.T) {
	entra := mailtest.StartMicrosoft(t)
	client := microsoft(entra)
	signIn := func() (Tokens, error) {
		device, err := client.StartDeviceFlow(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		entra.TypeCode("ana@desk.test")
		return client.DeviceTokens(t.Context(), device.Code)
	}
	earlier, err := signIn()
	assertOwner(t, entra, "ana@desk.test", earlier, err)

	entra.SetPolicy(mailtest.BlockDeviceCode)
	_, err = signIn()
	assertAdvice(t, err, "sign-in log")
	_, err = client.RefreshTokens(t.Context(), earlier)
	assertAdvice(t, err, "tokens that came from a device code")

	entra.SetPolicy(mailtest.SecurityDefaults)
	_, err = signIn()
	assertAdvice(t, err, "also disable SMTP AUTH")
}

func TestRedirectErrorIsExplained(t *testing.T) {
	err := RedirectError(url.Values{"error": {"access_denied"}, "error_description": {"AADSTS530035: Blocked."}})
	assertAdvice(t, err, "also disable SMTP AUTH")
}

func TestBrowserSignInWorksWhereDeviceCodesAreBlocked(t *testing.T) {
	entra := mailtest.StartMicrosoft(t)
	entra.SetPolicy(mailtest.BlockDeviceCode)

	for _, secret := range []string{mailtest.ClientSecret, ""} {
		if secret == "" {
			entra.RegisterAsDesktopApp()
		}
		client := microsoft(entra)
		client.Secret = secret
		verifier := NewVerifier()
		page, err := client.SignInURL(desk.PastedRedirect, "state", verifier, "ana@desk.test")
		if err != nil {
			t.Fatal(err)
		}

		code := entra.SignIn(page, "ana@desk.test").Query().Get("code")
		tokens, err := client.Exchange(t.Context(), desk.PastedRedirect, code, verifier)
		assertOwner(t, entra, "ana@desk.test", tokens, err)
		tokens, err = client.RefreshTokens(t.Context(), tokens)
		assertOwner(t, entra, "ana@desk.test", tokens, err)
	}
}
