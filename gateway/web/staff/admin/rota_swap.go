// SPDX-License-Identifier: Apache-2.0

package admin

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
	Asked  []askedRow    // what colleagues ask, and what the reader has asked
	Own    []form.Choice // the reader's next shifts
	People []form.Choice // who may take one
	Theirs []form.Choice // shifts of colleagues to swap for
	More   bool          // more people may take one: they are typed
}

// askedRow is a request between two colleagues.
type askedRow struct {
	Key  string
	Text string
	Mine bool // the reader has asked
}

// mostTheirs is how many shifts of colleagues the page offers to swap for.
const mostTheirs = 60

// swaps returns the shifts and requests of somebody who works for a department.
func (p *Pages) swaps(rd desk.Reader, who *session.Identity, x *desk.Department, calendar *desk.Calendar, all *desk.Rota, people session.Colleagues) *swapData {
	if who.Role < desk.RoleTrainee || !who.Serves(x.ID) {
		return nil
	}
	names := rd.StaffNames()
	out, now := &swapData{More: people.More}, p.Now()
	for _, o := range rd.ShiftOffers(now) {
		if o.Department != x.ID {
			continue
		}
		row := askedRow{Key: rota.TurnKey(o.Give), Mine: o.Give.Staff == who.Account}
		give, want := rota.SayTurn(x, o.Give), ""
		if o.Want.Staff != "" {
			want = rota.SayTurn(x, o.Want)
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
	for _, t := range rota.Turns(x, calendar, all, who.Account, false, now) {
		out.Own = append(out.Own, form.NewChoice(rota.TurnKey(t), rota.SayTurn(x, t), false))
	}
	if len(out.Own) > 0 {
		out.People = people.Only(func(m *desk.Staff) bool { return m.Account != who.Account && slices.Contains(m.Departments, x.ID) }).Choices()
		for _, t := range rota.Turns(x, calendar, all, who.Account, true, now) {
			if len(out.Theirs) < mostTheirs {
				out.Theirs = append(out.Theirs, form.NewChoice(rota.TurnKey(t), names(t.Staff)+", "+rota.SayTurn(x, t), false))
			}
		}
	}
	return out
}

// SwapShift handles POST /rota/{id}/swap: asks a colleague to take a shift or to swap it, or answers such a request.
func (p *Pages) SwapShift(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	department, shift, do, with := r.PathValue("id"), r.PostFormValue("shift"), r.PostFormValue("do"), ""
	refuse := func(err error) error { return p.showRota(w, r, who, rotaData{}, err) }
	what := department + "/" + shift
	if do == "ask" {
		var err error
		if with, err = p.Colleague(r, who, "name", "swap", r.PostFormValue("with")); err != nil {
			return refuse(err)
		}
		if shift == "" || with == "" {
			return refuse(form.Wrong("Please choose one of your shifts, and a colleague.", "swap").Err())
		}
		if strings.Contains(with, "/") { // one of their shifts
			with = department + "/" + with
		}
	} else {
		what = do + " " + what
	}
	a, err := p.RunCommand(r, who, console.Place{}, "swap", map[string][]string{"text": {what}, "to": {with}})
	if err != nil {
		return err
	}
	if a.Refused != nil || a.Reply.Seq == 0 {
		return refuse(form.Wrong(a.OnPage(), "swap").Err())
	}
	return p.Done(w, r, rotaPath(r, department), a.OnPage())
}
