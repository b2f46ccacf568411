// SPDX-License-Identifier: Apache-2.0

// Package files stores the files of a desk: on a majority of the nodes before a file is acknowledged, then on all. It deletes them
// from every disk once no record refers to them.
package files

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
	"refdesk/cluster/lifetime"
	"refdesk/cluster/peer"
)

const (
	pullTime   = 10 * time.Minute // for one file, however large
	pullLimit  = 8                // files that are pulled at once
	askTime    = 2 * time.Second  // to hear whether a node has a file
	scrubEvery = 7 * 24 * time.Hour
	scrubLook  = time.Hour            // how often to see whether that is over
	scrubRest  = 5 * time.Millisecond // after each 64 KiB
)

// Files manages this node's copies of the desk's files, and shares them with the other nodes.
type Files struct {
	id    string // of this node
	log   *slog.Logger
	life  *lifetime.Lifetime
	ctx   context.Context // ends with the node
	node  *consensus.Node
	port  *peer.Port // nil on a desk of one that can't grow
	store *blob.Store
	slots chan struct{} // one token per file that is pulled

	mu          sync.Mutex
	pulls       map[blob.Hash]*pull
	replicators map[string]*replicator // by the node that they bring files to

	recordsChanged lifetime.Flag // the records may refer to other files now
	removals       removals
	shared         sharing // with which nodes this one has shared all its files
}

// New returns the files of a node from those on its disk. Call Connect next if there are other nodes, then Run.
func New(id string, log *slog.Logger, life *lifetime.Lifetime, node *consensus.Node, store *blob.Store) *Files {
	return &Files{
		id: id, log: log, life: life, ctx: life.Context(), node: node, store: store,
		slots: make(chan struct{}, pullLimit), pulls: map[blob.Hash]*pull{}, replicators: map[string]*replicator{},
		recordsChanged: lifetime.NewFlag(), removals: removals{all: map[blob.Hash]*removal{}, wake: lifetime.NewFlag()},
		shared: sharing{done: map[string]bool{}, busy: map[string]bool{}},
	}
}

// Connect sets the port to the other nodes.
func (fs *Files) Connect(port *peer.Port) { fs.port = port }

// Run starts the goroutines that maintain the files. ready has to be closed once this node has caught up.
func (fs *Files) Run(ready <-chan struct{}) {
	fs.life.Go(fs.scrubRegularly)
	fs.life.Go(func() { fs.matchRecords(ready) })
	fs.life.Go(fs.runRemovals)
}

// RecordsChanged announces that the records may refer to other files than single events have said.
func (fs *Files) RecordsChanged() { fs.recordsChanged.Set() }

// scrubRegularly checks all files for damage every scrubEvery.
func (fs *Files) scrubRegularly() {
	for lifetime.Sleep(fs.ctx, scrubLook) {
		if time.Since(fs.store.Scrubbed()) < scrubEvery {
			continue
		}
		if err := fs.Scrub(fs.ctx, scrubRest); err != nil && fs.ctx.Err() == nil {
			fs.log.Error("look for damaged files", "err", err)
		}
	}
}

// replicator returns the replicator for a node; nil if the node isn't part of the desk.
func (fs *Files) replicator(id string) *replicator {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	return fs.replicators[id]
}

// others returns the nodes to which files are copied.
func (fs *Files) others() []string {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	return slices.Sorted(maps.Keys(fs.replicators))
}

// Stop waits until no further pull can start. The node's context must have ended.
func (fs *Files) Stop() {
	fs.mu.Lock()
	defer fs.mu.Unlock()
}

// Put stores a file and returns when it is on the disks of a majority of the voters, including this node. The others get it
// afterwards. If it is larger than limit, the refusal is Invalid (Field "size"). NoQuorum means that no majority had it before
// ctx's deadline, or within 10 s after it was here; records must not refer to it then. The same content can be put again at any
// time.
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

// awaitStored waits until so many nodes have stored a file.
func (fs *Files) awaitStored(ctx context.Context, stored <-chan struct{}, need int) error {
	for range need {
		select {
		case <-stored:
		case <-ctx.Done():
			return consensus.GaveUp(ctx)
		case <-fs.ctx.Done():
			return consensus.Stopping()
		case <-fs.life.Failed():
			return consensus.Stopping()
		}
	}
	return nil
}

// Open opens a file by its hash. If it isn't here, Open first fetches it from another node and verifies it. NotFound means that no
// node has the file; NoQuorum that none of the nodes that answered has it.
func (fs *Files) Open(ctx context.Context, hash string) (io.ReadSeekCloser, int64, error) {
	h, err := blob.ParseHash(hash)
	if err != nil {
		return nil, 0, fileError(err)
	}
	f, size, err := fs.store.Get(h)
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
func (fs *Files) Scrub(ctx context.Context, rest time.Duration) error {
	return fs.store.Scrub(ctx, rest, func(r blob.Ref) {
		fs.log.Error("a file is damaged on the disk and was set aside", "file", r.Hash.String())
		if err := fs.pull(ctx, r.Hash); err != nil {
			fs.log.Error("get a damaged file from another node", "file", r.Hash.String(), "err", err)
		}
	})
}

// fileError turns an error of package blob into a refusal if it is one.
func fileError(err error) error {
	switch {
	case errors.Is(err, blob.ErrHash):
		return &desk.Error{Code: desk.Invalid, Field: "hash"}
	case errors.Is(err, blob.ErrTooLarge):
		return &desk.Error{Code: desk.Invalid, Field: "size"}
	case errors.Is(err, blob.ErrNotFound):
		return &desk.Error{Code: desk.NotFound, Field: "file"}
	case errors.Is(err, blob.ErrFull):
		return &desk.Error{Code: desk.Busy, Field: "disk"}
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
			r.end()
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
