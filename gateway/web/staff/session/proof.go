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
	"refdesk/gateway/account"
	"refdesk/gateway/signon"
	"refdesk/gateway/web/staff/form"
)

// ProofPath is the path that sends people to the provider to sign in anew.
const ProofPath = "/confirm/provider"

// proofCookie holds what was lately shown in this browser (account.Shown), sealed for its web session.
const proofCookie = "refdesk-proof"

// ProofForm is what the template "proof" asks for.
type ProofForm struct {
	account.Proof
	Field    string // of the password; "" = no password opens the account
	Own      bool   // it is the desk's, not a directory's
	Two      bool   // two codes are wanted
	Provider string // name of the provider, if an account there opens this one
	Link     string // to sign in anew there
}

// ProofForm returns what the form for a change has to ask of somebody. field names its password.
func (s *Service) ProofForm(r *http.Request, who *Identity, c account.Change, field string) (f ProofForm, err error) {
	factor, wanted, err := s.Accounts.CodesWanted(r.Context(), secondFactors{s}, who.Account, s.browser(r))
	if err != nil {
		return f, err
	}
	shown := s.shown(r, who)
	if !who.Provider && s.Now().Sub(who.Since) <= account.ProofLife { // providers let people through without asking
		shown = cmp.Or(shown, account.ShownSignIn)
	}
	f.Proof, f.Two = account.ProofFor(c, shown, factor != nil), wanted == desk.TwoCodes
	f.Link = ProofPath + "?next=" + url.QueryEscape(pageOf(r))
	err = s.View(r.Context(), s.Node(), func(rd desk.Reader) error {
		password, err := Optional(rd.WebPassword(who.Account))
		if f.Own = password != nil; f.Own || s.IdentityInDirectory(rd, who.Account) != nil {
			f.Field = field
		}
		if s.IdentityAtProvider(rd, who.Account) != nil {
			f.Provider = s.Provider().Name()
		}
		return err
	})
	return f, err
}

// pageOf returns the page that a request shows, or whose form it sends.
func pageOf(r *http.Request) string {
	if from, err := url.Parse(r.Referer()); err == nil && r.Method == http.MethodPost {
		return OwnPath(from.RequestURI())
	}
	return OwnPath(r.URL.RequestURI())
}

// Prove checks that a form has the proof for a change. What is missing or wrong is a form.Mistake.
func (s *Service) Prove(w http.ResponseWriter, r *http.Request, who *Identity, c account.Change, field string) error {
	password, codes := r.PostFormValue(field), account.Codes{Code: r.PostFormValue("present"), Next: r.PostFormValue("present2")}
	for _, secret := range []string{field, "present", "present2"} {
		r.PostForm.Del(secret) // no page shows them again
	}
	f, err := s.ProofForm(r, who, c, field)
	switch {
	case err != nil:
		return err
	case f.SignIn && password == "":
		return form.Wrong("Please confirm that it’s you. Nothing was changed.", field).Err()
	case f.Code && codes.Code == "":
		return form.Wrong("Please type a code from your app, too. Nothing was changed.", "present").Err()
	}
	if f.SignIn {
		wrong := form.Wrong("That isn’t your password. Nothing was changed.", field)
		if name, _, err := s.checkPassword(r, who.Account, password); err != nil {
			return s.refused(w, r, err, wrong)
		} else if name != who.Account { // somebody else has this name in the directory
			return wrong.Err()
		}
	}
	if f.Code {
		try := account.WebAttempt{From: s.Frame.Address(r), Browser: s.browser(r)}
		if err := s.Accounts.SecondStep(r.Context(), secondFactors{s}, who.Account, codes, try, s.Config.Now()); err != nil {
			return s.refused(w, r, err, form.Wrong("That code isn’t right, or it was used before. Please try the next one that your app shows.", "present"))
		}
	}
	if f.SignIn || f.Code || s.shown(r, who) == account.ShownAtProvider { // making changes doesn't keep a proof alive
		s.noteShown(w, r, who, account.ShownSignIn)
	}
	return nil
}

// shown returns what somebody has lately shown in their browser.
func (s *Service) shown(r *http.Request, who *Identity) account.Shown {
	return account.Shown(s.Open(who, proofCookie, s.cookie(r, proofCookie)))
}

// noteShown has the browser remember what somebody has just shown.
func (s *Service) noteShown(w http.ResponseWriter, r *http.Request, who *Identity, shown account.Shown) {
	s.setCookie(w, r, proofCookie, s.Seal(who, proofCookie, string(shown), account.ProofLife), int(account.ProofLife/time.Second))
}

// Seal encrypts what a form or a cookie carries. It opens for the same purpose in the same web session, for a while.
func (s *Service) Seal(who *Identity, purpose, text string, life time.Duration) string {
	return s.Accounts.Seal(purpose+" in "+who.Session, text, s.Config.Now().Add(life))
}

