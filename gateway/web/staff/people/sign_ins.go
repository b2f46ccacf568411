// SPDX-License-Identifier: Apache-2.0

package people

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

// signInsData is the template data for the page listing the groups reported at recent SSO sign-ins.
type signInsData struct {
	ExternalSignIn bool   // OIDC or LDAP is configured
	Provider       string // name of the OIDC provider, if any
	Claim          string // name of the groups claim
	NoGroups       bool   // the provider does not support groups
	Problem        string
	Rules          bool // some groups are mapped to roles
	Groups         []groupRow
	Example        string // group for the configuration example, preferably an unmapped one
	SignIns        []signInRow
}

// groupRow is a group reported by OIDC or LDAP.
type groupRow struct {
	Name  string
	Who   string // summary of its members
	Gives string // the role and departments that it grants, if any
}

// signInRow is a user's most recent sign-in.
type signInRow struct {
	*desk.SignInReport
	Came string // see describeGroupCount
}

// SignInsPage handles GET /sign-ins.
func (p *Pages) SignInsPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	data := signInsData{ExternalSignIn: len(p.Issuers()) > 0, Rules: len(p.Rules().Roles) > 0}
	page := session.Page{Title: "Groups at sign-in", Section: "/people", Data: &data}
	return p.Show(w, r, who, "sign_ins", page, func(rd desk.Reader) error {
		if provider := p.Provider(); provider != nil {
			data.Provider = provider.Name()
			data.Claim = provider.GroupsClaim()
			data.NoGroups = !provider.SendsGroups()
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
			data.SignIns = append(data.SignIns, signInRow{a, describeGroupCount(a)})
		}
		return nil
	})
}

// describeGroupCount returns the number of groups reported at a sign-in, or why there were none.
func describeGroupCount(a *desk.SignInReport) string {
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

// groupRows lists the reported groups: mapped ones first, then by number of members.
func (p *Pages) groupRows(reports []*desk.SignInReport, departments []desk.DepartmentView) []groupRow {
	people := map[string][]string{}
	denied := map[string]int{}
	var names []string
	for _, a := range reports {
		for _, g := range a.Groups {
			if people[g] == nil && denied[g] == 0 {
				names = append(names, g)
			}
			if a.Account == "" {
				denied[g]++
			} else if !slices.Contains(people[g], a.Account) {
				people[g] = append(people[g], a.Account)
			}
		}
	}

	rows := make([]groupRow, 0, len(names))
	for _, g := range names {
		rows = append(rows, groupRow{g, describeMembers(people[g], denied[g]), p.describeGrants(g, departments)})
	}

	slices.SortFunc(rows, func(a, b groupRow) int {
		mapped := func(x groupRow) int { return min(len(x.Gives), 1) }
		size := func(x groupRow) int { return len(people[x.Name]) + denied[x.Name] }
		return cmp.Or(mapped(b)-mapped(a), size(b)-size(a), strings.Compare(a.Name, b.Name))
	})
	return rows
}

// describeMembers names a group's first few members, and counts those who were denied access.
func describeMembers(accounts []string, denied int) string {
	const maxNames = 5
	slices.Sort(accounts)
	who := accounts
	if len(accounts) > maxNames {
		who = append(slices.Clone(accounts[:maxNames]), fmt.Sprintf("%d more", len(accounts)-maxNames))
	}

	switch {
	case denied == 1:
		who = append(slices.Clone(who), "a user who was denied access")
	case denied > 1:
		who = append(slices.Clone(who), fmt.Sprintf("%d users who were denied access", denied))
	}
	return wording.List(who)
}

// describeGrants returns the role and departments that a group grants, or "".
func (p *Pages) describeGrants(group string, departments []desk.DepartmentView) string {
	role, ids := p.Rules().GrantsOfGroup(group)
	var grants []string
	if role != 0 {
		grants = append(grants, role.String())
	}

	for _, d := range departments {
		if slices.Contains(ids, d.ID) {
			grants = append(grants, d.Name)
		}
	}
	return strings.Join(grants, ", ")
}
