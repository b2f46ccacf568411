// SPDX-License-Identifier: Apache-2.0

package session

import (
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/limit"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
)

// Handler handles a route. Its error becomes a page with a sentence, or a problem for a program that asked for JSON. who is nil
// if nobody is signed in, which only happens on routes for Anybody.
type Handler func(w http.ResponseWriter, r *http.Request, who *Identity) error

// With passes to h what find returns for a request: the record that its path names, as far as the person may have it.
func With[T any](find func(*http.Request, *Identity) (T, error), h func(http.ResponseWriter, *http.Request, *Identity, T) error) Handler {
	return func(w http.ResponseWriter, r *http.Request, who *Identity) error {
		x, err := find(r, who)
		if err != nil {
			return err
		}
		return h(w, r, who, x)
	}
}

// NumberHandler handles a route whose path contains the number of a chat or a ticket.
type NumberHandler func(w http.ResponseWriter, r *http.Request, who *Identity, n uint64) error

// Number passes the number with a name in the path to h. If it isn't a number the page doesn't exist.
func Number(name string, h NumberHandler) Handler {
	return With(func(r *http.Request, _ *Identity) (uint64, error) { return form.PathNumber(r, name) }, h)
}

// ParsedForm parses the body of a form before it calls h.
func ParsedForm(h Handler) Handler {
	return func(w http.ResponseWriter, r *http.Request, who *Identity) error {
		if err := form.Parse(r); err != nil {
			return err
		}
		return h(w, r, who)
	}
}

// Anybody is the least role of pages that need no sign-in.
const Anybody desk.Role = 0

// Mount registers a handler on the staff host, for people with at least the role least. An empty
// method means all. A route for Anybody must have a rate limit.
func (s *Service) Mount(method, path string, least desk.Role, body web.BodyLimit, rate *limit.Buckets, h Handler) {
	s.Frame.Staff().Mount(web.Route{
		Pattern:       strings.TrimSpace(method + " " + path),
		Body:          body,
		Rate:          rate,
		Handler:       s.cross.Handler(s.guard(least, h)),
		Authenticated: least != Anybody,
	})
}

// guard calls a handler only for people with at least the role least, and answers with its errors.
func (s *Service) guard(least desk.Role, handle Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Cache-Control", "no-store")
		h.Set("Referrer-Policy", "same-origin")
		who, err := s.signedIn(r)
		enrolFirst := least != Anybody && who != nil && who.MustEnrol && r.URL.Path != SecondStepPath && r.URL.Path != ProofPath
		switch {
		case err != nil:
		case enrolFirst && r.Method == http.MethodGet && WantsPage(r):
			err = Redirect(w, r, SecondStepPath)
		case enrolFirst:
			err = web.NewProblem(http.StatusForbidden, web.CodeForbidden, "Please set up the second step of signing in first.")
		case r.Method == http.MethodPost && !s.Frame.Encrypted(r) && !s.plainLoopback(r):
			words, line := s.Frame.Proxy(r)
			err = web.NewProblem(http.StatusForbidden, web.CodeForbidden, strings.TrimSpace(
				"This connection is not encrypted, so nothing can be sent over it. Please open the page with https. "+words+" "+line))
		case least == Anybody || who != nil && who.Role >= least:
			if err = form.CheckLength(r); err == nil {
				err = handle(w, r, who)
			}
		case who != nil:
			err = &desk.Error{Code: desk.NotAllowed}
		case WantsPage(r):
			err = Redirect(w, r, signInURL(r))
		default:
			err = web.NewProblem(http.StatusUnauthorized, web.CodeUnauthorized, "Nobody is signed in.")
		}
		if err != nil {
			s.fail(w, r, who, err)
		}
	}
}

// crossOrigin refuses a form that was sent from a page of another site.
func (s *Service) crossOrigin(w http.ResponseWriter, r *http.Request) {
	s.fail(w, r, nil, web.NewProblem(http.StatusForbidden, web.CodeOrigin,
		"This form was sent by a page of another site. Nothing was changed."))
}

// Redirect sends the browser to the page that shows a form's result. Like Render and Done, it is what a handler returns.
func Redirect(w http.ResponseWriter, r *http.Request, to string) error {
	http.Redirect(w, r, to, http.StatusSeeOther)
	return nil
}

// signInURL returns the URL of the sign-in page, which then leads back to the requested page.
func signInURL(r *http.Request) string {
	if r.Method != http.MethodGet || r.URL.Path == "/" {
		return "/sign-in"
	}
	return "/sign-in?next=" + url.QueryEscape(r.URL.RequestURI())
}

// OwnPath returns the path to go to after signing in, if it is one of these pages, or else "/".
func OwnPath(next string) string {
	u, err := url.Parse(next)
	if err != nil || u.IsAbs() || u.Host != "" || u.User != nil || !strings.HasPrefix(next, "/") ||
		strings.HasPrefix(next, "//") || strings.ContainsAny(next, "\\\r\n\t") || len(next) > 500 {
		return "/"
	}
	return next
}

// WantsPage reports whether a request comes from somebody's browser rather than from a script that asks for JSON.
func WantsPage(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Accept"), "text/html")
}

// fail answers with an error. Details that the reader may not see go to the log.
func (s *Service) fail(w http.ResponseWriter, r *http.Request, who *Identity, err error) {
	p := AsProblem(err)
	if p.Code == web.CodeInternal && !errors.Is(err, r.Context().Err()) {
		s.Log.ErrorContext(r.Context(), "staff page failed", "route", r.Pattern, "err", err)
	}
	if !WantsPage(r) {
		s.Frame.WriteProblem(w, r, p)
		return
	}
	if p.RetryAfter > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(p.RetrySeconds()))
	}
	s.showProblem(w, r, who, p)
}
