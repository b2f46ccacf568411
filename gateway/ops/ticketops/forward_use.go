// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"errors"
	"fmt"

	"refdesk/cluster/desk"
)

// UsableInReply reports whether an entry of t is an outside team's answer to a forward.
func UsableInReply(t *desk.Ticket, e *desk.TicketEntry) bool {
	return t.Parent != 0 && !t.Masked() && e.Kind == desk.EntryMailIn && e.Held == desk.NotHeld
}

// AnswerSource gives UseInReply the parts of an email that are not in its entry.
type AnswerSource struct {
	// OwnText returns an email's text without what it quotes from its ticket. If it is nil, all text is used.
	OwnText func(ctx context.Context, e *desk.TicketEntry) (string, error)
	// Upload makes attachment i of an email an upload of the actor, and returns its ID.
	Upload func(ctx context.Context, e *desk.TicketEntry, i int) (id string, err error)
}

// UsedAnswer is the result of UseInReply.
type UsedAnswer struct {
	Ticket  uint64      // the patron's ticket; 0 if the answer was not found
	Reply   desk.Result // of the last change to the draft
	Missing []string    // names of the files that could not be attached
}

// ErrNothingToUse means that a team's answer only quotes the forward.
var ErrNothingToUse = errors.New("the team added no text or file of its own")

// ReplyFileLimits explains UsedAnswer.Missing.
const ReplyFileLimits = "A reply can have up to 20 readable files, of 25 MB each and 50 MB in total."

// UseInReply copies a team's answer and its files into the actor's draft for the patron. It leaves out what
// the team has quoted, because the forward was not written for the patron.
func (o Ops) UseInReply(ctx context.Context, ref desk.EntryRef, source AnswerSource) (used UsedAnswer, err error) {
	var e *desk.TicketEntry
	forward, err := o.Get(ctx, ref.Ticket, func(rd desk.Reader, t *desk.Ticket) (err error) {
		e, err = rd.Entry(ref.Ticket, ref.Entry)
		if err == nil && !UsableInReply(t, e) {
			return &desk.Error{Code: desk.NotFound, Field: desk.FieldEntry}
		}
		return err
	})
	if err != nil {
		return used, err
	}

	text := e.Text
	if source.OwnText != nil {
		if text, err = source.OwnText(ctx, e); err != nil {
			return used, err
		}
	}

	used.Ticket = forward.Parent
	if text == "" && len(e.Files) == 0 {
		return used, ErrNothingToUse
	}
	if text != "" {
		if used.Reply, err = o.Commit(ctx, "", &desk.AddToDraft{Ticket: used.Ticket, Text: text}); err != nil {
			return used, err
		}
	}

	for i, attachment := range e.Files {
		var added desk.Result
		id, err := source.Upload(ctx, e, i)
		if err == nil {
			added, err = o.Commit(ctx, fmt.Sprint(i), &desk.AddToDraft{Ticket: used.Ticket, Files: []string{id}})
		}
		if err != nil {
			used.Missing = append(used.Missing, desk.FileName(attachment.Name))
			continue
		}
		used.Reply = added
	}
	return used, nil
}
