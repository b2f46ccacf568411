// SPDX-License-Identifier: Apache-2.0

package files

import (
	"errors"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// ErrTooLarge is returned for a file larger than desk.MaxFile.
var ErrTooLarge error = web.TooLarge(Body.TooLarge)

// ErrTextTooLarge is returned for a form that exceeds web.MaxBody, not counting its files.
var ErrTextTooLarge error = web.TooLarge("The text of a form can be up to 64 KiB.")

// Parts streams a multipart form (RFC 7578). Part headers and text fields are held in memory, so
// everything that is read outside of ReadFile is limited to web.MaxBody in total.
type Parts struct {
	reader *multipart.Reader
	body   *limitedBody
}

// NewParts starts reading the body of r. Its error is a *web.Problem.
func NewParts(r *http.Request) (*Parts, error) {
	body := &limitedBody{ReadCloser: r.Body, left: web.MaxBody, exceeded: ErrTextTooLarge}
	r.Body = body

	reader, err := r.MultipartReader()
	switch {
	case errors.Is(err, http.ErrNotMultipart):
		return nil, web.NewProblem(http.StatusUnsupportedMediaType, web.CodeMediaType,
			"The body must be multipart/form-data with a part named file.")
	case err != nil:
		return nil, web.BadRequest("The body has no boundary between its parts.")
	}
	return &Parts{reader: reader, body: body}, nil
}

// Next returns the next part, or nil after the last one. Its error is a *web.Problem.
func (p *Parts) Next() (*multipart.Part, error) {
	part, err := p.reader.NextPart()
	switch {
	case err == nil, err == io.EOF: // a wrapped EOF means that the body is truncated
		return part, nil
	case p.body.left <= 0: // a header that is cut off at the limit is reported as malformed
		return nil, ErrTextTooLarge
	}
	return nil, BodyProblem(err)
}

// ReadFile raises the limit by desk.MaxFile while read consumes the current part.
func (p *Parts) ReadFile(read func() error) error { return p.ReadUpTo(desk.MaxFile, read) }

// ReadUpTo is like ReadFile for a file whose encoding takes up to size bytes.
func (p *Parts) ReadUpTo(size int64, read func() error) error {
	saved := *p.body
	defer func() { *p.body = saved }()

	p.body.left += size
	p.body.exceeded = ErrTooLarge
	return read()
}

// PartName returns the sanitized file name of a part.
func PartName(p *multipart.Part) string {
	// Part.FileName would cut the name at a slash.
	_, params, _ := mime.ParseMediaType(p.Header.Get("Content-Disposition"))

	// Browsers send a quotation mark in a name as %22 (HTML, "Multipart form data").
	name := strings.ReplaceAll(params["filename"], "%22", `"`)
	return desk.FileName(strings.ToValidUTF8(name, "_"))
}

// BodyProblem converts an error from reading a part to a *web.Problem.
func BodyProblem(err error) error {
	if problem, ok := errors.AsType[*web.Problem](err); ok {
		return problem
	}
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		return ErrTooLarge
	}
	return web.BadRequest("The body is broken, or did not arrive whole; send it again.")
}

// limitedBody limits how many bytes can be read. The limit may change between reads.
type limitedBody struct {
	io.ReadCloser
	left     int64
	exceeded error // returned at the limit
}

// Read implements io.Reader.
func (l *limitedBody) Read(b []byte) (int, error) {
	if l.left <= 0 {
		return 0, l.exceeded
	}

	n, err := l.ReadCloser.Read(b[:min(int64(len(b)), l.left)])
	l.left -= int64(n)
	return n, err
}
