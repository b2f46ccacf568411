// SPDX-License-Identifier: Apache-2.0

// Package blobsync replicates a desk's files. A file is stored on a majority of the nodes before it is
// acknowledged, and on the rest asynchronously. It is deleted everywhere once no record references
// it.
package blobsync

import (
	"context"
	"errors"
	"io"
	"iter"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"refdesk/cluster/blob"
	"refdesk/cluster/consensus"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
	"refdesk/cluster/peer"
)

const (
	pullTimeout        = 10 * time.Minute // per file
	maxConcurrentPulls = 8
	lookupTimeout      = 2 * time.Second // for asking a peer whether it has a file
	scrubInterval      = 7 * 24 * time.Hour
	scrubPollInterval  = time.Hour            // how often to check whether a scrub is due
	scrubPause         = 5 * time.Millisecond // after each 64 KiB
)

// Files manages this node's copies of the desk's files, and shares them with the other nodes.
type Files struct {
	id    string // of this node
	log   *slog.Logger
	life  *lifetime.Lifetime
	ctx   context.Context // ends with the node
	node  *consensus.Node
	port  *peer.Port // nil on a standalone node
	store *blob.Store
	slots chan struct{} // semaphore for pulls

	mu          sync.Mutex
	pulls       map[blob.Hash]*pull
	replicators map[string]*replicator // by destination node

	recordsChanged lifetime.Flag // the records may refer to other files now
	removals       removals
	shared         fullCopies
}

// New returns a Files backed by store. Call Connect if the node has a peer port, and then Run.
func New(id string, log *slog.Logger, life *lifetime.Lifetime, node *consensus.Node, store *blob.Store) *Files {
	return &Files{
		id: id, log: log, life: life, ctx: life.Context(), node: node, store: store,
		slots: make(chan struct{}, maxConcurrentPulls), pulls: map[blob.Hash]*pull{}, replicators: map[string]*replicator{},
		recordsChanged: lifetime.NewFlag(), removals: removals{all: map[blob.Hash]*removal{}, wake: lifetime.NewFlag()},
		shared: fullCopies{done: map[string]bool{}, busy: map[string]bool{}},
	}
}

// Connect sets the port to the other nodes.
func (fs *Files) Connect(port *peer.Port) { fs.port = port }

// Run starts the goroutines that maintain the files. ready has to be closed once this node has caught up.
func (fs *Files) Run(ready <-chan struct{}) {
	fs.life.Go(fs.scrubRegularly)
	fs.life.Go(func() { fs.reconcile(ready) })
}

// StartRemovals starts deleting the files that Remove has scheduled. Call it once, when this node has
// caught up: a replayed entry may remove a file to which a later one refers again.
func (fs *Files) StartRemovals() { fs.life.Go(fs.runRemovals) }

// RecordsChanged triggers a full reconciliation, for changes that produced no per-file events.
func (fs *Files) RecordsChanged() { fs.recordsChanged.Set() }

// scrubRegularly checks all files for damage every scrubInterval.
func (fs *Files) scrubRegularly() {
	for lifetime.Sleep(fs.ctx, scrubPollInterval) {
		if time.Since(fs.store.Scrubbed()) < scrubInterval {
			continue
		}
		scrubJob.Report(fs.ctx, fs.log, fs.Scrub(fs.ctx, scrubPause))
	}
}

// replicator returns the replicator for a node; nil if the node isn't part of the desk.
func (fs *Files) replicator(id string) *replicator {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	return fs.replicators[id]
}

// peerIDs returns the nodes to which files are copied.
func (fs *Files) peerIDs() []string {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	return slices.Sorted(maps.Keys(fs.replicators))
}

// Stop waits until no further pull can start. The node's context must have ended.
func (fs *Files) Stop() {
	fs.mu.Lock()
	defer fs.mu.Unlock()
}

// Put stores a file and returns once it is durable on this node and on a majority of the voters.
// The others receive it asynchronously. Put is idempotent.
//
// It returns Invalid (Field "size") if the file exceeds limit. It returns NoQuorum if replication
// misses ctx's deadline (by default 10 s after the local write); records must not reference the
// file then.
func (fs *Files) Put(ctx context.Context, r io.Reader, limit int64) (hash string, size int64, err error) {
	if fs.ctx.Err() != nil || fs.life.HasFailed() {
		return "", 0, consensus.Stopping()
	}

	ref, err := fs.store.Put(ctx, r, limit)
	if err == nil {
		err = fs.replicate(ctx, ref.Hash)
	}
	if err != nil {
		return "", 0, fileError(err)
	}
	return ref.Hash.String(), ref.Size, nil
}

