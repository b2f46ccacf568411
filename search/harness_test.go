// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"refdesk/search/query"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var day = time.Date(2026, 9, 1, 12, 0, 0, 0, time.UTC)

// testIndex is an index under test.
type testIndex struct {
	*Index
	t   testing.TB
	dir string
	seq uint64
}

func open(t testing.TB, langs ...string) *testIndex {
	t.Helper()
	return openAt(t, t.TempDir(), langs...)
}

func openAt(t testing.TB, dir string, langs ...string) *testIndex {
	t.Helper()
	x, err := Open(Config{Dir: dir, Languages: langs})
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := x.Close(); err != nil {
			t.Error(err)
		}
	})
	return &testIndex{Index: x, t: t, dir: dir}
}

func (x *testIndex) add(docs ...Doc) {
	x.t.Helper()
	x.seq++
	if err := x.Change(context.Background(), docs, nil, x.seq); err != nil {
		x.t.Fatal(err)
	}
}

// erase deletes documents and purges them from disk.
func (x *testIndex) erase(ctx context.Context, ids []string) error {
	if err := x.Change(ctx, nil, ids, 0); err != nil {
		return err
	}
	return x.Erase(ctx)
}

// addMessages indexes each text in its own batch, and thus its own segment, with the IDs l1, l2, …
func (x *testIndex) addMessages(texts ...string) {
	x.t.Helper()
	for i, s := range texts {
		x.add(line(fmt.Sprintf("l%d", i+1), s))
	}
}

func line(id, text string) Doc { return Doc{ID: id, Kind: ChatMessage, Text: text, Time: day} }

func titled(id, title, text string, people ...string) Doc {
	return Doc{ID: id, Kind: Ticket, Title: title, Text: text, People: people}
}

func (x *testIndex) search(q string, o Options) Result {
	x.t.Helper()
	if o.Now.IsZero() {
		o.Now = day.AddDate(0, 0, 10)
	}

	res, err := x.Search(context.Background(), query.Parse(q), o)
	if err != nil {
		x.t.Fatalf("searching for %q: %v", q, err)
	}
	return res
}

// find returns the IDs of the hits, separated by spaces.
func (x *testIndex) find(q string, o Options) string {
	x.t.Helper()
	return ids(x.search(q, o))
}

func ids(r Result) string {
	var out []string
	for _, h := range r.Hits {
		out = append(out, h.ID)
	}
	return strings.Join(out, " ")
}

// syntheticMessages generates n messages of artificial words with a natural frequency distribution.
func syntheticMessages(n int, seed uint64) []Doc {
	r := rand.New(rand.NewPCG(seed, 1))
	z := rand.NewZipf(r, 1.2, 4, 20_000)
	out := make([]Doc, n)
	var b strings.Builder

	for i := range out {
		b.Reset()
		for range 4 + r.IntN(18) {
			b.WriteString(syntheticWord(z.Uint64()))
			b.WriteByte(' ')
		}

		out[i] = Doc{
			ID:    fmt.Sprintf("%012d", i),
			Kind:  ChatMessage,
			Text:  b.String(),
			Chat:  uint64(i/8 + 1),
			Time:  day.Add(time.Duration(i) * time.Second),
			Dept:  fmt.Sprintf("dept%d", r.IntN(8)),
			Staff: []string{fmt.Sprintf("staff%d", r.IntN(40))},
			Tags:  []string{fmt.Sprintf("tag%d", r.IntN(60))},
			Role:  []string{"patron", "staff"}[i%2],
			Is:    []string{"closed"},
		}
	}

	return out
}

// syntheticWord spells a number in syllables.
func syntheticWord(n uint64) string {
	n += 30
	var s string
	for ; n > 0; n /= 30 {
		s += string("bdfgklmnprstvz"[n%14]) + string("aeiou"[n%30/6]) // not one to one, which does no harm
	}
	return s + "n"
}
