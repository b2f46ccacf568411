// SPDX-License-Identifier: Apache-2.0

// Package redaction has the rules for confirming that a word is redacted, which chats and tickets share.
package redaction

import (
	"cmp"
	"net/url"
	"strconv"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// The form fields of a preview and its confirmation.
const (
	FieldMatches    = "match-count" // Choice.Matches
	FieldInWords    = "in-words"    // Choice.InWords
	FieldThisTicket = "this-ticket" // Choice.ThisTicket
)

// Choice is what the user has confirmed. The zero value is no confirmation.
type Choice struct {
	Matches    int  // how many matches they were told about
	InWords    bool // remove the matches inside longer words too
	ThisTicket bool // keep the matches in other tickets
}

// ReadChoice returns the choice in a submitted form.
func ReadChoice(form url.Values) Choice {
	matches, _ := strconv.Atoi(form.Get(FieldMatches))
	return Choice{Matches: max(0, matches), InWords: form.Get(FieldInWords) == "1", ThisTicket: form.Get(FieldThisTicket) == "1"}
}

// Check reports whether the choice covers the current matches. If it does not, the user must be asked,
// and problem says what is wrong with an earlier answer, if there was one.
func (c Choice) Check(p *desk.RedactionPreview) (problem string, ok bool) {
	switch {
	case c.Matches == 0 && p.Total() > 0:
		return "", false
	case p.Total() > c.Matches:
		return "There are new matches. Please check them first.", false
	case c.ThisTicket && c.RemovedCount(p) == 0:
		return "None of the chosen matches is in this ticket.", false
	case c.InWords || p.InWords == 0:
		return "", true
	case p.Whole == 0:
		return "All matches are inside longer words. Include them to redact them.", false
	}
	return "", true
}

// RemovedCount returns how many of the matches the choice removes.
func (c Choice) RemovedCount(p *desk.RedactionPreview) int {
	whole := p.Whole
	inWords := p.InWords
	if c.ThisTicket {
		whole -= p.OtherWhole
		inWords -= p.OtherInWords
	}

	if c.InWords {
		return whole + inWords
	}
	return whole
}

// DescribeRemaining says what stays after the choice was applied, in sentences with a leading space. p may be nil.
func (c Choice) DescribeRemaining(p *desk.RedactionPreview) string {
	text := wording.RedactionRemains(p, !c.InWords)
	if p != nil && c.ThisTicket {
		text += wording.RedactionKeptElsewhere(p)
	}
	return text
}

// Unquote returns a typed word without the quotation marks that enclose it, if any.
func Unquote(word string) string {
	isQuote := func(r rune) bool { return r == '`' || unicode.Is(unicode.Quotation_Mark, r) }
	isPadding := func(r rune) bool { return isQuote(r) || unicode.IsSpace(r) }

	word = strings.TrimSpace(word)
	if strings.TrimLeftFunc(word, isQuote) == word || strings.TrimRightFunc(word, isQuote) == word {
		return word
	}
	return cmp.Or(strings.TrimFunc(word, isPadding), word)
}

// Preview returns the matches of a word in a chat or ticket. It is nil if the desk would refuse to redact
// the word. The caller then proposes the command anyway, which explains the refusal or recognises a retry.
func Preview(r desk.Reader, number uint64, word string) *desk.RedactionPreview {
	p, _ := r.PreviewRedaction(number, strings.TrimSpace(word))
	return p
}

// View is a preview as pages show it.
type View struct {
	*desk.RedactionPreview
}

// Summary gives the counts, and says how many matches are not listed.
func (v View) Summary() string {
	text := wording.RedactionCounts(v.RedactionPreview)
	if hidden := v.Total() - len(v.Matches); hidden > 0 {
		text += " Not listed: " + wording.Matches(hidden) + ", for lack of space or in private text such as drafts."
	}
	return text
}

// CanLimit reports whether to offer FieldThisTicket.
func (v View) CanLimit() bool {
	_, ok := Choice{Matches: v.Total(), InWords: true, ThisTicket: true}.Check(v.RedactionPreview)
	return ok && len(v.OtherTickets) > 0
}

// InWordsLabel labels the checkbox for FieldInWords.
func (v View) InWordsLabel() string {
	return "Include " + wording.Matches(v.InWords) + " inside longer words"
}
