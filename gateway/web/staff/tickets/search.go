// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
	"refdesk/gateway/wording/searchtext"
)

// Limits of the Transcripts page.
const (
	hitsPerPage    = 20
	maxCursorBytes = 200
)

// Scopes that only this page has.
const (
	scopeFAQs      desk.SearchScope = "faqs"      // shows only the FAQs of an unrestricted search
	scopeQuestions desk.SearchScope = "questions" // likewise, its recorded questions
)

// Searcher is the node's search.
type Searcher interface {
	desk.Searcher
	// Count returns the total, facets and FAQs of a search, without any hits.
	Count(ctx context.Context, actor desk.Actor, scope desk.SearchScope, query string) (desk.SearchResults, error)
	// ForRequest returns a context in which consecutive searches share their work and their time limit.
	ForRequest(ctx context.Context) context.Context
}

// searchData is the template data for the Transcripts page.
type searchData struct {
	Params    searchParams
	Problem   string // an invalid parameter
	Available bool   // this node has a search index
	Found     desk.SearchResults
	Minimums  bool // a count for a tab or filter timed out
	FAQs      []faqView
	Hits      []hitView
	Questions []questionHitView
	Period    searchFilter
	Filters   []searchFilter
	Sort      searchFilter
	Tabs      []searchChoice
	AnyTab    bool         // some tab has results
	Export    []exportLink // empty if the user may not export
	Examples  []string
	TipDate   time.Time // a recent date for the search tips
	Range     string    // "1–50 of 548 chats"
	Next      string
	First     string // "" on the first page

	Inclusive searchChoice // the search without its exclusions, if it has any
	ByStaff   searchChoice // the search with a staff: filter, if it names a colleague
}

// HasChats reports whether any result can be previewed.
func (s searchData) HasChats() bool {
	return slices.ContainsFunc(s.Hits, func(h hitView) bool { return !h.Ticket })
}

// SearchPage handles GET /search, the Transcripts page. Without a query it lists chats, newest
// first. The list is a search too, so the same permissions and audit log apply.
func (p *Pages) SearchPage(w http.ResponseWriter, r *http.Request, who *session.Identity) error {
	now, err := desk.Get(r.Context(), p, who.Actor, func(rd desk.Reader) time.Time {
		return p.Config.Now().In(rota.StaffZone(rd, who.Account))
	})
	if err != nil {
		return err
	}

	params, problem := parseSearch(r.URL.Query())
	data := searchData{
		Params:    params,
		Problem:   problem,
		Available: p.deps.Searcher != nil,
		Period:    params.periodFilter(now),
		Sort:      params.sortMenu(),
		TipDate:   now.AddDate(0, -2, 0),
		Examples: []string{
			"late fee", `"interlibrary loan"`, "renew* -printing", "tag:renewals last:30d",
			"is:missed", "is:ticket has:file", "patron:lima", "scanner last spring",
		},
	}

	if who.Role >= desk.RoleLead {
		data.Export = params.exportLinks()
	}

	if data.Available {
		if err := p.find(r.Context(), who.Actor, &data, r.URL.Query()); err != nil {
			return err
		}
		if err := p.readResults(r.Context(), who.Actor, &data); err != nil {
			return err
		}
	}

	page := session.Page{Title: "Transcripts", Section: "/search", Data: data}
	if params["q"] != "" {
		page.Title = wording.FirstWords(params["q"], 60) + ", search"
	}
	return p.Render(w, r, who, "search", page)
}

// find runs the search for the requested page, and sets the paging links.
func (p *Pages) find(ctx context.Context, actor desk.Actor, data *searchData, request url.Values) (err error) {
	params := data.Params
	opts := desk.SearchOptions{ByDate: params["sort"] == "date", Limit: hitsPerPage, Facets: true}
	noun := "result"
	if params.scope() == desk.ScopeTranscripts {
		opts.ByDate = true
		opts.Limit = session.PageSize
		noun = "chat"
	}

	var skipped uint64 // only for display: the cursor selects the page
	if after := request.Get("after"); after != "" && len(after) <= maxCursorBytes {
		opts.After = after
		skipped, _ = strconv.ParseUint(request.Get("skipped"), 10, 31)
		data.First = params.url()
	}

	switch {
	case params.scope() == scopeQuestions:
		skipped, _ = strconv.ParseUint(request.Get("skipped"), 10, 20)
		opts.Questions = int(skipped) + hitsPerPage
	case params["q"] != "":
		opts.Questions = questionsOnAllTab
	}

	searcher := p.deps.Searcher
	ctx = searcher.ForRequest(ctx)
	if params.scope() == scopeFAQs {
		data.Found, err = searcher.Count(ctx, actor, "", params["q"])
	} else {
		opts.Scope = params.scope()
		data.Found, err = searcher.Search(ctx, actor, params.query(), opts)
	}
	if err != nil {
		return err
	}

	if query := data.Found.WithoutExclusions; query != "" {
		typed := strings.TrimSpace(strings.TrimPrefix(query, params.with("q", "").query()))
		data.Inclusive = params.choice(typed, "q", typed)
	}

	staff, err := desk.Get(ctx, p.Store, actor, desk.Reader.StaffList)
	if err != nil {
		return err
	}
	if query := searchtext.StaffQuery(params["q"], staff); query != "" && params["staff"] == "" && params.scope() != scopeFAQs {
		data.ByStaff = params.choice(query, "q", query)
	}

	data.selectQuestions(int(skipped))
	last := skipped + uint64(len(data.Found.Hits))
	if last > skipped {
		total := wording.Count(int(data.Found.Total), noun)
		if data.Found.Partial {
			total = "at least " + total
		}
		data.Range = fmt.Sprintf("%d–%d of %s", skipped+1, last, total)
	}
	if data.Found.Next != "" {
		data.Next = params.with("after", data.Found.Next).with("skipped", strconv.FormatUint(last, 10)).url()
	}

	if err := data.widenFacets(ctx, searcher, actor); err != nil {
		return err
	}
	return data.countTabs(ctx, searcher, actor)
}

