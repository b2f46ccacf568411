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
	"refdesk/gateway/stafftext"
)

// overview caches the records behind all boards on a node. It is read with the node's permissions
// and filtered for each user by boardOf.
//
// Events mark chats and staff as stale (see changeTracker), and the next request for a board
// reloads them. Changes are thus batched, and nothing is read while no board is open.
type overview struct {
	view    func(context.Context, func(desk.Reader) error) error // as the node
	now     func() desk.Time
	tracker *changeTracker

	mu sync.Mutex
	overviewCache
}

// overviewCache holds an overview's cached records.
type overviewCache struct {
	queue          []*entry // waiting and claimed chats, sorted with byPriority
	toTag          map[string][]*entry
	chats          map[uint64]*entry // index of queue and toTag by chat number
	missed         missedChats
	tickets        waitingTickets
	urgent         map[string]int // number of urgent chats by safeguarding contact
	people         map[string]*person
	staff          []*person // sorted by account
	departments    map[string]*desk.Department
	statuses       []*departmentStatus // sorted by id
	departmentRows []*department
	dutyReadAt     desk.Time // when all duty states were last read
}

// person is a member of staff with their duty state.
type person struct {
	*desk.Staff
	status desk.StaffStatus
	row    *colleague
}

// subject returns the person as a subject for permission checks.
func (p *person) subject() desk.AccessSubject {
	return desk.AccessSubject{Actor: desk.StaffActor(p.Account, ""), Role: p.Role, Departments: p.Departments}
}

// departmentStatus is a department with its hours, and how many of its staff are connected.
type departmentStatus struct {
	*desk.Department
	hours                *desk.Calendar
	connected, available int
	partners             []*departmentStatus // departments of other libraries that cover for it
}

func (d *departmentStatus) state(now desk.Time) desk.DepartmentState {
	if d.TicketsOnly {
		return desk.StateTickets
	}

	state := desk.StateOf(d.hours.OpenAt(now), d.connected, d.available)
	for _, p := range d.partners {
		state = desk.BestState(state, p.state(now))
	}
	return state
}

// dutyTTL is how long duty states are cached. Events invalidate them sooner, but no event marks the
// start or end of opening hours.
const dutyTTL = time.Minute

// overviewReader loads records into an overview within one read transaction.
type overviewReader struct {
	o   *overview
	r   desk.Reader
	now desk.Time
}

// board returns a user's board, reflecting all events received so far.
func (o *overview) board(ctx context.Context, me selfStatus) (*board, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if err := o.refresh(ctx); err != nil {
		return nil, err
	}
	return o.boardOf(me, o.now())
}

// ringText returns the ring notification for a waiting chat, or "" if the chat no longer rings for
// account. confirmed reports whether any client has confirmed the ring.
func (o *overview) ringText(ctx context.Context, chat uint64, account string) (text string, confirmed bool, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()

	if err := o.refresh(ctx); err != nil {
		return "", false, err
	}

	e := o.chats[chat]
	p := o.people[account]
	if e == nil || p == nil || e.chat.State != desk.Waiting || !slices.Contains(e.chat.Rung, account) {
		return "", false, nil
	}

	e = e.shownTo(p.subject())
	ring := stafftext.Ring{Chat: e.chat, First: e.first, WasWith: e.base.From, Now: o.now()}
	if d := o.departments[e.chat.Department]; d != nil && !slices.Equal(p.Departments, []string{d.ID}) {
		ring.Department = d.Name
	}
	return ring.ForWeb(), len(e.chat.RingAcked) > 0, nil
}

// refresh reads what has changed. The caller holds mu.
func (o *overview) refresh(ctx context.Context) error {
	c := o.tracker.take()
	now := o.now()
	c.allDuty = c.allDuty || now.Sub(o.dutyReadAt) >= dutyTTL
	if !c.all && !c.allDuty && len(c.chats) == 0 && len(c.tickets) == 0 && len(c.staff) == 0 {
		return nil
	}

	// The result is shared, so finish the read even if this caller disconnects.
	err := o.view(context.WithoutCancel(ctx), func(r desk.Reader) error {
		v := overviewReader{o: o, r: r, now: now}
		if c.all {
			return v.loadAll()
		}

		// Urgent chats make their staff busy, so check both before and after the reload.
		c.allDuty = c.allDuty || o.anyUrgent(c.chats)
		if err := v.reloadChats(c.chats); err != nil {
			return err
		}

		c.allDuty = c.allDuty || o.anyUrgent(c.chats)
		o.tickets.reload(v.r, c.tickets)
		return v.reloadDuty(c)
	})
	if err != nil {
		o.tracker.invalidateAll()
	}

	return err
}

// loadAll rebuilds the overview from scratch.
func (v overviewReader) loadAll() error {
	o := v.o
	o.overviewCache = overviewCache{
		toTag:       map[string][]*entry{},
		chats:       map[uint64]*entry{},
		urgent:      map[string]int{},
		people:      map[string]*person{},
		departments: map[string]*desk.Department{},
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
		if d.Archived {
			continue
		}

		status := &departmentStatus{Department: d}
		for _, p := range v.r.Partners(d) {
			status.partners = append(status.partners, &departmentStatus{Department: p})
		}
		o.statuses = append(o.statuses, status)
	}

	for _, s := range v.r.StaffList() {
		p := &person{Staff: s}
		o.people[s.Account] = p
		o.staff = append(o.staff, p)
		if err := v.addChats(v.r.ChatsToWrapUp(s.Account)); err != nil {
			return err
		}
	}

	for _, state := range []desk.ChatState{desk.Waiting, desk.Claimed, desk.Missed} {
		if err := v.addChats(v.r.Chats(desk.ChatFilter{State: state})); err != nil {
			return err
		}
	}

	v.o.tickets.load(v.r)
	return v.reloadDuty(staleSet{allDuty: true})
}

