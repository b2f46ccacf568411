// SPDX-License-Identifier: Apache-2.0

package manage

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
	"refdesk/cluster/desk/faqfile"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/wording"
)

// BadShortName is the mistake in the short name of a department, a library or an FAQ.
const BadShortName = "A short name has 1 to 64 of the letters a to z, digits, dots, dashes and underscores."

const tooLongNotice = "A text for patrons has at most 1,000 characters."

var departmentWords = words{
	"id":            BadShortName,
	"name":          "Please give a name, of at most 200 characters.",
	"public_name":   "The name for patrons has at most 200 characters.",
	"time_zone":     "There is no time zone of that name. Use one such as Europe/Dublin or America/Toronto.",
	"tags":          "A tag has at most 64 characters.",
	"hours":         "The closing time must be after the opening time.",
	"special":       "There are too many special days; please remove those that are over.",
	"retention":     "Please give the number of days to keep names and addresses, up to ten years.",
	"notice":        tooLongNotice,
	"closed_notice": tooLongNotice,
	"deadline":      "The deadline is a number of seconds from 10 to 3,600.",
	"answered_by":   "Only other departments can answer for this one.",
	"backups":       "One of the helpers has no account at this desk.",
}

// Department finds a department by its short name or its name, with or without a # before it, in any letter case.
func (m Manager) Department(ctx context.Context, typed string) (*desk.Department, error) {
	ids, err := m.departmentIDs(ctx, "department", []string{typed})
	if err != nil {
		return nil, err
	}
	return read(ctx, m, desk.Reader.Department, ids[0])
}

// departmentIDs finds the departments in a field as Department does, each once.
func (m Manager) departmentIDs(ctx context.Context, field string, typed []string) (ids []string, err error) {
	all, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.DepartmentNames)
	if err != nil {
		return nil, err
	}
	folded := func(s string) string { return strings.ToLower(wording.OneLine(s)) }
	for _, name := range typed {
		want := folded(strings.TrimPrefix(strings.TrimSpace(name), "#"))
		found := slices.DeleteFunc(slices.Clone(all), func(d desk.DepartmentView) bool { return d.ID != want })
		if len(found) == 0 {
			found = slices.DeleteFunc(slices.Clone(all), func(d desk.DepartmentView) bool { return folded(d.Name) != want })
		}
		switch {
		case len(found) == 0:
			return nil, &Mistake{desk.NotFound, field, fmt.Sprintf("There is no department %.200s.", strings.TrimSpace(name))}
		case len(found) > 1:
			return nil, invalid(field, fmt.Sprintf("%s may be %s or %s. Please write the short name.", name, found[0].ID, found[1].ID))
		case !slices.Contains(ids, found[0].ID):
			ids = append(ids, found[0].ID)
		}
	}
	return ids, nil
}

// AddDepartment adds a department; without a short name it gets one from its name. The first one is where patrons arrive.
func (m Manager) AddDepartment(ctx context.Context, d desk.Department) (*desk.Department, error) {
	d.ID = cmp.Or(newName(d.ID), faqfile.Slug(d.Name))
	all, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.DepartmentNames)
	switch {
	case err != nil:
		return nil, err
	case slices.ContainsFunc(all, func(x desk.DepartmentView) bool { return x.ID == d.ID }):
		return nil, &Mistake{desk.Exists, "id", "There is a department with that short name already."}
	}
	d.Default = d.Default || len(all) == 0
	return m.SetDepartment(ctx, d, nil)
}

// SetDepartment stores a department, with its holidays and special days unless these are nil, and works out when it is open.
func (m Manager) SetDepartment(ctx context.Context, d desk.Department, special *string) (_ *desk.Department, err error) {
	d.Name, d.TimeZone, d.Hours = wording.OneLine(d.Name), zoneName(d.TimeZone), joinHours(d.Hours)
	d.PublicName = wording.OneLine(d.PublicName)
	if _, err := rota.Expand(d, nil, nil, m.Now()); err != nil || d.TimeZone == "Local" { // which may be another on each node
		return nil, departmentWords.invalid("time_zone")
	}
	if d.AnsweredBy, err = m.departmentIDs(ctx, "answered_by", d.AnsweredBy); err != nil {
		return nil, err
	}
	d.Backups = slices.Clone(d.Backups)
	for i, b := range d.Backups {
		if d.Backups[i] = shortName(b); strings.HasPrefix(d.Backups[i], "#") {
			ids, err := m.departmentIDs(ctx, "backups", []string{b})
			if err != nil {
				return nil, err
			}
			d.Backups[i] = "#" + ids[0]
		}
	}
	if special != nil {
		if err := m.setSpecialHours(ctx, d.ID, *special); err != nil {
			return nil, err
		}
	}
	reply, err := m.Submit(ctx, &desk.SetDepartment{Department: d})
	if err != nil {
		return nil, departmentWords.explain(err)
	}
	if err := m.refreshCalendar(ctx, d.ID, reply.Seq); err != nil || d.PublicName == "" {
		return &d, err
	}
	stored, err := read(ctx, m, desk.Reader.Department, d.ID)
	if err == nil && stored.PublicName == "" { // below feature level 5 the desk drops it
		err = invalid("public_name", "A name for patrons works once all nodes of the desk are upgraded. Everything else is saved.")
	}
	return &d, err
}

