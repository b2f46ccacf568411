// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// signInsData is the data of the page that shows which groups came at the last sign-ins.
type signInsData struct {
	Elsewhere bool   // people can sign in with a provider or a directory
	Provider  string // name of the provider, "" = none
	Claim     string // from which the desk reads its groups
	NoGroups  bool   // it can't send any
	Problem   string
	Rules     bool // groups give roles
	Groups    []groupRow
	Example   string // a group that gives nothing yet
	SignIns   []signInRow
}

// groupRow is a group that came.
type groupRow struct {
	Name  string
	Who   string // who has it
	Gives string // what it allows here, "" = nothing
}

// signInRow is somebody's last sign-in.
type signInRow struct {
	*desk.SignInReport
	Came string // how many groups, or why none did
}

// SignInsPage handles GET /sign-ins.
func (p *Pages) SignInsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := signInsData{Elsewhere: len(p.issuers()) > 0, Rules: len(p.Rules().Roles) > 0}
	return p.Show(w, r, who, "sign_ins", session.Page{Title: "Groups at sign-in", Section: "/people", Data: &data}, func(rd desk.Reader) error {
		if provider := p.Provider(); provider != nil {
			data.Provider, data.Claim, data.NoGroups = provider.Name(), provider.GroupsClaim(), !provider.SendsGroups()
			data.Problem = provider.GroupsProblem(rd, p.Rules(), p.Now())
		}
		reports := rd.SignInReports()
		data.Groups = p.groupRows(reports, rd.DepartmentNames())
		for _, g := range slices.Backward(data.Groups) {
			if data.Example == "" || g.Gives == "" {
				data.Example = g.Name
			}
		}
		for _, a := range reports {
			data.SignIns = append(data.SignIns, signInRow{a, groupsThatCame(a)})
		}
		return nil
	})
}

// groupsThatCame says how many groups came at a sign-in.
func groupsThatCame(a *desk.SignInReport) string {
	switch n := len(a.Groups) + int(a.More); {
	case a.TooMany:
		return "too many to be sent"
	case a.Answer == desk.GroupsWithheld:
		return "no answer"
	case n == 0:
		return "none"
	default:
		return wording.Count(n, "group")
	}
}

// groupRows lists the groups that came: first those that give something here, then the most common ones.
func (p *Pages) groupRows(reports []*desk.SignInReport, departments []desk.DepartmentView) []groupRow {
	people, strangers := map[string][]string{}, map[string]int{}
	var names []string
	for _, a := range reports {
		for _, g := range a.Groups {
			if people[g] == nil && strangers[g] == 0 {
				names = append(names, g)
			}
			if a.Account == "" {
				strangers[g]++
			} else if !slices.Contains(people[g], a.Account) {
				people[g] = append(people[g], a.Account)
			}
		}
	}
	rows := make([]groupRow, 0, len(names))
	for _, g := range names {
		rows = append(rows, groupRow{g, whoHas(people[g], strangers[g]), p.groupGives(g, departments)})
	}
	slices.SortFunc(rows, func(a, b groupRow) int {
		first := func(x groupRow) int { return min(len(x.Gives), 1) }
		size := func(x groupRow) int { return len(people[x.Name]) + strangers[x.Name] }
		return cmp.Or(first(b)-first(a), size(b)-size(a), strings.Compare(a.Name, b.Name))
	})
	return rows
}

// whoHas names some of the people who have a group.
func whoHas(accounts []string, strangers int) string {
	const named = 5
	slices.Sort(accounts)
	who := accounts
	if len(accounts) > named {
		who = append(slices.Clone(accounts[:named]), fmt.Sprintf("%d more", len(accounts)-named))
	}
	switch {
	case strangers == 1:
		who = append(slices.Clone(who), "somebody who wasn’t let in")
	case strangers > 1:
		who = append(slices.Clone(who), fmt.Sprintf("%d people who weren’t let in", strangers))
	}
	return wording.List(who)
}

// groupGives says what a group allows here, or returns "".
func (p *Pages) groupGives(group string, departments []desk.DepartmentView) string {
	role, ids := p.Rules().Gives(group)
	var gives []string
	if role != 0 {
		gives = append(gives, role.String())
	}
	for _, d := range departments {
		if slices.Contains(ids, d.ID) {
			gives = append(gives, d.Name)
		}
	}
	return strings.Join(gives, ", ")
}
