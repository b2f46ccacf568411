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
	ClientSecret func() (string, error) // read at each sign-in, so that a new one needs no restart
	Name         string                 // what people call their accounts: "University of Willow"
	Scopes       []string               // beside openid
	Account      string                 // the claim that names new accounts
	Groups       string                 // the claim that lists groups, such as "groups" or "realm_access.roles"
	Domain       string                 // only accounts of this Google Workspace domain are let in; "" = all that the provider knows
	Redirect     string                 // the URL that the provider sends people back to
}

// providerTime limits each request to a provider.
const providerTime = 15 * time.Second

// OIDC signs people in at an OpenID Connect provider, by the authorisation code flow with PKCE.
type OIDC struct {
	cfg    OIDCConfig
	client *http.Client

	mu       sync.Mutex // held during discovery
	provider *oidc.Provider
}

// NewOIDC returns a client of a provider. It sends no request yet: the provider may be down when the desk starts.
func NewOIDC(cfg OIDCConfig) *OIDC {
	cfg.Name = cmp.Or(cfg.Name, "single sign-on")
	cfg.Account, cfg.Groups = cmp.Or(cfg.Account, "preferred_username"), cmp.Or(cfg.Groups, "groups")
	return &OIDC{cfg: cfg, client: &http.Client{Timeout: providerTime}}
}

// Name returns what people call their accounts at the provider.
func (o *OIDC) Name() string { return o.cfg.Name }

// Issuer returns the provider's issuer URL.
func (o *OIDC) Issuer() string { return o.cfg.Issuer }

// Attempt is one sign-in. The browser keeps it until the provider sends the person back.
type Attempt struct{ State, Nonce, Verifier string }

// Begin returns the URL of the provider's sign-in page for a new attempt. With choose, the provider asks whose account it is even if
// somebody is still signed in there, as on a shared computer.
func (o *OIDC) Begin(ctx context.Context, choose bool) (url string, a Attempt, err error) {
	provider, c, err := o.connect(ctx)
	if err != nil {
		return "", a, err
	}
	a = Attempt{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier()}
	options := []oauth2.AuthCodeOption{oidc.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)}
	if choose {
		options = append(options, oauth2.SetAuthURLParam("prompt", choosingPrompt(provider)))
	}
	if o.cfg.Domain != "" {
		options = append(options, oauth2.SetAuthURLParam("hd", o.cfg.Domain))
	}
	return c.AuthCodeURL(a.State, options...), a, nil
}

// Anew is added to the URL of Begin to have the provider ask for the password even if somebody is signed in there (OpenID Connect Core
// §3.1.2.1). Whether it did is in Person.Asked.
const Anew = "&prompt=login&max_age=0"

// Asked says when a provider last made somebody prove who they are.
type Asked uint8

// The answers.
const (
	AskedUnknown Asked = iota // it sends no auth_time
	AskedNow                  // for this sign-in
	AskedEarlier              // they were still signed in there
)

// askedIn reads that from an ID token. Both of its times are by the provider's clock, and a second step may lie between them.
func askedIn(id *oidc.IDToken, claims map[string]any) Asked {
	switch at, _ := claims["auth_time"].(float64); {
	case at <= 0:
		return AskedUnknown
	case id.IssuedAt.Sub(time.Unix(int64(at), 0)) > 3*time.Minute:
		return AskedEarlier
	}
	return AskedNow
}

// choosingPrompt returns the prompt that lets people choose an account. Microsoft and Google have a list of accounts, and don't say which
// prompts they know. Keycloak says so; it has no such list, and asks for the password again instead.
func choosingPrompt(provider *oidc.Provider) string {
	const list = "select_account"
	var said struct {
		Prompts []string `json:"prompt_values_supported"`
	}
	if err := provider.Claims(&said); err == nil && !slices.Contains(said.Prompts, list) && slices.Contains(said.Prompts, "login") {
		return "login"
	}
	return list
}

// ErrOtherDomain means that somebody has signed in with an account outside OIDCConfig.Domain.
var ErrOtherDomain = errors.New("the account belongs to another domain")

