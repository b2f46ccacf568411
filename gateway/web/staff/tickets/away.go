// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/triage"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// absentOwnerName returns the public name of the absent owner of a ticket that is being covered, or
// "".
func absentOwnerName(rd desk.Reader, t *desk.Ticket) string {
	if t.KeptFor == "" || t.KeptFor == t.Assignee {
		return ""
	}
	return session.StaffName(rd, t.KeptFor)
}

// awayData is the template data for the out-of-office form.
type awayData struct {
	form.ValidationError
	Away       string // formatted return date; "" if not away
	Back       string // return date as YYYY-MM-DD
	Tomorrow   string
	Deputies   []form.Choice
	MorePeople bool // Deputies is truncated, so the form also has a text field

	For        *desk.Staff // the colleague whom the form is for; nil if it is the user's own
	Colleagues []awayRow   // those whose out-of-office dates the user may set
	Drafts     []awayDraft // only on the user's own form
}

// awayRow is a colleague in the list below the out-of-office form.
type awayRow struct {
	*desk.Staff
	Away   string // formatted return date; "" if not away
	Deputy string // name; "" if there is none
}

// OutOfOfficePage handles GET /away?for=ACCOUNT. Without an account, the form is the user's own.
func (p *Pages) OutOfOfficePage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	return p.showAway(w, r, who, nil)
}

// absentee returns the staff member whose out-of-office dates the request is about.
func (p *Pages) outOfOfficeMember(r *http.Request, who *session.Identity) (*desk.Staff, error) {
	return desk.Read(r.Context(), p.Store, who.Actor, func(rd desk.Reader) (*desk.Staff, error) {
		member, err := rd.StaffMember(cmp.Or(r.URL.Query().Get("for"), who.Account))
		if err == nil && !rd.MaySetOutOfOffice(member) {
			return nil, &desk.Error{Code: desk.NotAllowed}
		}
		return member, err
	})
}

func (p *Pages) showAway(w http.ResponseWriter, r *http.Request, who *session.Identity, formErr error) error {
	member, err := p.outOfOfficeMember(r, who)
	if err != nil {
		return err
	}

	data := awayData{}
	page := session.Page{Title: "Out of office", Section: "/tickets", Data: &data, Err: formErr}
	if member.Account != who.Account {
		data.For = member
		page.Title += ": " + member.Name
	}

	return p.Show(w, r, who, "away", page, func(rd desk.Reader) error {
		outOfOffice := rd.OutOfOffice(member.Account, p.Now())
		data.Tomorrow = p.tomorrow(rd, "")
		data.Away = p.formatDate(rd, outOfOffice.Until, longDateLayout)
		data.Back = p.formatDate(rd, outOfOffice.Until, time.DateOnly)
		if formErr != nil {
			data.Back = r.PostFormValue("date")
			outOfOffice.Deputy = r.PostFormValue("deputy")
		}

		department := ""
		if len(member.Departments) > 0 {
			department = member.Departments[0]
		}

		staff := p.WithOutOfOffice(rd, session.ReadColleagues(rd, department, desk.RoleOperator, outOfOffice.Deputy))
		data.MorePeople = staff.More
		data.Deputies = staff.Only(func(m *desk.Staff) bool { return m.Account != member.Account }).Choices(outOfOffice.Deputy)
		if data.For == nil {
			data.Drafts = readAwayDrafts(rd)
		}
		if data.For == nil && who.Role >= desk.RoleLead {
			data.Colleagues = p.readColleaguesOutOfOffice(rd, who)
		}
		return nil
	})
}

