// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"time"
)

// An Extractor keeps this many messages, each for this long after its last use.
const (
	maxKeptMessages = 4
	keptMessageTTL  = time.Minute
)

// Extractor extracts several attachments of a message at the cost of reading it once. It keeps the
// attachments of the latest messages in temporary files for a minute, so callers must check on every
// call that the message may still be read. The zero value is ready for concurrent use.
type Extractor struct {
	mu   sync.Mutex
	kept []*keptMessage // least recently used first
}

type keptMessage struct {
	id     string
	users  int // guarded by Extractor.mu
	expiry *time.Timer

	loading chan struct{} // semaphore that guards content while it has users
	content *unpacked
}

// Extract is like the function Extract. id identifies the message's content, such as by its hash.
func (e *Extractor) Extract(ctx context.Context, id string, open func() (io.ReadCloser, error), file int, w io.Writer) error {
	m := e.acquire(id)
	defer e.release(m)

	content, err := m.load(ctx, open)
	if errors.Is(err, errNoSpool) { // attachments must still open when the disk is full
		return Extract(ctx, open, file, w)
	}
	if err != nil {
		return err
	}
	return content.copyTo(w, file)
}

// Clear deletes the temporary files without waiting for them to expire. Running calls finish first.
func (e *Extractor) Clear() {
	e.mu.Lock()
	defer e.mu.Unlock()

	for len(e.kept) > 0 {
		e.evict(e.kept[0])
	}
}

// load unpacks the message, unless another call has. After a failure, the next call tries again.
func (m *keptMessage) load(ctx context.Context, open func() (io.ReadCloser, error)) (_ *unpacked, err error) {
	select {
	case m.loading <- struct{}{}:
		defer func() { <-m.loading }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	if m.content == nil {
		m.content, err = unpack(ctx, open)
	}
	return m.content, err
}

func (e *Extractor) acquire(id string) (m *keptMessage) {
	e.mu.Lock()
	defer e.mu.Unlock()

	if i := slices.IndexFunc(e.kept, func(k *keptMessage) bool { return k.id == id }); i >= 0 {
		m = e.kept[i]
		e.kept = slices.Delete(e.kept, i, i+1)
		m.expiry.Reset(keptMessageTTL)
	} else {
		m = &keptMessage{id: id, loading: make(chan struct{}, 1)}
		m.expiry = time.AfterFunc(keptMessageTTL, func() {
			e.mu.Lock()
			defer e.mu.Unlock()
			e.evict(m)
		})
	}

	m.users++
	e.kept = append(e.kept, m)
	if len(e.kept) > maxKeptMessages {
		e.evict(e.kept[0])
	}
	return m
}

func (e *Extractor) release(m *keptMessage) {
	e.mu.Lock()
	defer e.mu.Unlock()

	m.users--
	if !slices.Contains(e.kept, m) {
		e.evict(m)
	}
}

// evict forgets a message, and closes its files unless they are in use. The caller holds e.mu.
func (e *Extractor) evict(m *keptMessage) {
	m.expiry.Stop()
	e.kept = slices.DeleteFunc(e.kept, func(k *keptMessage) bool { return k == m })
	if m.users == 0 && m.content != nil {
		m.content.close()
		m.content = nil
	}
}
