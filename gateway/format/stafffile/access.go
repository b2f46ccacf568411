// SPDX-License-Identifier: Apache-2.0

package stafffile

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

var (
	activeStates = sheet.NewVocabulary("active activated enabled allowed valid current employed invited confirmed ok online " +
		"offline away available aktiv aktiviert gultig actif valide activo activa habilitado " +
		"valido activado alta enposte enactivite beschaftigt")
	formerStates = sheet.NewVocabulary("suspended blocked deactivated deprovisioned inactive deleted archived terminated " +
		"former retired left gesperrt inaktiv ausgeschieden suspendu inactif suspendido " +
		"inactivo resigned offboarded deaktiviert ehemalig ausgetreten desactive retraite " +
		"desactivado deshabilitado baja debaja jubilado jubilada")
	// formerUnits name the organisational units to which directories move former staff.
	formerUnits = sheet.NewVocabulary("disabled deactivated inactive suspended former leavers terminated offboarded " +
		"deaktiviert deaktivierte ehemalige desactives deshabilitados bajas")
	formerRoles   = sheet.NewVocabulary("alumni alumnus alumna retiree formeremployee formerstaff exemployee exstaff")
	customerRoles = sheet.NewVocabulary("customer customers enduser endusers client contact requester patron borrower guest " +
		"visitor subscriber selfservice unprivileged kunde kundin endbenutzer gast " +
		"utilisateurfinal usager invite cliente usuariofinal invitado")

	leadRoles = sheet.NewVocabulary("admin administrator systemadmin superadmin accountadmin accountadministrator owner " +
		"lead teamlead teamleader editor supervisor manager leiter leiterin leitung " +
		"administrateur administratrice superviseur responsable administrador administradora")
	operatorRoles = sheet.NewVocabulary("operator agent supportagent regular regularuser staff staffmember librarystaff " +
		"employee technician libraryassistant allaccess expandedaccess mitarbeiter " +
		"mitarbeiterin bearbeiter agentin operateur operatrice technicien technicienne agente " +
		"operador operadora tecnico")
	librarianTitles = sheet.NewVocabulary("librarian bibliothekar bibliothekarin bibliothecaire bibliotecario bibliotecaria")
	traineeRoles    = sheet.NewVocabulary("trainee student studentworker studentassistant hilfskraft stagiaire becario becaria")
	viewerRoles     = sheet.NewVocabulary("viewer readonly viewonly reader none lightagent observer beobachter observateur observador")

	blockedHeading = lazyregexp.New(`disabled|deactiv|inactiv|suspend|lock|blo[cq]|delet|^(?:is|has)?left|gesperrt|^(?:is)?(?:customer|guest|enduser)$`)
	activeHeading  = lazyregexp.New(`^(?:is)?(?:user|account|login|signin|currently)(?:is)?(?:active|enabled|allowed)$|^(?:is)?(?:agent|staff)$`)
	leavingHeading = lazyregexp.New(`^last(?:work|day)|^(?:dateof)?(?:leaving|left|exit|separation|departure|retire|terminat|resign)|` +
		`^(?:date)?(?:deactivat|disabled|suspen|delet|offboard)|` +
		`^(?:employment|appointment|account|access|contract)(?:end|expir)`)

	// deniedLabel matches a folded note about a former colleague, or a kind of account that is not a
	// colleague's.
	deniedLabel = lazyregexp.New(`^(?:(?:account|has) )?(?:left (?:in|on|the|\d+)|retired|resigned|terminated|deactivated|` +
		`disabled (?:by|on|per|\d+)|no longer (?:with|works|employed|here))\b|^(?:do not use|bot|alum|library-walk-in|` +
		`(?:shared|room|equipment|discovery|service|test) ?(?:mailbox|account)|\S*bin/(?:nologin|false))$|` +
		`^former (?:staff|employee|librarian)|[(,-] ?(?:retired|resigned|former|deactivated)\)?$`)
	// nameMarker matches the label in "Ida Fenn (left)", "Ida Fenn - left" and "LEFT - Ida Fenn".
	nameMarker = lazyregexp.New(`[\[(]([^\])]+)|^(\S+) - | - (.+)$`)

	employmentTypes = sheet.NewVocabulary("fulltime parttime ft pt permanent temporary hourly salaried casual occasional faculty vollzeit teilzeit")
)

