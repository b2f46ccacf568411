// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/node/adminapi"
)

// object is an object in the output of --json. Its keys are a public interface, so they are spelled
// out here instead of being derived from stored records.
type object = map[string]any

func (in *invocation) jsonFlag() *bool { return in.flags.Bool("json", false, "print JSON") }

// nonNil makes an empty list encode as [] instead of null.
func nonNil[T any](list []T) []T { return append([]T{}, list...) }

func jsonList[T any](list []T, convert func(T) object) []object {
	out := make([]object, len(list))
	for i, item := range list {
		out[i] = convert(item)
	}
	return out
}

func departmentJSON(d adminapi.DepartmentResult) object {
	return object{
		"id":                d.ID,
		"name":              d.Name,
		"public_name":       d.PatronName(),
		"default":           d.Default,
		"archived":          d.Archived,
		"state":             d.State,
		"closed_reason":     d.Reason,
		"waiting":           d.Waiting,
		"hours":             rota.FormatHours(d.Hours),
		"time_zone":         d.TimeZone,
		"tags":              nonNil(d.Tags),
		"answered_by":       nonNil(d.AnsweredBy),
		"fallback_staff":    nonNil(d.Fallbacks),
		"deadline_seconds":  d.Deadline,
		"close_after_days":  d.CloseAfter,
		"tickets_only":      d.TicketsOnly,
		"team_email":        d.TeamEmail,
		"email_optional":    d.EmailOptional,
		"no_form":           d.NoForm,
		"no_unverified_ack": d.NoUnverifiedAck,
		"record_text":       d.RecordsText,
		"outage_notice":     d.OutageNotice,
		"partner_label":     d.PartnerLabel,
		"partner_url":       d.PartnerURL,
		"require_tag":       !d.TagOptional,

		"outage_until":        d.OutageUntil.OrNil(),
		"greeting":            d.Greeting,
		"offline_message":     d.OfflineMessage,
		"when_nobody_answers": d.UnansweredText,
		"after_chat":          d.AfterChatText,
		"form_intro":          d.FormIntro,
		"after_question":      d.ReceiptText,
		"email_footer":        d.EmailFooter,
		"show_holiday_names":  d.ShowsDayNames,
	}
}

func fieldJSON(f desk.CustomField) object {
	return object{
		"name":     f.Name,
		"label":    f.Title(),
		"options":  nonNil(f.Choices),
		"required": f.Required,

		"holds_name": cmp.Or(f.HoldsName, "auto"),
		"multiline":  f.Multiline,
		"ask":        cmp.Or(f.Ask, "both"),
		"routes": jsonList(f.Routes, func(r desk.OptionRoute) object {
			return object{"option": r.Option, "department": r.Department, "assignee": r.Assignee, "tag": r.Tag}
		}),
	}
}

func staffJSON(p adminapi.StaffResult) object {
	return object{
		"account":     p.Account,
		"name":        p.Name,
		"role":        p.Role,
		"departments": nonNil(p.Departments),
		"state":       p.State,
		"devices":     nonNil(p.Devices),
		"jid":         p.Address,
		"jid_pending": p.Waits,
	}
}

func conflictJSON(n *desk.UsernameConflict) object {
	return object{
		"account":          n.Account,
		"name":             n.Name,
		"email":            n.Email,
		"id":               n.Subject,
		"username":         n.Login,
		"issuer":           n.Issuer,
		"email_unverified": n.Unverified,
		"unlinked":         n.Separated,
		"can_sign_in":      !n.Separated && n.Joined != 0,
	}
}

func libraryJSON(l desk.Library) object {
	return object{
		"id":                     l.ID,
		"name":                   l.Name,
		"departments":            nonNil(l.Departments),
		"url":                    l.URL,
		"privacy_statement":      l.PrivacyURL,
		"color":                  l.Color,
		"contacts":               nonNil(l.Contacts),
		"fallback_after_seconds": l.RingFallback,
		"profile_confirmed":      l.ProfileConfirmed.OrNil(),
		"removed":                l.RemovedAt.OrNil(),
	}
}

func shiftJSON(s desk.Shift) object {
	return object{
		"account":  s.Staff,
		"when":     rota.Describe(&s),
		"location": s.Location,
	}
}

func patronsJSON(r adminapi.PatronsResult) object {
	return object{
		"count":         r.Count,
		"imported":      r.At.OrNil(),
		"imported_by":   r.By,
		"total_matches": r.Total,
		"matches":       jsonList(r.Found, patronJSON),
	}
}

func patronJSON(p desk.Patron) object {
	return object{
		"name":  p.FullName(),
		"email": p.Email,
		"phone": p.Phone,
		"id":    p.ID,
		"group": p.Group,
	}
}
