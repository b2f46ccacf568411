// SPDX-License-Identifier: Apache-2.0

package blobsync

import (
	"context"
	"errors"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

const (
	reconcileInterval   = time.Hour
	reconcileRetryDelay = time.Minute
	lostFileInterval    = 5 * time.Minute       // replaces reconcileInterval while a file is lost
	reconcilePause      = 20 * time.Millisecond // between two pulls, or two batches of reference checks
	reconcilePageSize   = 500
)

// reconcile makes this node's files match the records: it fetches missing files and deletes
// those that no record refers to. It does so when the node has caught up after its start, after it
// has received a copy of the records, and hourly.
func (fs *Files) reconcile(ready <-chan struct{}) {
	started := time.Now()
	if !lifetime.Wait(fs.ctx, ready) {
		return
	}

	// Other nodes have already deleted the files that were removed while this one was down, so use
	// the short grace period instead of PinTTL.
	minAge := blob.GracePeriod
	for {
		wait := reconcileInterval
		var lost lifetime.ItemErrors
		err := fs.pullMissing(fs.ctx, &lost)
		if err == nil || lost.Err() != nil {
			inventoryJob.Report(fs.ctx, fs.log, lifetime.Permanent(lost.Err()))
		}
		if lost.Err() != nil {
			wait = lostFileInterval
		}

		// A file that was pinned just before the start may be one whose removal the stop interrupted.
		if minAge == blob.GracePeriod {
			minAge = min(minAge, time.Since(started))
		}
		if _, errForget := fs.ForgetUnreferenced(minAge); err == nil {
			err = errForget
		}
		if fs.ctx.Err() != nil {
			return
		}

		reconcileJob.Report(fs.ctx, fs.log, err)
		minAge = blob.PinTTL
		if err != nil {
			wait = reconcileRetryDelay
			minAge = blob.GracePeriod
		}

		select {
		case <-time.After(wait):
		case <-fs.recordsChanged:
			minAge = blob.GracePeriod
		case <-fs.ctx.Done():
		}
	}
}

// pullMissing fetches the files that this node's records refer to and that it lacks, one after another.
// It adds those that no node has to lost.
func (fs *Files) pullMissing(ctx context.Context, lost *lifetime.ItemErrors) error {
	var failed lifetime.ItemErrors
	for after := ""; ; {
		hashes, err := consensus.Get(ctx, fs.node, func(src desk.ReadTx) []string {
			return desk.ReferencedFiles(src, after, reconcilePageSize)
		})
		if err != nil {
			return err
		}
		if len(hashes) == 0 {
			return failed.Err()
		}

		for _, hash := range hashes {
			after = hash
			if h, parseErr := blob.ParseHash(hash); parseErr == nil {
				err := lifetime.ItemError("file", h, fs.pullMissingFile(ctx, h))
				if errors.Is(err, errLost) {
					lost.Add(err)
				} else {
					failed.Add(err)
				}
			}

			if ctx.Err() != nil {
				return ctx.Err()
			}
		}
	}
}

// errLost means that a record refers to a file that no node has.
var errLost = errors.New("missing on all nodes")

func (fs *Files) pullMissingFile(ctx context.Context, h blob.Hash) error {
	if _, ok := fs.store.Has(h); ok {
		return nil
	}

	// The reference may be gone since the page was read. If it goes during the pull, the file is
	// deleted again at removal.final.
	if referenced, err := fs.referenced(h); err != nil || !referenced {
		return err
	}

	err := fs.pull(ctx, h)
	lifetime.Sleep(ctx, reconcilePause)
	switch {
	case err == nil:
		fs.log.Info("fetched missing file", "file", h.String())
	case consensus.HasCode(fileError(err), desk.NotFound):
		if referenced, err := fs.referenced(h); err != nil || !referenced {
			return err // deleted during the pull
		}
		return errLost
	}

	return err
}

// ReplicateAndPin replicates a command's files to a majority and pins them until it is committed.
func (fs *Files) ReplicateAndPin(ctx context.Context, hashes []string) error {
	for _, hash := range hashes {
		h, err := blob.ParseHash(hash)
		if err != nil {
			return &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
		}
		if err := fs.EnsureLocal(ctx, h); err != nil {
			return err
		}
		if err = fs.store.Pin(h); err == nil {
			err = fs.replicate(ctx, h)
		}

		if err != nil {
			return fileError(err)
		}
	}
	return nil
}
