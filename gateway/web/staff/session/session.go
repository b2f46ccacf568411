// SPDX-License-Identifier: Apache-2.0

package session

import (
	"context"
	"encoding/base64"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/account"
	"refdesk/gateway/web"
)

// Identity is the member of staff who is signed in.
type Identity struct {
	desk.Staff
	Session   string     // hash that identifies the web session on the desk, also the principal of its keys
	Since     desk.Time  // of the sign-in
	Provider  bool       // it was at the provider
	Actor     desk.Actor // for reading and changing the desk
	MustEnrol bool       // must set up the second step of signing in before anything else
}

// Serves reports whether the person belongs to a department.
func (w *Identity) Serves(department string) bool { return slices.Contains(w.Departments, department) }

// Lead and Admin tell templates what to offer. What the person may do is up to desk.Can. Lead reports whether they run departments and change
// what is shared, such as FAQs.
func (w *Identity) Lead() bool { return w.Role >= desk.RoleLead }

// Operator reports whether the person answers tickets.
func (w *Identity) Operator() bool { return w.Role >= desk.RoleOperator }

// Admin reports whether the person manages people and departments.
func (w *Identity) Admin() bool { return w.Role >= desk.RoleAdmin }

// maxKey is the greatest length of an id in a key (desk.Key).
const maxKey = 64

// Key returns the idempotency key of a form, so that pressing its button twice does no harm. The id is the form's own, or a
// file's; without one, or with one that is too long, every press counts.
func (w *Identity) Key(id string) desk.Key {
	if id == "" || len(id) > maxKey {
		return desk.Key{}
	}
	return desk.Key{Kind: desk.KeyWeb, Principal: w.Session, ID: id}
}

const (
	sessionCookie = "refdesk"
	sessionLife   = 12 * time.Hour // without use; the domain's, here to know when half of it is over
)

// cookieName returns the name of a cookie on a connection. Its prefix binds it to this host and to TLS. Only an unencrypted
// connection within one machine, as in the demo, has no prefix, since browsers would not store the cookie.
func (s *Service) cookieName(r *http.Request, name string) string {
	switch {
	case !s.plainLoopback(r):
		return "__Host-" + name
	case name == sessionCookie:
		return "refdesk-staff"
	}
	return name
}

// setCookie stores a value in the browser for some seconds, or with 0 until it is closed. A negative number deletes it.
func (s *Service) setCookie(w http.ResponseWriter, r *http.Request, name, value string, seconds int) {
	http.SetCookie(w, &http.Cookie{
		Name: s.cookieName(r, name), Value: value, MaxAge: seconds, Path: "/", Secure: !s.plainLoopback(r), HttpOnly: true, SameSite: http.SameSiteLaxMode,
	})
}

// cookie returns a value that the browser has stored, or "".
func (s *Service) cookie(r *http.Request, name string) string {
	c, err := r.Cookie(s.cookieName(r, name))
	if err != nil {
		return ""
	}
	return c.Value
}

// takeCookie deletes a cookie that is meant for one request, and returns its value, decoded from base64; nil if it is missing or damaged.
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

// plainLoopback reports whether a request came over plain HTTP from this machine to a name of this machine.
func (s *Service) plainLoopback(r *http.Request) bool {
	return !s.Frame.Encrypted(r) && web.IsLocalhost(r.Host) && s.Frame.Address(r).IsLoopback()
}

// signedIn returns who sent a request, or nil if nobody is signed in.
func (s *Service) signedIn(r *http.Request) (*Identity, error) {
	hash := account.HashToken(s.cookie(r, sessionCookie))
	if hash == "" {
		return nil, nil
	}
	var session *desk.WebSession
	var person *desk.Staff
	var enrol bool
	err := s.View(r.Context(), s.Node(), func(rd desk.Reader) error {
		var err error
		if session, err = rd.WebSession(hash, s.Now()); err == nil {
			person, err = rd.StaffMember(session.Account)
		}
		if err == nil {
			enrol = s.mustEnrol(rd, session, person)
		}
		return err
	})
	switch {
	case desk.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, err
	}
	if session.Expires.Sub(s.Now()) < sessionLife/2 {
		// Signed in is signed in: without a majority the session is touched by a later page.
		if _, err := s.Do(r.Context(), s.Node(), desk.Key{}, &desk.TouchWebSession{Hash: hash}); err != nil {
			s.Log.DebugContext(r.Context(), "web session not touched", "staff", person.Account, "err", err)
		}
	}
	return &Identity{
		Staff: *person, Session: hash, Since: session.Opened, Provider: session.Provider, Actor: desk.StaffActor(person.Account, hash), MustEnrol: enrol,
	}, nil
}

// startSession opens a web session, whose hash it fills in, and gives the browser its cookie.
func (s *Service) startSession(w http.ResponseWriter, r *http.Request, x *desk.OpenWebSession) error {
	ctx := r.Context()
	token, hash := account.NewToken()
	x.Hash = hash
	if _, err := s.Do(ctx, s.Node(), desk.Key{}, x); err != nil {
		return err
	}
	s.awaitSession(ctx, hash)
	if name := browserName(r.UserAgent()); name != "" {
		if _, err := s.Do(ctx, s.Node(), desk.Key{}, &desk.NameBrowser{Hash: hash, Name: name}); err != nil { // only the list of browsers is poorer
			s.Log.DebugContext(ctx, "browser not named", "staff", x.Account, "err", err)
		}
	}
	s.setCookie(w, r, sessionCookie, token, 0)
	return nil
}

// awaitSession waits until this node knows a session that the desk has opened: the next request comes here, and no event
// announces the session.
func (s *Service) awaitSession(ctx context.Context, hash string) {
	ctx, cancel := context.WithTimeout(ctx, s.Config.CommitWithin)
	defer cancel()
	for {
		_, err := desk.Read(ctx, s, s.Node(), func(rd desk.Reader) (*desk.WebSession, error) { return rd.WebSession(hash, s.Now()) })
		if Refusal(err, desk.NotFound) == nil || !lifetime.Sleep(ctx, 5*time.Millisecond) {
			return
		}
	}
}

// closeEarlier ends the sign-in that a browser has, if any, since somebody signs in there anew.
func (s *Service) closeEarlier(r *http.Request, who *Identity) (err error) {
	if who != nil {
		_, err = s.Do(r.Context(), s.Node(), desk.Key{}, &desk.CloseWebSession{Hash: who.Session})
	}
	return err
}

// SignOut handles POST /sign-out. It does no harm if nobody is signed in.
func (s *Service) SignOut(w http.ResponseWriter, r *http.Request, who *Identity) error {
	if who != nil {
		return s.EndSession(w, r, who, &desk.CloseWebSession{Hash: who.Session}, SignedOut)
	}
	s.setCookie(w, r, sessionCookie, "", -1)
	return s.Done(w, r, "/sign-in", SignedOut)
}

// SignedOut is what the sign-in page says after that.
const SignedOut = "You are signed out."

// EndSession signs somebody out of this browser with a command, and redirects to the sign-in page, which shows text.
func (s *Service) EndSession(w http.ResponseWriter, r *http.Request, who *Identity, c *desk.CloseWebSession, text string) error {
	if _, err := s.Do(r.Context(), who.Actor, desk.Key{}, c); err != nil {
		return err
	}
	s.setCookie(w, r, sessionCookie, "", -1)
	if s.Provider() != nil {
		s.setCookie(w, r, chooseCookie, "1", chooseSeconds)
	}
	return s.Done(w, r, "/sign-in", text)
}
