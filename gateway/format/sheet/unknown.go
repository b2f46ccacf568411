// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
)

const (
	maxCategories    = 6 // distinct values in a column that may be a status
	maxCategoryWords = 4
	minRowsToRepeat  = 5 // rows among which a status would occur twice
	// otherValue stands for any date, number, ID, URL or email address.
	otherValue = "…"
)

var (
	// descriptiveWords mark a heading as being about something other than access. They only save
	// questions and never decide on a row, so the list need not grow.
	descriptiveWords = NewVocabulary("author owner editor creator reviewer manager supervisor contact by name names " +
		"initials title job position salutation prefix suffix gender pronouns birthday birth " +
		"dob phone telephone mobile fax extension ext email mail address addresses street " +
		"city town county province country region zip postal postcode office room floor " +
		"building campus branch location desk library company organization organisation " +
		"division department dept cost language languages locale zone timezone skills " +
		"specialty subject subjects degree created creation updated modified changed edited " +
		"reviewed hire hired start joined seen login logon activity password 2fa 2sv mfa sso " +
		"factor sync license licenses licence storage hours fte shift signature photo avatar " +
		"image icon color colour size badge votes vote upvotes downvotes likes dislikes thumbs helpful rating " +
		"score count total view views rank order sort weight priority featured promoted " +
		"pinned sticky version revision format html template source url link links files " +
		"attachments media related parent topic category section folder tag tags keywords seo " +
		"meta summary excerpt details ping description " +
		"autor verfasser von titel anrede raum buro ort stadt land standort sprache geandert " +
		"auteur par titre fonction poste bureau ville pays langue modifie " +
		"por cargo puesto oficina ciudad pais idioma " +
		"age difficulty popularity checked due track theme expertise specialism qualification " +
		"parking locker training sign")
	noteWords = NewVocabulary("note notes remarks comment comments bemerkung notizen remarques notas")
	// accessWords suggest that a column restricts access. They take precedence over descriptiveWords,
	// as in "Library access".
	accessWords = NewVocabulary("access allowed permission permissions clearance can may only ready ok required standing " +
		"vetted cleared approved approval released pulled withdrawn confidentiality sensitivity exposure " +
		"readership eligible eligibility authorised authorized employed")

	camelHump = lazyregexp.New(`(\p{Ll})(\p{Lu})`)
)

// headingWords splits a heading into words, without a remark such as the one in "Password [Required]".
func headingWords(heading string) []string {
	heading, _, _ = strings.Cut(heading, "[")
	return Words(camelHump().ReplaceAllString(heading, "$1 $2"))
}

func suggestsAccess(heading string) bool {
	return slices.ContainsFunc(headingWords(heading), func(word string) bool { return accessWords[word] })
}

// isDescriptive reports whether a heading is about something other than access, such as an office.
func isDescriptive(heading string) bool {
	if suggestsAccess(heading) {
		return false
	}

	descriptive := descriptiveWords.Has(heading)
	for _, word := range headingWords(heading) {
		english := glossary[word].field
		descriptive = descriptive || descriptiveWords[word] || descriptiveWords[english]
	}
	aboutNotes := noteWords.HasWord(heading) && strings.Contains(heading, "_") // "comment_status"
	return descriptive || aboutNotes || slices.Contains([]string{"id", "no", "nr", "number", "date", "state"}, Key(heading))
}

// unknownCategories returns the distinct values of each column in the included rows. They are nil if
// the column is recognised or descriptive, or holds free text or many different values.
func (t *Table) unknownCategories(include func(Row) bool) [][]string {
	index := t.kind.Names.index()
	open := map[int]bool{}
	for i, heading := range t.Heads {
		named := len(heading) <= maxHeading && Key(heading) != ""
		if named && t.fieldAt(i) == "" && t.kind.lookup(index, heading).field == "" && !isDescriptive(heading) {
			open[i] = true
		}
	}

	values := make([][]string, len(t.Heads))
	rows := 0
	shortest := len(t.Heads)
	for row := range t.Peek() {
		if len(open) == 0 {
			break
		}
		if !row.Whole || !include(row) {
			continue
		}
		rows++

		// Missing cells are empty, which needs recording only once.
		for i := range max(len(row.cells), shortest) {
			if !open[i] {
				continue
			}

			value, ok := categoryOf(row.textAt(i))
			if !slices.ContainsFunc(values[i], func(v string) bool { return strings.EqualFold(v, value) }) {
				values[i] = append(values[i], value)
			}
			if !ok || len(values[i]) > maxCategories {
				values[i] = nil
				delete(open, i)
			}
		}
		shortest = min(shortest, len(row.cells))
	}

	for i := range open {
		neverRepeats := rows >= minRowsToRepeat && len(values[i]) == rows
		if neverRepeats || (isSequence(values[i]) && strings.HasSuffix(Key(t.Heads[i]), "id")) {
			values[i] = nil
		}
	}
	return values
}

// isSequence reports whether values count up from 1, like row numbers.
func isSequence(values []string) bool {
	for i, v := range values {
		if v != strconv.Itoa(i+1) {
			return false
		}
	}
	return true
}

var identifier = lazyregexp.New(`\d.*\d|@|://`)

// categoryOf returns the category that a cell stands for. ok is false for free text.
func categoryOf(cell string) (category string, ok bool) {
	switch {
	case len(cell) > maxLabel, len(strings.Fields(cell)) > maxCategoryWords:
		return "", false
	case isFiller(cell):
		return "", true
	case identifier().MatchString(cell):
		return otherValue, true
	}
	return textutil.Clean(cell), true
}

// isWord reports whether a category is neither a flag nor a code.
func isWord(category string) bool {
	_, isFlag := Bool(category)
	return !isFlag && strings.ContainsFunc(category, unicode.IsLetter)
}