// zoneName returns the name of a time zone that was typed in another letter case, or with spaces. Go can't list its zones, so this tries
// the usual spellings: a few, such as America/Port-au-Prince, have to be typed as they are.
func zoneName(typed string) string {
	typed = cmp.Or(strings.Join(strings.Fields(typed), "_"), "UTC")
	for _, name := range []string{typed, zoneWord.ReplaceAllStringFunc(strings.ToLower(typed), wording.Capital), strings.ToUpper(typed)} {
		if _, err := time.LoadLocation(name); err == nil {
			return name
		}
	}
	return typed
}

var zoneWord = regexp.MustCompile(`[a-z]+`)

// joinHours sorts opening hours, and makes one span of those that overlap.
func joinHours(typed []desk.Opening) (out []desk.Opening) {
	byStart := func(a, b desk.Opening) int {
		return cmp.Or(cmp.Compare(a.Weekday, b.Weekday), cmp.Compare(a.From, b.From))
	}
	for _, o := range slices.SortedFunc(slices.Values(typed), byStart) {
		if last := len(out) - 1; last >= 0 && out[last].Weekday == o.Weekday && o.From < out[last].To {
			out[last].To = max(out[last].To, o.To)
		} else {
			out = append(out, o)
		}
	}
	return out
}

// setSpecialHours stores a department's special days if they have changed.
func (m Manager) setSpecialHours(ctx context.Context, department, text string) error {
	if _, err := rota.ParseSpecial(text); err != nil {
		return invalid("special", "Holidays and special days, "+err.Error()+".")
	}
	before, err := desk.Get(ctx, m.Store, m.Actor, func(r desk.Reader) string { return r.SpecialHours(department) })
	if err != nil || before == text {
		return err
	}
	return m.step("special").commit(ctx, &desk.SetSpecialHours{Department: department, Text: text}, departmentWords)
}

// refreshCalendar commits a new calendar of a department, after the event seq has changed what it is made from.
func (m Manager) refreshCalendar(ctx context.Context, department string, seq uint64) error {
	ctx, cancel := context.WithTimeout(ctx, m.Within)
	defer cancel()
	if err := rota.Refresh(ctx, m.Store, m.Node, department, seq, m.Now()); err != nil {
		return fmt.Errorf("set the calendar of %s: %w", department, err)
	}
	return nil
}

// RotaChanged says that somebody else was first.
const RotaChanged = "The rota has changed since you looked at it. Please check whether your change is still needed."

// SetRota replaces the shifts of the rota that somebody has seen, and works out who is on duty when.
func (m Manager) SetRota(ctx context.Context, seen *desk.Rota, shifts []desk.Shift) error {
	reply, err := m.Submit(ctx, &desk.SetRota{Department: seen.Department, Version: seen.Version, Shifts: shifts})
	switch {
	case is(err, desk.Conflict):
		return &Mistake{desk.Conflict, "rota", RotaChanged}
	case errors.Is(err, &desk.Error{Code: desk.NoQuorum, Field: "version"}):
		return invalid("rota", "A rota needs every node of the desk to run this version. The page Nodes shows which don't yet.")
	case errors.Is(err, &desk.Error{Code: desk.Invalid, Field: "days"}):
		return invalid("first", "These days don't go together: every few weeks needs a first day, and the last can't be before it.")
	case err != nil:
		return words{"staff": "Please choose who is on."}.explain(err)
	}
	return m.refreshCalendar(ctx, seen.Department, reply.Seq)
}
