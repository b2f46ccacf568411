// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/conversationfile"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/wording"
)

// Conversations is the part of a Plan specific to chats and tickets. It holds the choices that the
// user can adjust before importing.
type Conversations struct {
	Kind        desk.ImportKind               // chats or tickets
	Departments []conversationfile.Department // source departments named in the file
	Targets     []desk.DepartmentView         // departments to which they can be mapped
	Terms       []RetentionImpact
	New         int // to be imported
	Changed     int // left out, because they differ from an earlier import
	Erased      int // skipped, because they were imported before and then erased
}

// RetentionImpact counts the conversations that are older than a department's retention period.
// They are imported without names and email addresses.
type RetentionImpact struct {
	Department *desk.Department
	Days       int // the current retention period
	Older      int // number of conversations older than Days
	Oldest     int // retention period, in days, that would cover all of them
}

// planConversations plans the import of a file with chats or tickets.
func planConversations(ctx context.Context, d *Importer, f *File) (*Plan, error) {
	t, err := d.readTranscript(ctx, &f.Import, f.Body, f.Review)
	if t == nil {
		return &Plan{}, err
	}

	p := &Plan{Report: t.Report, Conversations: &Conversations{Kind: t.Kind, Departments: t.Departments}}
	f.Kind = t.Kind
	if err != nil {
		return p, err
	}

	count := t.Len()
	noun := strings.TrimSuffix(string(t.Kind), "s")
	open := 0
	older := 0
	var repeated repeats
	err = d.view(ctx, func(r desk.Reader) (err error) {
		p.Conversations.Targets = r.ImportTargets(&f.Import)
		repeated = findRepeats(r, t, findErasedRows(r, t), addsChanged(&f.Import))
		for n := count - 1; n >= max(0, count-previewRows); n-- {
			if repeated.mayPreview(n) {
				p.Rows = append(p.Rows, p.Conversations.previewRow(t, n, r.StaffNames()))
			}
		}

		open, older, err = p.Conversations.countByRetention(r, f.At)
		return err
	})
	if err != nil {
		return p, err
	}

	erased := repeated.count[repeatErased]
	partial := repeated.count[repeatPartial]
	same := repeated.count[repeatSame] + partial
	exported := repeated.count[repeatExported]
	changed := repeated.changed()

	p.Same = same + exported
	p.Conversations.New = count - p.Same - changed - erased
	p.Conversations.Changed = changed
	p.Conversations.Erased = erased
	p.Skipped += erased
	open -= repeated.open
	pending := t.Pending - repeated.pending
	if erased > 0 {
		p.Warn(0, "skipped %s that staff erased or redacted after an earlier import", wording.CountPlain(erased, noun))
	}
	if partial > 0 {
		p.Warn(0, "%d of these %s %s imported before without the subject or question, and will not be added again; "+
			"to get both, undo the earlier import first", partial, t.Kind, wasOrWere(partial))
	}

	repeated.askAboutChanged(&p.Report, columnOverrides(&f.Import), t)
	t.AskAboutUnanswered(&p.Report, repeated.isNew)

	first, _ := t.At(0)
	last, _ := t.At(count - 1)
	day := func(c desk.Conversation) string { return c.Opened.Std().In(t.Zone()).Format(time.DateOnly) }
	contents := fmt.Sprintf("%s from %s to %s", wording.CountPlain(count, noun), day(first), day(last))
	p.describe = func(p *Plan) string { // must not refer to t; see ReleaseFile
		s := fmt.Sprintf("%s, %s skipped.", contents, wording.CountPlain(p.Skipped, "row"))
		if same > 0 {
			s += fmt.Sprintf(" Imported before, and not added again: %d.", same)
		}
		if changed > 0 {
			s += fmt.Sprintf(" Changed since an earlier import, and not added again: %d.", changed)
		}
		if exported > 0 {
			s += fmt.Sprintf(" Exported from this desk, and not added again: %d.", exported)
		}
		if erased > 0 {
			s += fmt.Sprintf(" Erased or redacted before, and not added again: %d.", erased)
		}
		if open > pending {
			s += fmt.Sprintf(" Still open, and waiting for staff after the import: %d.", open-pending)
		}
		if pending > 0 {
			s += fmt.Sprintf(" Waiting for the patron: %d.", pending)
		}
		if older > 0 {
			s += fmt.Sprintf(" Past the retention period, so imported without names and email addresses: %d.", older)
		}

		if p.Applied && p.New == 1 {
			s += " 1 imported."
		} else if p.Applied {
			s += fmt.Sprintf(" %d imported.", p.New)
		}
		return s
	}

	p.apply = func(ctx context.Context) error {
		p.Undo = true
		return d.Begin(ctx, &f.Import)
	}
	return p, nil
}

// ReleaseFile frees the file of an applied plan of chats or tickets, for a caller that keeps the plan
// until the Worker is done. Any string in the plan may be a slice of the whole file, so it copies them.
// Details that only a preview needs are lost.
func (p *Plan) ReleaseFile() error {
	var kept struct {
		Report sheet.Report
		Rows   []Row
	}
	kept.Report = p.Report
	kept.Rows = p.Rows
	data, err := json.Marshal(kept)
	if err != nil {
		return err
	}

	kept.Report = sheet.Report{}
	kept.Rows = nil
	err = json.Unmarshal(data, &kept)
	p.Report = kept.Report
	p.Rows = kept.Rows
	p.Conversations.Departments = nil
	return err
}

