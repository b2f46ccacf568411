// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/lib/lifetime"
)

// fullCopies tracks which nodes have received all of this node's files.
type fullCopies struct {
	mu          sync.Mutex
	done        map[string]bool
	busy        map[string]bool
	completedAt time.Time // when ReplicateAll last succeeded
}

// shareAllTTL is how long after ReplicateAll a node may leave without repeating it. Newer files are
// already on a majority and queued for the rest.
const shareAllTTL = 5 * time.Minute

// RecentlyReplicated reports whether ReplicateAll has recently copied this node's files to all others.
func (fs *Files) RecentlyReplicated() bool {
	s := &fs.shared
	s.mu.Lock()
	defer s.mu.Unlock()
	return !s.completedAt.IsZero() && time.Since(s.completedAt) < shareAllTTL
}

// IsReplicatedTo reports whether a node has all files of this one. If not, it starts to copy them.
func (fs *Files) IsReplicatedTo(id string) bool {
	s := &fs.shared
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.done[id] || s.busy[id] {
		return s.done[id]
	}

	s.busy[id] = true
	fs.life.Go(func() {
		_, err := fs.pushAll(fs.ctx, id, func(int, int) {})
		if r := fs.replicator(id); r != nil {
			replicationJob(id).Report(r.ctx, fs.log, err)
		}
		if err != nil {
			lifetime.Sleep(fs.ctx, time.Second)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		s.done[id] = err == nil
		s.busy[id] = false
	})

	return false
}

// pushAll copies every file of this node to another one, and returns how many that one lacked.
func (fs *Files) pushAll(ctx context.Context, to string, progress func(checked, all int)) (int, error) {
	var all []blob.Ref
	err := fs.store.Walk(func(r blob.Ref) error {
		all = append(all, r)
		return ctx.Err()
	})
	if err != nil {
		return 0, err
	}

	pushed := 0
	for i, r := range all {
		lacked, err := fs.pushIfMissing(ctx, to, r.Hash)
		progress(i+1, len(all))
		if err != nil {
			return pushed, fmt.Errorf("file %s: %w", r.Hash, err)
		}
		if lacked {
			pushed++
		}
	}

	return pushed, nil
}

// pushAttempts is how often pushAll tries a file, one second apart. Giving up is expensive, because
// the next pushAll starts over with all files.
const pushAttempts = 5

// pushIfMissing copies a file to another node if it lacks it. It skips files that were erased in
// the meantime or are damaged here.
func (fs *Files) pushIfMissing(ctx context.Context, to string, h blob.Hash) (lacked bool, err error) {
	for range pushAttempts {
		lacked, err = fs.tryPush(ctx, to, h)
		if err == nil {
			return lacked, nil
		}
		if errors.Is(err, blob.ErrDamaged) {
			fs.log.Error("failed to replicate file", "node", to, "file", h.String(), "here", fs.store.Check(ctx, h))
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
	ctx, cancel := context.WithTimeout(ctx, pushTimeout)
	defer cancel()
	if _, has, err := fs.port.HasBlob(ctx, to, h); err != nil || has {
		return false, err
	}
	return true, fs.port.PushBlob(ctx, to, h)
}

// ReplicateAll copies this node's files to all other voters and returns a summary line for each.
func (fs *Files) ReplicateAll(ctx context.Context, progress func(what string, done, total int)) ([]string, error) {
	var done []string
	for _, to := range fs.node.Voters() {
		if to == fs.id {
			continue
		}
		n, err := fs.pushAll(ctx, to, func(checked, all int) { progress("copy the files to "+to, checked, all) })
		if err != nil {
			return done, fmt.Errorf("copy this node's files to %s: %w; start that node, then try again", to, err)
		}
		done = append(done, fmt.Sprintf("%s has all files (%d copied)", to, n))
	}

	fs.shared.mu.Lock()
	defer fs.shared.mu.Unlock()

	fs.shared.completedAt = time.Now()
	return done, nil
}
