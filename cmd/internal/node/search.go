// SPDX-License-Identifier: Apache-2.0

package node

import (
	"context"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"refdesk/cluster/confined"
	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/web/widget"
	"refdesk/search"
	"refdesk/search/extract"
)

// nodeSearch is the search on a node: the index of its own state, and what fills and queries it.
type nodeSearch struct {
	index    *search.Index
	faqs     *search.FAQs
	follower *search.Follower
	finder   *search.Finder
	answers  *search.Answers
	counts   *auditCounts
}

// openSearch opens the index, and creates what fills and queries it. It is derived: one that is lost or damaged is filled from the records.
func (n *Node) openSearch() error {
	x, err := search.Open(search.Config{Dir: filepath.Join(n.cfg.Desk.Dir, "search"), Languages: search.DefaultLanguages()})
	if err != nil {
		return fmt.Errorf("open the search index in %s: %w", n.cfg.Desk.Dir, err)
	}
	pages, err := ui.New()
	if err != nil {
		return err
	}
	faqs := search.NewFAQs(pages.PlainText)
	f := search.NewFollower(x, faqs, n.store, n.cfg.Cluster.ID, n.log)
	finder := search.NewFinder(f)
	n.search = &nodeSearch{index: x, faqs: faqs, follower: f, finder: finder, answers: search.NewAnswers(finder, faqs), counts: n.counts}
	return nil
}

// learn proposes questions as wordings of FAQs.
func (n *Node) learn(ctx context.Context) error {
	search.NewLearner(n.search.faqs, n.store, n.cfg.Cluster.ID, n.log).Run(ctx)
	return nil
}

// RunConfined runs a subcommand with which a node has started a child process to read a file. It reports false if the program's arguments
// ask for something else.
func RunConfined(args []string) (code int, ok bool) {
	if len(args) < 2 {
		return 0, false
	}
	switch args[1] {
	case extract.Subcommand:
		return confined.Serve(args, extract.Serve), true
	case sheet.Subcommand:
		return confined.Serve(args, sheet.Serve), true
	}
	return 0, false
}

// SearchFiles makes the search include the text of files, which child processes of this program read: it calls RunConfined. It must be
// called before Run.
func (n *Node) SearchFiles(program string) {
	n.search.follower.ReadFiles(originals{n.store.Files}, extract.Process{Program: program}.Text)
}

// forget deletes from the index what was erased.
func (n *Node) forget(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, forgetTime)
	defer cancel()
	select {
	case <-n.built:
		return n.search.follower.Forget(ctx)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// forgetTime limits how long one attempt may take. The index may have to be filled anew first.
const forgetTime = 5 * time.Minute

// close closes the index, once nobody uses it.
func (s *nodeSearch) close() error {
	if s == nil {
		return nil
	}
	return s.index.Close()
}

// Find implements desk.Finder. The audit log counts the searches that show any chat or ticket.
func (s *nodeSearch) Find(ctx context.Context, actor desk.Actor, query string, o desk.FindOptions) (desk.Findings, error) {
	opts := search.Options{After: o.After, Limit: o.Limit}
	if o.ByDate {
		opts.Order = search.ByDate
	}
	if o.Facets {
		opts.Facets = []string{"dept", "tag", "staff", "is", "has"}
	}
	found, err := s.finder.Find(ctx, actor, query, opts)
	if len(found.Hits) > 0 {
		s.counts.add(desk.AuditSearched, actor.ID)
	}
	return found, err
}

// Search implements console.FAQs. Staff see also what is no good answer, as long as it may be one.
func (s *nodeSearch) Search(_ context.Context, text, lang string, libraries []string, limit int) ([]desk.FAQHit, error) {
	return s.faqs.Answer(text, search.FAQOptions{Limit: limit, Language: lang, Fitting: true, Libraries: libraries}).Hits, nil
}

// faqLink returns the address of an FAQ's page.
func (n *Node) faqLink(slug string) string {
	return strings.TrimSuffix(n.web.PatronURL(n.cfg.HTTP.PublicURL), "/") + "/faq/" + url.PathEscape(slug)
}

// patronFAQs implements widget.FAQs. FAQs themselves are read by the widget's service, from the records.
type patronFAQs struct{ s *nodeSearch }

// Answer implements widget.FAQs. Beside the first, patrons are only shown what is likely to answer as well.
func (f patronFAQs) Answer(ctx context.Context, text, lang, library string, limit int) (hits []widget.FAQHit, good bool, err error) {
	answers := f.s.faqs.Answer(text, search.FAQOptions{Limit: limit, Typing: true, Language: lang, Fitting: true, Libraries: []string{library}})
	for i, h := range answers.Hits {
		if i > 0 && !h.Likely {
			continue
		}
		hits = append(hits, widget.FAQHit{Slug: h.Slug, Question: h.Question.Text, Snippet: h.Answer.Text, Score: h.Score, Lang: h.Language})
	}
	return hits, answers.Good, nil
}
