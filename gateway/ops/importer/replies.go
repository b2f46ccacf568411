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
func planReplies(ctx context.Context, d *Importer, f *File) (*Plan, error) {
	t, err := savedreplyfile.Read(f.Body, columnOverrides(&f.Import))
	p := &Plan{Report: t.Report}
	if err != nil {
		return p, &FileError{err}
	}

	return p, d.view(ctx, func(r desk.Reader) error {
		all, err := r.SavedReplies(f.Owner)
		texts := map[string]string{}
		for _, savedReply := range all {
			if savedReply.Owner == f.Owner {
				texts[savedReply.Name] = safelink.Unwrap(savedReply.Text) // as it is exported
			}
		}

		for _, savedReply := range t.Replies {
			savedReply.Owner = f.Owner
			if texts[savedReply.Name] == savedReply.Text {
				p.Same++
				continue
			}

			c := change{
				name:    savedReply.Name,
				isNew:   texts[savedReply.Name] == "",
				command: &desk.ImportSavedReply{Import: f.ID, SavedReply: savedReply},
			}
			cells := []string{savedReply.Name, wording.FirstWords(savedReply.Text, previewTextLen)}
			if err := p.add(r, c, Row{ID: savedReply.Name, Cells: cells}); err != nil {
				return err
			}
		}

		if err == nil && len(texts)+p.New > desk.MaxSavedReplies {
			err = &FileError{fmt.Errorf("%d of its replies are new, and there are %d already; the limit is %d",
				p.New, len(texts), desk.MaxSavedReplies)}
		}
		return err
	})
}
