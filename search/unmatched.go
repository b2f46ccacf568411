// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/search/query"
)

// relatedRemark lists the related words that matched, and says so if only they did. The front ends
// explain partial matches.
func relatedRemark(q query.Query, res Result) string {
	related := strings.Join(res.Related, "”, “")
	if res.Exact || res.Relaxed {
		return fmt.Sprintf("Related words count too: “%s”.", related)
	}

	where := "in chats or tickets"
	if len(q.Filters) > 0 {
		where = "with these filters"
	}

	q.Filters = nil
	return fmt.Sprintf("“%s” wasn’t found %s. Showing related words: “%s”.", q, where, related)
}

// unmatchedFilterRemarks names the first tag:, staff: or dept: filter of q that matches nothing even on
// its own. It searches with the user's permissions, so it reveals no more than their own search would.
func (f *Searcher) unmatchedFilterRemarks(ctx context.Context, q query.Query, opts Options) []string {
	visible := Options{Order: ByDate, Limit: 1, Depts: opts.Depts, Staff: opts.Staff, memberOf: opts.memberOf, ratedIn: opts.ratedIn}
	visible.tagRenames = opts.tagRenames
	checked := map[query.Key]bool{}
	for _, filter := range q.Filters {
		if filter.Not || checked[filter.Key] {
			continue
		}

		var alone query.Query
		switch filter.Key {
		case query.Tag:
			alone.Filters = []query.Filter{filter}
		case query.Staff, query.Dept: // ORed with the IDs that the name resolved to
			alone.Filters = slices.DeleteFunc(slices.Clone(q.Filters), func(x query.Filter) bool { return x.Not || x.Key != filter.Key })
			checked[filter.Key] = true
		default:
			continue
		}

		res, err := f.index.Search(ctx, alone, visible)
		if err != nil || res.Partial {
			return nil // the result stands without the remark
		}
		if res.Total == 0 {
			return []string{fmt.Sprintf("“%s” matches no chat or ticket that you can see.", filter)}
		}
	}
	return nil
}
