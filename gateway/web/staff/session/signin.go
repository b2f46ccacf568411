// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"errors"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/auth"
	"refdesk/gateway/auth/signon"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

type signInData struct {
	form.ValidationError
	Next     string
	Username string
	Link     string // token of a link that bypasses sign-in throttling
	SignedIn string // with Link; see OtherAccount
	Provider string // name of the OIDC provider, if any
	Insecure *InsecureNotice

	CampusOnly bool // local passwords are off
	Directory  bool // LDAP is configured
}

// InsecureNotice is shown in place of a password form if the connection isn't encrypted.
type InsecureNotice struct {
	URL, Path   string // the page's HTTPS URL
	Words, Line string // advice and a configuration line for the reverse proxy
}

// InsecureNotice returns nil if it is safe to type passwords.
func (s *Service) InsecureNotice(r *http.Request) *InsecureNotice {
	if s.Server.UsesTLS(r) || s.plainLoopback(r) {
		return nil
	}

	i := &InsecureNotice{URL: s.URL()}
	if !strings.HasPrefix(i.URL, "https://") {
		i.URL = "https://" + r.Host
	}

	i.Words, i.Line = s.Server.Proxy(r)
	return i
}

// SignInPage handles GET /sign-in.
func (s *Service) SignInPage(w http.ResponseWriter, r *http.Request, who *Identity) error {
	next := LocalPath(r.URL.Query().Get("next"))
	if who != nil {
		return Redirect(w, r, next)
	}
	return s.showSignIn(w, r, signInData{Next: next}, nil)
}

// WaitLinkPath is the prefix of links that bypass sign-in throttling (auth.NewWaitLink).
const WaitLinkPath = "/link/sign-in/"

// SignInByLink handles GET /link/sign-in/{token}, which shows the sign-in form for such a link.
func (s *Service) SignInByLink(w http.ResponseWriter, r *http.Request, who *Identity) error {
	data := signInData{Link: r.PathValue("token")}
	data.Username = s.Accounts.WaitLinkOf(data.Link, s.Config.Now())
	if data.Username == "" {
		formErr := form.Invalid("This link has expired, or is incomplete. You can sign in here anyway.", "").Err()
		return s.showSignIn(w, r, signInData{}, formErr)
	}

	data.SignedIn = OtherAccount(who, data.Username)
	return s.showSignIn(w, r, data, nil)
}

// OtherAccount names the user whom a sign-in as account would replace in this browser. It returns ""
// if who is nil or has that account.
func OtherAccount(who *Identity, account string) string {
	if who == nil || who.Account == account {
		return ""
	}
	return who.Name + " (" + who.Account + ")"
}

func (s *Service) showSignIn(w http.ResponseWriter, r *http.Request, data signInData, formErr error) (err error) {
	data.CampusOnly, err = s.CampusOnly(r.Context())
	if err != nil {
		return err
	}

	data.Directory = s.Directory() != ""
	data.Insecure = s.InsecureNotice(r)
	if provider := s.Provider(); provider != nil {
		data.Provider = provider.Name()
	}
	return s.Render(w, r, nil, "sign_in", Page{Title: "Sign in", Data: &data, Err: formErr})
}

// CampusOnly reports whether desk.CampusOnlySetting is in force.
func (s *Service) CampusOnly(ctx context.Context) (bool, error) {
	return desk.Get(ctx, s, s.Node(), desk.Reader.CampusOnly)
}

// hasLocalPassword reports whether an account has a local password that can sign it in.
func hasLocalPassword(rd desk.Reader, account string) bool {
	_, err := rd.WebPassword(account)
	return err == nil && !rd.CampusOnly()
}

// SignIn handles POST /sign-in. An unknown username and a wrong password get the same response.
func (s *Service) SignIn(w http.ResponseWriter, r *http.Request, who *Identity) error {
	data := signInData{
		Next:     LocalPath(r.PostFormValue("next")),
		Username: form.Field(r, "username"),
		Link:     r.PostFormValue("link"),
	}
	if data.Link != "" {
		data.SignedIn = OtherAccount(who, data.Username)
	}

	name, method, err := s.checkPassword(r, data.Username, r.PostFormValue("password"))
	if err != nil {
		advice := "Try again, or reset your password below."
		if campusOnly, _ := s.CampusOnly(r.Context()); campusOnly { // showSignIn reports a read error
			advice = "This desk accepts only campus sign-in."
		}
		if strings.Contains(data.Username, "@") {
			advice += " You may need your username instead of your email address."
		}

		wrong := form.Invalid("That username or password isn't right. "+advice, "password")
		return s.showSignIn(w, r, data, s.authError(w, r, err, wrong))
	}
	if err := s.closePreviousSession(r, who); err != nil {
		return err
	}

	return s.ContinueSignIn(w, r, name, method, data.Next)
}

