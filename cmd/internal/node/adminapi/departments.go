// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/ops/adminops"
)

// DepartmentResult is a row of "department list".
type DepartmentResult struct {
	desk.Department
	State   string // "online", "away", "closed", "tickets"
	Waiting uint64
	Reason  desk.ClosedReason `json:",omitempty"`
}

// FieldArgs are the arguments of the command that changes a custom field.
type FieldArgs = adminops.FieldChange

// TagRenameArgs are the arguments of the command that renames or merges a tag.
type TagRenameArgs = adminops.TagRename

// SetOutageEnd is adminops.SetOutageEnd, for the CLI to prepare the arguments of "department set".
func SetOutageEnd(d *desk.Department, input string) error { return adminops.SetOutageEnd(d, input) }

func (s *Server) setDepartment(ctx context.Context, d desk.Department) (*desk.Department, error) {
	return s.manager().SetDepartment(ctx, d, nil)
}

// listDepartments reads all departments.
func (s *Server) listDepartments(r desk.Reader, _ struct{}) ([]DepartmentResult, error) {
	out := []DepartmentResult{}
	now := desk.TimeOf(s.Store.Now())
	for _, v := range r.Departments(now) {
		d, err := r.Department(v.ID)
		if err != nil {
			return nil, err
		}
		out = append(out, DepartmentResult{
			Department: *d,
			State:      string(v.ShownState()),
			Waiting:    uint64(v.Waiting),
			Reason:     r.ClosedReason(d, now),
		})
	}

	return out, nil
}

// defaultDepartment returns the default department's ID as a one-element list, or nil.
func (s *Server) defaultDepartment(ctx context.Context) (ids []string, err error) {
	all, err := desk.Get(ctx, s.Store, replica.Admin(), desk.Reader.DepartmentNames)
	for _, d := range all {
		if d.Default {
			return []string{d.ID}, nil
		}
	}
	return nil, err
}
