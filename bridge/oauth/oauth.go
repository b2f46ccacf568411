// SPDX-License-Identifier: Apache-2.0

// Package oauth signs a mailbox in with OAuth 2.0, which Microsoft 365 and Google want instead of a password.
//
// A Client knows the provider's addresses and how the desk is registered there. There are four ways to get tokens: a person signs in on the
// provider's page (SignInURL, then Exchange), a person types a code on another device (Device, then DeviceTokens), or an administrator has
// given the application access (App), with a client secret at Microsoft and with the key of a service account at Google. Each call makes one
// request, and a second one only if the provider wants no client secret. The caller decides when to renew tokens and where to keep them.
// Bearer shows an access token to a mail server.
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
	"refdesk/cluster/egress"
)

// Client is the desk as it is registered at a provider.
type Client struct {
	Provider string // as in desk.MailAccount; "" = another one, with the addresses below
	Tenant   string // Microsoft: the organisation's ID or domain; "" = any organisation
	ID       string
	Secret   string // "" = a public client; with App at Google, the key of a service account (JSON)
	App      bool   // an administrator has given the application access, so nobody signs in
	Mailbox  string // with App at Google: whose mailbox it is
	// The provider's addresses, "" = those that are known.
	AuthURL, TokenURL, DeviceURL string
	// Dial connects, without a proxy; nil = as the environment says.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// Tokens are what a provider has issued. The zero value has none.
type Tokens struct {
	Access  string    `json:"access,omitempty"`
	Refresh string    `json:"refresh,omitempty"`
	Issued  time.Time `json:"issued,omitzero"`
	Expires time.Time `json:"expires,omitzero"` // of Access
	// Public says that they were issued without a client secret, and are renewed without one.
	Public bool `json:"public,omitempty"`
}

// usualLife is how long an access token is taken to be valid if its provider doesn't say.
const usualLife = time.Hour

// Renew returns the time at which the access token should be renewed: at 80 % of its life.
func (t Tokens) Renew() time.Time {
	return t.Issued.Add(t.Expires.Sub(t.Issued) * 4 / 5)
}

// Error is the reason why a provider issued no token.
type Error struct {
	Why   string        // one line, for staff
	Final bool          // trying again is of no use: somebody has to sign in, or to correct the account
	After time.Duration // how long the provider wants to be left alone; 0 = it didn't say
}

// Error returns the reason.
func (e *Error) Error() string { return e.Why }

// Reason returns the same, and marks it as meant for people.
func (e *Error) Reason() string { return e.Why }

// Lasting reports whether somebody has to do something about it.
func (e *Error) Lasting() bool { return e.Final }

// ErrSlowDown is a desk.ErrMailCodePending after which the pause between two requests has to grow by SlowDown (RFC 8628 §3.5).
var ErrSlowDown = fmt.Errorf("%w, and the provider was asked too often", desk.ErrMailCodePending)

// SlowDown is by how much the pause grows after an ErrSlowDown.
const SlowDown = 5 * time.Second

// scopes returns the permissions that the desk asks for.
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

// googleScope is Google's permission for IMAP and SMTP.
const googleScope = "https://mail.google.com/"

// endpoint returns the provider's addresses.
func (c Client) endpoint() oauth2.Endpoint {
	e := oauth2.Endpoint{AuthStyle: oauth2.AuthStyleInParams}
	switch c.Provider {
	case desk.ProviderMicrosoft:
		tenant := cmp.Or(c.Tenant, "organizations")
		base := "https://login.microsoftonline.com/" + url.PathEscape(tenant) + "/oauth2/v2.0/"
		e.AuthURL, e.TokenURL, e.DeviceAuthURL = base+"authorize", base+"token", base+"devicecode"
	case desk.ProviderGoogle: // its codes for other devices don't cover e-mail
		e.AuthURL, e.TokenURL = "https://accounts.google.com/o/oauth2/v2/auth", "https://oauth2.googleapis.com/token"
	}
	e.AuthURL = cmp.Or(c.AuthURL, e.AuthURL)
	e.TokenURL = cmp.Or(c.TokenURL, e.TokenURL)
	e.DeviceAuthURL = cmp.Or(c.DeviceURL, e.DeviceAuthURL)
	return e
}

// HasDevice reports whether the provider gives codes that people type on another device.
func (c Client) HasDevice() bool { return !c.App && c.endpoint().DeviceAuthURL != "" }

// Check reports what is missing or unsafe.
func (c Client) Check() error {
	e := c.endpoint()
	wrong := func(why string) error { return &Error{Why: why, Final: true} }
	switch {
	case c.Provider == desk.ProviderGoogle && c.App:
		if _, err := c.serviceAccount(); err != nil {
			return err
		}
	case c.ID == "":
		return wrong("the client ID is missing")
	case c.App && c.Secret == "":
		return wrong("the client secret is missing")
	case c.App && c.Provider == desk.ProviderMicrosoft && c.Tenant == "":
		return wrong("the tenant is missing: the organisation's ID or domain")
	case e.TokenURL == "":
		return wrong("the provider's token address is missing")
	}
	for _, s := range []string{e.AuthURL, e.TokenURL, e.DeviceAuthURL} {
		if s != "" && !Safe(s) {
			return wrong(s + " is no address for signing in; it begins with https://")
		}
	}
	return nil
}

// Safe reports whether secrets may be sent to an address: over TLS, or on this machine.
func Safe(s string) bool {
	u, err := url.Parse(s)
	if err != nil || u.Host == "" || u.User != nil || u.Fragment != "" {
		return false
	}
	return u.Scheme == "https" || u.Scheme == "http" && egress.IsLoopback(u.Hostname())
}

func (c Client) config(redirect string) *oauth2.Config {
	return &oauth2.Config{ClientID: c.ID, ClientSecret: c.Secret, Endpoint: c.endpoint(), RedirectURL: redirect, Scopes: c.scopes()}
}
