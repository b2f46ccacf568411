// SPDX-License-Identifier: Apache-2.0

package files

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/lifetime"
)

// sharing tracks with which nodes this one has shared all its files since they joined.
type sharing struct {
	mu   sync.Mutex
	done map[string]bool
	busy map[string]bool
	all  time.Time // when ShareAll was last done with all of them
}

// shareHolds is how long a node can leave after ShareAll without doing it again: newer files are on a majority and on their way to
// the others.
const shareHolds = 5 * time.Minute

// SharedLately reports whether ShareAll has recently copied this node's files to all others.
func (fs *Files) SharedLately() bool {
	s := &fs.shared
	s.mu.Lock()
	defer s.mu.Unlock()
	return !s.all.IsZero() && time.Since(s.all) < shareHolds
}

// SharedWith reports whether a node has all files of this one. If not, it starts to copy them.
func (fs *Files) SharedWith(id string) bool {
	s := &fs.shared
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.done[id] || s.busy[id] {
		return s.done[id]
	}
	s.busy[id] = true
	fs.life.Go(func() {
		_, err := fs.pushAll(fs.ctx, id, func(int, int) {})
		if err != nil && fs.ctx.Err() == nil {
			fs.log.Warn("bring all files to a node", "node", id, "err", err)
			lifetime.Sleep(fs.ctx, time.Second)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		s.done[id], s.busy[id] = err == nil, false
	})
	return false
}

// pushAll copies every file of this node to another one, and returns how many that one lacked.
func (fs *Files) pushAll(ctx context.Context, to string, tell func(looked, all int)) (int, error) {
	var all []blob.Ref
	err := fs.store.Walk(func(r blob.Ref) error {
		all = append(all, r)
		return ctx.Err()
	})
	if err != nil {
		return 0, err
	}
	brought := 0
	for i, r := range all {
		lacked, err := fs.pushIfMissing(ctx, to, r.Hash)
		tell(i+1, len(all))
		if err != nil {
			return brought, fmt.Errorf("file %s: %w", r.Hash, err)
		}
		if lacked {
			brought++
		}
	}
	return brought, nil
}

// pushTries is how often a file is tried, a second apart, before pushAll gives up: there may be very many files, and each would be
// tried after a restart.
const pushTries = 5

// pushIfMissing copies a file to another node if it lacks it. It skips files that were erased in the meantime or are damaged here.
func (fs *Files) pushIfMissing(ctx context.Context, to string, h blob.Hash) (lacked bool, err error) {
	for range pushTries {
		if lacked, err = fs.tryPush(ctx, to, h); err == nil {
			return lacked, nil
		}
		if errors.Is(err, blob.ErrDamaged) {
			fs.log.Error("a file can't be brought to a node", "node", to, "file", h.String(), "here", fs.store.Check(ctx, h))
		}
		if _, here := fs.store.Has(h); !here {
			return false, nil
		}
		if !lifetime.Sleep(ctx, time.Second) {
			break
		}
	}
	return false, err
}

func (fs *Files) tryPush(ctx context.Context, to string, h blob.Hash) (lacked bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, pushTime)
	defer cancel()
	if _, has, err := fs.port.HasBlob(ctx, to, h); err != nil || has {
		return false, err
	}
	return true, fs.port.PushBlob(ctx, to, h)
}

// ShareAll copies this node's files to all other voters, and returns a sentence about each. It calls note with its progress.
func (fs *Files) ShareAll(ctx context.Context, note func(what string, done, total int)) ([]string, error) {
	var done []string
	for _, to := range fs.node.Voters() {
		if to == fs.id {
			continue
		}
		n, err := fs.pushAll(ctx, to, func(looked, all int) { note("bring the files to "+to, looked, all) })
		if err != nil {
			return done, fmt.Errorf("bring this node's files to %s: %w; start that node, then try again", to, err)
		}
		done = append(done, fmt.Sprintf("%s has all files (%d brought)", to, n))
	}
	fs.shared.mu.Lock()
	defer fs.shared.mu.Unlock()
	fs.shared.all = time.Now()
	return done, nil
}
