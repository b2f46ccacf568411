// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/cluster/desk"
)

// A thread is long once it reaches either limit. Its new entries are then appended: indexed without
// reading the others. The document of the whole thread gets them within refreshInterval.
const (
	longThreadEntries = 32
	longThreadBytes   = 64 << 10
	refreshInterval   = 5 * time.Minute
)

// appendedKey flags the entries that the document of their whole thread lacks. Being in the index,
// the flag survives a restart.
const appendedKey = "appended"

// header returns a checksum of what is indexed about a thread apart from its entries. Doc.header
// adds whether the thread is redacted.
func (t *thread) header(r desk.Reader) (sum string, err error) {
	bare := *t
	bare.entries = nil
	d := bare.ticketDoc()
	d.details, err = bare.details(r)
	return checksumOf(&d), err
}

func storedHeader(sum string, redacted bool) string { return sum + strconv.FormatBool(redacted) }

// appendEntries adds the documents of some entries of a long thread. It adds none and returns false
// if the thread is short, or its other documents may have to change too.
func (b *batch) appendEntries(r desk.Reader, number uint64, refs []desk.EntryRef) (bool, error) {
	root, err := r.Ticket(number)
	if err != nil || b.appendTo == nil {
		return false, err
	}

	indexed, err := b.appendTo.storedValue(Doc{ID: ticketID(root.Number), Time: root.Opened.Std()}, headerField)
	if err != nil || indexed == "" {
		return false, err
	}

	t, err := readThreadTickets(r, root)
	if err != nil {
		return false, err
	}

	header, err := t.header(r)
	redacted := indexed == storedHeader(header, true)
	if err != nil || indexed != storedHeader(header, redacted) {
		return false, err
	}

	var docs []Doc
	for _, ref := range refs {
		e, err := r.Entry(ref.Ticket, ref.Entry)
		if err != nil || !t.canAppend(e) {
			return false, err
		}

		d, _, err := b.entryWithFiles(r, t, e, entryFiles(r, e), redacted)
		if err != nil {
			return false, err
		}

		headers := newDetailList(root.Subject, root.Name, root.Address())
		headers.addHeaders(e)
		d.details = headers.all
		d.keys = append(d.keys, keyTerm(appendedKey, "entry"))
		if !redacted && slices.ContainsFunc(append(detailTexts(d.details), e.Text, d.Text), desk.HasRedaction) {
			return false, nil // see anyRedacted
		}
		docs = append(docs, d)
	}

	b.appended = append(b.appended, docs...)
	return true, nil
}

// canAppend reports whether e is a message whose document depends on no other entry.
func (t *thread) canAppend(e *desk.TicketEntry) bool {
	return e.Kind != desk.EntrySystem && e.CopyOf.Ticket == 0 && !e.Withdrawn() && hasTicket(t.parts, e.Ticket)
}

// refreshThreads reindexes the threads that have appended entries.
func (f *Indexer) refreshThreads(ctx context.Context) error {
	var stale []conversationRef
	err := f.index.view(ctx, func(snap *snapshot) {
		var seen chatSet
		for _, s := range snap.segments {
			for doc := range roaring.Values(s.docsWithValue(appendedKey, "entry")) {
				if number := s.cols.chats[doc]; seen.add(number) {
					stale = append(stale, conversationRef{number: uint64(number), ticket: true})
				}
			}
		}
	})

	for err == nil && len(stale) > 0 {
		stale, err = f.indexSome(ctx, stale)
	}
	return err
}
