// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/account"
	"refdesk/gateway/web/staff/form"
)

// SecondStepPath is the path of the page on which people set up the second step of signing in.
const SecondStepPath = "/second-step"

// codeData is the data of the page that asks for the code after the password.
type codeData struct {
	form.Mistake
	Pass string // account.Service.NewPass
	Next string
	Two  bool // two codes are wanted
}

// Admit signs in somebody who has proved who they are in a way such as desk.ByLink. If they have a second step, the page asks for
// the code first.
func (s *Service) Admit(w http.ResponseWriter, r *http.Request, name, way, next string) error {
	f, _, err := s.Accounts.CodesWanted(r.Context(), secondFactors{s}, name, s.browser(r))
	if err != nil {
		return err
	}
	if f != nil {
		return s.showCode(w, r, name, codeData{Pass: s.Accounts.NewPass(name+"/"+way, s.Config.Now()), Next: next}, nil)
	}
	s.keepBrowser(w, r, s.Accounts.RememberBrowser(s.browser(r), name))
	return s.signInAndRedirect(w, r, name, way, next)
}

// signInAndRedirect signs somebody in and redirects to the page that they wanted.
func (s *Service) signInAndRedirect(w http.ResponseWriter, r *http.Request, name, way, next string) error {
	if err := s.startSession(w, r, &desk.OpenWebSession{Account: name, Way: way}); err != nil {
		return err
	}
	return Redirect(w, r, next)
}

func (s *Service) showCode(w http.ResponseWriter, r *http.Request, name string, data codeData, formErr error) error {
	_, wanted, err := s.Accounts.CodesWanted(r.Context(), secondFactors{s}, name, s.browser(r))
	if err != nil {
		return err
	}
	data.Two = wanted == desk.TwoCodes
	return s.Render(w, r, nil, "sign_in_code", Page{Title: "Sign in", Data: &data, Err: formErr})
}

// SignInCode handles POST /sign-in/code.
func (s *Service) SignInCode(w http.ResponseWriter, r *http.Request, _ *Identity) error {
	data := codeData{Pass: r.PostFormValue("pass"), Next: OwnPath(r.PostFormValue("next"))}
	name, way, _ := strings.Cut(s.Accounts.CheckPass(data.Pass, s.Config.Now()), "/")
	if name == "" {
		return s.showSignIn(w, r, signInData{Next: data.Next}, form.Wrong("That took too long. Please sign in again.", "").Err())
	}
	codes := account.Codes{Code: r.PostFormValue("code"), Next: r.PostFormValue("code2")}
	try := account.WebAttempt{From: s.Frame.Address(r), Browser: s.browser(r)}
	if err := s.Accounts.SecondStep(r.Context(), secondFactors{s}, name, codes, try, s.Config.Now()); err != nil {
		wrong := form.Wrong("That code isn’t right, or it was used before. Please try the next one that your app shows.", "code")
		if codes.Next != "" {
			wrong = form.Wrong("These two codes don’t follow each other, or they were used before. Please start again with the code that your app shows now.", "code")
		}
		return s.showCode(w, r, name, data, s.refused(w, r, err, wrong))
	}
	s.keepBrowser(w, r, s.Accounts.RememberCode(s.browser(r), name))
	return s.signInAndRedirect(w, r, name, way, data.Next)
}

// secondFactors implements account.SecondFactors with the rights of this node.
type secondFactors struct{ s *Service }

// SecondFactor implements account.SecondFactors.
func (x secondFactors) SecondFactor(ctx context.Context, name string, known bool) (f *desk.SecondFactor, wanted desk.RequiredCodes, err error) {
	err = x.s.View(ctx, x.s.Node(), func(rd desk.Reader) error {
		if f = rd.SecondFactor(name); f != nil {
			wanted = rd.RequiredCodes(f, known, x.s.Now())
		}
		return nil
	})
	return f, wanted, err
}

// Use implements account.SecondFactors.
func (x secondFactors) Use(ctx context.Context, c *desk.UseSecondFactor) (desk.Reply, error) {
	return x.s.Do(ctx, x.s.Node(), desk.Key{}, c)
}

// mustEnrol reports whether somebody has to set up the second step before anything else. A sign-in at the provider doesn't need it, since
// the provider asks for more if it wants to, unless a password of the desk opens the account as well.
func (s *Service) mustEnrol(rd desk.Reader, session *desk.WebSession, p *desk.Staff) bool {
	if !rd.NeedsSecondFactor(p.Role) {
		return false
	}
	if _, err := rd.WebPassword(p.Account); Refusal(err, desk.NotFound) != nil {
		if listed := s.IdentityInDirectory(rd, p.Account); session.Provider || listed == nil {
			return false
		}
	}
	return rd.SecondFactor(p.Account) == nil
}
