// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/search/query"
)

// Searcher runs searches for staff. It checks every hit against the store, to enforce permissions and
// drop records deleted since indexing.
type Searcher struct {
	index          *Index
	store          desk.Store
	follower       *Indexer
	catchUpTimeout time.Duration // how long a search waits for the follower
}

// NewSearcher returns a Searcher over f's index. Searches wait briefly for f to catch up, so that users
// find their latest changes.
func NewSearcher(f *Indexer) *Searcher {
	return &Searcher{index: f.index, store: f.store, follower: f, catchUpTimeout: defaultCatchUpTimeout}
}

// How long a search waits for pending events to be indexed.
const (
	defaultCatchUpTimeout = 3 * time.Second
	backlogCatchUpTimeout = 300 * time.Millisecond // if the follower is far behind or failing
)

const laggingRemark = "The latest changes are not indexed yet, so results may be incomplete."

// catchUp waits for the follower, and reports whether all events so far are indexed.
func (f *Searcher) catchUp(ctx context.Context) bool {
	timeout := f.catchUpTimeout
	if f.follower.stalled() {
		timeout = backlogCatchUpTimeout
	}

	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	f.follower.catchUpEvents(ctx)
	return ctx.Err() == nil
}

// Search searches the chats and tickets that actor may read, and the FAQs.
func (f *Searcher) Search(
	ctx context.Context, actor desk.Actor, text string, opts Options,
) (page desk.SearchResults, err error) {
	ctx = ForRequest(ctx)
	current := opts.After != "" || f.catchUp(ctx)

	var directory nameDirectory
	var libraries []string
	allowed, err := desk.Read(ctx, f.store, actor, func(r desk.Reader) (bool, error) {
		depts, member, err := searchableDepartments(r, actor)
		if err != nil || (depts != nil && member == nil) {
			return false, err
		}

		opts.Depts = depts
		opts.ratedIn = ratedDepartments(r, actor)
		opts.tagRenames = readTagRenames(r)
		opts.Group = true
		opts.Related = true
		if member != nil {
			opts.Staff = member.Account
			opts.memberOf = member.Departments
		}

		directory = readNames(r)
		libraries = r.FAQLibraries(0)
		if opts.Zone == nil {
			opts.Zone = rota.StaffZone(r, actor.ID)
		}
		return true, nil
	})
	if err != nil || !allowed {
		return page, err
	}

	listsChats := slices.Equal(opts.Kinds, []Kind{Chat})
	if !listsChats {
		opts.shownKinds = opts.Kinds
		opts.Kinds = nil
	}

	var q query.Query
	q, page.Remarks, err = f.interpret(ctx, directory, text)
	if err != nil {
		return page, err
	}

	page.WithoutExclusions = withoutExclusions(q, text)
	page.Remarks = append(page.Remarks, ratingRemarks(q, opts)...)
	if progress := f.follower.Progress(); progress != "" {
		page.Remarks = append(page.Remarks, progress)
	} else if !current {
		page.Remarks = append(page.Remarks, laggingRemark)
	}
	if opts.After == "" {
		page.FAQs, err = f.likelyAnswers(ctx, actor, q, libraries)
		if err != nil {
			return page, err
		}
	}

	if err := f.addQuestions(ctx, actor, q, &page, opts.withDefaults()); err != nil {
		return page, err
	}

	res, err := f.search(ctx, &q, &page, opts.withDefaults())
	if err == nil {
		err = f.addMessages(ctx, res.Hits, q, opts)
	}
	if err != nil {
		return page, err
	}

	for _, word := range slices.Sorted(maps.Keys(res.Corrected)) {
		remark := fmt.Sprintf("“%s” wasn’t found, so this is for “%s” instead.", word, res.Corrected[word])
		page.Remarks = append(page.Remarks, remark)
	}

	if len(res.Related) > 0 {
		page.Remarks = append(page.Remarks, relatedRemark(q, res))
	}
	if res.Total == 0 && !res.Partial && page.QuestionTotal == 0 {
		page.Remarks = append(page.Remarks, f.unmatchedFilterRemarks(ctx, q, opts)...)
	}

	page.Remarks = slices.Concat(page.Remarks, namePartRemarks(res), limitRemarks(text, res))
	page.Total = res.Total
	page.Relaxed = res.Relaxed
	page.Partial = res.Partial
	page.Next = res.Next
	page.Facets = res.Facets

	err = f.store.View(ctx, actor, func(r desk.Reader) error {
		for _, h := range res.Hits {
			found, err := resolveHit(r, h)
			if err == nil && !listsChats {
				err = f.addReply(r, &found, h, namesOnlyPatron(q))
			}
			if desk.IgnoreHidden(err) != nil {
				return err
			}
			if err == nil {
				page.Hits = append(page.Hits, found)
			}
		}
		return nil
	})

	return page, err
}

// search runs q with its date expressions turned into filters, and updates q and page.Remarks to
// match. If only the literal query has exact matches, it returns those instead. So it does with the
// partial matches of a sentence, where "yesterday" is the patron's word.
func (f *Searcher) search(ctx context.Context, q *query.Query, page *desk.SearchResults, opts Options) (Result, error) {
	timed, remarks := q.WithDateFilters(opts.Now.In(opts.Zone))
	res, err := f.index.Search(ctx, timed, opts)
	if err == nil && len(remarks) > 0 && !res.Exact {
		isSentence := len(timed.Clauses) > sentenceWords
		if !isSentence {
			opts.Mode = All
		}
		if literal, err := f.index.Search(ctx, *q, opts); err != nil || literal.Exact || isSentence {
			return literal, err
		}
	}

	*q = timed
	page.Remarks = append(page.Remarks, remarks...)
	return res, err
}

