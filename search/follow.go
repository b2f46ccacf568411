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
	"refdesk/cluster/lib/lifetime"
	"refdesk/search/faq"
)

// Indexer subscribes to the desk's events and keeps an Index and FAQs up to date. It reads as the
// node, with full access; Finder checks permissions at query time.
type Indexer struct {
	index     *Index
	faqs      *FAQs
	store     desk.Store
	node      desk.Actor
	log       *slog.Logger
	ready     chan struct{} // closed when the index first catches up
	readyOnce sync.Once
	flushNow  lifetime.Flag             // set by CatchUp to skip the batching delay
	updated   *lifetime.Changes         // signalled after each index update
	behind    atomic.Bool               // a backlog is in progress, or a fill is starting
	fill      atomic.Pointer[fillState] // nil unless the index is being filled
	staffFAQs staffFAQCache
	hasFAQs   atomic.Bool           // the FAQs were loaded
	failure   atomic.Pointer[error] // why the last update failed; nil if it succeeded

	// removed is the event cursor up to which deleted text has left the index. It can be ahead of the
	// index's checkpoint, which stays behind while the indexing of open chats is deferred.
	removed atomic.Pointer[desk.Cursor]

	files        Files // nil disables indexing of file contents
	extract      Extractor
	filesPending lifetime.Flag // wakes extractLoop
	indexMu      sync.Mutex    // held from reading records until they are indexed
}

