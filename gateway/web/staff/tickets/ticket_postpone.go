// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/session"
)

// backAt is the hour at which tickets that were put off come back, in the library's time zone.
const backAt = 7

// returnDay is a day that people can put a ticket off to.
type returnDay struct {
	Value string // as forms write it
	Name  string // "Tomorrow", "Thursday", "In a week", "Monday, 4 Jan"
	Date  string // "24 Dec"; "" = its name has it
}

// offListView tells why a ticket isn't on the list of its state, and how it can be put off.
type offListView struct {
	Until    session.Moment // it was put off
	By       string         // public name of who did that
	Days     []returnDay
	Tomorrow string // as forms write a day
	Spammer  string // whose new mails go to the ticket because it is spam; "" = nobody's
	Answered bool   // spam, but the library has answered the address before: they may be a patron
}

func (p *Pages) readOffList(rd desk.Reader, t *ticketData) {
	x := &t.OffList
	x.Until, x.Tomorrow, x.Days = p.Moment(t.PostponedUntil), p.tomorrow(), p.returnDays(rd, t.Department)
	x.By = session.PublicName(rd, t.PostponedBy)
	if t.Spam {
		x.Spammer, x.Answered = rd.SpamSender(t.Ticket), rd.AnsweredElsewhere(t.Ticket)
	}
}

// returnDays offers days on which a department is open.
func (p *Pages) returnDays(rd desk.Reader, department string) (out []returnDay) {
	d, special := readDepartment(rd, department), rota.SpecialOf(rd, department)
	today := p.Now().Std().In(p.Config.Zone)
	monday := 1 + (7-int(today.Weekday()))%7 // days until the next one
	for _, x := range []struct {
		name string
		days int
	}{{"Tomorrow", 1}, {"", 3}, {"", monday}, {"In a week", 7}, {"In two weeks", 14}} {
		day := today.AddDate(0, 0, x.days)
		on := rota.OpenDay(d, special, day)
		o := returnDay{Value: on.Format(time.DateOnly), Name: x.name, Date: on.Format("2 Jan")}
		switch {
		case on.After(today.AddDate(0, 0, 7)) && !on.Equal(day):
			o.Name, o.Date = on.Format("Monday, 2 Jan"), ""
		case x.name == "" || !on.Equal(day):
			o.Name = on.Format("Monday")
		}
		if !slices.ContainsFunc(out, func(a returnDay) bool { return a.Value == o.Value }) {
			out = append(out, o)
		}
	}
	slices.SortFunc(out, func(a, b returnDay) int { return cmp.Compare(a.Value, b.Value) })
	return out
}

// typedDay reads the day that a form puts tickets off to.
func (p *Pages) typedDay(r *http.Request) (time.Time, bool) {
	day, err := time.ParseInLocation(time.DateOnly, cmp.Or(r.PostFormValue("until"), r.PostFormValue("date")), p.Config.Zone)
	return day, err == nil
}

// morning is when tickets come back on a day.
func morning(day time.Time) desk.Time {
	return desk.At(time.Date(day.Year(), day.Month(), day.Day(), backAt, 0, 0, 0, day.Location()))
}

// Postpone is POST /tickets/{ticket}/postpone: off the list until a day on which the department is open, or until the patron writes. Without
// a day it is back at once.
func (p *Pages) Postpone(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if r.PostFormValue("back-now") != "" {
		return p.changeValue(w, r, who, n, undo{what: undoBack}, &desk.PostponeTicket{Ticket: n}, "The ticket is back on the list.")
	}
	day, ok := p.typedDay(r)
	if !ok {
		return p.NotDone(w, r, backTo(r, n), "Nothing was changed: choose a day.")
	}
	day, err := desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) (time.Time, error) {
		t, err := rd.Ticket(n)
		if err != nil {
			return day, err
		}
		return rota.OpenDay(readDepartment(rd, t.Department), rota.SpecialOf(rd, t.Department), day), nil
	})
	if err != nil {
		return err
	}
	return p.changeValue(w, r, who, n, undo{what: undoPostponed}, &desk.PostponeTicket{Ticket: n, Until: morning(day), Seen: seen(r)},
		"The ticket comes back on "+day.Format(dayInWords)+", or when the patron writes.")
}

// PostponeMany is POST /tickets/postpone: the same for several tickets.
func (p *Pages) PostponeMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	until, u := desk.Time(0), undo{what: undoBack}
	if r.PostFormValue("back-now") == "" {
		day, ok := p.typedDay(r)
		if !ok {
			return p.NotDone(w, r, listURL(r), "Nothing was changed: choose when the tickets come back.")
		}
		until, u.what = morning(day), undoPostponed
	}
	other := func(t *desk.Ticket) bool { return t.PostponedUntil != until }
	return p.changeMany(w, r, who, u, other, "something has just come in there", func(t desk.Ticket) desk.Command {
		return &desk.PostponeTicket{Ticket: t.Number, Until: until, Seen: seen(r)}
	})
}
