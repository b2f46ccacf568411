// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
)

// control is one labelled input of a department's form, or a group such as one day's hours. Concurrent
// edits are merged control by control.
type control struct {
	label  string
	values url.Values // what its inputs submit
}

func textControl(label, name string, values ...string) control {
	return control{label, url.Values{name: values}}
}

func checkbox(label, name string, checked bool) control {
	if checked {
		return textControl(label, name, "1")
	}
	return textControl(label, name)
}

// fingerprint hashes what a form has in the control's inputs, apart from blank ones and their order.
func (c control) fingerprint(submitted url.Values) string {
	var inputs []string
	for _, name := range slices.Sorted(maps.Keys(c.values)) {
		for _, value := range submitted[name] {
			if text := form.Text(value); text != "" {
				inputs = append(inputs, name+"="+text)
			}
		}
	}

	slices.Sort(inputs)
	return form.Fingerprint(inputs)
}

// storedControls returns the controls of a stored department's form, except its tags. The last ones
// are only for admins.
func storedControls(rd desk.Reader, dept *desk.Department, admin bool) []control {
	d := newDepartmentData(dept)
	all := []control{
		textControl("Name", "name", d.Name),
		textControl("Name for patrons", "public_name", d.PublicName),
		textControl("Notice for staff", desk.FieldStaffNotice, d.StaffNotice),
		textControl("Show to staff until", desk.FieldStaffNoticeUntil, d.NoticeForm.End),
		checkbox("Allow closing chats without a tag", "untagged", d.TagOptional),
		textControl("Locations", "locations", joinLines(d.Locations)),
		checkbox("Store the text of recorded questions", "record_text", d.RecordsText),

		textControl("Time zone", "zone", cmp.Or(d.TimeZone, "UTC")),
		textControl("Holidays and special days", "special", rd.SpecialHours(d.ID)),
		checkbox("Show these names to patrons", "day_names", d.ShowsDayNames),

		textControl("Outage notice", desk.FieldOutageNotice, d.OutageNotice),
		textControl("Show until", desk.FieldOutageUntil, d.OutageEnd),
		textControl("Greeting", "notice", d.Greeting),
		textControl("Message to patrons when offline", "closed_notice", d.OfflineMessage),
		textControl("When nobody answers", desk.FieldUnansweredText, d.UnansweredText),
		textControl("After a chat", desk.FieldAfterChatText, d.AfterChatText),
		textControl("Heading", desk.FieldFormTitle, d.FormTitle),
		textControl("Form introduction", desk.FieldFormIntro, d.FormIntro),
		textControl("Label of the message box", desk.FieldFormPrompt, d.FormPrompt),
		textControl("After a question is sent", desk.FieldReceiptText, d.ReceiptText),
		textControl("Email footer", desk.FieldEmailFooter, d.EmailFooter),

		textControl("Claim deadline", "deadline", d.Deadline),
		textControl("Partner’s label", desk.FieldPartnerLabel, d.PartnerLabel),
		textControl("Partner’s link", desk.FieldPartnerURL, d.PartnerURL),

		checkbox("Tickets only", desk.FieldTicketsOnly, d.TicketsOnly),
		textControl("Response target", "within", d.ResponseTarget),
		checkbox("Quote the patron’s latest message", "quote", !d.NoQuote),
		textControl("Team email address", desk.FieldTeamEmail, d.TeamEmail),
		checkbox("Accept messages without an email address", "email_optional", d.EmailOptional),
		checkbox("Take questions through the form", "form", !d.NoForm),
		checkbox("Send acknowledgements to unverified addresses", "acknowledge_unverified", !d.NoUnverifiedAck),
	}
	for _, day := range d.Days {
		all = append(all, day.control())
	}
	if !admin {
		return all
	}

	return append(all,
		textControl("Also answered by", "answered_by", dept.AnsweredBy...),
		textControl("Fallback staff", "backups", dept.Fallbacks...),
		textControl("Retention period", "retention", d.Retention),
		textControl("Close answered tickets after", desk.FieldCloseAfter, d.CloseDays),
		checkbox("Don’t keep transcripts", "no_store", d.NoStore),
	)
}

func (d openingDay) control() control {
	values := url.Values{}
	for _, span := range d.Spans {
		values.Add(fmt.Sprint("from", d.Number), span.From)
		values.Add(fmt.Sprint("to", d.Number), span.To)
	}
	return control{d.Name + "’s hours", values}
}