// authError converts an authentication failure to a form error: wrong for bad credentials, or a
// message about denied access, an LDAP outage or throttling.
func (s *Service) authError(w http.ResponseWriter, r *http.Request, err error, wrong form.ValidationError) error {
	var f *auth.Failure
	switch {
	case !errors.As(err, &f):
		return err
	case auth.AsRefusal(f.Err) != nil && f.Condition == auth.NotAuthorized:
		return form.Invalid(accessDeniedText(auth.AsRefusal(f.Err), DirectoryAccount, signon.Person{}), "").Err()
	case f.Condition == auth.NotAuthorized:
		return wrong.Err()
	case Refusal(f.Err, desk.NoQuorum, desk.Stopping) != nil:
		return f.Err
	case r.Context().Err() != nil:
		return r.Context().Err()
	case errors.Is(err, auth.ErrDirectoryUnavailable):
		s.Log.WarnContext(r.Context(), "LDAP sign-in failed", "err", err) // also shown in the status
		return form.Unavailable("The directory that checks your password doesn’t answer at the moment. Please try again in a few minutes, and tell an admin if it goes on.").Err()
	}

	s.Log.InfoContext(r.Context(), "web sign-in deferred", "err", f)
	wait := max(f.Wait, time.Second)
	w.Header().Set("Retry-After", strconv.Itoa(int(math.Ceil(wait.Seconds()))))
	minutes := "a minute"
	if wait > time.Minute {
		minutes = wording.DurationInWords(wait + time.Minute - 1)
	}
	return form.RateLimited("Too many attempts. Please wait " + minutes + ", then try again.").Err()
}

// checkPassword verifies a web password and returns the account and the sign-in method. Failures
// are counted per account and IP address.
func (s *Service) checkPassword(r *http.Request, name, password string) (accountName, method string, err error) {
	return s.Accounts.WebLogin(r.Context(), passwords{s}, auth.WebAttempt{
		Username: name,
		Password: password,
		From:     s.Server.Address(r),
		Share:    s.Server.NetworkOf(r).Share,
		Browser:  s.browser(r),
		Link:     r.PostFormValue("link"),
		Now:      s.Config.Now(),
	})
}

// unusableHash matches no password. Unlike a missing hash, it still keeps out a directory user who
// merely has the same username.
const unusableHash = "unusable"

// passwords implements auth.WebStore.
type passwords struct{ s *Service }

// WebPassword implements auth.WebStore.
func (p passwords) WebPassword(ctx context.Context, name string) (hash string, err error) {
	x, err := desk.Read(ctx, p.s, p.s.Node(), func(rd desk.Reader) (*desk.WebPassword, error) {
		x, err := rd.WebPassword(name)
		if err == nil && rd.CampusOnly() {
			return &desk.WebPassword{PHC: unusableHash}, nil
		}
		return x, err
	})
	switch {
	case Refusal(err, desk.NotFound) != nil:
		return "", nil
	case err != nil:
		return "", err
	}
	return x.PHC, nil
}

// NewPassword checks and hashes a new password that was typed twice. If it isn't acceptable the
// error is a form.ValidationError.
func NewPassword(r *http.Request) (phc string, err error) {
	first := r.PostFormValue("password")
	if first != r.PostFormValue("again") {
		return "", form.Invalid("The passwords don’t match. Please enter them again.", "again").Err()
	}

	phc, err = auth.HashWebPassword(first)
	why := ""
	switch {
	case err == nil:
		return phc, nil
	case errors.Is(err, auth.ErrTooShort):
		why = "A password must have at least 10 characters. A few words in a row are easy to remember."
	case errors.Is(err, auth.ErrTooLong):
		why = "A password must have at most 200 characters."
	case errors.Is(err, auth.ErrCommonPassword):
		why = "That password is too common. Please choose another."
	default:
		why = "A password can't have control characters such as a line break."
	}

	return "", form.Invalid(why, "password").Err()
}
