// SPDX-License-Identifier: Apache-2.0

package imports

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// conversationImportOptions holds the options for importing chats, tickets and recorded questions.
type conversationImportOptions struct {
	Dates       *rota.AmbiguousDates // set if the order of day and month is ambiguous
	DatesRead   string               // the chosen order: "day" or "month" first
	Kinds       []form.Choice
	Departments []departmentMapping
	Targets     []form.Choice // the department for recorded questions
	Terms       []importer.RetentionImpact
	Admin       bool // the user may change retention periods
}

// departmentMapping maps a department name in the file to one of the desk's departments.
type departmentMapping struct {
	Name    string
	Count   int
	Choices []form.Choice
}

// Date formats a day.
func (conversationImportOptions) Date(d desk.Day) string {
	return rota.DateOf(d).Format("2 January 2006")
}

func newConversationImportOptions(
	who *session.Identity, i *desk.Import, plan *importer.Plan,
) *conversationImportOptions {
	q := &conversationImportOptions{Admin: who.Admin()}
	switch {
	case i.DayFirst:
		q.DatesRead = "day"
	case i.MonthFirst:
		q.DatesRead = "month"
	}

	if questions := plan.Questions; questions != nil && !plan.Applied {
		q.Targets = form.DepartmentChoices(questions.Targets, questions.Department)
		return q
	}

	c := plan.Conversations
	if c == nil {
		return nil
	}

	q.Terms = c.Terms
	q.Kinds = form.Choices(string(c.Kind), string(desk.ImportedChats), "Chats", string(desk.ImportedTickets), "Tickets")
	for _, d := range c.Departments {
		q.Departments = append(q.Departments, departmentMapping{d.Name, len(d.Ended), form.DepartmentChoices(c.Targets, d.ID)})
	}
	return q
}

// applyImportOptions applies the settings in a form to an import.
func applyImportOptions(r *http.Request, i *desk.Import) {
	// The form has no kind while the file can't be decoded.
	if kind := r.PostFormValue("kind"); kind != "" && i.Kind != desk.ImportedQuestions {
		i.Kind = desk.ImportKind(kind)
	}
	i.DayFirst = r.PostFormValue("dates") == "day"
	i.MonthFirst = r.PostFormValue("dates") == "month"
	i.Departments = form.FieldPairs(r, "from", "department")
}

// beginImport starts importing chats or tickets in the background.
func (p *Pages) beginImport(
	w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind, f *importer.File, plan *importer.Plan,
) error {
	if formErr := p.extendRetention(r, who); formErr != nil {
		return p.showPlan(w, r, who, k, f, plan, formErr)
	}

	if err := plan.Apply(r.Context(), p.importerFor(who), func(int, int) {}); err != nil {
		return session.OrNoQuorum(err)
	}
	return session.Redirect(w, r, k.Path)
}

// extendRetention applies the form's retention periods to their departments. It never shortens one.
func (p *Pages) extendRetention(r *http.Request, who *session.Identity) error {
	for _, f := range form.FieldPairs(r, "term", "days") {
		retentionDays, err := strconv.ParseUint(form.Line(f.Value), 10, 32)
		if err != nil || retentionDays == 0 || retentionDays > desk.MaxRetentionDays {
			return form.Invalid(fmt.Sprintf("Please enter a number of days, up to %d.", desk.MaxRetentionDays), "").Err()
		}

		d, err := session.Read(p.Service, r, who, desk.Reader.Department, f.Name)
		if err != nil {
			return err
		}
		if time.Duration(retentionDays)*24*time.Hour <= d.RetentionPeriod() {
			continue
		}

		d.Retention = retentionDays
		if _, err := p.AdminManager(who.Actor).SetDepartment(r.Context(), *d, nil); err != nil {
			return err
		}
	}
	return nil
}

// importRow describes an import of chats or tickets, or a staged file of any kind.
func (p *Pages) importRow(rd desk.Reader, i *desk.Import) importRow {
	count := func(n uint64) string { return wording.CountPlain(int(n), strings.TrimSuffix(string(i.Kind), "s")) }
	row := importRow{ID: i.ID, Name: i.Name, At: p.MomentFor(rd, "", i.At), Failed: i.Failed, Passed: i.Done, Count: i.Count}
	switch i.State {
	case desk.ImportReady:
		row.Says = "is ready for review."
		row.Waits = true
		row.Undo = "Discard"
		row.Sure = "Discard this file?"
	case desk.ImportRunning:
		row.Says = "is being read."
		row.Works = true
		row.Undo = "Stop"
		row.Sure = "Stop, and undo what has been imported?"
		if i.Count > 0 {
			row.Says = fmt.Sprintf("is being imported: %d of %s.", i.Done, count(i.Count))
		}
	case desk.ImportUndoing:
		row.Says = "is being undone."
		row.Works = true
		row.Passed = i.Passed
	case desk.ImportDone:
		row.Says = fmt.Sprintf("was imported: %s, %s skipped.", count(i.Done), wording.CountPlain(int(i.Left), "row"))
		if i.Done > 0 && i.Until > p.Now() {
			row.Undo = "Undo"
			row.Sure = "Undo this import? Records that staff have worked on since will be kept."
		}
	}

	return row
}
