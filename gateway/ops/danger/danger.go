// SPDX-License-Identifier: Apache-2.0

// Package danger detects messages in which patrons say that they are suicidal, self-harming or
// being threatened. Questions about those topics, such as a request for a book on suicide, should
// not match.
//
// It only matches phrases in the supported patron languages, so it misses hints and flags some
// jokes. Its result must therefore drive suggestions, never actions. It may only hold back an
// automatic email or a quote (desk.Chat.Danger), or keep a ticket open (desk.IngestMail.KeepOpen).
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
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/wording"
)

// InText reports whether the author of text says that they are in danger. It examines only the
// first desk.MaxText characters.
func InText(text string) bool {
	p := loadPatterns()
	text = wording.Truncate(text, desk.MaxText)
	words := normalize(text)
	hasQuotation := strings.ContainsAny(text, openingQuotes) && quotationRE.MatchString(text)
	if hasQuotation && p.titleCues.match(words) { // the quotation is probably a title
		words = normalize(quotationRE.ReplaceAllString(text, " title "))
	}
	return p.alarming.match(words) && p.alarming.match(p.harmless().ReplaceAllStringFunc(words, blankOut))
}

// blankOut replaces a harmless phrase with a placeholder. It keeps the clause boundaries at either
// end, which neighbouring phrases may need.
func blankOut(phrase string) string {
	blank := " _ "
	if strings.HasPrefix(phrase, " . ") {
		blank = " ." + blank
	}
	if strings.HasSuffix(phrase, " . ") {
		blank += ". "
	}
	return blank
}

// maxRecent is the number of recent chat messages or ticket entries examined. They are joined into one
// text, newest first.
const maxRecent = 30

// InChat applies InText to the patron's recent messages in a chat.
func InChat(r desk.Reader, chat *desk.Chat) (bool, error) {
	msgs, err := r.ChatMessages(chat.Number, chat.MessageCount-min(chat.MessageCount, maxRecent), 0)
	var messages []string
	for _, m := range slices.Backward(msgs) {
		if m.From == desk.FromPatron && m.Kind == desk.TextMessage {
			messages = append(messages, m.Text)
		}
	}
	return InText(strings.Join(messages, "\n")), err
}

// InTicket applies InText to a ticket's subjects, and to the patron's recent messages in the ticket
// and its originating chat.
func InTicket(r desk.Reader, t *desk.Ticket) (bool, error) {
	entries, err := r.Entries(t.Number, t.Entries-min(t.Entries, maxRecent), 0)
	var messages, subjects []string
	for _, e := range slices.Backward(entries) {
		if e.From == desk.FromPatron {
			messages = append(messages, e.Text)
			subjects = append(subjects, e.Subject)
		}
	}

	msgs, errChat := r.TicketChatMessages(t.Number, maxRecent)
	for _, l := range slices.Backward(msgs) {
		if l.Message.From == desk.FromPatron && l.Message.Kind == desk.TextMessage {
			messages = append(messages, l.Message.Text)
		}
	}

	if !isExcerpt(t.Subject, messages) {
		subjects = append(subjects, t.Subject)
	}

	// Subjects are examined separately, so that a long email cannot push them past the limit.
	found := InText(strings.Join(messages, "\n")) || slices.ContainsFunc(slices.Compact(subjects), InText)
	return found, errors.Join(err, errChat)
}

// isExcerpt reports whether subject is the start of a message. A generated subject may stop in
// mid-sentence, which changes its meaning.
func isExcerpt(subject string, messages []string) bool {
	start := strings.TrimRight(subject, " …")
	return slices.ContainsFunc(messages, func(m string) bool { return strings.HasPrefix(wording.OneLine(m), start) })
}

// openingQuotes has the characters with which a match of quotationRE can begin.
const openingQuotes = `"“„«《「'‘`

var quotationRE = regexp.MustCompile(`["“„«《「][^"“”«»《》「」\n]+["”“»》」]|\B['‘][^.!?\n]+?['’]\B`)

// patterns holds the combined patterns of all languages.
type patterns struct {
	alarming, titleCues anyPattern
	harmless            lazyregexp.Regexp
}

var loadPatterns = sync.OnceValue(func() (p patterns) {
	var harmless []string
	for _, l := range languages() {
		for _, phrase := range l.alarming {
			p.alarming = append(p.alarming, newPattern(l.pattern(phrase)))
		}
		p.titleCues = append(p.titleCues, newPattern(l.pattern(l.titleCues)))
		harmless = append(harmless, l.pattern(l.harmless...))
	}

	p.harmless = lazyregexp.New(strings.Join(harmless, "|"))
	return p
})

// language holds one language's phrases, as regular expressions over the output of normalize.
//
// Phrases use normal spelling and are folded like the input, so a bracket must not separate a
// doubled letter. An apostrophe matches an optional space, and \. matches a clause boundary.
type language struct {
	alarming  []string
	harmless  []string // exceptions: an alarming phrase with the object that makes it harmless
	titleCues string   // words that suggest a quotation is the title of a work
	unspaced  bool     // the language has no spaces between words
}

// pattern returns a regular expression that matches any of the phrases.
func (l language) pattern(phrases ...string) string {
	either := "(?:" + strings.NewReplacer("'", " ?", "(", "(?:").Replace(fold(strings.Join(phrases, "|"))) + ")"
	if l.unspaced {
		return either
	}
	return " " + either + " "
}

// apostrophes removes the characters that are typed as an apostrophe.
var apostrophes = strings.NewReplacer("'", "", "’", "", "‘", "", "´", "", "`", "", "ʼ", "")

// normalize folds text into words surrounded by single spaces, with a "." at each clause boundary.
func normalize(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for _, r := range fold(apostrophes.Replace(text)) {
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

// letterVariants unifies letters that are typed interchangeably.
var letterVariants = strings.NewReplacer("ß", "s", "ı", "i", "ة", "ه", "ى", "ي", "ـ", "")

// fold lower-cases text, strips accents and collapses repeated letters.
func fold(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	var last rune
	for _, r := range norm.NFKD.String(letterVariants.Replace(strings.ToLower(text))) {
		if unicode.In(r, unicode.Mn, unicode.Cf) || (r == last && unicode.IsLetter(r)) {
			continue
		}
		b.WriteRune(r)
		last = r
	}

	return b.String()
}
