// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/ops/directory"
	"refdesk/gateway/wording"
)

// replicateTimeout limits the time for replicating a new directory to a quorum.
const replicateTimeout = 9 * time.Minute

// smallDirectory is the number of people up to which a directory may shrink without a question.
const smallDirectory = 100

// planPatrons plans replacing the patron directory with a file.
func planPatrons(ctx context.Context, d *Importer, f *File) (*Plan, error) {
	t, err := directory.Read(f.Body, columnOverrides(&f.Import))
	p := &Plan{Report: t.Report}
	if err != nil {
		return p, &FileError{err}
	}

	file := directory.Encode(t.People)
	library, old, err := d.patronsToReplace(ctx, f, &p.Report)
	if err != nil {
		return p, err
	}

	same, gone := directory.Compare(old, string(file), func(x desk.Patron, known bool) {
		if known {
			p.Changed++
		} else {
			p.New++
		}
		if len(p.Rows) < previewRows {
			p.Rows = append(p.Rows, Row{Cells: []string{x.FullName(), x.Email, x.Phone, x.ID, x.Group}, Changed: known})
		}
	})

	if before := same + p.Changed + gone; before > smallDirectory && 2*len(t.People) < before {
		p.Ask(columnOverrides(&f.Import), sheet.OpenQuestion{
			ID:      "shrink",
			Cause:   fmt.Sprintf("the directory would shrink from %d people to %d, so the file may be incomplete", before, len(t.People)),
			Options: []sheet.Option{{ID: "replace", Label: "Replace the directory anyway"}},
		})
	}

	p.Same = same
	p.describe = func(p *Plan) string {
		s := fmt.Sprintf("%s, %s skipped. %d new, %d changed, %d unchanged, %d removed.",
			wording.CountPlain(len(t.People), "person"), wording.CountPlain(p.Skipped, "row"), p.New,
			p.Changed, p.Same, gone)
		if p.Applied {
			s = "The patron directory has " + s
		}
		return s
	}

	p.apply = func(ctx context.Context) error {
		if d.Patrons == nil {
			return errors.New("the patron directory is not available on this node")
		}

		ctx, cancel := context.WithTimeout(ctx, replicateTimeout)
		defer cancel()
		return d.Patrons.Replace(ctx, d.Actor, library, file)
	}
	return p, nil
}

// patronsToReplace returns the library whose directory the file replaces, and that directory. It asks
// for the library if the file names none and no library could search a desk-wide directory.
func (d *Importer) patronsToReplace(ctx context.Context, f *File, report *sheet.Report) (library, old string, err error) {
	if d.Patrons == nil {
		return "", "", nil
	}

	owners, err := desk.Get(ctx, d.Store, d.Actor, desk.Reader.PatronListOwners)
	if err != nil {
		return "", "", err
	}

	library = f.Library
	if library == "" && len(owners) > 0 {
		doubt := sheet.OpenQuestion{
			ID:    "library",
			Cause: "no library could see these patrons unless you choose theirs",
		}
		for _, l := range owners {
			doubt.Options = append(doubt.Options, sheet.Option{ID: l.ID, Label: l.Name})
		}

		overrides := columnOverrides(&f.Import)
		library = report.Ask(overrides, doubt)
		if _, answered := doubt.Find(overrides[sheet.AnswerKey(doubt.ID)]); !answered {
			return "", "", nil // a comparison with an arbitrary library's directory would mislead
		}
	}

	old, err = d.Patrons.File(ctx, d.Actor, library)
	return library, old, err
}
