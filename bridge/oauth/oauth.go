// SPDX-License-Identifier: Apache-2.0

// Package oauth obtains OAuth 2.0 tokens for mail accounts, as Microsoft 365 and Google require.
//
// [Client] supports four grants: authorization code (SignInURL, then Exchange), device
// authorization (Device, then DeviceTokens) and, with App set, client credentials or a Google
// service account. Each call makes one request, retried only if the provider rejects the use of a
// client secret. The caller stores tokens and decides when to refresh them. [Bearer] presents an
// access token to a mail server.
package oauth

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/url"
	"time"

	"golang.org/x/oauth2"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/egress"
)

// Client is the desk's OAuth client registration.
type Client struct {
	Provider string // as in desk.MailAccount; "" = generic, using the URLs below
	Tenant   string // Microsoft: the organisation's ID or domain; "" = any organisation
	ID       string
	Secret   string // "" = a public client; with App at Google, the key of a service account (JSON)
	App      bool   // application access, without a user sign-in
	Mailbox  string // the user that a Google service account impersonates
	// Endpoint overrides. If empty, the provider's defaults apply.
	AuthURL, TokenURL, DeviceURL string
	// Dial, if not nil, overrides the dialer and disables the environment's proxy settings.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// Tokens holds an access token and its refresh token. The zero value has neither.
type Tokens struct {
	Access  string    `json:"access,omitempty"`
	Refresh string    `json:"refresh,omitempty"`
	Issued  time.Time `json:"issued,omitzero"`
	Expires time.Time `json:"expires,omitzero"` // of Access
	// Public is set if the tokens were issued, and must be refreshed, without a client secret.
	Public bool `json:"public,omitempty"`
}

// defaultTokenTTL is the assumed lifetime of an access token without expires_in.
const defaultTokenTTL = time.Hour

// Renew returns when to refresh the access token: at 80% of its lifetime.
func (t Tokens) Renew() time.Time {
	return t.Issued.Add(t.Expires.Sub(t.Issued) * 4 / 5)
}

// Error is the reason why a provider issued no token.
type Error struct {
	Why   string        // one line, for staff
	Final bool          // permanent: an admin must sign in again or fix the account
	After time.Duration // minimum retry delay, if the provider gave one
}

// Error returns the reason.
func (e *Error) Error() string { return e.Why }

// Reason returns the message to show to the user.
func (e *Error) Reason() string { return e.Why }

// Permanent reports whether the error is permanent.
func (e *Error) Permanent() bool { return e.Final }

// ErrSlowDown wraps desk.ErrMailCodePending. The caller must increase its polling interval by
// SlowDown (RFC 8628 §3.5).
var ErrSlowDown = fmt.Errorf("%w, and there have been too many token requests", desk.ErrMailCodePending)

// SlowDown is added to the polling interval after ErrSlowDown.
const SlowDown = 5 * time.Second

// scopes returns the OAuth scopes to request.
func (c Client) scopes() []string {
	switch {
	case c.Provider == desk.ProviderMicrosoft && c.App:
		return []string{"https://outlook.office365.com/.default"}
	case c.Provider == desk.ProviderMicrosoft:
		return []string{"https://outlook.office.com/IMAP.AccessAsUser.All", "https://outlook.office.com/SMTP.Send", "offline_access"}
	case c.Provider == desk.ProviderGoogle:
		return []string{googleScope}
	}
	return nil
}

// googleScope is Google's scope for IMAP and SMTP.
const googleScope = "https://mail.google.com/"

// endpoint returns the provider's endpoint URLs, with overrides applied.
func (c Client) endpoint() oauth2.Endpoint {
	e := oauth2.Endpoint{AuthStyle: oauth2.AuthStyleInParams}
	switch c.Provider {
	case desk.ProviderMicrosoft:
		tenant := cmp.Or(c.Tenant, "organizations")
		base := "https://login.microsoftonline.com/" + url.PathEscape(tenant) + "/oauth2/v2.0/"
		e.AuthURL = base + "authorize"
		e.TokenURL = base + "token"
		e.DeviceAuthURL = base + "devicecode"
	case desk.ProviderGoogle: // Google's device flow does not allow the mail scope
		e.AuthURL = "https://accounts.google.com/o/oauth2/v2/auth"
		e.TokenURL = "https://oauth2.googleapis.com/token"
	}

	e.AuthURL = cmp.Or(c.AuthURL, e.AuthURL)
	e.TokenURL = cmp.Or(c.TokenURL, e.TokenURL)
	e.DeviceAuthURL = cmp.Or(c.DeviceURL, e.DeviceAuthURL)
	return e
}

// HasDevice reports whether the device authorization flow is available.
func (c Client) HasDevice() bool { return !c.App && c.endpoint().DeviceAuthURL != "" }

// Check returns an error if a setting is missing or an endpoint is insecure.
func (c Client) Check() error {
	e := c.endpoint()
	invalid := func(why string) error { return &Error{Why: why, Final: true} }
	switch {
	case c.Provider == desk.ProviderGoogle && c.App:
		if _, err := c.serviceAccount(); err != nil {
			return err
		}
	case c.ID == "":
		return invalid("the client ID is missing")
	case c.App && c.Secret == "":
		return invalid("the client secret is missing")
	case c.App && c.Provider == desk.ProviderMicrosoft && c.Tenant == "":
		return invalid("the tenant is missing: the organisation's ID or domain")
	case e.TokenURL == "":
		return invalid("the provider's token URL is missing")
	}

	for _, s := range []string{e.AuthURL, e.TokenURL, e.DeviceAuthURL} {
		if s != "" && !IsSafeURL(s) {
			return invalid(s + " is not a valid sign-in URL; it must begin with https://")
		}
	}
	return nil
}

// IsSafeURL reports whether secrets may be sent to a URL: it must use HTTPS, or HTTP on loopback.
func IsSafeURL(s string) bool {
	u, err := url.Parse(s)
	if err != nil || u.Host == "" || u.User != nil || u.Fragment != "" {
		return false
	}
	return u.Scheme == "https" || (u.Scheme == "http" && egress.IsLoopback(u.Hostname()))
}

func (c Client) config(redirect string) *oauth2.Config {
	return &oauth2.Config{
		ClientID:     c.ID,
		ClientSecret: c.Secret,
		Endpoint:     c.endpoint(),
		RedirectURL:  redirect,
		Scopes:       c.scopes(),
	}
}
