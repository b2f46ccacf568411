// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/faq"
)

// AnswerSuggester suggests answers to a question from three sources: published FAQs, staff answers to
// similar questions, and saved replies.
type AnswerSuggester struct {
	searcher *Searcher
	faqs     *FAQs
	replies  replyCache
}

// NewAnswerSuggester returns an AnswerSuggester that searches past answers and FAQs.
func NewAnswerSuggester(searcher *Searcher, faqs *FAQs) *AnswerSuggester {
	return &AnswerSuggester{searcher: searcher, faqs: faqs, replies: replyCache{indexes: map[string]*replyIndex{}}}
}

const (
	maxSuggestions = 8
	// maxPerSource keeps one source from crowding out the others.
	maxPerSource = 5
	// maxQuestionsRead limits how many earlier questions are read for their answers.
	maxQuestionsRead = 24
)

// Minimum confidence for the first similar question, and for each further suggestion from any source.
const minSimilarConfidence, minFurtherConfidence = 0.4, 0.45

// Suggest returns suggested answers to question, best first. If question is empty, it uses the
// patron's latest question in the chat or ticket with the given number. Results respect the actor's
// permissions.
func (a *AnswerSuggester) Suggest(
	ctx context.Context, actor desk.Actor, number uint64, question string,
) ([]desk.SuggestedAnswer, error) {
	questions := []string{question}
	if strings.TrimSpace(question) == "" {
		var err error
		questions, err = a.patronQuestions(ctx, actor, number)
		if err != nil {
			return nil, err
		}
	}

	return firstAnswered(questions, func(q string) ([]desk.SuggestedAnswer, error) { return a.find(ctx, actor, number, q) })
}

// SuggestFAQs is like Suggest for the patron's question, but only searches the FAQs.
func (a *AnswerSuggester) SuggestFAQs(ctx context.Context, actor desk.Actor, number uint64) ([]desk.SuggestedAnswer, error) {
	questions, err := a.patronQuestions(ctx, actor, number)
	if err != nil {
		return nil, err
	}

	libraries, err := desk.Get(ctx, a.searcher.store, actor, func(r desk.Reader) []string { return r.FAQLibraries(number) })
	if err != nil {
		return nil, err
	}

	return firstAnswered(questions, func(q string) ([]desk.SuggestedAnswer, error) {
		staffOnly, err := desk.Get(ctx, a.searcher.store, actor, func(r desk.Reader) []desk.SuggestedAnswer {
			return a.searcher.proposeStaffFAQs(r, number, q)
		})
		return bestSuggestions(append(a.faqs.propose(q, libraries), staffOnly...)), err
	})
}

// firstAnswered returns the suggestions for the first question that has any besides weak ones. The weak
// ones are those of the first question that has any at all.
func firstAnswered(questions []string, propose func(string) ([]desk.SuggestedAnswer, error)) (closest []desk.SuggestedAnswer, _ error) {
	isWeak := func(p desk.SuggestedAnswer) bool { return p.Weak }
	same := func(a, b string) bool { return strings.TrimSpace(a) == strings.TrimSpace(b) }
	for _, q := range slices.CompactFunc(questions, same) {
		found, err := propose(q)
		if err != nil {
			return nil, err
		}

		strong := slices.DeleteFunc(slices.Clone(found), isWeak)
		if len(closest) == 0 {
			closest = found
		} else {
			closest = slices.Concat(strong, slices.DeleteFunc(closest, func(p desk.SuggestedAnswer) bool {
				return slices.ContainsFunc(strong, func(s desk.SuggestedAnswer) bool { return s.Slug == p.Slug })
			}))
		}
		if len(strong) > 0 {
			break
		}
	}
	return closest, nil
}

// bestSuggestions sorts suggestions and keeps maxSuggestions, plus any of the closest FAQs that
// rank lower.
func bestSuggestions(all []desk.SuggestedAnswer) (out []desk.SuggestedAnswer) {
	slices.SortStableFunc(all, func(a, b desk.SuggestedAnswer) int { return cmp.Compare(b.Fit, a.Fit) })
	faqs := 0
	for i, p := range all {
		isFAQ := p.Kind == desk.SuggestedFAQ
		if isFAQ {
			faqs++
		}
		if i < maxSuggestions || (isFAQ && faqs <= faq.Closest) {
			out = append(out, p)
		}
	}
	return out
}

func (a *AnswerSuggester) find(ctx context.Context, actor desk.Actor, number uint64, question string) ([]desk.SuggestedAnswer, error) {
	depts, err := desk.Read(ctx, a.searcher.store, actor, func(r desk.Reader) ([]string, error) {
		return sourceDepartments(r, actor, number)
	})
	if err != nil {
		return nil, err
	}

	var questions []similarQuestion
	if depts == nil || len(depts) > 0 {
		questions, err = a.searcher.index.findSimilar(ctx, question, depts)
		if err != nil {
			return nil, fmt.Errorf("find similar questions: %w", err)
		}
	}

	libraries, err := desk.Get(ctx, a.searcher.store, actor, func(r desk.Reader) []string { return r.FAQLibraries(number) })
	if err != nil {
		return nil, err
	}

	out := a.faqs.propose(question, libraries) // outside a transaction, since it may wait for the model
	err = a.searcher.store.View(ctx, actor, func(r desk.Reader) error {
		savedReply, err := a.replies.propose(r, actor.ID, number, a.faqs, question)
		if err != nil {
			return err
		}

		out = append(out, savedReply...)
		builder := &answerBuilder{r: r, langs: a.faqs.languages, public: a.faqs.current.Load().public}
		answers, err := builder.answers(questions, number, out)
		out = append(out, answers...)
		out = append(out, a.searcher.proposeStaffFAQs(r, number, question)...)
		return err
	})

	return bestSuggestions(out), err
}

