// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"cmp"
	"context"
	"errors"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/replica"
)

// RotaArgs are the arguments of "rota get".
type RotaArgs struct{ Department string } // empty for the default department

// RotaResult is a department and its rota.
type RotaResult struct {
	Department desk.Department
	Rota       desk.Rota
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

	stored, err := desk.Read(ctx, s.Store, replica.Admin(), func(r desk.Reader) (*desk.Rota, error) { return r.Rota(d.ID) })
	if err != nil {
		return out, err
	}
	return RotaResult{Department: *d, Rota: *stored}, nil
}

// RotaSetArgs are the arguments of "rota set".
type RotaSetArgs struct {
	Command []byte // an encoded desk.SetRota; as JSON, a large rota would exceed the request limit
}

// setRota replaces the rota of a department, and updates its calendar.
func (s *Server) setRota(ctx context.Context, a RotaSetArgs) (any, error) {
	c, err := desk.DecodeCommand(a.Command)
	x, ok := c.(*desk.SetRota)
	if err != nil || !ok {
		return nil, &ctl.Error{Code: "invalid", Text: "the node can't parse the rota; use the same refdesk version as the node"}
	}
	return nil, s.manager().SetRota(ctx, &desk.Rota{Department: x.Department, Version: x.Version}, x.Shifts)
}
