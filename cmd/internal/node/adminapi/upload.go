// SPDX-License-Identifier: Apache-2.0

package adminapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/jobs"
	"refdesk/gateway/ops/importer"
)

// UploadPart is one chunk of a file to import.
type UploadPart struct {
	Upload string // upload ID, chosen by the client
	At     int    // byte offset; 0 starts a new upload
	Data   []byte
}

// partSize is the size of a part in bytes.
const partSize = 40 << 10

// maxUploads limits concurrent uploads.
const maxUploads = 8

// uploadSet reassembles files sent over the admin socket. It keeps them on disk, so that imports take no
// memory while they wait to be read. An upload expires a minute after its last chunk.
type uploadSet struct {
	mu    sync.Mutex
	files map[string]*partialUpload
}

type partialUpload struct {
	file   *os.File
	size   int
	expiry *time.Timer
}

// body returns the file from its start. Closing it frees the disk space.
func (f *partialUpload) body() (*importer.Body, error) {
	if _, err := f.file.Seek(0, io.SeekStart); err != nil {
		return nil, errors.Join(err, f.file.Close())
	}
	return &importer.Body{ReadSeekCloser: f.file, Size: int64(f.size)}, nil
}

var (
	errUploadLost = &ctl.Error{
		Code: "not-found",
		Text: "the node was restarted, or timed out waiting for the rest of the file; import it again",
	}
	errUploadsBusy = &ctl.Error{Code: "busy", Text: "too many imports are under way; try again in a minute"}
)

func (u *uploadSet) add(p UploadPart) error {
	u.mu.Lock()
	defer u.mu.Unlock()

	f := u.files[p.Upload]
	if f == nil && p.At == 0 {
		if len(u.files) == maxUploads {
			return errUploadsBusy
		}
		if u.files == nil {
			u.files = map[string]*partialUpload{}
		}

		file, err := os.CreateTemp("", "import")
		if err != nil {
			return fmt.Errorf("store the file: %w", err)
		}
		_ = os.Remove(file.Name()) // if this fails, the next start removes it

		f = &partialUpload{file: file, expiry: time.AfterFunc(jobs.Lease, func() { u.discard(p.Upload) })}
		u.files[p.Upload] = f
	}

	if f == nil || p.At != f.size {
		return errUploadLost
	}

	n, err := f.file.Write(p.Data)
	f.size += n
	f.expiry.Reset(jobs.Lease)
	if err != nil {
		return fmt.Errorf("store the file: %w", err)
	}
	return nil
}

func (u *uploadSet) discard(name string) {
	if body, err := u.take(name); err == nil {
		_ = body.Close()
	}
}

// take removes an upload and returns its content, which the caller must close.
func (u *uploadSet) take(name string) (*importer.Body, error) {
	u.mu.Lock()
	defer u.mu.Unlock()

	f := u.files[name]
	if f == nil {
		return nil, errUploadLost
	}

	delete(u.files, name)
	f.expiry.Stop()
	return f.body()
}

func (s *Server) receiveChunk(_ context.Context, p UploadPart) (any, error) {
	return nil, s.uploads.add(p)
}

// uploadFile sends a file in chunks to the node running in dir.
func uploadFile(ctx context.Context, dir, upload string, file []byte, report jobs.Progress) error {
	for at := 0; at < len(file) || at == 0; at += partSize {
		report("send it to the node", int64(at), int64(len(file)))
		part := UploadPart{Upload: upload, At: at, Data: file[at:min(at+partSize, len(file))]}
		if err := ctl.Call(ctx, dir, "upload", part, nil); err != nil {
			return err
		}
	}
	return nil
}
