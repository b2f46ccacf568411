// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/blevesearch/bleve/v2/document"
	"github.com/blevesearch/bleve/v2/index/scorch"
	"github.com/blevesearch/bleve/v2/index/scorch/mergeplan"
	index "github.com/blevesearch/bleve_index_api"
	"go.etcd.io/bbolt"

	"refdesk/cluster/lib/lifetime"
)

// shard is a scorch index with the documents of one year.
type shard struct {
	name        string
	dir         string
	ix          *scorch.Scorch
	checkpoint  uint64 // highest sequence number written
	stopMonitor func()

	mu   sync.Mutex
	cols map[uint64]*columns // by segment ID
}

var appliedKey = []byte("applied")

// lockTimeout limits the wait for a shard that another process has open.
const lockTimeout = 2 * time.Second

// openShard opens or creates the shard in dir.
func openShard(dir string, queue *index.AnalysisQueue) (*shard, error) {
	if err := checkBoltSize(filepath.Join(dir, "root.bolt")); err != nil {
		return nil, fmt.Errorf("open search index %s: %w", dir, err)
	}

	registerPlugin()
	config := map[string]any{
		"path":                   dir,
		"asyncErrorCallbackName": asyncErrorCallback,
		// Do not wait for fsync. After a crash, the checkpoint in the last persisted batch shows
		// where to resume.
		"unsafe_batch": true,
		"bolt_timeout": lockTimeout.String(),
		// Scorch's default floor counts a segment as at least 2,000 documents, so small updates keep
		// rewriting the large segments. Tiers are small because every segment slows down searches.
		"scorchMergePlanOptions": map[string]any{"FloorSegmentSize": 1, "MaxSegmentsPerTier": 3, "SegmentsPerMergeTask": 5},
	}

	ix, err := scorch.NewScorch(scorch.Name, config, queue)
	if err == nil {
		err = ix.Open()
	}
	if err != nil {
		return nil, fmt.Errorf("open search index %s: %w", dir, err)
	}

	sh := &shard{name: filepath.Base(dir), dir: dir, ix: ix.(*scorch.Scorch), cols: map[uint64]*columns{}}
	sh.checkpoint, err = sh.readCheckpoint()
	if err != nil {
		return nil, errors.Join(err, sh.ix.Close())
	}

	sh.stopMonitor = monitorWrites(dir, sh.ix)
	return sh, nil
}

// checkBoltSize returns an error if a bbolt file is truncated. bbolt maps the file into memory, and
// would panic or fault on a missing page. A read-only open touches only the two meta pages.
func checkBoltSize(path string) error {
	info, err := os.Stat(path)
	if err != nil || info.Size() == 0 {
		return nil // scorch creates the file, or reports the error
	}

	db, err := bbolt.Open(path, 0, &bbolt.Options{ReadOnly: true, Timeout: lockTimeout})
	if err != nil {
		return err
	}
	defer db.Close()

	return db.View(func(tx *bbolt.Tx) error {
		if info.Size() < tx.Size() {
			return fmt.Errorf("%s has only %d of %d bytes", info.Name(), info.Size(), tx.Size())
		}
		return nil
	})
}

// readCheckpoint returns the sequence number of the last batch.
func (sh *shard) readCheckpoint() (uint64, error) {
	snap, err := sh.snapshot()
	if err != nil {
		return 0, err
	}
	defer snap.Close()

	v, err := snap.GetInternal(appliedKey)
	if err != nil || len(v) != 8 {
		return 0, err
	}
	return binary.BigEndian.Uint64(v), nil
}

func (sh *shard) snapshot() (*scorch.IndexSnapshot, error) {
	r, err := sh.ix.Reader()
	if err != nil {
		return nil, fmt.Errorf("read search index %s: %w", sh.name, err)
	}

	snap, ok := r.(*scorch.IndexSnapshot)
	if !ok || snap == nil {
		return nil, fmt.Errorf("read search index %s: it is closed", sh.name)
	}
	return snap, nil
}

