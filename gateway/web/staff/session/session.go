// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"encoding/base64"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/auth"
	"refdesk/gateway/web"
)

// Identity is the member of staff who is signed in.
type Identity struct {
	desk.Staff
	Session   string     // hash of the session token; also the principal of idempotency keys
	Since     desk.Time  // sign-in time
	Provider  bool       // signed in through OIDC
	Actor     desk.Actor // for store access
	MustEnrol bool       // must set up two-factor authentication first
}

// Serves reports whether the user belongs to a department.
func (who *Identity) Serves(department string) bool {
	return slices.Contains(who.Departments, department)
}

// Lead reports whether the user has at least the lead role. Like Operator and Admin, it only
// controls what templates offer; desk.Can enforces permissions.
func (who *Identity) Lead() bool { return who.Role >= desk.RoleLead }

// Operator reports whether the user has at least the operator role.
func (who *Identity) Operator() bool { return who.Role >= desk.RoleOperator }

// Answers reports whether the user's role answers questions, which all but viewers do.
func (who *Identity) Answers() bool { return who.Role >= desk.RoleTrainee }

// Admin reports whether the user is an admin.
func (who *Identity) Admin() bool { return who.Role >= desk.RoleAdmin }

// maxKeyIDLength is the maximum length of desk.IdempotencyKey.ID.
const maxKeyIDLength = 64

// Key returns the idempotency key for a form or upload ID. If id is empty or too long, it returns
// the zero key, which disables deduplication.
func (who *Identity) Key(id string) desk.IdempotencyKey {
	if id == "" || len(id) > maxKeyIDLength {
		return desk.IdempotencyKey{}
	}
	return desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: who.Session, ID: id}
}

const (
	sessionCookie = "refdesk"
	sessionTTL    = 12 * time.Hour // mirrors the idle timeout in package desk; renewed at half time
)

// cookieName adds the __Host- prefix, which binds a cookie to this host and to TLS. Plain HTTP on
// loopback, as in the demo, gets no prefix because browsers would reject the cookie.
func (s *Service) cookieName(r *http.Request, name string) string {
	switch {
	case !s.plainLoopback(r):
		return "__Host-" + name
	case name == sessionCookie:
		return "refdesk-staff"
	}
	return name
}

// setCookie sets a cookie. maxAge is in seconds: 0 makes a session cookie, and a negative value
// deletes it.
func (s *Service) setCookie(w http.ResponseWriter, r *http.Request, name, value string, maxAge int) {
	http.SetCookie(w, &http.Cookie{
		Name:     s.cookieName(r, name),
		Value:    value,
		MaxAge:   maxAge,
		Path:     "/",
		Secure:   !s.plainLoopback(r),
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
	})
}

// cookie returns the value of the named cookie, or "".
func (s *Service) cookie(r *http.Request, name string) string {
	c, err := r.Cookie(s.cookieName(r, name))
	if err != nil {
		return ""
	}
	return c.Value
}

// takeCookie deletes a one-time cookie and returns its base64-decoded value, or nil if it is
// missing or malformed.
func (s *Service) takeCookie(w http.ResponseWriter, r *http.Request, name string) []byte {
	sent := s.cookie(r, name)
	if sent == "" {
		return nil
	}

	s.setCookie(w, r, name, "", -1)
	data, err := base64.RawURLEncoding.DecodeString(sent)
	if err != nil {
		return nil
	}
	return data
}

// plainLoopback reports whether r is a plain HTTP request from a loopback address to localhost.
func (s *Service) plainLoopback(r *http.Request) bool {
	return !s.Server.UsesTLS(r) && web.IsLocalhost(r.Host) && s.Server.Address(r).IsLoopback()
}

// authenticate returns the request's user, or nil if it has no valid session.
func (s *Service) authenticate(r *http.Request) (*Identity, error) {
	hash := auth.HashToken(s.cookie(r, sessionCookie))
	if hash == "" {
		return nil, nil
	}

	var person *desk.Staff
	var enrol bool
	session, err := desk.ReadLatest(r.Context(), s.Store, s.Node(), func(rd desk.Reader) (*desk.WebSession, error) {
		session, err := rd.WebSession(hash, s.Now())
		if err == nil {
			person, err = rd.StaffMember(session.Account)
		}
		if err == nil {
			enrol = s.mustEnrol(rd, session, person)
		}

		return session, err
	})

	switch {
	case desk.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, err
	}

	background := IsRefresh(r) || r.URL.Path == ProblemsPath // an unattended page sends these too
	if session.Expires.Sub(s.Now()) < sessionTTL/2 && !background {
		// Renewal is best-effort. Without a quorum the session stays valid, and a later request
		// retries.
		if _, err := s.Do(r.Context(), s.Node(), desk.IdempotencyKey{}, &desk.TouchWebSession{Hash: hash}); err != nil {
			s.Log.DebugContext(r.Context(), "failed to refresh web session", "staff", person.Account, "err", err)
		}
	}

	return &Identity{
		Staff:     *person,
		Session:   hash,
		Since:     session.Opened,
		Provider:  session.Provider,
		Actor:     desk.StaffActor(person.Account, hash),
		MustEnrol: enrol,
	}, nil
}

