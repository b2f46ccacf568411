// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/search/faq"
)

// Follower subscribes to the desk's events and keeps an Index and FAQs up to date. It reads as the
// node, with full access; Finder checks permissions at query time.
type Follower struct {
	index     *Index
	faqs      *FAQs
	store     desk.Store
	node      desk.Actor
	log       *slog.Logger
	ready     chan struct{} // closed when the index first catches up
	readyOnce sync.Once
	flushNow  lifetime.Flag         // set by CatchUp to skip the batching delay
	updated   *lifetime.Changes     // signalled after each index update
	behind    atomic.Bool           // a rebuild or a backlog is in progress
	failure   atomic.Pointer[error] // why the last update failed; nil if it succeeded

	files        Files // nil disables indexing of file contents
	extract      Extractor
	filesPending lifetime.Flag // wakes extractLoop
	indexMu      sync.Mutex    // held from reading records until they are indexed
}

// NewFollower returns a follower for the node with the given id. Run starts it.
func NewFollower(index *Index, faqs *FAQs, store desk.Store, node string, log *slog.Logger) *Follower {
	return &Follower{
		index:        index,
		faqs:         faqs,
		store:        store,
		node:         desk.NodeActor(node),
		log:          log,
		ready:        make(chan struct{}),
		flushNow:     lifetime.NewFlag(),
		updated:      lifetime.NewChanges(),
		filesPending: lifetime.NewFlag(),
	}
}

// Ready returns a channel that is closed once the events from before Run are indexed.
func (f *Follower) Ready() <-chan struct{} { return f.ready }

// Building reports whether the index is being built or is working through a backlog, so that
// searches may miss results.
func (f *Follower) Building() bool { return !lifetime.Closed(f.ready) || f.behind.Load() }

// Err returns the reason why the index cannot be updated or written to disk, or nil. Both are
// retried, and the error clears once they succeed. Err does not wait for the index.
func (f *Follower) Err() error {
	if err := f.failure.Load(); err != nil {
		return *err
	}
	return f.index.writeError()
}

// CatchUp blocks until all events so far are indexed, or ctx is done.
func (f *Follower) CatchUp(ctx context.Context) {
	at, err := f.cursor(ctx)
	for err == nil {
		moved := f.updated.Next()
		if f.index.Applied() >= at.Seq {
			return
		}
		f.flushNow.Set()
		if !lifetime.Wait(ctx, moved) {
			return
		}
	}
}

// Forget catches up, then purges everything deleted so far from the index files. It rewrites the
// affected shards, which is too expensive to do on every change.
func (f *Follower) Forget(ctx context.Context) error {
	at, err := f.cursor(ctx)
	if err != nil {
		return err
	}

	f.CatchUp(ctx)
	if f.index.Applied() < at.Seq {
		return errors.Join(errors.New("failed to purge erased data from the search index"), ctx.Err())
	}
	return f.index.Erase(ctx)
}

// Run indexes events until ctx is done. It rebuilds the index if that belongs to another epoch or
// is older than the retained events.
func (f *Follower) Run(ctx context.Context) error {
	workerCtx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	whenReady := func(work func(context.Context)) {
		if lifetime.Wait(workerCtx, f.Ready()) {
			work(workerCtx)
		}
	}

	wg.Go(func() { whenReady(f.warmVocabularies) })
	if f.files != nil {
		wg.Go(func() { whenReady(f.extractLoop) })
	}
	defer wg.Wait()
	defer cancel()

	for tooOld := false; ctx.Err() == nil; {
		from, err := f.resumeCursor(ctx, tooOld)
		if err == nil {
			err = f.follow(ctx, from)
		}

		tooOld = errors.Is(err, &desk.Error{Code: desk.TooOld})
		if tooOld {
			continue
		}
		if ctx.Err() != nil || errors.Is(err, &desk.Error{Code: desk.Stopping}) {
			return nil
		}

		f.failure.Store(&err)
		f.log.Error("failed to update the search index; will retry", "err", err)
		lifetime.Sleep(ctx, retryDelay)
	}

	return nil
}

// retryDelay is the wait after a failure, such as a full disk.
const retryDelay = 10 * time.Second

// epochFile stores the desk.Cursor epoch for which the index was built.
const epochFile = "epoch"

// reloadFAQs loads the synonyms and published FAQs from the store.
func (f *Follower) reloadFAQs(ctx context.Context) error {
	var s *synonyms
	entries, err := desk.Get(ctx, f.store, f.node, func(r desk.Reader) []faq.Entry {
		s = readSynonyms(r)
		s.names = readOwnNames(r, f.faqs.languages[0])
		return publishedFAQs(r)
	})
	if err != nil {
		return fmt.Errorf("read the FAQs for searching: %w", err)
	}

	f.index.synonyms.Store(s)
	f.faqs.synonyms.Store(s)
	f.faqs.Set(entries)
	return nil
}

