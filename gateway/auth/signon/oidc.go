// SPDX-License-Identifier: Apache-2.0

package signon

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"refdesk/cluster/desk"
)

// OIDCConfig describes an OpenID Connect provider.
type OIDCConfig struct {
	Issuer       string
	ClientID     string
	ClientSecret func() (string, error) // called on each sign-in, so rotation needs no restart
	Name         string                 // display name, such as "University of Willow"
	Scopes       []string               // in addition to openid
	Account      string                 // the claim that names new accounts
	Groups       string                 // the claim that lists groups, such as "groups" or "realm_access.roles"
	Domain       string                 // if set, only this Google Workspace domain may sign in
	Redirect     string                 // redirect URI

	// Report receives the outcomes of Finish. It may be nil.
	Report func(context.Context, Outcome)
}

// providerTimeout limits each request to a provider.
const providerTimeout = 15 * time.Second

// OIDC is an OpenID Connect client that uses the authorization code flow with PKCE.
type OIDC struct {
	cfg    OIDCConfig
	client *http.Client

	mu       sync.Mutex // held during discovery
	provider *oidc.Provider
}

// NewOIDC returns a client. Discovery is deferred, because the provider may be down when the desk
// starts.
func NewOIDC(cfg OIDCConfig) *OIDC {
	cfg.Name = cmp.Or(cfg.Name, "single sign-on")
	cfg.Account = cmp.Or(cfg.Account, "preferred_username")
	cfg.Groups = cmp.Or(cfg.Groups, "groups")
	return &OIDC{cfg: cfg, client: &http.Client{Timeout: providerTimeout}}
}

// Name returns the provider's display name.
func (o *OIDC) Name() string { return o.cfg.Name }

// Issuer returns the provider's issuer URL.
func (o *OIDC) Issuer() string { return o.cfg.Issuer }

// Attempt holds the secrets of one sign-in. The browser stores it until the callback.
type Attempt struct{ State, Nonce, Verifier string }

// Begin starts a sign-in and returns the authorization URL. If prompt is set, the provider
// asks for credentials even if it has a session, which matters on shared computers.
func (o *OIDC) Begin(ctx context.Context, prompt bool) (authURL string, a Attempt, err error) {
	_, c, err := o.discover(ctx)
	if err != nil {
		return "", a, err
	}

	a = Attempt{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier()}
	options := []oauth2.AuthCodeOption{oidc.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)}
	if prompt {
		options = append(options, oauth2.SetAuthURLParam("prompt", loginPrompt(o.cfg.Issuer)))
	}
	if o.cfg.Domain != "" {
		options = append(options, oauth2.SetAuthURLParam("hd", o.cfg.Domain))
	}

	return c.AuthCodeURL(a.State, options...), a, nil
}

// ForceLogin can be appended to the URL from Begin to request reauthentication (OpenID Connect Core
// §3.1.2.1). Person.Asked shows whether the provider complied.
const ForceLogin = "&prompt=login&max_age=0"

// CredentialPrompt indicates when the provider last asked the user for credentials.
type CredentialPrompt uint8

// The values of CredentialPrompt.
const (
	PromptUnknown   CredentialPrompt = iota // the ID token has no auth_time
	PromptedNow                             // for this sign-in
	PromptedEarlier                         // an existing provider session was reused
)

// authFreshness compares an ID token's auth_time with its iat. Both use the provider's clock; the
// tolerance leaves time for two-factor authentication.
func authFreshness(id *oidc.IDToken, claims map[string]any) CredentialPrompt {
	switch at, _ := claims["auth_time"].(float64); {
	case at <= 0:
		return PromptUnknown
	case id.IssuedAt.Sub(time.Unix(int64(at), 0)) > 3*time.Minute:
		return PromptedEarlier
	}
	return PromptedNow
}

const googleIssuer = "https://accounts.google.com"

// loginPrompt returns the prompt parameter that keeps a browser's next user out of the previous user's
// account. An account chooser asks for no credentials, but Google offers nothing else.
func loginPrompt(issuer string) string {
	if issuer == googleIssuer {
		return "select_account"
	}
	return "login"
}

// ErrOtherDomain means that the user's account is outside OIDCConfig.Domain.
var ErrOtherDomain = errors.New("the account belongs to another domain")

