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
	"refdesk/gateway/ops/activity"
	"refdesk/gateway/web"
	"refdesk/gateway/web/staff/form"
)

// Handler handles a staff route. A returned error is rendered as an error page or a JSON problem,
// depending on the Accept header. who is nil for anonymous requests, which only reach routes
// mounted for Anybody.
type Handler func(w http.ResponseWriter, r *http.Request, who *Identity) error

// WithRecord returns a Handler that loads a record with find and passes it to h. find is responsible for
// checking that the user may access the record.
func WithRecord[T any](
	find func(*http.Request, *Identity) (T, error), h func(http.ResponseWriter, *http.Request, *Identity, T) error,
) Handler {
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

// Number returns a Handler that passes the named path parameter to h, or responds with 404 if it is
// not a number.
func Number(name string, h NumberHandler) Handler {
	return WithRecord(func(r *http.Request, _ *Identity) (uint64, error) { return form.PathNumber(r, name) }, h)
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

// Anybody is the minimum role for routes that need no authentication.
const Anybody desk.Role = 0

// Mount registers a handler on the staff host for users with at least minRole. An empty method
// matches all methods. A route for Anybody must have a rate limit.
func (s *Service) Mount(method, path string, minRole desk.Role, body web.BodyLimit, rate *limit.Buckets, h Handler) {
	s.Server.Staff().Mount(web.Route{
		Pattern:       strings.TrimSpace(method + " " + path),
		Body:          body,
		Rate:          rate,
		Handler:       s.csrf.Handler(s.guard(minRole, h)),
		Authenticated: minRole != Anybody,
	})
}

// isUserNavigation reports whether a person opened the page, as opposed to a script or an automatic
// reload (Fetch Metadata).
func isUserNavigation(r *http.Request) bool {
	return r.Method == http.MethodGet && r.Header.Get("Sec-Fetch-User") == "?1"
}

// guard wraps a handler with security headers, authentication, the role check and error rendering.
func (s *Service) guard(minRole desk.Role, handle Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Cache-Control", "no-store")
		h.Set("Referrer-Policy", "same-origin")

		who, err := s.authenticate(r)
		enrolmentPage := r.URL.Path == TwoFactorPath || r.URL.Path == ReauthPath
		enrolFirst := minRole != Anybody && who != nil && who.MustEnrol && !enrolmentPage

		switch {
		case err != nil:
		case enrolFirst && r.Method == http.MethodGet && WantsPage(r):
			err = Redirect(w, r, TwoFactorPath)
		case enrolFirst:
			err = web.NewProblem(http.StatusForbidden, web.CodeForbidden, "Please set up two-factor authentication first.")
		case r.Method == http.MethodPost && !s.Server.UsesTLS(r) && !s.plainLoopback(r):
			advice, line := s.Server.Proxy(r)
			err = web.NewProblem(http.StatusForbidden, web.CodeForbidden, strings.TrimSpace(
				"This connection is not encrypted, so nothing can be sent over it. Please open the page with https. "+advice+" "+line))
		case minRole == Anybody || (who != nil && who.Role >= minRole):
			if who != nil && isUserNavigation(r) {
				activity.Record(r.Context(), s.Store, who.Actor)
			}
			if err = form.CheckLength(r); err == nil {
				err = handle(w, r, who)
			}
		case who != nil:
			err = &desk.Error{Code: desk.NotAllowed}
		case WantsPage(r):
			err = Redirect(w, r, signInURL(r))
		default:
			err = web.NewProblem(http.StatusUnauthorized, web.CodeUnauthorized, "You are not signed in.")
		}

		if err != nil {
			s.writeError(w, r, who, err)
		}
	}
}

// rejectCrossOrigin responds to a request that failed the CSRF check.
func (s *Service) rejectCrossOrigin(w http.ResponseWriter, r *http.Request) {
	s.writeError(w, r, nil, web.NewProblem(http.StatusForbidden, web.CodeOrigin,
		"This form was submitted from another site. Nothing was changed."))
}

// Redirect responds with 303 See Other. It always returns nil, so that handlers can return its
// result.
func Redirect(w http.ResponseWriter, r *http.Request, to string) error {
	http.Redirect(w, r, to, http.StatusSeeOther)
	return nil
}

// signInURL returns the sign-in URL, with the requested page as its redirect target.
func signInURL(r *http.Request) string {
	if r.Method != http.MethodGet || r.URL.Path == "/" {
		return "/sign-in"
	}
	return "/sign-in?next=" + url.QueryEscape(r.URL.RequestURI())
}

// LocalPath returns next if it is a local path, and "/" otherwise. It prevents open redirects.
func LocalPath(next string) string {
	u, err := url.Parse(next)
	local := err == nil && !u.IsAbs() && u.Host == "" && u.User == nil
	rooted := strings.HasPrefix(next, "/") && !strings.HasPrefix(next, "//")
	if !local || !rooted || strings.ContainsAny(next, "\\\r\n\t") || len(next) > 500 {
		return "/"
	}
	return next
}

// WantsPage reports whether the request accepts HTML, as opposed to a script's request for JSON.
func WantsPage(r *http.Request) bool {
	return strings.Contains(r.Header.Get("Accept"), "text/html")
}

// writeError sends an error response. The details of internal errors go only to the log.
func (s *Service) writeError(w http.ResponseWriter, r *http.Request, who *Identity, err error) {
	p := AsProblem(err)
	if p.Code == web.CodeInternal && !errors.Is(err, r.Context().Err()) {
		s.Log.ErrorContext(r.Context(), "staff page failed", "route", r.Pattern, "err", err)
	}
	if !WantsPage(r) {
		s.Server.WriteProblem(w, r, p)
		return
	}
	if p.RetryAfter > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(p.RetrySeconds()))
	}

	s.showProblem(w, r, who, p)
}