// Open returns what Seal has encrypted, or "" if it has expired or is from elsewhere.
func (s *Service) Open(who *Identity, purpose, sealed string) string {
	return s.Accounts.Open(purpose+" in "+who.Session, sealed, s.Config.Now())
}

// waitingForm is a form that waits until somebody has confirmed that it is them.
type waitingForm struct {
	Action, Back string
	Values       url.Values
}

// confirmData is the data of the page that asks for that.
type confirmData struct {
	form.Mistake
	waitingForm
	Sealed string // the waitingForm
}

// maxWaiting is the length of the longest sealed form that fits into the cookie of a sign-in at the provider.
const maxWaiting = 2200

// Proved is ParsedForm for forms that give account.NewAccess. If proof is missing, a page asks for it and then sends the form again.
func (s *Service) Proved(h Handler) Handler {
	return ParsedForm(func(w http.ResponseWriter, r *http.Request, who *Identity) error {
		waiting, asked := waitingForm{r.URL.Path, pageOf(r), r.PostForm}, r.PostForm.Has("waiting") || r.PostForm.Has("confirm")
		if sealed := r.PostFormValue("waiting"); sealed != "" {
			if waiting = s.openWaiting(who, sealed); waiting.Action != r.URL.Path {
				return s.NotDone(w, r, "/", "That took too long. Nothing was changed; please start again.")
			}
		}
		err := s.Prove(w, r, who, account.NewAccess, "confirm")
		if err == nil {
			r.PostForm = waiting.Values
			return h(w, r, who)
		}
		if !asked {
			err = new(form.Mistake).Take(err) // nobody has made one yet
		}
		return s.showConfirm(w, r, who, waiting, Page{Status: http.StatusForbidden, Err: err})
	})
}

// openWaiting returns a sealed form. It is empty if it has expired.
func (s *Service) openWaiting(who *Identity, sealed string) (f waitingForm) {
	_ = json.Unmarshal([]byte(s.Open(who, "waiting", sealed)), &f)
	return f
}

func (s *Service) showConfirm(w http.ResponseWriter, r *http.Request, who *Identity, f waitingForm, page Page) error {
	raw, errForm := json.Marshal(f)
	sealed := s.Seal(who, "waiting", string(raw), account.ProofLife)
	proof, errProof := s.ProofForm(r, who, account.NewAccess, "confirm")
	if err := errors.Join(errForm, errProof); err != nil {
		return err
	}
	if proof.Link = ProofPath + "?next=" + url.QueryEscape(f.Back); len(sealed) <= maxWaiting {
		proof.Link += "&waiting=" + sealed
	}
	if r.Method == http.MethodGet { // they are back from the provider
		proof.Proof = account.Proof{}
	}
	page.Title, page.Proof, page.Data = "Confirm that it’s you", proof, &confirmData{waitingForm: f, Sealed: sealed}
	return s.Render(w, r, who, "confirm", page)
}

// StartProof handles GET /confirm/provider.
func (s *Service) StartProof(w http.ResponseWriter, r *http.Request, _ *Identity) error {
	return s.goToProvider(w, r, providerSignIn{Next: OwnPath(r.URL.Query().Get("next")), Anew: true, Waiting: r.URL.Query().Get("waiting")})
}

// finishProof takes somebody back to their change after they have signed in anew at the provider.
func (s *Service) finishProof(w http.ResponseWriter, r *http.Request, who *Identity, a providerSignIn, person signon.Person) error {
	if who == nil {
		return s.notSignedIn(w, r, providerSignIn{Next: a.Next}, "You were signed out of this desk in the meantime. Please sign in again.")
	}
	at, err := desk.Get(r.Context(), s, who.Actor, func(rd desk.Reader) *desk.Identity { return s.IdentityAtProvider(rd, who.Account) })
	switch name := s.Provider().Name(); {
	case err != nil:
		return err
	case at == nil || at.Subject != person.Subject:
		return s.NotDone(w, r, a.Next, "Nothing was changed: that "+name+" isn’t the one that opens your account here.")
	case person.Asked == signon.AskedEarlier:
		return s.NotDone(w, r, a.Next, "Nothing was changed: you weren’t asked to sign in. Please sign out of your "+name+", and try again.")
	}
	s.noteShown(w, r, who, account.ShownAtProvider)
	if f := s.openWaiting(who, a.Waiting); f.Action != "" {
		return s.showConfirm(w, r, who, f, Page{})
	}
	return s.Done(w, r, a.Next, "Thank you, it’s you. You can make your change now.")
}

// IdentityAtProvider returns the identity at the provider that opens an account, or nil.
func (s *Service) IdentityAtProvider(rd desk.Reader, account string) *desk.Identity {
	provider := s.Provider()
	if provider == nil {
		return nil
	}
	return identityAt(rd, provider.Issuer(), account)
}
