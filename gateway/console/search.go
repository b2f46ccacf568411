// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/internal/searchtext"
	"refdesk/gateway/wording"
)

// maxHits limits the results that find shows.
const maxHits = 8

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

func runSearch(cc *commandContext, inv invocation) Answer {
	query := wording.OneLine(inv.args)
	if strings.HasPrefix(query, "patron:") && isEmailAddress(query) {
		query = trimFullStop(query)
	}

	switch {
	case cc.opts.Find == nil:
		return cc.answerf("Search isn't available on this desk.")
	case query == "":
		return cc.answerf("The search words are missing.").withSteps(cc.formStep("Search", "find", 0, "WORDS"))
	}

	var found desk.Findings
	found, cc.err = cc.opts.Find.Find(cc.ctx, cc.in.Actor, query, desk.FindOptions{Limit: maxHits, Questions: maxFoundQuestions})
	nothing := len(found.FAQs)+len(found.Hits)+len(found.Questions) == 0
	if nothing && !hasFilter(query) {
		// Find returns only confident matches. The closest FAQs are better than nothing.
		hits := cc.findFAQs(invocation{chat: cc.in.Place.Chat, ticket: cc.in.Place.Ticket, args: query})
		found.FAQs = hits[:min(len(hits), maxFoundFAQs)]
	}

	if found.Partial {
		found.Remarks = append(found.Remarks, "The search timed out, so the results may be incomplete.")
	}

	if found.Relaxed {
		found.Remarks = append(found.Remarks, "Nothing matches all of your words, so these are partial matches.")
	}

	var next []Step
	if byStaff := searchtext.StaffQuery(query, get(cc, desk.Reader.StaffList)); byStaff != "" && canRepeat(byStaff) {
		next = append(next, cc.step("Search that colleague's conversations", "find", 0).withArgs(byStaff))
	}
	if found.WithoutExclusions != "" {
		next = append(next, cc.step("Search without the exclusion", "find", 0).withArgs(found.WithoutExclusions))
	}

	remarks := wording.Cut(strings.Join(append(found.Remarks, ""), " "), 1000)
	l := &numberedList{kind: hitList}
	if found.Next != "" || found.QuestionTotal > len(found.Questions) {
		l.note = "There are more results. Add words, or see the Transcripts page."
	}

	var counts []string
	for _, h := range found.Hits {
		if chat, _ := cc.chat(h.Number); chat != nil {
			status := get(cc, func(r desk.Reader) string { return wording.ChatStatus(r, chat) })
			if status != string(chat.State) {
				h.State = status
			}
		}

		e := hitEntry(h, cc.publicName, cc.now)
		e.label += cc.hitReplies(h)
		l.entries = append(l.entries, e)
	}

	if len(found.Hits) > 0 {
		counts = append(counts, wording.Count(len(found.Hits), "conversation"))
	}

	for _, h := range found.Questions {
		l.entries = append(l.entries, questionEntry(h, cc.now))
	}
	if len(found.Questions) > 0 {
		counts = append(counts, wording.Count(len(found.Questions), "recorded question"))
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
		a := cc.answerf("%sI found nothing for «%s».", remarks, wording.Cut(query, 100)).withSteps(next...)
		if len(l.entries) == 0 {
			return a.withSteps(cc.exampleStep("Try other words", "find", "WORDS"))
		}
		a.Text += " These are the closest FAQs."
		return cc.withList(l, a)
	}
	return cc.withList(l, cc.answerf("%sI found %s.", remarks, wording.List(counts))).withSteps(next...)
}

// hitReplies quotes the staff's replies in a search result, naming each author once per turn.
func (cc *commandContext) hitReplies(h desk.FindHit) string {
	var out strings.Builder
	previous := ""
	for _, reply := range h.Replies {
		text := reply.Text.Text
		if wording.OneLine(text) == excerpt(h) {
			continue
		}
		if reply.Text.More {
			text += "…"
		}

		if author := cmp.Or(cc.publicName(reply.By), reply.By, "Staff"); author != previous {
			fmt.Fprintf(&out, " – %s replied:", inline(author, 40))
			previous = author
		}
		out.WriteString(" " + quoted(text, 200))
	}
	return out.String()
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
func hitEntry(h desk.FindHit, name func(account string) string, now desk.Time) listEntry {
	e := listEntry{label: fmt.Sprintf("chat %d ", h.Number), command: HistoryCommand, target: h.Number}
	subject := ""
	if h.Ticket {
		e.label = fmt.Sprintf("ticket %d ", h.Number)
		e.command = "claim"
		e.openOnly = true
		if !repeatsSubject(excerpt(h), h.Title.Text) {
			subject = h.Title.Text
		}
	}

	heading := slices.DeleteFunc([]string{h.Name, subject, h.Department, h.State}, func(s string) bool { return s == "" })
	e.label += inline(strings.Join(heading, ", "), 80)
	if h.At != 0 {
		e.label += " – " + wording.Ago(now, h.At)
	}
	if text := excerpt(h); text != "" {
		line := excerptLine(h)
		if label := searchtext.Label(line, h.Name, name); label != "" && line.Role != string(desk.FromPatron) {
			e.label += " – " + inline(label, 120)
		}
		e.label += ": " + quoted(text, 160)
	}

	return e
}

// questionEntry returns the list entry of a recorded question. Picking it shows the whole text.
func questionEntry(h desk.QuestionHit, now desk.Time) listEntry {
	q := h.Question
	heading := fmt.Sprintf("Asked %s, %s – %s: ", wording.ByChannel(q.Channel), q.Department, wording.Ago(now, q.At))
	return listEntry{label: heading + quoted(h.Text.Text, 160), question: q.ID}
}

// excerpt returns the text of excerptLine, on one line.
func excerpt(h desk.FindHit) string {
	return strings.Join(strings.Fields(excerptLine(h).Text.Text), " ")
}

// excerptLine returns the best non-empty snippet of a search result, or else its title.
func excerptLine(h desk.FindHit) desk.FindLine {
	best := desk.FindLine{Text: h.Text}
	if i := slices.IndexFunc(h.Lines, func(l desk.FindLine) bool { return l.Text.Text == h.Text.Text }); i >= 0 {
		best = h.Lines[i] // which has the author
	}

	for _, l := range slices.Concat([]desk.FindLine{best}, h.Lines, h.Details) {
		if strings.TrimSpace(l.Text.Text) != "" {
			return l
		}
	}
	return desk.FindLine{Text: h.Title}
}
