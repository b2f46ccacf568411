// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"io"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/rotafile"
)

// planRota plans replacing the shifts of a department from the file's first date on. If the file has no
// future shifts, applying the plan changes nothing.
func planRota(ctx context.Context, d *Importer, f *File) (*Plan, error) {
	p := &Plan{}
	if len(f.Departments) == 0 {
		return p, &desk.Error{Code: desk.NotFound, Field: desk.FieldDepartment}
	}

	data, err := io.ReadAll(io.LimitReader(f.Body, rotafile.MaxFile+1))
	if err != nil {
		return p, fmt.Errorf("read the rota: %w", err)
	}

	return p, d.view(ctx, func(r desk.Reader) error {
		department, err := r.Department(f.Departments[0].Value)
		if err != nil {
			return err
		}
		stored, err := r.Rota(department.ID)
		if err != nil {
			return err
		}

		p.Rota, err = rotafile.Import(data, *department, r.StaffList(), f.At.Std(), rotafile.ImportOptions{
			Order:     dateOrder(&f.Import),
			Overrides: columnOverrides(&f.Import),
			Review:    f.Review,
			Current:   stored.Shifts,
			Special:   rota.SpecialHoursOf(r, department.ID),
		})
		p.Report = p.Rota.Report
		if err != nil {
			return &FileError{err}
		}

		p.describe = func(p *Plan) string { return department.Name + ": " + p.Rota.Summary("new") }
		if len(p.Rota.Shifts) > 0 {
			p.apply = func(ctx context.Context) error { return d.SetRota(ctx, stored, p.Rota.Rota()) }
			p.PreviewRota = func(ctx context.Context) (*RotaPreview, error) {
				return desk.Read(ctx, d.Store, d.Actor, func(r desk.Reader) (*RotaPreview, error) {
					return previewRota(r, department, stored.Version, p.Rota, f.At)
				})
			}
		}
		return nil
	})
}

// RotaPreview is the effect that importing a rota would have.
type RotaPreview struct {
	Removed, Added, Kept []string // see rota.Summary
	Duty                 rota.DutyPreview
}

func previewRota(r desk.Reader, d *desk.Department, version uint64, in rotafile.Imported, now desk.Time) (_ *RotaPreview, err error) {
	if err := r.DryRun(&desk.SetRota{Department: d.ID, Version: version, Shifts: in.Rota()}, now); err != nil {
		return nil, err
	}

	out := &RotaPreview{}
	out.Added, out.Removed = in.Changes()
	for i := range in.Kept {
		out.Kept = append(out.Kept, rota.Summary(&in.Kept[i]))
	}
	out.Duty, err = rota.Preview(r, *d, in.Rota(), now.Std())
	return out, err
}
