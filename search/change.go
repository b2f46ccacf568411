// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"errors"
	"fmt"

	index "github.com/blevesearch/bleve_index_api"
)

// ErrClosed means that the index was closed.
var ErrClosed = errors.New("the search index is closed")

// Change inserts or replaces docs, deletes the IDs in gone, and records seq as applied. The change
// is visible to searches on return, but deleted content stays on disk until a segment merge or
// Erase.
//
// All changes for one seq must be passed in one call. Otherwise a crash between calls could persist
// seq and lose the later changes.
func (x *Index) Change(ctx context.Context, docs []Doc, gone []string, seq uint64) error {
	x.writeMu.Lock()
	defer x.writeMu.Unlock()
	return x.change(ctx, x.generation(), docs, gone, seq)
}

func (x *Index) change(ctx context.Context, g *generation, docs []Doc, gone []string, seq uint64) error {
	if g.closed.Load() {
		return ErrClosed
	}

	batches := map[string]*index.Batch{}
	batch := func(name string) *index.Batch {
		if batches[name] == nil {
			batches[name] = index.NewBatch()
		}
		return batches[name]
	}

	for name, sh := range g.allShards() {
		existing, err := sh.existingIDs(gone)
		if err != nil {
			return err
		}
		for _, id := range existing {
			batch(name).Delete(id)
		}
	}

	c := x.newConverter()
	for i := range docs {
		d := &docs[i]
		if d.ID == "" || len(d.ID) > maxIDLength || d.ID == tombstone {
			return fmt.Errorf("put %s into the search index: bad id %q", d.Kind, d.ID)
		}
		batch(shardName(d.Time)).Update(c.convert(d))
	}

	for name, b := range batches {
		sh, err := g.ensureShard(ctx, name, x.queue)
		if err != nil {
			return err
		}
		if err := sh.write(b, max(seq, sh.checkpoint)); err != nil {
			return err
		}
	}

	return g.advance(seq)
}

// maxCheckpointLag is how many sequence numbers an idle shard's checkpoint may fall behind.
const maxCheckpointLag = 1024

// advance records seq as applied, and updates the checkpoints of shards that lag too far.
func (g *generation) advance(seq uint64) error {
	seq = max(seq, g.applied.Load())
	g.applied.Store(seq)
	for _, sh := range g.allShards() {
		if sh.checkpoint+maxCheckpointLag < seq {
			if err := sh.write(index.NewBatch(), seq); err != nil {
				return err
			}
		}
	}

	return nil
}

// Erase purges deleted and replaced documents from disk by rewriting the shards that contain them.
// It blocks until they are gone.
func (x *Index) Erase(ctx context.Context) error {
	x.writeMu.Lock()
	defer x.writeMu.Unlock()

	g := x.generation()
	if g.closed.Load() {
		return ErrClosed
	}

	for _, sh := range g.allShards() {
		if err := sh.erase(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Rebuild builds a new generation and swaps it in. Meanwhile searches use the old generation and
// changes block. fill may call put any number of times. seq is the sequence number that the
// documents reflect.
func (x *Index) Rebuild(ctx context.Context, seq uint64, fill func(put func([]Doc) error) error) error {
	x.writeMu.Lock()
	defer x.writeMu.Unlock()

	old := x.generation()
	if old.closed.Load() {
		return ErrClosed
	}

	next, err := x.newGeneration(old.number + 1)
	if err != nil {
		return err
	}

	err = fill(func(docs []Doc) error { return x.change(ctx, next, docs, nil, 0) })
	if err == nil {
		next.applied.Store(seq)
		err = next.flush(ctx)
	}
	if err == nil {
		err = next.markComplete()
	}
	if err != nil {
		return errors.Join(err, next.close())
	}

	x.current.Store(next)
	err = old.close()
	x.removeOldGenerations()
	return err
}

// reset replaces the index with an empty generation at seq, which serves searches and accepts changes
// immediately. Open discards that generation unless complete was called.
func (x *Index) reset(seq uint64) error {
	x.writeMu.Lock()
	defer x.writeMu.Unlock()

	old := x.generation()
	if old.closed.Load() {
		return ErrClosed
	}

	next, err := x.newGeneration(old.number + 1)
	if err != nil {
		return err
	}

	next.applied.Store(seq)
	x.current.Store(next)
	_ = old.close() // its files are deleted anyway
	x.removeOldGenerations()
	return nil
}

// complete persists the generation that reset created, and marks it as complete.
func (x *Index) complete(ctx context.Context) error {
	x.writeMu.Lock()
	defer x.writeMu.Unlock()

	g := x.generation()
	if g.closed.Load() {
		return ErrClosed
	}
	if err := g.flush(ctx); err != nil {
		return err
	}
	return g.markComplete()
}
