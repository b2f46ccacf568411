// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// This file collects what a conversation reveals about its patron, so that a masker can find it in
// the text. Create the masker before changing any of the conversation's records.

// chatMasker returns the masker for a chat, and passes the patron's names on to its tickets.
func (s *state) chatMasker(chat *Chat) *masker {
	m := &masker{level: s.meta.Level}

	m.learnChat(s.tx, chat)
	tickets := scan[Ticket](s.tx, Range{Index: byChat, Prefix: string(key("").num(chat.Number))})
	for _, t := range tickets {
		m.learnTicket(s.tx, t)
	}

	if !chat.NoStore {
		s.passOnNames(tickets, chat.Name, slices.Concat(chat.OtherNames, m.fieldNames))
	}
	return m
}

// ticketMasker returns the masker for a ticket. It exchanges names with merged tickets, since one
// reply can address them all.
func (s *state) ticketMasker(t *Ticket) *masker {
	m := &masker{level: s.meta.Level}
	m.LearnContext(t.Subject)

	// An earlier ticket of the same batch may have passed on names since t was read.
	t.OtherNames = loadOr(s.tx, &Ticket{Number: t.Number}).OtherNames
	m.learnTicket(s.tx, t)
	m.learnHost(s.tx, t)

	merged := mergedWith(s.tx, t)
	for _, other := range merged {
		m.learnNames(other.Name, other.OtherNames)
	}
	if chat := load[Chat](s.tx, chatKey(t.Chat)); chat != nil {
		m.learnChat(s.tx, chat)
	}

	s.passOnNames(merged, t.Name, slices.Concat(t.OtherNames, m.fieldNames))
	s.exchangeNames(m, t)
	return m
}

// exchangeNames shares names between t and the tickets that it was ever merged with or split from.
// Replies and forwards stay behind when a message moves, and still name its author.
func (s *state) exchangeNames(m *masker, t *Ticket) {
	related := relatedTickets(s.tx, hostOf(s.tx, t))[1:]
	if t.Parent == 0 {
		s.passOnNames(related, t.Name, slices.Concat(t.OtherNames, m.fieldNames, m.senderNames))
	}
	for _, other := range related {
		m.learnTicket(s.tx, other)
	}
}

// mergedWith returns the other tickets of t's thread.
func mergedWith(src ReadTx, t *Ticket) (others []*Ticket) {
	root := mergeRoot(src, t.Number)
	if root == nil {
		return nil
	}

	for _, number := range append([]uint64{root.Number}, root.Parts...) {
		if other := load[Ticket](src, ticketKey(number)); other != nil && number != t.Number {
			others = append(others, other)
		}
	}
	return others
}

// maxOtherNames limits Chat.OtherNames and Ticket.OtherNames.
const maxOtherNames = 20

// rememberNames adds to others the names that differ from the current one. When the list is full,
// the oldest are dropped.
func rememberNames(others *[]string, current string, names ...string) {
	for _, name := range names {
		if name != "" && name != current && !slices.Contains(*others, name) {
			*others = append(*others, name)
		}
	}
	*others = (*others)[max(0, len(*others)-maxOtherNames):]
}

// renamePatron sets the name of a chat's patron. The caller stores the chat.
func renamePatron(chat *Chat, name string) {
	rememberNames(&chat.OtherNames, name, chat.Name)
	chat.Name = name
}

// passOnNames gives the names of a conversation that is about to be masked to related tickets that
// will be masked later, whose text may have them too.
func (s *state) passOnNames(related []*Ticket, name string, others []string) {
	for _, r := range related {
		if t := get[Ticket](s, r.key()); t != nil && !t.Masked() && !t.Erased() {
			rememberNames(&t.OtherNames, t.Name, append([]string{name}, others...)...)
			put(s, t)
		}
	}
}

func (m *masker) learnNames(name string, others []string) {
	m.LearnNames(name)
	m.LearnNames(others...)
}

func (m *masker) learnChat(src ReadTx, chat *Chat) {
	m.learnNames(chat.Name, chat.OtherNames)
	d := load[Department](src, departmentKey(chat.Department))
	m.learnFields(d, chat.Fields)
	for l := range each[ChatMessage](src, Range{Prefix: string(chatKey(chat.Number))}) {
		m.learnNumbers(l.Text, l.From)
		m.learnAnswers(src, d, l.Answers, l.Text)
	}
}

func (m *masker) learnTicket(src ReadTx, t *Ticket) {
	m.learnNames(t.Name, t.OtherNames)
	d := load[Department](src, departmentKey(t.Department))
	m.learnFields(d, t.Fields)
	m.learnNumbers(t.Subject, FromPatron)

	for e := range each[TicketEntry](src, Range{Prefix: string(ticketKey(t.Number))}) {
		m.learnNumbers(e.Text, e.From)
		m.learnAnswers(src, d, e.Answers, e.Text)
		if e.From == FromPatron && !e.Auto {
			m.learnSender(e.Name)
		}
		for _, other := range e.Others {
			if other.Kind != AddressForm && other.Kind != AddressGroup {
				m.learnSender(other.Name)
			}
		}
	}
}

func (m *masker) learnSender(name string) {
	m.LearnNames(name)
	m.senderNames = append(m.senderNames, name)
}

// learnFields learns from the values of a department's fields. d may be nil.
func (m *masker) learnFields(d *Department, values []FieldValue) {
	m.learnValues(values, d.namesIn(values))
}

// learnAnswers learns from the fields that are appended to a question.
func (m *masker) learnAnswers(src ReadTx, d *Department, answers PreChatSpan, text string) {
	m.learnValues(answers.parse(src, d, text))
}

func (m *masker) learnValues(values []FieldValue, names []string) {
	for _, f := range values {
		m.learnNumbers(strings.ReplaceAll(f.Name, "_", " ")+": "+f.Value, FromPatron)
	}
	m.LearnNames(names...)
	m.fieldNames = append(m.fieldNames, names...)
}

func (m *masker) learnNumbers(text string, from From) { m.LearnNumbers(text, from == FromPatron) }

// AlwaysMaskedNames reports whether retention has masked names since the desk's first conversation. It
// is false for a desk that had conversations before feature level 8, because that was not recorded.
func (r Reader) AlwaysMaskedNames() bool { return loadMeta(r.src).AlwaysMaskedNames }
