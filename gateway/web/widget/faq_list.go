// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/faqops"
	"refdesk/gateway/web/ui"
	"refdesk/gateway/wording"
)

// Sizes of the help centre's lists.
const (
	maxPopular    = 5
	maxHomeTopics = 9
	maxRelated    = 3
	maxSummary    = 160 // code points
)

// faqsPage handles GET /faq: the help centre's home page, a search (?q=), a topic (?topic=), all
// topics (?view=topics) or all FAQs (?view=all).
func (s *Service) faqsPage(w http.ResponseWriter, r *http.Request) error {
	query := r.URL.Query()
	all, err := s.departmentViews(r.Context())
	if err != nil {
		return err
	}

	v := all.byID(query.Get("department"))
	list, err := s.publishedFAQs(r.Context(), v.library())
	if err != nil {
		return err
	}

	frame, err := s.helpFrame(r, v)
	if err != nil {
		return err
	}

	p := ui.FAQsPage{
		Frame: frame,
		Keep:  frame.Help.URL(""),
		Query: wording.TruncateAtWord(cleanLine(strings.ToValidUTF8(query.Get("q"), "")), maxQuery),
	}
	if p.Query != "" {
		err = s.fillSearch(r, &p, v.library())
	} else {
		err = s.fillListing(&p, list, query)
	}
	if err != nil {
		return err
	}
	return s.writePage(w, http.StatusOK, "faq", p)
}

// fillSearch adds the results for p.Query.
func (s *Service) fillSearch(r *http.Request, p *ui.FAQsPage, library string) error {
	if err := s.allowSearch(r); err != nil {
		return err
	}

	found, err := s.findFAQs(r.Context(), p.Query, p.Locale, library, maxHits)
	if err != nil {
		return err
	}
	if !found.Good && !found.Danger && !found.Indexing {
		s.faqCounts.addMiss(p.Query, library, s.cfg.Now())
	}

	p.Heading = p.T["centre.search"] // chats record page titles, so the title omits the query
	p.Searched = true
	p.Danger = found.Danger
	p.Closest = !found.Good
	p.Indexing = found.Indexing
	p.Found = hitLinks(slices.Concat(found.Answers, found.Closest))

	p.Help.Query = p.Query
	ask := &p.Help.Ask
	ask.Heading = p.T["centre.other"]
	if path, _, _ := strings.Cut(ask.Form, "?"); path != "" {
		ask.Form = contactURL(p.Frame, path)
	}
	if ask.Chat != nil {
		ask.Chat.URL = contactURL(p.Frame, chatPath(ask.Department))
	}
	return nil
}

// suggestForSlug adds the FAQs that match the words of a dead link, and puts those in the search box.
// The patron did not type them, so they never count as a failed search.
func (s *Service) suggestForSlug(r *http.Request, p *ui.FAQsPage, library string) {
	slug := strings.TrimSuffix(r.PathValue("slug"), ".html")
	if !strings.ContainsFunc(slug, unicode.IsLetter) {
		return
	}

	words := strings.FieldsFunc(slug, func(c rune) bool { return !unicode.In(c, unicode.L, unicode.M, unicode.N) })
	p.Help.Query = wording.TruncateAtWord(strings.Join(words, " "), maxQuery)
	if s.allowSearch(r) != nil {
		return
	}

	// If the search fails, the page still explains the dead link.
	if found, err := s.findFAQs(r.Context(), p.Help.Query, p.Locale, library, maxSuggested); err == nil {
		p.Found = hitLinks(found.Suggested)
	}
}

func hitLinks(hits []FAQHit) (links []ui.FAQLink) {
	for _, h := range hits {
		links = append(links, ui.FAQLink{
			Slug:     h.Slug,
			Question: h.Question,
			Snippet:  h.Snippet,
			Lang:     h.Lang,
			Language: h.Language,
			Dir:      ui.Direction(h.Dir),
		})
	}
	return links
}

// fillListing adds the FAQs or topics that query selects. It reorders list.
func (s *Service) fillListing(p *ui.FAQsPage, list []*desk.FAQ, query url.Values) error {
	sortByPopularity(list, p.Locale)
	topics, untagged := byTopic(list)
	var canonical []string

	switch view, topic := query.Get("view"), cleanLine(query.Get("topic")); {
	case topic != "":
		i := slices.IndexFunc(topics, func(g ui.FAQGroup) bool { return topicKey(g.Topic) == topicKey(topic) })
		if i < 0 {
			return &desk.Error{Code: desk.NotFound, Field: desk.FieldFAQ}
		}
		p.Heading = topics[i].Topic
		p.HeadingLang = p.LangOf(p.Heading)
		p.Found = s.topicLinks(list, topic)
		p.Help.Ask.Heading = p.T["centre.other"]
		canonical = []string{"topic", p.Heading}

	case view == "topics":
		p.Heading = p.T["centre.topics"]
		p.Topics = topics
		canonical = []string{"view", view}

	case view == "all":
		p.Heading = p.T["faq.all"]
		p.Groups = topics
		if len(untagged) > 0 {
			p.Groups = append(p.Groups, ui.FAQGroup{Links: untagged})
		}
		canonical = []string{"view", view}

	default:
		p.Help.Home = true
		p.TopicCount = len(topics)
		p.Topics = largestTopics(topics)
		for _, q := range popularFAQs(list) {
			p.Found = append(p.Found, faqLink(q))
		}
		p.Untagged = len(untagged) > 0 && len(list) > len(p.Found)
	}

	p.Help.Canonical = s.publicURL(p.Help.URL("/faq", canonical...))
	return nil
}

