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

// Finder searches for staff: it checks each result of the index in the records, for rights and for what was deleted since.
type Finder struct {
	index    *Index
	store    desk.Store
	follower *Follower
	patience time.Duration // how long a search waits for the follower
}

// NewFinder returns a finder for the index of a follower. Searches wait a little for that, so that people find what they have just done.
func NewFinder(f *Follower) *Finder {
	return &Finder{index: f.index, store: f.store, follower: f, patience: catchUp}
}

// catchUp is the longest wait for what people have just done.
const catchUp = 300 * time.Millisecond

// Find searches the chats and tickets that actor may read, and the FAQs.
func (f *Finder) Find(ctx context.Context, actor desk.Actor, text string, opts Options) (page desk.Findings, err error) {
	if opts.After == "" {
		soon, cancel := context.WithTimeout(ctx, f.patience)
		f.follower.CatchUp(soon)
		cancel()
	}
	var known names
	var libraries []string
	allowed, err := desk.Read(ctx, f.store, actor, func(r desk.Reader) (bool, error) {
		depts, partner, err := searchable(r, actor)
		if err != nil || depts != nil && len(depts) == 0 && !partner {
			return false, err
		}
		if opts.Depts, opts.Group, opts.Related = depts, true, true; partner {
			opts.Staff = actor.ID
		}
		known, libraries = readNames(r), r.FAQLibraries(0)
		if opts.Zone == nil {
			opts.Zone, err = zoneOf(r, depts)
		}
		return true, err
	})
	if err != nil || !allowed {
		return page, err
	}
	var q query.Query
	q, page.Remarks = known.parse(text).Mended()
	q.Filters = known.resolve(q.Filters)
	if opts.After == "" {
		page.FAQs = f.follower.faqs.likely(q, libraries)
	}
	res, err := f.search(ctx, &q, &page, opts.withDefaults())
	if err == nil {
		err = f.addLines(ctx, res.Hits, q, opts)
	}
	if err != nil {
		return page, err
	}
	for _, word := range slices.Sorted(maps.Keys(res.Corrected)) {
		page.Remarks = append(page.Remarks, fmt.Sprintf("“%s” wasn’t found, so this is for “%s” instead.", word, res.Corrected[word]))
	}
	if len(res.Related) > 0 {
		page.Remarks = append(page.Remarks, fmt.Sprintf("Related words count too: “%s”.", strings.Join(res.Related, "”, “")))
	}
	page.Total, page.Relaxed, page.Partial, page.Next = res.Total, res.Relaxed, res.Partial, res.Next
	page.Facets = res.Facets
	err = f.store.View(ctx, actor, func(r desk.Reader) error {
		for _, h := range res.Hits {
			found, err := look(r, h)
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

// search narrows a query by the times that its words name, and runs it. If nothing is from then, they are words like any other.
func (f *Finder) search(ctx context.Context, q *query.Query, page *desk.Findings, opts Options) (Result, error) {
	timed, remarks := q.Timed(opts.Now.In(opts.Zone))
	res, err := f.index.Search(ctx, timed, opts)
	if err == nil && len(remarks) > 0 && !res.Exact {
		opts.Mode = All
		if literal, err := f.index.Search(ctx, *q, opts); err != nil || literal.Exact {
			return literal, err
		}
	}
	*q, page.Remarks = timed, append(page.Remarks, remarks...)
	return res, err
}

// addLines gives something to show to the hits that have the words in different lines: the best lines that have any of them.
func (f *Finder) addLines(ctx context.Context, hits []Hit, q query.Query, opts Options) error {
	q.Filters = nil
	bare := map[uint64]*Hit{}
	for i, h := range hits {
		if h.Text.Text == "" && !slices.ContainsFunc(h.Lines, func(l Hit) bool { return l.Text.Text != "" }) {
			bare[h.Chat] = &hits[i]
			q.Filters = append(q.Filters, query.Filter{Key: query.ID, Value: strconv.FormatUint(h.Chat, 10)})
		}
	}
	if len(bare) == 0 || len(q.Clauses) == 0 {
		return nil
	}
	res, err := f.index.Search(ctx, q, Options{
		Mode: Any, Group: true, Kinds: []Kind{Line, Entry}, Limit: len(bare), Depts: opts.Depts, Staff: opts.Staff,
	})
	for _, h := range res.Hits {
		if whole := bare[h.Chat]; whole != nil {
			whole.Lines = h.Lines
		}
	}
	return err
}

// maxFAQs limits the FAQs that stand above chats and tickets.
const maxFAQs = 3

// likely returns the FAQs that are likely to answer a query. One with filters is about chats and tickets.
func (f *FAQs) likely(q query.Query, libraries []string) []desk.FAQHit {
	if len(q.Filters) > 0 {
		return nil
	}
	var words []string
	for _, c := range q.Clauses {
		if !c.Not {
			words = append(words, c.Text)
		}
	}
	found := f.Answer(strings.Join(words, " "), FAQOptions{Limit: maxFAQs, Libraries: libraries})
	return slices.DeleteFunc(found.Hits, func(h desk.FAQHit) bool { return !h.Likely })
}

// zoneOf returns the time zone in which somebody who searches some departments means a day: that of the default department if it is among
// them, or else of the first.
func zoneOf(r desk.Reader, depts []string) (*time.Location, error) {
	all := slices.DeleteFunc(r.DepartmentNames(), func(d desk.DepartmentView) bool { return len(depts) > 0 && !slices.Contains(depts, d.ID) })
	if len(all) == 0 {
		return time.UTC, nil
	}
	d, err := r.Department(all[max(0, slices.IndexFunc(all, func(d desk.DepartmentView) bool { return d.Default }))].ID)
	return rota.Zone(d), err
}

// searchable returns the departments whose chats the actor may search; nil means all, an empty list none. Trainees don't search. partner reports
// whether they may have answered patrons of other libraries, too: they find those chats again.
func searchable(r desk.Reader, actor desk.Actor) (out []string, partner bool, err error) {
	if actor.Kind == desk.NodeKind || actor.Kind == desk.AdminKind {
		return nil, false, nil
	}
	out = []string{}
	p, err := r.StaffMember(actor.ID)
	if err != nil || p.Disabled || p.Role < desk.RoleOperator {
		return out, false, desk.IgnoreHidden(err)
	}
	if p.Role == desk.RoleAdmin {
		return nil, false, nil
	}
	for _, v := range r.Departments(0) {
		d, err := r.Department(v.ID)
		if err != nil {
			return out, false, err
		}
		if slices.ContainsFunc(d.AnsweringDepartments(), func(id string) bool { return slices.Contains(p.Departments, id) }) {
			out = append(out, d.ID)
		}
	}
	return out, len(r.Libraries()) > 0, nil
}

// look loads the record behind a hit, with the searcher's rights.
func look(r desk.Reader, h Hit) (desk.FindHit, error) {
	x := desk.FindHit{Number: h.Chat, At: desk.At(h.Time), Title: h.Title, Text: h.Text}
	for _, l := range h.Lines {
		x.Lines = append(x.Lines, desk.FindLine{At: desk.At(l.Time), Text: l.Text})
	}
	if h.Kind == Entry || h.Kind == Ticket {
		t, err := r.Ticket(h.Chat)
		if err == nil {
			x.Ticket, x.State, x.Department, x.Name = true, string(t.State), t.Department, t.Name
		}
		return x, err
	}
	c, err := r.Chat(h.Chat)
	if err == nil {
		x.State, x.Department, x.Name = string(c.State), c.Department, c.Name
	}
	return x, err
}
