// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// DraftKind names a part of a draft.
type DraftKind string

// The values of DraftKind.
const (
	DraftReply   DraftKind = "reply"
	DraftNote    DraftKind = "internal note"
	DraftForward DraftKind = "forward"
)

// DraftPart is a draft's reply, note or forward. They are separate because they have different readers.
type DraftPart struct {
	Kind       DraftKind
	Text       string
	Recipients string // the To and Cc lines that its author chose, each after a newline
	Files      []*desk.File
}

// DraftParts lists the parts of one of the actor's drafts that are not empty.
func DraftParts(rd desk.Reader, d *desk.Draft) (parts []DraftPart) {
	add := func(kind DraftKind, text, recipients string, ids []string) {
		part := DraftPart{Kind: kind, Text: cmp.Or(strings.TrimSpace(text), "(no text)"), Recipients: recipients}
		for _, id := range ids {
			if f, err := rd.Upload(id); err == nil {
				part.Files = append(part.Files, f)
			}
		}
		parts = append(parts, part)
	}

	if d.HasReply() {
		recipients := recipientLine("Cc", d.Also)
		if d.Options.Chosen {
			recipients = recipientLine("To", strings.Join(d.To, ", ")) + recipients
		}
		add(DraftReply, d.Text(), recipients, d.Options.Files)
	}
	if d.HasNote() {
		add(DraftNote, d.Note, "", d.NoteFiles)
	}
	if f := d.Forward; !f.Empty() {
		add(DraftForward, f.Text, recipientLine("To", f.To)+recipientLine("Cc", f.Cc), f.Files)
	}
	return parts
}

func recipientLine(header, addresses string) string {
	if addresses == "" {
		return ""
	}
	return "\n" + header + ": " + addresses
}

// Suffix returns what follows "Ticket 57" in the name of the part.
func (p DraftPart) Suffix() string {
	if p.Kind == DraftReply {
		return ""
	}
	return " (" + string(p.Kind) + ")"
}

// NoteText returns the part as the text of an ordinary note.
func (p DraftPart) NoteText() string {
	return "Unsent draft" + p.Suffix() + ": " + p.Text + p.Recipients
}

// draftNotes returns the notes that pass on a part of a draft in t. The first has its files. A reply to the
// patron gets a note to itself, so that colleagues can use it as it is.
func draftNotes(t *desk.Ticket, d *desk.Draft, p DraftPart) []desk.AddNote {
	if t.Parent != 0 { // a forward has no notes, and its replies are not for the patron
		p.Kind = DraftForward
		return []desk.AddNote{{Ticket: t.Parent, Text: p.NoteText()}}
	}
	if p.Kind != DraftReply || strings.TrimSpace(d.Text()) == "" {
		return []desk.AddNote{{Ticket: t.Number, Text: p.NoteText()}}
	}

	notes := []desk.AddNote{{Ticket: t.Number, Text: p.Text, DraftReply: true, Formatted: d.Formatted}}
	if p.Recipients != "" {
		notes = append(notes, desk.AddNote{Ticket: t.Number, Text: "Recipients of that unsent draft:" + p.Recipients})
	}
	return notes
}

// maxSharedDraftAge is the number of entries in which IsDraftShared looks for the note.
const maxSharedDraftAge = 50

// IsDraftShared reports whether ShareDraft has recently added a part of a draft in t, as it is now.
func IsDraftShared(rd desk.Reader, t *desk.Ticket, d *desk.Draft, p DraftPart) bool {
	note := draftNotes(t, d, p)[0]
	host, err := rd.Ticket(note.Ticket)
	if err != nil {
		return false
	}

	return slices.ContainsFunc(rd.Thread(host, desk.PageRequest{Limit: maxSharedDraftAge}).Rows, func(e *desk.TicketEntry) bool {
		if e.Kind != desk.EntryNote || e.By != d.Account || e.Text != note.Text {
			return false
		}
		files, err := rd.AttachedFiles(e.Ticket, e.N)
		return err == nil && slices.EqualFunc(files, p.Files, func(a, b *desk.File) bool { return a.ID == b.ID })
	})
}

// ShareDraft copies a part of the actor's draft, with its files, into an internal note. The draft stays. It
// fails with Conflict (Field "draft") if there is no such part.
func (o Ops) ShareDraft(ctx context.Context, number uint64, kind DraftKind) error {
	var files []string
	notes, err := desk.Read(ctx, o.Store, o.Actor, func(rd desk.Reader) ([]desk.AddNote, error) {
		t, err := rd.Ticket(number)
		if err != nil {
			return nil, err
		}

		d, err := rd.Draft(number)
		if err != nil {
			return nil, &desk.Error{Code: desk.Conflict, Field: desk.FieldDraft}
		}

		for _, part := range DraftParts(rd, d) {
			if part.Kind != kind {
				continue
			}
			for _, f := range part.Files {
				files = append(files, f.ID)
			}
			return draftNotes(t, d, part), nil
		}
		return nil, &desk.Error{Code: desk.Conflict, Field: desk.FieldDraft}
	})
	if err != nil {
		return err
	}

	_, err = o.Commit(ctx, "", &desk.AddNoteWithFiles{Note: notes[0], Files: files})
	if err == nil && len(notes) > 1 {
		_, err = o.Commit(ctx, "recipients", &notes[1])
	}
	return err
}