// NewIndexer returns a follower for the node with the given id. Run starts it.
func NewIndexer(index *Index, faqs *FAQs, store desk.Store, node string, log *slog.Logger) *Indexer {
	return &Indexer{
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
func (f *Indexer) Ready() <-chan struct{} { return f.ready }

// Building reports whether the index is being built or is working through a backlog, so that
// searches may miss results.
func (f *Indexer) Building() bool {
	return !lifetime.IsClosed(f.ready) || f.behind.Load() || f.fill.Load() != nil
}

// stalled reports whether new events have to wait for a backlog or a retry.
func (f *Indexer) stalled() bool { return f.behind.Load() || f.failure.Load() != nil }

// LoadingFAQs reports whether FAQ search has yet to get its FAQs. It does not depend on the index.
func (f *Indexer) LoadingFAQs() bool { return !f.hasFAQs.Load() }

// Err returns the reason why the index cannot be updated or written to disk, or nil. Both are
// retried, and the error clears once they succeed. Err does not wait for the index.
func (f *Indexer) Err() error {
	if err := f.failure.Load(); err != nil {
		return *err
	}
	return f.index.writeError()
}

// CatchUp blocks until all events so far are indexed, or ctx is done.
func (f *Indexer) CatchUp(ctx context.Context) {
	_ = f.waitFor(ctx, func(at desk.Cursor) bool { return f.index.Applied() >= at.Seq && f.fill.Load() == nil })
}

// catchUpEvents is like CatchUp, but waits only for the first batch of a fill.
func (f *Indexer) catchUpEvents(ctx context.Context) {
	_ = f.waitFor(ctx, func(at desk.Cursor) bool {
		fill := f.fill.Load()
		return f.index.Applied() >= at.Seq && (fill == nil || len(fill.remaining) < fill.total)
	})
}

// waitFor skips the batching delays until reached returns true for the desk's current cursor, or ctx
// is done.
func (f *Indexer) waitFor(ctx context.Context, reached func(at desk.Cursor) bool) error {
	at, err := f.cursor(ctx)
	if err != nil {
		return err
	}

	for {
		moved := f.updated.Next()
		if reached(at) {
			return nil
		}
		f.flushNow.Set()
		if !lifetime.Wait(ctx, moved) {
			return ctx.Err()
		}
	}
}

// hasRemoved reports whether all removals up to a cursor are indexed.
func (f *Indexer) hasRemoved(at desk.Cursor) bool {
	removed := f.removed.Load()
	return f.index.Applied() >= at.Seq || (removed != nil && removed.Epoch == at.Epoch && removed.Seq >= at.Seq)
}

// PurgeDeleted waits until queued removals have reached the index, then purges deleted text from its files and the
// stemmers' caches. It rewrites the affected shards, which is too expensive to do on every change.
func (f *Indexer) PurgeDeleted(ctx context.Context) error {
	if err := f.waitFor(ctx, f.hasRemoved); err != nil {
		return fmt.Errorf("failed to purge erased data from the search index: %w", err)
	}

	for _, l := range slices.Concat(f.index.langs, f.faqs.languages) {
		l.ClearCache()
	}
	return f.index.Erase(ctx)
}

// Run indexes events until ctx is done. It rebuilds the index if that belongs to another epoch or
// is older than the retained events.
func (f *Indexer) Run(ctx context.Context) error {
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
func (f *Indexer) reloadFAQs(ctx context.Context) error {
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
	f.staffFAQs.clear()
	f.hasFAQs.Store(true)
	return nil
}

// resumeCursor returns the cursor to resume from, first starting a fill if necessary.
func (f *Indexer) resumeCursor(ctx context.Context, tooOld bool) (desk.Cursor, error) {
	// Load the FAQs first: patrons need them, and starting a fill can take seconds.
	if err := f.reloadFAQs(ctx); err != nil {
		return desk.Cursor{}, err
	}

	at, err := f.cursor(ctx)
	if err != nil {
		return at, err
	}

	data, err := os.ReadFile(filepath.Join(f.index.cfg.Dir, epochFile))
	sameEpoch := err == nil && strings.TrimSpace(string(data)) == strconv.FormatUint(at.Epoch, 10)
	if fill := f.fill.Load(); fill != nil { // an error has interrupted it
		sameEpoch = fill.epoch == at.Epoch
	}
	if sameEpoch && !tooOld && f.index.Applied() > 0 && f.index.Applied() <= at.Seq {
		return desk.Cursor{Epoch: at.Epoch, Seq: f.index.Applied()}, nil
	}

	f.behind.Store(true)
	at, err = f.startFill(ctx)
	if err != nil {
		return at, err
	}

	// No event is replayed for an FAQ that changed between the first load and the fill.
	return at, f.reloadFAQs(ctx)
}

func (f *Indexer) cursor(ctx context.Context) (desk.Cursor, error) {
	return desk.Get(ctx, f.store, f.node, desk.Reader.Cursor)
}

// follow indexes the events after from, until an error occurs or ctx is done. During a fill, it
// alternates between events and the fill's batches.
func (f *Indexer) follow(ctx context.Context, from desk.Cursor) error {
	q := &eventQueue{cursor: from}
	replaying := true // a crash or an error may have left these events in only some shards
	var nextRefresh time.Time

	for flush := true; ctx.Err() == nil; {
		more, err := f.readEvents(ctx, q)
		if err != nil {
			return err
		}

		now := time.Now()
		if more {
			f.behind.Store(true)
			q.othersDue = now
		}

		due := q.take(now, flush)
		if err := f.indexEvents(ctx, due, q.checkpoint(), replaying); err != nil {
			return err
		}
		if len(q.others) == 0 {
			f.removed.Store(new(q.cursor))
		}

		flush = flush && more
		replaying = replaying && more
		if more || q.chatsDue(now) {
			f.updated.Broadcast()
			continue
		}

		if !time.Now().Before(nextRefresh) {
			if err := f.refreshThreads(ctx); err != nil {
				return err
			}
			nextRefresh = time.Now().Add(refreshInterval)
		}

		f.publishState()
		if err := f.continueFill(ctx); err != nil {
			return err
		}

		f.failure.Store(nil)
		f.publishState()
		flush = f.pause(ctx, q, nextRefresh)
	}

	return ctx.Err()
}

// readEvents adds the available events to q. If more is true, it stopped at maxBatchEvents.
func (f *Indexer) readEvents(ctx context.Context, q *eventQueue) (more bool, err error) {
	newest, err := f.cursor(ctx)
	if err != nil {
		return false, err
	}

	size := 0
	for b, err := range f.store.Subscribe(ctx, f.node, desk.TopicAll(), q.cursor) { // the first batch never blocks
		if err != nil {
			return false, err
		}

		q.add(b, time.Now())
		size += len(b.Events) + importedMessages(b.Events)
		more = b.Cursor.Seq < newest.Seq
		if !more || size >= maxBatchEvents {
			break
		}
	}
	return more, nil
}

// pause waits until there may be work, and reports whether CatchUp was called. On an idle desk, it
// waits for an event or the deadline.
func (f *Indexer) pause(ctx context.Context, q *eventQueue, deadline time.Time) (flush bool) {
	select {
	case <-f.flushNow:
		return true
	default:
	}
	if f.fill.Load() != nil {
		return false
	}

	select {
	case <-f.flushNow:
		return true
	case <-time.After(minBatchDelay):
	case <-ctx.Done():
	}
	if !q.empty() {
		return false
	}

	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	for b, err := range f.store.Subscribe(ctx, f.node, desk.TopicAll(), q.cursor) {
		if err != nil || len(b.Events) > 0 { // readEvents gets the same
			break
		}
	}
	return false
}

// changesFAQs reports whether an event affects FAQ search results.
func changesFAQs(e desk.Event) bool {
	settingChanged := e.Kind == desk.SettingChanged && (e.Value == desk.SynonymsSetting || e.Value == desk.NameSetting)
	return e.Kind == desk.FAQChanged || e.Kind == desk.LibraryChanged || settingChanged
}

// importedMessages counts the messages that imports have added.
func importedMessages(events []desk.Event) (n int) {
	for _, e := range events {
		if e.Kind == desk.ConversationImported {
			n += int(e.N)
		}
	}
	return n
}

// publishState updates Building and Ready once there is no backlog, and wakes callers of CatchUp.
func (f *Indexer) publishState() {
	f.behind.Store(false)
	if f.fill.Load() == nil {
		f.readyOnce.Do(func() { close(f.ready) })
	}
	f.updated.Broadcast()
}

// indexEvents indexes events, and records checkpoint as applied.
func (f *Indexer) indexEvents(ctx context.Context, events []desk.Event, checkpoint uint64, replaying bool) error {
	if len(events) == 0 && checkpoint <= f.index.Applied() {
		return nil
	}

	f.indexMu.Lock()
	defer f.indexMu.Unlock()

	b := newBatch(events)
	b.fileText = f.indexedFileText(ctx)
	if !replaying {
		b.appendTo = f.index
	}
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

	return f.applyBatch(ctx, b, checkpoint)
}

// applyBatch loads the documents of b and writes them to the index.
func (f *Indexer) applyBatch(ctx context.Context, b *batch, seq uint64) error {
	if err := f.store.View(ctx, f.node, b.load); err != nil {
		return fmt.Errorf("read for the search index: %w", err)
	}
	return f.write(ctx, b, seq)
}

// write applies a loaded batch to the index, without the documents that have not changed.
func (f *Indexer) write(ctx context.Context, b *batch, seq uint64) error {
	docs, err := f.index.changedDocs(b.docs, b.deleted)
	if err != nil {
		return err
	}

	docs = slices.Insert(docs, 0, b.appended...)
	err = f.index.Change(ctx, docs, b.deleted, seq)
	if slices.ContainsFunc(docs, func(d Doc) bool { return d.Unread }) {
		f.filesPending.Set()
	}
	return err
}
