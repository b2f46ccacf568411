// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// Limits on the attachments of one email. Many mail servers reject larger emails.
const (
	MaxAttachedBytes = 10 << 20 // bytes, all files together
	MaxAttachedFiles = 20
)

// Limits on the files of a reply to a patron, or of a note. Every node and every backup keeps a copy.
const (
	MaxReplyFile  = 25 << 20 // bytes per file
	MaxReplyBytes = 50 << 20 // all files together
)

// FieldReplyFiles is the [Error.Field] for files that exceed MaxReplyBytes. FieldAttached is for
// MaxAttachedBytes.
const FieldReplyFiles = "reply_files"

// SplitLinkedFiles divides a reply's files into those that its email carries and those that it links
// to, keeping their order. The pictures that the text shows get the room first, and then each other
// file that still fits.
func SplitLinkedFiles(text string, files []*File) (attached, linked []*File) {
	room := uint64(MaxAttachedBytes)
	fits := make([]bool, len(files))
	for _, pictures := range []bool{true, false} {
		for i, f := range files {
			inText := strings.Contains(text, "[picture: "+f.Name+"]")
			if inText == pictures && f.Size <= room {
				fits[i] = true
				room -= f.Size
			}
		}
	}

	for i, f := range files {
		if fits[i] {
			attached = append(attached, f)
		} else {
			linked = append(linked, f)
		}
	}
	return attached, linked
}

// attachments lists the files of a reply or a note. They are kept as long as the entry.
type attachments struct {
	Ticket, Entry uint64
	Files         []string // ids of File records
}

func (a *attachments) table() Table { return "attachment" }
func (a *attachments) key() key     { return entryKey(a.Ticket, a.Entry) }

func (a *attachments) entries() (out []IndexEntry) {
	for _, id := range unique(slices.Clone(a.Files)) {
		out = append(out, IndexEntry{byFile, string(fileKey(id))})
	}
	return out
}

// ReplyWithFiles is like ReplyTicket, but attaches files that the actor uploaded with AddFile. It
// fails with Busy (FieldReplyFiles or FieldAttached) if they exceed the limits.
type ReplyWithFiles struct {
	Reply ReplyTicket
	Files []string // ids
}

func (x *ReplyWithFiles) apply(s *state) (Result, error) {
	t, err := s.conversation(x.Reply.Ticket)
	if err != nil {
		return Result{}, err
	}

	files, err := s.filesToAttach(t, x.Files)
	if err != nil {
		return Result{}, err
	}

	// A reply with a new upload is no duplicate, and must not add its files to an earlier one.
	answer := x.Reply
	_, repeated := s.resentReply(answer.Resend)
	if repeated && slices.ContainsFunc(files, func(f *File) bool { return f.Expires != 0 }) {
		answer.Resend = ""
	}

	result, err := answer.apply(s)
	if err != nil || len(files) == 0 {
		return result, err
	}

	s.attachUploads(result, files)
	return result, nil
}

// attachUploads attaches uploads to the entry that a command has added, and stops them from expiring.
func (s *state) attachUploads(added Result, files []*File) {
	for _, f := range files {
		f.Expires = 0
		put(s, f)
	}
	s.attachFiles(added.Ticket, added.Entry, files)
}

// attachFiles records which files belong to an answer and to its copies to other patrons.
func (s *state) attachFiles(ticket, entry uint64, files []*File) {
	var ids []string
	for _, f := range files {
		ids = append(ids, f.ID)
	}
	for _, e := range remainingCopies(s.tx, get[TicketEntry](s, entryKey(ticket, entry))) {
		put(s, &attachments{Ticket: e.Ticket, Entry: e.N, Files: ids})
	}
}

// filesToAttach loads the files that are to be sent with an answer: uploads of the actor that weren't
// sent yet, and files of earlier answers in the ticket.
func (s *state) filesToAttach(t *Ticket, ids []string) ([]*File, error) {
	limit := uint64(MaxAttachedBytes)
	field := FieldAttached
	if t.Parent == 0 { // a forward has no links
		limit = MaxReplyBytes
		field = FieldReplyFiles
	}
	if len(ids) > MaxAttachedFiles {
		return nil, refuseField(Busy, field)
	}

	var out []*File
	size := unsentCopySize(s.tx, t)
	for i, id := range ids {
		if slices.Contains(ids[:i], id) {
			continue
		}

		f, err := s.ownUpload(id)
		if err != nil {
			return nil, err
		}
		if !f.unsent() && !s.attached(t, id) {
			return nil, refuseField(NotFound, FieldFile)
		}

		size += f.Size
		if size > limit {
			return nil, refuseField(Busy, field)
		}
		out = append(out, f)
	}

	return out, nil
}

