// SPDX-License-Identifier: Apache-2.0

// Package stafffile imports staff accounts from the user exports of other systems.
package stafffile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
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

// Headings returns the recognised column headings for each field.
func Headings() sheet.Headings {
	return sheet.Headings{
		"name": "fullname displayname staffname agentname realname mitarbeiter nombrecompleto " +
			"nomcomplet anzeigename nomdaffichage nombreparamostrar | name nom | cn commonname " +
			"employeename",
		"first": "first firstname givenname forename userfirstname vorname nombre prenom",
		"last":  "last lastname surname sn familyname userlastname nachname familienname apellido apellidos nomdefamille",
		"account": "account login username userlogin samaccountname benutzername anmeldename usuario " +
			"nombredeusuario identifiant nomdutilisateur | userid uid",
		"email": "email emailaddress mail primaryemail primarysmtpaddress useremail emailadresse " +
			"correo correoelectronico direcciondecorreoelectronico courriel courriels " +
			"adresseemail adressemail adressedemessagerie | workemail emails proxyaddresses | " +
			"userprincipalname upn benutzerprinzipalname nomdutilisateurprincipal " +
			"nombreprincipaldeusuario | agentemail staffemail employeeemail businessemail",
		"nickname": "nickname publicname chatname alias",
		"role": "role roles rolename userrole level accountlevel userlevel accesslevel permission " +
			"permissions rolle rollen rol | profile profiles profil profils perfil perfiles | " +
			"usertype accounttype type benutzertyp typ typedutilisateur tipodeusuario tipo",
		"departments": "departments department groups group queues queue team teams abteilung gruppe gruppen " +
			"departamento grupo departement groupe",
		"blocked": "blocked blockcredential blocksignin signinblocked suspended disabled accountdisabled " +
			"deactivated deactivatedat inactive locked lockedout archived deleted deletedat " +
			"softdeletiontimestamp terminated gesperrt deaktiviert inaktiv " +
			"anmeldeinformationenblockieren bloque desactive suspendu inactif bloqueado " +
			"desactivado deshabilitado suspendido inactivo",
		"active": "active enabled accountenabled accountactive activated signinallowed canlogin valid " +
			"validid validity privileged aktiv aktiviert kontoaktiviert gultig gultigkeit actif " +
			"compteactive activo activa habilitado cuentahabilitada validite validez",
		"status": "status accountstatus userstatus signinstatus employmentstatus employeestatus " +
			"useraccountcontrol kontostatus statut etat estado",
		"expires": "expires expirydate expirationdate accountexpirationdate enddate leavingdate " +
			"terminationdate validuntil gultigbis austritt datedefin fechadebaja accountexpires expiresat " +
			"validto contractend contractenddate dateleft lastworkingday austrittsdatum ablaufdatum " +
			"vertragsende validejusqua validejusquau datededepart datedesortie findecontrat validohasta",
		"label":          "label",
		sheet.GroupField: "",
		"unit":           "distinguishedname dn ou orgunit orgunitpath organizationalunit canonicalname",
	}
}

// Table is the result of Read.
type Table struct {
	sheet.Report
	People []desk.Staff // accounts to create
	Known  int          // rows that match an existing account
}

// Options configures Read.
type Options struct {
	Overrides   sheet.Overrides
	Review      bool // the user sees the mapping before importing
	Departments []desk.DepartmentView
	Staff       []*desk.Staff // existing accounts
}

