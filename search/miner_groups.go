// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// gist is what the miner compares of a question.
type gist struct {
	direction meaning.Direction
	keywords  []string // stems of the most informative words; empty for a greeting
}

const (
	gistKeywords = 2
	// sameQuestionCosine is the similarity from which two questions count as one.
	sameQuestionCosine = 0.85
	// maxQuestionGroups bounds the memory of a scan.
	maxQuestionGroups = 20_000
	// maxGroupsCompared bounds the work for each keyword of a question.
	maxGroupsCompared = 500
)

func gistOf(l *analysis.Language, text string) (g gist) {
	table := meaning.For(text)
	weights := map[string]float64{}
	var sum meaning.Vector
	for _, t := range l.Tokens(text) {
		v, _ := table.Vector(analysis.Fold(t.Word))
		sum.Add(&v, 1)
		if weight := table.Weight(t); isContent(t, weight) && weights[t.Term] == 0 {
			weights[t.Term] = weight
			g.keywords = append(g.keywords, t.Term)
		}
	}

	slices.SortStableFunc(g.keywords, func(a, b string) int { return cmp.Compare(weights[b], weights[a]) })
	g.keywords = slices.Clone(g.keywords[:min(len(g.keywords), gistKeywords)])
	g.direction = sum.Direction()
	return g
}

// questionGroup counts a department's chats that ask the same question.
type questionGroup struct {
	desk.MinedQuestion
	gist       // of the first question seen
	department string
	text       string // of the example that MinedQuestion refers to
	reviewed   bool   // a lead has added or dismissed one of the questions
}

// questionGroups clusters a stream of questions in bounded memory.
type questionGroups struct {
	limit     int
	all       []*questionGroup
	byKeyword map[groupKey][]*questionGroup
}

type groupKey struct{ department, keyword string }

func newQuestionGroups(limit int) *questionGroups {
	return &questionGroups{limit: limit, byKeyword: map[groupKey][]*questionGroup{}}
}

// add counts q, a group of one.
func (gs *questionGroups) add(q *questionGroup) {
	g := gs.nearest(q)
	if g == nil {
		if len(gs.all) >= gs.limit {
			gs.dropRarest()
		}
		gs.insert(q)
		return
	}

	g.Count++
	g.reviewed = g.reviewed || q.reviewed

	// The shortest sentence is the least likely to have personal details.
	if len(q.text) < len(g.text) && strings.Count(q.text, " ") >= 3 {
		g.Chat = q.Chat
		g.MessageNumber = q.MessageNumber
		g.text = q.text
	}
}

// nearest returns the group that q belongs to, or nil.
func (gs *questionGroups) nearest(q *questionGroup) (nearest *questionGroup) {
	best := sameQuestionCosine
	for _, keyword := range q.keywords {
		candidates := gs.byKeyword[groupKey{q.department, keyword}]
		for _, g := range candidates[:min(len(candidates), maxGroupsCompared)] {
			if g.text == q.text { // words that the table lacks have no direction
				return g
			}
			if cosine := q.direction.Cosine(&g.direction); cosine > best {
				best = cosine
				nearest = g
			}
		}
	}
	return nearest
}

func (gs *questionGroups) insert(g *questionGroup) {
	gs.all = append(gs.all, g)
	for _, keyword := range g.keywords {
		k := groupKey{g.department, keyword}
		gs.byKeyword[k] = append(gs.byKeyword[k], g)
	}
}

// dropRarest forgets the less frequent half of the groups.
func (gs *questionGroups) dropRarest() {
	kept := gs.ranked()[:gs.limit/2]
	*gs = *newQuestionGroups(gs.limit)
	for _, g := range kept {
		gs.insert(g)
	}
}

// ranked returns the groups, most frequent first. Departments take turns, so that a busy one does not
// crowd out the others.
func (gs *questionGroups) ranked() []*questionGroup {
	slices.SortStableFunc(gs.all, func(a, b *questionGroup) int { return cmp.Compare(b.Count, a.Count) })

	rank := map[*questionGroup]int{}
	seen := map[string]int{}
	for _, g := range gs.all {
		rank[g] = seen[g.department]
		seen[g.department]++
	}

	slices.SortStableFunc(gs.all, func(a, b *questionGroup) int { return cmp.Compare(rank[a], rank[b]) })
	return gs.all
}
