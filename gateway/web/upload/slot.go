// SPDX-License-Identifier: Apache-2.0

package upload

import (
	"crypto/rand"
	"errors"
	"io"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/photo"
	"refdesk/gateway/web"
	"refdesk/gateway/web/files"
)

// octetStream is the media type of a file whose type is unknown.
const octetStream = "application/octet-stream"

// slot is the upload slot of one file (XEP-0363), as it was requested.
type slot struct {
	file        string // the file's future id
	account     string
	name        string
	contentType string // media type
	size        uint64
}

func (s *Service) signSlot(sl slot, until time.Time) string {
	return s.key.Sign("slot", until, sl.file, sl.account, sl.name, sl.contentType, strconv.FormatUint(sl.size, 10))
}

func (s *Service) verifySlot(token string) (sl slot, until time.Time, ok bool) {
	until, f, ok := s.key.Verify("slot", token, 5)
	if !ok {
		return slot{}, until, false
	}
	size, err := strconv.ParseUint(f[4], 10, 64)
	return slot{file: f[0], account: f[1], name: f[2], contentType: f[3], size: size}, until, err == nil
}

// mediaType returns a Content-Type without its parameters.
func mediaType(s string) string {
	kind, _, err := mime.ParseMediaType(s)
	if err != nil || strings.ContainsRune(kind, 0) || len(kind) > 100 {
		return octetStream
	}
	return kind
}

// put handles the PUT to an upload slot (XEP-0363 §5). It responds with 201 once a quorum has
// stored the file. Clients may safely retry.
func (s *Service) put(w http.ResponseWriter, r *http.Request) error {
	setCORSHeaders(w.Header())
	sl, until, ok := s.verifySlot(r.PathValue("slot"))
	switch {
	case !ok:
		return web.NewProblem(http.StatusNotFound, web.CodeNotFound, "There is no upload slot at this URL.")
	case s.cfg.Now().After(until):
		return web.NewProblem(http.StatusForbidden, web.CodeForbidden, "The upload slot has expired; request another.")
	case r.ContentLength >= 0 && uint64(r.ContentLength) != sl.size:
		return web.BadRequest("The slot is for " + strconv.FormatUint(sl.size, 10) + " bytes.")
	}

	if kind := r.Header.Get("Content-Type"); kind != "" && sl.contentType != octetStream && mediaType(kind) != sl.contentType {
		return web.NewProblem(http.StatusUnsupportedMediaType, web.CodeMediaType, "The slot is for the type "+sl.contentType+".")
	}

	release, ok := s.uploads.Take(sl.account)
	if !ok {
		return web.Throttled(5*time.Second, "Too many files at once; send this one again.")
	}
	defer release()

	// Read one extra byte to detect a body that is longer than announced.
	body := &io.LimitedReader{R: r.Body, N: int64(sl.size) + 1}
	hash, size, err := files.PutPhoto(r.Context(), s.blobs, body, desk.MaxFile)
	switch {
	case errors.Is(err, photo.ErrDamaged):
		return files.DamagedPhoto()
	case err == nil && body.N != 1:
		return web.BadRequest("The slot is for " + strconv.FormatUint(sl.size, 10) + " bytes.")
	case err != nil:
		return err
	}

	_, err = s.store.Do(r.Context(), desk.Request{
		Actor: desk.StaffActor(sl.account, ""),
		// The idempotency key makes it safe to retry after a leader change.
		Key:     desk.IdempotencyKey{Kind: desk.KeyWeb, Principal: "upload", ID: rand.Text()},
		Command: &desk.AddFile{File: sl.file, Hash: hash, Name: sl.name, Type: sl.contentType, Size: uint64(size)},
	})
	if errors.Is(err, &desk.Error{Code: desk.Busy, Field: desk.FieldFiles}) {
		return web.Throttled(time.Hour, "Too many files were uploaded and never sent.")
	}
	if err != nil {
		return err
	}

	w.WriteHeader(http.StatusCreated)
	return nil
}

// setCORSHeaders allows uploads from any origin, since the secret URL is the credential (XEP-0363
// §7).
func setCORSHeaders(h http.Header) {
	h.Set("Access-Control-Allow-Origin", "*")
	h.Set("Access-Control-Allow-Methods", "PUT")
	h.Set("Access-Control-Allow-Headers", "Content-Type")
	h.Set("Access-Control-Max-Age", "600")
}

// preflight handles CORS preflight requests from browser-based XMPP clients.
func preflight(w http.ResponseWriter, _ *http.Request) {
	setCORSHeaders(w.Header())
	w.WriteHeader(http.StatusNoContent)
}