// addMessages supplies excerpts for hits that matched only across several messages, using the best
// messages that contain any query word.
func (f *Searcher) addMessages(ctx context.Context, hits []Hit, q query.Query, opts Options) error {
	q.Filters = nil
	noExcerpt := map[uint64]*Hit{}
	for i, h := range hits {
		if h.Text.Text == "" && !slices.ContainsFunc(h.Messages, func(l Hit) bool { return l.Text.Text != "" }) {
			noExcerpt[h.Chat] = &hits[i]
			q.Filters = append(q.Filters, query.Filter{Key: query.ID, Value: strconv.FormatUint(h.Chat, 10)})
		}
	}

	if len(noExcerpt) == 0 || len(q.Clauses)+len(q.AnyOf) == 0 {
		return nil
	}

	res, err := f.index.Search(ctx, q, Options{
		Mode: Any, Group: true, Kinds: []Kind{ChatMessage, Entry}, Limit: len(noExcerpt), Depts: opts.Depts, Staff: opts.Staff,
		memberOf: opts.memberOf, ratedIn: opts.ratedIn,
	})

	for _, h := range res.Hits {
		if whole := noExcerpt[h.Chat]; whole != nil {
			whole.Messages = h.Messages
		}
	}
	return err
}

// maxFAQs limits the FAQs shown above the chat and ticket results.
const maxFAQs = 3

// minFAQMatch is the confidence from which an FAQ is shown there.
const minFAQMatch = 0.3

// likelyAnswers returns the FAQs that may well answer q, and related ones. It returns nil if q has
// filters, which apply only to chats and tickets.
func (f *Searcher) likelyAnswers(ctx context.Context, actor desk.Actor, q query.Query, libraries []string) ([]desk.FAQHit, error) {
	if len(q.Filters) > 0 {
		return nil, nil
	}

	clauses := slices.Clone(q.Clauses)
	for _, group := range q.AnyOf {
		clauses = append(clauses, group.Clauses...)
	}

	var words []string
	for _, c := range clauses {
		if !c.Not && !strings.Contains(c.Text, "@") {
			words = append(words, c.Text)
		}
	}

	text := strings.Join(words, " ")
	found := f.follower.faqs.Closest(text, FAQOptions{Limit: maxFAQs, Libraries: libraries})
	staffOnly, err := f.StaffFAQs(ctx, actor, 0, text)
	if err != nil {
		return nil, err
	}

	return desk.Get(ctx, f.store, actor, func(r desk.Reader) []desk.FAQHit {
		return slices.DeleteFunc(slices.Concat(found.Hits, staffOnly), func(h desk.FAQHit) bool {
			related := found.Good && !h.StaffOnly && isRelatedFAQ(r, h, found.Hits[0])
			return !h.Likely && h.Score < minFAQMatch && !related
		})
	})
}

// isRelatedFAQ reports whether a weak hit is on the same subject as best, a likely answer. Its score
// does not tell, because that estimates whether it is the answer.
func isRelatedFAQ(r desk.Reader, hit, best desk.FAQHit) bool {
	if hit.Score >= chanceScore || len(hit.Question.Highlights) > 0 {
		return true
	}

	topics := func(slug string) []string {
		q, err := r.FAQ(slug)
		if err != nil { // deleted since it was indexed
			return nil
		}
		return q.Topics
	}
	wanted := topics(best.Slug)
	return slices.ContainsFunc(topics(hit.Slug), func(topic string) bool { return slices.Contains(wanted, topic) })
}

// searchableDepartments returns the departments that the actor may search: nil means all, and an
// empty slice none, as for trainees. member is set if the actor is limited to some departments, and
// can also search the conversations elsewhere that they take part in.
func searchableDepartments(r desk.Reader, actor desk.Actor) (out []string, member *desk.Staff, err error) {
	if actor.Kind == desk.NodeKind || actor.Kind == desk.AdminKind {
		return nil, nil, nil
	}

	out = []string{}
	p, err := r.StaffMember(actor.ID)
	if err != nil || p.Disabled || p.Role < desk.RoleOperator {
		return out, nil, desk.IgnoreHidden(err)
	}
	if p.Role == desk.RoleAdmin {
		return nil, nil, nil
	}

	isMember := func(id string) bool { return slices.Contains(p.Departments, id) }
	for _, v := range r.Departments(0) {
		d, err := r.Department(v.ID)
		if err != nil {
			return out, nil, err
		}
		if slices.ContainsFunc(d.AnsweringDepartments(), isMember) {
			out = append(out, d.ID)
		}
	}

	return out, p, nil
}

// resolveHit loads the chat or ticket behind a hit, subject to r's permissions.
func resolveHit(r desk.Reader, h Hit) (desk.SearchHit, error) {
	x := desk.SearchHit{Number: h.Chat, At: desk.TimeOf(h.Time), Title: h.Title, Text: h.Text, Details: h.Details}
	for _, l := range h.Messages {
		x.Messages = append(x.Messages, desk.MatchingMessage{
			At: desk.TimeOf(l.Time), Text: l.Text, Role: l.Role, By: l.By, Name: l.Name,
		})
	}

	if h.Kind == Entry || h.Kind == Ticket {
		t, err := r.Ticket(h.Chat)
		if err == nil {
			x.Ticket = true
			x.State = string(t.State)
			x.Department = t.Department
			x.Name = t.Name
		}
		return x, err
	}

	c, err := r.Chat(h.Chat)
	if err == nil {
		x.State = string(c.State)
		x.Department = c.Department
		x.Name = c.Name
	}
	return x, err
}
