// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"fmt"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// SetQueueSubscriptions chooses the departments about whose unassigned tickets an account is emailed.
func (m Manager) SetQueueSubscriptions(ctx context.Context, account string, departments []string) error {
	ids, err := m.departmentIDs(ctx, desk.FieldDepartment, departments)
	if err != nil {
		return err
	}

	_, err = m.Submit(ctx, &desk.SetQueueSubscriptions{Account: account, Departments: ids})
	switch {
	case hasCode(err, desk.NeedsEmail):
		return invalid(desk.FieldEmail, "The account has no email address yet. An admin can add it.")
	case hasCode(err, desk.Invalid):
		return invalid(desk.FieldDepartment, "Choose only active departments whose tickets the account can read.")
	}
	return err
}

// resolveRoutes normalises the names in c.Routes.
func (m Manager) resolveRoutes(ctx context.Context, c *FieldChange) error {
	c.Routes = slices.Clone(c.Routes)
	for i := range c.Routes {
		r := &c.Routes[i]
		r.Assignee = normalizeID(r.Assignee)
		r.Tag = wording.OneLine(r.Tag)
		if r.Department != "" {
			ids, err := m.departmentIDs(ctx, desk.FieldRouteDepartment, []string{r.Department})
			if err != nil {
				return err
			}
			r.Department = ids[0]
		}
	}

	return nil
}

// editQuestion applies the settings that only questions for patrons have. A route follows its option
// when that is renamed, and is removed with it.
func (c FieldChange) editQuestion(set *desk.SetCustomField) error {
	f := &set.Field
	routes := map[string]desk.OptionRoute{}
	for _, r := range f.Routes {
		routes[r.Option] = r
	}
	for _, rename := range set.Renamed {
		routes[rename.Now] = f.Route(rename.Was)
	}
	for _, r := range c.Routes {
		i := indexFold(f.Choices, wording.OneLine(r.Option))
		if i < 0 {
			return invalid("options", fmt.Sprintf("%s has no option called %.100s.", f.Title(), r.Option))
		}
		routes[f.Choices[i]] = r
	}

	f.Routes = nil
	for _, option := range f.Choices {
		if r := routes[option]; !r.IsEmpty() {
			r.Option = option
			f.Routes = append(f.Routes, r)
		}
	}
	if c.Multiline != nil {
		f.Multiline = *c.Multiline
	}

	switch {
	case !set.PreChat && (f.Multiline || len(f.Routes) > 0):
		return invalid("options", "Only questions for patrons can take several lines or route tickets.")
	case f.Multiline && len(f.Choices) > 0:
		return invalid("options", "A multi-line question can't have options.")
	}
	return nil
}
