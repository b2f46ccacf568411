// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"time"
)

// The files of a draft are unsent uploads, which do not expire while a draft of their owner lists them.
// Only their owner can open them. A file that is taken out of its last draft is discarded: it cannot be
// opened and counts towards no limit, but a page that is still open can put it back.

// discardedFileTTL is how long a discarded file is kept. The ticket page's draft.ts depends on it.
const discardedFileTTL = time.Hour

// files returns the IDs of all files in a draft.
func (d *Draft) files() []string { return slices.Concat(d.Options.Files, d.NoteFiles, d.Forward.Files) }

// joinFiles appends those of more that ids lacks.
func joinFiles(ids, more []string) []string {
	ids = slices.Clone(ids)
	for _, id := range more {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

func includesFiles(ids, some []string) bool { return len(joinFiles(ids, some)) == len(ids) }

// ownUploads returns those IDs that name an existing upload of the actor.
func (s *state) ownUploads(ids []string) []string {
	return slices.DeleteFunc(joinFiles(nil, firstN(ids, maxUnsentFiles)), func(id string) bool {
		_, err := s.ownUpload(id)
		return err != nil
	})
}

// expireFile removes a file whose time is up, unless it is in a draft.
func (s *state) expireFile(f *File) {
	if inDraft(s.tx, f) {
		s.renewUpload(f)
	} else {
		s.removeFile(f)
	}
}

func inDraft(src ReadTx, f *File) bool {
	drafts := scan[Draft](src, Range{Prefix: string(staffKey(f.Owner))})
	return slices.ContainsFunc(drafts, func(d *Draft) bool { return slices.Contains(d.files(), f.ID) }) ||
		slices.Contains(loadOr(src, &NewTicketDraft{Account: f.Owner}).Files, f.ID)
}

// renewUpload treats a file as if it had just been uploaded.
func (s *state) renewUpload(f *File) {
	f.Discarded = false
	f.At = s.now
	f.Expires = s.now.Add(unsentFileTTL)
	put(s, f)
}

// removeDraft permanently deletes a draft and its files, for retention or erasure.
func (s *state) removeDraft(d *Draft) {
	remove(s, d)
	s.removeUploads(d.files())
}

// removeUploads deletes those of the files that are neither sent nor in a draft.
func (s *state) removeUploads(ids []string) {
	for _, id := range ids {
		if f := get[File](s, fileKey(id)); f != nil && f.unsent() && !inDraft(s.tx, f) {
			s.removeFile(f)
		}
	}
}

// detachFiles takes the files off a withdrawn reply and its copies, and returns their IDs. They become
// unsent uploads again, unless another entry has them too.
func (s *state) detachFiles(copies []*TicketEntry) (ids []string) {
	for _, c := range copies {
		if a := get[attachments](s, c.key()); a != nil {
			ids = joinFiles(ids, a.Files)
			remove(s, a)
		}
	}

	for _, id := range ids {
		inUse := slices.ContainsFunc(copies, func(c *TicketEntry) bool { return s.attached(s.resolveTicket(c.Ticket), id) })
		if f := get[File](s, fileKey(id)); f != nil && !f.Gone() && f.Chat == 0 && !inUse {
			s.renewUpload(f)
		}
	}
	return ids
}

// draftFilesOf returns the IDs of a record's files, if it is a draft.
func draftFilesOf(r record) []string {
	switch d := r.(type) {
	case *Draft:
		return d.files()
	case *NewTicketDraft:
		return d.Files
	}
	return nil
}

// trackDraftFiles notes the files that a write adds to a draft or takes out of it. Either record may be nil.
func (s *state) trackDraftFiles(before, after record) {
	was := draftFilesOf(before)
	now := draftFilesOf(after)
	if !slices.Equal(was, now) {
		s.movedFiles = slices.Concat(s.movedFiles, was, now)
	}
}

// settleDraftFiles updates the tracked files at the end of a command, when it is known whether they were
// sent or have moved to another draft.
func (s *state) settleDraftFiles() {
	_, final := s.env.Command.(*DiscardDraft) // no front end offers to undo it
	for _, id := range unique(s.movedFiles) {
		f := get[File](s, fileKey(id))
		if f == nil || !f.unsent() {
			continue
		}

		f.ForDraft = true
		switch {
		case inDraft(s.tx, f):
			s.renewUpload(f)
		case final:
			s.removeFile(f)
		default:
			f.Discarded = true
			f.At = s.now
			f.Expires = s.now.Add(discardedFileTTL)
			put(s, f)
		}
	}
}