// Finish exchanges the authorization code, verifies the ID token and returns the user.
func (o *OIDC) Finish(ctx context.Context, a Attempt, code string) (Person, error) {
	provider, c, err := o.discover(ctx)
	if err != nil {
		return Person{}, err
	}

	ctx = oidc.ClientContext(ctx, o.client)
	token, failed := o.exchange(ctx, *c, code, a.Verifier)
	if failed != nil {
		o.judgeExchange(ctx, *c, failed)
		return Person{}, fmt.Errorf("exchange authorization code with %s: %w", o.cfg.Issuer, failed)
	}

	raw, ok := token.Extra("id_token").(string)
	if !ok {
		return Person{}, fmt.Errorf("%s sent no ID token; the client needs the openid scope", o.cfg.Issuer)
	}

	id, err := provider.Verifier(&oidc.Config{ClientID: o.cfg.ClientID}).Verify(ctx, raw)
	if err != nil {
		o.judgeIDToken(ctx, err)
		return Person{}, fmt.Errorf("verify ID token from %s: %w", o.cfg.Issuer, err)
	}

	o.report(ctx, Outcome{})
	if id.Nonce != a.Nonce {
		return Person{}, errors.New("the ID token belongs to another sign-in")
	}

	claims := map[string]any{}
	if err := id.Claims(&claims); err != nil {
		return Person{}, fmt.Errorf("read ID token from %s: %w", o.cfg.Issuer, err)
	}

	// Many providers return these claims only from the UserInfo endpoint.
	var userInfoErr error
	missing := func(name string) bool { return claims[name] == nil }
	if slices.ContainsFunc([]string{o.cfg.Account, "name", "email", "email_verified"}, missing) || lookupClaim(claims, o.cfg.Groups) == nil {
		var more map[string]any
		more, userInfoErr = userInfo(ctx, provider, c.TokenSource(ctx, token), id.Subject)
		if userInfoErr != nil {
			userInfoErr = fmt.Errorf("fetch userinfo from %s: %w", o.cfg.Issuer, userInfoErr)
		}

		mergeUserInfo(claims, more)
	}

	if domain, _ := claims["hd"].(string); o.cfg.Domain != "" && !strings.EqualFold(domain, o.cfg.Domain) {
		return Person{}, ErrOtherDomain
	}

	p := o.person(id.Subject, claims)
	p.Asked = authFreshness(id, claims)
	if p.Answer == desk.GroupsAbsent && userInfoErr != nil {
		p.Answer = desk.GroupsWithheld
		p.Withheld = userInfoErr
	}
	return p, nil
}

// userInfo fetches claims from the UserInfo endpoint. It returns nil if the provider has none.
func userInfo(
	ctx context.Context, provider *oidc.Provider, token oauth2.TokenSource, subject string,
) (claims map[string]any, err error) {
	if provider.UserInfoEndpoint() == "" {
		return nil, nil
	}
	info, err := provider.UserInfo(ctx, token)
	if err != nil {
		return nil, err
	}
	if info.Subject != subject { // must match the ID token (OpenID Connect Core §5.3.2)
		return nil, errors.New("the userinfo subject doesn't match the ID token")
	}

	err = info.Claims(&claims)
	return claims, err
}

// mergeUserInfo adds the claims that the ID token lacks. email_verified applies only to the address
// that came with it.
func mergeUserInfo(claims, info map[string]any) {
	tokenEmail, _ := claims["email"].(string)
	infoEmail, _ := info["email"].(string)
	if tokenEmail == "" {
		delete(claims, "email_verified")
	} else if infoEmail != "" && !strings.EqualFold(tokenEmail, infoEmail) {
		delete(info, "email_verified")
	}

	for k, v := range info {
		if claims[k] == nil {
			claims[k] = v
		}
	}
}

func (o *OIDC) person(subject string, claims map[string]any) Person {
	text := func(names ...string) string {
		for _, n := range names {
			if s, ok := claims[n].(string); ok && s != "" {
				return s
			}
		}
		return ""
	}

	p := Person{
		Subject: subject,
		Account: text(o.cfg.Account, "preferred_username", "email", "sub"),
		Name:    text("name"),
		Login:   text("preferred_username", "email", o.cfg.Account),
		Claims:  claimNames(claims),
	}

	if emailTrusted(claims["email_verified"]) {
		p.Email = text("email")
		p.EmailVerified = claims["email_verified"] != nil
	} else {
		p.UnverifiedEmail = text("email")
	}

	p.Groups, p.Answer, p.Withheld = parseGroupsClaim(claims, o.cfg.Groups)
	return p
}

// emailTrusted reports whether the email_verified claim is true or absent. Some providers send it
// as a string.
func emailTrusted(verified any) bool {
	text, _ := verified.(string)
	return verified == nil || verified == true || strings.EqualFold(text, "true")
}

// discover returns the provider, running discovery on first use, and an OAuth 2.0 configuration
// with the current client secret.
func (o *OIDC) discover(ctx context.Context) (*oidc.Provider, *oauth2.Config, error) {
	o.mu.Lock()
	defer o.mu.Unlock()

	if o.provider == nil {
		// The provider keeps the context for fetching its keys later: it must outlive this request.
		p, err := oidc.NewProvider(oidc.ClientContext(context.WithoutCancel(ctx), o.client), o.cfg.Issuer)
		if err != nil {
			return nil, nil, fmt.Errorf("OIDC discovery for %s: %w", o.cfg.Issuer, err)
		}
		o.provider = p
	}

	secret := ""
	if o.cfg.ClientSecret != nil {
		var err error
		secret, err = o.cfg.ClientSecret()
		if err != nil {
			return nil, nil, err
		}
	}

	return o.provider, &oauth2.Config{
		ClientID:     o.cfg.ClientID,
		ClientSecret: secret,
		Endpoint:     o.provider.Endpoint(),
		RedirectURL:  o.cfg.Redirect,
		Scopes:       slices.Concat([]string{oidc.ScopeOpenID}, o.cfg.Scopes),
	}, nil
}
