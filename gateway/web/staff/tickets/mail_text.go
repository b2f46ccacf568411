// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"bytes"
	"encoding/base64"
	"io"
	"mime"
	"mime/multipart"
	"mime/quotedprintable"
	"net/mail"
	"strings"

	"refdesk/gateway/web/staff/form"
)

// This file parses outgoing email for display in the Outbox. The desk composes these messages, but
// they contain untrusted text. A message that cannot be parsed is shown raw.

const (
	maxMailParts = 50
	maxMailDepth = 4
)

// mailSubject returns the decoded subject of a raw message, or "".
func mailSubject(body []byte) string {
	m, err := mail.ReadMessage(bytes.NewReader(body))
	if err != nil {
		return ""
	}
	return decodeHeader(m.Header.Get("Subject"))
}

// decodeHeader decodes RFC 2047 encoded words and returns a single line.
func decodeHeader(s string) string {
	words := mime.WordDecoder{}
	if d, err := words.DecodeHeader(s); err == nil {
		s = d
	}
	return form.Line(s)
}

// mailText returns a raw message's sender, plain-text body and attachment names.
func mailText(body []byte) (from, text string, attached []string) {
	m, err := mail.ReadMessage(bytes.NewReader(body))
	if err != nil {
		return "", form.Printable(string(body)), nil
	}

	p := mailParts{}
	p.read(m.Header.Get("Content-Type"), m.Header.Get("Content-Transfer-Encoding"), "", m.Body, 0)
	if !p.found {
		p.text = string(body)
	}
	return decodeHeader(m.Header.Get("From")), form.Text(p.text), p.attached
}

// mailParts accumulates the text and attachment names while walking a MIME tree.
type mailParts struct {
	text     string
	found    bool
	attached []string
	n        int
}

func (p *mailParts) read(contentType, encoding, disposition string, body io.Reader, depth int) {
	kind, params, err := mime.ParseMediaType(contentType)
	if err != nil {
		kind = "text/plain"
	}

	_, file, err := mime.ParseMediaType(disposition)
	switch {
	case disposition != "" && err == nil && file["filename"] != "":
		p.attached = append(p.attached, form.Line(file["filename"]))
	case strings.HasPrefix(kind, "multipart/") && depth < maxMailDepth:
		r := multipart.NewReader(body, params["boundary"])
		for p.n < maxMailParts {
			part, err := r.NextRawPart()
			if err != nil {
				return
			}
			p.n++
			h := part.Header
			p.read(h.Get("Content-Type"), h.Get("Content-Transfer-Encoding"), h.Get("Content-Disposition"), part, depth+1)
		}
	case kind == "text/plain" && !p.found:
		switch strings.ToLower(strings.TrimSpace(encoding)) {
		case "quoted-printable":
			body = quotedprintable.NewReader(body)
		case "base64":
			body = base64.NewDecoder(base64.StdEncoding, body)
		}

		data, err := io.ReadAll(body)
		p.text = string(data)
		p.found = err == nil || len(data) > 0
		if strings.EqualFold(params["format"], "flowed") {
			p.text = unflow(p.text)
		}
	}
}

// unflow decodes format=flowed text, in which a trailing space marks a soft line break (RFC 3676
// §4.1).
func unflow(s string) string {
	var b strings.Builder
	for l := range strings.Lines(strings.ReplaceAll(s, "\r\n", "\n")) {
		l = strings.TrimSuffix(l, "\n")
		quoted := strings.HasPrefix(l, ">")
		if !quoted {
			l = strings.TrimPrefix(l, " ")
		}

		b.WriteString(l)
		if !strings.HasSuffix(l, " ") || l == "-- " || quoted {
			b.WriteByte('\n')
		}
	}

	return b.String()
}
