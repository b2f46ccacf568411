// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"hash/crc32"

	"refdesk/cluster/desk"
)

// The term of an entry with uploads holds its ticket, its number and a checksum of its files.
const (
	uploadPrefix = "upload="
	uploadEntry  = uploadPrefix + "%d-%d-"
)

func uploadTerm(e *desk.TicketEntry, files []fileRef) string {
	return fmt.Sprintf(uploadEntry+"%x", e.Ticket, e.N, crc32.ChecksumIEEE(fmt.Append(nil, files)))
}

// addChangedUploads adds to b the tickets whose uploads differ from those in the index. Uploads are
// records of their own, which erasure and redaction can change without an event for each ticket that
// shows them.
func (f *Indexer) addChangedUploads(ctx context.Context, b *batch) error {
	var terms []string
	err := f.index.view(ctx, func(snap *snapshot) {
		for _, s := range snap.segments {
			for term := range s.terms(keyField, uploadPrefix) {
				terms = append(terms, term)
			}
		}
	})
	if err != nil {
		return err
	}

	return f.store.View(ctx, f.node, func(r desk.Reader) error {
		for _, term := range terms {
			var ticket, n uint64
			if _, err := fmt.Sscanf(term, uploadEntry, &ticket, &n); err != nil {
				return fmt.Errorf("parse index term %q: %w", term, err)
			}
			if e, err := r.Entry(ticket, n); err == nil && uploadTerm(e, entryFiles(r, e)) != term {
				b.tickets[ticket] = true
			}
		}
		return nil
	})
}
