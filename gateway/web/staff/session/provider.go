// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/web/staff/form"
)

// CallbackPath is the path of the OIDC redirect URI.
const CallbackPath = "/sign-in/provider/callback"

// providerCookie holds the oidcState during the round trip to the provider.
const (
	providerCookie       = "refdesk-provider"
	providerCookieMaxAge = 600
)

// selectAccountCookie makes the next OIDC sign-in ask for credentials. It is set after a
// sign-out or a denied sign-in, because the previous user may still be signed in at the provider.
const (
	selectAccountCookie = "refdesk-choose"
	selectAccountMaxAge = 30 * 24 * 60 * 60
)

// oidcState is the state of an OIDC flow in progress.
type oidcState struct {
	signon.Attempt
	Next   string `json:"Next"`
	Join   string `json:"Join"`   // local account to link; "" for a sign-in
	Choose bool   `json:"Choose"` // the provider was asked to prompt

	Invitation string `json:"Invitation"` // token of the invitation that the user is accepting

	Anew    bool   `json:"Anew"`    // the flow is a reauthentication
	Waiting string `json:"Waiting"` // sealed pendingForm to resume afterwards
}

// StartProviderSignIn handles GET /sign-in/provider and redirects to the provider's page.
func (s *Service) StartProviderSignIn(w http.ResponseWriter, r *http.Request, _ *Identity) error {
	state := oidcState{Next: LocalPath(r.URL.Query().Get("next")), Choose: s.cookie(r, selectAccountCookie) != ""}
	return s.redirectToProvider(w, r, state)
}

// AcceptInvitation redirects to the provider, to link the user's identity to the account of an
// invitation. The provider must prompt, because a colleague may still be signed in there.
func (s *Service) AcceptInvitation(w http.ResponseWriter, r *http.Request, token, next string) error {
	return s.redirectToProvider(w, r, oidcState{Next: next, Invitation: token, Choose: true})
}

// redirectToProvider starts an OIDC flow.
func (s *Service) redirectToProvider(w http.ResponseWriter, r *http.Request, state oidcState) error {
	provider := s.Provider()
	if provider == nil {
		return PageNotFound()
	}

	to, attempt, err := provider.Begin(r.Context(), state.Choose)
	if state.Anew {
		to += signon.ForceLogin
	}
	if err != nil {
		return s.providerFailed(w, r, provider, state, err)
	}

	state.Attempt = attempt
	raw, err := json.Marshal(state)
	if err != nil {
		return err
	}

	s.setCookie(w, r, providerCookie, base64.RawURLEncoding.EncodeToString(raw), providerCookieMaxAge)
	return Redirect(w, r, to)
}

// FinishProviderSignIn handles GET /sign-in/provider/callback, the OIDC redirect URI.
func (s *Service) FinishProviderSignIn(w http.ResponseWriter, r *http.Request, who *Identity) error {
	provider := s.Provider()
	if provider == nil {
		return PageNotFound()
	}

	state := s.takeOIDCState(w, r)
	q := r.URL.Query()
	switch {
	case state.State == "" || q.Get("state") != state.State:
		message := "That took too long, or began in another window. Please sign in again."
		return s.showOIDCError(w, r, oidcState{}, message)
	case q.Get("error") == "invalid_request" && state.Choose && state.Invitation == "":
		// The provider rejects the prompt parameter, so retry without it. After any other error, such
		// as an expired login form, that would sign the previous user in again.
		state.Choose = false
		return s.redirectToProvider(w, r, state)
	case q.Get("code") == "":
		// The error code of RFC 6749 §4.1.2.1. Its description is left out, since it may name the user.
		s.Log.WarnContext(r.Context(), "the OIDC provider refused a sign-in", "err", fmt.Sprintf("%.64s", q.Get("error")))
		message := "You didn’t sign in with your " + provider.Name() + ". Please try again."
		return s.showOIDCError(w, r, state, message)
	}

	person, err := provider.Finish(r.Context(), state.Attempt, q.Get("code"))
	if errors.Is(err, signon.ErrOtherDomain) {
		message := "That account isn’t one of this library’s. Please sign in with your " + provider.Name() + "."
		return s.denyAccess(w, r, state, message)
	}
	if err != nil {
		return s.providerFailed(w, r, provider, state, err)
	}

	if state.Anew {
		return s.finishReauth(w, r, who, state, person)
	}
	if state.Join != "" {
		return s.offerToLink(w, r, who, state, person)
	}
	return s.admitPerson(w, r, who, state, person)
}

