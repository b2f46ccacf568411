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

// signInTime is how long somebody may take to sign in at the provider.
const signInTime = 30 * time.Minute

// SetAccount makes a mail account or changes it, for somebody who may. If an account sends its secrets elsewhere than before, they have to be
// typed again, and the refusal names the field. Whoever has signed in there does so again, too.
func (b *Bridge) SetAccount(ctx context.Context, by desk.Actor, a desk.MailAccount, typed desk.MailSecrets) error {
	if a.Provider == desk.ProviderGoogle {
		typed.Password = strings.Join(strings.Fields(typed.Password), "") // Google shows app passwords in groups of four letters
		if a.SignIn == desk.MailApp && typed.Client != "" {
			key, err := oauth.ReadServiceAccount(typed.Client)
			if err != nil {
				return err
			}
			a.Client = key.ClientID
		}
	}
	x, moved, err := b.secretFor(ctx, a, typed)
	if err != nil {
		return err
	}
	if a.SignIn != desk.MailPassword {
		if err := b.clientOf(a, x).Check(); err != nil {
			return err
		}
	}
	c := &desk.SetMailAccount{Account: a}
	if typed != (desk.MailSecrets{}) || a.Version == 0 || moved {
		if c.Secret, err = b.seal(forSecret(a.ID), x); err != nil {
			return err
		}
	}
	if _, err := b.store.Do(ctx, desk.Request{Actor: by, Command: c}); err != nil {
		return err
	}
	return b.accounts.read(ctx)
}

// secretFor is what an account signs in with after a change. Moved says that it goes elsewhere than before.
func (b *Bridge) secretFor(ctx context.Context, a desk.MailAccount, typed desk.MailSecrets) (x mailSecret, moved bool, err error) {
	if a.Version != 0 {
		var was *desk.MailAccount
		was, x, _, err = b.accounts.secret(ctx, a.ID)
		if was == nil {
			return x, false, err
		}
		if err != nil {
			x = mailSecret{} // of another desk's key: it has to be typed anew
		}
		moved = a.SendsSecretElsewhere(was)
	}
	if moved {
		switch {
		case a.SignIn == desk.MailPassword && x.Password != "" && typed.Password == "":
			return x, true, &desk.Error{Code: desk.Invalid, Field: "password"}
		case a.SignIn == desk.MailPassword && x.IMAPPassword != "" && typed.IMAPPassword == "":
			return x, true, &desk.Error{Code: desk.Invalid, Field: "imap_password"}
		case a.SignIn != desk.MailPassword && x.Client != "" && typed.Client == "":
			return x, true, &desk.Error{Code: desk.Invalid, Field: "client_secret"}
		}
		x = mailSecret{}
	}
	x.Password, x.IMAPPassword = cmp.Or(typed.Password, x.Password), cmp.Or(typed.IMAPPassword, x.IMAPPassword)
	x.Client = cmp.Or(typed.Client, x.Client)
	return x, moved, nil
}

// signIn is a sign-in that has begun. It goes round sealed, so that it can be finished at any node.
type signIn struct {
	Account  string    `json:"account"`
	Version  uint64    `json:"edition"` // of the account: its provider may be another one since
	By       string    `json:"by"`      // who began it
	Verifier string    `json:"verifier,omitempty"`
	Code     string    `json:"code,omitempty"` // of a device
	Expires  time.Time `json:"expires"`
}

const forSignIn = "sign-in"

var errSignInOver = &oauth.Error{Why: "this sign-in is over or was begun by somebody else, or the account has changed since; begin it again", Final: true}

func (b *Bridge) sealSignIn(x signIn) (string, error) {
	sealed, err := b.seal(forSignIn, x)
	return base64.RawURLEncoding.EncodeToString(sealed), err
}

func (b *Bridge) openSignIn(by desk.Actor, state string) (x signIn, err error) {
	sealed, err := base64.RawURLEncoding.DecodeString(state)
	if err != nil || b.open(forSignIn, sealed, &x) != nil || x.By != by.ID || time.Now().After(x.Expires) {
		return signIn{}, errSignInOver
	}
	return x, nil
}

// toSignIn is an account that somebody signs in, and what it has.
type toSignIn struct {
	*desk.MailAccount
	has     mailSecret
	version uint64 // of that
	client  oauth.Client
}

