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

// Locale returns the language of the page that a request asks for: the one that its address names, or else the browser's.
func (s *Server) Locale(r *http.Request) string {
	return s.pages.Locale(r.URL.Query().Get("lang"), r.Header.Get("Accept-Language"))
}

// writeErrorPage answers with a page that shows a problem.
func (s *Server) writeErrorPage(w http.ResponseWriter, r *http.Request, p *Problem) {
	var buf bytes.Buffer
	page := ui.ErrorPage{Frame: s.pages.Frame(ui.Brand{}, s.Locale(r), nil), Code: p.Code, Detail: p.Detail}
	if err := s.pages.Render(&buf, "notice", page); err != nil {
		s.log.ErrorContext(r.Context(), "notice page not rendered", "err", err)
		http.Error(w, p.Title, p.Status)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	if s.kindOf(r.Host) == filesHost {
		h.Set("Content-Security-Policy", "default-src 'none'; style-src 'self'; img-src data:; frame-ancestors 'none'; sandbox")
	}
	w.WriteHeader(p.Status)
	// An error means that the browser has gone.
	_, _ = w.Write(buf.Bytes())
}
