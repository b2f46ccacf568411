// SPDX-License-Identifier: Apache-2.0

package desktest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"sync"

	"refdesk/cluster/desk"
)

// Blobs is an in-memory desk.Blobs. The zero value is ready to use.
type Blobs struct {
	mu      sync.Mutex
	all     map[string][]byte
	refusal error
}

var _ desk.Blobs = (*Blobs)(nil)

// Refuse makes later Put calls fail with err, to simulate a lost quorum. Pass nil to reset it.
func (b *Blobs) Refuse(err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.refusal = err
}

// Put implements desk.Blobs.
func (b *Blobs) Put(_ context.Context, r io.Reader, limit int64) (hash string, size int64, err error) {
	data, err := io.ReadAll(io.LimitReader(r, limit+1))
	if err != nil {
		return "", 0, err
	}
	if int64(len(data)) > limit {
		return "", 0, &desk.Error{Code: desk.Invalid, Field: desk.FieldSize}
	}

	sum := sha256.Sum256(data)
	hash = hex.EncodeToString(sum[:])
	b.mu.Lock()
	defer b.mu.Unlock()

	if b.refusal != nil {
		return "", 0, b.refusal
	}
	if b.all == nil {
		b.all = map[string][]byte{}
	}

	b.all[hash] = data
	return hash, int64(len(data)), nil
}

// Open implements desk.Blobs.
func (b *Blobs) Open(_ context.Context, hash string) (io.ReadSeekCloser, int64, error) {
	data := b.Get(hash)
	if data == nil {
		return nil, 0, &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
	}
	return OpenFile(data), int64(len(data)), nil
}

// OpenFile returns an in-memory file that contains data.
func OpenFile(data []byte) io.ReadSeekCloser {
	return struct {
		*bytes.Reader
		io.Closer
	}{bytes.NewReader(data), io.NopCloser(nil)}
}

// Get returns a blob's content, or nil if it does not exist.
func (b *Blobs) Get(hash string) []byte {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.all[hash]
}