// countUrgent counts the urgent chats of each safeguarding contact.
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

func (v overviewReader) addChats(found []*desk.Chat) (err error) {
	for _, chat := range found {
		err = errors.Join(err, v.addChat(chat))
	}
	return err
}

// anyUrgent reports whether any of the given chats is cached as urgent.
func (o *overview) anyUrgent(numbers map[uint64]bool) bool {
	for n := range numbers {
		if e := o.chats[n]; e != nil && e.object.Urgent {
			return true
		}
	}
	return false
}

// reloadChats replaces the cached entries of the given chats.
func (v overviewReader) reloadChats(numbers map[uint64]bool) error {
	for n := range numbers {
		v.o.remove(n)
		chat, err := v.r.Chat(n)
		if err == nil {
			err = v.addChat(chat)
		}
		if desk.IgnoreHidden(err) != nil {
			return err
		}
	}
	return nil
}

// addChat adds a chat to the lists that it belongs to.
func (v overviewReader) addChat(chat *desk.Chat) error {
	o := v.o
	wrapUp := chat.NeedsWrapUp()
	if chat.List() == desk.Missed || (chat.State == desk.Claimed && chat.Unreachable()) {
		o.missed.add(chat, v.r.AccessObjectOf(chat, nil))
	}
	if chat.State != desk.Waiting && chat.State != desk.Claimed && !wrapUp {
		return nil
	}

	e, err := readEntry(v.r, chat, o.departments[chat.Department])
	if err != nil {
		return err
	}

	o.chats[chat.Number] = e
	if wrapUp {
		o.toTag[chat.Owner] = insertSorted(o.toTag[chat.Owner], e, byNumber)
	} else {
		o.queue = insertSorted(o.queue, e, byPriority)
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
		o.toTag[e.chat.Owner] = deleteSorted(o.toTag[e.chat.Owner], e, byNumber)
	} else {
		o.queue = deleteSorted(o.queue, e, byPriority)
	}
}

func byNumber(a, b *entry) int { return cmp.Compare(a.chat.Number, b.chat.Number) }

// byPriority orders unanswered patrons who may be in danger first, and the rest by longest wait: in
// the queue or, once claimed, for an answer.
func byPriority(a, b *entry) int {
	priority := func(e *entry) (rank int, waits desk.Time) {
		if e.base.Danger && e.base.Waits != 0 {
			rank--
		}
		if e.chat.State == desk.Claimed {
			waits = e.base.Waits
		}
		return rank, waits
	}

	rankA, waitsA := priority(a)
	rankB, waitsB := priority(b)
	return cmp.Or(
		rankA-rankB,
		desk.LongestWait(waitsA, waitsB),
		cmp.Compare(a.chat.Queued, b.chat.Queued),
		byNumber(a, b),
	)
}

func insertSorted(list []*entry, e *entry, order func(a, b *entry) int) []*entry {
	i, _ := slices.BinarySearchFunc(list, e, order)
	return slices.Insert(list, i, e)
}

func deleteSorted(list []*entry, e *entry, order func(a, b *entry) int) []*entry {
	if i, found := slices.BinarySearchFunc(list, e, order); found {
		return slices.Delete(list, i, i+1)
	}
	return list
}

// reloadDuty reloads the duty states that c marks as stale and recomputes the department rows.
func (v overviewReader) reloadDuty(c staleSet) error {
	o := v.o
	if c.allDuty {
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
		if !c.allDuty && !c.staff[p.Account] {
			continue
		}

		var err error
		p.status, err = v.r.StaffStatus(p.Account, v.now)
		if err != nil {
			return err
		}

		p.row = &colleague{Account: p.Account, Name: p.PublicName, Duty: string(p.status.Duty)}
		if p.status.Busy {
			p.row.Duty = "busy"
		}
	}

	if c.allDuty || len(c.staff) > 0 {
		o.countStaff()
	}

	o.buildDepartmentRows(v.now)
	return nil
}

// withPartners returns the status of every department, followed by those of their partners.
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
		x.connected = 0
		x.available = 0
		answering := x.AnsweringDepartments()
		anyAnswering := func(ids []string) bool {
			return slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(answering, id) })
		}

		for _, p := range o.staff {
			takesChats := !x.TicketsOnly && !p.Disabled && p.Role >= desk.RoleTrainee
			if !takesChats || p.status.Availability == desk.Unavailable || !anyAnswering(p.Departments) {
				continue
			}
			x.connected++
			if p.status.Availability == desk.Available && anyAnswering(p.status.On) {
				x.available++
			}
		}
	}
}

// buildDepartmentRows recomputes each department's state and queue length.
func (o *overview) buildDepartmentRows(now desk.Time) {
	waiting := map[string]int{}
	for _, e := range o.queue {
		if e.chat.State == desk.Waiting {
			waiting[e.chat.Department]++
		}
	}

	o.departmentRows = make([]*department, len(o.statuses))
	for i, x := range o.statuses {
		o.departmentRows[i] = &department{
			ID:      x.ID,
			Name:    x.Name,
			State:   string(x.state(now)),
			Waiting: waiting[x.ID],
			On:      x.available,
		}
	}
}
