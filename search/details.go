// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
)

// detail is a text that the page of a chat or ticket shows besides its messages. The label explains
// a match, and is not searched.
type detail struct{ label, text string }

// detailList collects distinct details, up to maxCombinedText.
type detailList struct {
	all  []detail
	seen map[string]bool
	size int
}

// newDetailList returns a list that skips the given texts, which are indexed elsewhere.
func newDetailList(indexed ...string) *detailList {
	l := &detailList{seen: map[string]bool{"": true}}
	for _, text := range indexed {
		l.seen[text] = true
	}
	return l
}

func (l *detailList) add(label string, texts ...string) {
	for _, text := range texts {
		text = strings.TrimSpace(text)
		if !l.seen[text] && l.size+len(text) <= maxCombinedText {
			l.seen[text] = true
			l.size += len(text)
			l.all = append(l.all, detail{label, text})
		}
	}
}

// addFields adds the values of custom fields, with options under their current names.
func (l *detailList) addFields(r desk.Reader, department string, values []desk.FieldValue) {
	if len(values) == 0 {
		return
	}

	d, _ := r.Department(department) // nil if it no longer exists
	for _, v := range values {
		label := v.Name
		if f := d.CustomField(v.Name); f != nil {
			label = f.Title()
		}

		text, _ := d.Choice(v)
		l.add(label, text)
	}
}

func chatDetails(r desk.Reader, chat *desk.Chat) []detail {
	l := newDetailList()
	l.addFields(r, chat.Department, chat.Fields)
	l.add("Tag", chat.Tags...)
	l.add("Started on", chat.PageTitle, chat.PageURL)
	return l.all
}

// details returns the details of a thread, with the short ones first.
func (t *thread) details(r desk.Reader) ([]detail, error) {
	l := newDetailList(t.root.Subject, t.root.Name, t.root.Address())
	l.addFields(r, t.root.Department, t.root.Fields)
	l.add("Tag", t.root.Tags...)

	for _, part := range t.parts {
		l.add(fmt.Sprintf("Merged ticket #%d", part.Number), part.Subject, part.Name, part.Address())
		l.add("Cc", slices.Concat(part.Cc, part.Listed)...)
		for _, other := range part.Others { // they stay if their email is split off
			l.add("Contact", other.Email)
		}
	}
	for _, forward := range t.forwards {
		l.add("Forwarded to", slices.Concat([]string{forward.Name}, forward.Recipients(), forward.Listed)...)
		if forward.Subject != desk.ForwardSubject(t.root) {
			l.add("Forward", forward.Subject)
		}
	}
	for _, e := range t.entries {
		l.addHeaders(e)
		l.seen[e.Text] = true // the question is a message of the chat too
	}

	// The ticket's readers see these copies even if they may not read the originals.
	for _, part := range t.parts {
		messages, err := r.TicketChatMessages(part.Number, 0)
		if err != nil {
			return nil, err
		}
		for _, message := range messages {
			l.add(fmt.Sprintf("Chat #%d", part.Chat), message.Message.Text)
		}
	}
	for _, forward := range t.forwards {
		if copied, err := r.Entry(forward.Number, 1); err == nil { // it may have expired
			l.add("Included in a forward", copied.Text)
			for _, f := range copied.Copied {
				l.add("Included in a forward", f.Name)
			}
		}
	}
	return l.all, nil
}

// addHeaders adds the people and the subject of a message.
func (l *detailList) addHeaders(e *desk.TicketEntry) {
	l.add("From", e.Name, e.Email)
	l.add("To", e.Recipients...)
	for _, other := range e.Others {
		l.add("Contact", other.Name, other.Email)
	}
	if e.NewSubject {
		l.add("Subject", e.Subject)
	}
}

func detailTexts(details []detail) (texts []string) {
	for _, d := range details {
		texts = append(texts, d.text)
	}
	return texts
}

// matchingDetails returns excerpts of the first details that contain a query term.
func matchingDetails(a analyzer, queryTerms map[string]bool, details []detail) (out []desk.MatchingMessage) {
	for _, d := range details {
		if len(queryTerms) == 0 || len(out) == messagesPerChat {
			break
		}
		if text := excerpt(a, queryTerms, d.text, excerptSize); len(text.Highlights) > 0 {
			out = append(out, desk.MatchingMessage{Name: d.label, Text: text})
		}
	}
	return out
}

// ignoreDetails makes the details field look empty, so that no term is looked up in it.
func (sn *snapshot) ignoreDetails() {
	for script := range analysis.Scripts {
		sn.stats[fieldOf(detailsField, script)] = fieldStat{}
	}
}
