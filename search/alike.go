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

// Limits on the search for similar questions, so that a long letter takes no longer than a line.
const (
	maxAskedWords = 12  // that are looked for: those that say most
	maxAlike      = 32  // questions that are compared closely
	maxAlikeText  = 500 // bytes of each
)

// alike is a line or a mail of a patron that is similar to a question.
type alike struct {
	id         string
	chat       uint64  // number of its chat or ticket
	confidence float64 // 0 to 1: how likely it asks the same
}

// alike finds what patrons of some departments asked in closed chats and tickets that is similar to a question, the most similar first. nil
// departments mean all. Words find the candidates, and these are judged as FAQs are.
func (x *Index) alike(ctx context.Context, text string, depts []string) (out []alike, err error) {
	l := analysis.DetectLanguage(x.langs, text)
	var near []alike
	var entries []faq.Entry
	err = x.view(ctx, func(r *reading) {
		for f := range x.nearest(r, askedFor(l, text), depts).drain {
			s := r.segs[f.at]
			asked := s.stored(f.doc).text
			entries = append(entries, faq.Entry{ID: strconv.Itoa(len(near)), Question: desk.CutBytes(asked, maxAlikeText), Language: l.Code})
			if near = append(near, alike{id: s.id(f.doc), chat: uint64(s.cols.chats[f.doc])}); len(near) == maxAlike {
				break
			}
		}
	})
	if err != nil {
		return nil, err
	}
	for _, m := range faq.New(entries, x.langs).Search(text, faq.Options{Limit: maxQuestionsRead}).Matches {
		i, _ := strconv.Atoi(m.ID)
		near[i].confidence = m.Confidence
		out = append(out, near[i])
	}
	return out, nil
}

// askedFor returns a query for the words of a text that say most.
func askedFor(l *analysis.Language, text string) (q query.Query) {
	text = text[:min(len(text), faq.MaxText)]
	table, says := meaning.For(text), map[string]float64{}
	for _, t := range l.Tokens(text) {
		if word := text[t.Start:t.End]; says[word] == 0 && table.Says(t) >= meaning.Something {
			says[word] = table.Says(t)
			q.Clauses = append(q.Clauses, query.Clause{Text: word})
		}
	}
	slices.SortStableFunc(q.Clauses, func(a, b query.Clause) int { return cmp.Compare(says[b.Text], says[a.Text]) })
	q.Clauses = q.Clauses[:min(len(q.Clauses), maxAskedWords)]
	return q
}

// nearest ranks what patrons wrote with any word of a query, and may have been answered, as a search does.
func (x *Index) nearest(r *reading, q query.Query, depts []string) *queue {
	p := x.plan(r, q)
	p.addRelated()
	p.plan.filters = []query.Filter{{Key: "role", Value: "patron"}, {Key: query.Is, Value: "closed"}}
	s := &searching{x: x, r: r, plan: p.plan, opts: Options{Mode: Any, Depts: depts}}
	if len(p.plan.concepts) > 0 {
		s.match()
	}
	return newQueue(r, ByRelevance, s.scored())
}
