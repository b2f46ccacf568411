// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
)

// ProposedPhrasing is a question that staff answered with an FAQ, proposed as an alternative
// phrasing of that FAQ.
type ProposedPhrasing struct {
	Phrasing
	Question string // filtered by CleanPhrasing
	Ticket   bool   // Number refers to a ticket, not a chat
}

// PhrasingFilter selects proposed phrasings.
type PhrasingFilter struct {
	Slug   string    // "" = all FAQs
	Before *Phrasing // start after this phrasing, the last of the previous page
	Limit  int       // 0 = 20
}

// phrasingPageSize is how many phrasings are read at once.
const phrasingPageSize = 50

// ProposedPhrasings lists proposed alternative phrasings, newest first. It requires WriteFAQ, and
// includes only chats and tickets that the actor may read.
func (r Reader) ProposedPhrasings(f PhrasingFilter) (out []ProposedPhrasing) {
	if !r.require(WriteFAQ) {
		return nil
	}
	if f.Limit <= 0 {
		f.Limit = 20
	}

	k := key("").word(string(PhrasingProposed))
	x := Range{Index: byTime, Limit: phrasingPageSize, Desc: true}
	if f.Slug != "" {
		k = k.word(f.Slug)
		x.Index = byState
	}

	x.Prefix = string(k)
	if f.Before != nil {
		x.After = string(k.num(uint64(f.Before.At)).num(f.Before.Number))
	}

	for w := range each[Phrasing](r.src, x) {
		if p := r.questionOf(w); p.Question != "" && r.writesFAQ(w.Slug) {
			out = append(out, p)
		}
		if len(out) == f.Limit {
			break
		}
	}

	return out
}

// LastPhrasing returns the phrasing that the actor added or dismissed last, or NotFound.
func (r Reader) LastPhrasing() (last *Phrasing, err error) {
	for _, state := range []PhrasingState{PhrasingAdded, PhrasingDismissed} {
		found := scan[Phrasing](r.src, Range{
			Index:  byTime,
			Prefix: string(key("").word(string(state))),
			Limit:  phrasingPageSize,
			Desc:   true,
		})

		i := slices.IndexFunc(found, func(w *Phrasing) bool { return w.By == r.who.ID })
		if i >= 0 && (last == nil || found[i].Settled > last.Settled) {
			last = found[i]
		}
	}

	if last == nil || r.who.Kind != StaffKind {
		return nil, refuseField(NotFound, FieldUndo)
	}
	return last, nil
}

// IsPhrasingDismissed reports whether staff have dismissed a search as a phrasing of an FAQ.
func (r Reader) IsPhrasingDismissed(slug, query string) bool {
	w := load[Phrasing](r.src, PhrasingSource{Slug: slug, Query: query}.key())
	return w != nil && w.State == PhrasingDismissed
}

// questionOf reads the text of a question from its chat or ticket. It is empty if the text was
// deleted or the actor may not read it.
func (r Reader) questionOf(w *Phrasing) ProposedPhrasing {
	chat, err := r.Chat(w.Number)
	if err != nil {
		return ProposedPhrasing{Phrasing: *w, Question: r.askedInTicket(w), Ticket: true}
	}
	return ProposedPhrasing{Phrasing: *w, Question: r.askedInChat(w, chat)}
}

// questionLines is how many messages of a chat a question can span.
const questionLines = 5

// askedInChat returns the phrasing for w. Mined questions may come from anonymised chats, which
// most old and imported ones are.
func (r Reader) askedInChat(w *Phrasing, chat *Chat) string {
	messages, err := r.ChatMessages(chat.Number, w.Entry-min(w.Entry, questionLines), questionLines)
	if err != nil || !r.mayQuote(chat) || (chat.Masked && !w.Source().Mined()) {
		return ""
	}
	return r.phrasingOf(chat, messages, w.Entry)
}

// mayQuote reports whether a chat's questions may be suggested for FAQs.
func (r Reader) mayQuote(chat *Chat) bool {
	return !wasUrgent(r.src, chat) && !chat.NoStore && !chat.Erased()
}

// wasUrgent reports whether a chat is or ever was urgent.
func wasUrgent(src ReadTx, chat *Chat) bool {
	return chat.Unrated || load[UrgentChat](src, chat.key()) != nil
}

func (m *ChatMessage) isPatronText() bool { return m.From == FromPatron && m.Kind == TextMessage }

// phrasingOf returns the question in the patron's consecutive messages up to last, without the names
// of the people in the chat.
func (r Reader) phrasingOf(chat *Chat, messages []*ChatMessage, last uint64) string {
	text := ""
	for _, m := range slices.Backward(messages) {
		if m.Number > last || m.Kind == NoteMessage {
			continue
		}
		if !m.isPatronText() || m.Number+questionLines <= last {
			break
		}
		text = m.Body() + "\n" + text
	}

	staff := append([]string{chat.Owner}, chat.Joined...)
	for _, m := range messages {
		staff = append(staff, m.By)
	}

	d := load[Department](r.src, departmentKey(chat.Department))
	first := loadOr(r.src, &ChatMessage{Chat: chat.Number, Number: 1})
	names := slices.Concat([]string{chat.Name}, chat.OtherNames, d.namesIn(chat.Fields), first.Answers.names(r.src, d, first.Text))
	for _, account := range unique(staff) {
		names = append(names, cmp.Or(r.PublicName(account), account)) // imports name people without an account
	}
	return phrasingFrom(text, names)
}

func (r Reader) askedInTicket(w *Phrasing) string {
	e, err := r.Entry(w.Number, w.Entry)
	if err != nil {
		return ""
	}

	t, err := r.Ticket(w.Number)
	if err != nil || t.Masked() {
		return ""
	}

	own := loadOr(r.src, &Ticket{Number: e.Ticket})
	if chat := load[Chat](r.src, chatKey(own.Chat)); chat != nil && !r.mayQuote(chat) {
		return ""
	}

	d := load[Department](r.src, departmentKey(t.Department))
	first := loadOr(r.src, &TicketEntry{Ticket: e.Ticket, N: 1})
	names := slices.Concat([]string{t.Name, e.Name}, t.OtherNames, d.namesIn(t.Fields), first.Answers.names(r.src, d, first.Text))
	return phrasingFrom(e.Body(), names)
}

const (
	maxPhrasingRunes  = 200  // of a suggested phrasing
	maxPhrasingSource = 2000 // bytes of a message that are read for it
)

// phrasingFrom returns the start of a patron's message, without its signature and the given names.
// It cuts the text last, because half of a phone number would not be recognised.
func phrasingFrom(message string, names []string) string {
	message = mask.WithoutSignature(CutBytes(message, maxPhrasingSource), names)
	runes := []rune(CleanPhrasing(message, names...))
	if len(runes) <= maxPhrasingRunes {
		return string(runes)
	}

	head := string(runes[:maxPhrasingRunes+1])
	if space := strings.LastIndexByte(head, ' '); space > len(head)/2 {
		return head[:space]
	}
	return string(runes[:maxPhrasingRunes]) // a script without spaces
}
