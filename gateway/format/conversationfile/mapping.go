// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// mapAssignees lists the assignees in the report, and applies the user's choices to f.staff, so that
// they also hold for the authors of messages.
func (f *File) mapAssignees(groups []rowGroup) {
	if !f.table.Has("staff") {
		return
	}

	people := sheet.NewPeople("Person", f.opts.Staff)
	guess := func(_, cell string) sheet.Guess {
		name := f.parseAssignee(cell)
		if name == "" {
			return sheet.SureGuess(sheet.NotLinked)
		}
		if s := f.staff.find(name); s != nil {
			return sheet.SureGuess(s.Account)
		}
		return people.Guess(name)
	}

	values := sheet.NewMapper(&f.Report, f.opts.Columns, false)
	chosen := map[string]string{}
	for _, g := range groups {
		row := f.table.At(g.rows[0])
		values.StartRow(row.Line, row.Cell("opened"))
		if v := values.MapField(people.Target, row, "staff", guess); v != nil && v.Mapped() && v.Count == 1 {
			chosen[sheet.Key(f.parseAssignee(v.Text))] = v.Choice
		}
	}

	delete(chosen, "")
	accounts := map[string]*desk.Staff{}
	for _, s := range f.opts.Staff {
		accounts[s.Account] = s
	}
	for name, account := range chosen {
		f.staff.mapped[name] = accounts[account]
	}
}

// detectEmail recognises the patrons' email addresses by content. That takes a name to compare them
// with, because staff addresses look the same.
func detectEmail(t *sheet.Table) {
	if t.Has("name") {
		t.DetectEmail()
	}
}
