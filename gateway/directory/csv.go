// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"cmp"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
)

// MaxFile is the size limit of an imported file in bytes.
const MaxFile = 128 << 20

// The columns of the directory.
const (
	lastColumn  = "last"
	firstColumn = "first"
	nameColumn  = "name" // first and last name in one column
	emailColumn = "email"
	phoneColumn = "phone"
	cardColumn  = "card" // library card number
	idColumn    = "id"   // internal ID in the library system or university
	groupColumn = "group"
)

// Names returns the recognised columns of a patron file. The headings cover exports from Alma,
// Evergreen, FOLIO, Koha, Sierra, Symphony, Heritage, Google Contacts and Microsoft 365, in several
// languages.
func Names() sheet.Names {
	return sheet.Names{
		lastColumn: "lastname surname familyname last lname sn nachname familienname zuname apellido apellidos nom nomdefamille cognome achternaam userlastname personallastname | preffamilyname",
		firstColumn: "firstname forename forenames givenname givennames first fname vorname nombre nombres prenom prenoms nome voornaam userfirstname personalfirstname " +
			"firstgivenname | preffirstgivenname",
		nameColumn: "name fullname displayname patron patronname patrnname borrower borrowername username reader readername nombrecompleto nomcomplet naam anzeigename nomdaffichage nombreparamostrar",
		emailColumn: "email emailaddress emailaddr mail mailaddress primaryemail preferredemail homeemail workemail emailadresse correo correoelectronico courriel adresseemail emailvalue personalemail " +
			"userprincipalname benutzerprinzipalname nomdutilisateurprincipal nombreprincipaldeusuario",
		phoneColumn: "phone phonenumber telephone telephonenumber tel mobile mobilephone mobilenumber cell cellphone primaryphone homephone workphone telefon telefonnummer handy telefono movil telefoon phonevalue " +
			"personalphone personalmobilephone businessphone dayphone daytimephone | eveningphone otherphone",
		cardColumn: "cardnumber cardno barcode pbarcode patronbarcode userbarcode borrowerbarcode librarycard librarycardnumber libraryid ausweisnummer benutzernummer " +
			"carnet codebarres codigodebarras numerodecarte bibliotheksausweis cardbarcode | card",
		idColumn: "id patronid userid primaryid primaryidentifier borrowernumber borrowerid studentid studentnumber universityid uid externalid externalsystemid employeeid record recordpatron " +
			"patronrecord codigo matricule",
		groupColumn: "group patrongroup usergroup category categorycode patroncategory type ptype patrontype usertype profile profilegroup permissiongroup mainprofilepermissiongroup benutzergruppe gruppe grupo categoria groupe categorie",
	}
}

// Table is the result of Read.
type Table struct {
	sheet.Report
	People []desk.Patron

	known map[uint64]uint32 // index into People, by hash of the merge key
	seed  maphash.Seed
}

// Read parses a patron file with package sheet. It needs a name or last name column, and at least
// one of email, phone, library card and ID. Invalid rows are skipped and reported. On error, the
// Table still describes any columns that were detected.
func Read(r io.Reader, given sheet.Given) (*Table, error) {
	t, err := sheet.Read(r, sheet.Kind{
		Bytes: MaxFile,
		Large: "leave columns out that the desk doesn't need",
		Given: given,
		Names: Names(),
	})
	if err != nil {
		return &Table{}, err
	}

	out := &Table{Report: t.Report(), known: map[uint64]uint32{}, seed: maphash.MakeSeed()}
	defer func() { out.known = nil }()

	if !t.Has(lastColumn) && !t.Has(nameColumn) {
		return out, fmt.Errorf("no column is called last name or name; the headings are %.300q", t.Heads)
	}
	if !t.Has(emailColumn) && !t.Has(phoneColumn) && !t.Has(cardColumn) && !t.Has(idColumn) {
		return out, errors.New("no column is called e-mail, phone or library card; names alone help nobody")
	}

	for row, ok := t.Next(); ok; row, ok = t.Next() {
		if out.Skipped == desk.MaxPatrons {
			return out, out.Nothing(fmt.Sprintf("%d rows can't be read", out.Skipped))
		}
		if !row.Whole {
			out.Skip(row.Line, "its quotation marks don't match")
			continue
		}
		if len(out.People) == desk.MaxPatrons {
			return &Table{}, fmt.Errorf("line %d: the directory holds %d people, no more", row.Line, desk.MaxPatrons)
		}

		out.addRow(row)
	}

	if len(out.People) == 0 {
		return out, out.Nothing("there is nobody in the file")
	}
	return out, nil
}

