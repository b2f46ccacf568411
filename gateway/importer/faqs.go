// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/faqfile"
	"refdesk/cluster/desk/sheet"
	"refdesk/gateway/wording"
)

// readFAQs compares the FAQs of a file with those that the desk has by their short names.
func readFAQs(ctx context.Context, d *Desk, f *File) (*Plan, error) {
	named := slices.Contains([]string{".csv", ".tsv", ".xlsx", ".xls", ".ods"}, strings.ToLower(filepath.Ext(f.Name)))
	t, err := faqfile.Read(f.Body, columns(&f.Import), f.Table || named)
	p := &Plan{Report: t.Report}
	if err != nil {
		return p, &FileError{err}
	}
	return p, d.view(ctx, func(r desk.Reader) error {
		libraries := readFAQLibraries(r)
		for _, q := range t.FAQs {
			if err := libraries.place(r, &q); err != nil {
				p.Skip(0, "%s", err)
				continue
			}
			var pictures []picture
			q.Answer, pictures = takePictures(q.Answer)
			old, err := r.FAQ(q.Slug)
			isNew := desk.IsNotFound(err)
			switch {
			case err != nil && !isNew:
				return err
			case !isNew && faqfile.Same(*old, q):
				p.Same++
			default:
				err := p.add(r, change{q.Question, isNew, &desk.ImportFAQ{Import: f.ID, FAQ: q}, &desk.SetFAQ{FAQ: q, New: isNew}, pictures},
					Row{ID: q.Slug, Cells: []string{q.Question, wording.FirstWords(q.Answer, shownText), string(q.State)}})
				if err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// faqLibraries gives the FAQs of a file to the libraries that share a desk.
type faqLibraries struct {
	ids map[string]string // by id and by name, as sheet.Key writes them; nil on a desk without libraries
	own string            // where FAQs go that name no library: "" = they are shared, if whoever imports them may write those
}

func readFAQLibraries(r desk.Reader) (l faqLibraries) {
	all := r.Libraries()
	if len(all) == 0 {
		return l
	}
	l.ids = map[string]string{"all": "", "": ""}
	shared := r.WritesFAQs("")
	for _, x := range all {
		l.ids[sheet.Key(x.ID)], l.ids[sheet.Key(x.Name)] = x.ID, x.ID
		if r.WritesFAQs(x.ID) && !shared && l.own == "" {
			l.own = x.ID
		}
	}
	return l
}

// place decides whose an FAQ is. One that exists stays its library's if the file names none. If the question has an FAQ for other patrons already,
// that one stays too, and the library gets its own.
func (l *faqLibraries) place(r desk.Reader, q *desk.FAQ) error {
	if l.ids == nil {
		q.Library = ""
		return nil
	}
	library, known := l.ids[sheet.Key(q.Library)]
	if !known {
		return fmt.Errorf("«%.80s» is for the library «%.80s», which the desk doesn't have", q.Question, q.Library)
	}
	q.Library = library
	owner, exists := r.FAQLibrary(q.Slug)
	if library == "" {
		q.Library = l.own
		if exists && r.WritesFAQs(owner) {
			q.Library = owner
		}
	}
	if exists && owner != q.Library && q.Library != "" {
		q.Slug = faqfile.SlugFor(q.Library, q.Slug)
	}
	return nil
}
