// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/web/staff/session"
)

// snoozeOption is a date offered in the snooze menu.
type snoozeOption struct {
	Value string // YYYY-MM-DD
	Name  string // "Tomorrow", "Thursday", "In a week", "Monday, 4 Jan"
	Date  string // "24 Dec"; "" if Name includes the date
}

// offListView holds a ticket's snooze and spam status, and the snooze options.
type offListView struct {
	Until    session.DisplayTime // end of the snooze
	By       string              // public name of the user who snoozed it
	Days     []snoozeOption
	Tomorrow string // YYYY-MM-DD
	Spammer  string // sender whose new email is filed in this spam ticket, if any
	Answered bool   // marked as spam, although staff have replied to the address before

	FormSpammer  string // address whose form posts are filed in this spam ticket, if any
	FormBlockEnd string
}

func (p *Pages) readOffList(rd desk.Reader, t *ticketData) {
	x := &t.OffList
	x.Until = p.MomentFor(rd, t.Department, t.SnoozedUntil)
	x.Tomorrow = p.tomorrow(rd, t.Department)
	x.Days = p.snoozeOptions(rd, t.Department)
	x.By = session.StaffName(rd, t.SnoozedBy)
	if t.Spam {
		x.Spammer = rd.SpamSender(t.Ticket)
		x.Answered = rd.AnsweredElsewhere(t.Ticket)

		address, until := rd.BlockedFormSender(t.Ticket, p.Now())
		x.FormSpammer = address
		x.FormBlockEnd = p.formatDate(rd, until, longDateLayout)
	}
}

// snoozeOptions returns suggested snooze dates on which the department is open.
func (p *Pages) snoozeOptions(rd desk.Reader, department string) (out []snoozeOption) {
	d := readDepartment(rd, department)
	special := rota.SpecialHoursOf(rd, department)
	today := p.Now().Std().In(p.Zone(rd, department))
	daysToMonday := 1 + (7-int(today.Weekday()))%7

	for _, x := range []struct {
		name string
		days int
	}{{"Tomorrow", 1}, {"", 3}, {"", daysToMonday}, {"In a week", 7}, {"In two weeks", 14}} {
		day := today.AddDate(0, 0, x.days)
		openDay := rota.NextOpenDate(d, special, day)
		o := snoozeOption{Value: openDay.Format(time.DateOnly), Name: x.name, Date: openDay.Format("2 Jan")}
		switch {
		case openDay.After(today.AddDate(0, 0, 7)) && !openDay.Equal(day):
			o.Name = openDay.Format("Monday, 2 Jan")
			o.Date = ""
		case x.name == "" || !openDay.Equal(day):
			o.Name = openDay.Format("Monday")
		}

		if !slices.ContainsFunc(out, func(a snoozeOption) bool { return a.Value == o.Value }) {
			out = append(out, o)
		}
	}

	slices.SortFunc(out, func(a, b snoozeOption) int { return cmp.Compare(a.Value, b.Value) })
	return out
}

// Snooze handles POST /tickets/{ticket}/postpone. It snoozes the ticket until the department's
// first open day on or after the given date, or until the patron writes. "back-now" ends the
// snooze.
func (p *Pages) Snooze(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	if r.PostFormValue("back-now") != "" {
		return p.edit(w, r, who, n, ticketops.Unsnooze(), "Ticket unsnoozed.")
	}

	day, ok := formDate(r)
	if !ok {
		return p.RedirectWithError(w, r, returnURL(r, n), "Nothing was changed: choose a day.")
	}

	end, err := desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) (time.Time, error) {
		t, err := rd.Ticket(n)
		if err != nil {
			return day, err
		}
		return ticketops.SnoozeEnd(rd, t.Department, day), nil
	})
	if err != nil {
		return err
	}

	message := "Snoozed until " + end.Format(longDateLayout) + ", or until the patron replies."
	return p.edit(w, r, who, n, ticketops.Snooze(day, seenSeq(r)), message)
}

// SnoozeMany handles POST /tickets/postpone, which snoozes or unsnoozes the selected tickets.
func (p *Pages) SnoozeMany(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	if r.PostFormValue("back-now") != "" {
		return p.editMany(w, r, who, ticketops.Unsnooze(), conflictReason)
	}

	day, ok := formDate(r)
	if !ok {
		return p.RedirectWithError(w, r, listURL(r), "Nothing was changed: choose a snooze date.")
	}
	return p.editMany(w, r, who, ticketops.Snooze(day, seenSeq(r)), "a new message has arrived")
}
