// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"strings"
	"time"
)

// Limits on files in chats. Attachments of incoming emails are part of the mail.
const (
	MaxFile          = 10 << 20 // bytes per file
	maxChatFiles     = 100      // per chat, from all senders
	maxChatFileBytes = 100 << 20
	maxPatronFiles   = 20  // per chat, from the patron
	maxUnsentFiles   = 100 // unsent uploads per staff member
	maxFileName      = 120 // bytes
	maxFileType      = 100
)

// Retention of files that don't belong to a chat.
const (
	unsentFileTTL = 24 * time.Hour                        // uploaded and never sent
	sharedFileTTL = DefaultRetentionDays * 24 * time.Hour // sent to a colleague
)

// File is the metadata of a file sent in a chat or uploaded by staff. The cluster stores the
// content under its hash, which several records can share.
type File struct {
	ID            string // random secret in the file's URL; knowing it grants read access
	Hash          string // hex SHA-256 of the content; "" = the file and its name were deleted
	Name          string `text:"words"` // the sender's file name, sanitised by FileName
	Type          string // media type from the sender, without parameters
	Size          uint64 // bytes
	Owner         string `departure:"history"` // account that uploaded it; "" = the patron
	Chat          uint64 // 0 = not sent in a chat
	MessageNumber uint64 // its message in the chat
	At            Time
	Expires       Time // 0 = kept as long as its chat message, email reply or FAQ

	StaffOnly bool `since:"7"` // an image of a staff-only FAQ, which the files host must not serve

	Width uint64 `since:"15"` // see StaffFile.Width

	// These apply only while the file is unsent; see ticket_draft_files.go.
	ForDraft  bool `since:"9"` // it was uploaded for a ticket's draft, or has been in one
	Discarded bool `since:"9"` // it has left its draft, and is kept only for Restore draft
}

const fileTable Table = "file"

func fileKey(id string) key         { return key("").word(id) }
func (f *File) table() Table        { return fileTable }
func (f *File) key() key            { return fileKey(f.ID) }
func hashEntry(h string) IndexEntry { return IndexEntry{byHash, string(key("").word(h))} }

func (f *File) entries() []IndexEntry {
	out := expiry(f.Expires)
	if f.Chat != 0 {
		out = append(out, IndexEntry{byChat, string(key("").num(f.Chat).num(f.MessageNumber))})
	}
	if f.Hash == "" {
		return out
	}
	if f.unsent() && !f.Discarded {
		out = append(out, IndexEntry{byAccount, string(key("").word(f.Owner))})
	}

	return append(out, hashEntry(f.Hash))
}

// Gone reports whether the file was deleted, by retention, a redaction or an erasure.
func (f *File) Gone() bool { return f.Hash == "" }

// unsent reports whether the file was uploaded but not sent yet.
func (f *File) unsent() bool {
	return f.Chat == 0 && f.Expires != 0 && f.Expires.Sub(f.At) <= unsentFileTTL
}

// newFile validates and sanitises a sender's untrusted file metadata.
func (s *state) newFile(id, hash, name, mediaType string, size, limit uint64) (*File, error) {
	switch {
	case !validFileID(id):
		return nil, refuseField(Invalid, FieldFile)
	case !isHexHash(hash):
		return nil, refuseField(Invalid, FieldHash)
	case size > limit:
		return nil, refuseField(Invalid, FieldSize)
	}
	return &File{ID: id, Hash: hash, Name: cleanFileName(name, s.maskLiveCards), Type: fileType(mediaType), Size: size}, nil
}

// validFileID reports whether an id is valid, and long enough to be a secret: 22 to 64 letters, digits,
// dashes and underscores.
func validFileID(id string) bool {
	return len(id) >= 22 && len(id) <= 64 && onlyOf(id, letters+digitsOnly+"-_")
}

// fileType returns a media type without its parameters (RFC 6838 §4.2), or application/octet-stream
// if it is malformed.
func fileType(t string) string {
	t, _, _ = strings.Cut(strings.ToLower(t), ";")
	t = strings.TrimSpace(t)
	top, sub, _ := strings.Cut(t, "/")
	set := lowerLetters + digitsOnly + "!#$&-^_.+"
	if top == "" || sub == "" || len(t) > maxFileType || !onlyOf(top, set) || !onlyOf(sub, set) {
		return "application/octet-stream"
	}
	return t
}

// removeFile deletes a file and keeps its record as a tombstone.
func (s *state) removeFile(f *File) {
	hash := f.Hash
	f.Hash = ""
	f.Name = ""
	f.Type = ""
	f.Size = 0
	f.Expires = 0
	put(s, f)
	s.releaseFiles(hash)
}

// removeFiles deletes all files of a chat and returns their number.
func (s *state) removeFiles(chat uint64) int {
	found := filesOf(s.tx, chat)
	for _, f := range found {
		s.removeFile(f)
	}
	return len(found)
}

func filesOf(src ReadTx, chat uint64) []*File {
	return scan[File](src, Range{Index: byChat, Prefix: string(chatKey(chat))})
}

// fileOf returns the file of a message; nil if there is none.
func fileOf(src ReadTx, chat, line uint64) *File {
	return scanFirst[File](src, Range{Index: byChat, Prefix: string(chatMessageKey(chat, line))})
}

// File returns a file by its secret ID, without further authorization. It also returns deleted
// files; see Gone.
func (r Reader) File(id string) (*File, error) {
	if !validFileID(id) {
		return nil, refuseField(NotFound, FieldFile)
	}
	return readOne[File](r, fileKey(id), FieldFile)
}

// ChatFiles lists the files of a chat in the order of their messages, including deleted ones.
func (r Reader) ChatFiles(chat uint64) ([]*File, error) {
	if _, lines, err := r.chat(chat); !lines {
		return nil, err
	}
	return filesOf(r.src, chat), nil
}

// ChatMessageFile returns the file of a message of the kind FileMessage.
func (r Reader) ChatMessageFile(chat, line uint64) (*File, error) {
	if _, lines, err := r.chat(chat); !lines {
		return nil, firstError(err, refuseField(NotFound, FieldFile))
	}
	f := fileOf(r.src, chat, line)
	if f == nil {
		return nil, refuseField(NotFound, FieldFile)
	}
	return f, nil
}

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
