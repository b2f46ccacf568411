// SPDX-License-Identifier: Apache-2.0

// Package redaction has the rules for confirming that a word is redacted, which chats and tickets share.
package redaction

import (
	"net/url"
	"strconv"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// The form fields of a preview and its confirmation.
const (
	FieldPreview = "preview"     // asks for a preview; a page's form without it takes effect at once
	FieldMatches = "match-count" // Choice.Matches
	FieldInWords = "in-words"    // Choice.InWords
)

// Choice is what the user has confirmed. The zero value is no confirmation.
type Choice struct {
	Matches int  // how many matches they were told about
	InWords bool // remove the matches inside longer words too
}

// ReadChoice returns the choice in a submitted form.
func ReadChoice(form url.Values) Choice {
	matches, _ := strconv.Atoi(form.Get(FieldMatches))
	return Choice{Matches: max(0, matches), InWords: form.Get(FieldInWords) == "1"}
}

// Check reports whether the choice covers the current matches. If it does not, the user must be asked,
// and problem says what is wrong with an earlier answer, if there was one.
func (c Choice) Check(p *desk.RedactionPreview) (problem string, ok bool) {
	switch {
	case c.Matches == 0 && p.Total() > 0:
		return "", false
	case p.Total() > c.Matches:
		return "There are new matches. Please check them first.", false
	case c.InWords || p.InWords == 0:
		return "", true
	case p.Whole == 0:
		return "All matches are inside longer words. Include them to redact them.", false
	case !p.CanKeepWords:
		return "Until the desk is upgraded to feature level 9, matches inside longer words must be included.", false
	}
	return "", true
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

// InWordsLabel labels the checkbox for FieldInWords.
func (v View) InWordsLabel() string {
	return "Include " + wording.Matches(v.InWords) + " inside longer words"
}
