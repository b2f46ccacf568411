// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/google/renameio/v2"

	"refdesk/cluster/desk"
)

// chatsAtOnce is the number of chats that are read in one view while an index is filled.
const chatsAtOnce = 200

// rebuild fills the index anew from the records, and returns the cursor from which on to follow. Events from before that are indexed once
// more, which does no harm.
func (f *Follower) rebuild(ctx context.Context) (desk.Cursor, error) {
	f.docs.Lock()
	defer f.docs.Unlock()
	at, err := f.cursor(ctx)
	if err != nil {
		return at, err
	}
	f.log.Info("the search index is filled from the records", "seq", at.Seq)
	err = f.index.Rebuild(ctx, at.Seq, func(put func([]Doc) error) error {
		if err := f.fill(ctx, put, allChats, (*batch).chat); err != nil {
			return err
		}
		return f.fill(ctx, put, allTickets, (*batch).ticket)
	})
	if err != nil {
		return at, fmt.Errorf("fill the search index: %w", err)
	}
	file := filepath.Join(f.index.cfg.Dir, epochFile)
	if err := renameio.WriteFile(file, []byte(strconv.FormatUint(at.Epoch, 10)+"\n"), 0o600); err != nil {
		return at, fmt.Errorf("note the epoch of the search index: %w", err)
	}
	return at, nil
}

// fill puts the chats or tickets of a list into the index.
func (f *Follower) fill(ctx context.Context, put func([]Doc) error, list func(desk.Reader) []uint64, add func(*batch, desk.Reader, uint64) error) error {
	numbers, err := desk.Get(ctx, f.store, f.node, list)
	if err != nil {
		return err
	}
	for some := range slices.Chunk(numbers, chatsAtOnce) {
		b := &batch{}
		err := f.store.View(ctx, f.node, func(r desk.Reader) error {
			for _, number := range some {
				if err := add(b, r, number); desk.IgnoreHidden(err) != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		if err := put(b.docs); err != nil {
			return err
		}
	}
	return nil
}

func allChats(r desk.Reader) (out []uint64) {
	for _, state := range []desk.ChatState{desk.Waiting, desk.Claimed, desk.Missed, desk.Closed, desk.Dismissed, desk.Ticketed} {
		for _, chat := range r.Chats(desk.ChatFilter{State: state}) {
			out = append(out, chat.Number)
		}
	}
	return out
}

func allTickets(r desk.Reader) (out []uint64) {
	var last *desk.Ticket
	for {
		page := r.Tickets(desk.TicketFilter{Limit: chatsAtOnce, Before: last})
		if len(page) == 0 {
			return out
		}
		for _, t := range page {
			out = append(out, t.Number)
		}
		last = page[len(page)-1]
	}
}
