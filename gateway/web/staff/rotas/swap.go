// SPDX-License-Identifier: Apache-2.0

package rotas

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/console"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
)

// swapData is the part of the rota page for swapping shifts.
type swapData struct {
	Asked      []swapRequestRow // incoming and outgoing requests
	Own        []form.Choice    // the user's upcoming shifts
	People     []form.Choice    // colleagues who can take a shift
	Theirs     []form.Choice    // shifts of colleagues to swap for
	MoreShifts bool             // Theirs omits later shifts
	More       bool             // People is truncated, so the form also has a text field

	swappable map[string]bool // keys of all shifts that a request can name
}

// swapRequestRow is a pending request to take or swap a shift.
type swapRequestRow struct {
	Key  string
	Text string
	Mine bool // the user sent the request

	wantKey string // the shift asked for in return, if any
}

// maxColleagueShifts limits the colleagues' shifts offered for swapping.
const maxColleagueShifts = 60

// readSwaps returns the user's swap requests and options, or nil if they do not work in the
// department. selected is the key of a shift to preselect.
func (p *Pages) readSwaps(
	rd desk.Reader,
	who *session.Identity,
	dept *desk.Department,
	calendar *desk.Calendar,
	schedule *desk.Rota,
	people session.Colleagues,
	selected string,
) *swapData {
	if who.Role < desk.RoleTrainee || !who.Serves(dept.ID) {
		return nil
	}

	names := rd.StaffNames()
	out := &swapData{More: people.More, swappable: map[string]bool{}}
	now := p.Now()
	for _, o := range rd.ShiftOffers(now) {
		if o.Department != dept.ID {
			continue
		}

		row := swapRequestRow{Key: rota.ShiftKey(o.Give), Mine: o.Give.Staff == who.Account}
		give := rota.FormatShift(dept, o.Give)
		want := ""
		if o.Want.Staff != "" {
			want = rota.FormatShift(dept, o.Want)
			row.wantKey = rota.ShiftKey(o.Want)
		}

		switch {
		case row.Mine && want != "":
			row.Text = "You have asked " + names(o.To) + " to swap your shift " + give + " for " + want + "."
		case row.Mine:
			row.Text = "You have asked " + names(o.To) + " to take your shift " + give + "."
		case want != "":
			row.Text = names(o.Give.Staff) + " asks you to swap: you would have " + give + " instead of " + want + "."
		default:
			row.Text = names(o.Give.Staff) + " asks you to take the shift " + give + "."
		}

		out.Asked = append(out.Asked, row)
	}

	for _, t := range rota.UpcomingShifts(dept, calendar, schedule, who.Account, false, now) {
		key := rota.ShiftKey(t)
		out.swappable[key] = true
		out.Own = append(out.Own, form.NewChoice(key, rota.FormatShift(dept, t), key == selected))
	}

	if len(out.Own) > 0 {
		isColleague := func(m *desk.Staff) bool {
			return m.Account != who.Account && slices.Contains(m.Departments, dept.ID)
		}
		out.People = people.Only(isColleague).Choices()

		for _, t := range rota.UpcomingShifts(dept, calendar, schedule, who.Account, true, now) {
			key := rota.ShiftKey(t)
			out.swappable[key] = true
			if len(out.Theirs) < maxColleagueShifts || key == selected {
				label := names(t.Staff) + ", " + rota.FormatShift(dept, t)
				out.Theirs = append(out.Theirs, form.NewChoice(key, label, key == selected))
			} else {
				out.MoreShifts = true
			}
		}
	}

	return out
}

// SwapShift handles POST /rota/{id}/swap: asks a colleague to take a shift or to swap it, or
// answers such a request.
func (p *Pages) SwapShift(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	department := r.PathValue("id")
	shift := r.PostFormValue("shift")
	do := r.PostFormValue("do")
	with := ""
	view := weekView
	refuse := func(err error) error { return p.showRota(w, r, who, rotaData{View: view}, err) }
	what := department + "/" + shift

	if do == "ask" {
		view = swapView
		var err error
		with, err = p.Colleague(r, who, "name", "swap", r.PostFormValue("with"))
		if err != nil {
			return refuse(err)
		}
		if shift == "" || with == "" {
			return refuse(form.Invalid("Please choose one of your shifts, and a colleague.", "swap").Err())
		}
		if strings.Contains(with, "/") { // a colleague's shift rather than an account
			with = department + "/" + with
		}
	} else {
		what = do + " " + what
	}

	a, err := p.RunCommand(r, who, console.Conversation{}, "swap", map[string][]string{"text": {what}, "to": {with}})
	if err != nil {
		return err
	}
	if a.Refused != nil || a.Reply.Seq == 0 {
		return refuse(form.Invalid(a.ForWeb(), "swap").Err())
	}
	return p.RedirectWithSuccess(w, r, rotaPath(r, department), a.ForWeb())
}
