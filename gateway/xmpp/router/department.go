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
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// departmentsInterval is the minimum time between reloads of the departments' status.
const departmentsInterval = time.Second

// department is a department's roster entry, with a status such as "3 waiting, 2 online".
type department struct{ id, name, show, status string }

func newDepartment(d desk.DepartmentView, available int) department {
	out := department{id: d.ID, name: d.Name, status: fmt.Sprintf("%d waiting, %d online", d.Waiting, available)}
	switch d.ShownState() {
	case desk.StateTickets:
		out.show = "xa"
		out.status = "tickets only"
	case desk.StateAway:
		out.show = "away"
	case desk.StateClosed:
		out.show = "xa"
		out.status = "closed"
		if d.Waiting > 0 {
			out.status = fmt.Sprintf("closed, %d waiting", d.Waiting)
		}
	}

	return out
}

func (d department) presence(address, to string, caps *element.Element) *element.Element {
	return xmpp.Available(address+"/desk", to, d.show, d.status).Add(caps)
}

// departmentsByID returns the cached departments. Relevant events trigger a reload.
func (r *Router) departmentsByID() map[string]department {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.departments
}

// allDepartments returns the cached departments, sorted by ID.
func (r *Router) allDepartments() []department {
	return slices.SortedFunc(maps.Values(r.departmentsByID()), func(a, b department) int { return cmp.Compare(a.id, b.id) })
}

// changesDepartment reports whether an event may change a department's name or presence.
func changesDepartment(k desk.EventKind) bool {
	switch k {
	case desk.ChatOpened, desk.ChatClaimed, desk.ChatReleased, desk.ChatTransferred,
		desk.ChatMissed, desk.ChatClosed, desk.ChatRang,
		desk.SessionClosed, desk.ShowChanged, desk.DutyChanged,
		desk.StaffChanged, desk.StaffDisabled, desk.DepartmentChanged, desk.LibraryChanged:
		return true
	}
	return false
}

// reloadDepartments refreshes the cache and pushes changes to this node's clients.
func (r *Router) reloadDepartments(ctx context.Context) {
	after := map[string]department{}
	err := r.store.View(ctx, r.node, func(rd desk.Reader) error {
		now := r.now()
		for _, x := range rd.Departments(now) {
			if x.Archived {
				continue
			}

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
			r.log.Warn("read department queue counts", "err", err)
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
