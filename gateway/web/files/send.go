// SPDX-License-Identifier: Apache-2.0

package files

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web"
)

// sendTimeout is how long sending a file to a slow client may take.
const sendTimeout = 10 * time.Minute

// writeFile serves a file for GET and HEAD, including range requests. If it returns an error, it
// has written nothing.
func (s *Service) writeFile(w http.ResponseWriter, r *http.Request) error {
	f, err := s.findFile(r.Context(), r.PathValue("id"))
	switch {
	case desk.IsNotFound(err):
		return web.NewProblem(http.StatusNotFound, web.CodeNotFound,
			"There is no file at this address. Check that you copied the whole link.")
	case err != nil:
		return err
	}
	return s.Send(w, r, f)
}

// Send serves a file to a client that the caller has authorized. If it returns an error, it has
// written nothing.
func (s *Service) Send(w http.ResponseWriter, r *http.Request, f *desk.File) error {
	if f.Gone() {
		return web.NewProblem(http.StatusGone, web.CodeGone,
			"This file was removed. The library keeps files for a limited time.")
	}

	body, _, err := s.blobs.Open(r.Context(), f.Hash)
	if err != nil {
		return fmt.Errorf("open the file of chat %d: %w", f.Chat, err)
	}
	defer func() { _ = body.Close() }()

	head := make([]byte, sniffLen)
	n, err := io.ReadFull(body, head)
	if err == nil || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		_, err = body.Seek(0, io.SeekStart)
	}
	if err != nil {
		return fmt.Errorf("read the file of chat %d: %w", f.Chat, err)
	}

	// Ignore errors: httptest.ResponseRecorder does not support deadlines.
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(sendTimeout))
	h := w.Header()
	mediaType := http.DetectContentType(head[:n])
	if IsPicture(mediaType) {
		h.Set("Content-Disposition", disposition("inline", f.Name))
	} else {
		mediaType = inertType(f.Type)
		h.Set("Content-Disposition", disposition("attachment", f.Name))
	}

	h.Set("Content-Type", mediaType)
	// Nothing is cached: the file may be erased later, and the browser may be shared. The ETag lets
	// clients resume a download.
	h.Set("Cache-Control", "no-store")
	h.Set("ETag", `"`+f.Hash[:32]+`"`)
	h.Set("Cross-Origin-Resource-Policy", "cross-origin") // pages of the library may embed it
	h.Set("Referrer-Policy", "no-referrer")
	http.ServeContent(w, r, "", time.Time{}, body)
	return nil
}

// findFile reads a public file's record. Clients fetch an image as soon as they get its URL, possibly from
// a node that is ahead of this one.
func (s *Service) findFile(ctx context.Context, id string) (*desk.File, error) {
	return desk.ReadLatest(ctx, s.store, desk.NodeActor(s.cfg.Node), func(rd desk.Reader) (*desk.File, error) {
		f, err := rd.PublicFile(id)
		if err == nil && s.isUnpublishedPicture(rd, f) {
			return nil, &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
		}
		return f, err
	})
}
