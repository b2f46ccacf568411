// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// Draft is the content of a ticket's reply and note boxes.
type Draft desk.SaveDraft

// SaveDraft stores a draft, and returns its new version.
func (o Ops) SaveDraft(ctx context.Context, d Draft) (version uint64, err error) {
	d.Options.Cc = SplitAddresses(d.Also)
	result, err := o.Commit(ctx, "", (*desk.SaveDraft)(&d))
	return result.Seq, err
}

// SetDraftRecipients selects the recipients of the actor's draft, as the reply box's checkboxes do.
func (o Ops) SetDraftRecipients(ctx context.Context, d *desk.Draft, to []string) (desk.Result, error) {
	options := d.Options
	options.Chosen = true
	options.Quote.Entry = desk.EntryRef{} // it was chosen for other recipients
	options.Cc = slices.DeleteFunc(slices.Clone(options.Cc), func(typed string) bool {
		return !slices.ContainsFunc(to, func(address string) bool { return desk.SameAddress(address, typed) })
	})

	x := saveUnchanged(d)
	x.To = to
	x.Also = strings.Join(options.Cc, ", ")
	x.Options = options
	return o.Commit(ctx, "", x)
}

// SetDraftText replaces the text of the actor's draft reply, and keeps its files and options.
func (o Ops) SetDraftText(ctx context.Context, d *desk.Draft, text string) (desk.Result, error) {
	x := saveUnchanged(d)
	x.Text = text
	return o.Commit(ctx, "", x)
}

func saveUnchanged(d *desk.Draft) *desk.SaveDraft {
	return &desk.SaveDraft{
		Ticket: d.Ticket, Version: d.Version, Text: d.Text(), Formatted: d.Formatted,
		To: d.To, Also: d.Also, Options: d.Options,
		Note: d.Note, NoteFiles: d.NoteFiles, NoteMissingFile: d.NoteMissingFile,
	}
}

// DraftLine is a message from an XMPP client that continues a draft.
type DraftLine desk.AddDraftLine

// AddDraftLine appends a line to the actor's draft. step is as for Commit.
func (o Ops) AddDraftLine(ctx context.Context, step string, line DraftLine) (desk.Result, error) {
	return o.Commit(ctx, step, (*desk.AddDraftLine)(&line))
}

// ChangeDraftLine replaces the line with a message ID, or removes it if text is empty.
func (o Ops) ChangeDraftLine(ctx context.Context, number uint64, id, text string) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.ChangeDraftLine{Ticket: number, ID: id, Text: text})
}

// RemoveDraftLine removes the last line of the actor's draft.
func (o Ops) RemoveDraftLine(ctx context.Context, number uint64) (desk.Result, error) {
	return o.Commit(ctx, "", &desk.DiscardDraft{Ticket: number, Last: true})
}

// DiscardDraft deletes the actor's draft reply.
func (o Ops) DiscardDraft(ctx context.Context, number uint64) (desk.Result, error) {
	return o.Commit(ctx, "draft", &desk.DiscardDraft{Ticket: number})
}

// AddToDraft appends a paragraph and uploads to the actor's draft reply. step is as for Commit.
func (o Ops) AddToDraft(ctx context.Context, step string, number uint64, text string, files ...string) error {
	_, err := o.Commit(ctx, step, &desk.AddToDraft{Ticket: number, Text: text, Files: files})
	return err
}

// CopyToDraft appends the text of a reply, and uploads, to the actor's draft in the same ticket.
func (o Ops) CopyToDraft(ctx context.Context, e *desk.TicketEntry, files []string) error {
	_, err := o.Commit(ctx, "", &desk.AddToDraft{Ticket: e.Ticket, Text: e.Text, Files: files, Formatted: e.Formatted})
	return err
}

// AttachToDraft is like AddToDraft, for the XMPP message with an ID.
func (o Ops) AttachToDraft(ctx context.Context, step string, number uint64, id, text string, files []string) (desk.Result, error) {
	return o.Commit(ctx, step, &desk.AddToDraft{Ticket: number, Text: text, Files: files, ID: id})
}

// DetachFromDraft takes a file out of the actor's draft reply.
func (o Ops) DetachFromDraft(ctx context.Context, step string, number uint64, file string) (desk.Result, error) {
	return o.Commit(ctx, step, &desk.DiscardDraft{Ticket: number, File: file})
}

// SetDraftOmitted records how many messages were kept out of the actor's draft.
func (o Ops) SetDraftOmitted(ctx context.Context, step string, number, count uint64) (desk.Result, error) {
	return o.Commit(ctx, step, &desk.SetDraftOmitted{Ticket: number, Count: count})
}

// ConfirmDraft records that the actor's session has shown a draft's options and the recipients to.
func (o Ops) ConfirmDraft(ctx context.Context, d *desk.Draft, to []string) error {
	_, err := o.Commit(ctx, "confirm", &desk.MarkTicketRead{Ticket: d.Ticket, Seen: d.Seen, Named: to, Draft: d.Version})
	return err
}

// SaveForward stores the Forward form, and returns its new version.
func (o Ops) SaveForward(ctx context.Context, number uint64, f desk.ForwardDraft) (version uint64, err error) {
	result, err := o.Commit(ctx, "", &desk.SaveForwardDraft{Ticket: number, Draft: f})
	return result.Seq, err
}

// MoveReplyToForward replaces the draft reply that has a version with the Forward form f.
func (o Ops) MoveReplyToForward(ctx context.Context, number, version uint64, f desk.ForwardDraft) error {
	_, err := o.Commit(ctx, "", &desk.SaveForwardDraft{Ticket: number, Draft: f, FromReply: true, ReplyVersion: version})
	return err
}

// NewTicketDraft is the content of the Create ticket form.
type NewTicketDraft desk.SaveNewTicketDraft

// SaveNewTicket stores the Create ticket form, or discards it if there are no fields and files. It
// returns the new version.
func (o Ops) SaveNewTicket(ctx context.Context, d NewTicketDraft) (version uint64, err error) {
	result, err := o.Commit(ctx, "draft", (*desk.SaveNewTicketDraft)(&d))
	return result.MessageNumber, err
}