// readColleaguesOutOfOffice lists the colleagues whose out-of-office dates the user may set, sorted by
// name.
func (p *Pages) readColleaguesOutOfOffice(rd desk.Reader, who *session.Identity) (rows []awayRow) {
	for _, member := range rd.StaffList() {
		if member.Account == who.Account || !rd.MaySetOutOfOffice(member) {
			continue
		}

		outOfOffice := rd.OutOfOffice(member.Account, p.Now())
		row := awayRow{Staff: member, Away: p.formatDate(rd, outOfOffice.Until, longDateLayout)}
		if outOfOffice.Deputy != "" {
			row.Deputy = session.StaffName(rd, outOfOffice.Deputy)
		}
		rows = append(rows, row)
	}

	slices.SortStableFunc(rows, func(a, b awayRow) int { return cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	return rows
}

// SetOutOfOffice handles POST /away?for=ACCOUNT, which sets the return date and deputy of the user or a colleague.
func (p *Pages) SetOutOfOffice(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	const wrongDay = "Choose a date between tomorrow and a year from now."
	member, err := p.outOfOfficeMember(r, who)
	if err != nil {
		return err
	}

	deputy, err := p.Colleague(r, who, "name", "name", r.PostFormValue("deputy"))
	if err != nil {
		return p.showAway(w, r, who, err)
	}

	cmd := &desk.SetOutOfOffice{OutOfOffice: desk.OutOfOffice{Deputy: deputy}}
	ended := "Welcome back! Out of office is turned off."
	isBack := "You are back"
	path := "/away"
	if member.Account != who.Account {
		cmd.Account = member.Account
		ended = member.Name + " is no longer out of office."
		isBack = member.Name + " is back"
		path += "?for=" + url.QueryEscape(member.Account)
	}

	message := "Saved. Without a return date, only days off on the rota count as out of office."
	if r.PostFormValue("back-now") != "" {
		message = ended
	} else if r.PostFormValue("date") != "" {
		zone, err := p.ReadZone(r.Context(), "")
		if err != nil {
			return err
		}

		day, ok := formDate(r)
		if !ok {
			return p.showAway(w, r, who, form.Invalid(wrongDay, "date").Err())
		}
		cmd.OutOfOffice.Until = desk.TimeOf(time.Date(day.Year(), day.Month(), day.Day(), 0, 0, 0, 0, zone))
		message = "Saved. " + isBack + " on " + day.Format(longDateLayout) + "."
	}

	if _, err := p.Submit(r, who, cmd); err != nil {
		return p.showAway(w, r, who, session.Explain(err, func(e *desk.Error) form.ValidationError {
			if e.Field == desk.FieldUntil {
				return form.Invalid(wrongDay, "date")
			}
			return form.Invalid("That colleague can’t answer tickets. Choose another deputy.", "deputy")
		}, desk.Invalid, desk.NotFound))
	}

	notice, _ := desk.Get(r.Context(), p.Store, who.Actor, func(rd desk.Reader) string { // it is saved either way
		notice := coveredTicketsNotice(rd, member.Account, deputy)
		if member.Account == who.Account && cmd.OutOfOffice.Until != 0 {
			notice += privateDraftsNotice(rd)
		}
		return notice
	})
	return p.RedirectWithSuccess(w, r, path, message+notice)
}

// coveredTicketsNotice says where an absent owner's waiting tickets are, except those that the deputy has.
// Each sentence has a leading space.
func coveredTicketsNotice(rd desk.Reader, owner, deputy string) (notice string) {
	counts := map[string]int{} // by assignee
	for t := range triage.WaitingTickets(rd, desk.TicketFilter{Checks: true}) {
		if t.KeptFor == owner && t.Assignee != owner {
			counts[t.Assignee]++
		}
	}

	for _, assignee := range slices.Sorted(maps.Keys(counts)) {
		if assignee != "" && assignee != deputy {
			notice += " " + session.StaffName(rd, assignee) + " still has " + wording.Count(counts[assignee], "ticket") + "."
		}
	}
	if notice != "" {
		notice += " Changing the deputy doesn’t move tickets: reassign them on the Tickets page."
	}

	if unassigned := counts[""]; unassigned > 0 {
		notice += " Waiting under Unassigned: " + wording.Count(unassigned, "ticket") + "."
		if deputy != "" {
			notice += " A deputy gets tickets only on days when they work and in their own departments, and none that are already unassigned."
		}
	}
	return notice
}
