// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/slugify"
	"refdesk/gateway/wording"
)

// BadShortName is the validation message for an invalid department ID, library ID or FAQ slug.
const BadShortName = "A short name must be 1 to 64 characters long, using only a to z, digits, dots, dashes and underscores."

// BadCloseAfter is the validation message for an invalid Department.CloseAfter.
const BadCloseAfter = "Enter the number of days after which answered tickets are closed, up to 365, or 0 to never close them."

const tooLongNotice = "A message for patrons can have at most 1,000 characters."

var departmentMessages = errorMessages{
	"id":            BadShortName,
	"name":          "Enter a name of at most 200 characters.",
	"public_name":   "The name for patrons can have at most 200 characters.",
	"time_zone":     "Unknown time zone. Use a name such as Europe/Dublin or America/Toronto.",
	"tags":          "A tag can have at most 64 characters.",
	"topics":        "A department can classify up to 400 topics of at most 64 characters, each as either reference or directional.",
	"locations":     "A department can have up to 50 locations, of at most 100 characters each.",
	"hours":         "The closing time must be after the opening time.",
	"special":       "There are too many special days. Remove those in the past.",
	"retention":     "Enter the number of days to keep names and email addresses, up to ten years. For two years, enter 730.",
	"close_after":   BadCloseAfter,
	"notice":        tooLongNotice,
	"closed_notice": tooLongNotice,
	"deadline":      "The deadline must be a number of seconds from 10 to 3,600.",
	"answer_within": "The response target can be up to 1,000 hours.",
	"answered_by":   "Only other departments can answer for this one.",
	"backups":       "One of the fallback staff has no account at this desk.",

	desk.FieldOutageNotice:   tooLongNotice,
	desk.FieldOutageUntil:    "The end of the outage notice has already passed. Choose a later time, or leave it empty.",
	desk.FieldUnansweredText: tooLongNotice,
	desk.FieldAfterChatText:  tooLongNotice,
	desk.FieldFormIntro:      tooLongNotice,
	desk.FieldReceiptText:    tooLongNotice,
	desk.FieldEmailFooter:    tooLongNotice,

	desk.FieldStaffNotice:      "The notice for staff can have at most 1,000 characters.",
	desk.FieldStaffNoticeUntil: "The notice for staff needs an end. Under Show to staff until, choose a date and time in the future.",

	desk.FieldPeriods:     TooManyPeriods,
	desk.FieldPeriodName:  "Enter a name of at most 100 characters.",
	desk.FieldPeriodDates: "The last day can't be before the first day.",

	desk.FieldPartnerLabel: "Enter a label of at most 100 characters for the partner service, or clear its link.",
	desk.FieldPartnerURL:   "Enter the partner service's link, such as https://chat.example.org/ask, or clear its label.",

	desk.FieldTicketsOnly: "The department still has live chats. Make it tickets only once they have ended.",
	desk.FieldTeamEmail:   "Enter one email address for the team, such as eresources@library.example.",
	desk.FieldFormTitle:   "The form's heading can have at most 100 characters.",
	desk.FieldFormPrompt:  "The label of the message box can have at most 100 characters.",
}

// Department looks up a department by ID or name, ignoring case and a leading "#".
func (m Manager) Department(ctx context.Context, input string) (*desk.Department, error) {
	ids, err := m.departmentIDs(ctx, "department", []string{input})
	if err != nil {
		return nil, err
	}
	return read(ctx, m, desk.Reader.Department, ids[0])
}

// departmentIDs resolves names as Department does, and removes duplicates. Validation errors refer
// to field.
func (m Manager) departmentIDs(ctx context.Context, field string, input []string) (ids []string, err error) {
	all, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.DepartmentNames)
	if err != nil {
		return nil, err
	}

	folded := func(s string) string { return strings.ToLower(wording.OneLine(s)) }
	for _, name := range input {
		want := folded(strings.TrimPrefix(strings.TrimSpace(name), "#"))
		found := slices.DeleteFunc(slices.Clone(all), func(d desk.DepartmentView) bool { return d.ID != want })
		if len(found) == 0 {
			found = slices.DeleteFunc(slices.Clone(all), func(d desk.DepartmentView) bool { return folded(d.Name) != want })
		}

		switch {
		case len(found) == 0:
			return nil, &ValidationError{
				Code:  desk.NotFound,
				Field: field,
				Text:  fmt.Sprintf("There is no department %.200s.", strings.TrimSpace(name)),
			}
		case len(found) > 1:
			return nil, invalid(field,
				fmt.Sprintf("%s could mean %s or %s. Enter the short name.", name, found[0].ID, found[1].ID))
		case !slices.Contains(ids, found[0].ID):
			ids = append(ids, found[0].ID)
		}
	}

	return ids, nil
}

// AddDepartment creates a department. An empty ID is derived from the name, and an empty time zone
// is inherited from the default department. The desk's first department becomes the default.
func (m Manager) AddDepartment(ctx context.Context, d desk.Department) (*desk.Department, error) {
	d.ID = cmp.Or(normalizeNewID(d.ID), slugify.Slug(d.Name))
	all, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.DepartmentNames)
	switch {
	case err != nil:
		return nil, err
	case slices.ContainsFunc(all, func(x desk.DepartmentView) bool { return x.ID == d.ID }):
		return nil, &ValidationError{desk.Exists, "id", "A department with that short name already exists."}
	}

	zone, err := desk.Get(ctx, m.Store, m.Actor, rota.DefaultZone)
	if err != nil {
		return nil, err
	}

	d.TimeZone = cmp.Or(strings.TrimSpace(d.TimeZone), zone.String())
	d.Default = d.Default || len(all) == 0
	return m.SetDepartment(ctx, d, nil)
}

