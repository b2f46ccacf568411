// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// Fixed text in staff notifications. StaffReply recognises and removes it.
const (
	StaffMailHeader          = "Reply above this line, and your answer goes to the patron."
	StaffMailRecipientsLabel = "Recipients of your answer:"
	StaffMailFooter          = "Your signature is added. For a note that only staff see, begin with “note:”."

	// These replace StaffMailHeader and StaffMailFooter if a reply would not be sent to the patron.
	StaffNoReplyHeader = "To answer, open the ticket. Please don’t answer by replying to this email."
	StaffNoReplyFooter = "To add a note that only staff see, reply and begin with “note:”."
)

// The last sentences of the notices that no reply can answer; see RepliesToNoReplyNotice.
const (
	StaffBouncedAdvice = "Please check the address in the ticket, and resend it from there."
	StaffHeldAdvice    = "Please read it in the ticket, and accept or reject it there."
)

var (
	staffHeads     = []string{StaffMailHeader, StaffNoReplyHeader}
	staffSentences = []string{StaffMailHeader, StaffMailRecipientsLabel, StaffMailFooter, StaffNoReplyHeader, StaffNoReplyFooter}
)

// internalNote is how the staff pages label a note.
const internalNote = `(?i:internal\p{Zs}+note)`

const noteLabel = `(?:note|` + internalNote + `)`

// notePrefix makes a reply an internal note. Staff who are used to the bot write its command. Gmail
// puts asterisks around bold words.
const notePrefix = `(?i:` + noteLabel + `\p{Zs}?:|\*` + noteLabel + `(?:\p{Zs}?:\*|\*\p{Zs}?:)|!note\b:?)\s*`

// These labels make a note only at the start of a reply, because disclaimers use them too. A hyphen or en
// dash needs a space beside it, or it may join two words.
const (
	startLabel     = `(?:` + noteLabel + `|internal|(?:staff|private)\p{Zs}+note)`
	labelSeparator = `(?:\p{Zs}*(?::|—)|\p{Zs}+[-–]+|[-–]+\*?(?:\s|\p{Zs}|$))`
	bracketedLabel = `[\[(]\p{Zs}*\*?` + startLabel + `:?\*?\p{Zs}*[\])]`
	labelHeading   = `\*?` + startLabel + `\*{0,2}\.?\p{Zs}*\r?\n` // the label is a heading
	startPrefix    = `(?i:\*?(?:` + bracketedLabel + `\*?` + labelSeparator + `?|` + startLabel + `\*?` + labelSeparator + `|` + labelHeading + `))`
)

var (
	noteAtStart    = lazyregexp.New(`^(?:` + notePrefix + `|` + startPrefix + `(?:\*\B)?\s*)`)
	noteInBrackets = lazyregexp.New(`^(?i:\*?[\[(]\p{Zs}*` + startLabel + labelSeparator + `)`) // the brackets enclose its text too

	noteWord    = lazyregexp.New(`^` + notePrefix)
	noteAtQuote = lazyregexp.New(`(?m)^>(?:[> ]*|.*\n\s*)` + notePrefix) // within it, or directly below
)

// cutNoteLabel reports whether the start of a reply makes it a note, and returns the text without its label.
func (o TrimOptions) cutNoteLabel(text string) (_ string, isNote bool) {
	if !o.answer { // a patron's reply, in which a match only casts doubt on the trimming
		prefix := noteWord().FindString(text)
		return text[len(prefix):], prefix != ""
	}

	prefix := noteAtStart().FindString(text)
	return text[len(prefix):], prefix != "" || noteInBrackets().MatchString(text)
}

// StaffReply is a staff member's reply to a ticket notification.
type StaffReply struct {
	Text  string
	Note  bool // an internal note
	Mixed bool // it cannot be separated from the notification, so it must not be sent to the patron
}

// StaffReply extracts the reply and removes the quoted notification. A reply between its lines is Mixed.
func (m *Message) StaffReply(ticket uint64, own OwnIdentity) StaffReply {
	_, reply := m.StaffContent(Thread{}, ticket, own)
	return reply
}

// StaffContent returns the StaffReply, and the content that has it as its text.
func (m *Message) StaffContent(t Thread, ticket uint64, own OwnIdentity) (Content, StaffReply) {
	return m.withoutNotification(t, ticket, own, TrimOptions{answer: true})
}

// PatronContent returns the content of a patron's reply without the staff notification that it quotes. ok is
// false if the two cannot be separated.
func (m *Message) PatronContent(t Thread, own OwnIdentity) (_ Content, ok bool) {
	content, reply := m.withoutNotification(t, 0, own, TrimOptions{})
	return content, !reply.Mixed && !reply.Note && reply.Text != ""
}

