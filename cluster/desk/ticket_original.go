// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// An original email cannot be edited, so redaction and erasure delete it. Its attachments exist only
// inside it, and Apply cannot read files, so that takes two steps. discardOriginal hides the email at
// once. The leader's bridge then extracts the attachments and proposes SaveAttachments, which removes
// the last references to the email.

// FileSource locates the content of an attachment. The zero value means that it was removed.
type FileSource struct {
	Hash string // of the file, or of the email that contains it
	Part uint64 // its position among that email's attachments, from 1; 0 = Hash is the file itself
}

// FileSource returns where e.Files[i] is stored.
func (e *TicketEntry) FileSource(i int) FileSource {
	switch {
	case i < len(e.Saved):
		return e.Saved[i]
	case e.Blob != "":
		return FileSource{e.Blob, uint64(i + 1)}
	}
	return FileSource{}
}

func (f CopiedFile) source() FileSource { return FileSource{f.Hash, f.Part} }

// fileReferences lists the files that an entry has saved or copied.
func (e *TicketEntry) fileReferences() []FileSource {
	sources := slices.Clone(e.Saved)
	for _, f := range e.Copied {
		sources = append(sources, f.source())
	}
	return sources
}

// isContainer reports whether an attachment is itself an email. Its text may be part of the entry's,
// and the files in it are listed after it.
func (f MailFile) isContainer() bool {
	types := []string{"message/rfc822", "message/global", "application/ms-tnef", "application/vnd.ms-tnef"}
	return slices.Contains(types, f.Type) || strings.EqualFold(f.Name, "winmail.dat")
}

// discardedMail marks an original email that is stored only until its attachments are saved.
type discardedMail struct{ Hash string }

func (m *discardedMail) table() Table { return "discarded-mail" }
func (m *discardedMail) key() key     { return key("").word(m.Hash) }

// hasSoleOriginal reports whether an entry's original email may have content that the entry lacks.
func (e *TicketEntry) hasSoleOriginal() bool {
	incomplete := slices.ContainsFunc(e.Problems, func(p string) bool { return p != ProblemPatronRepliedToForward })
	return e.Blob != "" && (incomplete || e.Truncated || e.QuoteMasked || e.RemotePictures > 0 || e.CharsetAssumed)
}

// discardOriginal stores an entry without its original email, if it has one. It keeps the attachments.
func (s *state) discardOriginal(e *TicketEntry) {
	s.preview.addOriginal(e)

	hashes := e.blobHashes()
	if e.Blob != "" {
		e.Saved = make([]FileSource, len(e.Files))
		for i, f := range e.Files {
			if f.Size > 0 {
				e.Saved[i] = FileSource{e.Blob, uint64(i + 1)}
				put(s, &discardedMail{Hash: e.Blob})
			}
		}
		e.OriginalGone = true
	}

	e.Blob = ""
	e.BlobSize = 0
	e.Variants = nil
	put(s, e)
	s.releaseFiles(hashes...)
}

// removeMailFile deletes e.Files[i] and its copies in forwards. A placeholder stays, so that the other
// files keep their numbers.
func (s *state) removeMailFile(e *TicketEntry, i int) {
	s.discardOriginal(e)

	source := e.FileSource(i)
	e.Files[i] = MailFile{Name: redactedMask}
	if i < len(e.Saved) {
		e.Saved[i] = FileSource{}
	}
	put(s, e)

	s.removeCopiedFiles(e.Ticket, source)
	s.releaseFiles(source.Hash)
}

// removeContainers deletes the attached emails among an entry's first n files.
func (s *state) removeContainers(e *TicketEntry, n int) {
	for i, f := range e.Files[:n] {
		if f.isContainer() {
			s.removeMailFile(e, i)
		}
	}
}

// DiscardedMail is an original email whose attachments have yet to be saved.
type DiscardedMail struct {
	Hash  string
	Parts []uint64 // the attachments that are still needed, as in FileSource
}

// DiscardedMails lists up to limit emails that await SaveAttachments. Only nodes may call it.
func (r Reader) DiscardedMails(limit int) (out []DiscardedMail) {
	for _, m := range scanAuthorized[discardedMail](r, NodeOperations, Range{Limit: limit}) {
		var parts []uint64
		for _, e := range entriesWithFile(r.src, m.Hash) {
			for _, f := range e.fileReferences() {
				if f.Hash == m.Hash && f.Part != 0 && !slices.Contains(parts, f.Part) {
					parts = append(parts, f.Part)
				}
			}
		}
		out = append(out, DiscardedMail{m.Hash, parts})
	}
	return out
}

func entriesWithFile(src ReadTx, hash string) []*TicketEntry {
	return scan[TicketEntry](src, Range{Index: byHash, Prefix: hashEntry(hash).Value})
}

// SavedPart is an attachment that was extracted from an email.
type SavedPart struct {
	Part uint64
	Hash string // "" = the email is lost
}

// SaveAttachments replaces the references to a DiscardedMail with its extracted attachments. A
// majority of the nodes must have them. It is a Conflict if Parts lacks one that is needed.
type SaveAttachments struct {
	Mail  string
	Parts []SavedPart
}

func (x *SaveAttachments) fileHashes() (hashes []string) {
	for _, p := range x.Parts {
		hashes = append(hashes, p.Hash)
	}
	return hashes
}

func (x *SaveAttachments) apply(s *state) (Result, error) {
	malformed := func(p SavedPart) bool { return p.Hash != "" && !isHexHash(p.Hash) }
	if !isHexHash(x.Mail) || slices.ContainsFunc(x.Parts, malformed) {
		return Result{}, refuseField(Invalid, FieldHash)
	}

	for _, e := range entriesWithFile(s.tx, x.Mail) {
		if !x.repoint(e) {
			return Result{}, refuseField(Conflict, FieldFiles)
		}
		put(s, e)
	}

	remove(s, &discardedMail{Hash: x.Mail})
	s.releaseFiles(append(x.fileHashes(), x.Mail)...) // a part may have been redacted meanwhile
	return s.emit(Event{Kind: ContentRemoved}), nil
}

// repoint makes an entry refer to the extracted files, and reports whether all of them were supplied.
func (x *SaveAttachments) repoint(e *TicketEntry) bool {
	complete := true
	replace := func(hash *string, part *uint64) {
		if *hash != x.Mail || *part == 0 {
			return
		}

		i := slices.IndexFunc(x.Parts, func(p SavedPart) bool { return p.Part == *part })
		if i < 0 {
			complete = false
			return
		}
		*hash = x.Parts[i].Hash
		*part = 0
	}

	for i := range e.Saved {
		replace(&e.Saved[i].Hash, &e.Saved[i].Part)
	}
	for i := range e.Copied {
		replace(&e.Copied[i].Hash, &e.Copied[i].Part)
	}
	e.Copied = slices.DeleteFunc(e.Copied, func(f CopiedFile) bool { return f.Hash == "" })
	return complete
}
