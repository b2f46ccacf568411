// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// emailRuleRow is a rule in the list on the Tickets tab.
type emailRuleRow struct {
	desk.EmailRule
	Effect string
	Stale  bool // a part of its route is skipped
}

// readEmailRules describes the rules of a department.
func readEmailRules(rd desk.Reader, d *desk.Department) (rows []emailRuleRow) {
	for _, rule := range d.EmailRules {
		var effects []string
		if rule.Close {
			effects = append(effects, "close without an acknowledgement")
		}
		if rule.Department != "" {
			target := cmp.Or(session.OrNil(rd.Department(rule.Department)), &desk.Department{Name: rule.Department})
			effects = append(effects, "move to "+target.Name)
		}
		if rule.Assignee != "" {
			effects = append(effects, "assign to "+session.StaffName(rd, rule.Assignee))
		}
		if rule.Tag != "" {
			effects = append(effects, "tag “"+currentRouteTag(rd, d, rule.Route())+"”")
		}

		effect := wording.Capitalize(cmp.Or(wording.List(effects), "change nothing, and skip the later rules"))
		rows = append(rows, emailRuleRow{rule, effect, !rd.CanFollowRoute(d.ID, rule.Route())})
	}
	return rows
}

// emailRuleData is the template data for an email rule's page.
type emailRuleData struct {
	form.ValidationError
	Department *desk.Department
	Rule       desk.EmailRule // as typed; its Number is 0 for a new rule
	Seen       string         // see form.Fingerprint
	Position   int
	Positions  []int
	Targets    *routeTargets
}

func emailRulesURL(d *desk.Department) string { return "/departments/" + d.ID + "#email-rules" }

// requestedEmailRule returns the rule whose number is in the query, and its position. Without a number, it
// returns an empty one at the end of the list.
func requestedEmailRule(r *http.Request, d *desk.Department) (rule desk.EmailRule, position int, found bool) {
	number := r.URL.Query().Get("number")
	i := slices.IndexFunc(d.EmailRules, func(x desk.EmailRule) bool { return strconv.FormatUint(x.Number, 10) == number })
	if i < 0 {
		return desk.EmailRule{}, len(d.EmailRules) + 1, number == ""
	}
	return d.EmailRules[i], i + 1, true
}

// EmailRulePage handles GET /departments/{id}/rule?number=N. Without a number, the form adds a rule.
func (p *Pages) EmailRulePage(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	rule, position, found := requestedEmailRule(r, d)
	if !found || !who.Manages(d.ID) { // a rule may name a patron
		return session.PageNotFound()
	}
	return p.showEmailRule(w, r, who, emailRuleData{Department: d, Rule: rule, Position: position}, nil)
}

func (p *Pages) showEmailRule(w http.ResponseWriter, r *http.Request, who *session.Identity, data emailRuleData, formErr error) error {
	d := data.Department
	stored, position, _ := requestedEmailRule(r, d)
	for n := range max(len(d.EmailRules), position) {
		data.Positions = append(data.Positions, n+1)
	}

	page := session.Page{Title: "Add email rule", Section: "/departments", Data: &data, Err: formErr}
	if stored.Number != 0 {
		page.Title = "Edit email rule"
		data.Seen = form.Fingerprint(stored, position)
	}

	return p.Show(w, r, who, "department_rule", page, func(rd desk.Reader) error {
		data.Targets = p.readRouteTargets(rd, d)
		data.Rule.Tag = currentRouteTag(rd, d, data.Rule.Route())
		return nil
	})
}

// SetEmailRule handles POST /departments/{id}/rule?number=N, which adds, changes or removes a rule.
func (p *Pages) SetEmailRule(w http.ResponseWriter, r *http.Request, who *session.Identity, d *desk.Department) error {
	if !who.Manages(d.ID) {
		return &desk.Error{Code: desk.NotAllowed}
	}

	stored, position, found := requestedEmailRule(r, d)
	stale := found && p.IsStaleForm(r, who, form.Fingerprint(stored, position))
	if r.PostFormValue("do") == "remove" {
		if stale {
			return p.RedirectWithError(w, r, emailRulesURL(d), "Nothing was removed: the rule has changed since you opened it.")
		}
		err := p.FormManager(r, who).RemoveEmailRule(r.Context(), *d, stored.Number)
		return p.Finish(w, r, emailRulesURL(d), "The rule was removed.", err)
	}

	data := emailRuleData{Department: d, Rule: desk.EmailRule{
		Number:     stored.Number,
		Sender:     form.Field(r, "sender"),
		Phrase:     form.Field(r, "phrase"),
		Department: form.Field(r, "department"),
		Assignee:   form.Field(r, "assignee"),
		Tag:        form.Field(r, "tag"),
		Close:      r.PostFormValue("close") != "",
	}}
	data.Position, _ = strconv.Atoi(r.PostFormValue("position"))

	rule := data.Rule
	var err error
	rule.Assignee, err = p.Colleague(r, who, "assignee", desk.FieldRouteAssignee, "")
	switch {
	case !found:
		err = form.Conflict("This rule was removed in the meantime. Save again to add it back.", "").Err()
	case stale:
		err = form.Stale("this rule")
	case err == nil:
		err = p.FormManager(r, who).SetEmailRule(r.Context(), *d, rule, data.Position)
	}
	if err != nil {
		return p.showEmailRule(w, r, who, data, err)
	}
	return p.RedirectWithSuccess(w, r, emailRulesURL(d), "The rule was saved. It applies to email that arrives from now on.")
}
