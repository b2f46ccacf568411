// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"io"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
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

	preferredColumn = "preferred" // preferred first or last name
	loginColumn     = "login"     // an ID that the patron knows, besides the card number

	// Alma exports one row for each of a patron's identifiers.
	identifierColumn     = "identifier"
	identifierTypeColumn = "identifier type"
)

// Headings returns the recognised columns of a patron file. The headings cover exports from Alma,
// Evergreen, FOLIO, Koha, Sierra, Symphony, Heritage, Google Contacts and Microsoft 365, in several
// languages.
func Headings() sheet.Headings {
	return sheet.Headings{
		lastColumn: "lastname surname familyname last lname sn nachname familienname zuname apellido " +
			"apellidos nom nomdefamille cognome achternaam userlastname personallastname namelast " +
			"legallastname",
		firstColumn: "firstname forename forenames givenname givennames first fname vorname nombre nombres " +
			"prenom prenoms nome voornaam userfirstname personalfirstname firstgivenname " +
			"namefirst legalfirstname",
		preferredColumn: "preferredname preferredfirstname preffirstname preffirstgivenname " +
			"personalpreferredfirstname chosenname knownas nickname othernames rufname " +
			"prenomdusage nombrepreferido | preferredlastname preffamilyname nomdusage",
		nameColumn: "name fullname displayname patronname patrnname borrowername readername " +
			"nombrecompleto nomcomplet naam anzeigename nomdaffichage nombreparamostrar | patron " +
			"borrower reader | username",
		emailColumn: "primaryemail preferredemail preferredemailaddress | email emailaddress emailaddr " +
			"mail mailaddress emailadresse correo correoelectronico courriel adresseemail " +
			"adressemail emailvalue | homeemail workemail personalemail campusemail emailpro " +
			"secondaryemail | bemail altemail altemailaddress alternateemail " +
			"alternateemailaddress otheremail | userprincipalname benutzerprinzipalname " +
			"nomdutilisateurprincipal nombreprincipaldeusuario",
		phoneColumn: "primaryphone preferredphone preferredphonenumber | phone phonenumber telephone " +
			"telephonenumber tel mobile mobilephone mobilenumber cell cellphone homephone " +
			"workphone telefon telefonnummer handy mobil mobiltelefon telefono movil celular " +
			"portable numerodetelephone telefoon phonevalue phonevoice personalphone " +
			"personalmobilephone businessphone dayphone daytimephone | eveningphone otherphone " +
			"officephone phonepro secondaryphone smsalertnumber | bphone",
		cardColumn: "cardnumber cardno barcode pbarcode patronbarcode userbarcode borrowerbarcode " +
			"librarycard librarycardnumber ausweisnummer benutzernummer lesernummer carnet " +
			"numerodecarnet numerodetarjeta codebarres codigodebarras numerodecarte " +
			"bibliotheksausweis cardbarcode | libraryid | card",
		loginColumn: "primaryid primaryidentifier userprimaryidentifier",
		idColumn: "studentid studentnumber universityid institutionid employeeid externalid " +
			"externalsystemid matricule matrikelnummer codigo | patronid userid uid netid | id " +
			"borrowernumber borrowerid record recordpatron patronrecord",
		identifierColumn:     "identifiervalue",
		identifierTypeColumn: "identifiertype",
		groupColumn: "group patrongroup usergroup category categorycode patroncategory borrowercategory " +
			"ptype patrontype profile userprofile profilegroup permissiongroup " +
			"mainprofilepermissiongroup benutzergruppe gruppe grupo categoria groupe categorie | " +
			"usergroupcode | type usertype patroncode",
	}
}

// Table is the result of Read.
type Table struct {
	sheet.Report
	People []desk.Patron

	known map[uint64]uint32 // index into People, by hash of the merge key
	seed  maphash.Seed
}

func hasName(t *sheet.Table) bool { return t.Has(lastColumn, nameColumn) }

func hasContact(t *sheet.Table) bool {
	return t.Has(emailColumn, phoneColumn, cardColumn, idColumn, loginColumn, identifierColumn)
}

// Read parses a patron file with package sheet. It needs a name or last name column, and at least
// one of email, phone, library card and ID. Invalid rows are skipped and reported. On error, the
// Table still describes any columns that were detected.
func Read(r io.Reader, overrides sheet.Overrides) (*Table, error) {
	t, err := sheet.Read(r, sheet.TableKind{
		Bytes:     MaxFile,
		Large:     "remove unneeded columns",
		Overrides: overrides,
		Names:     Headings(),
		Prefixes:  strings.Fields("patron borrower reader member student user primary"),

		HasColumns: func(t *sheet.Table) bool {
			t.DetectEmail()
			return hasName(t) && hasContact(t)
		},
	})
	if err != nil {
		return &Table{}, err
	}

	t.DetectEmail()
	out := &Table{Report: t.Report(), known: map[uint64]uint32{}, seed: maphash.MakeSeed()}
	defer func() { out.known = nil }()

	if !hasName(t) {
		out.MissingField = nameColumn
		return out, fmt.Errorf("no name or last name column was found; the headings are %.300q", t.Heads)
	}
	if !hasContact(t) {
		out.MissingField = emailColumn
		return out, t.Missing(emailColumn, "no email, phone or library card column was found")
	}

	t.WarnOfDiscarded(&out.Report, preferredColumn)

	var imported []sheet.RowPosition
	for row, ok := t.Next(); ok; row, ok = t.Next() {
		if out.Skipped == desk.MaxPatrons {
			return out, out.NoRowsError(fmt.Sprintf("%d rows can't be read", out.Skipped))
		}
		if !row.Whole {
			out.Skip(row.Line, "%s", row.Defect())
			continue
		}
		if len(out.People) == desk.MaxPatrons {
			return &Table{}, fmt.Errorf("line %d: the directory is limited to %d people", row.Line, desk.MaxPatrons)
		}

		if out.addRow(row) && t.HasHiddenCells() { // saves memory for a large file
			imported = append(imported, row.Position)
		}
	}
	t.AskAboutHidden(&out.Report, imported)

	for i := range out.People {
		if p := &out.People[i]; p.ID == "" || p.ID == p.OtherID {
			p.ID = p.OtherID
			p.OtherID = ""
		}
	}

	if len(out.People) == 0 {
		return out, out.NoRowsError("the file has no people to import")
	}
	return out, nil
}