const maxCell = 200 // bytes

// addRow parses one row and adds or merges its patron.
func (t *Table) addRow(row sheet.Row) {
	p := desk.Patron{
		Last:  row.Cell(lastColumn),
		First: row.Cell(firstColumn),
		Phone: row.Cell(phoneColumn),
		ID:    row.Cell(cardColumn),
		Group: row.Cell(groupColumn),
	}

	name := row.Cell(nameColumn)
	email := row.Cell(emailColumn)
	p.ID = cmp.Or(p.ID, row.Cell(idColumn))
	for _, cell := range []string{p.Last, p.First, p.Phone, p.ID, p.Group, name, email} {
		if len(cell) > maxCell {
			t.Skip(row.Line, "a cell is longer than %d letters", maxCell)
			return
		}
	}

	if p == (desk.Patron{}) && name+email == "" {
		return
	}

	switch {
	case p.Last != "" || name == "":
	case p.First != "": // "Name, Vorname"
		p.Last = name
	default:
		p.Last, p.First = splitName(name)
	}

	p.ID, _, _ = strings.Cut(p.ID, ";")           // the newest of several cards
	p.Phone, _, _ = strings.Cut(p.Phone, " ::: ") // Google Contacts' multi-value separator
	if digits, ok := strings.CutSuffix(p.ID, ".0"); ok && strings.Trim(digits, "0123456789") == "" {
		p.ID = digits // a spreadsheet formatted it as a decimal
	}
	if digits := strings.ReplaceAll(p.ID, " ", ""); strings.Trim(digits, "0123456789") == "" {
		p.ID = digits // digits grouped as printed on the card
	}
	if sheet.IsScientific(p.ID) {
		t.Note(row.Line,
			"«%s» is a number that a spreadsheet has shortened; the person is in without it. Format the column as text there, and export it again", p.ID)
		p.ID = ""
	}

	if address, ok := emailAddress(email); ok {
		p.Email = address
	} else if email != "" {
		t.Note(row.Line, "«%.60s» is no e-mail address; the person is in without it", email)
	}

	if len(nameWords(p.Last)) == 0 && len(nameWords(p.First)) == 0 {
		t.Skip(row.Line, "there is no name")
		return
	}
	if p.Last == "" {
		p.Last = p.First
		p.First = ""
	}
	if !t.merge(p) {
		t.People = append(t.People, p)
	}
}

// splitName splits a full name: "Quill, Ada", or else the last word is the last name.
func splitName(name string) (last, first string) {
	if last, first, ok := strings.Cut(name, ","); ok && strings.TrimSpace(last) != "" {
		return strings.TrimSpace(last), strings.TrimSpace(first)
	}
	name = strings.Trim(name, ", ")
	i := strings.LastIndexByte(name, ' ')
	return name[i+1:], name[:max(i, 0)]
}

// emailAddress returns the first address in a cell, and whether it is a plausible bare email
// address.
func emailAddress(cell string) (string, bool) {
	a := strings.TrimPrefix(strings.TrimSpace(cell), "mailto:")
	if i := strings.IndexAny(a, ";, "); i > 0 {
		a = a[:i]
	}
	local, domain, ok := strings.Cut(a, "@")
	validDomain := strings.Contains(domain, ".") && !strings.Contains(domain, "@")
	return a, ok && local != "" && validDomain && !strings.ContainsAny(a, " <>,;\"()")
}
