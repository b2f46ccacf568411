// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/cluster/desk"
)

// SearchOpened searches chats or tickets for API clients: newest match first, without falling back to
// related words or partial matches. Hits have only a Number, and the caller checks permissions. The
// result is Partial while the index is being built.
func (f *Searcher) SearchOpened(ctx context.Context, x desk.OpenedSearch) (page desk.SearchResults, err error) {
	if cursor := parsePageCursor(x.Cursor); x.Cursor != "" && (cursor == nil || cursor.id == "") {
		return page, &desk.Error{Code: desk.Invalid, Field: desk.FieldCursor}
	}

	current := f.catchUp(ctx)

	directory, err := desk.Get(ctx, f.store, f.follower.node, readNames)
	if err != nil {
		return page, err
	}

	renames, err := desk.Get(ctx, f.store, f.follower.node, readTagRenames)
	if err != nil {
		return page, err
	}

	q, remarks, err := f.interpret(ctx, directory, x.Text)
	if err != nil {
		return page, err
	}

	opts := Options{
		Limit: x.Limit,
		After: x.Cursor,
		Order: ByDate,
		Mode:  All,
		Group: true,
		Kinds: []Kind{Chat, ChatMessage},
		Depts: append([]string{}, x.Departments...), // nil would mean all
		Zone:  x.Zone,

		tagRenames:   renames,
		messagesOnly: true,
		otherDepts:   x.OtherDepartments,
	}
	if x.Tickets {
		opts.Kinds = []Kind{Ticket, Entry}
	}
	if !x.ReadsBothKinds {
		opts.visibleKinds = opts.Kinds
	}
	if x.From > 0 || x.To < math.MaxInt64 {
		opts.period = &x.OpenedFilter
	}

	progress := f.follower.Progress()
	res, err := f.index.Search(ctx, q, opts)
	if err != nil {
		return page, err
	}

	for _, word := range slices.Sorted(maps.Keys(res.Corrected)) {
		remarks = append(remarks, fmt.Sprintf("“%s” was corrected to “%s”.", word, res.Corrected[word]))
	}
	for _, h := range res.Hits {
		page.Hits = append(page.Hits, desk.SearchHit{Number: h.Chat})
	}

	page.Remarks = slices.Concat(remarks, namePartRemarks(res), limitRemarks(x.Text, res))
	page.Next = res.Next
	page.Partial = res.Partial || progress != ""
	if progress != "" {
		page.Remarks = append(page.Remarks, progress)
	} else if !current {
		page.Remarks = append(page.Remarks, laggingRemark)
	}
	return page, nil
}

// applyPeriod keeps the matches whose conversation was opened in Options.period. That time is on the
// conversation's own document, which may be in another segment than its messages.
func (s *searcher) applyPeriod() {
	period := s.opts.period
	if period == nil {
		return
	}

	var opened chatSet
	for _, m := range s.sets {
		for it := m.docsWithValue("kind", string(Chat), string(Ticket)).Iterator(); it.HasNext(); {
			doc := it.Next()
			if at := desk.Time(m.cols.times[doc]); at >= period.From && at < period.To {
				opened.add(m.cols.chats[doc])
			}
		}
	}

	for _, m := range s.sets {
		kept := roaring.New()
		for it := m.set.Iterator(); it.HasNext(); {
			if doc := it.Next(); opened.contains(m.cols.chats[doc]) {
				kept.Add(doc)
			}
		}
		m.set = kept
	}
}
