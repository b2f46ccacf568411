// SPDX-License-Identifier: Apache-2.0

package desk

// isPublic reports whether knowing a file's ID is enough to read it.
func (r Reader) isPublic(f *File) bool {
	drafted := f.unsent() && (f.ForDraft || inDraft(r.src, f))
	return !f.StaffOnly && !drafted && !r.IsNoteFile(f)
}

// PublicFile is like File, for a client that has not signed in. The files of drafts, internal notes and
// staff-only FAQs are NotFound. The caller must also check IsUnpublishedUpload.
func (r Reader) PublicFile(id string) (*File, error) {
	f, err := r.File(id)
	switch {
	case err != nil:
		return nil, err
	case !r.isPublic(f):
		return nil, refuseField(NotFound, FieldFile)
	case f.Chat != 0 && loadOr(r.src, &ChatMessage{Chat: f.Chat, Number: f.MessageNumber}).Removed():
		return &File{ID: id}, nil // before level 9, redacting its name left it stored
	}
	return f, nil
}

// DraftFile is like PublicFile for the actor's own uploads, but includes those in drafts.
func (r Reader) DraftFile(id string) (*File, error) {
	if f, err := r.Upload(id); err != nil || (f.unsent() && !f.Discarded) {
		return f, err
	}
	return r.PublicFile(id)
}
