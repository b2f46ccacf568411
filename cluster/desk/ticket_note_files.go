// SPDX-License-Identifier: Apache-2.0

package desk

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
