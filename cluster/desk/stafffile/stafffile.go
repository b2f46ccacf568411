// SPDX-License-Identifier: Apache-2.0

// Package stafffile imports staff accounts from the user exports of other systems.
package stafffile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/faqfile"
	"refdesk/cluster/desk/sheet"
)

// Per-file limits.
const (
	MaxFile   = 4 << 20 // bytes
	maxPeople = 2000
)

// The desk's field length limits, in bytes.
const (
	maxNameLength  = 100
	maxEmailLength = 254
)

// Names returns the recognised column headings for each field.
func Names() sheet.Names {
	return sheet.Names{
		"name":        "name fullname displayname staffname username mitarbeiter nombrecompleto nomcomplet anzeigename nomdaffichage nombreparamostrar",
		"first":       "first firstname givenname forename vorname nombre prenom",
		"last":        "last lastname surname familyname nachname apellido apellidos nomdefamille",
		"account":     "account login userid benutzername usuario identifiant",
		"email":       "email emailaddress mail correo courriel userprincipalname benutzerprinzipalname nomdutilisateurprincipal nombreprincipaldeusuario",
		"nickname":    "nickname publicname chatname alias",
		"role":        "role level accountlevel userlevel accesslevel permission permissions rolle rol",
		"departments": "departments department groups group queues queue team teams abteilung departamento departement",
		"blocked":     "blocked blockcredential blocksignin suspended",
		"status":      "status accountstatus",
	}
}

// Table is the result of Read.
type Table struct {
	sheet.Report
	People []desk.Staff // accounts to create
	Known  int          // rows that match an existing account
}

// Read parses a table of staff. Rows that match an existing username or email address are only
// counted. On error, the returned Table still describes any columns found.
func Read(r io.Reader, given sheet.Given, departments []desk.DepartmentView, staff []*desk.Staff) (*Table, error) {
	rows, err := sheet.Read(r, sheet.Kind{
		Bytes: MaxFile,
		Large: "leave columns out that the desk doesn't need",
		Given: given,
		Names: Names(),
	})
	if err != nil {
		return &Table{}, err
	}

	t := &Table{Report: rows.Report()}
	if !rows.Has("name", "last", "email") {
		return t, fmt.Errorf("no column has names or e-mail addresses; the headings are %.300q", rows.Heads)
	}

	taken := map[string]bool{}
	added := map[string]bool{}
	disabled := map[string]bool{}
	for _, p := range staff {
		for _, key := range []string{p.Account, strings.ToLower(p.Email)} {
			taken[key] = true
			disabled[key] = p.Disabled
		}
	}

	delete(taken, "")
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if err := t.GiveUp(); err != nil {
			return t, err
		}

		p, err := parseStaff(row, departments)
		switch key := cmp.Or(p.Email, p.Account); {
		case !row.Whole:
			t.Skip(row.Line, "its quotation marks don't match")
		case err != nil:
			t.Skip(row.Line, "%s", err)
		case isBlocked(row):
			t.Skip(row.Line, "the account of %s is blocked in the other system", p.Name)
		case added[key]: // a duplicate row
		case taken[key]:
			t.Known++
			if disabled[key] {
				t.Note(row.Line, "%s is disabled here, and stays so", p.Name)
			}
		case len(t.People) == maxPeople:
			return t, fmt.Errorf("there are more than %d people in the file; split it", maxPeople)
		default:
			added[key] = true
			for n, account := 2, p.Account; taken[p.Account]; n++ {
				p.Account = fmt.Sprint(account, n)
			}

			taken[p.Account] = true
			if p.Email != "" {
				taken[p.Email] = true
			}

			t.People = append(t.People, p)
			if cell := row.Text("departments"); cell != "" && len(p.Departments) == 0 {
				t.Note(row.Line, "%s is in no department here: «%.60s» is none of the desk's", p.Name, sheet.Clean(cell))
			}
		}
	}

	if len(t.People)+t.Known == 0 {
		return t, t.Nothing("there is nobody in the file")
	}
	return t, nil
}

