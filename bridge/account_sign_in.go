// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"net/url"
	"strings"
	"time"

	"refdesk/bridge/oauth"
	"refdesk/cluster/desk"
)

// signInTTL is how long an admin has to complete an OAuth sign-in.
const signInTTL = 30 * time.Minute

// SetAccount creates or updates a mail account. If the change would send credentials to a different
// server, they must be entered again (the error names the field), and OAuth tokens are discarded.
// A different client secret clears the expiry date, unless that changes too.
func (b *Bridge) SetAccount(ctx context.Context, by desk.Actor, a desk.MailAccount, typed desk.MailSecrets) error {
	return AccountEditor{Bridge: b}.SetAccount(ctx, by, a, typed)
}

// AccountEditor stores mail accounts with options that desk.MailSecrets cannot express.
type AccountEditor struct {
	Bridge             *Bridge
	RemoveIMAPPassword bool // IMAP then uses the SMTP password
	SecretEndsGiven    bool // the expiry date is that of the new client secret, even if it is unchanged
}

// SetAccount is like Bridge.SetAccount.
func (e AccountEditor) SetAccount(ctx context.Context, by desk.Actor, a desk.MailAccount, typed desk.MailSecrets) error {
	b := e.Bridge
	if a.Provider == desk.ProviderGoogle {
		// Google displays app passwords in groups of four letters.
		typed.Password = strings.Join(strings.Fields(typed.Password), "")
		if a.SignIn == desk.MailApp && typed.Client != "" {
			key, err := oauth.ReadServiceAccount(typed.Client)
			if err != nil {
				return err
			}
			a.Client = key.ClientID
		}
	}

	x, moved, err := e.mergeSecret(ctx, &a, typed)
	if err != nil {
		return err
	}

	oldRelay := x.Relay
	x.Relay, err = oldRelay.update(&a, typed.RelayPassword)
	if err != nil {
		return err
	}

	if a.SignIn != desk.MailPassword {
		if err := b.oauthClient(a, x).Check(); err != nil {
			return err
		}
	}

	c := &desk.SetMailAccount{Account: a}
	if typed != (desk.MailSecrets{}) || a.Version == 0 || moved || x.Relay != oldRelay || e.RemoveIMAPPassword {
		c.Secret, err = b.seal(secretPurpose(a.ID), x)
		if err != nil {
			return err
		}
	}

	if err := b.doAndWait(ctx, desk.Request{Actor: by, Command: c}); err != nil {
		return err
	}
	return b.accounts.reload(ctx)
}

// mergeSecret combines the stored credentials with newly entered ones, and clears the expiry date of
// a replaced client secret in a. moved reports whether the account's servers changed.
func (e AccountEditor) mergeSecret(
	ctx context.Context, a *desk.MailAccount, typed desk.MailSecrets,
) (x mailSecret, moved bool, err error) {
	if a.Version != 0 {
		var was *desk.MailAccount
		was, x, _, err = e.Bridge.accounts.secret(ctx, a.ID)
		if was == nil {
			return x, false, err
		}
		if err != nil {
			x = mailSecret{} // encrypted with another desk's key, so it must be entered again
		}

		replaced := typed.Client != "" && typed.Client != x.Client
		if replaced && a.SecretEnds == was.SecretEnds && !e.SecretEndsGiven {
			a.SecretEnds = 0
		}

		moved = a.SendsSecretElsewhere(was)
	}

	if e.RemoveIMAPPassword {
		x.IMAPPassword = ""
	}

	if moved {
		switch {
		case a.SignIn == desk.MailPassword && x.Password != "" && typed.Password == "":
			return x, true, &desk.Error{Code: desk.Invalid, Field: desk.FieldPassword}
		case a.SignIn == desk.MailPassword && x.IMAPPassword != "" && typed.IMAPPassword == "":
			return x, true, &desk.Error{Code: desk.Invalid, Field: desk.FieldIMAPPassword}
		case a.SignIn != desk.MailPassword && x.Client != "" && typed.Client == "":
			return x, true, &desk.Error{Code: desk.Invalid, Field: desk.FieldClientSecret}
		}
		x = mailSecret{Relay: x.Relay}
	}

	x.Password = cmp.Or(typed.Password, x.Password)
	x.IMAPPassword = cmp.Or(typed.IMAPPassword, x.IMAPPassword)
	x.Client = cmp.Or(typed.Client, x.Client)
	return x, moved, nil
}

// signInState is the state of a pending OAuth flow. The client carries it encrypted, so that any
// node can complete the flow.
type signInState struct {
	Account  string    `json:"account"`
	Version  uint64    `json:"edition"` // account version, to detect a change of provider
	By       string    `json:"by"`      // the admin who started the flow
	Verifier string    `json:"verifier,omitempty"`
	Code     string    `json:"code,omitempty"` // device code
	Expires  time.Time `json:"expires"`
}

const signInPurpose = "sign-in"

var errSignInExpired = &oauth.Error{Why: "this sign-in has expired or was started by someone else, or the account has changed; start again", Final: true}

func (b *Bridge) sealSignIn(x signInState) (string, error) {
	sealed, err := b.seal(signInPurpose, x)
	return base64.RawURLEncoding.EncodeToString(sealed), err
}

