// SPDX-License-Identifier: Apache-2.0

package webhook

import (
	"net/http"
	"net/url"
	"strings"

	"refdesk/bridge/maildial"
)

const (
	maxExcerpt = 300 // bytes
	// minSecretLength keeps parts of a URL such as "v1" or "api" from being removed from other words.
	minSecretLength = 6
)

// responseExcerpt returns the start of an error response, for admins. Endpoints may echo the request,
// so it omits the URL and token, and quotes no response to a patron's text, which erasure would miss.
func responseExcerpt(r *http.Request, m Message, body string) string {
	if strings.TrimSpace(body) == "" {
		return ""
	}
	if m.Data.Text != "" || m.Data.Subject != "" {
		return "send a test to see its response"
	}

	if path := r.URL.RequestURI(); path != "/" {
		body = strings.ReplaceAll(body, path, "/…")
	}

	credentials := r.URL.RequestURI() + " " + r.Header.Get("Authorization")
	isSeparator := func(c rune) bool { return strings.ContainsRune("/?&= ", c) }
	for part := range strings.FieldsFuncSeq(credentials, isSeparator) {
		decoded, _ := url.PathUnescape(part) // empty if malformed
		for _, secret := range []string{part, decoded} {
			if len(secret) >= minSecretLength {
				body = strings.ReplaceAll(body, secret, "…")
			}
		}
	}
	return shorten(maildial.OneLine(body), maxExcerpt)
}
