// SPDX-License-Identifier: Apache-2.0

package web

import (
	"fmt"
	"io"
	"net/http"
	"time"
)

// Request and response timeouts. RegisterLongLived lifts them for streams.
const (
	readTimeout   = 15 * time.Second // for an ordinary body, or between two reads of an upload
	writeTimeout  = 45 * time.Second
	uploadTimeout = 10 * time.Minute // for a whole upload
)

// BodyLimit limits the request bodies of a route.
type BodyLimit struct {
	Max      int64  // bytes
	Upload   bool   // the body may take minutes, as long as data keeps arriving
	TooLarge string // error message for a Content-Length above Max; by default it states Max

	// Partial lets the handler read the first Max bytes of a larger body, so that it can tell
	// which part is too large.
	Partial bool
}

// Limits for bodies without files. Config.MaxBody replaces the first and can raise the second.
var (
	SmallBody     = BodyLimit{Max: MaxBody}
	StaffFormBody = BodyLimit{Max: MaxStaffBody}
)

// UploadBody returns the limit for a file of up to maxFile bytes in a body of up to maxBody bytes.
func UploadBody(maxFile, maxBody int64) BodyLimit {
	size := fmt.Sprintf("%d MB", maxFile>>20)
	if maxFile < 1<<20 {
		size = fmt.Sprintf("%d KB", maxFile>>10)
	}
	return BodyLimit{Max: maxBody, Upload: true, TooLarge: "Files can be up to " + size + "."}
}

// setDeadlines limits the time to read the body and to write the response. A server-wide read
// timeout would end long polls, because net/http keeps reading the idle connection.
func setDeadlines(w http.ResponseWriter, r *http.Request) {
	rc := http.NewResponseController(w)
	now := time.Now()

	// Ignore errors: httptest.ResponseRecorder does not support deadlines.
	_ = rc.SetWriteDeadline(now.Add(writeTimeout))
	if r.ContentLength != 0 {
		_ = rc.SetReadDeadline(now.Add(readTimeout))
	}
}

// limitBody applies a route's limit to r.Body. It rejects a Content-Length above the limit.
func (s *Server) limitBody(w http.ResponseWriter, r *http.Request, body BodyLimit) error {
	if r.ContentLength == 0 {
		return nil
	}

	switch body {
	case SmallBody:
		body.Max = s.cfg.MaxBody
	case StaffFormBody:
		body.Max = max(body.Max, s.cfg.MaxBody)
	}

	if r.ContentLength > body.Max && !body.Partial {
		w.Header().Set("Connection", "close")
		if body.TooLarge != "" {
			return TooLarge(body.TooLarge)
		}
		return &http.MaxBytesError{Limit: body.Max}
	}

	if body.Upload {
		rc := http.NewResponseController(w)
		deadline := time.Now().Add(uploadTimeout)
		_ = rc.SetWriteDeadline(deadline.Add(writeTimeout))
		r.Body = &pacedBody{r.Body, rc, deadline}
	}
	r.Body = http.MaxBytesReader(w, r.Body, body.Max)
	return nil
}

// pacedBody is the body of an upload. It may arrive slowly, but each read must make progress within
// readTimeout.
type pacedBody struct {
	io.ReadCloser
	rc       *http.ResponseController
	deadline time.Time
}

// Read implements io.Reader.
func (p *pacedBody) Read(b []byte) (int, error) {
	next := time.Now().Add(readTimeout)
	if next.After(p.deadline) {
		next = p.deadline
	}
	_ = p.rc.SetReadDeadline(next)
	return p.ReadCloser.Read(b)
}