// attached reports whether a file was sent with an answer in a ticket.
func (s *state) attached(t *Ticket, file string) bool {
	return slices.ContainsFunc(s.withMerged(t), func(part *Ticket) bool {
		all := find[attachments](s, Range{Prefix: string(ticketKey(part.Number))})
		return slices.ContainsFunc(all, func(a *attachments) bool {
			return slices.Contains(a.Files, file)
		})
	})
}

// removeAttached permanently deletes an entry's attachments and returns their number. Files shared
// with copies of the reply, or with another ticket, are kept until the last of those is removed.
func (s *state) removeAttached(e *TicketEntry) uint64 {
	a := get[attachments](s, e.key())
	if a == nil {
		return 0
	}

	for _, c := range remainingCopies(s.tx, e) {
		if c.key() != e.key() && get[attachments](s, c.key()) != nil {
			remove(s, a)
			return 0
		}
	}

	var n uint64
	for _, id := range a.Files {
		if f := get[File](s, fileKey(id)); f != nil && !f.Gone() && !s.attachedOutside(e.Ticket, f) {
			s.removeFile(f)
			n++
		}
	}

	remove(s, a)
	return n
}

// attachedOutside reports whether an entry of another ticket has a file. This finds the copies made by
// an erasure, which remainingCopies does not know.
func (s *state) attachedOutside(ticket uint64, f *File) bool {
	holders := find[attachments](s, Range{Index: byFile, Prefix: string(f.key())})
	return slices.ContainsFunc(holders, func(a *attachments) bool { return a.Ticket != ticket })
}

// AttachedFiles lists the files that were sent with an entry of a ticket, in the order in which they
// were chosen.
func (r Reader) AttachedFiles(ticket, entry uint64) ([]*File, error) {
	if _, err := r.UnmergedTicket(ticket); err != nil {
		return nil, err
	}

	var out []*File
	for _, id := range loadOr(r.src, &attachments{Ticket: ticket, Entry: entry}).Files {
		if f := load[File](r.src, fileKey(id)); f != nil && !f.Gone() {
			out = append(out, f)
		}
	}
	return out, nil
}

// Upload returns a file that the actor has uploaded, NotFound for any other.
func (r Reader) Upload(id string) (*File, error) {
	f, err := r.File(id)
	if err != nil || f.Gone() || r.who.Kind != StaffKind || f.Owner != r.who.ID {
		return nil, refuseField(NotFound, FieldFile)
	}
	return f, nil
}

// AddNoteWithFiles is like AddNote, but attaches files as ReplyWithFiles does. They are never emailed.
type AddNoteWithFiles struct {
	Note  AddNote
	Files []string // IDs
}

func (x *AddNoteWithFiles) apply(s *state) (Result, error) {
	t, err := s.ticket(x.Note.Ticket)
	if err != nil {
		return Result{}, err
	}

	files, err := s.filesToAttach(t, x.Files)
	if err != nil {
		return Result{}, err
	}

	result, err := x.Note.apply(s)
	if err == nil && len(files) > 0 {
		s.attachUploads(result, files)
	}
	return result, err
}

// IsNoteFile reports whether a file is attached to an internal note and was never sent. Knowing its ID
// is then not enough: it is for those who may read the ticket, through Attached.
func (r Reader) IsNoteFile(f *File) (inNote bool) {
	if f.Chat != 0 || f.Expires != 0 || f.Gone() {
		return false
	}

	for a := range each[attachments](r.src, Range{Index: byFile, Prefix: string(f.key())}) {
		switch e := loadOr(r.src, &TicketEntry{Ticket: a.Ticket, N: a.Entry}); {
		case e.Kind == EntryNote:
			inNote = true
		case e.Mail != OutUndone:
			return false
		}
	}
	return inNote
}
