// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"fmt"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/search"
	"refdesk/search/query"
)

// BenchmarkTranscriptPage measures the index query behind the Transcripts list at 100,000 chats.
func BenchmarkTranscriptPage(b *testing.B) {
	index, err := search.Open(search.Config{Dir: b.TempDir(), Languages: search.DefaultLanguages()})
	if err != nil {
		b.Fatal(err)
	}
	defer index.Close()

	start := time.Date(2015, 1, 1, 0, 0, 0, 0, time.UTC)
	var docs []search.Doc
	for n := uint64(1); n <= 100_000; n++ {
		docs = append(docs, search.Doc{
			ID:    fmt.Sprintf("c%016x", n),
			Kind:  search.Chat,
			Chat:  n,
			Time:  start.Add(time.Duration(n) * time.Hour),
			Dept:  "reference",
			Staff: []string{fmt.Sprint("staff", n%20)},
			Tags:  []string{fmt.Sprint("tag", n%13)},
		})
		if len(docs) == 10_000 {
			if err := index.Change(b.Context(), docs, nil, n); err != nil {
				b.Fatal(err)
			}
			docs = nil
		}
	}

	page := func(b *testing.B, text, after string) (next string) {
		res, err := index.Search(b.Context(), query.Parse(text), search.Options{
			After: after, Limit: 50, Order: search.ByDate, Group: true,
			Kinds: scopeKinds[desk.ScopeTranscripts], Facets: []string{"dept", "tag", "staff"},
		})
		if err != nil || len(res.Hits) != 50 {
			b.Fatalf("got %d hits and error %v, want 50 hits", len(res.Hits), err)
		}
		return res.Next
	}

	for name, after := range map[string]string{"newest": "", "oldest": page(b, "before:2015-01-10", "")} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				page(b, matchAll, after)
			}
		})
	}
}