// write applies a batch with its sequence number.
func (sh *shard) write(b *index.Batch, seq uint64) error {
	b.SetInternal(appliedKey, binary.BigEndian.AppendUint64(nil, seq))
	if err := sh.ix.Batch(b); err != nil {
		return fmt.Errorf("write search index %s: %w", sh.name, err)
	}
	sh.checkpoint = seq
	return nil
}

// writeSync writes a batch and waits until it and all earlier batches are persisted.
func (sh *shard) writeSync(ctx context.Context, b *index.Batch, seq uint64) error {
	done := make(chan error, 1)
	b.SetPersistedCallback(func(err error) { done <- err })
	if err := sh.write(b, seq); err != nil {
		return err
	}

	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// waitPersisted waits until all batches are persisted. It writes nothing if they already are.
func (sh *shard) waitPersisted(ctx context.Context) error {
	stats := sh.ix.Stats().(*scorch.Stats)
	if atomic.LoadUint64(&stats.LastPersistedEpoch) >= atomic.LoadUint64(&stats.CurRootEpoch) {
		return nil
	}
	return sh.writeSync(ctx, index.NewBatch(), sh.checkpoint)
}

// existingIDs returns the ids that are present in the shard.
func (sh *shard) existingIDs(ids []string) ([]string, error) {
	snap, err := sh.snapshot()
	if err != nil {
		return nil, err
	}
	defer snap.Close()

	var out []string
	for _, id := range ids {
		found, err := snap.InternalID(id)
		if err != nil {
			return nil, fmt.Errorf("look up a document in search index %s: %w", sh.name, err)
		}
		if found != nil {
			out = append(out, id)
		}
	}

	return out, nil
}

// tombstone is the ID of an empty document that erase adds to create a second segment. Scorch never
// merges a lone segment, so its deleted text would otherwise stay on disk.
const tombstone = "\x00erased"

// erase merges the shard until no deleted documents remain in its files.
func (sh *shard) erase(ctx context.Context) error {
	// The persister may be about to write a deleted segment, which isPurged would not see.
	if err := sh.waitPersisted(ctx); err != nil {
		return err
	}
	if clean, err := sh.isPurged(); clean || err != nil {
		return err
	}

	b := index.NewBatch()
	b.Update(document.NewDocument(tombstone))
	if err := sh.writeSync(ctx, b, sh.checkpoint); err != nil {
		return err
	}

	for {
		if err := sh.ix.ForceMerge(ctx, &mergeplan.SingleSegmentMergePlanOptions); err != nil {
			return fmt.Errorf("merge search index %s: %w", sh.name, err)
		}

		// Scorch removes old files once a newer snapshot is persisted and they have no readers.
		if err := sh.writeSync(ctx, index.NewBatch(), sh.checkpoint); err != nil {
			return err
		}

		clean, err := sh.isPurged()
		if err != nil || clean {
			return err
		}
		if !lifetime.Sleep(ctx, 20*time.Millisecond) {
			return ctx.Err()
		}
	}
}

// isPurged reports whether no segment contains deleted documents and no file outlives its segment.
func (sh *shard) isPurged() (bool, error) {
	snap, err := sh.snapshot()
	if err != nil {
		return false, err
	}
	defer snap.Close()

	live := map[string]bool{}
	for _, s := range snap.Segments() {
		file, ok := s.Segment().(interface{ Path() string })
		if !ok || (s.Deleted() != nil && !s.Deleted().IsEmpty()) {
			return false, nil
		}
		live[filepath.Base(file.Path())] = true
	}

	entries, err := os.ReadDir(sh.dir)
	if err != nil {
		return false, fmt.Errorf("list search index %s: %w", sh.name, err)
	}

	for _, e := range entries {
		if strings.HasSuffix(e.Name(), ".zap") && !live[e.Name()] {
			return false, nil
		}
	}
	return true, nil
}

func (sh *shard) close() error {
	sh.stopMonitor()
	if err := sh.ix.Close(); err != nil {
		return fmt.Errorf("close search index %s: %w", sh.name, err)
	}
	return nil
}
