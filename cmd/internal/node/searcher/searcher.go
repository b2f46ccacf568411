// SPDX-License-Identifier: Apache-2.0

// Package searcher opens a node's search index and adapts it to the interfaces of the front ends.
package searcher

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/auditcount"
	"refdesk/cmd/internal/node/replica"
	"refdesk/gateway/web/ui"
	"refdesk/search"
	"refdesk/search/faq"
)

// Service holds a node's search index and the components that update and query it.
type Service struct {
	Index    *search.Index
	FAQs     *search.FAQs
	Model    *search.Model
	Follower *search.Indexer
	searcher *search.Searcher
	Answers  *search.AnswerSuggester
	counts   *auditcount.Counter
}

// IndexDir is the subdirectory of the data directory that holds the search index.
const IndexDir = "search"

// Open opens the index in the data directory. A missing or damaged index is rebuilt from the store.
func Open(store *replica.Store, dir string, counts *auditcount.Counter, log *slog.Logger) (*Service, error) {
	x, err := search.Open(search.Config{Dir: filepath.Join(dir, IndexDir), Languages: search.DefaultLanguages()})
	if err != nil {
		return nil, fmt.Errorf("open the search index in %s: %w", dir, err)
	}

	pages, err := ui.New()
	if err != nil {
		return nil, err
	}

	faqs := search.NewFAQs(pages.PlainText)
	f := search.NewIndexer(x, faqs, store, store.NodeID, log)
	searcher := search.NewSearcher(f)
	return &Service{
		Index:    x,
		FAQs:     faqs,
		Model:    search.NewModel(filepath.Join(dir, ModelDir), faqs),
		Follower: f,
		searcher: searcher,
		Answers:  search.NewAnswerSuggester(searcher, faqs),
		counts:   counts,
	}, nil
}

// Close closes the index, which must no longer be in use. It accepts a nil receiver.
func (s *Service) Close() error {
	if s == nil {
		return nil
	}
	return s.Index.Close()
}

// SearchFAQs implements console.FAQs. Staff also see low-confidence matches.
func (s *Service) SearchFAQs(_ context.Context, text, lang string, libraries []string, limit int) ([]desk.FAQHit, error) {
	o := search.FAQOptions{Limit: limit, Language: lang, Libraries: libraries}
	return trimFAQs(s.FAQs.Closest(text, o), faq.Possible).Hits, nil
}

// Building reports whether FAQ searches may miss results. They do not wait for the transcripts.
func (s *Service) Building() bool { return s.Follower.LoadingFAQs() }

// Progress returns a notice while searches may miss chats and tickets, and otherwise "".
func (s *Service) Progress() string { return s.Follower.Progress() }
