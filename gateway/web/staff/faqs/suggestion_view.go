// SPDX-License-Identifier: Apache-2.0

package faqs

import (
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/form"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// suggestionView is the suggestion under review.
type suggestionView struct {
	desk.Suggestion
	ID, NextID string
	Position   int // in the list, from 1

	When           session.DisplayTime
	Asked          []markedText
	Reply, ReplyBy string

	Search       string // what was typed into "Choose another FAQ"
	Targets      []suggestionTarget
	MaxPhrasings int
}

// markedText is a patron's message, split around the suggested phrasing.
type markedText struct{ Before, Mark, After string }

// suggestionTarget is an FAQ that the phrasing can be added to.
type suggestionTarget struct {
	*desk.FAQ
	Preview  string
	Selected bool
	FoundNow bool // patrons who ask this get the FAQ first
}

// Limits on the context of a suggestion.
const (
	contextMessages = 5   // on either side of the question
	maxAskedRunes   = 600 // of each of the patron's messages
	maxPreviewRunes = 200 // of a reply or an FAQ's answer
)

func (p *Pages) readSuggestion(rd desk.Reader, r *http.Request, s desk.Suggestion, rejected bool) *suggestionView {
	v := &suggestionView{
		Suggestion:   s,
		ID:           suggestionID(s.PhrasingSource),
		Search:       form.Line(r.URL.Query().Get("q")),
		MaxPhrasings: desk.MaxPhrasings,
	}

	switch {
	case s.Query != "":
		v.addAsked(s.Query, s.At)
	case s.Ticket:
		v.readTicket(rd)
	default:
		v.readChat(rd)
	}
	v.When = p.MomentFor(rd, "", v.At)

	selected := s.Slug
	if rejected {
		v.Text = form.Field(r, "text")
		selected = r.PostFormValue("faq")
	}
	p.readTargets(rd, v, selected)
	return v
}

func (v *suggestionView) addAsked(text string, at desk.Time) {
	before, after, found := strings.Cut(wording.Truncate(text, maxAskedRunes), v.Text)
	marked := markedText{Before: before, After: after}
	if found {
		marked.Mark = v.Text
	}

	v.Asked = append(v.Asked, marked)
	v.At = at
}

func (v *suggestionView) addReply(rd desk.Reader, by, text string) {
	v.Reply = wording.Truncate(wording.OneLine(v.Reply+" "+text), maxPreviewRunes)
	v.ReplyBy = session.PublicName(rd, by)
}

// readChat loads the patron's turn and the reply to it.
func (v *suggestionView) readChat(rd desk.Reader) {
	messages, _ := rd.ChatMessages(v.Number, v.Entry-min(v.Entry, contextMessages), 2*contextMessages) // Suggestions has read them
	for _, m := range messages {
		switch {
		case m.Kind != desk.TextMessage || m.From == desk.FromSystem:
		case m.Number <= v.Entry && m.From == desk.FromPatron:
			v.addAsked(m.Body(), m.At)
		case m.Number <= v.Entry:
			v.Asked = nil
		case m.From == desk.FromPatron && v.Reply != "":
			return
		case m.From == desk.FromStaff && !m.Holding:
			v.addReply(rd, m.By, m.Body())
		}
	}
}

// readTicket loads the patron's message and the reply to it.
func (v *suggestionView) readTicket(rd desk.Reader) {
	entries, _ := rd.Entries(v.Number, v.Entry-1, contextMessages) // Suggestions has read the first
	for _, e := range entries {
		if e.N == v.Entry {
			v.addAsked(e.Body(), e.At)
		} else if e.From == desk.FromStaff && e.Kind == desk.EntryPublic && !e.Withdrawn() {
			v.addReply(rd, e.By, e.Body())
			return
		}
	}
}

// readTargets lists the closest published FAQs that the user may edit. It selects the first result of
// v.Search, or else the given FAQ, or else the best match if it is likely to be the answer.
func (p *Pages) readTargets(rd desk.Reader, v *suggestionView, selected string) {
	libraries := []string{v.Library}
	matches, likely := p.deps.Search.Likely(v.Text, libraries, maxSuggestedFAQs)
	foundNow := ""
	if likely && len(matches) > 0 {
		foundNow = matches[0]
	}
	if selected == "" {
		selected = foundNow
	}

	slugs := slices.Concat([]string{selected}, matches, p.deps.Search.Closest(v.Text, libraries))
	if v.Search != "" {
		slugs = append(slugsWithTitle(rd, v.Search), p.deps.Search.Closest(v.Search, libraries)...)
	}

	for i, slug := range slugs {
		q, err := rd.FAQ(slug)
		usable := err == nil && q.State == desk.FAQPublished && q.For(libraries) && rd.CanWriteFAQs(q.Library)
		if !usable || slices.Contains(slugs[:i], slug) {
			continue
		}

		v.Targets = append(v.Targets, suggestionTarget{
			FAQ:      q,
			Preview:  wording.Truncate(p.Server.Pages().PlainText(q.Answer), maxPreviewRunes),
			Selected: len(v.Targets) == 0 && (slug == selected || v.Search != ""),
			FoundNow: slug == foundNow,
		})
		if len(v.Targets) == maxSuggestedFAQs {
			return
		}
	}
}

// slugsWithTitle returns the FAQs whose question contains text.
func slugsWithTitle(rd desk.Reader, text string) (slugs []string) {
	text = strings.ToLower(text)
	for _, q := range rd.FAQs() {
		if strings.Contains(strings.ToLower(q.Question), text) {
			slugs = append(slugs, q.Slug)
		}
	}
	return slugs
}
