// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
)

// overview has what the boards of a node show. It is read once for all of them, with the rights of the node, and each board is
// made from it with the rights of its person.
//
// The desk's events say which chats and people have changed (changeTracker). These are read when the next board is asked for: changes in
// the meantime are read together, and nothing is read while no board is open.
type overview struct {
	view    func(context.Context, func(desk.Reader) error) error // as the node
	now     func() desk.Time
	tracker *changeTracker

	mu sync.Mutex
	contents
}

// contents is what an overview has read.
type contents struct {
	queue       []*entry // waiting and claimed chats, byNeed
	toTag       map[string][]*entry
	chats       map[uint64]*entry // those of both lists
	missed      missed
	tickets     unreadTickets
	urgent      map[string]int // number of urgent chats, by the accounts that are told about them
	people      map[string]*person
	staff       []*person // sorted by account
	departments map[string]*desk.Department
	statuses    []*departmentStatus // sorted by id
	figures     []*department
	dutyReadAt  desk.Time // when everybody's duty state was last read
}

// person is a member of staff with their duty state.
type person struct {
	*desk.Staff
	standing desk.StaffStatus
	row      *colleague
}

// subject returns the person with their rights.
func (p *person) subject() desk.Subject {
	return desk.Subject{Actor: desk.StaffActor(p.Account, ""), Role: p.Role, Departments: p.Departments}
}

// departmentStatus is a department with its hours, and how many of its staff are connected.
type departmentStatus struct {
	*desk.Department
	hours                *desk.Calendar
	connected, available int
	partners             []*departmentStatus // those of other libraries that keep it open
}

func (x *departmentStatus) state(now desk.Time) desk.DepartmentState {
	state := desk.StateOf(x.hours.OpenAt(now), x.connected, x.available)
	for _, p := range x.partners {
		state = desk.BestState(state, p.state(now))
	}
	return state
}

// dutyFresh is how long duty states stay right if no event says otherwise: departments also open and close just because time
// passes.
const dutyFresh = time.Minute

// overviewReader reads an overview.
type overviewReader struct {
	o   *overview
	r   desk.Reader
	now desk.Time
}

// board returns somebody's board. It reflects all events so far.
func (o *overview) board(ctx context.Context, me self) (*board, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if err := o.refresh(ctx); err != nil {
		return nil, err
	}
	return o.boardOf(me, o.now())
}

// ring returns the text that rings for somebody about a waiting chat, or "" if the chat no longer rings for them. heard reports
// whether a client has confirmed the ring.
func (o *overview) ring(ctx context.Context, chat uint64, account string) (text string, heard bool, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if err := o.refresh(ctx); err != nil {
		return "", false, err
	}
	e, p := o.chats[chat], o.people[account]
	if e == nil || p == nil || e.chat.State != desk.Waiting || !slices.Contains(e.chat.Rung, account) {
		return "", false, nil
	}
	e = e.shownTo(p.subject())
	return console.Ring(e.chat, o.departments[e.chat.Department], e.first, o.now()), len(e.chat.Heard) > 0, nil
}

// refresh reads what has changed. The caller holds mu.
func (o *overview) refresh(ctx context.Context) error {
	c := o.tracker.take()
	now := o.now()
	c.standing = c.standing || now.Sub(o.dutyReadAt) >= dutyFresh
	if !c.all && !c.standing && len(c.chats) == 0 && len(c.tickets) == 0 && len(c.staff) == 0 {
		return nil
	}
	// Who asks reads for all, and may be gone before the end.
	err := o.view(context.WithoutCancel(ctx), func(r desk.Reader) error {
		v := overviewReader{o: o, r: r, now: now}
		if c.all {
			return v.everything()
		}
		c.standing = c.standing || o.anyUrgent(c.chats) // who is busy may have changed
		if err := v.changedChats(c.chats); err != nil {
			return err
		}
		c.standing = c.standing || o.anyUrgent(c.chats)
		v.changedTickets(c.tickets)
		return v.standings(c)
	})
	if err != nil {
		o.tracker.readAll()
	}
	return err
}

// everything reads the whole overview.
func (v overviewReader) everything() error {
	o := v.o
	o.contents = contents{
		toTag: map[string][]*entry{}, chats: map[uint64]*entry{}, tickets: unreadTickets{}, urgent: map[string]int{},
		people: map[string]*person{}, departments: map[string]*desk.Department{},
	}
	if err := v.countUrgent(); err != nil {
		return err
	}
	for _, x := range v.r.DepartmentNames() {
		d, err := v.r.Department(x.ID)
		if err != nil {
			return err
		}
		o.departments[d.ID] = d
		status := &departmentStatus{Department: d}
		for _, p := range v.r.Partners(d) {
			status.partners = append(status.partners, &departmentStatus{Department: p})
		}
		o.statuses = append(o.statuses, status)
	}
	for _, s := range v.r.StaffList() {
		p := &person{Staff: s}
		o.people[s.Account], o.staff = p, append(o.staff, p)
		if err := v.add(v.r.ChatsToTag(s.Account)); err != nil {
			return err
		}
	}
	for _, state := range []desk.ChatState{desk.Waiting, desk.Claimed, desk.Missed} {
		if err := v.add(v.r.Chats(desk.ChatFilter{State: state})); err != nil {
			return err
		}
	}
	for _, t := range v.r.UnreadTickets(maxUnread) {
		v.addUnread(t)
	}
	return v.standings(changes{standing: true})
}

// countUrgent counts the urgent chats that each contact is told about.
func (v overviewReader) countUrgent() error {
	for _, u := range v.r.UrgentChats() {
		chat, err := v.r.Chat(u.Chat)
		if err != nil {
			return err
		}
		for _, account := range v.r.ContactsFor(chat.Department) {
			v.o.urgent[account]++
		}
	}
	return nil
}

