// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/stafffile"
	"refdesk/gateway/wording"
)

// planStaff plans adding the new staff members in a file. Existing accounts are not changed.
func planStaff(ctx context.Context, d *Importer, f *File) (*Plan, error) {
	p := &Plan{describe: func(p *Plan) string {
		return fmt.Sprintf("%s new, %d existing.", wording.CountPlain(p.New, "person"), p.Same)
	}}
	p.accessLabel = "New accounts"
	p.access = map[string]int{}

	return p, d.view(ctx, func(r desk.Reader) error {
		t, err := stafffile.Read(f.Body, stafffile.Options{
			Overrides:   columnOverrides(&f.Import),
			Review:      f.Review,
			Departments: r.DepartmentNames(),
			Staff:       r.StaffList(),
		})
		p.Report = t.Report
		p.Same = t.Known
		if err != nil {
			return &FileError{err}
		}

		for _, s := range t.People {
			c := change{
				name:    s.Name,
				isNew:   true,
				access:  s.Role.String(),
				command: &desk.ImportStaff{Import: f.ID, Staff: s},
			}
			cells := []string{s.Account, s.Name, s.Email, s.Role.String(), strings.Join(s.Departments, ", ")}
			if err := p.add(r, c, Row{ID: s.Account, Cells: cells}); err != nil {
				return err
			}
		}
		return nil
	})
}
