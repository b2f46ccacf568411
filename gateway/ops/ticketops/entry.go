// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/mention"
	"refdesk/gateway/wording"
)

// Note is an internal note.
type Note desk.AddNote

// Note adds an internal note and notifies the colleagues whom it mentions. warning names those who
// were not notified. files are IDs of the actor's uploads.
func (o Ops) Note(ctx context.Context, note Note, files ...string) (saved desk.Result, warning string, err error) {
	x := desk.AddNote(note)
	var command desk.Command = &x
	if len(files) > 0 {
		command = &desk.AddNoteWithFiles{Note: x, Files: files}
	}

	saved, err = o.Commit(ctx, "", command)
	if err != nil {
		return saved, "", err
	}
	return saved, mention.Notify(ctx, o.Store, o.Actor, saved, x.Text), nil
}

// AcceptEmail releases a held email, and adds its sender to the ticket.
func (o Ops) AcceptEmail(ctx context.Context, e desk.EntryRef) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.AcceptHeldEntry{Ticket: e.Ticket, Entry: e.Entry})
}

// RejectEmail discards a held email.
func (o Ops) RejectEmail(ctx context.Context, e desk.EntryRef) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.DismissEntry{Ticket: e.Ticket, Entry: e.Entry})
}

// ConfirmDelivery records that a reply has arrived, although its delivery was in doubt.
func (o Ops) ConfirmDelivery(ctx context.Context, e desk.EntryRef) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.ConfirmMailArrived{Ticket: e.Ticket, Entry: e.Entry})
}

// Resend queues a reply again. to is as in desk.ResendEntry.
func (o Ops) Resend(ctx context.Context, e desk.EntryRef, to []string) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.ResendEntry{Ticket: e.Ticket, Entry: e.Entry, To: to})
}

// Split starts a new ticket from a message. The result's Ticket is its number.
func (o Ops) Split(ctx context.Context, e desk.EntryRef) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.SplitTicket{Ticket: e.Ticket, Entry: e.Entry})
}

// MarkChecked clears a message's "May repeat redacted text" flag.
func (o Ops) MarkChecked(ctx context.Context, e desk.EntryRef) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.MarkEntryChecked{Ticket: e.Ticket, Entry: e.Entry})
}

// DeleteOriginal permanently removes a message's original email. Its text and attachments stay.
func (o Ops) DeleteOriginal(ctx context.Context, e desk.EntryRef) (desk.Result, error) {
	return o.Commit(ctx, "original", originalDeletion(e))
}

// DeleteOriginalWarning is RedactionWarning for DeleteOriginal.
func DeleteOriginalWarning(rd desk.Reader, e desk.EntryRef) string {
	return wording.SoleOriginals(rd.SoleOriginalsDeletedBy(originalDeletion(e)))
}

func originalDeletion(e desk.EntryRef) desk.Command {
	return &desk.RedactTicket{Ticket: e.Ticket, Entry: e.Entry, Original: true}
}