func (v overviewReader) add(found []*desk.Chat) (err error) {
	for _, chat := range found {
		err = errors.Join(err, v.put(chat))
	}
	return err
}

// anyUrgent reports whether one of some chats is urgent, and somebody has it.
func (o *overview) anyUrgent(numbers map[uint64]bool) bool {
	for n := range numbers {
		if e := o.chats[n]; e != nil && e.object.Urgent {
			return true
		}
	}
	return false
}

// changedChats reads changed chats again.
func (v overviewReader) changedChats(numbers map[uint64]bool) error {
	for n := range numbers {
		v.o.remove(n)
		chat, err := v.r.Chat(n)
		if err == nil {
			err = v.put(chat)
		}
		if desk.IgnoreHidden(err) != nil {
			return err
		}
	}
	return nil
}

// put adds a chat to the lists that it belongs to.
func (v overviewReader) put(chat *desk.Chat) error {
	o := v.o
	tag := chat.State == desk.Closed && chat.ToTag
	if chat.List() == desk.Missed {
		o.missed.add(chat, v.r.ObjectOf(chat, nil))
	}
	if chat.State != desk.Waiting && chat.State != desk.Claimed && !tag {
		return nil
	}
	e, err := readEntry(v.r, chat, o.departments[chat.Department])
	if err != nil {
		return err
	}
	o.chats[chat.Number] = e
	if tag {
		o.toTag[chat.Owner] = insert(o.toTag[chat.Owner], e, byNumber)
	} else {
		o.queue = insert(o.queue, e, byNeed)
	}
	return nil
}

// remove removes a chat from all lists.
func (o *overview) remove(n uint64) {
	o.missed.remove(n)
	e := o.chats[n]
	if e == nil {
		return
	}
	delete(o.chats, n)
	if e.chat.State == desk.Closed {
		o.toTag[e.chat.Owner] = without(o.toTag[e.chat.Owner], e, byNumber)
	} else {
		o.queue = without(o.queue, e, byNeed)
	}
}

func byNumber(a, b *entry) int { return cmp.Compare(a.chat.Number, b.chat.Number) }

// byNeed is the order of the lists: first those who may be in danger and wait for an answer, then those who have waited longest, in the
// queue or, once claimed, for an answer.
func byNeed(a, b *entry) int {
	need := func(e *entry) (rank int, waits desk.Time) {
		if e.asked.Danger && e.asked.Waits != 0 {
			rank--
		}
		if e.chat.State == desk.Claimed {
			waits = e.asked.Waits
		}
		return rank, waits
	}
	rankA, waitsA := need(a)
	rankB, waitsB := need(b)
	return cmp.Or(rankA-rankB, desk.LongestWait(waitsA, waitsB), cmp.Compare(a.chat.Queued, b.chat.Queued), byNumber(a, b))
}

func insert(list []*entry, e *entry, order func(a, b *entry) int) []*entry {
	i, _ := slices.BinarySearchFunc(list, e, order)
	return slices.Insert(list, i, e)
}

func without(list []*entry, e *entry, order func(a, b *entry) int) []*entry {
	if i, found := slices.BinarySearchFunc(list, e, order); found {
		return slices.Delete(list, i, i+1)
	}
	return list
}

// standings reads the duty states that have changed, or all of them, and updates the departments.
func (v overviewReader) standings(c changes) error {
	o := v.o
	if c.standing {
		for _, x := range o.withPartners() {
			calendar, err := v.r.Calendar(x.ID)
			if err != nil {
				return err
			}
			x.hours = calendar
		}
		o.dutyReadAt = v.now
	}
	for _, p := range o.staff {
		if !c.standing && !c.staff[p.Account] {
			continue
		}
		var err error
		if p.standing, err = v.r.StaffStatus(p.Account, v.now); err != nil {
			return err
		}
		p.row = &colleague{Account: p.Account, Name: p.PublicName, Duty: string(p.standing.Duty)}
		if p.standing.Busy {
			p.row.Duty = "busy"
		}
	}
	if c.standing || len(c.staff) > 0 {
		o.countStaff()
	}
	o.sumUp(v.now)
	return nil
}

// withPartners lists the departments, and their partners as they count for them.
func (o *overview) withPartners() []*departmentStatus {
	all := slices.Clone(o.statuses)
	for _, x := range o.statuses {
		all = append(all, x.partners...)
	}
	return all
}

// countStaff counts the staff who are connected in each department.
func (o *overview) countStaff() {
	for _, x := range o.withPartners() {
		x.connected, x.available = 0, 0
		answering := x.AnsweringDepartments()
		among := func(ids []string) bool {
			return slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(answering, id) })
		}
		for _, p := range o.staff {
			if p.Disabled || p.Role < desk.RoleTrainee || p.standing.Reach == desk.Unavailable || !among(p.Departments) {
				continue
			}
			x.connected++
			if p.standing.Reach == desk.Available && among(p.standing.On) {
				x.available++
			}
		}
	}
}

// sumUp computes the figures of the departments.
func (o *overview) sumUp(now desk.Time) {
	waiting := map[string]int{}
	for _, e := range o.queue {
		if e.chat.State == desk.Waiting {
			waiting[e.chat.Department]++
		}
	}
	o.figures = make([]*department, len(o.statuses))
	for i, x := range o.statuses {
		o.figures[i] = &department{ID: x.ID, Name: x.Name, State: string(x.state(now)), Waiting: waiting[x.ID], On: x.available}
	}
}
