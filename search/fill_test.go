// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"log/slog"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// steppedStore pauses a follower at its first read after each batch of a fill.
type steppedStore struct {
	desk.Store
	follower *Indexer
	last     *fillState
	paused   chan struct{}
	resume   chan struct{}
}

func (s *steppedStore) View(ctx context.Context, actor desk.Actor, f func(desk.Reader) error) error {
	if fill := s.follower.fill.Load(); fill != nil && len(fill.remaining) < fill.total && fill != s.last {
		s.last = fill
		s.paused <- struct{}{}
		select {
		case <-s.resume:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return s.Store.View(ctx, actor, f)
}

// startSteppedFill starts on an empty index, and returns after the first batch. step runs another.
func (td *testDesk) startSteppedFill() (step func()) {
	td.dir = td.t.TempDir()
	x, err := Open(Config{Dir: td.dir})
	if err != nil {
		td.t.Fatal(err)
	}

	store := &steppedStore{Store: td.Store, paused: make(chan struct{}), resume: make(chan struct{})}
	store.follower = NewIndexer(x, td.faqs, store, "n0", slog.New(slog.DiscardHandler))
	td.index = x
	td.follower = store.follower
	td.searcher = NewSearcher(td.follower)

	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	wg.Go(func() { _ = store.follower.Run(ctx) })
	td.stop = func() {
		cancel()
		wg.Wait()
		if err := x.Close(); err != nil {
			td.t.Error(err)
		}
	}

	<-store.paused
	return func() {
		store.resume <- struct{}{}
		<-store.paused
	}
}

func TestIndexServesWhileItFills(t *testing.T) {
	td := newTestDesk(t)
	td.stop()
	td.chat()

	// Each ticket's text is in two documents, so ten tickets make a batch.
	padding := strings.Repeat("the ", fillBatchBytes/20/4)
	for range 35 {
		td.openTicket("tom@example.org", "ordinary "+padding)
	}
	redacted := td.openTicket("tom@example.org", "zqsecret "+padding)
	erased := td.openTicket("eve@example.org", "zqerased "+padding)
	moved := td.openTicket("tom@example.org", "zqmoved "+padding)
	td.openTicket("tom@example.org", "ordinary "+padding)

	assertProgress := func(want string) {
		t.Helper()
		page, err := td.searcher.Search(t.Context(), ana, "ordinary", Options{})
		if err != nil || !strings.Contains(fmt.Sprint(page.Remarks), want) {
			t.Errorf("got remarks %q, %v; want %q", page.Remarks, err, want)
		}

		search := desk.OpenedSearch{Text: "ordinary"}
		search.To = math.MaxInt64
		page, err = td.searcher.SearchOpened(t.Context(), search)
		if err != nil || !page.Partial || !strings.Contains(fmt.Sprint(page.Remarks), want) {
			t.Errorf("API: got %+v, %v; want a partial result with %q", page, err, want)
		}
	}

	step := td.startSteppedFill()
	assertProgress("25% done")
	td.assertFound("ben", []uint64{moved}, "zqmoved")
	td.assertFound("ben", []uint64{erased}, "zqerased")
	td.assertFound("ben", nil, "atlas")
	if td.follower.LoadingFAQs() {
		t.Error("FAQ search waits for the fill")
	}

	td.do(ana, &desk.AssignTicket{Ticket: moved, Department: "digital"})
	td.do(patron, &desk.PostChatMessage{Chat: 1, ID: "new", Text: "zqnew"})
	td.follower.flushNow.Set()
	step()
	step()
	assertProgress("75% done")
	td.assertFound("dora", []uint64{moved}, "zqmoved")
	td.assertFound("ben", nil, "zqmoved")
	td.assertFound("ben", []uint64{1}, "zqnew")

	td.stop()
	step = td.startSteppedFill()
	td.assertRemoves(func() {
		td.do(admin, &desk.RedactTicket{Ticket: redacted, Word: "zqsecret"})
		td.do(admin, &desk.Erase{Person: desk.Person{Email: "eve@example.org"}})
		td.repeat(&desk.ContinueErasure{})
		step()
	}, "zqsecret", "zqerased")

	td.stop()
	if complete, err := td.index.generations(); err != nil || len(complete) > 0 {
		t.Errorf("complete generations after an interrupted fill: got %v, %v; want none", complete, err)
	}

	td.start()
	td.assertFound("ben", []uint64{1}, "atlas")
	if got := td.follower.Progress(); got != "" {
		t.Errorf("progress after the fill: got %q, want none", got)
	}
	if complete, err := td.index.generations(); err != nil || len(complete) != 1 {
		t.Errorf("complete generations after the fill: got %v, %v; want one", complete, err)
	}
}

func TestSearchesReportLaggingIndex(t *testing.T) {
	td := newTestDesk(t)
	td.follower.CatchUp(t.Context())

	search := desk.OpenedSearch{Text: "atlas"}
	search.To = math.MaxInt64
	for timeout, want := range map[time.Duration]bool{0: true, time.Minute: false} {
		td.searcher.catchUpTimeout = timeout
		page, err := td.searcher.SearchOpened(t.Context(), search)
		if err != nil || slices.Contains(page.Remarks, laggingRemark) != want {
			t.Errorf("timeout %v: got %+v, %v, want the remark = %t", timeout, page, err, want)
		}
	}
}
