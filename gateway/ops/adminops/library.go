// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/markdown"
	"refdesk/gateway/format/slugify"
	"refdesk/gateway/wording"
)

var libraryMessages = errorMessages{
	"id":          BadShortName,
	"name":        "Enter a name of at most 200 characters.",
	"departments": "Please choose at least one department, and none that belongs to another library.",
	"border": "One of these departments is always answered by another library, whose staff could then " +
		"read everything. Make them its fallback staff instead.",
	"url":         "Enter the website's full URL, such as https://library.example.",
	"ring_backup": "Enter a number of seconds from 10 to 3,600, or leave it empty.",
	"card":        "The library profile can have at most 10,000 characters.",
	"synonyms":    "A library’s own synonyms can have at most 10,000 characters.",
	"contacts":    "Please choose at most 20 contacts.",
}

var errLibraryExists = &ValidationError{desk.Exists, "name", "A library with that name already exists."}

// AddLibrary adds a library to a shared desk. Its ID is derived from its name.
func (m Manager) AddLibrary(ctx context.Context, name string, departments []string) (*desk.Library, error) {
	id := slugify.Slug(name)
	_, err := read(ctx, m, desk.Reader.Library, id)
	switch {
	case id == "":
		return nil, invalid("name", "Enter a name of at most 200 characters that contains letters or digits.")
	case err == nil:
		return nil, errLibraryExists
	case !hasCode(err, desk.NotFound):
		return nil, err
	}

	return m.SetLibrary(ctx, desk.Library{ID: id, Name: name, Departments: departments})
}

// SetLibrary validates and stores a library.
func (m Manager) SetLibrary(ctx context.Context, l desk.Library) (_ *desk.Library, err error) {
	l.ID = normalizeID(l.ID)
	l.Name = wording.OneLine(l.Name)
	all, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.Libraries)
	if err != nil {
		return nil, err
	}

	sameProfile := slices.ContainsFunc(all, func(x *desk.Library) bool { return x.ID == l.ID && x.Profile == l.Profile })
	if e, refused := errors.AsType[*desk.Error](markdown.Check(l.Profile)); refused && !sameProfile {
		return nil, invalid("card", wording.RefusalSentence(e))
	}

	// Names must be unique, but a library may keep a duplicate name that it already has.
	sameName := slices.DeleteFunc(all, func(x *desk.Library) bool {
		return x.RemovedAt != 0 || !strings.EqualFold(x.Name, l.Name)
	})
	if len(sameName) > 0 && !slices.ContainsFunc(sameName, func(x *desk.Library) bool { return x.ID == l.ID }) {
		return nil, errLibraryExists
	}

	// Color and Helpline override the desk-wide settings, which apply while they are empty.
	color, _ := desk.SettingNamed(desk.ColorSetting)
	helpline, _ := desk.SettingNamed(desk.HelplineSetting)
	l.Color, err = parseSetting(color, "color", l.Color)
	if err != nil {
		return nil, err
	}

	l.Helpline, err = parseSetting(helpline, "helpline", l.Helpline)
	if err != nil {
		return nil, err
	}

	privacy, _ := desk.SettingNamed(desk.PrivacySetting)
	l.PrivacyURL, err = parseSetting(privacy, desk.FieldPrivacyURL, l.PrivacyURL)
	if err != nil {
		return nil, err
	}

	l.URL = cmp.Or(desk.CleanWebAddress(withPunycodeHost(l.URL)), strings.TrimSpace(l.URL)) // pass on an invalid URL for the desk to refuse
	l.Departments, err = m.departmentIDs(ctx, "departments", l.Departments)
	if err != nil {
		return nil, err
	}

	l.Contacts = slices.Clone(l.Contacts)
	for i, account := range l.Contacts {
		p, err := m.Staff(ctx, account)
		if err != nil {
			return nil, err
		}
		l.Contacts[i] = p.Account
		if !l.Employs(p) && p.Role < desk.RoleAdmin {
			return nil, invalid("contacts", p.Name+" doesn’t work for this library, so can’t be one of its contacts.")
		}
	}

	return &l, m.commit(ctx, &desk.SetLibrary{Library: l}, libraryMessages)
}

// library looks up a library by ID, ignoring case.
func (m Manager) library(ctx context.Context, input string) (*desk.Library, error) {
	l, err := read(ctx, m, desk.Reader.Library, normalizeID(input))
	if hasCode(err, desk.NotFound) {
		err = &ValidationError{desk.NotFound, "library", fmt.Sprintf("There is no library %.64s.", input)}
	}
	return l, err
}

