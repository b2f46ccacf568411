// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package privacy

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestDescribeChange(t *testing.T) {
	for want, entry := range map[string]desk.AuditEntry{
		"added two-factor authentication for ana":     {Of: "second step of ana", How: desk.AuditAdded},
		"changed the saved replies":                   {Of: "canned replies"},
		"changed the library north":                   {Of: "library north"},
		"changed the patron directory of north":       {Of: "patron directory of north"},
		"imported FAQs":                               {Of: "FAQ import"},
		"undid an import of FAQs":                     {Of: "FAQ import", How: desk.AuditRemoved},
		"created a sign-in link for ana":              {Of: "link to sign in of ana"},
		"moved ticket 7 to another library":           {Of: "library of ticket", Ref: 7},
		"set the retention period of maps to 30 days": {Of: "term of maps", Count: 30},
		"turned off transcript storage for maps":      {Of: "term of maps"},
	} {
		if got := describeChange(&entry); got != want {
			t.Errorf("describeChange(%q) = %q, want %q", entry.Of, got, want)
		}
	}
}

func TestAuditLink(t *testing.T) {
	for of, want := range map[string]string{
		"second step of ana":        "/people/ana",
		"term of maps":              "/departments/maps",
		"library of ticket":         "/tickets/7",
		"patron directory of north": "/libraries/north",
	} {
		if got := auditLink(&desk.AuditEntry{What: desk.AuditChanged, Of: of, Ref: 7}); got != want {
			t.Errorf("auditLink(%q) = %q, want %q", of, got, want)
		}
	}
}
