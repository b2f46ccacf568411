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

// Answers suggests answers to a question: the published FAQs that fit, what colleagues answered to similar questions, and canned replies.
type Answers struct {
	finder  *Finder
	faqs    *FAQs
	replies replies
}

// NewAnswers returns the suggestions for a desk.
func NewAnswers(finder *Finder, faqs *FAQs) *Answers {
	return &Answers{finder: finder, faqs: faqs, replies: replies{indexes: map[string]*replyIndex{}}}
}

const (
	maxProposals = 8
	// maxPerOrigin limits the proposals of one origin, so that no other is crowded out.
	maxPerOrigin = 5
	// maxQuestionsRead limits how many earlier questions are read for their answers.
	maxQuestionsRead = 24
)

// The least fit of an earlier question, and of any proposal that stands behind another of its origin.
const minSimilarFit, minFurtherFit = 0.4, 0.45

// Propose finds answers that fit a question, the best first. Without one it takes what was asked last in a chat or ticket. It shows nothing
// that the actor may not read.
func (a *Answers) Propose(ctx context.Context, actor desk.Actor, number uint64, question string) ([]desk.Proposal, error) {
	questions := []string{question}
	if strings.TrimSpace(question) == "" {
		var err error
		if questions, err = a.asked(ctx, actor, number); err != nil {
			return nil, err
		}
	}
	for _, q := range questions {
		found, err := a.find(ctx, actor, number, q)
		if err != nil || len(found) > 0 {
			return found, err
		}
	}
	return nil, nil
}

func (a *Answers) find(ctx context.Context, actor desk.Actor, number uint64, question string) ([]desk.Proposal, error) {
	depts, err := desk.Read(ctx, a.finder.store, actor, func(r desk.Reader) ([]string, error) { return fitting(r, actor, number) })
	if err != nil {
		return nil, err
	}
	var questions []alike
	if depts == nil || len(depts) > 0 {
		if questions, err = a.finder.index.alike(ctx, question, depts); err != nil {
			return nil, fmt.Errorf("look for questions that are alike: %w", err)
		}
	}
	var out []desk.Proposal
	err = a.finder.store.View(ctx, actor, func(r desk.Reader) error {
		out = a.faqs.propose(question, r.FAQLibraries(number))
		canned, err := a.replies.propose(r, actor.ID, number, a.faqs, question)
		if err != nil {
			return err
		}
		out = append(out, canned...)
		w := &writer{r: r, langs: a.faqs.languages, public: a.faqs.now.Load().public}
		answers, err := w.answers(questions, number, out)
		out = append(out, answers...)
		return err
	})
	slices.SortStableFunc(out, func(a, b desk.Proposal) int { return cmp.Compare(b.Fit, a.Fit) })
	return out[:min(len(out), maxProposals)], err
}

// fitting returns the departments whose earlier answers fit a chat or ticket. What one library told its patrons may be wrong for those of
// another one.
func fitting(r desk.Reader, actor desk.Actor, number uint64) ([]string, error) {
	depts, _, err := searchable(r, actor)
	if err != nil || number == 0 {
		return depts, err
	}
	l, err := r.LibraryOfChat(number)
	if l != nil {
		depts = slices.DeleteFunc(l.Departments, func(id string) bool { return depts != nil && !slices.Contains(depts, id) })
	}
	return depts, desk.IgnoreHidden(err)
}

// propose lists the FAQs that fit a question: the shared ones, and those of some libraries.
func (f *FAQs) propose(question string, libraries []string) (out []desk.Proposal) {
	l := f.now.Load()
	for _, m := range f.search(l.index, question, faq.Options{Libraries: libraries}).Matches {
		if m.Confidence >= minFit(faq.Possible, len(out)) {
			e := l.entries[m.ID]
			out = append(out, desk.Proposal{Kind: desk.ProposedFAQ, Title: e.Question, Text: e.Answer, Slug: e.ID, Fit: m.Confidence})
		}
	}
	return out
}

// minFit returns the least fit of the next proposal of an origin: one that is unsure helps, several don't.
func minFit(least float64, have int) float64 {
	switch {
	case have == 0:
		return least
	case have < maxPerOrigin:
		return minFurtherFit
	}
	return 2 // no more
}

// maxLinesRead limits how much of a chat or ticket is read for its questions and answers.
const maxLinesRead = 400

// asked returns what the patron of a chat or ticket is asking: what they wrote since staff last did, and their first question.
func (a *Answers) asked(ctx context.Context, actor desk.Actor, number uint64) (out []string, err error) {
	var talk []said
	err = a.finder.store.View(ctx, actor, func(r desk.Reader) (err error) {
		talk, _, err = readTalk(r, number)
		return err
	})
	last := ""
	for _, s := range slices.Backward(talk) {
		if s.patron {
			last = s.text + "\n" + last
		} else if tells(a.faqs.languages, last) {
			break
		}
	}
	first := slices.IndexFunc(talk, func(s said) bool { return s.patron && tells(a.faqs.languages, s.text) })
	if first >= 0 {
		out = []string{last, talk[first].text}
	}
	return out, err
}

// said is a message in a chat or ticket.
type said struct {
	id     string // of its document
	patron bool
	by     string // account
	at     desk.Time
	text   string
}

// party is the patron of a chat or ticket.
type party struct {
	names  []string // as given
	ticket bool
	secret bool // nothing of it may be shown elsewhere
}

// readTalk reads the messages of a chat or ticket. Notes of staff are no part of it.
func readTalk(r desk.Reader, number uint64) (out []said, who party, err error) {
	chat, err := r.Chat(number)
	if err != nil {
		if desk.IgnoreHidden(err) == nil {
			return readLetters(r, number, err)
		}
		return nil, who, err
	}
	who = party{names: []string{chat.Name}, secret: chat.NoStore || chat.Erased()}
	lines, err := r.Lines(number, chat.Lines-min(chat.Lines, maxLinesRead), 0)
	for _, l := range lines {
		if l.Kind == desk.TextLine && l.From != desk.FromSystem {
			out = append(out, said{lineID(l.Seq), l.From == desk.FromPatron, l.By, l.At, l.Text})
		}
	}
	return out, who, err
}

// readLetters reads the messages of a ticket. Where there is none, the number names nothing, and the error says so.
func readLetters(r desk.Reader, number uint64, missing error) (out []said, who party, err error) {
	t, err := r.Ticket(number)
	if err != nil {
		if desk.IgnoreHidden(err) == nil {
			err = missing
		}
		return nil, who, err
	}
	who = party{names: []string{t.Name}, ticket: true, secret: t.Erased()}
	entries, err := r.Entries(t.Number, t.Entries-min(t.Entries, maxLinesRead), 0)
	for _, e := range entries {
		if e.Held == desk.NotHeld && (e.Kind == desk.EntryPublic || e.Kind == desk.EntryMailIn) {
			who.names = append(who.names, e.Name)
			out = append(out, said{entryID(e.Seq), e.From == desk.FromPatron, e.By, e.At, e.Text})
		}
	}
	return out, who, err
}

// tells reports whether a text has a word that says more than greetings, thanks and "one moment".
func tells(langs []*analysis.Language, text string) bool { return len(tellingWords(langs, text)) > 0 }
