// SPDX-License-Identifier: Apache-2.0

package manual

import "strings"

// movedPages maps the pages of earlier releases to those that cover their subjects now. The targets
// have no anchor, so that browsers keep the one in the old URL.
var movedPages = map[string]string{
	"staff/forwarding":           "staff/tickets",
	"staff/mail":                 "staff/tickets",
	"staff/phones":               "staff/clients",
	"staff/texts":                "staff/tickets",
	"admin/faq-suggestions":      "admin/help-centre",
	"operations/alerts":          "operations/monitoring",
	"operations/threat-model":    "SECURITY",
	"reference/accounts":         "staff/signing-in",
	"reference/chats":            "staff/chats",
	"reference/earlier-releases": "operations/upgrade",
	"reference/email":            "staff/tickets",
	"reference/jobs":             "operations/monitoring",
	"reference/notifications":    "staff/team-chat",
	"reference/permissions":      "admin/permissions",
	"reference/problems":         "operations/monitoring",
	"reference/tickets":          "staff/tickets",
}

// movedTo returns the URL that replaces url, or "" if it has not moved.
func movedTo(url string) string {
	name := strings.TrimPrefix(url, rootURL+"/")
	if target, ok := movedPages[name]; ok {
		return urlOf(target)
	}
	if sourceOnly(name) {
		return rootURL
	}
	return ""
}

// sourceOnly reports whether a path relative to docs is in the repository but not in Help.
func sourceOnly(file string) bool {
	return strings.HasPrefix(file, "../") || strings.HasPrefix(file, "development/")
}