// detectAccessColumn recognises a column that denies access, for sheet.Table.Detect.
func detectAccessColumn(heading, cell string) string {
	_, isFlag := sheet.Bool(cell)
	switch {
	case isFlag && blockedHeading().MatchString(heading):
		return "blocked"
	case isFlag && activeHeading().MatchString(heading):
		return "active"
	case formerStates.Has(cell), heading == "state" && sheet.Key(cell) == "disabled":
		return "status"
	case customerRoles.Has(cell), formerRoles.Has(cell):
		return "role"
	case deniedLabel().MatchString(textutil.Fold(cell)):
		return "label"
	case leavingHeading().MatchString(heading) && isFlag:
		return "blocked"
	case leavingHeading().MatchString(heading) && isDate(cell):
		return "expires"
	}
	return ""
}

func isDate(cell string) bool {
	past, future := rota.CompareDate(cell, time.Now())
	return past || future
}

// describesStaff reports whether a value can only describe a current staff member.
func describesStaff(cell string) bool {
	role, ok := highestRole(cell)
	return (ok && role >= desk.RoleOperator) || activeStates.Has(cell) || employmentTypes.Has(cell) || entraMember.Has(cell)
}

func isDeniedLabel(label string) bool {
	known := formerStates.Has(label) || formerUnits.Has(label) || formerRoles.Has(label) || customerRoles.Has(label)
	return known || deniedLabel().MatchString(textutil.Fold(label))
}

func allowsAccess(field, heading, cell string) bool {
	const accountDisable = 0x2 // in Active Directory's userAccountControl

	yes, _ := sheet.Bool(cell)
	switch {
	case cell == "":
		return field != "active"
	case field == "blocked":
		return !sheet.IsSet(cell)
	case field == "expires":
		return !hasExpired(cell)
	case field == "label":
		return !isDeniedLabel(cell)
	case field == "unit":
		return !formerUnits.HasWord(cell)
	case sheet.Key(heading) == "useraccountcontrol":
		flags, err := strconv.Atoi(cell)
		return err == nil && flags&accountDisable == 0
	}
	return yes || describesStaff(cell)
}

// hasExpired reports whether a date, or a Windows FILETIME as in accountExpires, may have passed.
func hasExpired(cell string) bool {
	const (
		ticksPerSecond = 1e7
		unixEpoch      = 11644473600 // in seconds since 1601
	)

	now := time.Now()
	if ticks, err := strconv.ParseFloat(cell, 64); err == nil && ticks > unixEpoch*ticksPerSecond {
		return ticks/ticksPerSecond-unixEpoch < float64(now.Unix())
	}

	past, _ := rota.CompareDate(cell, now)
	return past
}

var entraMember = sheet.NewVocabulary("member mitglied membre miembro")

// highestRole returns the highest staff role in a list such as "Agent, Admin".
func highestRole(cell string) (role desk.Role, ok bool) {
	names := strings.FieldsFunc(cell, func(r rune) bool { return strings.ContainsRune(",;|/~", r) })
	librarian := librarianTitles.HasWord(cell) && !customerRoles.HasWord(cell)

	switch {
	case formerStates.HasWord(cell):
		return 0, false
	case slices.ContainsFunc(names, leadRoles.Has):
		return desk.RoleLead, true
	case slices.ContainsFunc(names, operatorRoles.Has), librarian && !traineeRoles.HasWord(cell):
		return desk.RoleOperator, true
	case slices.ContainsFunc(names, traineeRoles.Has), librarian:
		return desk.RoleTrainee, true
	}
	return desk.RoleViewer, slices.ContainsFunc(names, viewerRoles.Has)
}
