// SPDX-License-Identifier: Apache-2.0

package web

import (
	"bytes"
	"net/http"

	"refdesk/gateway/web/ui"
)

// noRoute answers requests that have no handler.
func (s *Server) noRoute(w http.ResponseWriter, r *http.Request) {
	s.WriteProblem(w, r, NewProblem(http.StatusNotFound, CodeNotFound, "There is nothing at this address."))
}

// Locale returns the request's locale, from the lang query parameter or else Accept-Language.
func (s *Server) Locale(r *http.Request) string {
	return s.pages.Locale(r.URL.Query().Get("lang"), r.Header.Get("Accept-Language"))
}

// SetMissingPage sets the function that renders 404 and 410 pages on the patron host. If it fails,
// it must have written nothing, and the plain error page is sent. Call it before Handler or Run.
func (s *Server) SetMissingPage(write func(http.ResponseWriter, *http.Request, *Problem) error) {
	s.missingPage = write
}

// writeErrorPage renders p as an HTML page.
func (s *Server) writeErrorPage(w http.ResponseWriter, r *http.Request, p *Problem) {
	missing := p.Status == http.StatusNotFound || p.Status == http.StatusGone
	if missing && s.missingPage != nil && s.kindOf(r.Host) == patronHost {
		if err := s.missingPage(w, r, p); err == nil {
			return
		}
	}

	var buf bytes.Buffer
	page := ui.ErrorPage{Frame: s.pages.Frame(ui.Brand{}, s.Locale(r), nil), Code: p.Code, Detail: p.Detail}
	if err := s.pages.Render(&buf, "notice", page); err != nil {
		s.log.ErrorContext(r.Context(), "failed to render error page", "err", err)
		http.Error(w, p.Title, p.Status)
		return
	}

	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	if s.kindOf(r.Host) == filesHost {
		h.Set("Content-Security-Policy",
			"default-src 'none'; style-src 'self'; img-src data:; frame-ancestors 'none'; sandbox")
	}

	w.WriteHeader(p.Status)
	// A write error means that the client disconnected.
	_, _ = w.Write(buf.Bytes())
}
