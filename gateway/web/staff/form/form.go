// SPDX-License-Identifier: Apache-2.0

// Package form parses the forms of the staff pages and represents their validation errors. It also
// builds the options and the column mapping form that several pages share.
package form

import (
	"context"
	"crypto/sha256"
	"fmt"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// Parse parses a URL-encoded or multipart form. The server has already limited the body size.
func Parse(r *http.Request) error {
	kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	switch {
	case err == nil && kind == "multipart/form-data":
		err = r.ParseMultipartForm(web.MaxBody)
		removeFilesAfter(r)
	case err == nil && kind == "application/x-www-form-urlencoded":
		err = r.ParseForm()
	default:
		return web.NewProblem(http.StatusUnsupportedMediaType, web.CodeMediaType, "This page only accepts form submissions.")
	}

	if err == nil {
		return nil
	}
	if p := web.AsProblem(err); p.Code == web.CodeTooLarge {
		return err
	}
	return web.NewProblem(http.StatusBadRequest, web.CodeBadRequest, "The form could not be read. Please open the page again.")
}

// removeFilesAfter deletes the temporary files of large uploads when the request ends. net/http does
// that only for the request that it created, and middleware passes copies to the handlers.
func removeFilesAfter(r *http.Request) {
	if parsed := r.MultipartForm; parsed != nil {
		context.AfterFunc(r.Context(), func() { _ = parsed.RemoveAll() })
	}
}

// CheckLength parses a URL-encoded POST form and rejects it if any value exceeds desk.MaxBody. It
// ignores other requests.
func CheckLength(r *http.Request) error {
	kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if r.Method != http.MethodPost || err != nil || kind != "application/x-www-form-urlencoded" {
		return nil
	}
	if err := Parse(r); err != nil {
		return err
	}

	for _, values := range r.PostForm {
		if slices.ContainsFunc(values, func(v string) bool { return len(Text(v)) > desk.MaxBody }) {
			return web.NewProblem(http.StatusRequestEntityTooLarge, web.CodeTooLarge, TooLong)
		}
	}
	return nil
}

// TooLong is the error message for a value that exceeds desk.MaxBody.
const TooLong = "This text is too long. The limit is 32 KB: about 32,000 characters in English, 16,000 in Greek or Russian, and 10,000 in Chinese."

// Line normalizes a single-line value: it applies Printable and collapses whitespace.
func Line(s string) string {
	return strings.Join(strings.Fields(Printable(s)), " ")
}

// Text normalizes a multi-line value: it converts line endings to LF, applies Printable and trims
// it.
func Text(s string) string {
	s = desk.NormalizeLineBreaks(s)
	return strings.Trim(Printable(s), " \n")
}

// Printable replaces invalid UTF-8 with U+FFFD, and control characters other than tab and newline
// with spaces.
func Printable(s string) string {
	return strings.Map(func(r rune) rune {
		if (r < ' ' && r != '\n' && r != '\t') || r == 0x7f {
			return ' '
		}
		return r
	}, strings.ToValidUTF8(s, "\uFFFD"))
}

// Lines splits a field with one item per line.
func Lines(s string) []string {
	var out []string
	for l := range strings.Lines(Text(s)) {
		l = Line(l)
		if l != "" {
			out = append(out, l)
		}
	}
	return out
}

// Number parses an integer from 0 to limit. An empty string yields 0.
func Number(s string, limit uint64) (n uint64, ok bool) {
	s = strings.TrimSpace(s)
	if s == "" {
		return 0, true
	}
	n, err := strconv.ParseUint(s, 10, 64)
	return n, err == nil && n <= limit
}

// Choice is one option of a form.
type Choice struct {
	Value, Name string
	On          bool // selected
}

// PathNumber parses a path parameter as a positive integer. It returns NotFound if it is invalid.
func PathNumber(r *http.Request, name string) (uint64, error) {
	n, err := strconv.ParseUint(r.PathValue(name), 10, 53)
	if err != nil || n == 0 {
		return 0, &desk.Error{Code: desk.NotFound, Field: name}
	}
	return n, nil
}

// NewChoice returns an option, which is selected if on is true.
func NewChoice(value, name string, on bool) Choice { return Choice{value, name, on} }

// Choices builds options from alternating values and names, selecting the value chosen.
func Choices(chosen string, pairs ...string) (out []Choice) {
	for pair := range slices.Chunk(pairs, 2) {
		out = append(out, Choice{pair[0], pair[1], pair[0] == chosen})
	}
	return out
}

// Field returns the value of a single-line field.
func Field(r *http.Request, name string) string { return Line(r.PostFormValue(name)) }

// Fingerprint hashes the records that a form edits. The form submits it in the field "seen", so
// that concurrent changes can be detected.
func Fingerprint(records ...any) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendln(nil, records...)))
}
