// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/signon"
	"refdesk/gateway/web/staff/form"
)

// CallbackPath is the path that a provider sends people back to.
const CallbackPath = "/sign-in/provider/callback"

// providerCookie keeps the state of a sign-in while its person is at the provider.
const (
	providerCookie  = "refdesk-provider"
	providerSeconds = 600
)

// chooseCookie says that somebody has signed out of this browser or wasn't let in, so the next person may be another. The provider may not
// know yet: there the previous one is still signed in.
const (
	chooseCookie  = "refdesk-choose"
	chooseSeconds = 30 * 24 * 60 * 60
)

// providerSignIn is the content of that cookie.
type providerSignIn struct {
	signon.Attempt
	Next   string
	Join   string // the account that wants to be joined with the one at the provider; "" = this is a sign-in
	Choose bool   // the provider was asked to let people choose an account

	Anew    bool   // somebody who is signed in confirms that it is them
	Waiting string // the sealed form that waits for that
}

// StartProviderSignIn handles GET /sign-in/provider and redirects to the provider's page.
func (s *Service) StartProviderSignIn(w http.ResponseWriter, r *http.Request, _ *Identity) error {
	return s.goToProvider(w, r, providerSignIn{Next: OwnPath(r.URL.Query().Get("next")), Choose: s.cookie(r, chooseCookie) != ""})
}

// goToProvider redirects to the provider's page for a new attempt.
func (s *Service) goToProvider(w http.ResponseWriter, r *http.Request, a providerSignIn) error {
	provider := s.Provider()
	if provider == nil {
		return PageNotFound()
	}
	to, attempt, err := provider.Begin(r.Context(), a.Choose)
	if a.Anew {
		to += signon.Anew
	}
	if err != nil {
		return s.providerFailed(w, r, provider, a, err)
	}
	a.Attempt = attempt
	raw, err := json.Marshal(a)
	if err != nil {
		return err
	}
	s.setCookie(w, r, providerCookie, base64.RawURLEncoding.EncodeToString(raw), providerSeconds)
	return Redirect(w, r, to)
}

// FinishProviderSignIn handles GET /sign-in/provider/callback, to which the provider sends people back.
func (s *Service) FinishProviderSignIn(w http.ResponseWriter, r *http.Request, who *Identity) error {
	provider := s.Provider()
	if provider == nil {
		return PageNotFound()
	}
	a := s.takeProviderSignIn(w, r)
	q := r.URL.Query()
	switch {
	case a.State == "" || q.Get("state") != a.State:
		return s.notSignedIn(w, r, providerSignIn{}, "That took too long, or began in another window. Please sign in again.")
	case q.Get("code") == "" && a.Choose && q.Get("error") != "access_denied": // this provider can't let people choose
		a.Choose = false
		return s.goToProvider(w, r, a)
	case q.Get("code") == "":
		return s.notSignedIn(w, r, a, "You didn’t sign in with your "+provider.Name()+". Please try again, or use an account of this desk.")
	}
	person, err := provider.Finish(r.Context(), a.Attempt, q.Get("code"))
	if errors.Is(err, signon.ErrOtherDomain) {
		return s.notLetIn(w, r, a, "That account isn’t one of this library’s. Please sign in with your "+provider.Name()+".")
	}
	if err != nil {
		return s.providerFailed(w, r, provider, a, err)
	}
	if a.Anew {
		return s.finishProof(w, r, who, a, person)
	}
	if a.Join != "" {
		return s.offerToJoin(w, r, who, a, person)
	}
	return s.admitPerson(w, r, who, a.Next, person)
}

