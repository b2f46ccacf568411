// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
)

// maxReferences limits the links and pictures that are looked for in a plain alternative.
const maxReferences = 200

// chooseAlternative returns a section's text for Message.Text and for display. Both are the plain
// text, unless the HTML has struck-out text or a data table, which clients drop from it. The HTML is
// also displayed if it has links or content pictures that the plain text lacks.
func chooseAlternative(plain, html string) (text, display string) {
	plain = strings.TrimRight(plain, "\n")
	if !containsAny(strings.ToLower(html), []string{"<s>", "<s ", "<strike", "<del", "line-through", "<table", "href", "<img"}) {
		return plain, plain
	}

	r := render(html)
	rendered := joinLines(r.lines)
	if r.formatted {
		return rendered, rendered
	}

	unwrapped := strings.NewReplacer("\n", "", " ", "", ">", "").Replace(strings.ToLower(plain))
	missing := func(reference string) bool { return !strings.Contains(unwrapped, reference) }
	if slices.ContainsFunc(r.references[:min(len(r.references), maxReferences)], missing) {
		return plain, rendered
	}
	return plain, plain
}

// displayText returns the text that staff read. Text stays the input for recognising forms and bounces.
func (m *Message) displayText() string { return cmp.Or(m.display, m.Text) }

// wholeHTML returns the HTML, or "" if some of the text has no HTML version.
func (m *Message) wholeHTML() string {
	if !m.HTMLWhole {
		return ""
	}
	return m.HTML
}

// conversionMark matches what a conversion between HTML and plain text adds.
var conversionMark = lazyregexp.New(`<[^<>]*>|\[[^\[\]]*\]|https?://\S+`)

// onlyInAlternative returns the unquoted lines of either alternative that consist mostly of words
// other than those that were read.
func (m *Message) onlyInAlternative(read map[string]bool) string {
	if m.HTML == "" {
		return ""
	}

	isNew := func(l line) bool {
		words := wordsOf(conversionMark().ReplaceAllString(l.plain, " "))
		count := len(words)
		return !l.quoted && 2*len(slices.DeleteFunc(words, func(w string) bool { return read[w] })) > count
	}

	var extra []line
	for _, text := range []string{cmp.Or(m.replaced, m.Text), htmlText(m.HTML)} {
		lines := textLines(trimmableStart(text))
		if slices.ContainsFunc(lines, isNew) {
			markQuoted(lines, nil)
			extra = append(extra, slices.DeleteFunc(lines, func(l line) bool { return !isNew(l) })...)
		}
	}
	return trimmedText(extra)
}

// omittedLinks returns the targets that the rendered HTML and stored both lack, one per line: those of
// linked pictures, and those with other schemes than the web's.
func (m *Message) omittedLinks(stored string) string {
	targets := render(m.HTML).omitted
	if len(targets) == 0 {
		return ""
	}

	stored = fingerprint(stored)
	targets = slices.DeleteFunc(targets[:min(len(targets), maxReferences)], func(target string) bool {
		_, rest, _ := strings.Cut(target, ":")
		return strings.Contains(stored, fingerprint(rest))
	})
	return strings.Join(slices.Compact(targets), "\n")
}

// wordsOf returns the runs of letters and digits in text, in lower case.
func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

func wordSet(text string) map[string]bool {
	set := map[string]bool{}
	for _, word := range wordsOf(text) {
		set[word] = true
	}
	return set
}