func (m *Message) withoutNotification(t Thread, ticket uint64, own OwnIdentity, o TrimOptions) (Content, StaffReply) {
	lines, text := replyLines(m.displayText(), m.wholeHTML())
	unmasked := slices.Clone(lines)
	t.Texts = slices.Concat(t.Texts, staffSentences, []string{t.Notification})
	c := compare(lines, staffHeads, t)
	mixed := func(s string) bool { return hasStaffOnlyText(s, ticket, own) }

	var reply Reply
	var above []line // of a staff answer
	if lines != nil {
		lines = c.withOwnQuotations(c.lines, mixed)
		markQuoted(lines, staffHeads)
		o.Separators = staffHeads
		o.quote = c.checkQuote(lines, unmasked)
		if o.answer {
			above = c.aboveQuote(lines, mixed)
			blankRuledDisclaimer(above)
		}

		reply = m.replyIn(lines, o)
		text = reply.Text
	}
	if (lines == nil && text != "") || !trimmable(text) {
		text = m.namePictures(text)
		_, isNote := o.cutNoteLabel(text)
		return m.uncheckedContent(t, text), StaffReply{Text: text, Mixed: true, Note: isNote}
	}

	stripped, separated := c.stripNotification(reply, o, mixed)
	hinted := o.quote == quoteUnknown && stripped != text && c.mayHaveAnswersInQuote(lines, m.FromAddress().Name)
	if o.quote == quoteEdited || hinted {
		separated = false
	} else {
		text = stripped
	}
	if lines := textLines(text); contentEnd(lines, 0, len(lines)) == 0 {
		text = ""
	}

	content := m.content(c, strings.TrimSpace(text))
	body, isNote := o.cutNoteLabel(content.Text)
	content.Text = body

	doubtfulQuote := content.MayRepeat && strings.Contains("\n"+text, "\n>")
	laterNote := noteAtQuote().MatchString(text) || hasRuledNote(text, above)
	return content, StaffReply{Text: content.Text, Note: isNote, Mixed: !separated || mixed(text) || doubtfulQuote || laterNote}
}

// RepliesToNoReplyNotice reports whether m replies to a notice about a bounce or a held email. A notice's
// Message-ID ends in its kind. If m references none, the quoted text decides.
func (m *Message) RepliesToNoReplyNotice(own OwnIdentity) bool {
	for _, id := range ancestorIDs(m) {
		if _, ours := own.Keys.ParseStaffMessageID(id); ours {
			return containsAny(strings.ToLower(id), []string{string(desk.StaffBounced) + "@", string(desk.StaffHeld) + "@"})
		}
	}
	return containsAny(lettersOf(trimmableStart(m.Text)), []string{lettersOf(StaffBouncedAdvice), lettersOf(StaffHeldAdvice)})
}

// hasStaffOnlyText reports whether text contains part of a staff notification: its fixed sentences,
// the ticket link, a staff token or its header fields.
func hasStaffOnlyText(text string, ticket uint64, own OwnIdentity) bool {
	letters := lettersOf(quoteMarks().ReplaceAllString(text, ""))
	if slices.ContainsFunc(staffSentences, func(s string) bool { return strings.Contains(letters, lettersOf(s)) }) {
		return true
	}

	thisTicket := func(m []string) bool { return toNumber(m[1]) == ticket }
	if anyStaffTag().MatchString(text) || slices.ContainsFunc(ticketLink().FindAllStringSubmatch(text, -1), thisTicket) {
		return true
	}

	return hasHeadingFromDesk(text, ticket, own)
}

// hasHeadingFromDesk reports whether an attribution or a header in text has one of the desk's addresses.
// Elsewhere, as in a signature, the address is the author's text.
func hasHeadingFromDesk(text string, ticket uint64, own OwnIdentity) bool {
	namesDesk := func(s string) bool {
		s = strings.ToLower(s)
		return slices.ContainsFunc(own.Addresses, func(a string) bool {
			a = strings.ToLower(a)
			return a != "" && containsAny(s, []string{"<" + a + ">", "[mailto:" + a, "<mailto:" + a})
		})
	}

	const maxHeaderLines = 8
	lines := stripQuoting(textLines(text))
	for i, l := range lines {
		if !namesDesk(l.plain) {
			continue
		}

		// In an unknown language, an attribution still has a time and a colon, and a header has the subject.
		wrapped := unwrap(lines[max(0, i-1):min(i+2, len(lines))])
		endsIntro := strings.HasSuffix(wrapped, ":") || strings.HasSuffix(lineText(l), ":")
		isIntro := endsIntro && (hasTime().MatchString(wrapped) || hasWroteVerb(wrapped))
		hasSubject := strings.Contains(unwrap(lines[i:min(i+maxHeaderLines, len(lines))]), fmt.Sprintf("[#%d]", ticket))
		field, _ := labelOf(l.plain)
		if _, s := attribution(lines, i); s != noMatch || field != labelNone || isIntro || hasSubject {
			return true
		}
	}
	return false
}

var (
	quoteMarks  = lazyregexp.New(`(?m)^[> \t]+`)
	ticketLink  = lazyregexp.New(`(?i)://\S+(?:/|%2F)tickets(?:/|%2F)(\d{1,19})\b`)
	anyStaffTag = lazyregexp.New(`(?i)\bs` + numberPattern + `\.` + numberPattern + `\.` + macPattern)
)
