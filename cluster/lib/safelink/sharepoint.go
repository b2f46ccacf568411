// SPDX-License-Identifier: Apache-2.0

package safelink

import (
	"regexp"
	"strings"
)

// Outlook and Teams do not wrap a link to SharePoint or OneDrive. They add the parameter xsdata, which
// holds the recipient's email address in base64, and sdata, which signs it.

// separator is an ampersand, as plain text or Markdown writes it.
const separator = `&amp;|\\?&`

var (
	sharePointOrigin = regexp.MustCompile(`(?i)^https?://[a-z0-9.-]+\.sharepoint\.com(?::\d+)?[/?]`)

	// trackingParameter stops at the end of a base64 value, because markup may follow it directly.
	trackingParameter = regexp.MustCompile(`(?i)(?:^\?|` + separator + `)x?sdata=(?:[-_]*[a-z0-9%+/=])*`)

	leadingSeparator = regexp.MustCompile(`^(?:` + separator + `)`)
)

// withoutTracking removes xsdata and sdata from a SharePoint link, and changes no other parameter. It
// returns any other link as it is.
func withoutTracking(link string) string {
	end := strings.IndexByte(link+"#", '#')
	start := strings.IndexByte(link[:end], '?')
	if start < 0 || !sharePointOrigin.MatchString(link) {
		return link
	}

	query := trackingParameter.ReplaceAllString(link[start:end], "")
	query = leadingSeparator.ReplaceAllString(query, "?") // the first parameter was removed
	return link[:start] + query + link[end:]
}