// providerOf reads an account as somebody who may manage it.
func (b *Bridge) providerOf(ctx context.Context, by desk.Actor, id string) (a toSignIn, err error) {
	_, err = desk.Read(ctx, b.store, by, func(r desk.Reader) (*desk.MailAccount, error) { return r.MailAccount(id) })
	if err == nil {
		a.MailAccount, a.has, a.version, err = b.accounts.secret(ctx, id)
	}
	if err == nil && a.SignIn != desk.MailOAuth {
		err = &oauth.Error{Why: "nobody has to sign in to this account; test it instead", Final: true}
	}
	if err == nil {
		a.client = b.clientOf(*a.MailAccount, a.has)
	}
	return a, err
}

// SignInURL begins a sign-in on the provider's page, which leads back to redirect.
func (b *Bridge) SignInURL(ctx context.Context, by desk.Actor, id, redirect string) (string, error) {
	a, err := b.providerOf(ctx, by, id)
	if err != nil {
		return "", err
	}
	verifier := oauth.NewVerifier()
	state, err := b.sealSignIn(signIn{Account: id, Version: a.Version, By: by.ID, Verifier: verifier, Expires: time.Now().Add(signInTime)})
	if err != nil {
		return "", err
	}
	return a.client.SignInURL(redirect, state, verifier, cmp.Or(a.User, a.Address))
}

// FinishPasted finishes a sign-in with the address at which somebody's browser has ended up.
func (b *Bridge) FinishPasted(ctx context.Context, by desk.Actor, address string) (id string, err error) {
	at, err := url.Parse(strings.TrimSpace(address))
	if err != nil || at.Query().Get("state") == "" {
		return "", &oauth.Error{Why: "that isn't the address to which the sign-in has led; it begins with " + desk.PastedRedirect + "/?", Final: true}
	}
	q := at.Query()
	if err := oauth.RedirectError(q); err != nil {
		return "", err
	}
	return b.FinishSignIn(ctx, by, desk.PastedRedirect, q.Get("state"), q.Get("code"))
}

// FinishSignIn takes what the provider's page has sent back, and returns the account.
func (b *Bridge) FinishSignIn(ctx context.Context, by desk.Actor, redirect, state, code string) (id string, err error) {
	begun, err := b.openSignIn(by, state)
	if err != nil {
		return "", err
	}
	return begun.Account, b.signedIn(ctx, by, begun, func(c oauth.Client) (oauth.Tokens, error) {
		return c.Exchange(ctx, redirect, code, begun.Verifier)
	})
}

// BeginDevice begins a sign-in by a code.
func (b *Bridge) BeginDevice(ctx context.Context, by desk.Actor, id string) (desk.MailCode, error) {
	a, err := b.providerOf(ctx, by, id)
	if err != nil {
		return desk.MailCode{}, err
	}
	d, err := a.client.Device(ctx)
	if err != nil {
		return desk.MailCode{}, err
	}
	if d.Expires.IsZero() {
		d.Expires = time.Now().Add(signInTime)
	}
	handle, err := b.sealSignIn(signIn{Account: id, Version: a.Version, By: by.ID, Code: d.Code, Expires: d.Expires})
	return desk.MailCode{URL: d.URL, Code: d.UserCode, Handle: handle, Every: d.Every, Expires: d.Expires}, err
}

// FinishDevice looks once whether the code has been typed; desk.ErrMailCodePending if not yet.
func (b *Bridge) FinishDevice(ctx context.Context, by desk.Actor, handle string) (id string, err error) {
	begun, err := b.openSignIn(by, handle)
	if err != nil {
		return "", err
	}
	return begun.Account, b.signedIn(ctx, by, begun, func(c oauth.Client) (oauth.Tokens, error) { return c.DeviceTokens(ctx, begun.Code) })
}

// signedIn keeps new tokens. They take the place of any, if the account is still what somebody has signed in to.
func (b *Bridge) signedIn(ctx context.Context, by desk.Actor, begun signIn, get func(oauth.Client) (oauth.Tokens, error)) error {
	var got oauth.Tokens
	for {
		a, err := b.providerOf(ctx, by, begun.Account)
		if err != nil {
			return err
		}
		if a.Version != begun.Version {
			return errSignInOver
		}
		if got == (oauth.Tokens{}) {
			if got, err = get(a.client); err != nil {
				return err
			}
		}
		a.has.Tokens = got
		if err = b.accounts.keepSecret(ctx, by, begun.Account, a.version, a.has); !errors.Is(err, &desk.Error{Code: desk.Conflict}) {
			return err
		}
	}
}
