// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"math"
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
	"refdesk/cluster/desk/lazyregexp"
)

// QuoteChoice is what the author of a reply decided about its quote. The zero value leaves it to
// Reader.ProposeQuote.
type QuoteChoice struct {
	Omit  bool
	Entry EntryRef // quote this message, even if it would be withheld
}

// QuoteCaution is a reason why a message is quoted only if staff ask for it.
type QuoteCaution string

// The reasons.
const (
	QuoteDisabled     QuoteCaution = "disabled"     // the department does not quote
	QuoteConfidential QuoteCaution = "confidential" // see Reader.Confidential
	QuoteForged       QuoteCaution = "forged"       // its sender may be forged
	QuoteLookedUp     QuoteCaution = "looked-up"    // staff supplied the address, which may belong to another person with the same name
	QuoteUnseen       QuoteCaution = "unseen"       // a recipient neither wrote nor received it
	QuoteMayRepeat    QuoteCaution = "may-repeat"   // it may repeat redacted text
)

// Quote is a patron's message that a reply can quote.
type Quote struct {
	Entry   EntryRef
	At      Time
	Text    string       // without URLs if the address is unverified
	Readers []string     // the addresses that wrote or received it
	Caution QuoteCaution // "" = it is quoted by default

	FromChat bool // Text has the patron's chat messages, in order
}

// ProposeQuote returns the quote for the next reply to some participants of t, or nil if there is
// nothing to quote. It does not follow merges.
func (r Reader) ProposeQuote(t *Ticket, to []string) *Quote {
	return proposeQuote(r.src, t, &TicketEntry{N: t.Entries + 1, Seq: math.MaxUint64, Recipients: to})
}

// QuoteOf returns what the email for a reply in t quotes, or nil.
func (r Reader) QuoteOf(t *Ticket, reply *TicketEntry) *Quote {
	choice := reply.Quote
	if choice.Omit || reply.Purpose != MailAnswer {
		return nil
	}

	// A choice applies to one ticket, not to the copies for the patrons of merged tickets.
	if choice.Entry.Ticket == t.Number {
		return newQuote(r.src, t, load[TicketEntry](r.src, entryKey(t.Number, choice.Entry.Entry)), reply)
	}
	if q := proposeQuote(r.src, t, reply); q != nil && q.Caution == "" {
		return q
	}
	return nil
}

// proposeQuote picks the latest message before a reply that one of its recipients wrote and the
// first one knows. Failing that, it picks the question. Emailed chat messages answer the chat.
func proposeQuote(src ReadTx, t *Ticket, reply *TicketEntry) *Quote {
	to := reply.Recipients
	earlier := Range{Prefix: string(t.key()), After: string(entryKey(t.Number, reply.N)), Desc: true, Limit: maxPastEntries}
	for _, e := range scan[TicketEntry](src, earlier) {
		if reply.Ref != 0 && e.Ref != reply.Ref {
			continue
		}

		q := newQuote(src, t, e, reply)
		if q == nil {
			continue
		}

		amongRecipients := len(q.Readers) > 0 && containsAddress(to, q.Readers[0]) && containsAddress(q.Readers, to[0])
		if !amongRecipients && e.N > 1 {
			continue
		}

		q.Caution = quoteCaution(src, t, e)
		if q.Caution == "" && slices.ContainsFunc(to, func(a string) bool { return !containsAddress(q.Readers, a) }) {
			q.Caution = QuoteUnseen
		}
		return q
	}
	return nil
}

// newQuote returns nil unless e is a patron's message with text. An entry from the ticket's chat stands
// for all that the patron wrote there before the reply, which may answer any of it.
func newQuote(src ReadTx, t *Ticket, e, reply *TicketEntry) *Quote {
	if e == nil || !e.needsAnswer() || (e.Ref != 0 && e.Ref != t.Chat) {
		return nil
	}

	q := &Quote{Entry: EntryRef{e.Ticket, e.N}, At: e.At, Readers: e.readers(), FromChat: e.Ref != 0}
	if q.FromChat {
		q.Text = chatQuote(src, t, reply)
	} else {
		q.Text = messageBody(src, e)
	}
	if !isQuotable(q.Text) {
		return nil
	}

	if !t.Verified {
		q.Text = withoutLinks(q.Text)
	}

	// Chat questions and imported messages have no address. A question that staff typed has no readers.
	if e.Email == "" && e.By == "" {
		q.Readers = []string{t.Email}
	}
	return q
}

func isQuotable(text string) bool { return text != "" && text != redactedMask && text != erasedMask }

// chatQuote returns what the patron wrote in a ticket's chat before a reply, in order. Beyond MaxBody, it
// omits the oldest messages.
func chatQuote(src ReadTx, t *Ticket, reply *TicketEntry) string {
	texts := slices.DeleteFunc(patronChatTexts(src, t, reply), func(text string) bool { return !isQuotable(text) })

	size := 0
	for i, text := range slices.Backward(texts) {
		size += len(text) + 1
		if size > MaxBody && i < len(texts)-1 {
			return "[…]\n" + strings.Join(texts[i+1:], "\n")
		}
	}
	return strings.Join(texts, "\n")
}

