// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// A command only names what it changed (see auditChange). This file derives the old and new values
// by comparing the audited fields of the records that the command wrote.

// AuditChange is a change to one field. An empty value means unset.
type AuditChange struct {
	Field    string
	From, To string
	Hidden   bool // the values are free text, an address or a secret, and are omitted
}

// Values of AuditEntry.How.
const (
	AuditAdded   = "added"
	AuditRemoved = "removed"
)

// fact is the name and value of an audited field of a record.
type fact struct {
	field, value string
	hidden       bool
}

// exists is a pseudo-field that changes when a record is added or removed.
var exists = fact{value: "yes"}

// shown returns a field whose value is safe to log: a number, an enum value, an ID or a host name.
func shown(field string, value any) fact {
	f := fact{field: field}
	switch v := value.(type) {
	case bool:
		f.value = "no"
		if v {
			f.value = "yes"
		}
	case []string:
		f.value = strings.Join(slices.Sorted(slices.Values(v)), ", ")
	default:
		f.value = fmt.Sprint(v)
		if f.value == "0" {
			f.value = ""
		}
	}

	return f
}

// hidden returns a field whose changes are logged without the values.
func hidden(field string, values ...string) fact {
	return fact{field: field, value: strings.Trim(strings.Join(values, "\x00"), "\x00"), hidden: true}
}

// factsOf returns a record's name in the audit log and its audited fields, or nothing if the record
// is not audited. Apply stores these strings, so changing one requires a feature level.
func factsOf(r record) (of string, facts []fact) {
	switch x := r.(type) {
	case *Staff:
		return "staff " + x.Account, []fact{
			exists,
			shown("role", x.Role),
			shown("departments", x.Departments),
			shown("disabled", x.Disabled),
			shown("chats at a time", x.Limit),
			hidden("name", x.Name),
			hidden("name for patrons", x.PublicName),
			hidden("e-mail address", x.Email),
		}
	case *Device:
		return "device of " + x.Account, []fact{exists}
	case *SecondFactor:
		return "second step of " + x.Account, []fact{exists, hidden("secret", string(x.Secret))}
	case *Identity:
		return "sign-in of " + x.Account, []fact{exists, shown("provider or directory", x.Issuer)}
	case *StaffAddress:
		return "XMPP address of " + x.Account, []fact{exists, hidden("address", x.Address), shown("state", x.State)}
	case *StaffMail:
		return "tickets by e-mail of " + x.Account, []fact{exists}
	case *Department:
		return "department " + x.ID, []fact{
			exists,
			shown("also answered by", x.AnsweredBy),
			shown("backups", x.Backups),
			shown("keeps chats", !x.NoStore),
			shown("days that names are kept", int64(x.RetentionPeriod()/(24*time.Hour))),
		}
	case *Library:
		return "library " + x.ID, []fact{
			exists,
			shown("departments", x.Departments),
			shown("colour", x.Color),
			shown("seconds until backups ring", x.RingBackup),
			hidden("name", x.Name),
			hidden("website", x.URL),
			hidden("card", x.Card),
			hidden("helpline", x.Helpline),
			shown("contacts", x.Contacts),
			shown("removed", x.Left != 0),
			shown("names partners", x.NamesPartners),
			hidden("synonyms", x.Synonyms),
		}
	case *MailAccount:
		return "mail account " + x.ID, []fact{
			exists,
			shown("departments", x.Departments),
			shown("provider", x.Provider),
			shown("off", x.Off),
			shown("mailbox confirmed", x.Confirmed),
			shown("SMTP server", x.Server),
			shown("SMTP encryption", x.TLS),
			shown("IMAP server", x.IMAP),
			shown("IMAP encryption", x.IMAPTLS),
			shown("sign-in", x.SignIn),
			hidden("address", x.Address),
			hidden("folder", x.Folder),
			hidden("user", x.User, x.IMAPUser),
			hidden("OAuth client", x.Client, x.Tenant, x.AuthURL, x.TokenURL, x.DeviceURL),
		}
	case *MailSecret:
		return "mail account " + x.Account, []fact{hidden("password or token", string(x.Sealed))}
	case *Webhook:
		return "webhook " + x.ID, []fact{
			exists,
			shown("host", x.Host),
			shown("events", strings.Trim(fmt.Sprint(x.Types), "[]")),
			shown("department", x.Department),
			shown("quotes patrons", x.Text),
		}
	case *Node:
		if !x.Gone {
			return "node " + x.ID, []fact{exists, shown("address", x.Address)}
		}
	case *PatronList:
		return x.auditName(), []fact{shown("people", x.Count)}
	case *FAQ:
		return x.auditName(), []fact{exists}
	case *Setting:
		return "setting " + x.Name, settingFacts(x)
	}
	return "", nil
}

func settingFacts(x *Setting) (facts []fact) {
	switch row, chosen := SettingNamed(x.Name); {
	case x.Name == sitesSetting: // one by one, because there may be hundreds
		for site := range strings.FieldsSeq(x.Value) {
			facts = append(facts, shown(site, "allowed"))
		}
		return facts
	case strings.HasPrefix(x.Name, ClockPrefix), chosen && !row.Words:
		return []fact{{field: "value", value: x.Value}}
	}
	return []fact{hidden("value", x.Value)}
}

// noteFacts tracks the audited fields of a record that the command writes (written is true), or
// that it replaces or removes. A field's From is its value when the command first touched it.
func (s *state) noteFacts(r record, written bool) {
	if !s.has(featureAuditDetails) {
		return
	}

	of, facts := factsOf(r)
	for _, f := range facts {
		if s.changes == nil {
			s.changes = map[string][]AuditChange{}
		}

		i := slices.IndexFunc(s.changes[of], func(c AuditChange) bool { return c.Field == f.field })
		switch {
		case i < 0 && written:
			s.changes[of] = append(s.changes[of], AuditChange{Field: f.field, To: f.value, Hidden: f.hidden})
		case i < 0:
			s.changes[of] = append(s.changes[of], AuditChange{Field: f.field, From: f.value, Hidden: f.hidden})
		case written:
			s.changes[of][i].To = f.value
		default:
			s.changes[of][i].To = ""
		}
	}
}

// auditChanges writes the deferred AuditChanged entries, each with its changed fields.
func (s *state) auditChanges() {
	for _, a := range s.changed {
		for _, c := range s.changes[a.Of] {
			switch {
			case c.From == c.To:
			case c.Field == exists.field && c.To == "":
				a.How = AuditRemoved
			case c.Field == exists.field:
				a.How = AuditAdded
			case c.Hidden:
				a.Changes = append(a.Changes, AuditChange{Field: c.Field, Hidden: true})
			default:
				a.Changes = append(a.Changes, c)
			}
		}

		if a.How != "" { // hidden and false fields say nothing about an added or removed record
			a.Changes = slices.DeleteFunc(a.Changes, func(c AuditChange) bool { return c.Hidden || c.From+c.To == "no" })
		}
		s.appendAudit(a)
	}
}