// isBlocked reports whether the account is disabled in the source system.
func isBlocked(row sheet.Row) bool {
	switch sheet.Key(row.Cell("blocked")) {
	case "true", "yes", "1", "wahr", "ja", "verdadero", "si", "vrai", "oui":
		return true
	}

	switch sheet.Key(row.Cell("status")) {
	case "suspended", "blocked", "disabled", "deactivated", "inactive", "deleted", "archived":
		return true
	}
	return false
}

// validAccount matches a username that needs no conversion.
var validAccount = regexp.MustCompile(`^[a-z0-9]+([._-][a-z0-9]+)*$`)

var emailPattern = regexp.MustCompile(`^[^\s@<>,;:"()]+@[^\s@<>,;:"()]+$`)

// parseStaff converts a row to a staff account.
func parseStaff(row sheet.Row, departments []desk.DepartmentView) (p desk.Staff, err error) {
	p.Email = strings.ToLower(row.Cell("email"))
	if p.Email != "" && !emailPattern.MatchString(p.Email) {
		return p, fmt.Errorf("«%.60s» is no e-mail address", p.Email)
	}

	local, _, _ := strings.Cut(p.Email, "@")
	p.Name = strings.TrimSpace(row.Cell("first") + " " + row.Cell("last"))
	if fullName := row.Cell("name"); p.Name == "" || (row.Cell("last") == "" && fullName != "") {
		p.Name = fullName
	}
	if last, first, ok := strings.Cut(p.Name, ", "); ok {
		p.Name = first + " " + last
	}

	p.Name = cmp.Or(p.Name, local)
	for _, from := range []string{row.Cell("account"), local, p.Name} {
		from, _, _ = strings.Cut(from, "@")
		p.Account = strings.ToLower(from)
		if validAccount.MatchString(p.Account) {
			break
		}

		p.Account = strings.Trim(strings.ReplaceAll(faqfile.Slug(strings.ReplaceAll(from, ".", " ")), "-", "."), ".")
		if p.Account != "" {
			break
		}
	}

	switch {
	case p.Account == "" || len(p.Account) > 64:
		return p, errors.New("there is no name that makes an account")
	case len(p.Name) > maxNameLength || len(p.Email) > maxEmailLength:
		return p, fmt.Errorf("«%.60s…» is too long", cmp.Or(p.Name, p.Email))
	}

	p.PublicName, _, _ = strings.Cut(p.Name, " ")
	if nick := row.Cell("nickname"); nick != "" && len(nick) <= maxNameLength {
		p.PublicName = nick
	}

	p.Role = parseRole(row.Cell("role"))
	named := 0
	isSeparator := func(r rune) bool { return strings.ContainsRune(",;|\n", r) }
	for name := range strings.FieldsFuncSeq(row.Text("departments"), isSeparator) {
		named++
		if named > desk.MaxDepartments {
			break
		}

		key := sheet.Key(name)
		for _, d := range departments {
			matches := key == sheet.Key(d.Name) || key == sheet.Key(d.ID)
			if matches && !slices.Contains(p.Departments, d.ID) {
				p.Departments = append(p.Departments, d.ID)
			}
		}
	}

	onlyDefault := !slices.ContainsFunc(departments, func(d desk.DepartmentView) bool { return !d.Default })
	if onlyDefault || row.Text("departments") == "" {
		for _, d := range departments {
			if d.Default {
				p.Departments = []string{d.ID}
			}
		}
	}
	return p, nil
}

// parseRole maps another system's role name to ours. An import never grants the admin role.
func parseRole(word string) desk.Role {
	switch sheet.Key(word) {
	case "admin", "administrator", "systemadmin", "owner", "lead", "leiter", "leitung", "editor", "supervisor", "manager":
		return desk.RoleLead
	case "trainee", "student", "studentworker", "hilfskraft":
		return desk.RoleTrainee
	case "viewer", "readonly", "reader", "none":
		return desk.RoleViewer
	}
	return desk.RoleOperator
}
