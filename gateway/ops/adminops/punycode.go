// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/net/idna"
)

// typedURL splits a URL around its host name. The scheme is optional.
var typedURL = regexp.MustCompile(`(?is)^(\s*(?:https?://)?)([^\s:/?#]+)(.*)$`)

// withPunycodeHost converts the internationalised host name of a typed URL to its xn-- form, which is
// the only one that the desk stores. Other input is returned unchanged, for the caller to validate.
func withPunycodeHost(typed string) string {
	m := typedURL.FindStringSubmatch(typed)
	if m == nil || !strings.ContainsFunc(m[2], func(r rune) bool { return r > unicode.MaxASCII }) {
		return typed
	}

	host, err := idna.Lookup.ToASCII(m[2])
	if err != nil {
		return typed
	}
	return m[1] + host + m[3]
}
