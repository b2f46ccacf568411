// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk/internal/mask"
)

// Limits of a RedactionPreview.
const (
	maxPreviewMatches = 25 // of whole words, and again of matches inside words
	previewContext    = 40 // bytes on each side of a match
)

// RedactionPreview says what redacting a word from a chat or ticket would remove.
type RedactionPreview struct {
	Word    string
	Whole   int // matches that are whole words
	InWords int // matches inside longer words

	// Matches has the first matches of both kinds, in texts that the reader may see.
	Matches []RedactionMatch

	OtherTickets []uint64 // merged, unmerged or split tickets with matches; they may be other patrons'
	OtherWhole   int      // the part of Whole that is in OtherTickets
	OtherInWords int      // likewise of InWords

	DeletedFiles int // chat files whose whole name matches
	RenamedFiles int // other files whose name matches; their content stays

	SoleOriginals []IrreplaceableOriginal // those that would be deleted
}

// IrreplaceableOriginal is an original email that may have text or files which are stored nowhere else.
type IrreplaceableOriginal struct {
	Ticket, Entry uint64
	At            Time
}

// Total returns the number of matches.
func (p *RedactionPreview) Total() int { return p.Whole + p.InWords }

// RedactionMatch is an occurrence of a word, with its context.
type RedactionMatch struct {
	Before, Text, After string
	InWord              bool
	InDetails           bool // in a subject, name or field, and not in a message
	InDraft             bool
	OtherTicket         uint64 // one of RedactionPreview.OtherTickets, or 0
}

// PreviewRedaction dry-runs RedactChatMessage or RedactTicket for a word in the chat or ticket with a number.
// The error is the command's.
func (r Reader) PreviewRedaction(number uint64, word string) (*RedactionPreview, error) {
	var c Command = &RedactTicket{Ticket: number, Word: word}
	if load[Chat](r.src, chatKey(number)) != nil {
		c = &RedactChatMessage{Chat: number, Word: word}
	}

	s := r.dryRun(c, LastStamp(r.src))
	s.preview = &previewBuilder{reader: r, seen: map[previewedText]bool{}}
	if _, inTicket := c.(*RedactTicket); inTicket {
		s.preview.ticket = s.preview.ticketOf(&Ticket{Number: number})
	}
	if _, err := s.run(); err != nil {
		return nil, err
	}

	p := s.preview.result
	p.Word = word
	return &p, nil
}

// SoleOriginalsDeletedBy dry-runs a redaction. The result is empty if it would be refused.
func (r Reader) SoleOriginalsDeletedBy(redaction Command) []IrreplaceableOriginal {
	s := r.dryRun(redaction, LastStamp(r.src))
	s.preview = &previewBuilder{reader: r, seen: map[previewedText]bool{}}
	if _, err := s.run(); err != nil {
		return nil
	}
	return s.preview.result.SoleOriginals
}

// previewBuilder collects the matches of a dry run.
type previewBuilder struct {
	reader Reader
	ticket uint64 // 0 for a chat
	result RedactionPreview
	seen   map[previewedText]bool // a dry run's scans miss its writes, so it may redact a text twice
}

type previewedText struct {
	table Table
	key   key
	text  string
}

// add records the matches in a text of a record. It does nothing if b is nil.
func (b *previewBuilder) add(in record, text string, matches []mask.Match) {
	if b == nil || len(matches) == 0 {
		return
	}

	id := previewedText{in.table(), in.key(), text}
	if b.seen[id] {
		return
	}
	b.seen[id] = true
	b.countFile(in, text, matches)
	if b.repeatsSubject(in, text) {
		return
	}

	place := b.locate(in, text)
	if n := place.OtherTicket; n != 0 && !slices.Contains(b.result.OtherTickets, n) {
		b.result.OtherTickets = append(b.result.OtherTickets, n)
	}

	visible := b.reader.maySeeText(in, text)
	for _, m := range matches {
		count := &b.result.Whole
		elsewhere := &b.result.OtherWhole
		if m.InWord {
			count = &b.result.InWords
			elsewhere = &b.result.OtherInWords
		}
		if place.OtherTicket != 0 {
			*elsewhere++
		}

		*count++
		if visible && *count <= maxPreviewMatches {
			b.result.Matches = append(b.result.Matches, place.withContext(text, m))
		}
	}
}