// admitPerson signs in somebody who has signed in at the provider, if they may work here.
func (s *Service) admitPerson(w http.ResponseWriter, r *http.Request, who *Identity, next string, person signon.Person) error {
	provider, a := s.Provider(), providerSignIn{Next: next}
	if person.Withheld != nil {
		s.Log.WarnContext(r.Context(), "somebody signs in whose groups the provider didn't give; their rights stay as they are", "err", person.Withheld)
	}
	ctx, cancel := context.WithTimeout(r.Context(), s.Config.CommitWithin)
	defer cancel()
	name, err := s.identities().Admit(ctx, s.Rules().SignIn(provider.Issuer(), person))
	if err := signon.Report(r.Context(), s.Store, s.Config.Node, provider.Issuer(), name, person); err != nil { // only a list for admins is poorer
		s.Log.DebugContext(r.Context(), "groups of a sign-in not recorded", "err", err)
	}
	if e := account.Refused(err); e != nil {
		s.Log.InfoContext(r.Context(), "somebody of the provider isn't let in", "err", e)
		s.Accounts.CountRefusal(s.Rules().SignIn(provider.Issuer(), person).Account)
		return s.notLetIn(w, r, a, strangerText(e, provider.Name(), person))
	}
	if err != nil {
		return OrNoQuorum(err)
	}
	if err := s.closeEarlier(r, who); err != nil {
		return err
	}
	s.keepBrowser(w, r, s.Accounts.RememberBrowser(s.browser(r), name))
	if s.cookie(r, chooseCookie) != "" {
		s.setCookie(w, r, chooseCookie, "", -1)
	}
	x := &desk.OpenWebSession{Account: name, Provider: true}
	if err := s.startSession(w, r, x); err != nil {
		return err
	}
	if person.Asked == signon.AskedNow {
		s.noteShown(w, r, &Identity{Session: x.Hash}, account.ShownSignIn)
	}
	if errors.Is(person.Withheld, signon.ErrTooManyGroups) && len(s.Rules().Roles) > 0 {
		s.Say(w, r, "Your "+provider.Name()+" is in so many groups that it sends none, so your rights here stay as they were. Please tell an admin of the desk: "+signon.ManyGroupsRemedy)
	}
	return Redirect(w, r, next)
}

func (s *Service) identities() account.Identities {
	return account.Identities{Store: s.Store, Node: s.Config.Node}
}

// takeProviderSignIn returns the sign-in that the browser has kept, and deletes its cookie. It is empty if there is none.
func (s *Service) takeProviderSignIn(w http.ResponseWriter, r *http.Request) (a providerSignIn) {
	if json.Unmarshal(s.takeCookie(w, r, providerCookie), &a) != nil {
		return providerSignIn{}
	}
	a.Next = OwnPath(a.Next)
	return a
}

// strangerText tells somebody whom the provider or the directory knows why the desk doesn't let them in.
func strangerText(e *desk.Error, provider string, person signon.Person) string {
	switch {
	case errors.Is(e, account.ErrLeftGroups):
		return "Your " + provider + " works, but it is in no group that may work at this desk. Please ask an admin of the desk."
	case e.Code == desk.NotAllowed && e.Field == "role" && errors.Is(person.Withheld, signon.ErrTooManyGroups):
		return "Your " + provider + " is in so many groups that it sends none, so the desk can’t see whether you work here. Please tell an admin of the desk: " + signon.ManyGroupsRemedy
	case e.Code == desk.NotAllowed && e.Field == "role":
		return "Your " + provider + " works, but nobody has let it into this desk yet. Please ask an admin of the desk."
	case e.Code == desk.NotAllowed:
		return "Your account at this desk is disabled. Please ask an admin of the desk."
	case e.Code == desk.Exists:
		return "There is an account with your name here already. If it is yours, sign in with its password, and join the two under Your account. If not, please ask an admin of the desk."
	}
	return "The desk can’t make an account from what your " + provider + " says. Please ask an admin of the desk."
}

// providerFailed says that the provider has failed; the reason is in the log.
func (s *Service) providerFailed(w http.ResponseWriter, r *http.Request, provider *signon.OIDC, a providerSignIn, err error) error {
	if errors.Is(err, r.Context().Err()) {
		return err
	}
	s.Log.WarnContext(r.Context(), "sign-in at the provider failed", "err", err)
	return s.notSignedIn(w, r, a, "Signing in with your "+provider.Name()+" doesn’t work at the moment. Please try again in a few minutes, or use an account of this desk.")
}

// notLetIn is notSignedIn for somebody whom the provider knows. Perhaps it is the account of whoever used this computer before, so the
// provider is asked to let people choose next time.
func (s *Service) notLetIn(w http.ResponseWriter, r *http.Request, a providerSignIn, text string) error {
	s.setCookie(w, r, chooseCookie, "1", chooseSeconds)
	return s.notSignedIn(w, r, a, text)
}

// notSignedIn says on the sign-in page why nobody was signed in. People who are signed in already read it where they began.
func (s *Service) notSignedIn(w http.ResponseWriter, r *http.Request, a providerSignIn, text string) error {
	if a.Join != "" || a.Anew {
		return s.NotDone(w, r, a.Next, text)
	}
	return s.showSignIn(w, r, signInData{Next: a.Next}, form.Wrong(text, "").Err())
}
