// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/google/renameio/v2"

	"refdesk/cluster/desk"
)

// A batch of a fill ends with the conversation that reaches one of these limits. Events, and the
// searches that wait for them, are delayed by at most one batch.
const (
	fillBatchDocs  = 1000
	fillBatchBytes = 256 << 10
)

// conversationRef identifies a chat or ticket to index.
type conversationRef struct {
	number uint64
	ticket bool
	active desk.Time // sort key
}

// fillState is the immutable state of a fill: an empty index gets the stored conversations, newest
// first, while it serves searches and follows events.
type fillState struct {
	epoch     uint64
	total     int
	remaining []conversationRef
}

// Progress returns a notice for users while Building is true, and otherwise "".
func (f *Indexer) Progress() string {
	if fill := f.fill.Load(); fill != nil && fill.total > 0 {
		percent := 100 * (fill.total - len(fill.remaining)) / fill.total
		return fmt.Sprintf("The search index is being built (%d%% done), so older chats and tickets may be missing.", percent)
	}
	if f.Building() {
		return "The search index is being built, so results may be incomplete."
	}
	return ""
}

// startFill empties the index, and returns the cursor from which to follow events meanwhile.
func (f *Indexer) startFill(ctx context.Context) (at desk.Cursor, err error) {
	f.indexMu.Lock()
	defer f.indexMu.Unlock()

	all, err := desk.Get(ctx, f.store, f.node, func(r desk.Reader) []conversationRef {
		at = r.Cursor()
		return append(allChats(r), allTickets(r)...)
	})
	if err != nil {
		return at, err
	}

	slices.SortFunc(all, func(a, b conversationRef) int {
		return cmp.Or(cmp.Compare(b.active, a.active), cmp.Compare(b.number, a.number))
	})

	f.log.Info("rebuilding the search index", "seq", at.Seq, "conversations", len(all))
	previous := f.fill.Swap(&fillState{epoch: at.Epoch, total: len(all), remaining: all})
	if err := f.index.reset(at.Seq); err != nil {
		f.fill.Store(previous)
		return at, fmt.Errorf("rebuild the search index: %w", err)
	}
	return at, nil
}

// continueFill indexes the next batch of a fill, if there is one, and completes it after the last.
func (f *Indexer) continueFill(ctx context.Context) error {
	fill := f.fill.Load()
	if fill == nil {
		return nil
	}

	remaining, err := f.indexSome(ctx, fill.remaining)
	if err != nil {
		return err
	}
	if len(remaining) > 0 {
		f.fill.Store(&fillState{epoch: fill.epoch, total: fill.total, remaining: remaining})
		return nil
	}

	if err := f.index.complete(ctx); err != nil {
		return fmt.Errorf("rebuild the search index: %w", err)
	}

	file := filepath.Join(f.index.cfg.Dir, epochFile)
	if err := renameio.WriteFile(file, []byte(strconv.FormatUint(fill.epoch, 10)+"\n"), 0o600); err != nil {
		return fmt.Errorf("save the epoch of the search index: %w", err)
	}

	f.log.Info("rebuilt the search index", "conversations", fill.total)
	f.fill.Store(nil)
	return nil
}

// indexSome indexes one batch from the start of list, and returns the rest.
func (f *Indexer) indexSome(ctx context.Context, list []conversationRef) ([]conversationRef, error) {
	f.indexMu.Lock()
	defer f.indexMu.Unlock()

	b := &batch{fileText: f.indexedFileText(ctx)}
	err := f.store.View(ctx, f.node, func(r desk.Reader) error {
		for size := 0; len(list) > 0 && len(b.docs)+len(b.deleted) < fillBatchDocs && size < fillBatchBytes; list = list[1:] {
			add := b.addChat
			if list[0].ticket {
				add = b.addTicket
			}

			before := len(b.docs)
			if err := add(r, list[0].number); desk.IgnoreHidden(err) != nil {
				return err
			}
			for _, d := range b.docs[before:] {
				size += len(d.Text)
			}
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read for the search index: %w", err)
	}

	return list, f.write(ctx, b, 0)
}

func allChats(r desk.Reader) (out []conversationRef) {
	states := []desk.ChatState{desk.Waiting, desk.Claimed, desk.Missed, desk.Closed, desk.Dismissed, desk.Ticketed}
	for _, state := range states {
		for _, chat := range r.Chats(desk.ChatFilter{State: state}) {
			out = append(out, conversationRef{number: chat.Number, active: chat.Opened})
		}
	}
	return out
}

func allTickets(r desk.Reader) (out []conversationRef) {
	var last *desk.Ticket
	for {
		page := r.Tickets(desk.TicketFilter{Limit: 200, Before: last})
		if len(page) == 0 {
			return out
		}
		for _, t := range page {
			out = append(out, conversationRef{number: t.Number, ticket: true, active: t.Updated})
		}
		last = page[len(page)-1]
	}
}
