// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"cmp"
	"context"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/replica"
)

// RotaArgs are the arguments of "rota get".
type RotaArgs struct{ Department string } // empty for the default department

// RotaResult is a department's rota, with the staff and the holidays that an import needs.
type RotaResult struct {
	Department desk.Department
	Rota       desk.Rota
	Staff      []*desk.Staff
	Special    []rota.SpecialHours
	KeepEnded  bool // see rotafile.ImportOptions
}

// getRota returns the rota of a department.
func (s *Server) getRota(ctx context.Context, a RotaArgs) (out RotaResult, err error) {
	if a.Department == "" {
		ids, err := s.defaultDepartment(ctx)
		if len(ids) == 0 {
			return out, cmp.Or(err, errors.New("the desk has no default department; name one with --department"))
		}
		a.Department = ids[0]
	}

	d, err := s.manager().Department(ctx, a.Department)
	if err != nil {
		return out, err
	}

	err = s.Store.View(ctx, replica.Admin(), func(r desk.Reader) error {
		all, err := r.Rota(d.ID)
		if err != nil {
			return err
		}
		out = RotaResult{Department: *d, Rota: *all, Staff: r.StaffList(), Special: rota.SpecialHoursOf(r, d.ID)}
		out.KeepEnded = r.CanArchiveShifts()
		return nil
	})

	return out, err
}

// RotaSetArgs are the arguments of "rota set" and "rota try".
type RotaSetArgs struct {
	Command []byte // an encoded desk.SetRota; as JSON, a large rota would exceed the request limit
}

// setRota replaces the rota of a department, and updates its calendar.
func (s *Server) setRota(ctx context.Context, a RotaSetArgs) (any, error) {
	x, err := rotaCommand(a)
	if err != nil {
		return nil, err
	}
	return nil, s.manager().SetRota(ctx, &desk.Rota{Department: x.Department, Version: x.Version}, x.Shifts)
}

// tryRota previews a rota without changing anything.
func (s *Server) tryRota(r desk.Reader, a RotaSetArgs) (out rota.DutyPreview, err error) {
	x, err := rotaCommand(a)
	if err != nil {
		return out, err
	}

	d, err := r.Department(x.Department)
	if err != nil {
		return out, err
	}
	if err := r.DryRun(x, desk.TimeOf(s.Store.Now())); err != nil {
		return out, err
	}
	return rota.Preview(r, *d, x.Shifts, s.Store.Now())
}

func rotaCommand(a RotaSetArgs) (*desk.SetRota, error) {
	c, err := desk.DecodeCommand(a.Command)
	x, ok := c.(*desk.SetRota)
	if err != nil || !ok {
		return nil, &ctl.Error{
			Code: "invalid",
			Text: "the node can't parse the rota; use the same refdesk version as the node",
		}
	}
	return x, nil
}