// replicate copies a file of this node to a majority of the voters.
func (fs *Files) replicate(ctx context.Context, h blob.Hash) error {
	voters := fs.node.Voters()
	need := len(voters)/2 + 1
	if slices.Contains(voters, fs.id) {
		need--
	}

	ctx, cancel := lifetime.DefaultTimeout(ctx, consensus.DoTimeout)
	defer cancel()

	stored := make(chan struct{}, len(voters))
	var asked []*replicator
	for _, id := range voters {
		if r := fs.replicator(id); r != nil && r.add(h, stored) {
			asked = append(asked, r)
		}
	}

	err := fs.awaitStored(ctx, stored, need)
	for _, r := range asked {
		r.release(h, stored, err == nil)
	}
	return err
}

// awaitStored waits for need acknowledgements.
func (fs *Files) awaitStored(ctx context.Context, stored <-chan struct{}, need int) error {
	for range need {
		select {
		case <-stored:
		case <-ctx.Done():
			return consensus.ContextError(ctx)
		case <-fs.ctx.Done():
			return consensus.Stopping()
		case <-fs.life.Failed():
			return consensus.Stopping()
		}
	}
	return nil
}

// Open opens a file by its hash. It verifies the content, and fetches a missing or damaged file from
// another node. NotFound means that no node has the file; NoQuorum that none of the nodes that
// answered has it.
func (fs *Files) Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error) {
	h, err := blob.ParseHash(hash)
	if err != nil {
		return nil, 0, fileError(err)
	}

	f, size, err := fs.openVerified(ctx, h)
	if errors.Is(err, blob.ErrNotFound) {
		if err = fs.pull(ctx, h); err == nil {
			f, size, err = fs.store.Get(h)
		}
	}

	if err != nil {
		return nil, 0, fileError(err)
	}
	return f, size, nil
}

// Has reports whether this node has a file on its disk. It returns false for a malformed hash.
func (fs *Files) Has(hash string) bool {
	h, err := blob.ParseHash(hash)
	if err != nil {
		return false
	}
	_, ok := fs.store.Has(h)
	return ok
}

// Scrub verifies all files of this node, and replaces damaged ones with copies from other nodes.
func (fs *Files) Scrub(ctx context.Context, pause time.Duration) error {
	return fs.store.Scrub(ctx, pause, func(r blob.Ref) {
		fs.log.Error("corrupt file quarantined", "file", r.Hash.String())
		if err := fs.pull(ctx, r.Hash); err != nil {
			fs.log.Error("repair corrupt file from a peer", "file", r.Hash.String(), "err", err)
			fs.RecordsChanged() // reconcile retries, and reports the file if it is lost
		}
	})
}

// fileError maps the errors of package blob to desk errors, and returns others unchanged.
func fileError(err error) error {
	switch {
	case errors.Is(err, blob.ErrHash):
		return &desk.Error{Code: desk.Invalid, Field: desk.FieldHash}
	case errors.Is(err, blob.ErrTooLarge):
		return &desk.Error{Code: desk.Invalid, Field: desk.FieldSize}
	case errors.Is(err, blob.ErrNotFound):
		return &desk.Error{Code: desk.NotFound, Field: desk.FieldFile}
	case errors.Is(err, blob.ErrFull):
		return &desk.Error{Code: desk.Busy, Field: desk.FieldDisk}
	}
	return err
}

// EnsureLocal fetches a file from another node if it isn't here.
func (fs *Files) EnsureLocal(ctx context.Context, h blob.Hash) error {
	if _, ok := fs.store.Has(h); ok {
		return nil
	}
	return fileError(fs.pull(ctx, h))
}

// SetNodes sets the nodes to which files are copied. It ignores this node's own id.
func (fs *Files) SetNodes(ids iter.Seq[string]) {
	wanted := slices.Collect(ids)
	fs.mu.Lock()
	defer fs.mu.Unlock()

	for id, r := range fs.replicators {
		if !slices.Contains(wanted, id) {
			r.cancel()
			delete(fs.replicators, id)
		}
	}

	for _, id := range wanted {
		if id == fs.id || fs.replicators[id] != nil {
			continue
		}
		r := newReplicator(fs, id)
		fs.replicators[id] = r
		for range pushersPerNode {
			fs.life.Go(r.run)
		}
	}
}
