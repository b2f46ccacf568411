// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"testing"
	"time"

	"refdesk/search/query"
)

// phraseIndex has 200 chats with the words "late" and "fee". Every other one has them as a phrase.
func phraseIndex(t *testing.T) *testIndex {
	var chats [][]string
	for range 100 {
		chats = append(chats, []string{"a late fee"}, []string{"the fee is late"})
	}

	x := open(t)
	x.addChats(chats...)
	return x
}

// countingRequest returns a request whose clock advances by a minute for each document that it verifies.
func countingRequest(t *testing.T) (_ context.Context, verified func() uint64) {
	ctx := ForRequest(t.Context())
	v := verificationOf(ctx)
	verified = func() (n uint64) {
		for _, x := range v.verdicts {
			n += x.checked.GetCardinality()
		}
		return n
	}

	v.now = func() time.Time { return day.Add(time.Duration(verified()) * time.Minute) }
	return ctx, verified
}

func (x *testIndex) searchFor(ctx context.Context, text string, timeout time.Duration) Result {
	x.t.Helper()
	res, err := x.Search(ctx, query.Parse(text), Options{Limit: 10, Group: true, Facets: []string{"kind"}, Timeout: timeout})
	if err != nil {
		x.t.Fatal(err)
	}
	return res
}

func TestTimedOutPhraseSearchShowsVerifiedResults(t *testing.T) {
	x := phraseIndex(t)
	for text, parity := range map[string]uint64{`"late fee"`: 1, `fee -"late fee"`: 0} {
		if whole := x.searchFor(t.Context(), text, time.Hour); whole.Partial || whole.Total != 100 {
			t.Errorf("%s with enough time: got %d results, partial %v; want exactly 100", text, whole.Total, whole.Partial)
		}

		ctx, _ := countingRequest(t)
		res := x.searchFor(ctx, text, 150*time.Minute)
		if !res.Partial || len(res.Hits) != 10 || res.Total < 10 || res.Total >= 100 {
			t.Errorf("%s: got %d hits of %d, partial %v; want a full page and a minimum", text, len(res.Hits), res.Total, res.Partial)
		}
		for _, h := range res.Hits {
			if h.Chat%2 != parity {
				t.Errorf("%s: got chat %d, which does not match", text, h.Chat)
			}
		}
	}
}

func TestRequestVerifiesEachDocumentOnce(t *testing.T) {
	x := phraseIndex(t)
	ctx, verified := countingRequest(t)
	x.searchFor(ctx, `"late fee"`, 1000*time.Minute)
	first := verified()

	// No time is left for a new verdict.
	again := x.searchFor(ctx, `"late fee" -id:1`, time.Minute)
	if again.Partial || again.Total != 99 || verified() != first {
		t.Errorf("got %d results, partial %v, after %d more checks; want exactly 99 after none", again.Total, again.Partial, verified()-first)
	}
	if other := x.searchFor(ctx, `"fee is"`, time.Minute); !other.Partial || other.Total != 0 {
		t.Errorf("another phrase: got %d results, partial %v; want none to be verified", other.Total, other.Partial)
	}
}