// resumeCursor returns the cursor to resume from, first rebuilding the index if necessary.
func (f *Follower) resumeCursor(ctx context.Context, tooOld bool) (desk.Cursor, error) {
	// Load the FAQs first: patrons need them, and a rebuild can take minutes.
	if err := f.reloadFAQs(ctx); err != nil {
		return desk.Cursor{}, err
	}

	at, err := f.cursor(ctx)
	if err != nil {
		return at, err
	}

	data, err := os.ReadFile(filepath.Join(f.index.cfg.Dir, epochFile))
	sameEpoch := err == nil && strings.TrimSpace(string(data)) == strconv.FormatUint(at.Epoch, 10)
	if sameEpoch && !tooOld && f.index.Applied() > 0 && f.index.Applied() <= at.Seq {
		return desk.Cursor{Epoch: at.Epoch, Seq: f.index.Applied()}, nil
	}

	f.behind.Store(true)
	at, err = f.rebuild(ctx)
	if err != nil {
		return at, err
	}

	// No event is replayed for an FAQ that changed between the first load and the rebuild.
	return at, f.reloadFAQs(ctx)
}

func (f *Follower) cursor(ctx context.Context) (desk.Cursor, error) {
	return desk.Get(ctx, f.store, f.node, desk.Reader.Cursor)
}

// Index updates are batched. Each one costs several fsyncs, about as many as the Raft log needs for
// all messages in the same period, and creates a segment to merge later. The follower therefore
// waits for targetBatchEvents or maxBatchDelay, unless a search calls CatchUp. Larger batches would
// delay messages, so they are used only for a backlog.
const (
	minBatchDelay     = 400 * time.Millisecond
	maxBatchDelay     = 10 * time.Second
	targetBatchEvents = 200
	maxBatchEvents    = 2048 // per update, when working through a backlog
)

// follow indexes the events after from, until an error occurs or ctx is done.
func (f *Follower) follow(ctx context.Context, from desk.Cursor) error {
	var waiting []desk.Event
	imported := 0 // lines added by the pending import events
	for b, err := range f.store.Follow(ctx, f.node, desk.TopicAll(), from) {
		if err != nil {
			return err
		}

		waiting = append(waiting, b.Events...)
		imported += importedLines(b.Events)
		newest, err := f.cursor(ctx)
		if err != nil {
			return err
		}

		more := b.Cursor.Seq < newest.Seq
		if more && len(waiting)+imported < maxBatchEvents {
			continue // more events are available without waiting
		}

		if more {
			f.behind.Store(true)
		}
		if err := f.indexEvents(ctx, desk.Batch{Cursor: b.Cursor, Events: waiting}); err != nil {
			return err
		}

		waiting = nil
		imported = 0
		f.behind.Store(more)
		f.failure.Store(nil)
		f.notifyWaiters()
		if !more {
			f.waitForBatch(ctx, b.Cursor)
		}
	}

	return ctx.Err()
}

// waitForBatch blocks until the next index update is due. at is the cursor of the last update.
func (f *Follower) waitForBatch(ctx context.Context, at desk.Cursor) {
	ticker := time.NewTicker(minBatchDelay)
	defer ticker.Stop()

	for range maxBatchDelay / minBatchDelay {
		select {
		case <-ticker.C:
		case <-f.flushNow:
			return
		case <-ctx.Done():
			return
		}
		if f.batchDue(ctx, at) {
			return
		}
	}
}

// batchDue reports whether the events after at should be indexed now, because there are enough of
// them or they affect FAQ search.
func (f *Follower) batchDue(ctx context.Context, at desk.Cursor) bool {
	for b, err := range f.store.Follow(ctx, f.node, desk.TopicAll(), at) { // the first batch never blocks
		return err != nil || len(b.Events) >= targetBatchEvents || slices.ContainsFunc(b.Events, changesFAQs)
	}
	return true
}

// changesFAQs reports whether an event affects FAQ search results.
func changesFAQs(e desk.Event) bool {
	settingChanged := e.Kind == desk.SettingChanged && (e.Value == desk.SynonymsSetting || e.Value == desk.NameSetting)
	return e.Kind == desk.FAQChanged || e.Kind == desk.LibraryChanged || settingChanged
}

// importedLines counts the lines that imports have added.
func importedLines(events []desk.Event) (n int) {
	for _, e := range events {
		if e.Kind == desk.ConversationImported {
			n += int(e.N)
		}
	}
	return n
}

// notifyWaiters wakes callers of CatchUp and closes the Ready channel.
func (f *Follower) notifyWaiters() {
	f.updated.Tell()
	f.readyOnce.Do(func() { close(f.ready) })
}

// indexEvents indexes a batch of events.
func (f *Follower) indexEvents(ctx context.Context, events desk.Batch) error {
	f.indexMu.Lock()
	defer f.indexMu.Unlock()

	b := newBatch(events.Events)
	b.fileText = f.indexedFileText(ctx)
	if b.faqs {
		if err := f.reloadFAQs(ctx); err != nil {
			return err
		}
	}

	if b.uploads {
		if err := f.addChangedUploads(ctx, b); err != nil {
			return err
		}
	}

	err := f.applyBatch(ctx, b, events.Cursor.Seq)
	if slices.ContainsFunc(b.docs, func(d Doc) bool { return d.Unread }) {
		f.filesPending.Set()
	}
	return err
}

// applyBatch loads the documents of b and writes them to the index.
func (f *Follower) applyBatch(ctx context.Context, b *batch, seq uint64) error {
	if err := f.store.View(ctx, f.node, b.load); err != nil {
		return fmt.Errorf("read for the search index: %w", err)
	}
	return f.index.Change(ctx, b.docs, b.deleted, seq)
}