// SetDepartment validates and stores a department, and recomputes its calendar. If special is not
// nil, it replaces the holidays and special hours.
func (m Manager) SetDepartment(ctx context.Context, d desk.Department, special *string) (_ *desk.Department, err error) {
	d.Name = wording.OneLine(d.Name)
	d.TimeZone = normalizeZone(d.TimeZone)
	d.Hours = mergeHours(d.Hours)
	d.Locations = distinctLabels(d.Locations)
	d.PublicName = wording.OneLine(d.PublicName)
	// "Local" is rejected because it may differ between nodes.
	if _, err := rota.Expand(d, nil, nil, m.Now()); err != nil || d.TimeZone == "Local" {
		return nil, departmentMessages.invalid("time_zone")
	}

	d.AnsweredBy, err = m.departmentIDs(ctx, "answered_by", d.AnsweredBy)
	if err != nil {
		return nil, err
	}

	d.TeamEmail = strings.TrimSpace(d.TeamEmail)
	d.FormTitle = wording.OneLine(d.FormTitle)
	d.FormPrompt = wording.OneLine(d.FormPrompt)
	normalizePartnerService(&d)
	normalizeTexts(&d)

	d.Fallbacks = slices.Clone(d.Fallbacks)
	for i, b := range d.Fallbacks {
		d.Fallbacks[i] = normalizeID(b)
		if strings.HasPrefix(d.Fallbacks[i], "#") {
			ids, err := m.departmentIDs(ctx, "backups", []string{b})
			if err != nil {
				return nil, err
			}
			d.Fallbacks[i] = "#" + ids[0]
		}
	}

	specialChanged, err := m.checkSpecialHours(ctx, d, special)
	if err != nil {
		return nil, err
	}

	// The special days are valid by now, so a rejected form saves nothing if they go second.
	result, err := m.Submit(ctx, &desk.SetDepartment{Department: d})
	if err == nil && specialChanged {
		result, err = m.withSubkey("special").Submit(ctx, &desk.SetSpecialHours{Department: d.ID, Text: *special})
	}
	if err != nil {
		return nil, departmentMessages.explain(err)
	}
	return &d, m.refreshCalendar(ctx, d.ID, result.Seq)
}

// normalizeZone corrects the case and spacing of an IANA time zone name. Go can't enumerate zones,
// so it tries the common capitalisations. Irregular names, such as America/Port-au-Prince, must be
// typed exactly.
func normalizeZone(input string) string {
	input = cmp.Or(strings.Join(strings.Fields(input), "_"), "UTC")
	titleCase := zoneWord.ReplaceAllStringFunc(strings.ToLower(input), wording.Capitalize)
	for _, name := range []string{input, titleCase, strings.ToUpper(input)} {
		if _, err := time.LoadLocation(name); err == nil {
			return name
		}
	}
	return input
}

var zoneWord = regexp.MustCompile(`[a-z]+`)

// mergeHours sorts opening hours and merges overlapping ranges.
func mergeHours(input []desk.OpeningSpan) (out []desk.OpeningSpan) {
	byStart := func(a, b desk.OpeningSpan) int {
		return cmp.Or(cmp.Compare(a.Weekday, b.Weekday), cmp.Compare(a.From, b.From))
	}

	for _, o := range slices.SortedFunc(slices.Values(input), byStart) {
		if last := len(out) - 1; last >= 0 && out[last].Weekday == o.Weekday && o.From < out[last].To {
			out[last].To = max(out[last].To, o.To)
		} else {
			out = append(out, o)
		}
	}
	return out
}

// checkSpecialHours reports whether text changes a department's special days, and if so validates
// it. A nil text is no change.
func (m Manager) checkSpecialHours(ctx context.Context, d desk.Department, text *string) (changed bool, err error) {
	if text == nil {
		return false, nil
	}
	before, err := desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) string { return r.SpecialHours(d.ID) })
	if err != nil || before == *text {
		return false, err
	}

	if len(*text) > desk.MaxSpecialHours {
		return false, departmentMessages.invalid("special")
	}
	if err := rota.CheckSpecialHours(d, before, *text, rota.Today(d, m.Now())); err != nil {
		return false, invalid("special", "Holidays and special days, "+err.Error()+".")
	}
	return true, nil
}

// refreshCalendar recomputes and commits a department's calendar after event seq changed its
// inputs.
func (m Manager) refreshCalendar(ctx context.Context, department string, seq uint64) error {
	ctx, cancel := context.WithTimeout(ctx, m.Timeout)
	defer cancel()
	if err := rota.Refresh(ctx, m.Store, m.Node, department, seq, m.Now()); err != nil {
		return fmt.Errorf("set the calendar of %s: %w", department, err)
	}
	return nil
}

// RotaChanged is the validation message for a concurrent edit of a rota.
const RotaChanged = "The rota has changed since you opened it. Please check whether your change is still needed."

// SetRota replaces a rota's shifts and recomputes the calendar. It fails with Conflict if the rota
// has changed since the user loaded seen.
func (m Manager) SetRota(ctx context.Context, seen *desk.Rota, shifts []desk.Shift) error {
	result, err := m.Submit(ctx, &desk.SetRota{Department: seen.Department, Version: seen.Version, Shifts: shifts})
	switch {
	case hasCode(err, desk.Conflict):
		return &ValidationError{desk.Conflict, "rota", RotaChanged}
	case errors.Is(err, &desk.Error{Code: desk.Invalid, Field: desk.FieldDays}):
		return invalid("first",
			"Check the dates: a shift that repeats every few weeks needs a first day, and the last day can't be before it.")
	case err != nil:
		return errorMessages{"staff": "Please choose a staff member."}.explain(err)
	}

	return m.refreshCalendar(ctx, seen.Department, result.Seq)
}
