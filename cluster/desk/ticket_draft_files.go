// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// The files of a draft are unsent uploads, which do not expire while a draft of their owner lists them.
// A file that is taken out of a draft thus remains for up to a day, like any other unsent upload.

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
	if s.has(featureWholeDrafts) && s.inDraft(f) {
		s.renewUpload(f)
	} else {
		s.removeFile(f)
	}
}

func (s *state) inDraft(f *File) bool {
	drafts := find[Draft](s, Range{Prefix: string(staffKey(f.Owner))})
	return slices.ContainsFunc(drafts, func(d *Draft) bool { return slices.Contains(d.files(), f.ID) }) ||
		slices.Contains(loadOr(s.tx, &NewTicketDraft{Account: f.Owner}).Files, f.ID)
}

// renewUpload treats a file as if it had just been uploaded.
func (s *state) renewUpload(f *File) {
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
		if f := get[File](s, fileKey(id)); f != nil && f.unsent() && !s.inDraft(f) {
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
