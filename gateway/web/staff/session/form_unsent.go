// SPDX-License-Identifier: Apache-2.0

package session

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"refdesk/gateway/web"
)

// unsentForm is a submitted form that could not be committed. The error page offers to resubmit it
// with the same idempotency key, which is safe even if the first attempt eventually succeeds.
type unsentForm struct {
	Action  string
	TooLong bool // a field exceeds the length limit
	Fields  []unsentField
}

// unsentField is one form value. Free text (Written) is shown for editing; other values are hidden.
type unsentField struct {
	Name, Value string
	Written     bool
	Long        bool // needs a textarea
}

// maxUnsentFields limits the size of an unsentForm. Real forms have far fewer fields.
const maxUnsentFields = 500

// unsentFormOf returns the request's form if it can be resubmitted, or nil. Uploads cannot be
// restored, and secrets must not be echoed in a page.
func unsentFormOf(r *http.Request, p *web.Problem) *unsentForm {
	retryable := p.Code == web.CodeUnavailable || p.Code == web.CodeTooLarge
	plainForm := r.Method == http.MethodPost && r.MultipartForm == nil && len(r.PostForm) > 0
	if !retryable || !plainForm {
		return nil
	}

	unsent := &unsentForm{Action: r.URL.RequestURI(), TooLong: p.Code == web.CodeTooLarge}
	for name, values := range r.PostForm {
		if isSecret(name) {
			return nil
		}
		for _, v := range values {
			unsent.Fields = append(unsent.Fields, newUnsentField(name, v))
		}
	}

	if len(unsent.Fields) > maxUnsentFields {
		return nil
	}

	slices.SortStableFunc(unsent.Fields, func(a, b unsentField) int { return strings.Compare(a.Name, b.Name) })
	return unsent
}

// typedTexts returns the free text of a form that RequireFields has refused, for the user to copy.
func typedTexts(r *http.Request, p *web.Problem) (texts []unsentField) {
	if p.Code != codeOutdatedForm || len(r.PostForm) > maxUnsentFields {
		return nil
	}

	for _, name := range slices.Sorted(maps.Keys(r.PostForm)) {
		if f := newUnsentField(name, r.PostForm.Get(name)); (f.Written || f.Long) && !isSecret(name) {
			texts = append(texts, f)
		}
	}
	return texts
}

func newUnsentField(name, value string) unsentField {
	written := strings.TrimSpace(value)
	return unsentField{
		Name:    name,
		Value:   value,
		Written: strings.ContainsAny(written, " \n"),
		Long:    strings.Contains(written, "\n") || len(written) > 200,
	}
}

func isSecret(field string) bool {
	return slices.ContainsFunc([]string{"password", "secret", "code", "token"}, func(word string) bool {
		return strings.Contains(strings.ToLower(field), word)
	})
}
