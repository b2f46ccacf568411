// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/faq"
	"refdesk/search/meaning"
	"refdesk/search/query"
)

// Limits that bound the cost of finding questions similar to a long email.
const (
	maxKeywords    = 12  // words searched for, most informative first
	maxSimilar     = 32  // candidates that are reranked
	maxSimilarText = 500 // bytes of each candidate that are compared
)

// similarQuestion is a patron's earlier chat message or email that resembles a question.
type similarQuestion struct {
	id         string
	chat       uint64  // chat or ticket number
	confidence float64 // estimated probability that it asks the same thing
}

// findSimilar returns patron questions from closed chats and tickets that resemble text, most
// similar first. It searches the given departments, or all if depts is nil. Candidates come from a
// keyword search and are reranked like FAQs.
func (x *Index) findSimilar(ctx context.Context, text string, depts []string) (out []similarQuestion, err error) {
	l := analysis.DetectLanguage(x.langs, text)
	var candidates []similarQuestion
	var entries []faq.Entry
	err = x.view(ctx, func(snap *snapshot) {
		for f := range x.rankPatronMessages(snap, keywordQuery(l, text), depts).drain {
			s := snap.segments[f.segment]
			question := s.stored(f.doc).text
			entries = append(entries, faq.Entry{
				ID:       strconv.Itoa(len(candidates)),
				Question: desk.CutBytes(question, maxSimilarText),
				Language: l.Code,
			})

			candidates = append(candidates, similarQuestion{id: s.id(f.doc), chat: uint64(s.cols.chats[f.doc])})
			if len(candidates) == maxSimilar {
				break
			}
		}
	})
	if err != nil {
		return nil, err
	}

	for _, m := range faq.New(entries, x.langs).Search(text, faq.Options{Limit: maxQuestionsRead}).Matches {
		i, _ := strconv.Atoi(m.ID)
		candidates[i].confidence = m.Confidence
		out = append(out, candidates[i])
	}
	return out, nil
}

// keywordQuery builds a query from the most informative words of text.
func keywordQuery(l *analysis.Language, text string) (q query.Query) {
	text = text[:min(len(text), faq.MaxText)]
	table := meaning.For(text)
	weights := map[string]float64{}
	for _, t := range l.Tokens(text) {
		if word := text[t.Start:t.End]; weights[word] == 0 && table.Weight(t) >= meaning.MinContentWeight {
			weights[word] = table.Weight(t)
			q.Clauses = append(q.Clauses, query.Clause{Text: word})
		}
	}

	slices.SortStableFunc(q.Clauses, func(a, b query.Clause) int { return cmp.Compare(weights[b.Text], weights[a.Text]) })
	q.Clauses = q.Clauses[:min(len(q.Clauses), maxKeywords)]
	return q
}

// rankPatronMessages ranks the patron messages in closed chats and tickets that match any word of q
// or a related word.
func (x *Index) rankPatronMessages(snap *snapshot, q query.Query, depts []string) *resultHeap {
	p := x.plan(snap, q, true)
	p.addRelated(false)
	p.plan.filters = []query.Filter{{Key: "role", Value: "patron"}, {Key: query.Is, Value: "closed"}}
	s := &searcher{index: x, snap: snap, plan: p.plan, opts: Options{Mode: Any, Depts: depts}}
	if len(p.plan.concepts) > 0 {
		s.match()
	}
	return newResultHeap(snap, ByRelevance, s.scoreAll())
}
