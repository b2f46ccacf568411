// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"cmp"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

const (
	faqsPerPage = 50
	showDue     = "due" // the tab of FAQs that are due for review
	noValue     = "-"   // in a filter: no topic, owner or language
)

// faqFilter holds the FAQ list's query parameters: q, show, topic, owner, language, library and sort.
type faqFilter map[string]string

func parseFAQFilter(query url.Values) faqFilter {
	f := faqFilter{}
	for _, name := range []string{"q", "show", "topic", "owner", "language", "library", "sort"} {
		f[name] = form.Line(query.Get(name))
	}

	switch f["show"] {
	case showDue, string(desk.FAQPublished), string(desk.FAQDraft), string(desk.FAQStaffOnly):
	default:
		f["show"] = ""
	}
	return f
}

// With returns the list's URL with one parameter changed.
func (f faqFilter) With(name, value string) string {
	query := url.Values{}
	for k, v := range f {
		query.Set(k, v)
	}
	query.Set(name, value)

	maps.DeleteFunc(query, func(_ string, v []string) bool { return v[0] == "" })
	return strings.TrimSuffix("/faqs?"+query.Encode(), "?")
}

// Narrowed reports whether a search or filter is set.
func (f faqFilter) Narrowed() bool {
	return f["q"]+f["topic"]+f["owner"]+f["language"]+f["library"] != ""
}

// accepts reports whether an FAQ passes the filters, apart from the tab and the search.
func (f faqFilter) accepts(q *desk.FAQ) bool {
	if !f.Narrowed() {
		return true
	}

	for name, values := range faqFacets(q) {
		if f[name] != "" && !slices.Contains(values, strings.ToLower(f[name])) {
			return false
		}
	}
	return true
}

// finds reports whether an FAQ passes the filters and contains all words of the search.
func (f faqFilter) finds(q *desk.FAQ) bool {
	if f["q"] == "" {
		return f.accepts(q)
	}

	return f.accepts(q) && faqHasWords(q, f["q"])
}

// faqFacets returns an FAQ's lower-case values for each filter.
func faqFacets(q *desk.FAQ) map[string][]string {
	split := func(lines string) []string { return strings.Split(strings.ToLower(cmp.Or(lines, noValue)), "\n") }
	return map[string][]string{
		"topic":    split(strings.Join(q.Topics, "\n")),
		"owner":    split(q.Owner),
		"language": split(q.Language),
		"library":  split(q.Library),
	}
}

func inFAQTab(q *desk.FAQ, show string, now desk.Time) bool {
	if show == showDue {
		return q.DueForReview(now)
	}
	return show == "" || q.State == desk.FAQState(show)
}

// listsProposals reports whether a tab includes proposals.
func listsProposals(show string) bool { return show == "" || show == string(desk.FAQDraft) }

// listedFAQs returns the FAQs of the user's libraries and the shared ones. Admins also get those of
// removed libraries.
func listedFAQs(rd desk.Reader, who *session.Identity) []*desk.FAQ {
	if who.Admin() {
		return rd.FAQs()
	}
	return rd.FAQsFor(0)
}

// faqLink is a tab or an entry of a menu.
type faqLink struct {
	Name, URL string
	Count     int
	On        bool
}

// faqTabs is the data of the "faq-tabs" template.
type faqTabs struct {
	Tabs        []faqLink
	Suggestions faqLink // omitted without a URL
	Lead        bool
	Redirects   bool // some FAQs were imported with an old ID or URL
	HelpCentre  string
}

// newFAQTabs returns the tabs, counting those of all that f finds. f["show"] names the current tab.
func (p *Pages) newFAQTabs(rd desk.Reader, who *session.Identity, all []*desk.FAQ, f faqFilter) faqTabs {
	tabs := faqTabs{Lead: who.Lead(), HelpCentre: p.patronURL("/faq")}
	if own, _ := rd.LibrariesOf(who.Account); len(own) > 0 && len(own[0].Departments) > 0 {
		tabs.HelpCentre += "?department=" + own[0].Departments[0]
	}
	tabs.Redirects = slices.ContainsFunc(all, func(q *desk.FAQ) bool { return q.OldID+q.OldURL != "" })

	now := p.Now()
	found := slices.DeleteFunc(slices.Clone(all), func(q *desk.FAQ) bool { return !f.finds(q) })
	proposals := len(proposalRows(rd, f))
	views := form.Choices(f["show"], "", "All", string(desk.FAQPublished), "Published",
		string(desk.FAQStaffOnly), "Staff only", string(desk.FAQDraft), "Drafts", showDue, "Due for review")
	for _, view := range views {
		tab := faqLink{Name: view.Name, URL: f.With("show", view.Value), On: view.On}
		for _, q := range found {
			if inFAQTab(q, view.Value, now) {
				tab.Count++
			}
		}
		if listsProposals(view.Value) {
			tab.Count += proposals
		}
		tabs.Tabs = append(tabs.Tabs, tab)
	}
	return tabs
}

