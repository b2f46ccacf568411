// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"

	"refdesk/cluster/desk"
)

// SetSubject renames a ticket.
func (o Ops) SetSubject(ctx context.Context, number uint64, subject string) (Result, error) {
	return o.commitEdit(ctx, "", Edit{}, &desk.Ticket{Number: number}, &desk.SetTicketSubject{Ticket: number, Subject: subject})
}

// SetFields sets custom fields of a ticket.
func (o Ops) SetFields(ctx context.Context, number uint64, fields []desk.FieldValue) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.SetTicketFields{Ticket: number, Fields: fields})
}

// Requester is a correction of a ticket's patron and Cc list.
type Requester desk.SetTicketRequester

// SetRequester corrects a ticket's patron and Cc list.
func (o Ops) SetRequester(ctx context.Context, x Requester) (desk.Result, error) {
	t, err := o.find(ctx, x.Ticket)
	if err != nil {
		return desk.Result{}, err
	}

	added := x.AddCc
	if t == nil || !desk.SameAddress(t.Email, x.Email) { // forms repeat an unchanged address
		added = append([]string{x.Email}, added...)
	}
	if err := o.checkAddresses(ctx, added...); err != nil {
		return desk.Result{}, err
	}
	return o.Commit(ctx, "", (*desk.SetTicketRequester)(&x))
}

// AcceptAddress applies a desk.AddressProposal, given its ticket, and the address and the entry numbers
// of the replies that the user was shown. Those replies are held again, so Unsend can cancel them.
func (o Ops) AcceptAddress(ctx context.Context, ticket uint64, email string, replies []uint64) (desk.Result, error) {
	return o.SetRequester(ctx, Requester{Ticket: ticket, Email: email, Accept: true, Resend: replies})
}
