// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/web/staff/form"
)

// TwoFactorPath is the page for setting up two-factor authentication.
const TwoFactorPath = "/second-step"

// codeData is the template data for the two-factor prompt.
type codeData struct {
	form.ValidationError
	Pass string // proof of the first factor, from auth.Service.NewTwoFactorToken
	Next string
	Two  bool // two consecutive TOTP codes are required
}

// ContinueSignIn signs in a user who has passed the first factor by method, such as desk.ByLink. If the
// account has two-factor authentication, it prompts for the code first.
func (s *Service) ContinueSignIn(w http.ResponseWriter, r *http.Request, name, method, next string) error {
	f, _, err := s.Accounts.RequiredCodes(r.Context(), secondFactors{s}, name, s.browser(r))
	if err != nil {
		return err
	}
	if f != nil {
		pass := s.Accounts.NewTwoFactorToken(name+"/"+method, s.Config.Now())
		return s.showCode(w, r, name, codeData{Pass: pass, Next: next}, nil)
	}

	s.setBrowserCookie(w, r, s.Accounts.RememberBrowser(s.browser(r), name))
	return s.signInAndRedirect(w, r, name, method, next)
}

// signInAndRedirect starts a web session and redirects to next.
func (s *Service) signInAndRedirect(w http.ResponseWriter, r *http.Request, name, method, next string) error {
	if err := s.startSession(w, r, &desk.OpenWebSession{Account: name, Method: method}); err != nil {
		return err
	}
	return Redirect(w, r, next)
}

func (s *Service) showCode(w http.ResponseWriter, r *http.Request, name string, data codeData, formErr error) error {
	_, wanted, err := s.Accounts.RequiredCodes(r.Context(), secondFactors{s}, name, s.browser(r))
	if err != nil {
		return err
	}
	data.Two = wanted == desk.TwoCodes
	return s.Render(w, r, nil, "sign_in_code", Page{Title: "Sign in", Data: &data, Err: formErr})
}

// SignInCode handles POST /sign-in/code.
func (s *Service) SignInCode(w http.ResponseWriter, r *http.Request, _ *Identity) error {
	data := codeData{Pass: r.PostFormValue("pass"), Next: LocalPath(r.PostFormValue("next"))}
	name, method, _ := strings.Cut(s.Accounts.CheckTwoFactorToken(data.Pass, s.Config.Now()), "/")
	if name == "" {
		formErr := form.Invalid("That took too long. Please sign in again.", "").Err()
		return s.showSignIn(w, r, signInData{Next: data.Next}, formErr)
	}

	codes := auth.EnteredCodes{Code: r.PostFormValue("code"), Next: r.PostFormValue("code2")}
	attempt := auth.WebAttempt{From: s.Server.Address(r), Browser: s.browser(r)}
	if err := s.Accounts.TwoFactor(r.Context(), secondFactors{s}, name, codes, attempt, s.Config.Now()); err != nil {
		wrong := form.Invalid("That code isn’t right, or it was used before. Please try the next one that your app shows.", "code")
		if codes.Next != "" {
			wrong = form.Invalid("These two codes aren’t consecutive, or they were used before. Please start again with the code that your app shows now.", "code")
		}
		return s.showCode(w, r, name, data, s.authError(w, r, err, wrong))
	}

	s.setBrowserCookie(w, r, s.Accounts.RememberCode(s.browser(r), name))
	return s.signInAndRedirect(w, r, name, method, data.Next)
}

// secondFactors implements auth.SecondFactors with the node's permissions.
type secondFactors struct{ s *Service }

// SecondFactor implements auth.SecondFactors.
func (x secondFactors) SecondFactor(
	ctx context.Context, name string, known bool,
) (f *desk.SecondFactor, wanted desk.RequiredCodes, err error) {
	err = x.s.View(ctx, x.s.Node(), func(rd desk.Reader) error {
		f = rd.SecondFactor(name)
		if f != nil {
			wanted = rd.RequiredCodes(f, known, x.s.Now())
		}
		return nil
	})
	return f, wanted, err
}

// Use implements auth.SecondFactors.
func (x secondFactors) Use(ctx context.Context, c *desk.UseSecondFactor) (desk.Result, error) {
	return x.s.Do(ctx, x.s.Node(), desk.IdempotencyKey{}, c)
}

// mustEnrol reports whether the user must set up two-factor authentication before doing anything
// else. OIDC sessions are exempt, since the provider enforces its own policy, unless the account
// also has a local password.
func (s *Service) mustEnrol(rd desk.Reader, session *desk.WebSession, p *desk.Staff) bool {
	if !rd.NeedsSecondFactor(p.Role) {
		return false
	}

	if !hasLocalPassword(rd, p.Account) {
		if listed := s.IdentityInDirectory(rd, p.Account); session.Provider || listed == nil {
			return false
		}
	}
	return rd.SecondFactor(p.Account) == nil
}
