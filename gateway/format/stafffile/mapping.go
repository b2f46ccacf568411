// SPDX-License-Identifier: Apache-2.0

package stafffile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

const (
	noAccount    = "no account"
	active       = "active"
	noDepartment = "no department"
)

var (
	statuses = sheet.Target{Name: "Account status", Options: []sheet.Option{
		{ID: noAccount, Label: "No account"},
		{ID: active, Label: "Active"},
	}}
	// An import never grants the admin role.
	roles = sheet.Target{Name: "Role", Options: []sheet.Option{
		{ID: noAccount, Label: "No account"},
		{ID: "viewer", Label: "Viewer"},
		{ID: "trainee", Label: "Trainee"},
		{ID: "operator", Label: "Operator"},
		{ID: "lead", Label: "Lead"},
	}}
	roleByID = map[string]desk.Role{
		"viewer": desk.RoleViewer, "trainee": desk.RoleTrainee, "operator": desk.RoleOperator, "lead": desk.RoleLead,
	}
)

// mapper maps the values that decide on a person's access.
type mapper struct {
	*sheet.Mapper
	departments []desk.DepartmentView
	trial       bool // groups are ignored
}

// access returns a row's role, or an error if any column denies it an account.
func (m mapper) access(row sheet.Row, name string) (desk.Role, error) {
	m.StartRow(row.Line, name)
	role, err := m.role(row, name)
	return role, firmest(m.markers(row, name), m.status(row, name), err)
}

// errUnmapped marks a denial for want of a choice, as opposed to one that the file states.
var errUnmapped = errors.New("not mapped")

// firmest returns the first denial that the file states, or else the first of any kind.
func firmest(denials ...error) error {
	for _, err := range denials {
		if err != nil && !errors.Is(err, errUnmapped) {
			return err
		}
	}
	return cmp.Or(denials...)
}

// markers maps the labels within names and addresses, such as "(left)".
func (m mapper) markers(row sheet.Row, name string) error {
	denies := func(label string) bool {
		return m.Map(statuses, sheet.Labels, label, func() sheet.Guess { return sheet.SureGuess(noAccount) }).Choice == noAccount
	}

	for _, text := range slices.Compact([]string{name, row.Cell("name")}) {
		for _, match := range nameMarker().FindAllStringSubmatch(text, -1) {
			if label := match[1] + match[2] + match[3]; isDeniedLabel(label) && denies(label) {
				return fmt.Errorf("the name «%.100s» is not that of a current staff member", text)
			}
		}
	}

	for _, address := range row.Cells("email") {
		if strings.Contains(strings.ToUpper(address), "#EXT#") && denies("#EXT#") {
			return fmt.Errorf("%s is a guest in Microsoft 365, not staff", name)
		}
	}
	return nil
}

func (m mapper) status(row sheet.Row, name string) (err error) {
	for _, field := range []string{"blocked", "active", "status", "expires", "unit", "label", sheet.GroupField} {
		if m.trial && field == sheet.GroupField {
			continue
		}
		for heading, cell := range row.Cells(field) {
			v := m.Map(statuses, heading, cell, func() sheet.Guess { return m.guessStatus(field, heading, cell) })
			err = firmest(err, denial(v, name, heading, "is not marked as active"))
		}
	}
	return err
}

func (m mapper) guessStatus(field, heading, cell string) sheet.Guess {
	yes, isFlag := sheet.Bool(cell)
	switch {
	case field == "label" && hasLeft(cell):
		return sheet.SureGuess(noAccount)
	case field == sheet.GroupField && isFlag: // the heading may be negative
		return sheet.Guess{}
	case field == "status" && cell == "":
		return sheet.LikelyGuess(active)
	case field == "label" && cell != "" && !isDeniedLabel(cell) && !describesStaff(cell):
		return sheet.AssumedGuess(active)
	case allowsAccess(field, heading, cell):
		return sheet.SureGuess(active)
	case field == "blocked", field == "expires", field == "unit", isFlag && !yes, isDeniedLabel(cell),
		sheet.Key(heading) == "useraccountcontrol":
		return sheet.SureGuess(noAccount)
	}
	return sheet.Guess{}
}

// denial explains why a value gives no account, or returns nil if it does.
func denial(v *sheet.Value, name, heading, reason string) error {
	switch {
	case v.Choice != noAccount:
		return nil
	case heading == sheet.AllRows:
		return fmt.Errorf("the role of %s is %w; choose one for all rows", name, errUnmapped)
	case !v.Mapped():
		return fmt.Errorf("%s gets no account, because «%.60s» in the column «%.60s» is %w", name, v.Text, heading, errUnmapped)
	}
	return fmt.Errorf("%s %s («%.60s» is «%.60s»)", name, reason, heading, v.Text)
}

