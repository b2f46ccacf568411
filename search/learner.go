// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"errors"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// Learner notices when staff answer with an FAQ, from any client, and proposes the question as another wording of that FAQ. One node of the
// desk has to do so: the leader.
type Learner struct {
	faqs  *FAQs
	store desk.Store
	node  desk.Actor
	log   *slog.Logger

	read     *collection // of which the openings are
	openings []opening
}

// opening is the beginning of an FAQ's answer: letters and digits only, so that it is found with and without Markdown.
type opening struct{ slug, text string }

// The limits of an opening, in bytes. A shorter answer, such as "Yes.", says nothing of where it comes from.
const (
	minOpening = 15
	maxOpening = 80
)

// NewLearner returns a learner for the node with the given id.
func NewLearner(faqs *FAQs, store desk.Store, node string, log *slog.Logger) *Learner {
	return &Learner{faqs: faqs, store: store, node: desk.NodeActor(node), log: log}
}

// learnEvery is the pause between looks at the answers, so that a busy desk is read seldom.
const learnEvery = 2 * time.Second

// Run watches what staff write until ctx ends. What is written while no node leads is not looked at.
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
			l.log.Warn("questions for FAQs are not proposed; it is tried again", "err", err)
		}
		lifetime.Sleep(ctx, retryAfter)
	}
}

// follow reads what staff have written since a cursor.
func (l *Learner) follow(ctx context.Context, from desk.Cursor) error {
	var newest desk.Cursor // at the end of the last pause
	for b, err := range l.store.Follow(ctx, l.node, desk.TopicAll(), from) {
		if err == nil {
			err = l.take(ctx, b.Events)
		}
		if err == nil && b.Cursor.Seq >= newest.Seq && lifetime.Sleep(ctx, learnEvery) {
			newest, err = desk.Get(ctx, l.store, l.node, desk.Reader.Cursor)
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}

// take proposes the questions before the answers among some events.
func (l *Learner) take(ctx context.Context, events []desk.Event) error {
	events = slices.DeleteFunc(slices.Clone(events), func(e desk.Event) bool {
		line := e.Kind == desk.LinePosted && e.Value == string(desk.TextLine)
		return e.Staff == "" || !line && (e.Kind != desk.EntryAdded || e.Value != string(desk.EntryPublic))
	})
	if len(events) == 0 {
		return nil
	}
	var found []*desk.ProposeWording
	err := l.store.View(ctx, l.node, func(r desk.Reader) error {
		for _, e := range events {
			look := l.inTicket
			if e.Kind == desk.LinePosted {
				look = l.inChat
			}
			x, err := look(r, e)
			if desk.IgnoreHidden(err) != nil {
				return err
			}
			if x != nil && x.Entry != 0 {
				found = append(found, x)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	for _, x := range found {
		if _, err := l.store.Do(ctx, desk.Request{Actor: l.node, Command: x}); err != nil {
			l.log.DebugContext(ctx, "question not proposed", "err", err) // it is gone, or a node is too old: nothing is lost
		}
	}
	return nil
}

// linesBack limits how far before an answer its question may be.
const linesBack = 20

func (l *Learner) inChat(r desk.Reader, e desk.Event) (*desk.ProposeWording, error) {
	answer, err := r.Line(e.Chat, e.Line)
	if err != nil {
		return nil, err
	}
	slug := l.answeredWith(answer.Text)
	if slug == "" {
		return nil, nil
	}
	x := &desk.ProposeWording{Slug: slug, Number: e.Chat}
	lines, err := r.Lines(e.Chat, e.Line-min(e.Line, linesBack), linesBack)
	for _, q := range lines {
		if q.From == desk.FromPatron && q.Kind == desk.TextLine && q.Line < e.Line {
			x.Entry = q.Line
		}
	}
	return x, err
}

func (l *Learner) inTicket(r desk.Reader, e desk.Event) (*desk.ProposeWording, error) {
	answer, err := r.Entry(e.Ticket, e.Entry)
	if err != nil || answer.From != desk.FromStaff {
		return nil, err
	}
	slug := l.answeredWith(answer.Text)
	if slug == "" {
		return nil, nil
	}
	x := &desk.ProposeWording{Slug: slug, Number: e.Ticket}
	entries, err := r.Entries(e.Ticket, e.Entry-min(e.Entry, linesBack), linesBack)
	for _, q := range entries {
		if q.From == desk.FromPatron && q.Held == desk.NotHeld && !q.Auto && q.Text != "" && q.N < e.Entry {
			x.Entry = q.N
		}
	}
	return x, err
}

// page matches the URL of an FAQ's page.
var page = regexp.MustCompile(`/faq/([a-z0-9._-]*[a-z0-9_-])`)

// answeredWith returns the FAQ whose answer or URL is in a text, or "" if there is none.
func (l *Learner) answeredWith(text string) (slug string) {
	if now := l.faqs.now.Load(); now != l.read {
		l.read, l.openings = now, nil
		for _, e := range now.entries {
			if t := squeeze(e.Answer); len(t) >= minOpening {
				l.openings = append(l.openings, opening{e.ID, t[:min(len(t), maxOpening)]})
			}
		}
	}
	if m := page.FindStringSubmatch(text); m != nil && l.read.entries[m[1]].ID != "" {
		return m[1]
	}
	text = squeeze(text)
	longest := 0
	for _, o := range l.openings {
		if len(o.text) > longest && strings.Contains(text, o.text) {
			slug, longest = o.slug, len(o.text)
		}
	}
	return slug
}

// squeeze returns the letters and digits of a text, in lower case.
func squeeze(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, text)
}
