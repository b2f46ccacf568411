// SPDX-License-Identifier: Apache-2.0

package web

import (
	"io"
	"net/http"
	"time"
)

// Time limits of a request and its answer. Streams lift them (Hold).
const (
	readTime  = 15 * time.Second // for an ordinary body, or between two reads of a large one
	writeTime = 45 * time.Second
	largeTime = 10 * time.Minute // for a large body
)

// limitExchange limits the size of the body, and the time to read it and to write the answer. A read timeout of the whole
// server would end long polls, because net/http keeps reading the idle connection.
func (s *Server) limitExchange(w http.ResponseWriter, r *http.Request) error {
	rc := http.NewResponseController(w)
	now := time.Now()
	// Recorders in tests have no deadlines.
	_ = rc.SetWriteDeadline(now.Add(writeTime))
	if r.ContentLength == 0 {
		return nil
	}
	_ = rc.SetReadDeadline(now.Add(readTime))
	limit, large := s.bodyLimit(r)
	if r.ContentLength > limit {
		w.Header().Set("Connection", "close")
		return &http.MaxBytesError{Limit: limit}
	}
	if large {
		_ = rc.SetWriteDeadline(now.Add(largeTime + writeTime))
		r.Body = &pacedBody{r.Body, rc, now.Add(largeTime)}
	}
	r.Body = http.MaxBytesReader(w, r.Body, limit)
	return nil
}

// bodyLimit returns how many bytes a request's body may have, and whether its handler asked for large bodies (Large).
func (s *Server) bodyLimit(r *http.Request) (limit int64, large bool) {
	kind := s.kindOf(r.Host)
	if mux := s.muxes[kind]; mux != nil {
		if _, pattern := mux.Handler(r); s.large[pattern] > 0 {
			return s.large[pattern], true
		}
	}
	if kind == staffHost {
		return max(s.cfg.MaxBody, MaxStaffBody), false
	}
	return s.cfg.MaxBody, false
}

// pacedBody is a large body. It may arrive slowly, but each read has to make progress within readTime.
type pacedBody struct {
	io.ReadCloser
	rc  *http.ResponseController
	end time.Time
}

// Read implements io.Reader.
func (p *pacedBody) Read(b []byte) (int, error) {
	next := time.Now().Add(readTime)
	if next.After(p.end) {
		next = p.end
	}
	_ = p.rc.SetReadDeadline(next)
	return p.ReadCloser.Read(b)
}
