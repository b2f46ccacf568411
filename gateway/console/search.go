// SPDX-License-Identifier: Apache-2.0

package console

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/wording"
	"refdesk/gateway/wording/searchtext"
)

// Searcher is the node's search.
type Searcher interface {
	desk.Searcher
	// Progress returns a notice while searches may miss chats and tickets, and otherwise "".
	Progress() string
}

// maxHits limits the results that find shows.
const maxHits = 8

// maxAnswerPassage is the length to which a colleague's answer is cut in a result, in characters.
const maxAnswerPassage = 90

// maxFoundFAQs limits the FAQs that find shows.
const maxFoundFAQs = 3

// maxFoundQuestions limits the recorded questions that find shows.
const maxFoundQuestions = 5

// hasFilter reports whether a search has a filter such as tag:renewals, which no FAQ can match.
func hasFilter(query string) bool {
	return slices.ContainsFunc(strings.Fields(query), func(word string) bool {
		_, value, _ := strings.Cut(word, ":")
		return value != ""
	})
}

func runSearch(cc *commandContext, inv invocation) Response {
	query := wording.OneLine(inv.args)
	if strings.HasPrefix(query, "patron:") && isEmailAddress(query) {
		query = trimFullStop(query)
	}

	switch {
	case cc.opts.Find == nil:
		return cc.refusef(notDone, "search isn't available on this desk.")
	case query == "":
		return cc.refusef(notDone, "the search words are missing.").withSteps(cc.formStep("Search", "find", 0, "WORDS"))
	}

	var found desk.SearchResults
	found, cc.err = cc.opts.Find.Search(cc.ctx, cc.in.Actor, query, desk.SearchOptions{Limit: maxHits, Questions: maxFoundQuestions})
	nothing := len(found.FAQs)+len(found.Hits)+len(found.Questions) == 0
	if nothing && !hasFilter(query) {
		// Find returns only confident matches. The closest FAQs are better than nothing.
		hits := cc.findFAQs(invocation{chat: cc.in.Conversation.Chat, ticket: cc.in.Conversation.Ticket, args: query})
		found.FAQs = hits[:min(len(hits), maxFoundFAQs)]
	}

	if found.Partial {
		found.Remarks = append(found.Remarks, "The search timed out, so the results may be incomplete.")
	}

	if found.Relaxed {
		found.Remarks = append(found.Remarks, "These match only some of your words.")
	}

	var next []NextStep
	if byStaff := searchtext.StaffQuery(query, get(cc, desk.Reader.StaffList)); byStaff != "" && canRepeat(byStaff) {
		next = append(next, cc.step("Search that colleague's conversations", "find", 0).withArgs(byStaff))
	}
	if found.WithoutExclusions != "" {
		next = append(next, cc.step("Search without the exclusion", "find", 0).withArgs(found.WithoutExclusions))
	}

	remarks := wording.Truncate(straightQuotes.Replace(strings.Join(append(found.Remarks, ""), " ")), 1000)
	l := &numberedList{kind: hitList}
	in, departments := cc.listDepartments(mapSlice(found.Hits, func(h desk.SearchHit) string { return h.Department }))
	for i, h := range found.Hits {
		if chat, _ := cc.chat(h.Number); chat != nil {
			h.State = get(cc, func(r desk.Reader) string { return wording.ChatStatus(r, chat) })
		}
		h.Department = departments[i]
		if found.Relaxed {
			h.Reply = nil // it may answer another question, so the match is shown
		}
		l.entries = append(l.entries, hitEntry(h, cc.publicName, cc.now))
	}

	var counts []string
	if len(found.Hits) > 0 {
		counts = append(counts, countShown(len(found.Hits), int(found.Total), found.Next != "", "conversation")+in)
	}

	for _, h := range found.Questions {
		department := get(cc, func(r desk.Reader) string { return stafftext.DepartmentLabel(r, cc.me(), h.Question.Department) })
		l.entries = append(l.entries, questionEntry(h, department, cc.now))
	}
	if len(found.Questions) > 0 {
		counts = append(counts, countShown(len(found.Questions), found.QuestionTotal, found.QuestionTotal > len(found.Questions), "recorded question"))
	}

	for _, q := range found.FAQs {
		l.entries = append(l.entries, listEntry{
			label:   "FAQ: " + faqLabel(q),
			value:   q.Slug,
			command: "faq",
			args:    "show",
		})
	}

	if len(found.FAQs) > 0 {
		counts = append(counts, wording.Count(len(found.FAQs), "FAQ"))
	}
	if nothing {
		a := cc.answerf("%sNo results for %s.", remarks, wording.Quoted(query, 100)).withSteps(next...)
		if len(l.entries) == 0 {
			return a.withSteps(cc.exampleStep("Try other words", "find", "WORDS"))
		}
		a.Text += " The closest FAQs:"
		return cc.withList(l, a)
	}

	a := cc.answerf("%s%s:", remarks, wording.List(counts)).withSteps(next...)
	if found.Next != "" || found.QuestionTotal > len(found.Questions) {
		if link := cc.pageURL("/search?q=" + url.QueryEscape(query)); link != "" && !cc.onPages {
			a = a.withLink("More", link)
		} else {
			a.Text = "The Transcripts page has more results. " + a.Text
		}
	}
	return cc.withList(l, a)
}

