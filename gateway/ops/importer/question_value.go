// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
)

// category returns a row's topic or location, in the department's spelling or else the file's first.
func (f *questionFile) category(row sheet.Row, column string, known []string) string {
	cell := row.Cell(column)
	folded := textutil.Fold(cell)
	seen := f.categories[column]
	if _, ok := seen[folded]; !ok {
		seen[folded] = cmp.Or(textutil.MatchOption(known, cell), desk.CutBytes(cell, 64))
	}
	return seen[folded]
}

// fields returns a row's values for the department's multiple-choice fields.
func (f *questionFile) fields(row sheet.Row) (out []desk.FieldValue) {
	combined := sheet.FieldValues(row.Cell("fields"))
	scale := f.department.ReadScaleField()

	for _, field := range f.department.AllFields() {
		cell := cmp.Or(row.Cell(customColumn+field.Name), combined[field.Name])
		option := textutil.MatchOption(field.Choices, cell)
		if scale != nil && field.Name == scale.Name && cell == "" {
			cell = strings.TrimLeft(digits.FindString(row.Cell("read")), "0") // 0 means unrated
			if i := slices.IndexFunc(field.Choices, func(c string) bool { return digits.FindString(c) == cell }); i >= 0 {
				option = field.Choices[i]
			}
			if len(cell) == 1 { // the option may have been renamed
				option = cmp.Or(field.ReadOption(cell[0]-'0'), option)
			}
		}

		switch {
		case cell == "":
		case option == "":
			f.noteOnce(row, "«%.60s» is not an option of %s, and is left empty", cell, field.Title())
		default:
			out = append(out, desk.FieldValue{Name: field.Name, Value: option})
		}
	}
	return out
}

// isConsultation reads the consultation column or, if that has no yes or no, the topic and the channel.
func (f *questionFile) isConsultation(row sheet.Row) bool {
	if yes, ok := sheet.Bool(row.Cell("consultation")); ok {
		return yes
	}

	for _, field := range []string{"topic", "channel"} {
		described := textutil.Fold(desk.CutBytes(row.Cell(field), 200))
		if consultation.MatchString(described) && !noConsultation.MatchString(described) {
			f.noteOnce(row, "«%.60s» counts as a consultation; if that is wrong, add a column Consultation with yes or no", row.Cell(field))
			return true
		}
	}
	return false
}

var (
	digits         = regexp.MustCompile(`\d+`)
	consultation   = regexp.MustCompile(`consultation|appointment`)
	noConsultation = regexp.MustCompile(`\b(?:no[nt]?|without|w/o)\W+(?:\w+ )?(?:` + consultation.String() + `)`)
)
