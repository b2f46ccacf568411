// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"cmp"
	"context"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/triage"
)

// NewTicket is a ticket that staff create, manually or from a chat.
type NewTicket desk.OpenTicket

// Created is the result of Create. Ticket is 0 while a chat's patron is being asked for an email
// address.
type Created struct {
	desk.Result
	Assigned    bool        // the requested assignee has the ticket, or gets it once it exists
	AssignError *desk.Error // why the assignment was refused, if it was
}

// Create creates a ticket, manually or from a chat. If the desk refuses t.Assignee, the ticket
// is still created, and stays with the actor.
func (o Ops) Create(ctx context.Context, t NewTicket) (Created, error) {
	if err := o.checkAddresses(ctx, append([]string{t.Email}, t.Cc...)...); err != nil {
		return Created{}, err
	}

	x := desk.OpenTicket(t)
	if x.Assignee != "" {
		x.For = desk.ForCreator
	}

	forPartner, err := desk.Get(ctx, o.Store, o.Actor, func(rd desk.Reader) bool {
		return x.Department != "" && rd.IsPartner(x.Department)
	})
	if err != nil {
		return Created{}, err
	}

	assignee := x.Assignee
	result, err := o.Commit(ctx, "", &x)
	if e := refusal(err); e != nil && assignee != "" && (e.Field == desk.FieldTo || e.Field == desk.FieldOtherLibrary || e.Field == desk.FieldUrgentAssignee) {
		own := x
		own.Assignee = ""
		result, err = o.Commit(ctx, "own", &own)
		return Created{Result: result, AssignError: e}, err
	}

	created := Created{Result: result}
	if err != nil || assignee == "" {
		return created, err
	}

	created.Assigned = !forPartner && result.Value != desk.ResultExists
	if created.Assigned || result.Ticket == 0 {
		return created, nil
	}

	// OpenTicket has ignored the assignee.
	_, err = o.Reassign(ctx, result.Ticket, assignee)
	created.Assigned = err == nil
	created.AssignError = refusal(err)
	if created.AssignError != nil {
		return created, nil
	}
	return created, err
}

// Reassign sets the assignee of the ticket that Create returned, under an idempotency key of its own.
func (o Ops) Reassign(ctx context.Context, ticket uint64, account string) (desk.Result, error) {
	return o.Commit(ctx, "assign", &desk.AssignTicket{Ticket: ticket, To: account})
}

// PatronContact is an email that asks a person from the patron directory whether they started a missed chat.
type PatronContact desk.ContactPatron

// ContactPatron creates a ticket for a missed chat and queues its email. An empty subject or text is
// replaced by the standard one.
func (o Ops) ContactPatron(ctx context.Context, x PatronContact) (desk.Result, error) {
	if err := o.checkAddresses(ctx, x.Email); err != nil {
		return desk.Result{}, err
	}

	standard, err := desk.Read(ctx, o.Store, o.Actor, func(rd desk.Reader) (triage.FollowUp, error) {
		chat, err := rd.Chat(x.Chat)
		if err != nil {
			return triage.FollowUp{}, err
		}
		return triage.NewFollowUp(rd, chat), nil
	})
	if err != nil {
		return desk.Result{}, err
	}

	x.Subject = cmp.Or(x.Subject, standard.Subject)
	x.Text = cmp.Or(x.Text, standard.Text)
	return o.Commit(ctx, "", (*desk.ContactPatron)(&x))
}

// MarkWrongPerson unlinks a ticket of ContactPatron from its chat, and describes the outcome for staff.
func (o Ops) MarkWrongPerson(ctx context.Context, ticket, chat uint64) (desk.Result, string, error) {
	result, err := o.Commit(ctx, "", &desk.MarkWrongPerson{Ticket: ticket, Chat: chat})
	outcome := "It needs follow-up again."
	if result.Chat == 0 {
		outcome = "It was not returned to Missed chats, because it has been continued, dealt with or removed since."
	}
	return result, fmt.Sprintf("Chat %d is no longer linked to this person. %s", chat, outcome), err
}
