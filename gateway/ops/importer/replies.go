// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/format/savedreplyfile"
	"refdesk/gateway/wording"
)

// planReplies plans an import of saved replies, matching the owner's existing replies by name.
func planReplies(ctx context.Context, d *Desk, f *File) (*Plan, error) {
	t, err := savedreplyfile.Read(f.Body, columnOverrides(&f.Import))
	p := &Plan{Report: t.Report}
	if err != nil {
		return p, &FileError{err}
	}

	return p, d.view(ctx, func(r desk.Reader) error {
		all, err := r.Canned(f.Owner)
		texts := map[string]string{}
		for _, canned := range all {
			if canned.Owner == f.Owner {
				texts[canned.Name] = safelink.Unwrap(canned.Text) // as it is exported
			}
		}

		for _, canned := range t.Replies {
			canned.Owner = f.Owner
			if texts[canned.Name] == canned.Text {
				p.Same++
				continue
			}

			c := change{
				name:    canned.Name,
				isNew:   texts[canned.Name] == "",
				command: &desk.ImportCanned{Import: f.ID, Canned: canned},
			}
			cells := []string{canned.Name, wording.FirstWords(canned.Text, previewTextLen)}
			if err := p.add(r, c, Row{ID: canned.Name, Cells: cells}); err != nil {
				return err
			}
		}

		if err == nil && len(texts)+p.New > desk.MaxCanned {
			err = &FileError{fmt.Errorf("%d of its replies are new, and there are %d already; the limit is %d",
				p.New, len(texts), desk.MaxCanned)}
		}
		return err
	})
}
