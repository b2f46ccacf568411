// SPDX-License-Identifier: Apache-2.0

package session

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/web/staff/form"
)

// ReauthPath starts reauthentication at the OIDC provider.
const ReauthPath = "/confirm/provider"

// reauthCookie records a recent reauthentication (auth.RecentAuth), sealed to the web session.
const reauthCookie = "refdesk-proof"

// ReauthForm is the data for the "proof" template, which asks the user to reauthenticate.
type ReauthForm struct {
	auth.ReauthRequirement
	Field    string // name of the password field; "" if the account has no password
	Own      bool   // the password is local rather than LDAP
	Two      bool   // two consecutive TOTP codes are required
	Provider string // name of the OIDC provider, if the account is linked to it
	Link     string // URL for reauthenticating at the provider
}

// ReauthForm returns the credentials that the user must supply for change c. field is the name of
// the password field.
func (s *Service) ReauthForm(r *http.Request, who *Identity, c auth.SensitiveChange, field string) (f ReauthForm, err error) {
	factor, wanted, err := s.Accounts.RequiredCodes(r.Context(), secondFactors{s}, who.Account, s.browser(r))
	if err != nil {
		return f, err
	}

	shown := s.recentReauth(r, who)
	// A recent sign-in counts, except through OIDC, where the provider may not have prompted.
	if !who.Provider && s.Now().Sub(who.Since) <= auth.ReauthTTL {
		shown = cmp.Or(shown, auth.RecentAuthSignIn)
	}

	f.ReauthRequirement = auth.ReauthFor(c, shown, factor != nil)
	f.Two = wanted == desk.TwoCodes
	f.Link = ReauthPath + "?next=" + url.QueryEscape(currentPage(r))
	err = s.View(r.Context(), s.Node(), func(rd desk.Reader) error {
		f.Own = hasLocalPassword(rd, who.Account)
		if f.Own || s.IdentityInDirectory(rd, who.Account) != nil {
			f.Field = field
		}
		if s.IdentityAtProvider(rd, who.Account) != nil {
			f.Provider = s.Provider().Name()
		}
		return nil
	})

	return f, err
}

// currentPage returns the requested path or, for a POST, the path of the page with the form.
func currentPage(r *http.Request) string {
	if from, err := url.Parse(r.Referer()); err == nil && r.Method == http.MethodPost {
		return LocalPath(from.RequestURI())
	}
	return LocalPath(r.URL.RequestURI())
}

// VerifyReauth verifies that the form has the credentials required for change c. Missing or wrong
// credentials yield a form.ValidationError.
func (s *Service) VerifyReauth(w http.ResponseWriter, r *http.Request, who *Identity, c auth.SensitiveChange, field string) error {
	password := r.PostFormValue(field)
	codes := auth.EnteredCodes{Code: r.PostFormValue("present"), Next: r.PostFormValue("present2")}
	for _, secret := range []string{field, "present", "present2"} {
		r.PostForm.Del(secret) // never echo credentials in a page
	}

	f, err := s.ReauthForm(r, who, c, field)
	switch {
	case err != nil:
		return err
	case f.SignIn && password == "":
		return form.Invalid("Please confirm that it’s you. Nothing was changed.", field).Err()
	case f.Code && codes.Code == "":
		return form.Invalid("Please type a code from your app, too. Nothing was changed.", "present").Err()
	}

	if f.SignIn {
		wrong := form.Invalid("That isn’t your password. Nothing was changed.", field)
		name, _, err := s.checkPassword(r, who.Account, password)
		if err != nil {
			return s.authError(w, r, err, wrong)
		}
		if name != who.Account { // in the directory, this username belongs to another user
			return wrong.Err()
		}
	}

	if f.Code {
		attempt := auth.WebAttempt{From: s.Server.Address(r), Browser: s.browser(r)}
		if err := s.Accounts.TwoFactor(r.Context(), secondFactors{s}, who.Account, codes, attempt, s.Config.Now()); err != nil {
			return s.authError(w, r, err, form.Invalid("That code isn’t right, or it was used before. Please try the next one that your app shows.", "present"))
		}
	}

	// Only fresh credentials renew the cookie. Making further changes does not.
	if f.SignIn || f.Code || s.recentReauth(r, who) == auth.RecentAuthAtProvider {
		s.recordReauth(w, r, who, auth.RecentAuthSignIn)
	}
	return nil
}

// recentReauth returns the reauthentication recorded in the proof cookie, if it is still valid.
func (s *Service) recentReauth(r *http.Request, who *Identity) auth.RecentAuth {
	return auth.RecentAuth(s.Open(who, reauthCookie, s.cookie(r, reauthCookie)))
}

// recordReauth records a successful reauthentication in the proof cookie.
func (s *Service) recordReauth(w http.ResponseWriter, r *http.Request, who *Identity, shown auth.RecentAuth) {
	sealed := s.Seal(who, reauthCookie, string(shown), auth.ReauthTTL)
	s.setCookie(w, r, reauthCookie, sealed, int(auth.ReauthTTL/time.Second))
}

// Seal encrypts text for a form or cookie. The result is bound to purpose and to the web session,
// and expires after ttl.
func (s *Service) Seal(who *Identity, purpose, text string, ttl time.Duration) string {
	return s.Accounts.Seal(purpose+" in "+who.Session, text, s.Config.Now().Add(ttl))
}

