// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// queueSubscription records that a staff member is emailed about a department's unassigned tickets.
// Any subscription also covers their own tickets, in all departments.
type queueSubscription struct {
	Department string `departure:"skip"`
	Account    string `departure:"skip"`
}

func (q *queueSubscription) table() Table { return "queue-subscription" }
func (q *queueSubscription) key() key     { return departmentKey(q.Department).word(q.Account) }

// SetQueueSubscriptions replaces the departments about whose unassigned tickets a staff member is
// emailed. They need an email address (NeedsEmail) and access to those tickets (Invalid).
type SetQueueSubscriptions struct {
	Account     string
	Departments []string
}

func (x *SetQueueSubscriptions) apply(s *state) (Result, error) {
	if err := s.authorize(OwnAccount, AccessObject{Owner: x.Account}); err != nil {
		return Result{}, err
	}

	p := get[Staff](s, staffKey(x.Account))
	if p == nil {
		return Result{}, refuseField(NotFound, FieldAccount)
	}
	if p.Email == "" && len(x.Departments) > 0 {
		return Result{}, refuseField(NeedsEmail, FieldEmail)
	}
	for _, id := range x.Departments {
		if !p.maySubscribe(get[Department](s, departmentKey(id))) {
			return Result{}, refuseField(Invalid, FieldDepartment)
		}
	}

	for _, d := range find[Department](s, Range{}) {
		putOrRemove(s, &queueSubscription{Department: d.ID, Account: p.Account}, slices.Contains(x.Departments, d.ID))
	}
	s.auditChange("queue notifications of " + p.Account)
	return s.emitTo(p.Account, Event{Kind: StaffChanged, Staff: p.Account}), nil
}

func (p *Staff) maySubscribe(d *Department) bool {
	return d != nil && !d.Archived && Can(p.subject(), ReadTicket, AccessObject{Departments: d.AnsweringDepartments()})
}

func isSubscribed(src ReadTx, department, account string) bool {
	q := queueSubscription{Department: department, Account: account}
	return load[queueSubscription](src, q.key()) != nil
}

// QueueChoice is a department to whose queue a staff member can subscribe.
type QueueChoice struct {
	ID, Name   string
	Subscribed bool
}

// QueueChoices lists the departments to whose queues an account can subscribe.
func (r Reader) QueueChoices(account string) (choices []QueueChoice) {
	p := load[Staff](r.src, staffKey(account))
	if !r.requireAccount(account) || p == nil {
		return nil
	}

	for _, d := range scan[Department](r.src, Range{}) {
		if p.maySubscribe(d) {
			choices = append(choices, QueueChoice{ID: d.ID, Name: d.Name, Subscribed: isSubscribed(r.src, d.ID, account)})
		}
	}
	return choices
}

// QueueSubscribers lists the accounts that subscribe to a department's queue, including those that have
// since lost access to it. Only admins may read it.
func (r Reader) QueueSubscribers(department string) (accounts []string) {
	for _, q := range scanAuthorized[queueSubscription](r, ManageStaff, Range{Prefix: string(departmentKey(department))}) {
		accounts = append(accounts, q.Account)
	}
	return accounts
}

// QueueRecipient receives queue notifications. Exactly one field is set.
type QueueRecipient struct {
	Account string `departure:"own"`
	Team    string `departure:"own"` // the department whose TeamEmail it is
}

func (to QueueRecipient) key() key { return departmentKey(to.Team).word(to.Account) }

// address returns the recipient's current email address, or "".
func (to QueueRecipient) address(src ReadTx) string {
	if to.Team != "" {
		return loadOr(src, &Department{ID: to.Team}).TeamEmail
	}
	return loadOr(src, &Staff{Account: to.Account}).Email
}

// follows reports whether the recipient wants to be notified of a ticket, and may know about it.
func (to QueueRecipient) follows(src ReadTx, t *Ticket) bool {
	if to.Team != "" {
		return to.Team == t.Queue() && !ticketObject(src, t).Urgent
	}

	subscribed := isSubscribed(src, t.Queue(), to.Account)
	if !subscribed && t.Assignee == to.Account {
		isOwn := func(q *queueSubscription) bool { return q.Account == to.Account }
		subscribed = slices.ContainsFunc(scan[queueSubscription](src, Range{}), isOwn)
	}

	who := subjectOf(src, StaffActor(to.Account, ""))
	return subscribed && Can(who, ReadTicket, ticketObject(src, t))
}

// queueRecipients lists a department's subscribers and its team address.
func queueRecipients(src ReadTx, department string) (all []QueueRecipient) {
	for _, q := range scan[queueSubscription](src, Range{Prefix: string(departmentKey(department))}) {
		all = append(all, QueueRecipient{Account: q.Account})
	}
	if team := (QueueRecipient{Team: department}); team.address(src) != "" {
		all = append(all, team)
	}
	return all
}
