// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// auditSettingsPrefix, followed by a department's ID, is the AuditEntry.Of for its settings. These
// entries are derived from the records, so they cover every command that writes one.
const auditSettingsPrefix = "settings of "

// departmentSettingsOf returns the audited settings that a record holds, and their department.
// Apply stores these strings, so changing one requires a feature level.
func departmentSettingsOf(r record) (department string, facts []auditField) {
	switch x := r.(type) {
	case *Department:
		questionText := "" // not "no", which would change the entries of earlier levels
		if x.RecordsText {
			questionText = "stored"
		}

		dayNames := ""
		if x.ShowsDayNames {
			dayNames = "shown"
		}

		return x.ID, slices.Concat(
			[]auditField{
				existsField,
				hiddenField("name", x.Name, x.PublicName),
				shownField("time zone", x.TimeZone),
				hiddenField("tags", x.Tags...),
				formerTagsAuditField(x),
				shownField("tag required", !x.TagOptional),
				hiddenField("reference topics", x.ReferenceTopics...),
				hiddenField("directional topics", x.DirectionalTopics...),
				hiddenField("locations", x.Locations...),
				shownField("text of recorded questions", questionText),
				hiddenField("notices", x.Greeting+"\n", x.OfflineMessage),
				shownField("seconds to claim a chat", x.Deadline),
				shownField("response target", x.ResponseTargetHours),
				shownField("quotes the question", !x.NoQuote),
				shownField("tickets only", x.TicketsOnly),
				hiddenField("team email address", x.TeamEmail),
				shownField("email address optional", x.EmailOptional),
				shownField("form turned off", x.NoForm),
				shownField("acknowledges only verified addresses", x.NoUnverifiedAck),
				hiddenField("outage notice", x.OutageNotice),
				hiddenField("partner service", x.PartnerLabel, x.PartnerURL),
				hiddenField("form texts", x.FormTitle+"\n", x.FormPrompt),
				shownField("end of the outage notice", auditTime(x.OutageUntil)),
				shownField("names of special days", dayNames),
				hiddenField("text when nobody answers", x.UnansweredText),
				hiddenField("text after a chat", x.AfterChatText),
				hiddenField("form introduction", x.FormIntro),
				hiddenField("text after a question is sent", x.ReceiptText),
				hiddenField("email footer", x.EmailFooter),
				hiddenField("notice for staff", x.StaffNotice),
				shownField("end of the notice for staff", auditTime(x.StaffNoticeUntil)),
				periodsAuditField(x.Periods),
				emailRulesAuditField(x.EmailRules),
			},
			hoursAuditFields(x.Hours),
			customAuditFields("custom field", x.Fields),
			customAuditFields("pre-chat question", x.Questions),
		)
	case *Widget:
		side := ""
		if x.Left {
			side = "left"
		}
		return x.Department, []auditField{
			hiddenField("widget text", x.Text),
			shownField("widget colour", x.Color),
			shownField("widget side", side),
			shownField("widget offset", x.Offset),
			shownField("widget language", x.Locale),
			shownField("seconds until the widget invites", x.Invite),
			hiddenField("widget invitation", x.InviteText),
			hiddenField("public email address", x.Email),
			hiddenField("public phone number", x.Phone),
			hiddenField("widget logo", x.Logo),
		}
	case *Setting:
		if id, ok := strings.CutPrefix(x.Name, SpecialHoursSetting); ok {
			return id, []auditField{hiddenField("special hours", x.Value)}
		}
	}
	return "", nil
}

// auditTime formats a time for the audit log. It returns "" for 0.
func auditTime(t Time) string {
	if t == 0 {
		return ""
	}
	return t.Std().UTC().Format(time.RFC3339)
}

// periodsAuditField returns a field that changes with any of the periods.
func periodsAuditField(periods []Period) auditField {
	var values []string
	for _, p := range periods {
		values = append(values, p.Name, fmt.Sprint(p.First, p.Last, p.Hours))
	}
	return hiddenField("periods", values...)
}

// emailRulesAuditField returns a field that changes with any of the rules, or their order.
func emailRulesAuditField(rules []EmailRule) auditField {
	var values []string
	for _, r := range rules {
		values = append(values, r.Sender, r.Phrase, fmt.Sprint(r.Route(), r.Close))
	}
	return hiddenField("email rules", values...)
}

// hoursAuditFields returns one field for each weekday that has opening hours.
func hoursAuditFields(hours []OpeningSpan) (facts []auditField) {
	for day := range uint8(7) {
		var spans []string
		for _, o := range hours {
			if o.Weekday == day {
				spans = append(spans, fmt.Sprintf("%02d:%02d-%02d:%02d", o.From/60, o.From%60, o.To/60, o.To%60))
			}
		}
		if len(spans) > 0 {
			facts = append(facts, shownField("hours on "+time.Weekday(day).String(), spans))
		}
	}
	return facts
}

// customAuditFields returns the ordered list of field names, and each field's definition.
func customAuditFields(kind string, fields []CustomField) (facts []auditField) {
	var names []string
	for _, f := range fields {
		names = append(names, f.Name)
		definition := append([]string{fmt.Sprint(f.Required, f.Multiline, f.Routes) + string(f.HoldsName) + string(f.Ask), f.Label}, f.Choices...)
		facts = append(facts, hiddenField(kind+" "+f.Name, definition...))
	}
	return append(facts, shownField(kind+"s", strings.Join(names, ", ")))
}

// auditDepartmentSettings adds an entry for each department whose settings the command has changed.
// Adding or deleting a department has an entry of its own.
func (s *state) auditDepartmentSettings() {
	differs := func(c AuditChange) bool { return c.From != c.To }
	addedOrDeleted := func(c AuditChange) bool { return c.Field == existsField.field && differs(c) }

	var changed []string
	for of, changes := range s.changes {
		if strings.HasPrefix(of, auditSettingsPrefix) && slices.ContainsFunc(changes, differs) && !slices.ContainsFunc(changes, addedOrDeleted) {
			changed = append(changed, of)
		}
	}

	slices.Sort(changed)
	for _, of := range changed {
		s.auditChange(of)
	}
}