// countShown counts the results in a list, and names the total if there are more.
func countShown(shown, total int, more bool, noun string) string {
	if !more {
		return wording.Count(shown, noun)
	}
	return fmt.Sprintf("%d of %s", shown, wording.Count(total, noun))
}

// pickedHit returns the search result that a bare number at the bot selects, by position or else by
// its own number. A number that the bot has asked for elsewhere keeps that meaning: a waiting chat,
// a call for help, or a ticket that has changed since the search.
func (cc *commandContext) pickedHit(p parsedInput) (l *numberedList, hit listEntry, ok bool) {
	if !p.bareNumber {
		return nil, hit, false
	}

	l = cc.currentList()
	if l == nil || l.kind != hitList {
		return nil, hit, false
	}

	chat, _ := cc.chat(p.chat)
	ticket, _ := cc.ticket(p.chat)
	waiting := chat != nil && chat.State == desk.Waiting
	changed := ticket != nil && ticket.Updated > l.created
	if waiting || changed || cc.refersToHelpCall(p.chat) {
		return nil, hit, false
	}

	position := int(p.chat)
	if position > len(l.entries) {
		position = 1 + slices.IndexFunc(l.entries, func(e listEntry) bool { return e.target == p.chat })
	}
	if position == 0 {
		return nil, hit, false
	}
	return l, l.entries[position-1], true
}

// hitEntry returns the list entry of a search result. Picking it shows the chat's transcript, or
// opens the ticket.
func hitEntry(h desk.SearchHit, name func(account string) string, now desk.Time) listEntry {
	e := listEntry{command: stafftext.HistoryCommand, target: h.Number}
	kind := "Chat"
	if h.Ticket {
		kind = "Ticket"
		e.command = "claim"
		e.openOnly = true
	}

	var age, author string
	if h.At != 0 {
		age = wording.Ago(now, h.At)
	}

	line := excerptMessage(h)
	if h.Ticket && h.Title.Text != "" && len(h.Title.Highlights) >= len(line.Text.Highlights) { // the subject matches as well
		line = desk.MatchingMessage{Text: h.Title}
	}

	// The sender knows the question that they searched for, and wants to see how it was answered.
	limit := maxPassage
	isQuestion := line.Role == string(desk.FromPatron) || line.Text.Text == h.Title.Text
	if h.Reply != nil && isQuestion && len(line.Text.Highlights) > 0 {
		line = *h.Reply
	}
	if line.Role == string(desk.FromStaff) {
		limit = maxAnswerPassage
	}

	if line.Role != string(desk.FromPatron) {
		author = wording.Inline(searchtext.Label(line, h.Name, name), 60)
	}

	e.label = wording.JoinFields(fmt.Sprint(kind, " ", h.Number), wording.InlineName(h.Name), h.Department, hitStatus(h.State), age, author)
	if strings.TrimSpace(line.Text.Text) != "" {
		e.label += ": " + passage(line.Text, limit)
	}
	return e
}

// hitStatus returns a search result's status, or "" for "closed", which most results have.
func hitStatus(state string) string {
	switch desk.TicketState(state) {
	case desk.TicketClosed:
		return ""
	case desk.TicketPending:
		return "waiting for patron"
	}
	return state
}

// questionEntry returns the list entry of a recorded question. Picking it shows the whole text.
func questionEntry(h desk.QuestionHit, department string, now desk.Time) listEntry {
	q := h.Question
	heading := wording.JoinFields("Asked "+wording.ByChannel(q.Channel), department, wording.Ago(now, q.At))
	return listEntry{label: heading + ": " + passage(h.Text, maxPassage), question: q.ID}
}

// passage quotes up to limit characters of an excerpt, with its first match.
func passage(x desk.Excerpt, limit int) string {
	const lead = 15 // bytes to keep before a match that would be cut off

	text := x.Text
	if len(x.Highlights) > 0 && x.Highlights[0].End > limit && x.Highlights[0].Start > lead {
		start := x.Highlights[0].Start
		if blank := strings.IndexByte(text[start-lead:start], ' '); blank >= 0 {
			start += blank + 1 - lead
		}
		text = "…" + text[start:]
	}
	return quotedStart(text, limit)
}

// excerptMessage returns the best non-empty snippet of a search result, or else its title.
func excerptMessage(h desk.SearchHit) desk.MatchingMessage {
	best := desk.MatchingMessage{Text: h.Text}
	if i := slices.IndexFunc(h.Messages, func(l desk.MatchingMessage) bool { return l.Text.Text == h.Text.Text }); i >= 0 {
		best = h.Messages[i] // which has the author
	}

	for _, l := range slices.Concat([]desk.MatchingMessage{best}, h.Messages, h.Details) {
		if strings.TrimSpace(l.Text.Text) != "" {
			return l
		}
	}
	return desk.MatchingMessage{Text: h.Title}
}