// Finish exchanges the authorisation code and returns who has signed in.
func (o *OIDC) Finish(ctx context.Context, a Attempt, code string) (Person, error) {
	provider, c, err := o.connect(ctx)
	if err != nil {
		return Person{}, err
	}
	ctx = oidc.ClientContext(ctx, o.client)
	token, err := c.Exchange(ctx, code, oauth2.VerifierOption(a.Verifier))
	if err != nil {
		return Person{}, fmt.Errorf("exchange the code of %s: %w", o.cfg.Issuer, err)
	}
	raw, ok := token.Extra("id_token").(string)
	if !ok {
		return Person{}, fmt.Errorf("%s sent no ID token; the client needs the scope openid there", o.cfg.Issuer)
	}
	id, err := provider.Verifier(&oidc.Config{ClientID: o.cfg.ClientID}).Verify(ctx, raw)
	if err != nil {
		return Person{}, fmt.Errorf("check the ID token of %s: %w", o.cfg.Issuer, err)
	}
	if id.Nonce != a.Nonce {
		return Person{}, errors.New("the ID token belongs to another sign-in")
	}
	claims := map[string]any{}
	if err := id.Claims(&claims); err != nil {
		return Person{}, fmt.Errorf("read the ID token of %s: %w", o.cfg.Issuer, err)
	}
	var failed error
	if claims[o.cfg.Account] == nil || claims["name"] == nil || claimIn(claims, o.cfg.Groups) == nil { // many providers keep these for the second question
		var more map[string]any
		if more, failed = userInfo(ctx, provider, c.TokenSource(ctx, token), id.Subject); failed != nil {
			failed = fmt.Errorf("ask %s for more about somebody: %w", o.cfg.Issuer, failed)
		}
		for k, v := range more {
			if claims[k] == nil {
				claims[k] = v
			}
		}
	}
	if domain, _ := claims["hd"].(string); o.cfg.Domain != "" && !strings.EqualFold(domain, o.cfg.Domain) {
		return Person{}, ErrOtherDomain
	}
	p := o.person(id.Subject, claims)
	p.Asked = askedIn(id, claims)
	if p.Answer == desk.GroupsAbsent && failed != nil {
		p.Answer, p.Withheld = desk.GroupsWithheld, failed
	}
	return p, nil
}

// userInfo requests the claims that a provider leaves out of its ID tokens. Not every provider has this endpoint.
func userInfo(ctx context.Context, provider *oidc.Provider, token oauth2.TokenSource, subject string) (claims map[string]any, err error) {
	if provider.UserInfoEndpoint() == "" {
		return nil, nil
	}
	info, err := provider.UserInfo(ctx, token)
	if err != nil {
		return nil, err
	}
	if info.Subject != subject { // whoever that is, it isn't them (OpenID Connect Core §5.3.2)
		return nil, errors.New("the answer is about somebody else")
	}

	err = info.Claims(&claims)
	return claims, err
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
		Subject: subject, Account: text(o.cfg.Account, "preferred_username", "email", "sub"), Name: text("name"),
		Login: text("preferred_username", "email", o.cfg.Account), Claims: claimNames(claims),
	}
	if verified, stated := claims["email_verified"].(bool); verified || !stated {
		p.Email = text("email")
	}
	p.Groups, p.Answer, p.Withheld = groupsIn(claims, o.cfg.Groups)
	return p
}

// connect discovers the provider, once, and prepares a request to it.
func (o *OIDC) connect(ctx context.Context) (*oidc.Provider, *oauth2.Config, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.provider == nil {
		// The provider keeps the context for fetching its keys later: it must outlive this request.
		p, err := oidc.NewProvider(oidc.ClientContext(context.WithoutCancel(ctx), o.client), o.cfg.Issuer)
		if err != nil {
			return nil, nil, fmt.Errorf("ask %s how to sign in: %w", o.cfg.Issuer, err)
		}
		o.provider = p
	}
	secret := ""
	if o.cfg.ClientSecret != nil {
		var err error
		if secret, err = o.cfg.ClientSecret(); err != nil {
			return nil, nil, err
		}
	}
	return o.provider, &oauth2.Config{
		ClientID: o.cfg.ClientID, ClientSecret: secret, Endpoint: o.provider.Endpoint(), RedirectURL: o.cfg.Redirect,
		Scopes: slices.Concat([]string{oidc.ScopeOpenID}, o.cfg.Scopes),
	}, nil
}
