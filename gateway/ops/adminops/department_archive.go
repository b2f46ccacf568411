// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"context"
	"errors"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// departmentInUse explains why a department cannot be archived or deleted.
var departmentInUse = map[string]string{
	desk.DepartmentIsDefault:   "This is the default department. Make another one the default first.",
	desk.DepartmentIsLast:      "Its library has no other department to receive new questions. Add one first.",
	desk.DepartmentHasOpenWork: "The department has active or missed chats, or tickets that aren't closed. Finish them first.",
	desk.DepartmentHasHistory:  "The department has chats, tickets or recorded questions. Archive it instead.",
	desk.DepartmentHasStaff:    "The department still has staff. Remove them from it first, including disabled accounts.",
	desk.DepartmentHelpsOthers: "The department answers for another one, or is its fallback. Change that department first.",
	desk.DepartmentInLibrary:   "The department belongs to a library or to the group of partners. Remove it there first.",
	desk.DepartmentHasMailbox:  "A mail account serves this department. Change that account first.",
	desk.DepartmentHasWebhook:  "A webhook is limited to this department. Remove that webhook first.",
	desk.DepartmentHasSMS:      "An SMS number belongs to this department. Move or remove that number first.",
	desk.DepartmentHasAPIKey:   "An API key is limited to this department. Revoke that key first.",
}

// ArchiveDepartment archives a department and returns a confirmation for the user.
func (m Manager) ArchiveDepartment(ctx context.Context, name string) (string, error) {
	d, err := m.Department(ctx, name)
	if err != nil {
		return "", err
	}
	if err := m.commitLifecycle(ctx, &desk.ArchiveDepartment{ID: d.ID, Archived: true}); err != nil {
		return "", err
	}

	return desk.Read(ctx, m.Store, m.Actor, func(r desk.Reader) (string, error) {
		successor, err := r.Department(r.IntakeDepartment(d.ID))
		if err != nil {
			return "", err
		}

		intake := "New questions go to " + successor.Name + ". "
		if !r.AcceptsQuestions(d.ID) {
			intake = "Email and texts still become tickets until you remove its mail account and SMS number. "
		}
		return strings.TrimSpace(d.Name + " is archived. " + intake + wording.DepartureImpact(r.DepartmentDeparture(d))), nil
	})
}

// UnarchiveDepartment makes a department active again and returns a confirmation for the user.
func (m Manager) UnarchiveDepartment(ctx context.Context, name string) (string, error) {
	d, err := m.Department(ctx, name)
	if err != nil {
		return "", err
	}
	return d.Name + " is active.", m.commitLifecycle(ctx, &desk.ArchiveDepartment{ID: d.ID})
}

// DeleteDepartment deletes an unused department and returns a confirmation for the user.
func (m Manager) DeleteDepartment(ctx context.Context, name string) (string, error) {
	d, err := m.Department(ctx, name)
	if err != nil {
		return "", err
	}
	return d.Name + " was deleted.", m.commitLifecycle(ctx, &desk.DeleteDepartment{ID: d.ID})
}

func (m Manager) commitLifecycle(ctx context.Context, c desk.Command) error {
	err := m.commit(ctx, c, nil)
	if e, ok := errors.AsType[*desk.Error](err); ok && departmentInUse[e.Field] != "" {
		return &ValidationError{e.Code, "id", departmentInUse[e.Field]}
	}
	return err
}
