// SPDX-License-Identifier: Apache-2.0

package desk

// DepartmentView is a department as patrons see it.
type DepartmentView struct {
	ID       string
	Name     string
	State    DepartmentState
	NextOpen Time // 0 if open or unknown
	Waiting  int
	Default  bool
	Notice   string // Outage and Message, on separate lines

	PatronName string // see Department.PatronName
	Unattended bool   // State is away, and no one on duty could claim a chat

	// SpareCapacity is set if the department is open, no chat is waiting, and one of its own staff
	// is available and below their chat limit.
	SpareCapacity bool
	Archived      bool

	// TicketsOnly departments have no chat. Their State is StateClosed; see ShownState.
	TicketsOnly bool

	Outage  string // Department.OutageNotice
	Message string // Department.Greeting or OfflineMessage, whichever applies in this state
}

// DepartmentNames lists all departments, sorted by id, without their State, NextOpen and Waiting.
func (r Reader) DepartmentNames() []DepartmentView {
	all := scan[Department](r.src, Range{})
	out := make([]DepartmentView, len(all))
	for i, d := range all {
		out[i] = DepartmentView{ID: d.ID, Name: d.Name, Default: d.Default, Archived: d.Archived, TicketsOnly: d.TicketsOnly}
	}
	return out
}

// Departments lists all departments as patrons see them at now, sorted by id.
func (r Reader) Departments(now Time) []DepartmentView {
	all := scan[Department](r.src, Range{})
	clocks := loadTimeouts(r.src)
	out := make([]DepartmentView, len(all))
	for i, d := range all {
		out[i] = r.departmentView(d, clocks, now)
	}
	return out
}

// DepartmentView returns a department as patrons see it at now.
func (r Reader) DepartmentView(d *Department, now Time) DepartmentView {
	return r.departmentView(d, loadTimeouts(r.src), now)
}

func (r Reader) departmentView(d *Department, clocks *timeoutTable, now Time) DepartmentView {
	v := DepartmentView{ID: d.ID, Name: d.Name, PatronName: d.PatronName(), Default: d.Default, Archived: d.Archived}
	staff := departmentStaffAt(r.src, d, clocks, now)
	v.State = staff.state()
	v.Waiting = len(r.queue(Waiting, d.ID))
	v.Outage = d.OutageNotice
	v.Message = d.Greeting
	v.Notice = d.withOutageNotice(v.Message)
	v.SpareCapacity = staff.open && len(staff.free) > 0 && v.Waiting == 0
	v.TicketsOnly = d.TicketsOnly
	if d.TicketsOnly {
		return v
	}

	if v.State == StateAway && len(staff.onShift) == 0 {
		s := &state{tx: &dryRunTx{ReadTx: r.src}, now: now, timeouts: clocks}
		v.Unattended = !s.staffed(&Chat{Department: d.ID}, d)
	}
	if v.State == StateClosed || v.Unattended {
		v.Message = d.OfflineMessage
		v.Notice = d.withOutageNotice(v.Message)
	}

	if v.State == StateClosed && !staff.open && !d.Archived {
		if calendar := load[Calendar](r.src, departmentKey(d.ID)); calendar != nil {
			v.NextOpen = calendar.NextOpen(now)
		}
		for _, other := range partnersOf(r.src, d) {
			theirs := load[Calendar](r.src, departmentKey(other.ID))
			if theirs != nil && !theirs.OpenAt(now) { // a partner that is open now must be unstaffed
				v.NextOpen = earliestAfter(v.NextOpen, theirs.NextOpen(now), now)
			}
		}
	}

	return v
}

func (r Reader) queue(state ChatState, department string) []*Chat {
	return scan[Chat](r.src, chatsIn(state, department))
}

// Department returns a department by its id.
func (r Reader) Department(id string) (*Department, error) {
	if id == PracticeDepartment {
		return practiceDepartment(r.src, *r.who), nil
	}
	return readOne[Department](r, departmentKey(id), FieldDepartment)
}
