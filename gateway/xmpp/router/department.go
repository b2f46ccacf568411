// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// departmentsEvery is the shortest time between two readings of the departments' figures.
const departmentsEvery = time.Second

// department is a department as a contact, whose status is, for example, "3 waiting, 2 on".
type department struct{ id, name, show, status string }

func newDepartment(d desk.DepartmentView, available int) department {
	out := department{id: d.ID, name: d.Name, status: fmt.Sprintf("%d waiting, %d on", d.Waiting, available)}
	switch d.State {
	case desk.StateAway:
		out.show = "away"
	case desk.StateClosed:
		out.show, out.status = "xa", "closed"
		if d.Waiting > 0 {
			out.status = fmt.Sprintf("closed, %d waiting", d.Waiting)
		}
	}
	return out
}

func (d department) presence(address, to string, caps *element.Element) *element.Element {
	return xmpp.Available(address+"/desk", to, d.show, d.status).Add(caps)
}

// departmentsByID returns the departments as last read. They are read again after events that change what they show.
func (r *Router) departmentsByID() map[string]department {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.departments
}

// allDepartments returns the same, sorted by id.
func (r *Router) allDepartments() []department {
	return slices.SortedFunc(maps.Values(r.departmentsByID()), func(a, b department) int { return cmp.Compare(a.id, b.id) })
}

// changesDepartment reports whether an event may change what a department's contact shows.
func changesDepartment(k desk.EventKind) bool {
	switch k {
	case desk.ChatOpened, desk.ChatClaimed, desk.ChatReleased, desk.ChatTransferred, desk.ChatMissed, desk.ChatClosed, desk.ChatRang,
		desk.SessionClosed, desk.ShowChanged, desk.DutyChanged, desk.StaffChanged, desk.StaffDisabled, desk.DepartmentChanged, desk.LibraryChanged:
		return true
	}
	return false
}

// readDepartments reads the departments, and shows new and changed ones to all clients of this node.
func (r *Router) readDepartments(ctx context.Context) {
	after := map[string]department{}
	err := r.store.View(ctx, r.node, func(rd desk.Reader) error {
		now := r.now()
		for _, x := range rd.Departments(now) {
			available, _, err := rd.AvailableStaff(x.ID, now)
			if err != nil {
				return err
			}
			after[x.ID] = newDepartment(x, len(available))
		}
		return nil
	})
	if err != nil {
		if ctx.Err() == nil {
			r.log.Warn("read the departments' figures", "err", err)
		}
		return
	}
	r.mu.Lock()
	before := r.departments
	r.departments = after
	r.mu.Unlock()
	if maps.Equal(before, after) {
		return
	}
	for _, m := range r.allMembers() {
		m.post(func(work context.Context) { m.updateDepartments(work, before, after) })
	}
}
