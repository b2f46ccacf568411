// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/importer"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// conversationQuestions holds the settings that only chats and tickets have.
type conversationQuestions struct {
	Dates       *rota.AmbiguousDates // a date that may be two days; nil = none is
	DatesRead   string               // "day" or "month", whichever stands first, once somebody has said so
	Kinds       []form.Choice
	Departments []departmentQuestion
	Terms       []importer.Term
	Admin       bool // whoever reads the page can change the terms
}

// departmentQuestion asks where the conversations of a department in the file go.
type departmentQuestion struct {
	Name    string
	Count   int
	Choices []form.Choice
}

// Date formats a day.
func (conversationQuestions) Date(d desk.Day) string { return rota.DateOf(d).Format("2 January 2006") }

func questionsOf(who *session.Identity, i *desk.Import, plan *importer.Plan) *conversationQuestions {
	c := plan.Conversations
	if c == nil {
		return nil
	}
	q := &conversationQuestions{Admin: who.Admin(), Terms: c.Terms, Kinds: form.Choices(string(c.Kind), string(desk.ImportedChats), "Chats", string(desk.ImportedTickets), "Tickets")}
	switch {
	case i.DayFirst:
		q.DatesRead = "day"
	case i.MonthFirst:
		q.DatesRead = "month"
	}
	for _, d := range c.Departments {
		q.Departments = append(q.Departments, departmentQuestion{d.Name, len(d.Ended), choicesOf(c.Targets, d.ID)})
	}
	return q
}

// answerQuestions applies the settings in a form to an import.
func answerQuestions(r *http.Request, i *desk.Import) {
	i.Kind = desk.ImportKind(r.PostFormValue("kind"))
	i.DayFirst, i.MonthFirst = r.PostFormValue("dates") == "day", r.PostFormValue("dates") == "month"
	i.Departments = fieldPairs(r, "from", "department")
}

// beginImport starts importing chats or tickets in the background.
func (p *Pages) beginImport(w http.ResponseWriter, r *http.Request, who *session.Identity, k ImportKind, i *desk.Import) error {
	if formErr := p.keepLonger(r, who); formErr != nil {
		return p.readKept(w, r, who, k, i, func(f *importer.File, plan *importer.Plan) error {
			return p.showPlan(w, r, who, k, f, plan, formErr)
		})
	}
	if _, err := p.Do(r.Context(), who.Actor, desk.Key{}, &desk.BeginImport{ID: i.ID}); err != nil {
		return err
	}
	return session.Redirect(w, r, k.Path)
}

// keepLonger extends how long departments keep names and addresses, if the form says so.
func (p *Pages) keepLonger(r *http.Request, who *session.Identity) error {
	for _, f := range fieldPairs(r, "term", "days") {
		term, err := strconv.ParseUint(form.Line(f.Value), 10, 32)
		if err != nil || term == 0 || term > desk.MaxRetentionDays {
			return form.Wrong(fmt.Sprintf("Please give a number of days, up to %d.", desk.MaxRetentionDays), "").Err()
		}
		d, err := session.Read(p.Service, r, who, desk.Reader.Department, f.Name)
		if err != nil {
			return err
		}
		if time.Duration(term)*24*time.Hour <= d.RetentionPeriod() {
			continue
		}
		d.Retention = term
		if _, err := p.Manager(who.Actor).SetDepartment(r.Context(), *d, nil); err != nil {
			return err
		}
	}
	return nil
}

// importRow describes an import of chats or tickets, or a waiting file of any kind.
func (p *Pages) importRow(i *desk.Import) importRow {
	count := func(n uint64) string { return wording.CountPlain(int(n), strings.TrimSuffix(string(i.Kind), "s")) }
	row := importRow{ID: i.ID, Name: i.Name, At: p.Moment(i.At), Failed: i.Failed, Passed: i.Done, Count: i.Count}
	switch i.State {
	case desk.ImportReady:
		row.Says, row.Waits, row.Undo, row.Sure = "has been read, and is waiting for you.", true, "Discard", "Discard this file?"
	case desk.ImportRunning:
		row.Says, row.Works, row.Undo, row.Sure = "is being read.", true, "Stop", "Stop, and undo what has been imported?"
		if i.Count > 0 {
			row.Says = fmt.Sprintf("is being imported: %d of %s.", i.Done, count(i.Count))
		}
	case desk.ImportUndoing:
		row.Says, row.Works, row.Passed = "is being undone.", true, i.Passed
	case desk.ImportDone:
		row.Says = fmt.Sprintf("was imported: %s, %s left out.", count(i.Done), wording.CountPlain(int(i.Left), "row"))
		if i.Until > p.Now() {
			row.Undo, row.Sure = "Undo", "Undo this import? Anything that somebody has worked on since will stay."
		}
	}
	return row
}
