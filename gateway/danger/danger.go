// SPDX-License-Identifier: Apache-2.0

// Package danger decides whether somebody writes that they themselves are in danger: that they want to die, hurt themselves, or are threatened.
// Asking about such things, as for a book on suicide, is not that.
//
// It knows phrases, in the languages that patrons read, and no more: it overlooks what is only hinted at, and takes some jokes seriously. So it
// decides what is suggested, and never what is done.
package danger

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// InText reports whether the writer of a text says that they are in danger. It reads as much as a line of a chat holds.
func InText(text string) bool {
	p := parsed()
	text = wording.Cut(text, desk.MaxText)
	words := plainWords(text)
	if quotation.MatchString(text) && p.works.match(words) { // then what stands in quotation marks is a title
		words = plainWords(quotation.ReplaceAllString(text, " title "))
	}
	return p.alarming.match(words) && p.alarming.match(p.harmless().ReplaceAllString(words, " _ "))
}

// recent is how many of the newest lines of a chat, or entries of a ticket, are read. They count as one text, the newest first.
const recent = 30

// InChat reports whether the patron of a chat has said so lately.
func InChat(r desk.Reader, chat *desk.Chat) (bool, error) {
	lines, err := r.Lines(chat.Number, chat.Lines-min(chat.Lines, recent), 0)
	var said []string
	for _, l := range slices.Backward(lines) {
		if l.From == desk.FromPatron && l.Kind == desk.TextLine {
			said = append(said, l.Text)
		}
	}
	return InText(strings.Join(said, "\n")), err
}

// InTicket reports whether the patron of a ticket has said so lately, there or in its chat.
func InTicket(r desk.Reader, t *desk.Ticket) (bool, error) {
	entries, err := r.Entries(t.Number, t.Entries-min(t.Entries, recent), 0)
	var said []string
	for _, e := range slices.Backward(entries) {
		if e.From == desk.FromPatron {
			said = append(said, e.Text)
		}
	}
	lines, errChat := r.TicketChatLines(t.Number, recent)
	for _, l := range slices.Backward(lines) {
		if l.Line.From == desk.FromPatron && l.Line.Kind == desk.TextLine {
			said = append(said, l.Line.Text)
		}
	}
	err = errors.Join(err, errChat)
	return InText(strings.Join(said, "\n")), err
}

var quotation = regexp.MustCompile(`["“„«《「][^"“”«»《》「」\n]+["”“»》」]|\B['‘][^.!?\n]+?['’]\B`)

// patterns are the phrases of all languages.
type patterns struct {
	alarming, works anyPattern
	harmless        func() *regexp.Regexp
}

var parsed = sync.OnceValue(func() (p patterns) {
	var harmless []string
	for _, l := range languages() {
		for _, phrase := range l.alarming {
			p.alarming = append(p.alarming, newPattern(l.pattern(phrase)))
		}
		p.works = append(p.works, newPattern(l.pattern(l.works)))
		harmless = append(harmless, l.pattern(l.harmless...))
	}
	p.harmless = compileLater(strings.Join(harmless, "|"))
	return p
})

// language has the phrases of a language: regular expressions for whole words, as plainWords returns them. They are written with accents and
// double letters, which are folded like those of the text, so no bracket may part the two. An apostrophe also stands for none or a blank,
// and \. for where a clause begins or ends.
type language struct {
	alarming []string
	harmless []string // contain an alarming phrase, and mean something else
	works    string   // words that go with the title of a work
	unspaced bool     // nothing stands between its words
}

// pattern returns the regular expression that finds any of some phrases.
func (l language) pattern(phrases ...string) string {
	either := "(?:" + strings.NewReplacer("'", " ?", "(", "(?:").Replace(fold(strings.Join(phrases, "|"))) + ")"
	if l.unspaced {
		return either
	}
	return " " + either + " "
}

// plainWords returns the folded words of a text with a blank before and after each. A full stop stands before and after each clause.
func plainWords(text string) string {
	var b strings.Builder
	for _, r := range fold(strings.NewReplacer("'", "", "’", "", "‘", "", "´", "", "`", "", "ʼ", "").Replace(text)) {
		switch {
		case unicode.IsLetter(r), unicode.IsDigit(r):
			b.WriteRune(r)
		case r == '-', unicode.IsSpace(r) && r != '\n':
			b.WriteByte(' ')
		default:
			b.WriteString(" . ")
		}
	}
	return " " + strings.Join(slices.Compact(strings.Fields(". "+b.String()+" .")), " ") + " "
}

// variants are letters that people write for each other.
var variants = strings.NewReplacer("ß", "s", "ı", "i", "ة", "ه", "ى", "ي", "ـ", "")

// fold removes what differs with how people type: capitals, accents, and how often a letter is repeated.
func fold(text string) string {
	var b strings.Builder
	var last rune
	for _, r := range norm.NFKD.String(variants.Replace(strings.ToLower(text))) {
		if unicode.In(r, unicode.Mn, unicode.Cf) || r == last && unicode.IsLetter(r) {
			continue
		}
		b.WriteRune(r)
		last = r
	}
	return b.String()
}