// startSession generates a token, commits cmd with its hash and sets the session cookie.
func (s *Service) startSession(w http.ResponseWriter, r *http.Request, cmd *desk.OpenWebSession) error {
	ctx := r.Context()
	token, hash := auth.NewToken()
	cmd.Hash = hash
	if _, err := s.Do(ctx, s.Node(), desk.IdempotencyKey{}, cmd); err != nil {
		return err
	}

	s.awaitSession(ctx, hash)
	if name := browserName(r.UserAgent()); name != "" {
		// Best-effort: the name is only shown in the list of sessions.
		if _, err := s.Do(ctx, s.Node(), desk.IdempotencyKey{}, &desk.SetBrowserName{Hash: hash, Name: name}); err != nil {
			s.Log.DebugContext(ctx, "failed to record browser name", "staff", cmd.Account, "err", err)
		}
	}

	s.setCookie(w, r, sessionCookie, token, 0)
	return nil
}

// awaitSession waits until this node has applied a new session, so that the next request finds it.
// It polls, because opening a session emits no event.
func (s *Service) awaitSession(ctx context.Context, hash string) {
	ctx, cancel := context.WithTimeout(ctx, s.Config.CommitTimeout)
	defer cancel()
	for {
		_, err := desk.Read(ctx, s, s.Node(), func(rd desk.Reader) (*desk.WebSession, error) {
			return rd.WebSession(hash, s.Now())
		})
		if Refusal(err, desk.NotFound) == nil || !lifetime.Sleep(ctx, 5*time.Millisecond) {
			return
		}
	}
}

// closePreviousSession ends the browser's existing session, if any, before a new sign-in.
func (s *Service) closePreviousSession(r *http.Request, who *Identity) (err error) {
	if who != nil {
		_, err = s.Do(r.Context(), s.Node(), desk.IdempotencyKey{}, &desk.CloseWebSession{Hash: who.Session})
	}
	return err
}

// SignOut handles POST /sign-out. It also succeeds without a session.
func (s *Service) SignOut(w http.ResponseWriter, r *http.Request, who *Identity) error {
	if who != nil {
		return s.EndSession(w, r, who, &desk.CloseWebSession{Hash: who.Session}, SignedOut)
	}
	return s.forgetSession(w, r, SignedOut)
}

// SignedOut is the flash message after signing out.
const SignedOut = "You are signed out."

// EndSession commits c, deletes the session cookie and redirects to the sign-in page with text as
// the flash message.
func (s *Service) EndSession(
	w http.ResponseWriter, r *http.Request, who *Identity, c *desk.CloseWebSession, text string,
) error {
	if _, err := s.Do(r.Context(), who.Actor, desk.IdempotencyKey{}, c); err != nil {
		return err
	}
	return s.forgetSession(w, r, text)
}

// forgetSession deletes the session cookie, and makes the provider prompt at the next sign-in.
func (s *Service) forgetSession(w http.ResponseWriter, r *http.Request, text string) error {
	s.setCookie(w, r, sessionCookie, "", -1)
	if provider := s.Provider(); provider != nil {
		s.setCookie(w, r, selectAccountCookie, "1", selectAccountMaxAge)
		text += " Your " + provider.Name() + " may still be signed in. On a shared computer, sign out of it too."
	}
	return s.RedirectWithSuccess(w, r, "/sign-in", text)
}

// Manages reports whether the user is an admin or a lead of the department.
func (who *Identity) Manages(department string) bool {
	return who.Admin() || (who.Lead() && who.Serves(department))
}

// SavedReplyOwner returns the owner of the saved reply in a form: the user, or "" if it is shared.
func SavedReplyOwner(r *http.Request, who *Identity) string {
	if r.FormValue("shared") != "" {
		return ""
	}
	return who.Account
}
