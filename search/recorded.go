// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/query"
)

// maxScannedQuestions limits how many of a department's recorded questions one search reads.
const maxScannedQuestions = 5000

// addQuestions adds the recorded questions whose text matches q. Texts are scanned instead of indexed,
// because they are few, short and soon deleted.
func (f *Searcher) addQuestions(ctx context.Context, actor desk.Actor, q query.Query, page *desk.SearchResults, opts Options) error {
	if opts.Questions <= 0 || q.String() == "" {
		return nil
	}

	timed, dates := q.WithDateFilters(opts.Now.In(opts.Zone))
	hits, capped, err := f.scanQuestions(ctx, actor, timed, opts)
	if err == nil && len(hits) == 0 && len(dates) > 0 { // the date may be the subject
		hits, capped, err = f.scanQuestions(ctx, actor, q, opts)
	}
	if capped {
		page.Remarks = append(page.Remarks, fmt.Sprintf(
			"Only the newest %d recorded questions of each department were searched. For older ones, choose earlier dates.",
			maxScannedQuestions))
	}

	slices.SortStableFunc(hits, func(a, b desk.QuestionHit) int { return cmp.Compare(b.Question.At, a.Question.At) })
	page.QuestionTotal = len(hits)
	page.Questions = hits[:min(len(hits), opts.Questions)]
	return err
}

func (f *Searcher) scanQuestions(
	ctx context.Context, actor desk.Actor, q query.Query, opts Options,
) (hits []desk.QuestionHit, capped bool, err error) {
	from, to := questionSpan(q.Filters, opts)
	var candidates []desk.QuestionHit
	err = f.store.View(ctx, actor, func(r desk.Reader) error {
		for _, d := range r.QuestionDepartments() {
			scanned := 0
			for question, text := range r.QuestionTexts(d.ID, to) {
				if question.At < from {
					break
				}
				if scanned++; scanned > maxScannedQuestions {
					capped = true
					break
				}
				if passesAll(question, q.Filters, opts) {
					candidates = append(candidates, desk.QuestionHit{Question: question, Text: desk.Excerpt{Text: text}})
				}
			}
		}
		return nil
	})
	if err != nil {
		return nil, false, err
	}

	for _, h := range candidates {
		if err := ctx.Err(); err != nil {
			return nil, false, err
		}

		text := newScannedText(f.index.analyzerFor(Doc{Text: h.Text.Text}), h.Text.Text)
		if text.matches(q, func(filter query.Filter) bool { return passes(h.Question, filter, opts) }) {
			h.Text = excerpt(text.analyzer, text.matched, h.Text.Text, len(h.Text.Text))
			hits = append(hits, h)
		}
	}
	return hits, capped, nil
}

func isDateFilter(f query.Filter) bool {
	return slices.Contains([]query.Key{query.During, query.Since, query.Before, query.After, query.Last}, f.Key)
}

// questionSpan returns an interval outside which no question passes the filters. 0 means unbounded.
func questionSpan(filters []query.Filter, opts Options) (from, to desk.Time) {
	for _, f := range filters {
		if !isDateFilter(f) || (f.Not && f.Key == query.During) {
			continue
		}

		start, end := f.Span(opts.Now, opts.Zone)
		if f.Not {
			start, end = end, start
		}
		if !start.IsZero() {
			from = max(from, desk.TimeOf(start))
		}
		if !end.IsZero() && (to == 0 || desk.TimeOf(end) < to) {
			to = desk.TimeOf(end)
		}
	}
	return from, to
}

// passesAll combines filters as searcher.applyFilters does.
func passesAll(q *desk.RecordedQuestion, filters []query.Filter, opts Options) bool {
	for _, f := range filters {
		isAlternative := !f.Not && (f.Key == query.Dept || f.Key == query.Staff)
		passesInstead := func(other query.Filter) bool {
			return isAlternative && other.Key == f.Key && !other.Not && passes(q, other, opts)
		}
		if !passes(q, f, opts) && !slices.ContainsFunc(filters, passesInstead) {
			return false
		}
	}
	return true
}

// passes applies one filter. A recorded question has no patron, status, file, rating or number.
func passes(q *desk.RecordedQuestion, f query.Filter, opts Options) bool {
	equals := func(value string) bool { return keyTerm(string(f.Key), value) == keyTerm(string(f.Key), f.Value) }

	holds := false
	switch {
	case f.Key == query.Dept:
		holds = equals(q.Department)
	case f.Key == query.Staff:
		holds = equals(q.By)
	case f.Key == query.Tag:
		holds = slices.ContainsFunc(opts.tagRenames[q.Department].TagNames(q.Tag), equals)
	case isDateFilter(f):
		from, to := f.Span(opts.Now, opts.Zone)
		holds = !q.At.Std().Before(from) && (to.IsZero() || q.At.Std().Before(to))
	}
	return holds != f.Not
}

// scannedText matches queries against a text that is not indexed.
type scannedText struct {
	analyzer analyzer
	tokens   []analysis.Token
	terms    [][]string      // for each token, the terms under which it would be indexed
	matched  map[string]bool // terms to highlight
}

func newScannedText(a analyzer, text string) *scannedText {
	s := &scannedText{analyzer: a, tokens: a.tokens(text), matched: map[string]bool{}}
	for _, t := range s.tokens {
		terms := []string{t.Term}
		a.variants(t, text, func(_, _ int, term string) { terms = append(terms, term) })
		s.terms = append(s.terms, terms)
	}
	return s
}

// matches reports whether the text satisfies q's clauses and its groups of alternatives.
func (s *scannedText) matches(q query.Query, passes func(query.Filter) bool) bool {
	hasKeyword := slices.ContainsFunc(q.Clauses, func(c query.Clause) bool { return !c.Not && !s.isStopWord(c) })
	for _, c := range q.Clauses {
		optional := hasKeyword && s.isStopWord(c)
		if !optional && !s.satisfies(c) {
			return false
		}
	}

	for _, group := range q.AnyOf {
		if !slices.ContainsFunc(group.Clauses, s.satisfies) && !slices.ContainsFunc(group.Filters, passes) {
			return false
		}
	}
	return true
}

func (s *scannedText) isStopWord(c query.Clause) bool {
	isKeyword := func(t analysis.Token) bool { return !t.Stop }
	return c.Kind == query.Word && !isAcronym(c.Text) && !slices.ContainsFunc(s.analyzer.tokens(c.Text), isKeyword)
}

// satisfies looks for a clause's tokens, adjacent and in order.
func (s *scannedText) satisfies(c query.Clause) bool {
	wanted := s.analyzer.tokens(c.Text)
	forms := make([][]string, len(wanted))
	for i, t := range wanted {
		forms[i] = append(s.analyzer.stemTerms(t, c.Text), t.Term, stemPrefix("ar")+t.Term)
	}

	startsAt := func(start int) bool {
		for i, t := range wanted {
			byPrefix := c.Kind == query.Prefix && t.Word != "" && strings.HasPrefix(s.tokens[start+i].Word, t.Word)
			isForm := func(term string) bool { return slices.Contains(forms[i], term) }
			if !byPrefix && !slices.ContainsFunc(s.terms[start+i], isForm) {
				return false
			}
		}
		return len(wanted) > 0
	}

	found := false
	for start := 0; start+len(wanted) <= len(s.tokens); start++ {
		if startsAt(start) {
			found = true
			for _, t := range s.tokens[start : start+len(wanted)] {
				s.matched[t.Term] = !c.Not
			}
		}
	}
	return found != c.Not
}
