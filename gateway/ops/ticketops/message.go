// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"refdesk/cluster/desk"
)

// ErrDoubtfulPatron means that a reply was not sent, because the patron's email address is known only
// from a held email.
var ErrDoubtfulPatron = errors.New("the patron is known only from a held email")

// Message is the text, recipients and options of a Reply.
type Message desk.ReplyTicket

// Reply is an email reply. An empty State means desk.TicketPending.
type Reply struct {
	Message
	Files     []string // IDs of the actor's uploads
	Confirmed bool     // send despite ErrDoubtfulPatron
}

// Reply queues an email reply.
func (o Ops) Reply(ctx context.Context, x Reply) (desk.Result, error) {
	if err := o.checkAddresses(ctx, x.Cc...); err != nil {
		return desk.Result{}, err
	}
	if !x.Confirmed {
		if err := o.checkPatron(ctx, x.Ticket); err != nil {
			return desk.Result{}, err
		}
	}

	answer := desk.ReplyTicket(x.Message)
	answer.State = cmp.Or(x.State, desk.TicketPending)
	if len(x.Files) > 0 {
		return o.Commit(ctx, "", &desk.ReplyWithFiles{Reply: answer, Files: x.Files})
	}
	return o.Commit(ctx, "", &answer)
}

// SendDraft is like Reply, for the actor's stored draft. to is as desk.SendDraft.To.
func (o Ops) SendDraft(ctx context.Context, number uint64, omitQuote bool, to []string) (desk.Result, error) {
	d, err := desk.Read(ctx, o.Store, o.Actor, func(rd desk.Reader) (*desk.Draft, error) { return rd.Draft(number) })
	if err == nil {
		err = o.checkAddresses(ctx, d.Options.Cc...)
	}
	if err := cmp.Or(desk.IgnoreHidden(err), o.checkPatron(ctx, number)); err != nil {
		return desk.Result{}, err
	}
	return o.Commit(ctx, "", &desk.SendDraft{Ticket: number, Quote: desk.QuoteChoice{Omit: omitQuote}, To: strings.Join(to, " ")})
}

// checkPatron returns ErrDoubtfulPatron if it applies. It leaves access checks to the command.
func (o Ops) checkPatron(ctx context.Context, number uint64) error {
	doubtful, err := desk.Read(ctx, o.Store, o.Actor, func(rd desk.Reader) (bool, error) {
		t, err := rd.Ticket(number)
		return err == nil && rd.RequesterUnverified(t, 0), err
	})
	if doubtful {
		return ErrDoubtfulPatron
	}
	return desk.IgnoreHidden(err)
}

// Unsend withdraws a reply during its undo period. It returns to its author's draft.
func (o Ops) Unsend(ctx context.Context, number, entry uint64) (desk.Result, error) {
	return o.UnsendStep(ctx, "", number, entry)
}

// UnsendStep is like Unsend, for one of several replies. step is as for Commit.
func (o Ops) UnsendStep(ctx context.Context, step string, number, entry uint64) (desk.Result, error) {
	return o.Commit(ctx, step, &desk.UndoReply{Ticket: number, Entry: entry})
}
