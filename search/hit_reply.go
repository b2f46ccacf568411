// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/query"
)

const (
	replySize        = 300 // characters of a reply that a hit shows
	sharedReplySize  = 160 // the same for each of several replies
	maxReplies       = 4
	maxReplyBytes    = 2 << 10 // of a message that are examined
	maxReplyDistance = 12      // messages after a question that may answer it
	maxEntriesRead   = 100     // latest entries of a ticket
	fullAnswer       = 5       // the substance from which a message is more than an introduction
)

// namesOnlyPatron reports whether q asks for a patron's conversations, and so matches all their messages.
func namesOnlyPatron(q query.Query) bool {
	isPatron := func(f query.Filter) bool { return f.Key == query.Patron && !f.Not }
	return len(q.Clauses)+len(q.AnyOf) == 0 && slices.ContainsFunc(q.Filters, isPatron)
}

// addReply sets found.Replies to the answers to the patron's best-matching message. If no particular
// message matched, or fromStart is set, it shows the opening question and its answer.
func (f *Searcher) addReply(r desk.Reader, found *desk.SearchHit, h Hit, fromStart bool) error {
	var question *Hit
	for i, l := range h.Messages {
		if l.Role == string(desk.FromPatron) && (question == nil || l.Score > question.Score) {
			question = &h.Messages[i]
		}
	}

	fromStart = fromStart || !slices.ContainsFunc(h.Messages, func(l Hit) bool { return l.Text.Text != "" })
	if question == nil && !fromStart {
		return nil
	}

	messages, err := readDialogue(r, found)
	at := slices.IndexFunc(messages, func(m message) bool {
		if fromStart {
			return m.fromPatron && f.follower.faqs.HasSubject(m.text)
		}
		return m.id == question.ID
	})
	if err != nil || at < 0 {
		return desk.IgnoreHidden(err)
	}

	if fromStart {
		found.Messages = []desk.MatchingMessage{messages[at].findMessage(desk.FromPatron, excerptSize)}
		found.Text = found.Messages[0].Text
	}

	replies := nextReplies(f.index.langs, messages[at+1:])
	size := replySize
	if len(replies) > 1 {
		size = sharedReplySize
	}

	most := 0
	for _, reply := range replies {
		line := reply.findMessage(desk.FromStaff, size)
		if i := slices.IndexFunc(h.Messages, func(l Hit) bool { return l.ID == reply.id }); i >= 0 && !fromStart {
			line = found.Messages[i] // it has highlights
		}

		found.Replies = append(found.Replies, line)
		if reply.substance > most {
			most = reply.substance
			found.Reply = &line
		}
	}
	return nil
}

// findMessage returns the start of m as an excerpt.
func (m message) findMessage(from desk.From, size int) desk.MatchingMessage {
	_, end := bestWindow(m.text, nil, size)
	text := desk.Excerpt{Text: m.text[:end], More: end < len(m.text)}
	return desk.MatchingMessage{At: m.at, Role: string(from), By: m.by, Name: m.sender, Text: text}
}

// readDialogue returns what the patron and staff have written to each other, including in merged
// tickets. It leaves out notes, forwards, automatic replies, and replies that were unsent or failed.
func readDialogue(r desk.Reader, h *desk.SearchHit) (out []message, err error) {
	if !h.Ticket {
		out, _, err = readMessages(r, h.Number)
		return out, err
	}

	t, err := r.Ticket(h.Number)
	if err != nil {
		return nil, err
	}

	parts := r.ThreadTickets(t)
	for _, e := range slices.Backward(r.Thread(t, desk.PageRequest{Limit: maxEntriesRead}).Rows) {
		if isDialogue(e) && e.From != desk.FromSystem && e.Mail != desk.OutFailed && hasTicket(parts, e.Ticket) {
			m := entryMessage(e)
			m.text = plainText(e)
			out = append(out, m)
		}
	}
	return out, nil
}

// staffReply is a staff message with its substance.
type staffReply struct {
	message
	substance int
}

// nextReplies returns the staff's messages until the patron changes the subject. Answering a question
// from staff does not change it. Beyond maxReplies, messages without substance go first, then the latest.
func nextReplies(langs []*analysis.Language, following []message) (replies []staffReply) {
	most := 0
	askedBack := false // since the patron's previous turn
	for i, m := range following[:min(len(following), maxReplyDistance)] {
		text := desk.CutBytes(m.text, maxReplyBytes)
		asks := strings.ContainsAny(text, "?？؟")
		if m.fromPatron {
			answered := (most >= fullAnswer && !askedBack) || (most > 0 && asks)
			if answered && hasContent(langs, text) {
				break
			}
			continue
		}

		askedBack = asks || (askedBack && !following[i-1].fromPatron)
		reply := staffReply{m, substance(langs, text)}
		replies = append(replies, reply)
		most = max(most, reply.substance)
	}

	for i := len(replies) - 1; i >= 0 && len(replies) > maxReplies; i-- {
		if replies[i].substance == 0 {
			replies = slices.Delete(replies, i, i+1)
		}
	}
	return replies[:min(len(replies), maxReplies)]
}

// substance is 0 for a text with only greetings, questions and holding phrases. Otherwise it grows with
// the number of informative words in the rest.
func substance(langs []*analysis.Language, text string) int {
	var statements []string
	for line := range strings.Lines(text) {
		for _, s := range splitSentences(salutation().ReplaceAllString(strings.TrimSpace(line), "")) {
			if !strings.HasSuffix(s, "?") && !holdingPhrase().MatchString(s) {
				statements = append(statements, s)
			}
		}
	}
	return min(len(statements), 1) + len(contentStems(langs, strings.Join(statements, " ")))
}