// widenFacets recounts the facet of each applied filter without that filter, so that its menu still
// offers the other values.
func (s *searchData) widenFacets(ctx context.Context, searcher Searcher, actor desk.Actor) error {
	facets := map[string][]desk.FacetCount{}
	maps.Copy(facets, s.Found.Facets)

	for _, key := range []string{"dept", "staff", "tag"} {
		if s.Params[key] == "" {
			continue
		}
		found, err := searcher.Count(ctx, actor, s.Params.scope(), s.Params.with(key, "").query())
		if err != nil {
			return err
		}
		facets[key] = found.Facets[key]
		s.Minimums = s.Minimums || found.Partial
	}

	s.Found.Facets = facets
	return nil
}

// countTabs builds the tabs above search results.
func (s *searchData) countTabs(ctx context.Context, searcher Searcher, actor desk.Actor) error {
	if s.Params["q"] == "" {
		return nil
	}

	s.Tabs = []searchChoice{s.Params.choice("All", "in", "")}
	add := func(label string, scope desk.SearchScope, count int, isMinimum bool) {
		tab := s.Params.choice(label, "in", string(scope))
		tab.Count = wording.Number(count)
		if isMinimum {
			tab.Count += "+"
			s.Minimums = true
		}
		s.Tabs = append(s.Tabs, tab)
		s.AnyTab = s.AnyTab || count > 0
	}

	var faqs int
	for _, scope := range []desk.SearchScope{desk.ScopeChats, desk.ScopeTickets} {
		found := s.Found
		if scope != s.Params.scope() {
			var err error
			found, err = searcher.Count(ctx, actor, scope, s.Params.query())
			if err != nil {
				return err
			}
			faqs = len(found.FAQs)
		}
		add(wording.Capitalize(string(scope)), scope, int(found.Total), found.Partial)
	}

	if s.Params.query() != s.Params["q"] { // the filters don't apply to FAQs
		found, err := searcher.Count(ctx, actor, "", s.Params["q"])
		if err != nil {
			return err
		}
		faqs = len(found.FAQs)
		if s.First == "" {
			s.Found.FAQs = found.FAQs
		}
	}

	add("FAQs", scopeFAQs, faqs, false)
	if s.Found.QuestionTotal > 0 || s.Params.scope() == scopeQuestions {
		add("Recorded questions", scopeQuestions, s.Found.QuestionTotal, false)
	}
	return nil
}

// readResults converts search results into rows and filter menus.
func (p *Pages) readResults(ctx context.Context, actor desk.Actor, data *searchData) error {
	if scope := data.Params.scope(); scope == "" || scope == scopeFAQs {
		for _, q := range data.Found.FAQs {
			data.FAQs = append(data.FAQs, faqView{q.Slug, highlightSpans(q.Question), highlightSpans(q.Answer), q.StaffOnly})
		}
	}

	return p.View(ctx, actor, func(rd desk.Reader) error {
		departments := session.DepartmentNames(rd.DepartmentNames())
		staff := rd.StaffNames()
		for _, h := range data.Found.Hits {
			data.Hits = append(data.Hits, p.readHit(rd, h, departments, staff))
		}

		for _, h := range data.Found.Questions {
			data.Questions = append(data.Questions, p.readQuestionHit(rd, h, departments, staff))
		}

		facets := data.Found.Facets
		data.Filters = []searchFilter{
			data.Params.filter("Department", "dept", facets["dept"], departments),
			data.Params.filter("Staff", "staff", facets["staff"], staff),
			data.Params.filter("Tag", "tag", facets["tag"], strings.TrimSpace),
			data.Params.statusFilter(),
		}
		if !data.seesStaffStats(rd) {
			data.hideStaffCounts()
		}
		return nil
	})
}
