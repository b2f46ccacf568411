// SPDX-License-Identifier: Apache-2.0

package oauth

import (
	"context"
	"time"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/clientcredentials"

	"refdesk/cluster/desk"
)

// NewVerifier returns a new PKCE code verifier (RFC 7636).
func NewVerifier() string { return oauth2.GenerateVerifier() }

// SignInURL returns the authorization URL. The provider redirects back with state and a code.
func (c Client) SignInURL(redirect, state, verifier, user string) (string, error) {
	if err := c.Check(); err != nil {
		return "", err
	}
	if c.App || c.endpoint().AuthURL == "" {
		return "", &Error{Why: "this account doesn't use browser sign-in", Final: true}
	}

	more := []oauth2.AuthCodeOption{oauth2.S256ChallengeOption(verifier), oauth2.SetAuthURLParam("login_hint", user)}
	if c.Provider == desk.ProviderGoogle { // otherwise a second sign-in gives no refresh token
		more = append(more, oauth2.AccessTypeOffline, oauth2.ApprovalForce)
	}
	return c.config(redirect).AuthCodeURL(state, more...), nil
}

// Exchange exchanges an authorization code for tokens.
func (c Client) Exchange(ctx context.Context, redirect, code, verifier string) (Tokens, error) {
	return c.request(ctx, func(ctx context.Context, c Client) (*oauth2.Token, error) {
		return c.config(redirect).Exchange(ctx, code, oauth2.VerifierOption(verifier))
	})
}

// DeviceAuthorization is a device authorization response (RFC 8628 §3.2).
type DeviceAuthorization struct {
	URL, UserCode string
	Code          string // for DeviceTokens; a secret
	Every         time.Duration
	Expires       time.Time
}

// ErrNoDevice means that the provider has no device flow for email access.
var ErrNoDevice = &Error{Why: "this provider doesn't support device codes for email; sign in on its page instead", Final: true}

// StartDeviceFlow starts a device authorization flow.
func (c Client) StartDeviceFlow(ctx context.Context) (DeviceAuthorization, error) {
	if err := c.Check(); err != nil {
		return DeviceAuthorization{}, err
	}
	if !c.HasDevice() {
		return DeviceAuthorization{}, ErrNoDevice
	}

	ctx, cancel := c.withHTTPClient(ctx)
	defer cancel()

	d, err := c.config("").DeviceAuth(ctx)
	if err != nil {
		return DeviceAuthorization{}, classifyError(err)
	}

	return DeviceAuthorization{
		URL:      d.VerificationURI,
		UserCode: d.UserCode,
		Code:     d.DeviceCode,
		Every:    time.Duration(min(max(d.Interval, 5), 60)) * time.Second,
		Expires:  d.Expiry,
	}, nil
}

// DeviceTokens polls once, and returns desk.ErrMailCodePending until the user has entered the code.
// In this flow Microsoft treats every application as a public client.
func (c Client) DeviceTokens(ctx context.Context, code string) (Tokens, error) {
	if c.Provider == desk.ProviderMicrosoft {
		c.Secret = ""
	}

	t, err := c.request(ctx, func(ctx context.Context, c Client) (*oauth2.Token, error) {
		return c.config("").Exchange(ctx, "",
			oauth2.SetAuthURLParam("grant_type", "urn:ietf:params:oauth:grant-type:device_code"),
			oauth2.SetAuthURLParam("device_code", code))
	})
	t.Public = err == nil && (t.Public || c.Provider == desk.ProviderMicrosoft)
	return t, err
}

// RefreshTokens requests a new access token. The provider may also rotate the refresh token.
func (c Client) RefreshTokens(ctx context.Context, t Tokens) (Tokens, error) {
	switch {
	case c.App && c.Provider == desk.ProviderGoogle:
		return c.request(ctx, serviceAccountToken)
	case c.App:
		return c.request(ctx, func(ctx context.Context, c Client) (*oauth2.Token, error) {
			return (&clientcredentials.Config{
				ClientID:     c.ID,
				ClientSecret: c.Secret,
				TokenURL:     c.endpoint().TokenURL,
				Scopes:       c.scopes(),
				AuthStyle:    oauth2.AuthStyleInParams,
			}).Token(ctx)
		})
	case t.Refresh == "":
		return Tokens{}, &Error{Why: "nobody has signed in yet", Final: true}
	case t.Public:
		c.Secret = ""
	}

	renewed, err := c.request(ctx, func(ctx context.Context, c Client) (*oauth2.Token, error) {
		return c.config("").TokenSource(ctx, &oauth2.Token{RefreshToken: t.Refresh}).Token()
	})

	renewed.Public = err == nil && (renewed.Public || t.Public)
	return renewed, err
}