const maxCell = 200 // bytes

// addRow parses one row and adds or merges its patron. It reports whether the row has one.
func (t *Table) addRow(row sheet.Row) bool {
	p := desk.Patron{
		Email:   t.readEmail(row),
		Phone:   t.readPhone(row),
		ID:      t.readID(row, cardColumn),
		OtherID: t.readID(row, loginColumn),
		Group:   row.Cell(groupColumn),
	}
	readName(row, &p)

	identity := p.OtherID
	if kind := row.Cell(identifierTypeColumn); kind != "" {
		p.OtherID = cmp.Or(p.OtherID, t.readID(row, idColumn))
		identity = cmp.Or(p.OtherID, p.Email)
		if cardIdentifiers.HasWord(kind) {
			p.ID = cmp.Or(p.ID, t.readID(row, identifierColumn))
		} else if p.OtherID == "" {
			p.OtherID = t.readID(row, identifierColumn)
		}
	} else if p.ID == "" {
		p.ID = t.readID(row, identifierColumn)
	}
	if p.ID == "" && p.OtherID == "" {
		p.ID = t.readID(row, idColumn)
	}

	for _, cell := range []string{p.Last, p.First, p.PreferredName, p.Email, p.Phone, p.ID, p.OtherID, p.Group} {
		if len(cell) > maxCell {
			t.Skip(row.Line, "a cell is longer than %d bytes", maxCell)
			return false
		}
	}

	switch {
	case p == (desk.Patron{}):
		return false
	case len(nameWords(p.Last)) == 0 && len(nameWords(p.First)) == 0:
		t.Skip(row.Line, "there is no name")
		return false
	case !t.merge(p, cmp.Or(identity, p.ID, p.Email, p.Phone)):
		t.People = append(t.People, p)
	}
	return true
}

var (
	cardIdentifiers = sheet.NewVocabulary("barcode card strichcode codebarres codigodebarras")
	missingValues   = sheet.NewVocabulary("none null nil na unknown keine unbekannt aucun inconnu ninguno")
)

func readName(row sheet.Row, p *desk.Patron) {
	p.Last, p.First = row.PersonName()
	for _, name := range row.Cells(preferredColumn) {
		switch {
		case name == "", name == p.First, name == p.Last:
		case p.First == "":
			p.First = name
		case p.Last == "":
			p.Last = name
		default:
			p.PreferredName = strings.TrimSpace(p.PreferredName + " " + name)
		}
	}

	if p.Last == "" {
		p.Last = p.First
		p.First = ""
	}
}

// readEmail returns the first valid address among a row's email columns.
func (t *Table) readEmail(row sheet.Row) string {
	for _, cell := range row.Cells(emailColumn) {
		if address, ok := emailAddress(cell); ok {
			return address
		}
		if cell != "" && !missingValues.Has(cell) {
			t.Warn(row.Line, "«%.60s» is not a valid email address and was ignored", cell)
		}
	}
	return ""
}

func (t *Table) readPhone(row sheet.Row) string {
	phone, _, _ := strings.Cut(t.readNumber(row, phoneColumn), " ::: ") // Google Contacts' list separator
	return phone
}

func (t *Table) readID(row sheet.Row, field string) string {
	id, _, _ := strings.Cut(t.readNumber(row, field), ";") // the newest of several cards
	if digits := strings.ReplaceAll(id, " ", ""); strings.Trim(digits, "0123456789") == "" {
		return digits // they were grouped as printed on the card
	}
	return id
}

// readNumber returns the first usable value among the columns of a phone number or ID.
func (t *Table) readNumber(row sheet.Row, field string) string {
	for _, cell := range row.Cells(field) {
		digits, isDecimal := strings.CutSuffix(cell, ".0")
		switch {
		case cell == "", missingValues.Has(cell):
		case sheet.IsScientific(cell):
			t.Warn(row.Line, "«%.60s» was rounded by a spreadsheet and was ignored; format the column as text and export it again", cell)
		case isDecimal && strings.Trim(digits, "0123456789") == "":
			return digits
		default:
			return cell
		}
	}
	return ""
}

// emailAddress returns the first address in a cell, and whether it is a plausible bare email
// address.
func emailAddress(cell string) (string, bool) {
	a := strings.TrimPrefix(strings.TrimSpace(cell), "mailto:")
	if _, bracketed, ok := strings.Cut(a, "<"); ok {
		a, _, _ = strings.Cut(bracketed, ">")
	}
	if i := strings.IndexAny(a, ";,| "); i > 0 {
		a = a[:i]
	}
	local, domain, ok := strings.Cut(a, "@")
	validDomain := strings.Contains(domain, ".") && !strings.Contains(domain, "@")
	return a, ok && local != "" && validDomain && !strings.ContainsAny(a, " <>,;\"()")
}