// listHoldings formats the non-zero counts of FAQs, saved replies and patrons: "27 FAQs and 3
// replies".
func listHoldings(h desk.LibraryDataCounts) string {
	var parts []string
	for i, n := range []int{h.FAQs, h.SavedReplies} {
		if n > 0 {
			parts = append(parts, wording.Count(n, []string{"FAQ", "reply"}[i]))
		}
	}

	if h.Patrons > 0 {
		parts = append(parts, "a patron directory of "+wording.Count(h.Patrons, "person"))
	}
	return wording.List(parts)
}

// DescribeUnowned describes the records that belong to no library, or returns "" if there are none. It is
// used to ask who owns them when a second library is added.
func (m Manager) DescribeUnowned(ctx context.Context) (string, error) {
	h, err := read(ctx, m, desk.Reader.LibraryDataCounts, "")
	return listHoldings(h), err
}

// AssignUnowned assigns all unowned records to a library and returns a summary for the user.
func (m Manager) AssignUnowned(ctx context.Context, id string) (summary string, err error) {
	l, err := m.library(ctx, id)
	if err != nil {
		return "", err
	}

	h, err := read(ctx, m, desk.Reader.LibraryDataCounts, "")
	if err != nil || h == (desk.LibraryDataCounts{}) {
		return "Every FAQ, saved reply and patron already belongs to a library.", err
	}

	err = m.withSubkey("adopt").commit(ctx, &desk.SetLibrary{Library: *l, Adopt: true}, libraryMessages)
	return l.Name + " now owns " + listHoldings(h) + ". The other libraries no longer have them.", err
}

// PlanRemoval is a dry run of RemoveLibrary. It describes the effects for the user.
func (m Manager) PlanRemoval(ctx context.Context, id, to string) ([]string, error) {
	l, err := m.library(ctx, id)
	if err != nil {
		return nil, err
	}

	h, err := read(ctx, m, desk.Reader.LibraryDataCounts, l.ID)
	if err != nil {
		return nil, err
	}

	multiTenant, err := desk.Get(ctx, m.Store, m.Actor, desk.Reader.IsolatesTenants)
	if err != nil {
		return nil, err
	}

	owned := fmt.Sprintf("%s (%s), %s and %s",
		wording.Count(len(l.Departments), "department"), wording.List(l.Departments),
		wording.Count(h.FAQs, "FAQ"), wording.Count(h.SavedReplies, "reply"))
	plan := []string{
		"All partnerships with " + l.Name + " end. Open tickets shared with a partner return to their own library.",
		"Its library profile and synonyms are removed.",
	}
	switch {
	case to == "" && l.RemovedAt != 0:
		return nil, invalid("library",
			l.Name+" has already been removed. Its remaining data can be transferred to another library.")
	case to == "" && !multiTenant:
		return []string{l.Name + " is the only library. Its " + owned + " become the whole desk’s.", plan[1]}, nil
	case to == "":
		plan = append(plan,
			"Its "+owned+" stay private. Only its own staff and admins can read its chats and tickets, except those "+
				"that a partner has answered.",
			"Its forms stop taking questions. Email and texts still become tickets.",
			fmt.Sprintf("It has %s who can still sign in, %s and %s. Disable the accounts when their work is done, and remove its widget and mailbox.",
				wording.Count(h.People, "person"), wording.Count(h.Tickets, "open ticket"),
				wording.Count(h.Urgent, "urgent chat")))
		if h.Patrons > 0 {
			plan = append(plan, "Its patron directory of "+wording.Count(h.Patrons, "person")+" is removed.")
		}
		return plan, nil
	}

	successor, err := m.library(ctx, to)
	if err != nil {
		return nil, err
	}
	if successor.ID == l.ID || successor.RemovedAt != 0 {
		return nil, invalid("to", "Choose a different library that has not been removed.")
	}

	return append(plan, fmt.Sprintf("%s gets its %s, with every chat and ticket, and %s.",
		successor.Name, owned, wording.Count(h.People, "person")),
		fmt.Sprintf("The contacts of %s can read its %s, and staff added to those departments can read the rest.",
			successor.Name, wording.Count(h.Urgent, "urgent chat")),
		"The FAQs become drafts, so that "+successor.Name+" can review them before its patrons find them.",
		"Where "+successor.Name+" already has a patron directory or a saved reply of the same name, it keeps its own and the duplicate is removed."), nil
}

// RemoveLibrary removes a library and transfers its data to the library to. If to is "", the data
// stays hidden from the other libraries.
func (m Manager) RemoveLibrary(ctx context.Context, id, to string) error {
	if _, err := m.PlanRemoval(ctx, id, to); err != nil {
		return err
	}
	return m.commit(ctx, &desk.RemoveLibrary{ID: normalizeID(id), To: normalizeID(to)}, nil)
}