// Read parses a table of staff. Rows that match an existing username or email address are only
// counted. On error, the returned Table still describes any columns found.
func Read(r io.Reader, o Options) (*Table, error) {
	rows, err := sheet.Read(r, sheet.TableKind{
		Bytes:     MaxFile,
		Large:     "remove unneeded columns",
		Overrides: o.Overrides,
		Names:     Headings(),

		Prefixes:   strings.Fields("user profile agent staff employee"),
		Unprefixed: []string{"role", "departments"}, // "Employee type" is not a role
		HasColumns: namesPeople,
	})
	if err != nil {
		return &Table{}, err
	}

	taken := map[string]bool{}
	added := map[string]*desk.Staff{}
	existing := map[string]*desk.Staff{} // by username and by email address
	withoutEmail := map[string]string{}  // name → username
	for _, p := range o.Staff {
		if p.Email == "" {
			withoutEmail[p.Name] = p.Account
		}
		for _, key := range []string{p.Account, strings.ToLower(p.Email)} {
			taken[key] = true
			existing[key] = p
		}
	}

	delete(taken, "")
	delete(existing, "")
	holders := maps.Clone(existing) // also has the new accounts

	// An earlier import may have ignored a column that is now recognised by its content, or mapped.
	if !rows.DetectEmail() && !slices.Contains(slices.Collect(maps.Values(o.Overrides)), "email") {
		clear(withoutEmail)
	}
	identity := func(p desk.Staff) string {
		if existing[p.Email] != nil {
			return p.Email
		}
		return cmp.Or(withoutEmail[p.Name], p.Email, p.Account)
	}

	rows.Detect(detectAccessColumn)
	m := mapper{departments: o.Departments}
	if namesPeople(rows) {
		detectGroups(rows, o)
	}

	warnedOfDefault := false
	t := &Table{Report: rows.Report()}
	rows.WarnOfDiscarded(&t.Report, "role", "blocked", "active", "status", "expires", "label", "unit", sheet.GroupField)
	if !namesPeople(rows) {
		t.MissingField = "name"
		return t, rows.Missing("email", "no name or email column was found")
	}
	if err := rows.CheckDateColumns("expires"); err != nil {
		return t, err
	}

	var imported []sheet.RowPosition
	m.Mapper = sheet.NewMapper(&t.Report, o.Overrides, o.Review)
	for row, ok := rows.Next(); ok; row, ok = rows.Next() {
		if err := t.CheckSkipLimit(); err != nil {
			return t, err
		}

		p, source, err := parseStaff(row)
		if err == nil && p.Email == "" {
			p.Account = accountOf(p, source, holders)
		}
		if err == nil {
			p.Role, err = m.access(row, p.Name)
			p.Departments = m.memberships(row)
			t.noteRemainingAccess(row, existing[identity(p)], err)
		}

		switch key := identity(p); {
		case !row.Whole:
			t.Skip(row.Line, "%s", row.Defect())
		case err != nil:
			t.Skip(row.Line, "%s", err)
		case added[key] != nil: // a duplicate row
			if first := added[key]; first.Role != p.Role || !slices.Equal(first.Departments, p.Departments) {
				t.Warn(row.Line, "%s is listed again with another role or department; only the first row applies", p.Name)
			}
		case taken[key]:
			t.Known++
			if s := existing[key]; s != nil && s.Disabled {
				t.Warn(row.Line, "%s already has a disabled account, which stays disabled", p.Name)
			}
		case len(t.People) == maxPeople:
			return t, fmt.Errorf("there are more than %d people in the file; split it", maxPeople)
		default:
			added[key] = &p
			for n, account := 2, p.Account; taken[p.Account]; n++ {
				p.Account = fmt.Sprint(account, n)
			}

			taken[p.Account] = true
			holders[p.Account] = &p
			if p.Email != "" {
				taken[p.Email] = true
			}

			t.People = append(t.People, p)
			imported = append(imported, row.Position)
			if cell := row.Text("departments"); cell != "" && len(p.Departments) == 0 {
				t.Warn(row.Line, "%s was not added to a department: «%.60s» does not exist", p.Name, textutil.Clean(cell))
			} else if !warnedOfDefault && m.joinsUnnamedDepartment(row) {
				warnedOfDefault = true
				t.Warn(row.Line, "%s is listed under «%.60s», but everyone joins the desk's only department; "+
					"to keep them apart, create the other departments before you import", p.Name, textutil.Clean(cell))
			}
		}
	}

	rows.AskAboutHidden(&t.Report, imported)
	if len(t.People)+t.Known == 0 && (!o.Review || len(t.Values) == 0) {
		return t, t.NoRowsError("the file has no people to import")
	}
	return t, nil
}

func namesPeople(t *sheet.Table) bool { return t.Has("name", "last", "account", "email") }

// noteRemainingAccess warns if a row denies access to a person whose account is enabled. stored is nil
// if the person has no account.
func (t *Table) noteRemainingAccess(row sheet.Row, stored *desk.Staff, denied error) {
	inactive := denied != nil && !errors.Is(denied, errUnmapped)
	if inactive && stored != nil && !stored.Disabled {
		t.Warn(row.Line, "%s is not active staff in the file, but still has access; an import disables no accounts, "+
			"so use the Staff page or refdesk staff disable %s", stored.Name, stored.Account)
	}
}

var emailPattern = lazyregexp.New(`^[^\s@<>,;:"()]+@[^\s@<>,;:"()]+$`)

// parseStaff reads the names and email address in a row. source is the text that gave the username.
func parseStaff(row sheet.Row) (p desk.Staff, source string, err error) {
	p.Email = strings.ToLower(bestEmail(row))
	if p.Email != "" && !emailPattern().MatchString(p.Email) {
		return p, source, fmt.Errorf("«%.60s» is not a valid email address", p.Email)
	}

	local, _, _ := strings.Cut(p.Email, "@")
	last, first := row.PersonName()
	p.Name = strings.TrimSpace(first + " " + last)

	login := row.Cell("account")
	if strings.Contains(login, " ") { // "User name" can hold the full name
		p.Name = cmp.Or(p.Name, login)
		login = ""
	}
	login = login[strings.LastIndexByte(login, '\\')+1:] // DOMAIN\user

	p.Name = cmp.Or(p.Name, local, login)
	for _, from := range []string{login, local, p.Name} {
		source, _, _ = strings.Cut(from, "@")
		p.Account = username(source)
		if p.Account != "" {
			break
		}
	}

	switch {
	case p.Account == "" || len(p.Account) > 64:
		return p, source, errors.New("a username cannot be derived; add a username or an email address")
	case len(p.Name) > maxNameLength || len(p.Email) > maxEmailLength:
		return p, source, fmt.Errorf("«%.60s…» is too long", cmp.Or(p.Name, p.Email))
	}

	p.PublicName, _, _ = strings.Cut(p.Name, " ")
	if nick := row.Cell("nickname"); nick != "" && len(nick) <= maxNameLength {
		p.PublicName = nick
	}

	return p, source, nil
}

// primaryProxyAddress matches the primary address in Exchange's proxyAddresses. Aliases have a
// lowercase prefix.
var primaryProxyAddress = lazyregexp.New(`SMTP:([^\s@:;,]+@[\pL\d.-]+)`)

// bestEmail returns the first valid email address in a row. If there is none, it returns the invalid
// value, if any.
func bestEmail(row sheet.Row) string {
	for _, field := range []string{"email", "account"} {
		for _, cell := range row.Cells(field) {
			if m := primaryProxyAddress().FindStringSubmatch(cell); m != nil {
				return m[1]
			}
			if emailPattern().MatchString(cell) {
				return cell
			}
		}
	}
	return row.Cell("email")
}
