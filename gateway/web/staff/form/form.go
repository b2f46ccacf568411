// SPDX-License-Identifier: Apache-2.0

// Package form parses the forms of the staff pages, and reports what is wrong with them.
package form

import (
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

// Parse parses the body of a form in either encoding. The server has limited its size.
func Parse(r *http.Request) error {
	kind, _, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	switch {
	case err == nil && kind == "multipart/form-data":
		err = r.ParseMultipartForm(web.MaxBody)
	case err == nil && kind == "application/x-www-form-urlencoded":
		err = r.ParseForm()
	default:
		return web.NewProblem(http.StatusUnsupportedMediaType, web.CodeMediaType, "This page takes forms only.")
	}
	if err == nil {
		return nil
	}
	if p := web.AsProblem(err); p.Code == web.CodeTooLarge {
		return err
	}
	return web.NewProblem(http.StatusBadRequest, web.CodeBadRequest, "The form could not be read. Please open the page again.")
}

// CheckLength parses a form without files, and refuses it if one of its texts is longer than any that the desk takes.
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

// TooLong says how long a text may be.
const TooLong = "This text is too long. The desk takes up to 32 KB: about 32,000 letters in English, 16,000 in Greek or Russian, and 10,000 in Chinese."

// Line cleans the value of a single-line field as the desk requires.
func Line(s string) string {
	return strings.Join(strings.Fields(Printable(s)), " ")
}

// Text cleans the value of a multi-line field as the desk requires.
func Text(s string) string {
	s = strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\r", "\n")
	return strings.Trim(Printable(s), " \n")
}

// Printable removes what isn't text: invalid UTF-8, and control characters other than tab and newline.
func Printable(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' && r != '\n' && r != '\t' || r == 0x7f {
			return ' '
		}
		return r
	}, strings.ToValidUTF8(s, "\uFFFD"))
}

// Lines splits a field with one item per line.
func Lines(s string) []string {
	var out []string
	for l := range strings.Lines(Text(s)) {
		if l = Line(l); l != "" {
			out = append(out, l)
		}
	}
	return out
}

// Number parses a whole number from 0 to most; an empty field is 0.
func Number(s string, most uint64) (n uint64, ok bool) {
	if s = strings.TrimSpace(s); s == "" {
		return 0, true
	}
	n, err := strconv.ParseUint(s, 10, 64)
	return n, err == nil && n <= most
}

// Choice is one option of a form.
type Choice struct {
	Value, Name string
	On          bool // it is selected
}

// PathNumber returns a number from the path. If it isn't a number, the error is that of a page that doesn't exist.
func PathNumber(r *http.Request, name string) (uint64, error) {
	n, err := strconv.ParseUint(r.PathValue(name), 10, 53)
	if err != nil || n == 0 {
		return 0, &desk.Error{Code: desk.NotFound, Field: name}
	}
	return n, nil
}

// NewChoice returns an option; on says that it is selected.
func NewChoice(value, name string, on bool) Choice { return Choice{value, name, on} }

// Choices returns options, given as pairs of value and name, with the one called chosen selected.
func Choices(chosen string, pairs ...string) (out []Choice) {
	for pair := range slices.Chunk(pairs, 2) {
		out = append(out, Choice{pair[0], pair[1], pair[0] == chosen})
	}
	return out
}

// Field returns the value of a single-line field.
func Field(r *http.Request, name string) string { return Line(r.PostFormValue(name)) }

// Fingerprint returns what a form keeps, in its field "seen", of the records that it replaces.
func Fingerprint(records ...any) string {
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendln(nil, records...)))
}
