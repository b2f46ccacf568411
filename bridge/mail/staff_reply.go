// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"
)

// What the desk writes to members of staff about their tickets, beside the patron's words. It is known again when they answer.
const (
	StaffHead = "Reply above this line, and your answer goes to the patron."
	StaffTo   = "Recipients of your answer:"
	StaffFoot = "Your signature is added. For a note that only staff see, begin with “note:”."
)

// noteWord begins an answer that is for colleagues only.
var noteWord = pattern(`(?i)^note:\s*`)

// StaffReply is what a member of staff wrote in answer to a mail of the desk's about a ticket.
type StaffReply struct {
	Text  string
	Note  bool // for colleagues only
	Mixed bool // what the desk wrote can't be told from the answer: nothing of it may go to a patron
}

// StaffReply takes everything out of an answer that the desk wrote to its staff. Who answers between the patron's lines sends these along as
// a quote.
func (m *Message) StaffReply(ticket uint64, own Own) StaffReply {
	text := m.Reply(TrimOptions{Separators: []string{StaffHead}}).Text
	if !trimmable(text) {
		return StaffReply{Text: text, Mixed: true, Note: noteWord().MatchString(text)}
	}

	mixed := func(s string) bool { return ofDesk(s, ticket, own) }
	if mixed(text) {
		text = withoutDesk(text, mixed)
	}
	if lines := textLines(text); withoutSignature(lines, 0, len(lines)) == 0 {
		text = ""
	}
	r := StaffReply{Text: strings.TrimSpace(text), Mixed: mixed(text)}
	if at := noteWord().FindString(r.Text); at != "" {
		r.Text, r.Note = r.Text[len(at):], true
	}
	return r
}

// ofDesk reports whether a text holds something that the desk wrote to staff alone: its sentences, a link to the ticket's page, an address
// with a token, or the fields of its mail.
func ofDesk(text string, ticket uint64, own Own) bool {
	letters := lettersOf(quoteMarks().ReplaceAllString(text, ""))
	if contains(letters, []string{lettersOf(StaffHead), lettersOf(StaffTo), lettersOf(StaffFoot)}) {
		return true
	}
	if anyStaffTag().MatchString(text) || slices.ContainsFunc(ticketLink().FindAllStringSubmatch(text, -1), func(m []string) bool { return toNumber(m[1]) == ticket }) {
		return true
	}
	lower := strings.ToLower(text)
	return slices.ContainsFunc(own.Addresses, func(a string) bool {
		a = strings.ToLower(a)
		return strings.Contains(lower, "<"+a+">") || strings.Contains(lower, "[mailto:"+a) || strings.Contains(lower, "<mailto:"+a)
	})
}

var (
	quoteMarks  = pattern(`(?m)^[> \t]+`)
	ticketLink  = pattern(`://\S+/tickets/(\d{1,19})\b`)
	anyStaffTag = pattern(`(?i)\bs` + number + `\.` + number + `\.` + sealed)
)

// withoutDesk leaves out the client's line above a quote, and of the quote what the desk wrote. It is "" if nobody wrote anything more.
func withoutDesk(text string, ofDesk func(string) bool) string {
	lines := textLines(text)
	var kept []line
	wrote := false
	for _, p := range stretches(lines, nil) {
		switch p.kind {
		case kindEmbedded:
			if !wrote {
				return ""
			}
			return text // it has no marks that tell whose words are whose
		case kindIntro:
			continue
		case kindText:
			wrote = true
		}
		kept = append(kept, lines[p.from:p.to]...)
	}
	if !wrote {
		return ""
	}
	return joinLines(withoutSentences(kept, ofDesk))
}

// withoutSentences drops the lines of a quote that the desk wrote; a program may have wrapped a sentence over two.
func withoutSentences(lines []line, ofDesk func(string) bool) []line {
	var kept []line
	for i := 0; i < len(lines); i++ {
		switch l := lines[i]; {
		case l.depth == 0:
			kept = append(kept, l)
		case ofDesk(l.text):
		case i+1 < len(lines) && lines[i+1].depth > 0 && !ofDesk(lines[i+1].text) && ofDesk(l.text+"\n"+lines[i+1].text):
			i++
		default:
			kept = append(kept, l)
		}
	}
	return kept
}