// role returns the role in the first column that has one. Later columns can only deny an account.
func (m mapper) role(row sheet.Row, name string) (role desk.Role, err error) {
	var decided *sheet.Value
	var first string
	for heading, cell := range row.Cells("role") {
		chosen := m.HasMappedValue(heading, cell)

		// Entra ID calls every account that is not a guest a member.
		if entraMember.Has(cell) && !strings.Contains(sheet.Key(heading), "rol") && !chosen {
			continue
		}

		first = cmp.Or(first, heading)
		if cell != "" && (decided == nil || chosen || isNotStaff(cell)) {
			v := m.Map(roles, heading, cell, func() sheet.Guess { return guessRole(cell) })
			decided = cmp.Or(decided, v)
			err = cmp.Or(err, denial(v, name, heading, "is not staff"))
		}
	}

	if decided == nil {
		heading := cmp.Or(first, sheet.AllRows)
		decided = m.Map(roles, heading, "", func() sheet.Guess { return sheet.LikelyGuess("operator") })
		err = denial(decided, name, heading, "is not staff")
	}
	return roleByID[decided.Choice], err
}

func isNotStaff(role string) bool { return customerRoles.Has(role) || formerRoles.Has(role) }

func guessRole(cell string) sheet.Guess {
	role, isStaff := highestRole(cell)
	switch {
	case isStaff && role == desk.RoleTrainee && sheet.Key(cell) != role.String(): // a student may be a patron
		return sheet.LikelyGuess(role.String())
	case isStaff:
		return sheet.SureGuess(role.String())
	case isNotStaff(cell):
		return sheet.SureGuess(noAccount)
	}
	return sheet.Guess{}
}

// memberships returns the IDs of a row's departments. Without any, or if the desk has no other, that
// is the default department, unless the user chose otherwise.
func (m mapper) memberships(row sheet.Row) (ids []string) {
	target := sheet.Target{Name: "Department", Options: []sheet.Option{{ID: noDepartment, Label: "No department"}}}
	var defaults []string
	for _, d := range m.departments {
		target.Options = append(target.Options, sheet.Option{ID: d.ID, Label: d.Name})
		if d.Default {
			defaults = []string{d.ID}
		}
	}

	for heading, text := range row.Texts("departments") {
		names := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(",;|\n", r) })
		names = names[:min(len(names), desk.MaxDepartments)]
		chosen := slices.ContainsFunc(names, func(name string) bool { return m.HasMappedValue(heading, name) })
		if text == "" || (len(m.departments) == len(defaults) && !chosen) {
			continue
		}

		for _, name := range names {
			id := m.Map(target, heading, name, func() sheet.Guess { return m.guessDepartment(name) }).Choice
			if id != noDepartment && !slices.Contains(ids, id) {
				ids = append(ids, id)
			}
		}
		return ids
	}
	return defaults
}

// joinsUnnamedDepartment reports whether the desk has one department, and the row names another one
// that the user has not mapped.
func (m mapper) joinsUnnamedDepartment(row sheet.Row) bool {
	for heading, text := range row.Texts("departments") {
		if text != "" {
			return len(m.departments) == 1 && !m.HasMappedValue(heading, text) && m.guessDepartment(text) == sheet.Guess{}
		}
	}
	return false
}

func (m mapper) guessDepartment(name string) sheet.Guess {
	key := sheet.Key(name)
	for _, d := range m.departments {
		if key == sheet.Key(d.Name) || key == sheet.Key(d.ID) {
			return sheet.SureGuess(d.ID)
		}
	}
	return sheet.Guess{}
}

// detectGroups finds further columns that may decide on access.
func detectGroups(rows *sheet.Table, o Options) {
	trial := mapper{Mapper: sheet.NewMapper(&sheet.Report{}, o.Overrides, false), trial: true}
	rows.DetectGroups(sheet.GroupCheck{
		Review:    o.Review,
		HasStatus: rows.Has("blocked", "active", "status"),
		Lenient:   true,
		Harmless:  sheet.NewVocabulary("site"), // a workplace, unlike an FAQ's site
		Allows:    describesStaff,
		Restricts: hasLeft,
		Grants: func(row sheet.Row) bool {
			return trial.status(row, "") == nil && !isNotStaff(row.Cell("role"))
		},
	})
}

var endedEmployment = lazyregexp.New(`^(?:employment|appointment|account|access|contract)(?:ended|expired)$`)

// hasLeft reports whether a whole value says that the person's employment is over.
func hasLeft(cell string) bool { return endedEmployment().MatchString(sheet.Key(cell)) }
