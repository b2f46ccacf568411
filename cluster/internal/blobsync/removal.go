// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	removeRetryDelay    = time.Second               // for a pinned file
	lateArrivalWindow   = pushTimeout + pullTimeout // how long a transfer in flight can still deliver a deleted file
	removalPollInterval = time.Second               // for WaitRemoved
	removalTimeout      = 2 * time.Minute           // for WaitRemoved; must exceed blob.GracePeriod
)

// removals are the files that this node is deleting because no record refers to them any more.
type removals struct {
	mu   sync.Mutex
	all  map[blob.Hash]*removal
	wake lifetime.Flag
}

// removal is a file that is being deleted.
type removal struct {
	next  time.Time // next attempt
	final time.Time // last attempt, after all transfers in flight have ended
	err   error     // why the previous attempt failed
}

// Remove deletes a file from this node soon, because no record refers to it any more.
func (fs *Files) Remove(hash string) {
	h, err := blob.ParseHash(hash)
	if err != nil {
		return
	}

	now := time.Now()
	l := &fs.removals
	l.mu.Lock()
	l.all[h] = &removal{next: now, final: now.Add(lateArrivalWindow)}
	l.mu.Unlock()
	l.wake.Set()
}

// runRemovals processes scheduled removals until the node stops.
func (fs *Files) runRemovals() {
	for {
		select {
		case <-fs.removals.wake:
		case <-time.After(fs.removeDue()):
		case <-fs.ctx.Done():
			return
		}
	}
}

// removeDue deletes the files that are due, and returns how long until the next one is.
func (fs *Files) removeDue() time.Duration {
	l := &fs.removals
	now := time.Now()
	wait := time.Hour
	l.mu.Lock()
	all := maps.Clone(l.all)
	l.mu.Unlock()

	var failed lifetime.ItemErrors
	for h, p := range all {
		if d := p.next.Sub(now); d > 0 {
			wait = min(wait, d)
			failed.Add(p.err)
			continue
		}

		next, retry, err := fs.removeOne(h, p, now)
		failed.Add(err)

		l.mu.Lock()
		switch {
		case l.all[h] != p: // rescheduled concurrently
		case retry:
			l.all[h] = &removal{next: next, final: p.final, err: err}
			wait = min(wait, next.Sub(now))
		default:
			delete(l.all, h)
		}
		l.mu.Unlock()
	}

	removalJob.Report(fs.ctx, fs.log, failed.Err())
	return max(wait, 0)
}

// removeOne deletes a file, unless records refer to it again. If it has to be tried again, it
// returns when.
func (fs *Files) removeOne(h blob.Hash, p *removal, now time.Time) (next time.Time, again bool, err error) {
	referenced, err := fs.referenced(h)
	if err == nil && referenced {
		return now, false, nil
	}
	if err == nil {
		err = fs.store.Remove(h)
	}

	switch {
	case errors.Is(err, blob.ErrPinned):
		return now.Add(removeRetryDelay), true, nil
	case err != nil:
		return now.Add(time.Minute), true, lifetime.ItemError("file", h, err)
	}

	return p.final, now.Before(p.final), nil
}

// referenced reports whether a record refers to a file, as far as this node has applied the log.
func (fs *Files) referenced(h blob.Hash) (bool, error) {
	return consensus.Get(fs.ctx, fs.node, func(src desk.ReadTx) bool { return desk.FileReferenced(src, h.String()) })
}

// ForgetUnreferenced proposes ForgetFiles for local files that are unreferenced and were not pinned
// within minAge, and returns their number. It does not delete them itself, because this node may
// lag: the state machine decides for all nodes.
func (fs *Files) ForgetUnreferenced(minAge time.Duration) (int, error) {
	var hashes []string
	n := 0
	flush := func() error {
		lifetime.Sleep(fs.ctx, reconcilePause)
		err := fs.node.Read(fs.ctx, func(src desk.ReadTx) error {
			hashes = slices.DeleteFunc(hashes, func(h string) bool { return desk.FileReferenced(src, h) })
			return nil
		})
		if err != nil || len(hashes) == 0 {
			return err
		}

		n += len(hashes)
		_, err = fs.node.Do(fs.ctx, desk.Request{Actor: fs.node.Self(), Command: &desk.ForgetFiles{Hashes: hashes}})
		hashes = nil
		return err
	}

	err := fs.store.Walk(func(r blob.Ref) error {
		if fs.store.PinnedWithin(r.Hash, minAge) {
			return fs.ctx.Err()
		}
		hashes = append(hashes, r.Hash.String())
		if len(hashes) < desk.MaxForgetFiles {
			return fs.ctx.Err()
		}
		return flush()
	})
	if err == nil {
		err = flush()
	}

	return n, err
}

// WaitRemoved waits until this node has deleted all files that no record refers to any more,
// including those that became unused while it was away.
func (fs *Files) WaitRemoved(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, removalTimeout)
	defer cancel()

	for {
		n, err := fs.ForgetUnreferenced(blob.GracePeriod)
		if err != nil {
			return err
		}
		if n == 0 && !fs.removing() {
			return nil
		}
		if !lifetime.Sleep(ctx, removalPollInterval) {
			return fmt.Errorf("remove files: %w", ctx.Err())
		}
	}
}

// removing reports whether there are still files to delete.
func (fs *Files) removing() bool {
	l := &fs.removals
	l.mu.Lock()
	defer l.mu.Unlock()

	for h := range l.all {
		if _, here := fs.store.Has(h); here {
			return true
		}
	}
	return false
}
