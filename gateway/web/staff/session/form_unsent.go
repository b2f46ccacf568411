// SPDX-License-Identifier: Apache-2.0

package session

import (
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
		for _, secret := range []string{"password", "secret", "code", "token"} {
			if strings.Contains(strings.ToLower(name), secret) {
				return nil
			}
		}
		for _, v := range values {
			written := strings.TrimSpace(v)
			unsent.Fields = append(unsent.Fields, unsentField{
				Name:    name,
				Value:   v,
				Written: strings.ContainsAny(written, " \n"),
				Long:    strings.Contains(written, "\n") || len(written) > 200,
			})
		}
	}

	if len(unsent.Fields) > maxUnsentFields {
		return nil
	}

	slices.SortStableFunc(unsent.Fields, func(a, b unsentField) int { return strings.Compare(a.Name, b.Name) })
	return unsent
}
