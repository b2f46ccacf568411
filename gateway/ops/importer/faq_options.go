// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/faqfile"
)

// faqOptions reads what the desk contributes to the mapping of an FAQ file.
func (d *Importer) faqOptions(ctx context.Context, f *File, table bool) (faqfile.Options, error) {
	o := faqfile.Options{Overrides: columnOverrides(&f.Import), Table: table, Review: f.Review}
	err := d.view(ctx, func(r desk.Reader) error {
		for _, s := range r.StaffList() {
			if !s.Disabled && s.Role >= desk.RoleTrainee {
				o.Staff = append(o.Staff, s)
			}
		}
		return nil
	})
	return o, err
}
