// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bytes"
	"io"
	"strings"
)

// MaxCapture limits the bytes kept of a report, a returned header or a preamble.
const MaxCapture = 256 << 10

// maxAttempts limits each kind of fallback that reads a part a second time.
const maxAttempts = 5

// Section is one piece of the body, with its plain text and HTML alternatives.
type Section struct {
	Plain, HTML []byte
	hasPlain    bool
	HasHTML     bool
}

// parser walks the MIME tree of a message.
type parser struct {
	m        *Result
	to       Destination
	limits   limits
	s        *source
	parts    int
	textSize int
	in       int // as Attachment.In; if positive, containers are not unpacked
	opened   int // containers unpacked so far
	nested   []Attachment
	rawNames []rawFileName
	declared string // see declareCharset

	partHeaders int // bytes in the headers of all parts
	innerText   int // bytes of text in attached messages
	reparsed    int // multiparts that were read again with another boundary
}

// partContext describes a part's position in the MIME tree.
type partContext struct {
	depth         int
	alternative   bool // a direct child of multipart/alternative
	inAlternative bool // nested in such a child, so its text joins the same section
	report        bool
	digest        bool
	top           bool
}

// entity reads one header and its body, up to a boundary or the end.
func (ps *parser) entity(p partContext) {
	h, early, ended := ps.header(p)
	if p.top {
		ps.m.Header = h
	}

	ct := parseMedia(h.Raw("Content-Type"))
	if !strings.Contains(ct.Value, "/") {
		ct.Value = "text/plain"
		if p.digest {
			ct.Value = "message/rfc822" // RFC 2046 §5.1.5
		}
	}

	if p.top {
		ps.m.ContentType = ct
	}

	switch {
	case ended && ct.is("multipart/"):
		ps.leaf(p, nil, Media{Value: "text/plain"}, bytes.NewReader(early))
	case ended:
		ps.leaf(p, h, ct, bytes.NewReader(early))
	case ct.is("multipart/"):
		ps.s.unread(early)
		ps.multipart(p, h, ct)
	default:
		ps.s.unread(early)
		ps.leaf(p, h, ct, &bodyReader{s: ps.s})
	}
}

// header reads a header. early holds any body lines that were consumed, and ended reports whether
// the part ends after them.
func (ps *parser) header(p partContext) (fields Header, early []byte, ended bool) {
	ps.s.hit = hitNone
	h := headerLines{limit: ps.limits.header, top: p.top}
	if !p.top {
		defer func() { ps.partHeaders += h.size }()
	}

	blank := false
	for {
		line, ok := ps.s.next()
		if !ok {
			ended = true
			break
		}

		line = bytes.TrimRight(line, "\n")
		line = bytes.TrimSuffix(line, []byte("\r"))
		if len(bytes.Trim(line, "\r\x00")) == 0 {
			if p.top && len(h.fields) == 0 && len(h.junk) == 0 && h.size < 64<<10 {
				h.size++ // empty lines before the header
				continue
			}
			blank = true
			break
		}

		if !h.add(line) {
			return h.all(), h.junkAsBody(), false
		}
	}

	if h.overflow {
		ps.m.AddProblem(ProblemHeader)
	}
	// Without any field or an empty line, the non-field lines are the body.
	if len(h.fields) == 0 || !blank {
		early = h.junkAsBody()
		if blank && len(early) > 0 {
			early = append(early, '\n')
		}
	}
	return h.all(), early, ended
}

// junkAsBody returns the non-field lines as body text.
func (h *headerLines) junkAsBody() []byte {
	if len(h.junk) == 0 {
		return nil
	}
	return append(bytes.Join(h.junk, []byte("\n")), '\n')
}