// sourceDepartments returns the departments whose past answers may be suggested for a chat or
// ticket; nil means all. It stays within the patron's library, since one library's answers may be
// wrong for another.
func sourceDepartments(r desk.Reader, actor desk.Actor, number uint64) ([]string, error) {
	depts, _, err := searchableDepartments(r, actor)
	if err != nil || number == 0 {
		return depts, err
	}

	l, err := r.LibraryOfChat(number)
	if l != nil {
		depts = slices.DeleteFunc(l.Departments, func(id string) bool { return depts != nil && !slices.Contains(depts, id) })
	}
	return depts, desk.IgnoreHidden(err)
}

// propose returns the closest FAQs and any others that match a question, among the shared ones and
// those of the given libraries.
func (f *FAQs) propose(question string, libraries []string) (out []desk.SuggestedAnswer) {
	set := f.current.Load()
	for i, h := range f.Closest(question, FAQOptions{Limit: maxPerSource, Libraries: libraries}).Hits {
		e, known := set.entries[h.Slug] // the FAQs may have been replaced since
		weak := h.Score < confidenceThreshold(faq.Possible, i)
		if known && (!weak || i < faq.Closest) {
			out = append(out, desk.SuggestedAnswer{
				Kind:  desk.SuggestedFAQ,
				Title: e.Question,
				Text:  e.Answer,
				Slug:  e.ID,
				Fit:   h.Score,
				Weak:  weak,
			})
		}
	}

	return out
}

// confidenceThreshold returns the minimum confidence for a source's next suggestion, given how many
// it has made. The threshold rises after the first: one doubtful suggestion can help, several are
// noise.
func confidenceThreshold(first float64, count int) float64 {
	switch {
	case count == 0:
		return first
	case count < maxPerSource:
		return minFurtherConfidence
	}
	return 2 // above any confidence
}

// maxMessagesRead limits how much of a chat or ticket is read for its questions and answers.
const maxMessagesRead = 400

// patronQuestions returns two candidate questions from a chat or ticket: the patron's latest
// messages with content, and their first.
func (a *AnswerSuggester) patronQuestions(ctx context.Context, actor desk.Actor, number uint64) (out []string, err error) {
	var messages []message
	err = a.searcher.store.View(ctx, actor, func(r desk.Reader) (err error) {
		messages, _, err = readMessages(r, number)
		return err
	})

	last := ""
	for _, msg := range slices.Backward(messages) {
		if msg.fromPatron {
			last = msg.text + "\n" + last
		} else if a.faqs.HasSubject(last) {
			break
		}
	}

	first := slices.IndexFunc(messages, func(msg message) bool {
		return msg.fromPatron && a.faqs.HasSubject(msg.text)
	})
	if first >= 0 {
		out = []string{last, messages[first].text}
	}
	return out, err
}

// message is a chat message or ticket entry.
type message struct {
	id         string // document ID
	fromPatron bool
	by         string // account
	sender     string // of an email
	at         desk.Time
	text       string
}

// conversationInfo holds what is needed to anonymize and link to a chat or ticket.
type conversationInfo struct {
	names   []string // names the patron or other senders gave
	ticket  bool
	private bool // erased or not stored, so it must not be quoted
}

// readMessages returns the latest messages of a chat or ticket, without internal notes.
func readMessages(r desk.Reader, number uint64) (out []message, info conversationInfo, err error) {
	chat, err := r.Chat(number)
	if err != nil {
		if desk.IgnoreHidden(err) == nil {
			return readTicketMessages(r, number, err)
		}
		return nil, info, err
	}

	info = conversationInfo{names: []string{chat.Name}, private: chat.NoStore || chat.Erased()}
	messages, err := r.ChatMessages(number, chat.MessageCount-min(chat.MessageCount, maxMessagesRead), 0)
	for _, m := range messages {
		if m.Kind == desk.TextMessage && m.From != desk.FromSystem {
			out = append(out, message{id: messageID(m.Seq), fromPatron: m.From == desk.FromPatron, by: m.By, at: m.At, text: m.Body()})
		}
	}
	return out, info, err
}

// readTicketMessages is readMessages for a ticket. It returns notFound if the ticket is missing or
// hidden.
func readTicketMessages(r desk.Reader, number uint64, notFound error) (out []message, info conversationInfo, err error) {
	t, err := r.Ticket(number)
	if err != nil {
		if desk.IgnoreHidden(err) == nil {
			err = notFound
		}
		return nil, info, err
	}

	info = conversationInfo{names: []string{t.Name}, ticket: true, private: t.Erased()}
	entries, err := r.Entries(t.Number, t.Entries-min(t.Entries, maxMessagesRead), 0)
	for _, e := range entries {
		if isDialogue(e) {
			info.names = append(info.names, e.Name)
			out = append(out, entryMessage(e))
		}
	}

	return out, info, err
}

// isDialogue reports whether e is a message from or to the patron.
func isDialogue(e *desk.TicketEntry) bool {
	return e.Held == desk.NotHeld && !e.Withdrawn() && (e.Kind == desk.EntryPublic || e.Kind == desk.EntryMailIn)
}

func entryMessage(e *desk.TicketEntry) message {
	return message{id: entryID(e.Seq), fromPatron: e.From == desk.FromPatron, by: e.By, sender: e.Name, at: e.At, text: e.Body()}
}

// hasContent reports whether text contains more than greetings, thanks and fillers such as "one
// moment".
func hasContent(langs []*analysis.Language, text string) bool {
	return len(contentStems(langs, text)) > 0
}
