// SPDX-License-Identifier: Apache-2.0

package files

import (
	"bufio"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"io"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/photo"
	"refdesk/gateway/web"
)

// Body is the body limit of routes that receive a file in a multipart form.
var Body = web.UploadBody(desk.MaxFile, desk.MaxFile+web.MaxBody)

// ReplyBody is like Body for the files of a ticket's reply box.
var ReplyBody = web.UploadBody(desk.MaxReplyFile, desk.MaxReplyFile+web.MaxBody)

// maxID is the maximum length of a client's ID for an upload.
const maxID = 64

// Upload is a file that was received. A majority of the nodes has stored its content, and no record
// refers to it yet.
type Upload struct {
	ID   string // the client's id, "" if it sent none
	Hash string
	Name string // without characters that are unsafe in a name
	Type string // detected from the content
	Size uint64
	Seen string // the part "seen" of a patron's upload, "" if there is none
}

// Command returns the command that sends the file in a chat.
func (u Upload) Command(chat uint64) *desk.PostFile {
	return &desk.PostFile{
		Chat: chat,
		ID:   u.ID,
		File: rand.Text(),
		Hash: u.Hash,
		Name: u.Name,
		Type: u.Type,
		Size: u.Size,
	}
}

// AttachmentCommand returns the command that stores the file as a pending attachment. A retry with the same
// upload ID in the same session yields the same file ID.
func (u Upload) AttachmentCommand(session string) *desk.AddFile {
	id := rand.Text()
	if u.ID != "" {
		sum := sha256.Sum256([]byte(session + "\x00" + u.ID))
		id = base64.RawURLEncoding.EncodeToString(sum[:])
	}
	return &desk.AddFile{File: id, Hash: u.Hash, Name: u.Name, Type: u.Type, Size: u.Size}
}

// Receive reads a multipart body (RFC 7578) with a "file" part and optional "id" and "seen" parts, in
// any order. Other parts are ignored. Concurrent uploads are limited per key. Client errors are of type
// *web.Problem.
func (s *Service) Receive(r *http.Request, key string) (Upload, error) {
	return s.receive(r, key, desk.MaxFile)
}

// ReceiveForReply is like Receive for a route with ReplyBody.
func (s *Service) ReceiveForReply(r *http.Request, key string) (Upload, error) {
	u, err := s.receive(r, key, desk.MaxReplyFile)
	if errors.Is(err, ErrTooLarge) {
		err = web.TooLarge(ReplyBody.TooLarge)
	}
	return u, err
}

func (s *Service) receive(r *http.Request, key string, limit int64) (Upload, error) {
	release, ok := s.uploads.Take(key)
	if !ok {
		return Upload{}, web.Throttled(5*time.Second, "Too many files at once; send this one again with the same id.")
	}
	defer release()

	parts, err := NewParts(r)
	if err != nil {
		return Upload{}, err
	}

	u, err := s.readParts(r.Context(), parts, limit)
	if err == nil && u.Hash == "" {
		err = web.Invalid("file", "The request contains no file.")
	}
	return u, err
}

// readParts reads the parts of the body.
func (s *Service) readParts(ctx context.Context, parts *Parts, limit int64) (u Upload, err error) {
	for {
		p, err := parts.Next()
		if p == nil {
			return u, err
		}

		switch p.FormName() {
		case "id":
			u.ID, err = readValue(p)
		case "seen":
			u.Seen, err = readValue(p)
		case "file":
			if u.Hash != "" {
				return u, web.Invalid("file", "One file at a time.")
			}
			err = parts.ReadUpTo(limit, func() error { return s.storeFile(ctx, PartName(p), p, limit, &u) })
		}
		if err != nil {
			return u, err
		}
	}
}

// readValue reads a short text part. It stops after one byte more than an ID can have.
func readValue(part io.Reader) (string, error) {
	value, err := io.ReadAll(io.LimitReader(part, maxID+1))
	if err != nil {
		return "", BodyProblem(err)
	}
	return string(value), nil
}

// Store is like ReceiveForReply, for a file that does not come from a request.
func (s *Service) Store(ctx context.Context, name string, content io.Reader) (u Upload, err error) {
	err = s.storeFile(ctx, desk.FileName(name), content, desk.MaxReplyFile, &u)
	return u, err
}

// storeFile stores a file on a majority of the nodes. The file is streamed, never held
// in memory.
func (s *Service) storeFile(ctx context.Context, name string, content io.Reader, limit int64, u *Upload) error {
	in := &errorReader{r: content}
	file := bufio.NewReaderSize(in, sniffLen)
	head, err := file.Peek(sniffLen)
	if err != nil && !errors.Is(err, io.EOF) {
		return BodyProblem(err)
	}
	if len(head) == 0 {
		return web.Invalid("file", "The file is empty.")
	}

	u.Name = name
	u.Type = TypeOf(head, u.Name)
	hash, size, err := PutPhoto(ctx, s.blobs, file, limit)
	switch {
	case in.err != nil:
		return BodyProblem(in.err)
	case errors.Is(err, &desk.Error{Code: desk.Busy, Field: desk.FieldDisk}):
		return web.Unavailable(time.Minute, "This node has no disk space for files; try another.")
	case err != nil:
		return UploadProblem(err)
	}

	u.Hash = hash
	u.Size = uint64(size)
	return nil
}

// PutPhoto stores a file in blobs, stripping location metadata if it is a photo. It reads file to
// EOF.
func PutPhoto(ctx context.Context, blobs desk.Blobs, file io.Reader, limit int64) (hash string, size int64, err error) {
	stripped, err := photo.Strip(file)
	if err != nil {
		return "", 0, err
	}
	defer func() { _ = stripped.Close() }()

	hash, size, err = blobs.Put(ctx, stripped, limit)
	if err == nil {
		_, err = io.Copy(io.Discard, file) // trailing data after an image is not stored
	}
	return hash, size, err
}

// DamagedPhoto returns the problem for a photo that photo.Strip cannot parse.
func DamagedPhoto() error {
	return web.Invalid("file", "This photo is damaged, so its location data can't be removed. Open it, save it as a new picture, and send that.")
}

// errorReader records read errors, to distinguish a broken upload from a disk failure.
type errorReader struct {
	r   io.Reader
	err error
}

// Read implements io.Reader.
func (e *errorReader) Read(b []byte) (int, error) {
	n, err := e.r.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		e.err = err
	}
	return n, err
}

// UploadProblem converts the domain's errors about a file to problems that explain them. Other
// errors are returned as they are.
func UploadProblem(err error) error {
	switch {
	case errors.Is(err, photo.ErrDamaged):
		return DamagedPhoto()
	case errors.Is(err, &desk.Error{Code: desk.Busy, Field: desk.FieldFiles}):
		return web.Invalid("files", "This chat has reached its file limit.")
	case errors.Is(err, &desk.Error{Code: desk.Invalid, Field: desk.FieldSize}):
		return ErrTooLarge
	}
	return err
}
