// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"cmp"
	"strings"

	"refdesk/cluster/desk"
)

// AuditLogKept belongs in the result of an erasure that leaves the person's name in the audit log.
const AuditLogKept = "An entry in the audit log may name the person. Entries can't be changed, and are deleted after two years."

// keptPlaces describes each kind of record that an erasure keeps. {id} stands for desk.KeptText.ID.
var keptPlaces = map[desk.KeptKind]struct{ unnamed, named string }{
	desk.KeptFAQ:           {"an FAQ", "FAQ {id}"},
	desk.KeptSharedReply:   {"a saved reply", "saved reply {id}"},
	desk.KeptPersonalReply: {"a personal saved reply", "a personal saved reply of {id}"},
	desk.KeptImportUndo:    {"text that an import replaced, which is kept while it can be undone", ""},
	desk.KeptDepartment:    {"a department's settings", "a text, email rule, tag, location or custom field of department {id}"},
	desk.KeptHolidays:      {"a holiday's name", "the holidays of department {id}"},
	desk.KeptRota:          {"a rota", "the rota of department {id}"},
	desk.KeptWidget:        {"a widget's settings", "the widget of department {id}"},
	desk.KeptLibrary:       {"a library's details", "the details or profile of library {id}"},
	desk.KeptAccount:       {"a staff account", "the account, signature or devices of {id}"},
	desk.KeptSignIn:        {"what single sign-on or LDAP reported about a user", ""},
	desk.KeptSetting:       {"a setting", "the setting {id}"},
	desk.KeptMailAccount:   {"a mail account", "the settings or last error of mail account {id}"},
	desk.KeptSMS:           {"the settings or last error of an SMS number", ""},
	desk.KeptAPIKey:        {"an API key's name", ""},
	desk.KeptWebhook:       {"a webhook or its last response", ""},
}

// KeptText describes a record that still mentions an erased person, such as "the rota of department maps".
func KeptText(text desk.KeptText) string {
	place := keptPlaces[text.Kind]
	return strings.ReplaceAll(cmp.Or(place.named, place.unnamed), "{id}", text.ID)
}

// KeptTexts returns a notice that lists the kinds of record which still mention an erased person. It
// returns "" if kinds is empty.
func KeptTexts(kinds []desk.KeptKind) string {
	if len(kinds) == 0 {
		return ""
	}

	var places []string
	for _, kind := range kinds {
		places = append(places, cmp.Or(keptPlaces[kind].unnamed, string(kind)))
	}
	return "The person is still mentioned in " + List(places) + ". Preview the erasure again to see where."
}