// popularFAQs returns all featured FAQs, and as many others as make maxPopular. Both keep their order.
func popularFAQs(list []*desk.FAQ) []*desk.FAQ {
	var featured, others []*desk.FAQ
	for _, q := range list {
		if q.Featured {
			featured = append(featured, q)
		} else {
			others = append(others, q)
		}
	}

	free := max(maxPopular-len(featured), 0)
	return append(featured, others[:min(len(others), free)]...)
}

// suggestTopics adds the current topics to the page for an unknown one, which may have been renamed.
func (s *Service) suggestTopics(r *http.Request, p *ui.FAQsPage, library string) {
	// If reading fails, the page still explains the dead link.
	if list, err := s.publishedFAQs(r.Context(), library); err == nil {
		sortByPopularity(list, p.Locale) // the order can decide a topic's spelling
		p.Topics, _ = byTopic(list)
	}
}

func faqLink(q *desk.FAQ) ui.FAQLink {
	return ui.FAQLink{Slug: q.Slug, Question: q.Question, Lang: q.Language, Dir: ui.DirectionOf(q.Language)}
}

// topicLinks returns the FAQs of a topic, with the start of their answers.
func (s *Service) topicLinks(list []*desk.FAQ, topic string) (links []ui.FAQLink) {
	for _, q := range list {
		if slices.ContainsFunc(q.Topics, func(t string) bool { return topicKey(t) == topicKey(topic) }) {
			link := faqLink(q)
			link.Snippet = s.summary(q)
			links = append(links, link)
		}
	}
	return links
}

// summary returns the start of an answer as plain text.
func (s *Service) summary(q *desk.FAQ) string {
	start := desk.CutBytes(q.Answer, 2000)
	text := s.server.Pages().PlainText(start)
	if len(start) < len(q.Answer) {
		text += "…"
	}
	return wording.TruncateAtWord(text, maxSummary)
}

// sortByPopularity sorts FAQs by views. Those marked as another language than the reader's go last.
func sortByPopularity(list []*desk.FAQ, readerLang string) {
	foreign := map[string]int{}
	for _, q := range list {
		if _, known := foreign[q.Language]; !known && otherLanguage(q.Language, readerLang) != "" {
			foreign[q.Language] = 1
		}
	}

	slices.SortStableFunc(list, func(a, b *desk.FAQ) int {
		return cmp.Or(foreign[a.Language]-foreign[b.Language], cmp.Compare(b.Views, a.Views))
	})
}

// topicKey is equal for topics that differ only in case or spacing.
func topicKey(topic string) string { return strings.ToUpper(cleanLine(topic)) }

// topicOrder returns a comparison that sorts an accented letter with its plain one. It is not safe
// for concurrent use.
func topicOrder() func(a, b ui.FAQGroup) int {
	collator := collate.New(language.Und)
	return func(a, b ui.FAQGroup) int {
		return cmp.Or(collator.CompareString(a.Topic, b.Topic), cmp.Compare(a.Topic, b.Topic))
	}
}

// byTopic lists each FAQ under all of its topics, which are in alphabetical order.
func byTopic(list []*desk.FAQ) (topics []ui.FAQGroup, untagged []ui.FAQLink) {
	groups := map[string]ui.FAQGroup{}
	for _, q := range list {
		link := faqLink(q)
		if len(q.Topics) == 0 {
			untagged = append(untagged, link)
		}

		for _, topic := range q.Topics {
			g := groups[topicKey(topic)]
			g.Topic = faqops.PreferredSpelling(g.Topic, topic)
			if len(g.Links) == 0 || g.Links[len(g.Links)-1] != link {
				g.Links = append(g.Links, link)
			}
			groups[topicKey(topic)] = g
		}
	}

	for _, g := range groups {
		g.Topic = wording.FAQTopic(g.Topic)
		topics = append(topics, g)
	}
	slices.SortFunc(topics, topicOrder())
	return topics, untagged
}

// largestTopics returns the topics for the home page, in alphabetical order. It reorders topics.
func largestTopics(topics []ui.FAQGroup) []ui.FAQGroup {
	slices.SortStableFunc(topics, func(a, b ui.FAQGroup) int { return len(b.Links) - len(a.Links) })
	topics = topics[:min(len(topics), maxHomeTopics)]
	slices.SortFunc(topics, topicOrder())
	return topics
}
