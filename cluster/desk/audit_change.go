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
	From, To string `departure:"history"`
	Hidden   bool   // the values are free text, an address or a secret, and are omitted
}

// Values of AuditEntry.How.
const (
	AuditAdded   = "added"
	AuditRemoved = "removed"
)

// auditField is the name and value of an audited field of a record.
type auditField struct {
	field, value string
	hidden       bool
}

// existsField is a pseudo-field that changes when a record is added or removed.
var existsField = auditField{value: "yes"}

// shownField returns a field whose value is safe to log: a number, an enum value, an ID or a host name.
func shownField(field string, value any) auditField {
	f := auditField{field: field}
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

// hiddenField returns a field whose changes are logged without the values.
func hiddenField(field string, values ...string) auditField {
	return auditField{field: field, value: strings.Trim(strings.Join(values, "\x00"), "\x00"), hidden: true}
}

// auditFieldsOf returns a record's name in the audit log and its audited fields, or nothing if the record
// is not audited. Apply stores these strings, so changing one requires a feature level.
func auditFieldsOf(r record) (of string, facts []auditField) {
	switch x := r.(type) {
	case *Staff:
		return "staff " + x.Account, []auditField{
			existsField,
			shownField("role", x.Role),
			shownField("departments", x.Departments),
			shownField("disabled", x.Disabled),
			shownField("chats at a time", x.Limit),
			hiddenField("name", x.Name),
			hiddenField("name for patrons", x.PublicName),
			hiddenField("e-mail address", x.Email),
		}
	case *Device:
		return "device of " + x.Account, []auditField{existsField}
	case *SecondFactor:
		return "second step of " + x.Account, []auditField{existsField, hiddenField("secret", string(x.Secret))}
	case *Identity:
		return "sign-in of " + x.Account, []auditField{existsField, shownField("provider or directory", x.Issuer)}
	case *StaffAddress:
		return "XMPP address of " + x.Account, []auditField{existsField, hiddenField("address", x.Address), shownField("state", x.State)}
	case *StaffMail:
		return "tickets by e-mail of " + x.Account, []auditField{existsField}
	case *Department:
		facts = []auditField{
			existsField,
			shownField("also answered by", x.AnsweredBy),
			shownField("backups", x.Fallbacks),
			shownField("keeps chats", !x.NoStore),
			shownField("days that names are kept", int64(x.RetentionPeriod()/(24*time.Hour))),
		}
		if x.HasClosePolicy() {
			facts = append(facts, shownField("days until answered tickets are closed", x.CloseAfter))
		}
		if x.Archived {
			facts = append(facts, shownField("archived", true))
		}
		return "department " + x.ID, facts
	case *Library:
		return "library " + x.ID, []auditField{
			existsField,
			shownField("departments", x.Departments),
			shownField("colour", x.Color),
			shownField("seconds until backups ring", x.RingFallback),
			hiddenField("name", x.Name),
			hiddenField("website", x.URL),
			hiddenField("card", x.Profile),
			hiddenField("helpline", x.Helpline),
			shownField("contacts", x.Contacts),
			shownField("removed", x.RemovedAt != 0),
			shownField("names partners", x.NamesPartners),
			hiddenField("synonyms", x.Synonyms),
			hiddenField("privacy statement", x.PrivacyURL),
		}
	case *MailAccount:
		return "mail account " + x.ID, []auditField{
			existsField,
			shownField("departments", x.Departments),
			shownField("provider", x.Provider),
			shownField("off", x.Off),
			shownField("mailbox confirmed", x.Confirmed),
			shownField("SMTP server", x.Server),
			shownField("SMTP encryption", x.TLS),
			shownField("IMAP server", x.IMAP),
			shownField("IMAP encryption", x.IMAPTLS),
			shownField("relay", x.Relay),
			shownField("relay encryption", x.RelayTLS),
			hiddenField("relay user", x.RelayUser),
			shownField("sign-in", x.SignIn),
			hiddenField("address", x.Address),
			hiddenField("folder", x.Folder),
			hiddenField("user", x.User, x.IMAPUser),
			hiddenField("OAuth client", x.Client, x.Tenant, x.AuthURL, x.TokenURL, x.DeviceURL),
		}
	case *MailSecret:
		return "mail account " + x.Account, []auditField{hiddenField("password or token", string(x.Sealed))}
	case *Webhook:
		return "webhook " + x.ID, []auditField{
			existsField,
			shownField("host", x.Host),
			shownField("events", strings.Trim(fmt.Sprint(x.Types), "[]")),
			shownField("department", x.Department),
			shownField("quotes patrons", x.Text),
		}
	case *APIKey:
		return x.auditName(), []auditField{
			existsField,
			shownField("scopes", x.Scopes),
			shownField("departments", x.Departments),
			shownField("all departments", len(x.Departments) == 0),
			shownField("expires", x.Expires.Std().Format(time.RFC3339)),
		}
	case *Node:
		if !x.Gone {
			return "node " + x.ID, []auditField{existsField, shownField("address", x.Address)}
		}
	case *PatronList:
		return x.auditName(), []auditField{shownField("people", x.Count)}
	case *FAQ:
		return x.auditName(), []auditField{existsField}
	case *Setting:
		return "setting " + x.Name, settingAuditFields(x)
	}
	return "", nil
}

func settingAuditFields(x *Setting) (facts []auditField) {
	switch row, chosen := SettingNamed(x.Name); {
	case x.Name == sitesSetting: // one by one, because there may be hundreds
		for site := range strings.FieldsSeq(x.Value) {
			facts = append(facts, shownField(site, "allowed"))
		}
		return facts
	case strings.HasPrefix(x.Name, TimeoutPrefix), chosen && !row.FreeText:
		return []auditField{{field: "value", value: x.Value}}
	}
	return []auditField{hiddenField("value", x.Value)}
}

// trackAuditFields tracks the audited fields of a record that the command writes (written is true), or
// that it replaces or removes. A field's From is its value when the command first touched it.
func (s *state) trackAuditFields(r record, written bool) {
	of, facts := auditFieldsOf(r)
	s.trackFields(of, facts, written)
	if department, facts := departmentSettingsOf(r); department != "" {
		s.trackFields(auditSettingsPrefix+department, facts, written)
	}
}

// trackFields implements trackAuditFields for one AuditEntry.Of.
func (s *state) trackFields(of string, facts []auditField, written bool) {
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

// flushAuditChanges writes the deferred AuditChanged entries, each with its changed fields.
func (s *state) flushAuditChanges() {
	s.auditDepartmentSettings()
	for _, a := range s.changed {
		for _, c := range s.changes[a.Of] {
			switch {
			case c.From == c.To:
			case c.Field == existsField.field && c.To == "":
				a.How = AuditRemoved
			case c.Field == existsField.field:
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
