// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// DraftUpload links a file of a draft reply to the XMPP message that added it, for undo and retraction.
type DraftUpload struct {
	File  string
	ID    string // of the message
	Lines uint64 // the draft's line count after that message
}

// Attachable reports whether an upload is still free to become an attachment of any reply.
func (f *File) Attachable() bool { return f.unsent() }

// CurrentUploads returns those of Uploads whose files are still in the reply.
func (d *Draft) CurrentUploads() []DraftUpload {
	return slices.DeleteFunc(slices.Clone(d.Uploads), func(u DraftUpload) bool { return !slices.Contains(d.Options.Files, u.File) })
}

// linkUploads records that the message with this ID has added files.
func (d *Draft) linkUploads(id string, files []string) {
	for _, file := range files {
		others := slices.DeleteFunc(d.CurrentUploads(), func(u DraftUpload) bool { return u.File == file })
		d.Uploads = append(others, DraftUpload{File: file, ID: id, Lines: uint64(len(d.Lines))})
	}
}

// linkLastMessage records that the message with this ID has added the last line.
func (d *Draft) linkLastMessage(id string) {
	if id != "" {
		d.IDs = slices.Concat(d.IDs, make([]string, len(d.Lines)-1-len(d.IDs)), []string{id})
	}
}

// SetDraftOmitted sets Omitted in the actor's draft.
type SetDraftOmitted struct {
	Ticket uint64
	Count  uint64
}

func (x *SetDraftOmitted) apply(s *state) (Result, error) {
	t, d, err := s.actorDraft(x.Ticket)
	if err != nil {
		return Result{}, err
	}

	d.Omitted = x.Count
	d.At = s.now
	putOrRemove(s, d, !d.empty())

	result := s.emitDraftChanged(t, d)
	result.Ticket = t.Number
	return result, nil
}
