// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
	"refdesk/gateway/wording/searchtext"
)

// questionRunes is how much of a chat's question the list shows.
const questionRunes = 140

// hitView is a chat or ticket in the transcript list or the search results.
type hitView struct {
	desk.SearchHit
	Link    string
	Where   string
	When    session.DisplayTime
	Head    []textSpan
	Lines   []hitExcerpt
	Status  string
	Colour  string // CSS class of the status badge
	Owner   string
	Channel string // of a ticket

	Email    string // distinguishes patrons with the same name
	Verified bool

	// The remaining fields are only set for chats.
	Question string
	Summary  string
	Rating   *hitExcerpt // nil unless the user may see one
	Tags     []string
}

// hitExcerpt is an excerpt, with its author or the name of its field.
type hitExcerpt struct {
	Label string
	Text  []textSpan
}

// faqView is an FAQ in the search results.
type faqView struct {
	Slug             string
	Question, Answer []textSpan
	StaffOnly        bool
}

// textSpan is a run of plain text, highlighted if Mark is set. The template escapes it.
type textSpan struct {
	Text string
	Mark bool
}

func (p *Pages) readHit(rd desk.Reader, h desk.SearchHit, departments, staff func(string) string) hitView {
	view := hitView{
		SearchHit: h,
		Link:      session.ChatURL(h.Number),
		Where:     departments(h.Department),
		When:      p.MomentFor(rd, h.Department, h.At),
		Head:      highlightSpans(h.Title),
		Status:    cmp.Or(statusLabels[desk.TicketState(h.State)], wording.Capitalize(h.State)),
	}
	view.When.Text = wording.Capitalize(view.When.Text)

	if h.Ticket {
		view.Link = ticketURL(h.Number)
		view.readTicket(rd)
	} else {
		view.readChat(rd)
	}

	view.Owner = cmp.Or(staff(view.Owner), view.Owner)
	view.addExcerpts(staff)
	return view
}

func (v *hitView) readTicket(rd desk.Reader) {
	t := session.OrNil(rd.Ticket(v.Number))
	if t == nil {
		return
	}

	v.Name = cmp.Or(t.Name, t.Address())
	v.Email = t.Email
	v.Verified = t.Verified
	v.Owner = t.Assignee
	v.Status = statusLabels[t.List()]
	v.Channel = readChannel(rd, t).Name

	// The hit has a title only if the ticket as a whole was the best match.
	if v.Title.Text == "" {
		v.Title.Text = t.Subject
		v.Head = highlightSpans(v.Title)
	}
}

func (v *hitView) readChat(rd desk.Reader) {
	chat := session.OrNil(rd.Chat(v.Number))
	if chat == nil {
		return
	}

	v.Status, v.Colour = transcriptStatus(rd, chat)
	v.Summary = transcriptSummary(chat)
	v.Email = chat.Email
	v.Verified = chat.Verified
	v.Owner = chat.Owner
	v.Tags = chat.Tags
	if question := rd.WaitingQuestion(chat); question != nil {
		v.Question = wording.FirstWords(question.Body(), questionRunes)
	}

	if rd.CanSeeRating(chat) {
		comment := desk.Excerpt{Text: wording.FirstWords(chat.Comment, questionRunes)}
		v.Rating = &hitExcerpt{fmt.Sprintf("Rated %d/5", chat.Score), highlightSpans(comment)}
	}
}

// addExcerpts fills in Lines with the matching messages, the replies and the matching details.
func (v *hitView) addExcerpts(staff func(string) string) {
	found := v.SearchHit.Messages
	if len(found) == 0 {
		found = []desk.MatchingMessage{{Text: v.Text}}
	}

	isReply := func(l desk.MatchingMessage) bool {
		return slices.ContainsFunc(v.Replies, func(r desk.MatchingMessage) bool { return l.Role == r.Role && l.Text.Text == r.Text.Text })
	}
	if len(v.Replies) > 0 {
		found = append(slices.DeleteFunc(slices.Clone(found), isReply), v.Replies...)
		slices.SortStableFunc(found, func(a, b desk.MatchingMessage) int { return cmp.Compare(a.At, b.At) })
	}

	var previous desk.MatchingMessage // the last one in v.Lines
	for _, l := range slices.Concat(found, v.Details) {
		sameAuthor := l.Role == previous.Role && l.By == previous.By && l.Name == previous.Name
		switch {
		case strings.TrimSpace(l.Text.Text) == "":
		case l.Role == desk.FoundInRating:
			if v.Rating != nil {
				v.Rating.Text = highlightSpans(l.Text)
			}
		case l.Text.Text == v.Title.Text: // a short question is its own subject
			v.Head = highlightSpans(l.Text)
		case sameAuthor && l.Role == string(desk.FromStaff):
			last := &v.Lines[len(v.Lines)-1]
			last.Text = slices.Concat(last.Text, []textSpan{{Text: " · "}}, highlightSpans(l.Text))
		default:
			previous = l
			v.Lines = append(v.Lines, hitExcerpt{searchtext.Label(l, v.Name, staff), highlightSpans(l.Text)})
		}
	}
}

// transcriptStatus returns the label and CSS class of a chat's status badge.
func transcriptStatus(rd desk.Reader, chat *desk.Chat) (label, colour string) {
	switch {
	case chat.State == desk.Waiting || chat.State == desk.Claimed:
		return "Open", "good"
	case chat.State == desk.Ticketed || chat.FollowUp == desk.WaitInTicket:
		return "Ticket created", "blue"
	case chat.State == desk.Closed && !rd.ClosedButMissed(chat):
		return "Closed", ""
	case chat.AnsweredByFAQ():
		return wording.Capitalize(wording.ChatStatus(rd, chat)), ""
	}
	return "Missed", "warm"
}

// transcriptSummary returns a chat's duration and length: "6 min · 5 messages".
func transcriptSummary(chat *desk.Chat) string {
	ended := chat.MissedAt
	if chat.State == desk.Closed {
		ended = chat.ClosedAt
	}

	var parts []string
	if ended > chat.Opened {
		parts = append(parts, wording.ShortDuration(ended.Sub(chat.Opened)))
	}
	parts = append(parts, wording.Count(int(chat.MessageCount), "message"))
	return strings.Join(parts, " · ")
}

// highlightSpans splits an excerpt at its highlights, ignoring invalid ranges.
func highlightSpans(t desk.Excerpt) []textSpan {
	var out []textSpan
	add := func(s string, mark bool) {
		if s != "" {
			out = append(out, textSpan{Text: s, Mark: mark})
		}
	}

	at := 0
	if t.Cut {
		add("… ", false)
	}

	for _, m := range t.Highlights {
		inRange := at <= m.Start && m.Start < m.End && m.End <= len(t.Text)
		if !inRange {
			continue
		}
		splitsRune := !utf8.RuneStart(t.Text[m.Start]) || (m.End < len(t.Text) && !utf8.RuneStart(t.Text[m.End]))
		if splitsRune {
			continue
		}

		add(t.Text[at:m.Start], false)
		add(t.Text[m.Start:m.End], true)
		at = m.End
	}

	add(t.Text[at:], false)
	if t.More {
		add(" …", false)
	}
	return out
}