// multipart parses a multipart body. The preamble is used as the text if the boundary never
// appears.
func (ps *parser) multipart(p partContext, h Header, ct Media) {
	if p.depth >= ps.limits.depth {
		ps.m.AddProblem(ProblemDepth)
		ps.drain()
		return
	}

	boundary := strings.TrimRight(ct.Params["boundary"], " \t")
	boundary = boundary[:min(len(boundary), 1000)]
	if boundary == "" {
		boundary = ps.guessBoundary()
	}

	level := len(ps.s.open)
	if boundary != "" {
		ps.s.open = append(ps.s.open, boundary)
	}

	pre, _ := capture(&bodyReader{s: ps.s}, MaxCapture)
	if boundary == "" || ps.s.hit != level || (ps.s.closed && len(bytes.TrimSpace(pre)) > 0) {
		ps.s.open = ps.s.open[:level]
		ps.m.AddProblem(ProblemBoundary)
		ps.recoverMultipart(p, h, pre)
		return
	}

	in := partContext{
		depth:       p.depth + 1,
		alternative: ct.Value == "multipart/alternative",
		report:      p.report || ct.Value == "multipart/report",
		digest:      ct.Value == "multipart/digest",
	}

	in.inAlternative = !in.alternative && (p.alternative || p.inAlternative)
	if in.alternative {
		ps.m.Sections = append(ps.m.Sections, Section{})
	}

	for ps.s.hit == level && !ps.s.closed {
		ps.parts++
		if ps.parts > ps.limits.parts || ps.partHeaders > ps.limits.header {
			ps.m.AddProblem(ProblemParts)
			break
		}
		ps.entity(in)
	}

	if ps.s.hit == hitEOF {
		ps.m.AddProblem(ProblemEnd)
	}

	ps.s.open = ps.s.open[:level]
	if ps.s.hit >= level {
		ps.s.hit = hitNone
		ps.drain() // the epilogue
	}
}

// drain skips to the next boundary of an outer multipart.
func (ps *parser) drain() { _, _ = io.Copy(io.Discard, &bodyReader{s: ps.s}) }

// guessBoundary infers a missing boundary parameter from the first line that looks like a
// delimiter.
func (ps *parser) guessBoundary() string {
	var seen []byte
	found := ""
	for n := 0; n < 50 && len(seen) < chunkSize && found == ""; n++ {
		line, ok := ps.s.next()
		if !ok {
			break
		}
		seen = append(seen, line...)
		found = boundaryLike(line)
	}

	ps.s.unread(seen)
	return found
}

func boundaryLike(line []byte) string {
	t := bytes.TrimRight(line, " \t\r\n")
	if len(t) < 7 || len(t) > 80 || !bytes.HasPrefix(t, []byte("--")) ||
		bytes.ContainsAny(t, " \t") || len(bytes.Trim(t, "-")) == 0 {
		return ""
	}
	return string(t[2:])
}

// recoverMultipart handles a multipart whose declared boundary never appeared. It retries with the
// boundary that the body seems to use, or else treats the body as plain text.
func (ps *parser) recoverMultipart(p partContext, h Header, pre []byte) {
	t := bytes.TrimLeft(pre, "\r\n")
	first, _, _ := bytes.Cut(t, []byte("\n"))
	if b := boundaryLike(first); b != "" && p.depth < ps.limits.depth && ps.reparsed < maxAttempts {
		ps.reparsed++
		outer := ps.s
		ps.s = newSource(outer.ctx, bytes.NewReader(pre))
		p.depth++
		ps.multipart(p, h, Media{Value: "multipart/mixed", Params: map[string]string{"boundary": b}})
		ps.s = outer
		return
	}

	encoding := Header{{"Content-Transfer-Encoding", h.Raw("Content-Transfer-Encoding")}}
	ps.leaf(p, encoding, Media{Value: "text/plain"}, bytes.NewReader(pre))
}

// capture reads up to limit bytes and discards the rest. more reports whether anything was
// discarded.
func capture(r io.Reader, limit int) (first []byte, more bool) {
	first, _ = io.ReadAll(io.LimitReader(r, int64(limit)))
	rest, _ := io.Copy(io.Discard, r)
	return first, rest > 0
}
