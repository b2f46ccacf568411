// SPDX-License-Identifier: Apache-2.0

package files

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
	"refdesk/cluster/lifetime"
)

const (
	removeAgain = time.Second         // after a file that is pinned or couldn't be removed
	removeLate  = pushTime + pullTime // how long such a file can still arrive from a node that was sending it
	waitAgain   = time.Second         // between two checks of WaitRemoved
	waitMost    = 2 * time.Minute     // of WaitRemoved: the bytes of a file stay for blob.Grace after it was put
)

// removals are the files that this node is deleting because no record refers to them any more.
type removals struct {
	mu   sync.Mutex
	all  map[blob.Hash]*removal
	wake lifetime.Flag
}

// removal is a file that is being deleted.
type removal struct {
	next time.Time // when to delete it
	last time.Time // when no more copies of it can arrive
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
	l.all[h] = &removal{next: now, last: now.Add(removeLate)}
	l.mu.Unlock()
	l.wake.Set()
}

// runRemovals deletes such files until the node stops.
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
	now, wait := time.Now(), time.Hour
	l.mu.Lock()
	all := maps.Clone(l.all)
	l.mu.Unlock()
	for h, p := range all {
		if d := p.next.Sub(now); d > 0 {
			wait = min(wait, d)
			continue
		}
		next, stays := fs.removeOne(h, p, now)
		l.mu.Lock()
		switch {
		case l.all[h] != p: // it was said again meanwhile
		case stays:
			l.all[h] = &removal{next: next, last: p.last}
			wait = min(wait, next.Sub(now))
		default:
			delete(l.all, h)
		}
		l.mu.Unlock()
	}
	return max(wait, 0)
}

// removeOne deletes a file, unless records refer to it again. If it has to be tried again, it returns when.
func (fs *Files) removeOne(h blob.Hash, p *removal, now time.Time) (next time.Time, again bool) {
	referenced, err := fs.referenced(h)
	if err == nil && referenced {
		return now, false
	}
	if err == nil {
		err = fs.store.Remove(h)
	}
	switch {
	case errors.Is(err, blob.ErrPinned):
		return now.Add(removeAgain), true
	case err != nil:
		if fs.ctx.Err() == nil {
			fs.log.Warn("a file that nobody refers to is still on this node's disk; it is tried again", "file", h.String(), "err", err)
		}
		return now.Add(time.Minute), true
	}
	return p.last, now.Before(p.last)
}

// referenced reports whether a record refers to a file, as far as this node has applied the log.
func (fs *Files) referenced(h blob.Hash) (bool, error) {
	return consensus.Get(fs.ctx, fs.node, func(src desk.Source) bool { return desk.FileReferenced(src, h.String()) })
}

// ForgetUnreferenced reports to the desk those files of this node that none of its records refers to and that weren't pinned within
// the last pin. It returns how many there were. Because this node may lag behind, the desk decides about them and tells all nodes.
func (fs *Files) ForgetUnreferenced(pin time.Duration) (int, error) {
	if fs.node.Level() < desk.RequiredLevel(&desk.ForgetFiles{}) {
		return 0, nil
	}
	var some []string
	n := 0
	ask := func() error {
		lifetime.Sleep(fs.ctx, missingRest)
		err := fs.node.Read(fs.ctx, func(src desk.Source) error {
			some = slices.DeleteFunc(some, func(h string) bool { return desk.FileReferenced(src, h) })
			return nil
		})
		if err != nil || len(some) == 0 {
			return err
		}
		n += len(some)
		_, err = fs.node.Do(fs.ctx, desk.Request{Actor: fs.node.Self(), Command: &desk.ForgetFiles{Hashes: some}})
		some = nil
		return err
	}
	err := fs.store.Walk(func(r blob.Ref) error {
		if fs.store.PinnedWithin(r.Hash, pin) {
			return fs.ctx.Err()
		}
		if some = append(some, r.Hash.String()); len(some) < desk.MaxForgetFiles {
			return fs.ctx.Err()
		}
		return ask()
	})
	if err == nil {
		err = ask()
	}
	return n, err
}

// WaitRemoved waits until this node has deleted all files that no record refers to any more, including those that became unused
// while it was away.
func (fs *Files) WaitRemoved(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, waitMost)
	defer cancel()
	for {
		n, err := fs.ForgetUnreferenced(blob.Grace)
		if err != nil {
			return err
		}
		if n == 0 && !fs.removing() {
			return nil
		}
		if !lifetime.Sleep(ctx, waitAgain) {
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
