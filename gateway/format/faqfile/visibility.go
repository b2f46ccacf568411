// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"slices"
	"strconv"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/sheet"
)

var (
	publicStates = sheet.NewVocabulary("published publish public publiclyvisible visible active live online featured " +
		"everyone everybody anyone all allusers publicall unrestricted patrons veroffentlicht " +
		"offentlich offentlichalle alle aktiv publicado publicada publico publica todos " +
		"publie publiee publique tous toutlemonde toutpublic publictous publicotodos jeder approved freigegeben " +
		"approuve aprobado valid gultig valide valido")
	draftStates = sheet.NewVocabulary("pending inreview future scheduled trash bin deleted archived inactive offline staff " +
		"agents")

	// restrictedLabels mean "not public" under any heading.
	restrictedLabels = sheet.NewVocabulary("draft drafts private internal internalonly internaluse internaluseonly internalfaq " +
		"internalfaqs staffonly stafffaq stafffaqs staffinternal staffintranet agentsonly " +
		"agentsandadmins signedinusers loggedinusers restricted confidential unpublished " +
		"notpublished notpublic donotpublish hidden entwurf intern nurintern privat " +
		"vertraulich nichtoffentlich brouillon interne prive confidentiel borrador interno " +
		"interna privado restringido employeesonly librariansonly forstaff staffuseonly " +
		"nurmitarbeiter nurmitarbeitende nurfurmitarbeiter reserveaupersonnel personneluniquement " +
		"usageinterne solopersonal soloagentes usointerno")

	restrictedCollection = lazyregexp.New(`^(?:library)?(?:staff|internal|agent|employee)` +
		`(?:knowledgebase|kb|wiki|docs|documentation|procedures|handbook|manual|notes|training)$`)

	// restrictedPhrase matches within a longer label or note.
	restrictedPhrase = lazyregexp.New(`(?:highly|strictly|company)confidential|(?:staff|internal)(?:use|eyes)?only|` +
		`(?:donot|dont)publish|notfor(?:the)?(?:public|patrons)|nichtveroffentlich|nepaspublier|nopublicar`)

	// telltaleStates show that a column is about visibility, whatever its heading.
	telltaleStates = sheet.NewVocabulary("public published everyone offentlich veroffentlicht publie toutlemonde toutpublic publicado publico")

	internalSite = lazyregexp.New(`^(?:library)?intranet(?:only)?$|^(?:staff|internal|private|employee)(?:(?:web)?site|portal|wiki)$`)

	restrictedHeading = lazyregexp.New(`draft|intern(?:al|e$|o|$)|priv(?:at|e|ad)|hid(?:e|den)|restrict|protected|` +
		`only|segment|archiv|delet|trash|login|(?:un|not|non)publi|entwurf|brouillon|borrador|nichtoff`)
	publicHeading = lazyregexp.New(`publi|visible|sichtbar|offentlich|^(?:show|display)(?:on|to|in)|` +
		`anzeigen$|^afficher|^mostrar|(?:in|the|la|die|der)faq|preguntasfrecuentes|approved|freigabe|` +
		`^ready|(?:on|for)(?:the)?(?:web|site|portal)|^(?:patron|customer)facing`)
	audienceHeading = lazyregexp.New(`audience|whocan(?:see|view|read)|visibilit|viewableby|visible(?:for|pour|par)|` +
		`zielgruppe|leserecht|destinata|cibles?$|audiencia`)
	statusHeading = lazyregexp.New(`stat(?:us|ut|e)|^etat|estado|stage|approval|moderation|freigabe`)
	// unrelatedHeading matches the settings for comments, for a place on the home page, and for
	// Salesforce's non-public channels.
	unrelatedHeading = lazyregexp.New(`[ck]omm?ent|home|startseite|accueil|portada|visiblein(?:app|csp|prm)`)
)

// visibility holds what is known about the status codes of a table.
type visibility struct {
	ownExport bool // only the state counts, not topics
	freshdesk bool // status 1 is a draft, and 2 is published
	joomla    bool // state 1 is published, and access 1 is public
	// coded holds the status columns with numbers above 1, in which 1 need not mean "yes".
	coded map[string]bool
}

// detectVisibility maps the unrecognised columns that restrict an FAQ, and examines status codes.
func detectVisibility(rows *sheet.Table) visibility {
	hesk := rows.HasHeading("catid") // type 0 is public, 1 private and 2 a draft
	rows.Detect(func(heading, cell string) string {
		_, isFlag := sheet.Bool(cell)
		switch {
		case unrelatedHeading().MatchString(heading):
			return ""
		case hesk && heading == "type", isFlag && restrictedHeading().MatchString(heading):
			return "draft"
		case isFlag && publicHeading().MatchString(heading):
			return "public"
		case audienceHeading().MatchString(heading), telltaleStates.Has(cell):
			return "state"
		case statusHeading().MatchString(heading) && (publicStates.Has(cell) || draftStates.Has(cell)):
			return "state"
		case hasRestrictedLabel(cell):
			return "label"
		}
		return ""
	})

	v := visibility{
		ownExport: isOwnExport(rows),
		freshdesk: rows.HasHeading("folderid", "foldervisibility", "descriptiontext", "thumbsup"),
		joomla:    rows.HasHeading("introtext"),
		coded:     map[string]bool{},
	}
	for row := range rows.Peek() {
		for heading, cell := range row.Cells("state") {
			if n, err := strconv.Atoi(cell); err == nil && n > 1 {
				v.coded[heading] = true
			}
		}
	}
	return v
}

func isStaffOnly(status string) bool { return sheet.Key(status) == "staffonly" }

// isInternalSite reports whether a whole value names a site that patrons cannot read. It does not apply
// to topics, because such a site can be the subject of a public FAQ.
func isInternalSite(cell string) bool { return internalSite().MatchString(sheet.Key(cell)) }

func hasRestrictedLabel(cell string) bool {
	return slices.ContainsFunc(splitList(cell, ",;|>/()\n"), func(label string) bool {
		key := sheet.Key(label)
		return restrictedLabels[key] || restrictedCollection().MatchString(key) || restrictedPhrase().MatchString(key)
	})
}

// titleMarker matches the label in "[Draft] Fines", "Draft: Fines" and "Fines (draft)".
var titleMarker = lazyregexp.New(`^[\[(]([^\])]+)|^([\pL ]+)(?::| - )|[\[(]([^\[(]+)[\])]$`)

// parseStatus interprets a status cell. An empty one restricts nothing.
func (v visibility) parseStatus(heading, cell string) (public, known bool) {
	key := sheet.Key(heading)
	yes, isFlag := sheet.Bool(cell)

	switch {
	case cell == "", publicStates.Has(cell):
		return true, true
	case v.freshdesk && key == "status" && (cell == "1" || cell == "2"):
		return cell == "2", true
	case v.joomla && (key == "state" || key == "access"):
		return cell == "1", true
	case isFlag && (restrictedHeading().MatchString(key) || key == "privacy"):
		return !yes, true
	case isFlag && (v.freshdesk || !v.coded[heading]):
		return yes, true
	}
	return false, draftStates.Has(cell) || hasRestrictedLabel(cell)
}
