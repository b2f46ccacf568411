// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/desk/sheet"
	"refdesk/cluster/desk/transcript"
	"refdesk/gateway/wording"
)

// Conversations holds what a plan has only for chats and tickets: settings that can be changed before the import.
type Conversations struct {
	Kind        desk.ImportKind         // chats or tickets
	Departments []transcript.Department // as the file names them
	Targets     []desk.DepartmentView   // where their conversations can go
	Terms       []Term
}

// Term counts the conversations that are older than their department keeps names and addresses. They are imported without.
type Term struct {
	Department *desk.Department
	Days       int // that it keeps them
	Older      int // conversations
	Oldest     int // days that would keep all
}

// readConversations plans the import of a file with chats or tickets.
func readConversations(ctx context.Context, d *Desk, f *File) (*Plan, error) {
	t, err := d.readTranscript(ctx, &f.Import, f.Body)
	if t == nil {
		return &Plan{}, err
	}
	p := &Plan{Report: t.Report, Conversations: &Conversations{Kind: t.Kind, Departments: t.Departments}}
	if f.Kind = t.Kind; err != nil {
		return p, err
	}
	count, noun := t.Len(), strings.TrimSuffix(string(t.Kind), "s")
	open, older := 0, 0
	err = d.view(ctx, func(r desk.Reader) (err error) {
		p.Conversations.Targets = r.ImportTargets(&f.Import)
		for n := range min(count, shownRows) {
			p.Rows = append(p.Rows, p.Conversations.row(t, count-1-n, r.StaffNames()))
		}
		open, older, err = p.Conversations.countOld(r, f.At)
		return err
	})
	first, _ := t.At(0)
	last, _ := t.At(count - 1)
	day := func(c desk.Conversation) string { return c.Opened.Std().In(t.Zone()).Format(time.DateOnly) }
	p.describe = func(p *Plan) string {
		s := fmt.Sprintf("%s from %s to %s, %s left out.", wording.CountPlain(count, noun), day(first), day(last), wording.CountPlain(p.Skipped, "row"))
		if open > 0 {
			s += fmt.Sprintf(" Still open, and waiting for staff after the import: %d.", open)
		}
		if older > 0 {
			s += fmt.Sprintf(" Without names and addresses, which their departments no longer keep: %d.", older)
		}
		if p.Applied && p.New == 1 {
			s += " 1 is in."
		} else if p.Applied {
			s += fmt.Sprintf(" %d are in.", p.New)
		}
		return s
	}
	p.apply = func(ctx context.Context) error {
		p.Undo = true
		return d.Begin(ctx, &f.Import)
	}
	return p, err
}

// Keep stores an import with its file and settings on the desk, for a day or until it is imported.
func (d *Desk) Keep(ctx context.Context, i *desk.Import) error {
	_, err := d.Do(ctx, &desk.SetImport{
		ID: i.ID, Kind: i.Kind, Name: i.Name, File: i.File, Columns: i.Columns, Departments: i.Departments, DayFirst: i.DayFirst, MonthFirst: i.MonthFirst,
	})
	return err
}

// Begin lets the Worker import chats or tickets.
func (d *Desk) Begin(ctx context.Context, i *desk.Import) error {
	err := d.Keep(ctx, i)
	if err == nil {
		_, err = d.Do(ctx, &desk.BeginImport{ID: i.ID})
	}
	return err
}

// countOld counts the open conversations, and those that are older than their departments keep names and addresses.
func (c *Conversations) countOld(r desk.Reader, now desk.Time) (open, older int, err error) {
	const day = 24 * time.Hour
	ended := map[string][]desk.Time{}
	for _, x := range c.Departments {
		ended[x.ID] = append(ended[x.ID], x.Ended...)
	}
	for id, all := range ended {
		d, err := r.Department(id)
		if err != nil {
			return 0, 0, err
		}
		t := Term{Department: d, Days: int(d.RetentionPeriod() / day)}
		for _, at := range all {
			if at == 0 {
				open++
			} else if age := now.Sub(at); age >= d.RetentionPeriod() {
				t.Older, t.Oldest = t.Older+1, max(t.Oldest, int(age/day)+2)
			}
		}
		if older += t.Older; t.Older > 0 {
			c.Terms = append(c.Terms, t)
		}
	}
	slices.SortFunc(c.Terms, func(a, b Term) int { return cmp.Compare(a.Department.Name, b.Department.Name) })
	return open, older, nil
}

// shownLines is how many messages a row shows.
const shownLines = 3

func (c *Conversations) row(t *transcript.File, n int, names func(string) string) Row {
	x, said := t.At(n)
	department := x.Department
	for _, d := range c.Targets {
		if d.ID == department {
			department = d.Name
		}
	}
	var lines []string
	for _, l := range said[:min(len(said), shownLines)] {
		who := "System"
		switch l.From {
		case desk.FromPatron:
			who = "Patron"
		case desk.FromStaff:
			who = cmp.Or(names(l.By), "Staff")
		}
		if l.Note {
			who += " (note)"
		}
		lines = append(lines, who+": "+wording.FirstWords(l.Text, shownText))
	}
	if more := len(said) - shownLines; more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more", more))
	}
	minute := func(at desk.Time) string { return at.Std().In(t.Zone()).Format("2006-01-02 15:04") }
	patron := cmp.Or(x.Name, x.Email)
	if c.Kind == desk.ImportedTickets {
		state, staff := "still open", " with "
		if x.Ended != 0 {
			state, staff = "closed "+minute(x.Ended), " by "
		}
		if x.Staff != "" {
			state += staff + cmp.Or(names(x.Staff), x.Staff)
		}
		lines = append(lines, "("+state+")")
		if x.Name != "" && x.Email != "" && x.Name != x.Email {
			patron += " <" + x.Email + ">"
		}
		if len(x.Cc) > 0 {
			patron += " (copy to " + strings.Join(x.Cc, ", ") + ")"
		}
	}
	return Row{Cells: []string{minute(x.Opened), patron, department, strings.Join(lines, "\n")}}
}

// readTranscript reads a file with chats or tickets as the record of its import says. With a *FileError comes what is known of the file, if
// anything is.
func (d *Desk) readTranscript(ctx context.Context, i *desk.Import, body io.Reader) (*transcript.File, error) {
	o := transcript.Options{Kind: i.Kind, Columns: columns(i), Departments: map[string]string{}, Zone: time.UTC, Now: i.At.Std()}
	switch {
	case i.DayFirst:
		o.Dates = rota.DayFirst
	case i.MonthFirst:
		o.Dates = rota.MonthFirst
	}
	err := d.view(ctx, func(r desk.Reader) error {
		o.Staff = r.StaffList()
		targets := r.ImportTargets(i)
		if len(targets) == 0 {
			return &FileError{errors.New("it would go to a department, and whoever has uploaded it works in none of them")}
		}
		for n, d := range targets {
			o.Departments[sheet.Key(d.Name)], o.Departments[sheet.Key(d.ID)] = d.ID, d.ID
			if d.Default || n == 0 {
				o.Departments[""] = d.ID
			}
		}
		for _, d := range i.Departments {
			o.Departments[sheet.Key(d.Name)] = d.Value
		}
		d, err := r.Department(o.Departments[""])
		if err == nil { // its earlier system will have written its times in the same zone
			o.Zone = rota.Zone(d)
		}
		return desk.IgnoreNotFound(err)
	})
	if err != nil {
		return nil, err
	}
	f, err := transcript.Read(body, o)
	if err != nil {
		err = &FileError{err}
	}
	return f, err
}
