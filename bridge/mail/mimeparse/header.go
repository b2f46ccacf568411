// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bytes"
	"slices"
	"strings"

	"refdesk/bridge/mail/internal/mailtext"
	"refdesk/cluster/desk/lazyregexp"
)

// Field is one field of a header, unfolded but not decoded.
type Field struct{ Name, Value string }

// Header lists fields in message order. The first was added most recently.
type Header []Field

// Raw returns the undecoded value of the first field with the name, or "".
func (h Header) Raw(name string) string {
	for _, f := range h {
		if strings.EqualFold(f.Name, name) {
			return f.Value
		}
	}
	return ""
}

// Has reports whether the field is present, even if empty.
func (h Header) Has(name string) bool {
	return slices.ContainsFunc(h, func(f Field) bool { return strings.EqualFold(f.Name, name) })
}

// All returns the values of all fields with the name, in order.
func (h Header) All(name string) []string {
	var all []string
	for _, f := range h {
		if strings.EqualFold(f.Name, name) {
			all = append(all, f.Value)
		}
	}
	return all
}

// Text is like Raw, but decodes encoded words and removes control characters.
func (h Header) Text(name string) string { return mailtext.OneLine(decodeWords(h.Raw(name))) }

// maxFields limits the fields and stray lines of one header.
const maxFields = 10_000

// headerLines parses a header line by line. A malformed field affects only that field, never the
// whole message.
type headerLines struct {
	fields   []Field
	value    []byte   // unfolded value of the last field, if it has continuation lines
	junk     [][]byte // non-field lines, kept in case they turn out to be the body
	size     int
	limit    int
	top      bool // this is the top-level header
	overflow bool // limit was exceeded
}

// add parses one line without its line ending. It returns false if the body has started without an
// empty line.
func (h *headerLines) add(line []byte) bool {
	if bytes.IndexByte(line, 0) >= 0 {
		line = bytes.ReplaceAll(line, []byte{0}, nil)
	}

	h.size += len(line)
	if h.size > h.limit || len(h.fields)+len(h.junk) >= maxFields {
		h.overflow = true
		return true
	}
	if h.top && len(h.fields) == 0 && len(h.junk) == 0 && isMboxLine(line) {
		return true
	}

	// Treat a bare CR, which RFC 5322 §2.2 forbids, as a line break.
	for i, l := range bytes.SplitN(line, []byte{'\r'}, maxFields) {
		if !h.addOne(l, i == 0) {
			return false
		}
	}
	return true
}

func (h *headerLines) addOne(l []byte, first bool) bool {
	if len(l) == 0 {
		return true
	}

	name, value, ok := splitField(l)
	switch {
	case ok:
		h.all()
		h.fields = append(h.fields, Field{name, value})
	case len(h.fields) == 0:
		h.junk = append(h.junk, bytes.Clone(l))
		return h.top || !first // a part that starts with text has no header
	case l[0] == ' ' || l[0] == '\t':
		h.continueField(l)
	default:
		// This is usually a continuation line that lost its indentation.
		h.junk = append(h.junk, bytes.Clone(l))
		h.continueField(l)
	}

	return true
}

// continueField appends a continuation line to the last field.
func (h *headerLines) continueField(line []byte) {
	if h.value == nil {
		h.value = []byte(h.fields[len(h.fields)-1].Value)
	}
	h.value = append(append(h.value, ' '), bytes.TrimSpace(line)...)
}

// all returns the fields parsed so far.
func (h *headerLines) all() Header {
	if h.value != nil {
		h.fields[len(h.fields)-1].Value = string(h.value)
		h.value = nil
	}
	return h.fields
}

// isMboxLine reports whether line is an mbox "From " separator, possibly escaped.
func isMboxLine(line []byte) bool {
	return bytes.HasPrefix(line, []byte("From ")) || bytes.HasPrefix(line, []byte(">From "))
}

// splitField splits a line into name and value. It tolerates spaces before the colon.
func splitField(l []byte) (name, value string, ok bool) {
	i := bytes.IndexByte(l, ':')
	if i <= 0 || i > 128 {
		return "", "", false
	}

	n := bytes.TrimRight(l[:i], " \t")
	if len(n) == 0 || slices.ContainsFunc(n, func(c byte) bool { return c <= ' ' || c >= 127 }) {
		return "", "", false
	}
	return string(n), string(bytes.TrimSpace(l[i+1:])), true
}

var msgID = lazyregexp.New(`<[^<>\s]+>`)

// MessageIDs extracts the distinct Message-IDs, skipping comments, names and truncated IDs.
func MessageIDs(values []string) []string {
	const limit = 500 // more than any real thread
	var ids []string
	seen := map[string]bool{}
	for _, v := range values {
		for _, id := range msgID().FindAllString(v, limit) {
			if len(id) > 998 || seen[id] || len(ids) == limit {
				continue
			}
			seen[id] = true
			ids = append(ids, ToUTF8(id))
		}
	}

	return ids
}

// ParseHeader parses an in-memory header, such as that of a bounced message.
func ParseHeader(b []byte) Header {
	h := headerLines{limit: 64 << 10, top: true}
	for line := range bytes.Lines(b) {
		line = bytes.TrimRight(line, "\r\n")
		if len(line) == 0 && len(h.fields) > 0 {
			break
		}
		h.add(line)
	}

	return h.all()
}