func (b *Bridge) openSignIn(by desk.Actor, state string) (x signInState, err error) {
	sealed, err := base64.RawURLEncoding.DecodeString(state)
	if err != nil || b.open(signInPurpose, sealed, &x) != nil || x.By != by.ID || time.Now().After(x.Expires) {
		return signInState{}, errSignInExpired
	}
	return x, nil
}

// oauthAccount is an account with its credentials and OAuth client.
type oauthAccount struct {
	*desk.MailAccount
	secret  mailSecret
	version uint64 // version of secret
	client  oauth.Client
}

// loadOAuthAccount loads an OAuth account, after checking that by may manage it.
func (b *Bridge) loadOAuthAccount(ctx context.Context, by desk.Actor, id string) (a oauthAccount, err error) {
	_, err = desk.Read(ctx, b.store, by, func(r desk.Reader) (*desk.MailAccount, error) { return r.MailAccount(id) })
	if err == nil {
		a.MailAccount, a.secret, a.version, err = b.accounts.secret(ctx, id)
	}
	if err == nil && a.SignIn != desk.MailOAuth {
		err = &oauth.Error{Why: "this account doesn't need a sign-in; test it instead", Final: true}
	}
	if err == nil {
		a.client = b.oauthClient(*a.MailAccount, a.secret)
	}

	return a, err
}

// SignInURL starts an authorization code flow and returns the provider's authorization URL.
func (b *Bridge) SignInURL(ctx context.Context, by desk.Actor, id, redirect string) (string, error) {
	a, err := b.loadOAuthAccount(ctx, by, id)
	if err != nil {
		return "", err
	}

	verifier := oauth.NewVerifier()
	state, err := b.sealSignIn(signInState{
		Account:  id,
		Version:  a.Version,
		By:       by.ID,
		Verifier: verifier,
		Expires:  time.Now().Add(signInTTL),
	})
	if err != nil {
		return "", err
	}

	return a.client.SignInURL(redirect, state, verifier, cmp.Or(a.User, a.Address))
}

// FinishSignInFromURL completes a sign-in from the redirect URL that the admin copied from the browser.
func (b *Bridge) FinishSignInFromURL(ctx context.Context, by desk.Actor, address string) (id string, err error) {
	at, err := url.Parse(strings.TrimSpace(address))
	if err != nil || at.Query().Get("state") == "" {
		return "", &oauth.Error{Why: "that isn't the URL that the sign-in redirected to; it begins with " + desk.PastedRedirect + "/?", Final: true}
	}

	q := at.Query()
	if err := oauth.RedirectError(q); err != nil {
		return "", err
	}
	return b.FinishSignIn(ctx, by, desk.PastedRedirect, q.Get("state"), q.Get("code"))
}

// FinishSignIn exchanges an authorization code for tokens and returns the account ID.
func (b *Bridge) FinishSignIn(ctx context.Context, by desk.Actor, redirect, state, code string) (id string, err error) {
	flow, err := b.openSignIn(by, state)
	if err != nil {
		return "", err
	}
	return flow.Account, b.completeSignIn(ctx, by, flow, func(c oauth.Client) (oauth.Tokens, error) {
		return c.Exchange(ctx, redirect, code, flow.Verifier)
	})
}

// BeginDeviceFlow starts a device authorization flow.
func (b *Bridge) BeginDeviceFlow(ctx context.Context, by desk.Actor, id string) (desk.MailDeviceCode, error) {
	a, err := b.loadOAuthAccount(ctx, by, id)
	if err != nil {
		return desk.MailDeviceCode{}, err
	}

	d, err := a.client.StartDeviceFlow(ctx)
	if err != nil {
		return desk.MailDeviceCode{}, err
	}
	if d.Expires.IsZero() {
		d.Expires = time.Now().Add(signInTTL)
	}

	handle, err := b.sealSignIn(signInState{Account: id, Version: a.Version, By: by.ID, Code: d.Code, Expires: d.Expires})
	return desk.MailDeviceCode{URL: d.URL, Code: d.UserCode, Handle: handle, Every: d.Every, Expires: d.Expires}, err
}

// PollDeviceFlow polls a device flow once. It returns desk.ErrMailCodePending until the code is
// entered.
func (b *Bridge) PollDeviceFlow(ctx context.Context, by desk.Actor, handle string) (id string, err error) {
	flow, err := b.openSignIn(by, handle)
	if err != nil {
		return "", err
	}
	return flow.Account, b.completeSignIn(ctx, by, flow, func(c oauth.Client) (oauth.Tokens, error) {
		return c.DeviceTokens(ctx, flow.Code)
	})
}

// completeSignIn obtains tokens from get and stores them, unless the account changed during the
// flow.
func (b *Bridge) completeSignIn(
	ctx context.Context, by desk.Actor, flow signInState, get func(oauth.Client) (oauth.Tokens, error),
) error {
	var got oauth.Tokens
	for {
		a, err := b.loadOAuthAccount(ctx, by, flow.Account)
		if err != nil {
			return err
		}
		if a.Version != flow.Version {
			return errSignInExpired
		}

		if got == (oauth.Tokens{}) {
			got, err = get(a.client)
			if err != nil {
				return err
			}
		}

		a.secret.Tokens = got
		err = b.accounts.storeSecret(ctx, by, flow.Account, a.version, a.secret)
		if !errors.Is(err, &desk.Error{Code: desk.Conflict}) {
			return err
		}
	}
}
