// SPDX-License-Identifier: Apache-2.0

package manage

import (
	"cmp"
	"context"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/faqfile"
	"refdesk/gateway/wording"
)

var libraryWords = words{
	"id":          BadShortName,
	"name":        "Please write a name, of at most 200 characters.",
	"departments": "Please choose at least one department, and none that belongs to another library.",
	"border":      "One of these departments is answered by another library’s all the time, so that its staff could read everything. Make them its backups instead.",
	"url":         "Please copy the address of the website from your browser, such as https://library.example.",
	"ring_backup": "How long a chat rings at home is a number of seconds from 10 to 3,600, or nothing.",
	"card":        "The card has at most 10,000 characters.",
}

// AddLibrary adds a library to those that share the desk. Its short name is made of its name.
func (m Manager) AddLibrary(ctx context.Context, name string, departments []string) (*desk.Library, error) {
	id := faqfile.Slug(name)
	_, err := read(ctx, m, desk.Reader.Library, id)
	switch {
	case id == "":
		return nil, invalid("name", "Please write a name with letters or digits, of at most 200 characters.")
	case err == nil:
		return nil, &Mistake{desk.Exists, "name", "There is a library with that name already."}
	case !is(err, desk.NotFound):
		return nil, err
	}
	return m.SetLibrary(ctx, desk.Library{ID: id, Name: name, Departments: departments})
}

// SetLibrary stores a library.
func (m Manager) SetLibrary(ctx context.Context, l desk.Library) (_ *desk.Library, err error) {
	l.ID, l.Name = shortName(l.ID), wording.OneLine(l.Name)
	color, _ := desk.SettingNamed(desk.ColorSetting) // both take the place of the desk's, and are off while that counts
	helpline, _ := desk.SettingNamed(desk.HelplineSetting)
	if l.Color, err = parse(color, "color", l.Color); err != nil {
		return nil, err
	}
	if l.Helpline, err = parse(helpline, "helpline", l.Helpline); err != nil {
		return nil, err
	}
	l.URL = cmp.Or(desk.CleanWebAddress(l.URL), strings.TrimSpace(l.URL)) // the desk refuses what can't be cleaned
	if l.Departments, err = m.departmentIDs(ctx, "departments", l.Departments); err != nil {
		return nil, err
	}
	return &l, m.commit(ctx, &desk.SetLibrary{Library: l}, libraryWords)
}

// RemoveLibrary removes a library. Its departments stay.
func (m Manager) RemoveLibrary(ctx context.Context, id string) error {
	return m.commit(ctx, &desk.RemoveLibrary{ID: shortName(id)}, nil)
}
