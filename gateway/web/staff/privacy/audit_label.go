// SPDX-License-Identifier: Apache-2.0

package privacy

import (
	"cmp"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/wording"
)

// The names in an audit entry are part of its hash and can't change. This file translates them into
// the terms of the staff pages. Exports keep the stored names.

// auditFieldLabels maps a stored AuditChange.Field to its label, where they differ.
var auditFieldLabels = map[string]string{
	"backups":                    "fallback staff",
	"card":                       "library profile",
	"chats at a time":            "chat limit",
	"days that names are kept":   "retention period in days",
	"e-mail address":             "email address",
	"keeps chats":                "stores transcripts",
	"name for patrons":           "display name",
	"names partners":             "shows partner names",
	"off":                        "disabled",
	"quotes patrons":             "includes message text",
	"seconds until backups ring": "seconds until fallback staff are rung",
	"state":                      "status",
}

// auditSubjectLabels maps a stored AuditEntry.Of to its label, where they differ.
var auditSubjectLabels = map[string]string{
	"canned replies":       "saved replies",
	"figures":              "statistics",
	"figures of libraries": "statistics by library",
	"library":              "data of a library",
	"person":               "data of a patron",
}

// auditAccountLabels maps the X in a stored "X of ACCOUNT" to a format that takes the account.
var auditAccountLabels = map[string]string{
	"device":            "an XMPP client for %s",
	"password":          "%s’s password",
	"second step":       "two-factor authentication for %s",
	"sign-in":           "single sign-on for %s",
	"tickets by e-mail": "tickets by email for %s",
	"XMPP address":      "%s’s XMPP address",
}

// auditSubject returns the noun phrase for a stored AuditEntry.Of.
func auditSubject(of string) string {
	kind, account, _ := strings.Cut(of, " of ")
	if format, ok := auditAccountLabels[kind]; ok {
		return fmt.Sprintf(format, account)
	}
	return "the " + cmp.Or(auditSubjectLabels[of], of)
}

// describeChange describes an AuditChanged entry.
func describeChange(a *desk.AuditEntry) string {
	if a.Of == "library of ticket" {
		return "moved ticket " + form.FormatNonZero(a.Ref) + " to another library"
	}
	if a.Of == "FAQ import" && a.How == desk.AuditRemoved {
		return "undid an import of FAQs"
	}
	if a.Of == "FAQ import" {
		return "imported FAQs"
	}

	kind, name, _ := strings.Cut(a.Of, " ")
	_, owner, _ := strings.Cut(a.Of, " of ")
	verb := cmp.Or(a.How, "changed")

	switch kind {
	case "staff":
		return verb + " " + name + "’s account"
	case desk.AuditBan:
		return verb + " a ban on the patron in chat " + form.FormatNonZero(a.Ref)
	case "sign-ins":
		return "signed out everywhere with “That wasn’t me”"
	case "published":
		return verb + " a " + a.Of
	case "unpublished":
		return verb + " an " + a.Of
	case "earlier":
		return "ran or undid an import of " + name
	case "link":
		return "created a sign-in link for " + owner
	case "token":
		return "created a join token for a new node"
	case "node":
		return cmp.Or(a.How, "added or removed") + " " + a.Of
	case "term":
		if a.Count == 0 {
			return "turned off transcript storage for " + owner
		}
		return "set the retention period of " + owner + " to " + wording.Count(int(a.Count), "day")
	}

	return verb + " " + auditSubject(a.Of)
}