// Open decrypts the result of Seal. It returns "" if the value is invalid, has expired, or was
// sealed for another purpose or session.
func (s *Service) Open(who *Identity, purpose, sealed string) string {
	return s.Accounts.Open(purpose+" in "+who.Session, sealed, s.Config.Now())
}

// pendingForm is a submitted form that is deferred until the user reauthenticates.
type pendingForm struct {
	Action string     `json:"Action"`
	Back   string     `json:"Back"`
	Values url.Values `json:"Values"`
}

// confirmData is the template data for the reauthentication page.
type confirmData struct {
	form.ValidationError
	pendingForm
	Sealed string // the pendingForm
}

// maxPendingFormBytes is the size of the largest sealed form that fits in providerCookie.
const maxPendingFormBytes = 2200

// RequireReauth is like ParsedForm, for forms that grant access (auth.ChangeGrantsAccess). If the user must
// reauthenticate, it prompts for credentials and then replays the form.
func (s *Service) RequireReauth(h Handler) Handler {
	return ParsedForm(func(w http.ResponseWriter, r *http.Request, who *Identity) error {
		pending := pendingForm{r.URL.Path, currentPage(r), r.PostForm}
		prompted := r.PostForm.Has("waiting") || r.PostForm.Has("confirm")
		if sealed := r.PostFormValue("waiting"); sealed != "" {
			pending = s.openPendingForm(who, sealed)
			if pending.Action != r.URL.Path {
				return s.RedirectWithError(w, r, "/", "That took too long. Nothing was changed; please start again.")
			}
		}

		err := s.VerifyReauth(w, r, who, auth.ChangeGrantsAccess, "confirm")
		if err == nil {
			r.PostForm = pending.Values
			return h(w, r, who)
		}
		if !prompted {
			err = new(form.ValidationError).CaptureError(err) // show no validation error on the first prompt
		}

		return s.showConfirm(w, r, who, pending, Page{Status: http.StatusForbidden, Err: err})
	})
}

// openPendingForm decrypts a sealed form. It returns the zero value if the form is invalid or
// expired.
func (s *Service) openPendingForm(who *Identity, sealed string) (f pendingForm) {
	_ = json.Unmarshal([]byte(s.Open(who, "waiting", sealed)), &f)
	return f
}

func (s *Service) showConfirm(w http.ResponseWriter, r *http.Request, who *Identity, f pendingForm, page Page) error {
	raw, errForm := json.Marshal(f)
	sealed := s.Seal(who, "waiting", string(raw), auth.ReauthTTL)
	reauth, errReauth := s.ReauthForm(r, who, auth.ChangeGrantsAccess, "confirm")
	if err := errors.Join(errForm, errReauth); err != nil {
		return err
	}

	reauth.Link = ReauthPath + "?next=" + url.QueryEscape(f.Back)
	if len(sealed) <= maxPendingFormBytes {
		reauth.Link += "&waiting=" + sealed
	}
	if r.Method == http.MethodGet { // the user has just reauthenticated at the provider
		reauth.ReauthRequirement = auth.ReauthRequirement{}
	}

	page.Title = "Confirm that it’s you"
	page.Reauth = reauth
	page.Data = &confirmData{pendingForm: f, Sealed: sealed}
	return s.Render(w, r, who, "confirm", page)
}

// StartReauth handles GET /confirm/provider.
func (s *Service) StartReauth(w http.ResponseWriter, r *http.Request, _ *Identity) error {
	return s.redirectToProvider(w, r, oidcState{
		Next:    LocalPath(r.URL.Query().Get("next")),
		Anew:    true,
		Waiting: r.URL.Query().Get("waiting"),
	})
}

// finishReauth completes a reauthentication at the provider and resumes the pending change.
func (s *Service) finishReauth(
	w http.ResponseWriter, r *http.Request, who *Identity, state oidcState, person signon.Person,
) error {
	if who == nil {
		message := "You were signed out of this desk in the meantime. Please sign in again."
		return s.showOIDCError(w, r, oidcState{Next: state.Next}, message)
	}

	identity, err := desk.Get(r.Context(), s, who.Actor, func(rd desk.Reader) *desk.Identity {
		return s.IdentityAtProvider(rd, who.Account)
	})
	switch name := s.Provider().Name(); {
	case err != nil:
		return err
	case identity == nil || identity.Subject != person.Subject:
		message := "Nothing was changed: that " + name + " isn’t linked to your account."
		return s.RedirectWithError(w, r, state.Next, message)
	case person.Asked == signon.PromptedEarlier:
		message := "Nothing was changed: you weren’t asked to sign in. Please sign out of your " + name + ", and try again."
		return s.RedirectWithError(w, r, state.Next, message)
	}

	s.recordReauth(w, r, who, auth.RecentAuthAtProvider)
	if f := s.openPendingForm(who, state.Waiting); f.Action != "" {
		return s.showConfirm(w, r, who, f, Page{})
	}
	return s.RedirectWithSuccess(w, r, state.Next, "Identity confirmed. You can make your change now.")
}

// IdentityAtProvider returns the OIDC identity linked to an account, or nil.
func (s *Service) IdentityAtProvider(rd desk.Reader, account string) *desk.Identity {
	provider := s.Provider()
	if provider == nil {
		return nil
	}
	return identityAt(rd, provider.Issuer(), account)
}
