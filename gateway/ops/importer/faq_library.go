// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
)

// faqLibraries assigns imported FAQs to the libraries of a shared desk.
type faqLibraries struct {
	ids       map[string]string // library ID by sheet.Key of its ID or name; nil if there are no libraries
	defaultID string            // library for FAQs that name none; "" (shared) if the actor may write shared FAQs
}

func readFAQLibraries(r desk.Reader) (l faqLibraries) {
	all := r.Libraries()
	if len(all) == 0 {
		return l
	}

	l.ids = map[string]string{"all": "", "": ""}
	shared := r.CanWriteFAQs("")
	for _, x := range all {
		l.ids[sheet.Key(x.ID)] = x.ID
		l.ids[sheet.Key(x.Name)] = x.ID
		if r.CanWriteFAQs(x.ID) && !shared && l.defaultID == "" {
			l.defaultID = x.ID
		}
	}

	return l
}

// assign replaces the library that a row names, if any, with the ID of the one that a new FAQ gets.
func (l *faqLibraries) assign(row *faqRow) error {
	library, known := l.ids[sheet.Key(row.Library)]
	if !known && l.ids != nil {
		return fmt.Errorf("«%.80s» is for the library «%.80s», which the desk doesn't have", row.Question, row.Library)
	}

	row.namesLibrary = library != ""
	row.Library = cmp.Or(library, l.defaultID)
	return nil
}