// admitPerson starts a session for a user authenticated by the provider, if the sign-in rules allow
// it.
func (s *Service) admitPerson(
	w http.ResponseWriter, r *http.Request, who *Identity, state oidcState, person signon.Person,
) error {
	provider := s.Provider()
	if person.Withheld != nil {
		s.Log.WarnContext(r.Context(), "the provider sent no groups for this user; permissions unchanged", "err", person.Withheld)
	}

	ctx, cancel := context.WithTimeout(r.Context(), s.Config.CommitTimeout)
	defer cancel()

	claims := s.Rules().SignIn(provider.Issuer(), person)
	claims.Invitation = auth.HashToken(state.Invitation)
	name, err := s.identities().Admit(ctx, claims)
	// Best-effort: the report only feeds a list shown to admins.
	if err := signon.Report(r.Context(), s.Store, s.Config.Node, provider.Issuer(), name, person); err != nil {
		s.Log.DebugContext(r.Context(), "failed to record sign-in groups", "err", err)
	}

	if e := auth.AsRefusal(err); e != nil {
		s.Log.InfoContext(r.Context(), "OIDC user denied access", "err", e)
		s.Accounts.CountRefusal(claims.Account)
		if state.Invitation != "" {
			return s.denyAccess(w, r, state, linkRefusalText(e, provider.Name()))
		}
		return s.denyAccess(w, r, state, accessDeniedText(e, provider.Name(), person))
	}

	if state.Invitation != "" && Refusal(err, desk.Ended, desk.NotFound) != nil {
		return s.showOIDCError(w, r, state, "Nothing was linked.") // the invitation's page says why
	}
	if err != nil {
		return OrNoQuorum(err)
	}
	if err := s.closePreviousSession(r, who); err != nil {
		return err
	}

	s.setBrowserCookie(w, r, s.Accounts.RememberBrowser(s.browser(r), name))
	if s.cookie(r, selectAccountCookie) != "" {
		s.setCookie(w, r, selectAccountCookie, "", -1)
	}

	x := &desk.OpenWebSession{Account: name, Provider: true}
	if err := s.startSession(w, r, x); err != nil {
		return err
	}
	if person.Asked == signon.PromptedNow {
		s.recordReauth(w, r, &Identity{Session: x.Hash}, auth.RecentAuthSignIn)
	}
	if errors.Is(person.Withheld, signon.ErrTooManyGroups) && len(s.Rules().Roles) > 0 {
		s.FlashSuccess(w, r, "Your "+provider.Name()+" is in so many groups that it sends none, so your permissions are unchanged. Please tell an admin: "+signon.ManyGroupsRemedy)
	}

	return Redirect(w, r, state.Next)
}

func (s *Service) identities() auth.Identities {
	return auth.Identities{Store: s.Store, Node: s.Config.Node}
}

// takeOIDCState reads and deletes providerCookie. It returns the zero value if there is none.
func (s *Service) takeOIDCState(w http.ResponseWriter, r *http.Request) (state oidcState) {
	if json.Unmarshal(s.takeCookie(w, r, providerCookie), &state) != nil {
		return oidcState{}
	}
	state.Next = LocalPath(state.Next)
	return state
}

// accessDeniedText explains why a user authenticated by OIDC or LDAP was denied access.
func accessDeniedText(e *desk.Error, provider string, person signon.Person) string {
	switch {
	case errors.Is(e, auth.ErrLeftGroups):
		return "Your " + provider + " works, but none of its groups has access to this desk. Please ask an admin."
	case e.Code == desk.NotAllowed && e.Field == desk.FieldRole && errors.Is(person.Withheld, signon.ErrTooManyGroups):
		return "Your " + provider + " is in so many groups that it sends none, so the desk can’t see whether you work here. Please tell an admin: " + signon.ManyGroupsRemedy
	case e.Code == desk.NotAllowed && e.Field == desk.FieldRole:
		return "Your " + provider + " works, but it hasn’t been given access to this desk yet. Please ask an admin."
	case e.Code == desk.NotAllowed:
		return "Your account at this desk is disabled. Please ask an admin."
	case e.Code == desk.Exists:
		return "There is an account with your name or email address here already. If it is yours, ask an admin to link the two, or to send you an invitation. If you can sign in to it, you can also link them under Your account."
	}
	return "The desk can’t create an account from what your " + provider + " says. Please ask an admin."
}

// providerFailed logs a provider error and shows a generic message.
func (s *Service) providerFailed(
	w http.ResponseWriter, r *http.Request, provider *signon.OIDC, state oidcState, err error,
) error {
	if errors.Is(err, r.Context().Err()) {
		return err
	}
	s.Log.WarnContext(r.Context(), "OIDC sign-in failed", "err", err)
	message := "Signing in with your " + provider.Name() + " doesn’t work at the moment. Please try again in a few minutes, and tell an admin if it goes on."
	return s.showOIDCError(w, r, state, message)
}

// denyAccess is like showOIDCError, for a valid identity that has no access. It may belong to the
// computer's previous user, so the next attempt asks for credentials.
func (s *Service) denyAccess(w http.ResponseWriter, r *http.Request, state oidcState, text string) error {
	s.setCookie(w, r, selectAccountCookie, "1", selectAccountMaxAge)
	return s.showOIDCError(w, r, state, text)
}

// showOIDCError shows text on the sign-in page or, for invitations, linking and reauthentication,
// on the page where the flow started.
func (s *Service) showOIDCError(w http.ResponseWriter, r *http.Request, state oidcState, text string) error {
	if auth.HashToken(state.Invitation) != "" {
		return s.RedirectWithError(w, r, "/link/"+state.Invitation, text)
	}
	if state.Join != "" || state.Anew {
		return s.RedirectWithError(w, r, state.Next, text)
	}
	return s.showSignIn(w, r, signInData{Next: state.Next}, form.Invalid(text, "").Err())
}
