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

// Change adds documents or replaces those with the same IDs, removes those that are gone, and records that everything up to seq is indexed.
// Searches see that as soon as it returns, but what is gone stays in the files until segments merge, or until Erase.
//
// What happens up to one seq belongs into one call: were it two, a crash between them could keep the number and lose the second.
func (x *Index) Change(ctx context.Context, docs []Doc, gone []string, seq uint64) error {
	x.write.Lock()
	defer x.write.Unlock()
	return x.change(ctx, x.generation(), docs, gone, seq)
}

func (x *Index) change(ctx context.Context, e *generation, docs []Doc, gone []string, seq uint64) error {
	if e.closed.Load() {
		return ErrClosed
	}
	batches := map[string]*index.Batch{}
	batch := func(name string) *index.Batch {
		if batches[name] == nil {
			batches[name] = index.NewBatch()
		}
		return batches[name]
	}
	for name, p := range e.all() {
		held, err := p.holds(gone)
		if err != nil {
			return err
		}
		for _, id := range held {
			batch(name).Delete(id)
		}
	}
	for _, d := range docs {
		if d.ID == "" || len(d.ID) > maxID || d.ID == tombstone {
			return fmt.Errorf("put %s into the search index: bad id %q", d.Kind, d.ID)
		}
		batch(partOf(d.Time)).Update(x.convert(d))
	}
	for name, b := range batches {
		p, err := e.part(ctx, name, x.queue)
		if err != nil {
			return err
		}
		if err := p.write(b, max(seq, p.noted)); err != nil {
			return err
		}
	}
	return e.advance(seq)
}

// lag is how far an unchanged part may stay behind, in sequence numbers.
const lag = 1024

// advance records a sequence number once everything up to it is indexed.
func (e *generation) advance(seq uint64) error {
	seq = max(seq, e.applied.Load())
	e.applied.Store(seq)
	for _, p := range e.all() {
		if p.noted+lag < seq {
			if err := p.write(index.NewBatch(), seq); err != nil {
				return err
			}
		}
	}
	return nil
}

// Erase returns when nothing is left in the files of the documents that are gone or replaced. It rewrites the parts that hold any of them.
func (x *Index) Erase(ctx context.Context) error {
	x.write.Lock()
	defer x.write.Unlock()
	e := x.generation()
	if e.closed.Load() {
		return ErrClosed
	}
	for _, p := range e.all() {
		if err := p.erase(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Rebuild fills a new generation beside the present one, and then replaces that. Searches go on meanwhile, on the old one; changes
// wait. fill calls put as often as it likes; seq is what the documents it puts correspond to.
func (x *Index) Rebuild(ctx context.Context, seq uint64, fill func(put func([]Doc) error) error) error {
	x.write.Lock()
	defer x.write.Unlock()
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
		err = next.settle(ctx)
	}
	if err == nil {
		err = next.complete()
	}
	if err != nil {
		return errors.Join(err, next.close())
	}
	x.now.Store(next)
	err = old.close()
	x.sweep()
	return err
}