// RedirectToHelpCentre handles GET /faq, which is a page of the patron host.
func (p *Pages) RedirectToHelpCentre(w http.ResponseWriter, r *http.Request, _ *session.Identity) error {
	return session.Redirect(w, r, p.patronURL(r.URL.RequestURI()))
}

func (p *Pages) patronURL(path string) string {
	return strings.TrimSuffix(p.Server.PatronURL(p.deps.ChatURL), "/") + path
}

// faqList is one page of a tab.
type faqList struct {
	Filter  faqFilter
	Tabs    faqTabs
	Menus   []faqMenu
	Sort    faqMenu
	FAQs    []faqRow
	Total   string
	Closest bool // no FAQ contains the query's words, so FAQs holds the closest matches
	Paging  session.Paging
	Owners  []form.Choice
	Topics  []string
	Topic   topicScope // of the topic filter
}

// faqMenu is a filter or the sort order.
type faqMenu struct {
	Name, Current string
	Links         []faqLink
}

// faqRow is an FAQ or a proposal in the list.
type faqRow struct {
	*desk.FAQ
	URL, Preview           string
	OwnerName, LibraryName string
	Proposed, Editable     bool
	ViewCount, Votes       string
	Helpful                uint64 // percent
	Review                 string
	Overdue                bool
	Suggestions            int
}

func (p *Pages) readFAQList(rd desk.Reader, r *http.Request, who *session.Identity) faqList {
	f := parseFAQFilter(r.URL.Query())
	all := listedFAQs(rd, who)
	list := faqList{Filter: f, Tabs: p.newFAQTabs(rd, who, all, f)}
	list.addMenus(rd, all)
	suggestions := rd.Suggestions(all)
	if who.Lead() {
		list.Owners = faqOwners(rd, who, nearbyStaff(rd, who), "")
		list.Topic = readTopicScope(rd, all, f)
	}

	var rows []faqRow
	if listsProposals(f["show"]) {
		rows = proposalRows(rd, f)
	}

	now := p.Now()
	found := slices.DeleteFunc(all, func(q *desk.FAQ) bool { return !f.finds(q) })
	slices.SortStableFunc(found, faqOrder(f["sort"]))
	if len(found)+len(rows) == 0 {
		found = slices.DeleteFunc(p.closestFAQs(rd, f["q"]), func(q *desk.FAQ) bool { return !f.accepts(q) })
		list.Closest = true
	}

	for _, q := range found {
		if inFAQTab(q, f["show"], now) {
			rows = append(rows, faqRow{FAQ: q, URL: "/faqs/" + q.Slug})
		}
	}

	list.Total = wording.Count(len(rows), "FAQ")
	list.FAQs, list.Paging = session.Paginate(r, "/faqs", "page", rows, faqsPerPage)
	p.describeFAQs(rd, who, list.FAQs)
	if who.Lead() {
		list.countSuggestions(suggestions)
	}
	return list
}

// describeFAQs fills in the cells of rows.
func (p *Pages) describeFAQs(rd desk.Reader, who *session.Identity, rows []faqRow) {
	now := p.Config.Now().In(rota.StaffZone(rd, who.Account))
	libraryName := wording.LibraryNames(rd.Libraries())
	for i := range rows {
		row := &rows[i]
		row.OwnerName = ownerName(rd, row.Owner)
		row.LibraryName = libraryName(row.Library)
		row.Editable = !row.Proposed && rd.CanWriteFAQs(row.Library)
		row.ViewCount = wording.Number(int(row.Views))
		row.Review = reviewLabel(row.ReviewDue, now)
		row.Overdue = row.DueForReview(desk.TimeOf(now))

		if row.State != desk.FAQStaffOnly { // patrons can often see the screen at a desk
			row.Preview = wording.FirstWords(p.Server.Pages().PlainText(desk.CutBytes(row.Answer, 2000)), 140)
		}
		if votes := row.Up + row.Down; votes > 0 {
			row.Votes = wording.Count(int(votes), "vote")
			row.Helpful = (100*row.Up + votes/2) / votes
		}
	}
}