// patronChatTexts returns the patron's texts in a ticket's chat before a reply, without pre-chat answers. If
// the chat is not stored as long as the ticket, it returns only the ticket's copies.
func patronChatTexts(src ReadTx, t *Ticket, reply *TicketEntry) (texts []string) {
	if question := loadOr(src, &TicketEntry{Ticket: t.Number, N: 1}); question.Ref != t.Chat || question.Text != "" {
		for e := range each[TicketEntry](src, Range{Prefix: string(t.key())}) {
			if e.N < reply.N && e.Ref == t.Chat && e.needsAnswer() {
				texts = append(texts, messageBody(src, e))
			}
		}
		return texts
	}

	for m := range each[ChatMessage](src, Range{Prefix: string(chatKey(t.Chat))}) {
		if m.Seq < reply.Seq && m.From == FromPatron && m.Kind == TextMessage {
			texts = append(texts, strings.TrimSpace(m.Body()))
		}
	}
	return texts
}

// quotedLink matches what mail clients turn into links: URLs with a scheme, host names with "www" or
// a path, and bare host names under the most common top-level domains.
var quotedLink = lazyregexp.New(`(?i)\b(?:[a-z][a-z0-9+]*://|mailto:|www\.)[^\s<>"]+` +
	`|@?(?:[\pL\d-]+\.)+(?:[a-z]{2,}(?::\d+)?/[^\s<>"]*|(?:com|net|org|info|biz|io|xyz|top)\b)`)

// withoutLinks replaces URLs with "[link]", so that a quote cannot carry one to a stranger.
func withoutLinks(text string) string {
	return quotedLink().ReplaceAllStringFunc(text, func(match string) string {
		if isEmailDomain := match[0] == '@' && !strings.Contains(match, "/"); isEmailDomain {
			return match
		}
		return "[link]" + match[len(strings.TrimRight(match, ".,;:!?)")):]
	})
}

// messageBody returns a message's text without the pre-chat answers.
func messageBody(src ReadTx, e *TicketEntry) string {
	text := e.Body()
	if messages := messagesOfEntry(src, e); len(messages) > 0 {
		text = bodyOf(messages)
	}
	if e.Truncated {
		text += " […]"
	}
	return strings.TrimSpace(text)
}

// quoteCaution returns the reason not to quote e that holds for all recipients, or "".
func quoteCaution(src ReadTx, t *Ticket, e *TicketEntry) QuoteCaution {
	switch {
	case e.MayRepeat:
		return QuoteMayRepeat
	case loadOr(src, &Department{ID: t.Department}).NoQuote:
		return QuoteDisabled
	case isSensitive(src, load[Chat](src, chatKey(t.Chat))):
		return QuoteConfidential
	case e.Auth.suspect(), slices.Contains(e.Problems, ProblemPatronRepliedToForward):
		return QuoteForged
	case e.Ref != 0 && !patronGaveAddress(src, t):
		return QuoteLookedUp
	}
	return ""
}

// Confidential reports whether a ticket comes from a chat that is not stored, or whose patron may be in
// danger. Its text leaves the desk only if staff select it.
func (r Reader) Confidential(t *Ticket) bool {
	return isSensitive(r.src, load[Chat](r.src, chatKey(t.Chat)))
}

// readers lists the addresses that wrote or received a message. For an incoming one, the author is
// first.
func (e *TicketEntry) readers() []string {
	if e.Mail != OutNone {
		return e.Recipients
	}
	if e.Email == "" {
		return nil
	}

	all := append([]string{e.Email}, e.Cc...)
	for _, other := range e.Others {
		if other.Kind == AddressReplyTo {
			all = append(all, other.Email)
		}
	}
	return all
}

// HasSenderOrRecipient reports whether an address wrote or received the entry's email.
func (e *TicketEntry) HasSenderOrRecipient(addr string) bool {
	return containsAddress(e.readers(), addr)
}

// redactQuotes deletes the stored emails that may quote a patron's chat message, if a redaction changes it.
func (s *state) redactQuotes(t *Ticket, message *ChatMessage, word mask.Phrase) {
	for _, m := range find[ChatMessage](s, Range{Prefix: string(chatKey(t.Chat))}) {
		if m.Number != 1 && m.From != FromPatron {
			continue
		}

		changes := message != nil && message.Number == m.Number
		if message == nil {
			_, changes = s.redactText(m, m.Text, word)
		}
		if changes {
			s.removeSentReplies(t.Number)
			return
		}
	}
}

// removeSentReplies deletes the stored emails of a ticket's replies, except those being delivered.
func (s *state) removeSentReplies(ticket uint64) {
	for _, m := range find[MailOut](s, Range{Index: byChat, Prefix: string(ticketKey(ticket))}) {
		if m.Purpose == MailAnswer && m.isFinal() {
			s.removeMail(m)
			s.keepEnvelope(m, m.To)
		}
	}
}
