// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"time"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/lifetime"
)

// Learner detects when staff answer with an FAQ, from any client, and proposes the patron's
// question as an alternative phrasing of that FAQ. It runs on the leader only.
type Learner struct {
	faqs  *FAQs
	store desk.Store
	node  desk.Actor
	log   *slog.Logger

	cached   *faqSet // the FAQs from which prefixes was computed
	prefixes []answerPrefix
}

// answerPrefix is the start of an FAQ's answer, reduced to letters and digits so that it matches
// with or without Markdown.
type answerPrefix struct{ slug, text string }

// Length limits of an answerPrefix, in bytes. A shorter answer, such as "Yes.", does not identify
// an FAQ.
const (
	minAnswerPrefix = 15
	maxAnswerPrefix = 80
)

// NewLearner returns a learner for the node with the given id.
func NewLearner(faqs *FAQs, store desk.Store, node string, log *slog.Logger) *Learner {
	return &Learner{faqs: faqs, store: store, node: desk.NodeActor(node), log: log}
}

// learnInterval is the pause between batches of events, which limits reads on a busy desk.
const learnInterval = 2 * time.Second

var learnerJob = lifetime.Job{
	Name:   "FAQ suggestions",
	Impact: "No alternative phrasings are being suggested for FAQs.",
}

// Run watches staff replies until ctx is done. Replies sent while no Learner is running are never
// examined.
func (l *Learner) Run(ctx context.Context) {
	for ctx.Err() == nil {
		from, err := desk.Get(ctx, l.store, l.node, desk.Reader.Cursor)
		if err == nil {
			err = l.follow(ctx, from)
		}
		if ctx.Err() != nil || errors.Is(err, &desk.Error{Code: desk.Stopping}) {
			break
		}
		if !errors.Is(err, &desk.Error{Code: desk.TooOld}) {
			learnerJob.Report(ctx, l.log, err)
		}

		lifetime.Sleep(ctx, retryDelay)
	}
}

// follow processes the events after from.
func (l *Learner) follow(ctx context.Context, from desk.Cursor) error {
	var newest desk.Cursor // the store's cursor at the end of the last pause
	for b, err := range l.store.Subscribe(ctx, l.node, desk.TopicAll(), from) {
		if err == nil {
			err = l.processEvents(ctx, b.Events)
		}
		if err == nil {
			learnerJob.Report(ctx, l.log, nil)
		}
		if err == nil && b.Cursor.Seq >= newest.Seq && lifetime.Sleep(ctx, learnInterval) {
			newest, err = desk.Get(ctx, l.store, l.node, desk.Reader.Cursor)
		}
		if err != nil {
			return err
		}
	}

	return ctx.Err()
}

// processEvents proposes a phrasing for each staff reply in events that used an FAQ.
func (l *Learner) processEvents(ctx context.Context, events []desk.Event) error {
	events = slices.DeleteFunc(slices.Clone(events), func(e desk.Event) bool {
		chatMessage := e.Kind == desk.ChatMessagePosted && e.Value == string(desk.TextMessage)
		ticketReply := e.Kind == desk.EntryAdded && e.Value == string(desk.EntryPublic)
		return e.Staff == "" || (!chatMessage && !ticketReply)
	})
	if len(events) == 0 {
		return nil
	}

	var found []*desk.ProposePhrasing
	err := l.store.View(ctx, l.node, func(r desk.Reader) error {
		for _, e := range events {
			proposalFor := l.ticketSuggestion
			if e.Kind == desk.ChatMessagePosted {
				proposalFor = l.chatSuggestion
			}

			proposal, err := proposalFor(r, e)
			if desk.IgnoreHidden(err) != nil {
				return err
			}
			if proposal != nil && proposal.Entry != 0 {
				found = append(found, proposal)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}

	for _, proposal := range found {
		if _, err := l.store.Do(ctx, desk.Request{Actor: l.node, Command: proposal}); err != nil {
			// Harmless: the record may have been deleted.
			l.log.DebugContext(ctx, "failed to suggest FAQ phrasing", "err", err)
		}
	}
	return nil
}

// maxLookback is how many messages before an answer are searched for its question.
const maxLookback = 20

func (l *Learner) chatSuggestion(r desk.Reader, e desk.Event) (*desk.ProposePhrasing, error) {
	answer, err := r.ChatMessage(e.Chat, e.MessageNumber)
	if err != nil {
		return nil, err
	}

	slug := l.matchFAQ(answer.Text)
	if slug == "" {
		return nil, nil
	}

	proposal := &desk.ProposePhrasing{Slug: slug, Number: e.Chat}
	messages, err := r.ChatMessages(e.Chat, e.MessageNumber-min(e.MessageNumber, maxLookback), maxLookback)
	for _, q := range messages {
		if q.From == desk.FromPatron && q.Kind == desk.TextMessage && q.Number < e.MessageNumber {
			proposal.Entry = q.Number
		}
	}
	return proposal, err
}

func (l *Learner) ticketSuggestion(r desk.Reader, e desk.Event) (*desk.ProposePhrasing, error) {
	answer, err := r.Entry(e.Ticket, e.Entry)
	if err != nil || answer.From != desk.FromStaff {
		return nil, err
	}

	if t, err := r.Ticket(e.Ticket); err != nil || t.Parent != 0 { // a forward has no patron's question
		return nil, err
	}

	slug := l.matchFAQ(answer.Text)
	if slug == "" {
		return nil, nil
	}

	proposal := &desk.ProposePhrasing{Slug: slug, Number: e.Ticket}
	entries, err := r.Entries(e.Ticket, e.Entry-min(e.Entry, maxLookback), maxLookback)
	for _, q := range entries {
		if q.From == desk.FromPatron && q.Held == desk.NotHeld && !q.Auto && q.Text != "" && q.N < e.Entry {
			proposal.Entry = q.N
		}
	}
	return proposal, err
}

// faqURLPattern matches the URL of an FAQ's page.
var faqURLPattern = lazyregexp.New(`/faq/([a-z0-9._-]*[a-z0-9_-])`)

// matchFAQ returns the slug of the FAQ whose answer or URL occurs in text, or "".
func (l *Learner) matchFAQ(text string) (slug string) {
	if current := l.faqs.current.Load(); current != l.cached {
		l.cached = current
		l.prefixes = nil
		for _, e := range current.entries {
			if t := alphanumeric(e.Answer); len(t) >= minAnswerPrefix {
				l.prefixes = append(l.prefixes, answerPrefix{e.ID, t[:min(len(t), maxAnswerPrefix)]})
			}
		}
	}

	if m := faqURLPattern().FindStringSubmatch(text); m != nil && l.cached.entries[m[1]] != nil {
		return m[1]
	}

	text = alphanumeric(text)
	longest := 0
	for _, o := range l.prefixes {
		if len(o.text) > longest && strings.Contains(text, o.text) {
			slug, longest = o.slug, len(o.text)
		}
	}
	return slug
}

// alphanumeric returns the letters and digits of a text, in lower case.
func alphanumeric(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}
