// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
)

// pull is a download from another node, shared by all callers that need the file.
type pull struct {
	done chan struct{}
	err  error
}

// pull fetches a file from another node. The transfer continues when ctx ends, because others may
// be waiting for it.
func (fs *Files) pull(ctx context.Context, h blob.Hash) error {
	if len(fs.peerIDs()) == 0 {
		return fmt.Errorf("%w: %s", blob.ErrNotFound, h)
	}

	fs.mu.Lock()
	if fs.ctx.Err() != nil { // checked under mu, so that no goroutine starts after Stop
		fs.mu.Unlock()
		return consensus.Stopping()
	}

	p := fs.pulls[h]
	if p == nil {
		p = &pull{done: make(chan struct{})}
		fs.pulls[h] = p
		fs.life.Go(func() { fs.runPull(h, p) })
	}
	fs.mu.Unlock()

	select {
	case <-p.done:
		return p.err
	case <-ctx.Done():
		return consensus.ContextError(ctx)
	}
}

func (fs *Files) runPull(h blob.Hash, p *pull) {
	ctx, cancel := context.WithTimeout(fs.ctx, pullTimeout)
	defer cancel()

	select {
	case fs.slots <- struct{}{}:
		p.err = fs.pullFromAny(ctx, h)
		<-fs.slots
	case <-ctx.Done():
		p.err = consensus.NoQuorum()
	}

	if fs.ctx.Err() != nil && p.err != nil {
		p.err = consensus.Stopping()
	}

	fs.mu.Lock()
	delete(fs.pulls, h)
	fs.mu.Unlock()
	close(p.done)
}

// holder is a node that has a file.
type holder struct {
	id   string
	size int64
}

// pullFromAny fetches a file from any node that has it.
func (fs *Files) pullFromAny(ctx context.Context, h blob.Hash) error {
	ctx, cancel := context.WithCancel(ctx)
	var lookups sync.WaitGroup
	defer lookups.Wait()
	defer cancel()

	next, unreachable := fs.findHolders(ctx, h, &lookups)
	seen, err := tryHolders(next, func(first holder, rest func() (holder, bool)) error {
		return fs.fetchFrom(ctx, h, first, rest)
	})
	switch {
	case seen > 0 && (err == nil || errors.Is(err, blob.ErrFull)):
		return err
	case seen == 0 && unreachable() == 0:
		return fmt.Errorf("%w: %s", blob.ErrNotFound, h)
	case seen > 0 && ctx.Err() == nil:
		fs.log.Warn("fetch file from a peer", "file", h.String(), "err", err)
	}

	return consensus.NoQuorum()
}

// tryHolders calls fetch for each holder until one succeeds. It returns the number of holders seen
// and the last error.
func tryHolders(next func() (holder, bool), fetch func(first holder, rest func() (holder, bool)) error) (int, error) {
	var seen []holder
	nextAndRecord := func() (holder, bool) {
		x, ok := next()
		if ok {
			seen = append(seen, x)
		}
		return x, ok
	}

	var err error
	for first, ok := nextAndRecord(); ok; first, ok = nextAndRecord() {
		if err = fetch(first, nextAndRecord); err == nil || errors.Is(err, blob.ErrFull) {
			return len(seen), err
		}
	}

	if len(seen) < 2 {
		return len(seen), err
	}

	// One holder may have spoiled a resumed download with corrupt or truncated data. Try each on
	// its own.
	for _, x := range seen {
		if err = fetch(x, noMoreHolders); err == nil {
			break
		}
	}
	return len(seen), err
}

func noMoreHolders() (holder, bool) { return holder{}, false }

// fetchFrom fetches a file from a node. If the connection breaks, it continues with the holders that
// next returns.
func (fs *Files) fetchFrom(ctx context.Context, h blob.Hash, first holder, next func() (holder, bool)) error {
	s := &resumingReader{
		size: first.size,
		from: first,
		next: next,
		open: func(id string, offset int64) (io.ReadCloser, int64, error) {
			return fs.port.PullBlob(ctx, id, h, offset)
		},
	}
	defer s.close()

	return fs.store.PutRef(ctx, blob.Ref{Hash: h, Size: s.size}, s)
}

// findHolders asks all peers concurrently whether they have a file. next yields those that do, in
// response order. Once it has returned false, unreachable returns how many did not respond.
func (fs *Files) findHolders(
	ctx context.Context, h blob.Hash, lookups *sync.WaitGroup,
) (next func() (holder, bool), unreachable func() int) {
	type answer struct {
		holder
		has bool
		err error
	}

	others := fs.peerIDs()
	answers := make(chan answer, len(others))
	for _, id := range others {
		lookups.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
			defer cancel()
			size, has, err := fs.port.HasBlob(ctx, id, h)
			answers <- answer{holder{id, size}, has, err}
		})
	}

	left := len(others)
	failures := 0
	return func() (holder, bool) {
		for ; left > 0; left-- {
			a := <-answers
			if a.err != nil {
				failures++
			} else if a.has {
				left--
				return a.holder, true
			}
		}
		return holder{}, false
	}, func() int { return failures }
}

// resumingReader reads a file from one node and, if the connection breaks, the rest from the next.
type resumingReader struct {
	size int64
	from holder // the first node to try; zero once used
	next func() (holder, bool)
	open func(id string, offset int64) (io.ReadCloser, int64, error)

	offset  int64
	current io.ReadCloser
	err     error // last connection error
}

// Read reads the next bytes from any node that has them.
func (s *resumingReader) Read(b []byte) (int, error) {
	for s.offset < s.size {
		if s.current == nil && !s.connect() {
			return 0, errors.Join(s.err, errIncomplete)
		}

		n, err := s.current.Read(b)
		s.offset += int64(n)
		if err != nil {
			s.err = err
			s.close()
		}
		if n > 0 {
			return n, nil
		}
	}
	return 0, io.EOF
}

var errIncomplete = errors.New("no node could send the rest of the file")

// connect continues with the next node that has the file in the same size.
func (s *resumingReader) connect() bool {
	for {
		x := s.from
		s.from = holder{}
		if x.id == "" {
			var ok bool
			x, ok = s.next()
			if !ok {
				return false
			}
		}

		if x.size != s.size {
			continue
		}

		r, size, err := s.open(x.id, s.offset)
		if err == nil && size == s.size {
			s.current = r
			return true
		}
		if err == nil {
			r.Close()
		}

		s.err = err
	}
}

func (s *resumingReader) close() {
	if s.current != nil {
		s.current.Close()
		s.current = nil
	}
}
