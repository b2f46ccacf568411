// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// dayInWords is the layout of a day in sentences.
const dayInWords = "Monday, 2 January"

// day writes the day of a moment in the library's time zone; "" for none.
func (p *Pages) day(t desk.Time, layout string) string {
	if t == 0 {
		return ""
	}
	return t.Std().In(p.Config.Zone).Format(layout)
}

// tomorrow writes the next day as forms do.
func (p *Pages) tomorrow() string {
	return p.Now().Std().In(p.Config.Zone).AddDate(0, 0, 1).Format(time.DateOnly)
}

// keeper returns the public name of a ticket's owner if somebody covers for them, and otherwise "".
func keeper(rd desk.Reader, t *desk.Ticket) string {
	if t.KeptFor == "" || t.KeptFor == t.Assignee {
		return ""
	}
	return session.PublicName(rd, t.KeptFor)
}

// awayData is the form in which somebody says until when they are away.
type awayData struct {
	form.Mistake
	Known      bool   // every node can take it
	Away       string // until when they are, in words; "" = they aren't
	Back       string // as forms write a day
	Tomorrow   string
	Deputies   []form.Choice
	MorePeople bool // than are listed: others are typed
}

// AwayPage is GET /away.
func (p *Pages) AwayPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showAway(w, r, who, nil)
}

func (p *Pages) showAway(w http.ResponseWriter, r *http.Request, who *session.Identity, formErr error) error {
	data := awayData{Tomorrow: p.tomorrow()}
	return p.Show(w, r, who, "away", session.Page{Title: "Days off", Section: "/tickets", Data: &data, Err: formErr}, func(rd desk.Reader) error {
		absence := rd.Absence(who.Account, p.Now())
		data.Known, data.Away, data.Back = rd.KnowsAbsences(), p.day(absence.Until, dayInWords), p.day(absence.Until, time.DateOnly)
		if formErr != nil {
			data.Back, absence.Deputy = r.PostFormValue("date"), r.PostFormValue("deputy")
		}
		staff := session.ReadColleagues(rd, firstDepartment(who), desk.RoleOperator, absence.Deputy)
		data.MorePeople = staff.More
		data.Deputies = staff.Only(func(m *desk.Staff) bool { return m.Account != who.Account }).Choices(absence.Deputy)
		return nil
	})
}

// SetAway is POST /away: the day on which the person is back, and their deputy.
func (p *Pages) SetAway(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	const wrongDay = "Choose a day from tomorrow on, and no more than a year ahead."
	deputy, err := p.Colleague(r, who, "name", "name", r.PostFormValue("deputy"))
	if err != nil {
		return p.showAway(w, r, who, err)
	}
	x, said := &desk.SetAbsence{Absence: desk.Absence{Deputy: deputy}}, "Saved."
	if r.PostFormValue("back-now") != "" {
		said = "Welcome back! Your tickets come to you again."
	} else if r.PostFormValue("date") != "" {
		day, ok := p.typedDay(r)
		if !ok {
			return p.showAway(w, r, who, form.Wrong(wrongDay, "date").Err())
		}
		x.Absence.Until, said = desk.At(day), "Saved. You are back on "+day.Format(dayInWords)+"."
	}
	if _, err := p.Submit(r, who, x); err != nil {
		return p.showAway(w, r, who, session.Explain(err, func(e *desk.Error) form.Mistake {
			if e.Field == "until" {
				return form.Wrong(wrongDay, "date")
			}
			return form.Wrong("That colleague can’t answer tickets. Please choose somebody else.", "deputy")
		}, desk.Invalid, desk.NotFound))
	}
	return p.Done(w, r, "/away", said)
}