func wasOrWere(n int) string {
	if n == 1 {
		return "was"
	}
	return "were"
}

// SaveSettings saves an import's file reference and settings. They expire after a day unless the import is
// started.
func (d *Importer) SaveSettings(ctx context.Context, i *desk.Import) error {
	_, err := d.Do(ctx, &desk.SetImport{
		ID:          i.ID,
		Kind:        i.Kind,
		Name:        i.Name,
		File:        i.File,
		Columns:     i.Columns,
		Departments: i.Departments,
		DayFirst:    i.DayFirst,
		MonthFirst:  i.MonthFirst,
	})
	return err
}

// Begin saves an import of chats or tickets and queues it for the Worker.
func (d *Importer) Begin(ctx context.Context, i *desk.Import) error {
	err := d.SaveSettings(ctx, i)
	if err == nil {
		_, err = d.Do(ctx, &desk.BeginImport{ID: i.ID})
	}
	return err
}

// countByRetention counts the conversations that are open or past their retention period, and fills
// in c.Terms.
func (c *Conversations) countByRetention(r desk.Reader, now desk.Time) (open, older int, err error) {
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

		t := RetentionImpact{Department: d, Days: int(d.RetentionPeriod() / day)}
		for _, at := range all {
			if at == 0 {
				open++
			} else if age := now.Sub(at); age >= d.RetentionPeriod() {
				t.Older++
				t.Oldest = max(t.Oldest, int(age/day)+2)
			}
		}

		older += t.Older
		if t.Older > 0 {
			c.Terms = append(c.Terms, t)
		}
	}

	slices.SortFunc(c.Terms, func(a, b RetentionImpact) int { return cmp.Compare(a.Department.Name, b.Department.Name) })
	return open, older, nil
}

// previewLines is the number of messages in a conversation's preview row.
const previewLines = 3

func (c *Conversations) previewRow(t *conversationfile.File, n int, names func(string) string) Row {
	x, messages := t.At(n)
	department := x.Department
	for _, d := range c.Targets {
		if d.ID == department {
			department = d.Name
		}
	}

	var lines []string
	for _, l := range messages[:min(len(messages), previewLines)] {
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
		lines = append(lines, who+": "+wording.FirstWords(l.Text, previewTextLen))
	}

	if more := len(messages) - previewLines; more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more", more))
	}

	formatTime := func(at desk.Time) string { return at.Std().In(t.Zone()).Format("2006-01-02 15:04") }
	patron := cmp.Or(x.Name, x.Email)
	if c.Kind == desk.ImportedTickets {
		state := "still open"
		staff := " with "
		if x.Ended != 0 {
			state = "closed " + formatTime(x.Ended)
			staff = " by "
		}
		if x.Staff != "" {
			state += staff + cmp.Or(names(x.Staff), x.Staff)
		}

		lines = append(lines, "("+state+")")
		if x.Name != "" && x.Email != "" && x.Name != x.Email {
			patron += " <" + x.Email + ">"
		}
		if len(x.Cc) > 0 {
			patron += " (Cc: " + strings.Join(x.Cc, ", ") + ")"
		}
	}

	return Row{Cells: []string{formatTime(x.Opened), patron, department, strings.Join(lines, "\n")}}
}

// dateOrder returns the order of day and month that the user chose, if any.
func dateOrder(i *desk.Import) rota.DateOrder {
	switch {
	case i.DayFirst:
		return rota.DayFirst
	case i.MonthFirst:
		return rota.MonthFirst
	}
	return rota.UnknownOrder
}

// readTranscript parses a file of chats or tickets with the settings in i. On a *FileError it may
// also return a partial result.
func (d *Importer) readTranscript(ctx context.Context, i *desk.Import, body io.Reader, review bool) (*conversationfile.File, error) {
	o := conversationfile.Options{
		Kind:        i.Kind,
		Columns:     columnOverrides(i),
		Departments: map[string]string{},
		Fields:      map[string][]desk.CustomField{},
		Dates:       dateOrder(i),
		Zone:        time.UTC,
		Now:         i.At.Std(),
		Review:      review,
	}

	err := d.view(ctx, func(r desk.Reader) error {
		o.Staff = r.StaffList()
		targets := r.ImportTargets(i)
		switch {
		case len(r.DepartmentNames()) == 0:
			return &FileError{errors.New("the desk has no department to import into; add one under Settings, or with: refdesk dept add reference")}
		case len(targets) == 0:
			return &FileError{errors.New("the uploader is not a member of any department to import into")}
		}

		for n, d := range targets {
			o.Departments[sheet.Key(d.Name)] = d.ID
			o.Departments[sheet.Key(d.ID)] = d.ID
			if d.Default || n == 0 {
				o.Departments[""] = d.ID
			}
			if department, err := r.Department(d.ID); err == nil {
				o.Fields[d.ID] = department.AllFields()
			}
		}

		for _, d := range i.Departments {
			o.Departments[sheet.Key(d.Name)] = d.Value
		}

		d, err := r.Department(o.Departments[""])
		if err == nil { // assume that the previous system used the department's time zone
			o.Zone = rota.Zone(d)
		}
		return desk.IgnoreNotFound(err)
	})
	if err != nil {
		return nil, err
	}

	f, err := conversationfile.Read(body, o)
	if err != nil {
		err = &FileError{err}
	}
	return f, err
}
