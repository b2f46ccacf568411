// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"cmp"
	"context"
	"errors"

	"refdesk/cluster/desk"
)

// ErrDoubtfulPatron means that a reply was not sent, because the patron's email address is known only
// from a held email.
var ErrDoubtfulPatron = errors.New("the patron is known only from a held email")

// Reply is an email reply. An empty State means desk.TicketPending.
type Reply struct {
	desk.ReplyTicket
	Files     []string // IDs of the actor's uploads
	Confirmed bool     // send despite ErrDoubtfulPatron
}

// Reply queues an email reply.
func (o Ops) Reply(ctx context.Context, x Reply) (desk.Reply, error) {
	if !x.Confirmed {
		if err := o.checkPatron(ctx, x.Ticket); err != nil {
			return desk.Reply{}, err
		}
	}

	x.State = cmp.Or(x.State, desk.TicketPending)
	if len(x.Files) > 0 {
		return o.Commit(ctx, "", &desk.AnswerWithFiles{Answer: x.ReplyTicket, Files: x.Files})
	}
	return o.Commit(ctx, "", &x.ReplyTicket)
}

// SendDraft is like Reply, with the text and recipients of the actor's stored draft.
func (o Ops) SendDraft(ctx context.Context, x desk.SendDraft) (desk.Reply, error) {
	if err := o.checkPatron(ctx, x.Ticket); err != nil {
		return desk.Reply{}, err
	}
	return o.Commit(ctx, "", &x)
}

// checkPatron returns ErrDoubtfulPatron if it applies. It leaves access checks to the command.
func (o Ops) checkPatron(ctx context.Context, number uint64) error {
	doubtful, err := desk.Read(ctx, o.Store, o.Actor, func(rd desk.Reader) (bool, error) {
		t, err := rd.Ticket(number)
		return err == nil && rd.DoubtfulPatron(t, 0), err
	})
	if doubtful {
		return ErrDoubtfulPatron
	}
	return desk.IgnoreHidden(err)
}

// Unsend withdraws a reply during its undo period. Its text returns to the actor's draft.
func (o Ops) Unsend(ctx context.Context, number, entry uint64) (desk.Reply, error) {
	return o.Commit(ctx, "", &desk.UndoReply{Ticket: number, Entry: entry})
}