// repeatsSubject reports whether text is an email's subject that was already counted as its ticket's.
func (b *previewBuilder) repeatsSubject(in record, text string) bool {
	e, ok := in.(*TicketEntry)
	if !ok || text != e.Subject || text == e.Text || text == e.Trimmed {
		return false
	}

	t := &Ticket{Number: e.Ticket}
	return b.seen[previewedText{t.table(), t.key(), text}]
}

// addOriginal records that an entry loses its original email. It does nothing if b is nil.
func (b *previewBuilder) addOriginal(e *TicketEntry) {
	if b == nil || !e.hasSoleOriginal() {
		return
	}
	if o := (IrreplaceableOriginal{e.Ticket, e.N, e.At}); !slices.Contains(b.result.SoleOriginals, o) {
		b.result.SoleOriginals = append(b.result.SoleOriginals, o)
	}
}

// locate returns a match that says only where a text is.
func (b *previewBuilder) locate(in record, text string) (m RedactionMatch) {
	switch x := in.(type) {
	case *ChatMessage:
	case *Draft, *HeldText:
		m.InDraft = true
	case *TicketEntry:
		m.InDetails = text != x.Text && text != x.Trimmed
	default:
		m.InDetails = true
	}

	if n := b.ticketOf(in); b.ticket != 0 && n != b.ticket {
		m.OtherTicket = n
	}
	return m
}

// ticketOf returns the ticket that a record belongs to, or 0. A forward counts as its parent.
func (b *previewBuilder) ticketOf(in record) (number uint64) {
	src := b.reader.src
	switch x := in.(type) {
	case *Ticket:
		number = x.Number
	case *TicketEntry:
		number = x.Ticket
	case *Draft:
		number = x.Ticket
	case *Chat:
		number = cmp.Or(ticketOf(src, x.Number), &Ticket{}).Number
	case *ChatMessage:
		number = cmp.Or(ticketOf(src, x.Chat), &Ticket{}).Number
	}
	return parentOrSelf(src, number)
}

// countFile counts the file that has text as its name, if there is one.
func (b *previewBuilder) countFile(in record, text string, matches []mask.Match) {
	switch x := in.(type) {
	case *File:
		b.result.RenamedFiles++
	case *TicketEntry:
		for _, f := range x.Files {
			if f.Name == text {
				b.result.RenamedFiles++
			}
		}
	case *ChatMessage:
		switch {
		case b.reader.chatMessageFile(x) == nil:
		case mask.RedactMatches(text, matches) == redactedMask:
			b.result.DeletedFiles++
		default:
			b.result.RenamedFiles++
		}
	}
}

// maySeeText reports whether the reader may see a text. A redaction reaches further, for example into
// colleagues' drafts.
func (r Reader) maySeeText(in record, text string) bool {
	readsTicket := func(number uint64) bool {
		_, err := r.UnmergedTicket(number)
		return err == nil
	}
	readsChat := func(number uint64) bool {
		_, readsMessages, _ := r.chat(number)
		return readsMessages
	}

	switch x := in.(type) {
	case *ChatMessage:
		if readsChat(x.Chat) {
			return true
		}
		t := ticketOf(r.src, x.Chat)
		return t != nil && readsTicket(t.Number) && !loadOr(r.src, &Chat{Number: x.Chat}).NoStore
	case *Chat:
		return readsChat(x.Number) && (text != x.Comment || r.CanSeeRating(x))
	case *Ticket:
		return readsTicket(x.Number)
	case *TicketEntry:
		return readsTicket(x.Ticket) && x.Mail != OutUndone
	case *Draft:
		return x.Account == r.who.ID
	case *HeldText:
		return x.Account == r.who.ID
	case *File:
		return !x.unsent() || x.Owner == r.who.ID
	}
	return false
}

func (x RedactionMatch) withContext(text string, m mask.Match) RedactionMatch {
	before := text[:m.From]
	if start := len(before) - previewContext; start > 0 {
		for start < len(before) && !utf8.RuneStart(before[start]) {
			start++
		}
		before = "…" + before[start:]
	}

	after := text[m.To:]
	if len(after) > previewContext {
		after = CutBytes(after, previewContext) + "…"
	}

	oneLine := strings.NewReplacer("\n", " ").Replace
	x.Before = oneLine(before)
	x.Text = oneLine(text[m.From:m.To])
	x.After = oneLine(after)
	x.InWord = m.InWord
	return x
}