// reviewLabel formats a review date in now's time zone, or returns "" if it is not set.
func reviewLabel(due desk.Time, now time.Time) string {
	at := due.Std().In(now.Location())
	switch days := int(desk.DayOf(now)) - int(desk.DayOf(at)); {
	case due == 0:
		return ""
	case days == 0:
		return "Today"
	case days > 0:
		return wording.Count(days, "day") + " ago"
	case days > -300:
		return at.Format("2 Jan")
	}
	return at.Format("2 Jan 2006")
}

func faqOrder(sort string) func(a, b *desk.FAQ) int {
	helpfulness := func(q *desk.FAQ) float64 {
		if q.Up+q.Down == 0 {
			return 2 // after all that have votes
		}
		return float64(q.Up) / float64(q.Up+q.Down)
	}

	return func(a, b *desk.FAQ) int {
		switch sort {
		case "unhelpful":
			return cmp.Or(cmp.Compare(helpfulness(a), helpfulness(b)), cmp.Compare(b.Down, a.Down))
		case "review":
			const never = 1 << 62
			return cmp.Compare(cmp.Or(a.ReviewDue, never), cmp.Or(b.ReviewDue, never))
		case "updated":
			return cmp.Compare(b.Updated, a.Updated)
		case "oldest":
			return cmp.Or(cmp.Compare(a.Updated, b.Updated), cmp.Compare(a.Made, b.Made))
		case "least-viewed":
			return cmp.Or(cmp.Compare(a.Views, b.Views), cmp.Compare(a.Made, b.Made))
		case "question":
			return cmp.Compare(strings.ToLower(a.Question), strings.ToLower(b.Question))
		}
		return cmp.Compare(b.Views, a.Views)
	}
}

// addMenus adds the sort order, and the filters with the values that occur in all.
func (list *faqList) addMenus(rd desk.Reader, all []*desk.FAQ) {
	values := map[string][]string{}
	for _, q := range all {
		list.Topics = append(list.Topics, q.Topics...)
		for name, facet := range faqFacets(q) {
			values[name] = append(values[name], facet...)
		}
	}
	slices.Sort(list.Topics)
	list.Topics = slices.Compact(list.Topics)

	add := func(name, none string, label func(string) string) {
		pairs := []string{"", "All"}
		slices.Sort(values[name])
		for _, value := range slices.Compact(values[name]) {
			text := none
			if value != noValue {
				text = cmp.Or(label(value), value)
			}
			pairs = append(pairs, value, text)
		}
		list.Menus = append(list.Menus, list.Filter.menu(name, pairs...))
	}

	add("topic", "No topic", func(folded string) string { return wording.FAQTopic(topicSpelling(list.Topics, folded)) })
	add("owner", "No owner", func(account string) string { return ownerName(rd, account) })
	add("language", "Not set", locale.NameOf)
	if rd.HasLibraries() {
		add("library", "Shared", wording.LibraryNames(rd.Libraries()))
	}

	list.Sort = list.Filter.menu("sort",
		"", "Most viewed", "least-viewed", "Least viewed", "unhelpful", "Least helpful", "review", "Review due",
		"updated", "Last updated", "oldest", "Oldest", "question", "A to Z")
}

// topicSpelling returns a lower-case topic as it is written in topics, or "" if it is not among them.
func topicSpelling(topics []string, folded string) string {
	if i := slices.IndexFunc(topics, func(topic string) bool { return strings.ToLower(topic) == folded }); i >= 0 {
		return topics[i]
	}
	return ""
}

// menu returns the menu for a parameter, from pairs of values and labels.
func (f faqFilter) menu(name string, pairs ...string) faqMenu {
	menu := faqMenu{Name: wording.Capitalize(name), Current: f[name]}
	for _, c := range form.Choices(f[name], pairs...) {
		menu.Links = append(menu.Links, faqLink{Name: c.Name, URL: f.With(name, c.Value), On: c.On})
		if c.On {
			menu.Current = c.Name
		}
	}
	return menu
}
