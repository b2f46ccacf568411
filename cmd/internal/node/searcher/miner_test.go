// SPDX-License-Identifier: Apache-2.0

package searcher

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/store"
	"refdesk/gateway/ops/danger"
	"refdesk/search"
)

// BenchmarkMining scans 100,000 chats in SQLite, and then lists the suggestions as a lead does.
func BenchmarkMining(b *testing.B) {
	db, err := store.Open(b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	defer db.Close()

	s := &unreplicatedStore{db: db}
	if err := s.apply(importRequests(exampleQuestions(b), 100_000)...); err != nil {
		b.Fatal(err)
	}

	lena := desk.StaffActor("lena", "")
	miner := &search.Miner{FAQs: search.NewFAQs(nil), Store: s, Node: "n0", Exclude: danger.InChat}
	before := liveHeap()
	for b.Loop() {
		start := desk.Request{Actor: lena, Command: &desk.StartFAQScan{}}
		if err := errors.Join(s.apply(start), miner.RunOnce(b.Context())); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric((s.peakHeap-before)/1e6, "heap-MB")

	began := time.Now()
	all, err := desk.Get(b.Context(), s, lena, func(r desk.Reader) []desk.Suggestion { return r.Suggestions(r.FAQs()) })
	if err != nil || len(all) != desk.MaxMinedQuestions {
		b.Fatalf("got %d suggestions, %v; want %d", len(all), err, desk.MaxMinedQuestions)
	}
	b.ReportMetric(float64(time.Since(began).Milliseconds()), "list-ms")
}

// exampleQuestions returns the model-written questions that the embeddings were tuned on.
func exampleQuestions(b *testing.B) (questions []string) {
	b.Helper()
	files, _ := filepath.Glob("../../../../search/meaning/distil/examples/questions/*.txt")
	for _, name := range files {
		data, err := os.ReadFile(name)
		if err != nil {
			b.Fatal(err)
		}
		for line := range strings.SplitSeq(string(data), "\n") {
			if line != "" && line[0] != '=' {
				questions = append(questions, line)
			}
		}
	}
	return questions
}

// importRequests sets up a desk and imports n chats with random questions.
func importRequests(questions []string, n uint64) (requests []desk.Request) {
	for _, e := range desktest.CurrentLibraryLog() {
		requests = append(requests, e.Request)
	}
	admin := requests[0].Actor
	requests = append(requests,
		desk.Request{Actor: admin, Command: &desk.SetImport{ID: "1", Kind: desk.ImportedChats, File: desktest.FileHash("chats")}},
		desk.Request{Actor: admin, Command: &desk.BeginImport{ID: "1"}},
		desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.ReserveImport{ID: "1", Count: n}},
	)

	random := rand.New(rand.NewPCG(1, 2))
	at := desktest.Start.Add(-time.Hour)
	for i := range n {
		requests = append(requests, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.ImportConversation{
			Import: "1", At: i, Last: true,
			Conversation: desk.Conversation{Department: "reference", Opened: at, Claimed: at, Ended: at, Name: "Mia", Staff: "ana"},
			Messages: []desk.ImportedMessage{
				{At: at, From: desk.FromPatron, Text: questions[random.IntN(len(questions))]},
				{At: at, From: desk.FromStaff, By: "ana", Text: "Please ask at the front desk."},
				{At: at, From: desk.FromPatron, Text: "Thanks!"},
			},
		}})
	}
	return requests
}

// unreplicatedStore applies commands directly to a database. Do samples the heap, so the miner's
// progress reports yield its peak.
type unreplicatedStore struct {
	desk.Store
	db       *store.Store
	peakHeap float64
}

func (s *unreplicatedStore) apply(requests ...desk.Request) error {
	tx, err := s.db.Begin()
	if err != nil {
		return err
	}

	for _, r := range requests {
		if _, _, err := desk.Apply(tx, desk.Envelope{Request: r, Stamp: desktest.Start}); err != nil {
			return errors.Join(fmt.Errorf("%s: %w", desk.CommandName(r.Command), err), tx.Commit())
		}
	}
	return tx.Commit()
}

func (s *unreplicatedStore) Do(_ context.Context, r desk.Request) (desk.Result, error) {
	s.peakHeap = max(s.peakHeap, liveHeap())
	return desk.Result{}, s.apply(r)
}

func (s *unreplicatedStore) View(ctx context.Context, actor desk.Actor, read func(desk.Reader) error) error {
	return s.db.View(ctx, func(src desk.ReadTx) error { return desk.View(src, actor, read) })
}

func liveHeap() float64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc)
}
