// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/search/analysis"
	"refdesk/search/faq"
	"refdesk/search/meaning"
)

// answerBuilder turns staff replies to earlier questions into anonymized suggestions.
type answerBuilder struct {
	r      desk.Reader
	langs  []*analysis.Language
	public contactSet
}

// answers returns the answers to questions, in the same order. It skips near-duplicates of existing
// suggestions, and the chat or ticket numbered except.
func (b *answerBuilder) answers(
	questions []similarQuestion, except uint64, existing []desk.SuggestedAnswer,
) (out []desk.SuggestedAnswer, err error) {
	known := make([]map[string]bool, 0, len(existing))
	for _, p := range existing {
		if !p.Weak {
			known = append(known, contentStems(b.langs, p.Text))
		}
	}

	for _, q := range questions {
		if q.chat == except || q.confidence < confidenceThreshold(minSimilarConfidence, len(out)) {
			continue
		}

		p, err := b.answer(q)
		if desk.IgnoreHidden(err) != nil {
			return nil, err
		}

		words := contentStems(b.langs, p.Text)
		isDuplicate := func(k map[string]bool) bool { return nearDuplicates(k, words) }
		if err != nil || len(words) == 0 || slices.ContainsFunc(known, isDuplicate) {
			continue
		}

		known = append(known, words)
		out = append(out, p)
	}

	// Make Fit non-increasing, so that sorting by it preserves this order.
	for i := len(out) - 2; i >= 0; i-- {
		out[i].Fit = max(out[i].Fit, out[i+1].Fit)
	}
	return out, nil
}

// answer collects the staff replies to q, up to the patron's next message with content.
func (b *answerBuilder) answer(q similarQuestion) (desk.SuggestedAnswer, error) {
	messages, info, err := readMessages(b.r, q.chat)
	at := slices.IndexFunc(messages, func(msg message) bool { return msg.id == q.id })
	if err != nil || at < 0 || info.private {
		return desk.SuggestedAnswer{}, err
	}

	m := b.newMasker(info, messages)
	p := desk.SuggestedAnswer{Kind: desk.SuggestedPastAnswer, Number: q.chat, Ticket: info.ticket, Fit: q.confidence}
	var parts []string
	for _, msg := range messages[at+1:] {
		if msg.fromPatron {
			if len(parts) > 0 && hasContent(b.langs, msg.text) {
				break
			}
			continue
		}
		if text := b.reusableText(msg.text, m); text != "" {
			parts = append(parts, text)
			p.By, p.At = msg.by, msg.at
		}
	}

	p.Text = strings.Join(parts, "\n")
	if p.Text != "" {
		p.Title = m.maskQuestion(messages[at].text)
	}
	return p, nil
}

var (
	// salutation matches an opening greeting.
	salutation = lazyregexp.New(`^(?i:hi|hello|hey|dear|good (?:morning|afternoon|evening)|hola|estimad[oa]|buen[oa]s (?:días|dias|tardes|noches)|bonjour|bonsoir|ch[eè]re?)\b[^,.!:?\n]{0,60}(?:[,.!:]|$)`)
	// signOff matches the closing line or signature separator of an email.
	signOff = lazyregexp.New(`^(?i:(?:(?:with )?(?:kind|best|warm|many)[a-z ]*(?:regards|wishes)|regards|sincerely|yours|cheers|un saludo|saludos|atentamente|cordialement|bien à vous|sincères salutations)\b.{0,20}|--)$`)
	// holdingPhrase matches sentences such as "one moment" and "let me check".
	holdingPhrase = lazyregexp.New(`^(?i:(?:ok[,. ]+|sure[,. ]+|thanks[,. ]+)*(?:let me |give me |allow me |bear with|hold on|hang on|(?:just )?(?:one|a) (?:moment|second|sec|minute)|i(?:'|’)?ll (?:check|look|see|ask|find|have a)|i will (?:check|look|see|ask|find|have a)|i(?:'|’)?m (?:checking|looking|asking)|un moment|un instant|déjame|déjeme|permítame|voy a (?:ver|mirar|consultar|comprobar)|je (?:regarde|vérifie|cherche)|laissez-moi))`)
)

// reusableText strips a staff message of greetings, holding phrases, questions and sentences with
// patron-specific details.
func (b *answerBuilder) reusableText(text string, m *masker) string {
	var lines []string
	text, keptContacts := m.replaceContacts(text) // before splitting, since URLs contain punctuation
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if signOff().MatchString(strings.TrimRight(line, ",.! ")) {
			break
		}

		line = strings.TrimSpace(salutation().ReplaceAllString(line, ""))
		var kept []string
		for _, s := range splitSentences(line) {
			if strings.HasSuffix(s, "?") || holdingPhrase().MatchString(s) || (!hasContact(s) && !hasContent(b.langs, s)) {
				continue
			}
			s = m.maskAnswer(s)
			if s != "" {
				kept = append(kept, s)
			}
		}

		if len(kept) > 0 {
			lines = append(lines, strings.Join(kept, " "))
		}
	}

	text = strings.Join(lines, "\n")
	for i, s := range keptContacts {
		text = strings.Replace(text, string(firstKept+rune(i)), s, 1)
	}
	return text
}

// splitSentences is like faq.Sentences, but keeps the closing punctuation.
func splitSentences(line string) (out []string) {
	from := 0
	starts := []int{}
	for _, s := range faq.Sentences(line) {
		i := strings.Index(line[from:], s)
		starts = append(starts, from+i)
		from += i + len(s)
	}

	for i, start := range starts {
		end := len(line)
		if i+1 < len(starts) {
			end = starts[i+1]
		}
		out = append(out, strings.TrimSpace(line[start:end]))
	}
	return out
}

// fillers are words that staff use to ask for time or to end a chat.
var fillers = strings.Fields(`
	moment second sec minute check checking hold bear wait waiting welcome glad happy pleasure bye goodbye perfect lovely cool awesome
	wonderful nice day fine yes yeah yep no problem worries momento instante segundo espere enseguida nada perfecto vale adios instant patientez
	plaisir parfait revoir oui si
`)

// contentStems returns the stems of text without stop words, fillers and other uninformative words.
func contentStems(langs []*analysis.Language, text string) map[string]bool {
	out := map[string]bool{}
	table := meaning.For(text)
	for _, t := range analysis.DetectLanguage(langs, text).Tokens(text) {
		if isContent(t, table.Weight(t)) {
			out[t.Term] = true
		}
	}
	return out
}

// isContent reports whether a token with the given meaning.Reader.Weight is informative.
func isContent(t analysis.Token, weight float64) bool {
	return weight >= meaning.MinContentWeight && !slices.Contains(fillers, t.Word)
}

// nearDuplicates reports whether the sets share at least 80% of the smaller one.
func nearDuplicates(a, b map[string]bool) bool {
	both := 0
	for w := range a {
		if b[w] {
			both++
		}
	}
	return both > 0 && 5*both >= 4*min(len(a), len(b))
}

// contactPattern matches a URL, an email address, or a number of four or more digits.
var contactPattern = lazyregexp.New(`https?://[^\s<>"]+|[^\s@<>"(),;:]+@[^\s@<>"(),;:]+|\+?\p{Nd}(?:[ ().\-/]{0,2}\p{Nd}){6,}|\p{Nd}{4,}`)

// contactSet holds URLs, email addresses and numbers, normalized with alphanumeric.
type contactSet map[string]bool

func (c contactSet) addFrom(text string) {
	for _, s := range contactPattern().FindAllString(text, -1) {
		c[alphanumeric(s)] = true
	}
}

// masker removes details that could identify a patron.
type masker struct {
	names      []string
	public     contactSet
	fromPatron contactSet
}

func (b *answerBuilder) newMasker(info conversationInfo, messages []message) *masker {
	m := &masker{public: b.public, fromPatron: contactSet{}}
	for _, name := range info.names {
		for _, t := range analysis.DetectLanguage(b.langs, name).Tokens(name) {
			if !t.Stop { // otherwise "de la" would be masked in all Spanish text
				m.names = append(m.names, name[t.Start:t.End])
			}
		}
	}

	for _, s := range messages {
		if s.fromPatron {
			m.fromPatron.addFrom(s.text)
		}
	}
	return m
}

// longQuestion is the length in bytes above which the sentences before the first question are
// dropped.
const longQuestion = 120

// maskQuestion shortens a patron's question and removes personal data from it.
func (m *masker) maskQuestion(text string) string {
	if len(text) > longQuestion {
		all := splitSentences(text)
		if i := slices.IndexFunc(all, func(s string) bool { return strings.HasSuffix(s, "?") }); i > 0 {
			text = strings.Join(all[i:], " ")
		}
	}
	return strings.TrimRight(danglingIntro().ReplaceAllString(desk.RemovePersonalData(text, m.names...), ""), " ,;")
}

// danglingIntro matches a trailing "I am" or similar, left over after a name was removed.
var danglingIntro = lazyregexp.New(`(?i:[,.;]?\s*\b(?:i am|i['’]m|it is|it['’]s|this is|soy|je suis))[,.]?$`)

// Private-use characters that stand in for contact details while a text is split into sentences.
const (
	removedContact = '\uE000'
	firstKept      = '\uE001' // each kept contact gets its own code point
	lastKept       = '\uE3FF'
)

// replaceContacts replaces contact details with placeholders. It returns the ones to restore
// afterwards: those published in an FAQ, and URLs that do not identify the patron.
func (m *masker) replaceContacts(text string) (hidden string, keptContacts []string) {
	text = strings.Map(func(r rune) rune {
		if r >= removedContact && r <= lastKept {
			return -1
		}
		return r
	}, text)

	hidden = contactPattern().ReplaceAllStringFunc(text, func(s string) string {
		trimmed := strings.TrimRight(s, ".,;:!?)")
		placeholder := firstKept + rune(len(keptContacts))
		safeURL := strings.HasPrefix(trimmed, "http") && !m.identifiesPatron(trimmed)
		if placeholder <= lastKept && (m.public[alphanumeric(trimmed)] || safeURL) {
			keptContacts = append(keptContacts, trimmed)
			return string(placeholder) + s[len(trimmed):]
		}
		return string(removedContact) + s[len(trimmed):]
	})
	return hidden, keptContacts
}

func hasContact(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return r >= firstKept && r <= lastKept })
}

// maskAnswer removes names from a staff sentence. It returns "" if the sentence has a non-public
// number or address: it then concerns one patron, and cutting out the detail would change its
// meaning.
func (m *masker) maskAnswer(text string) string {
	if strings.ContainsRune(text, removedContact) || alphanumeric(desk.RemovePersonalData(text)) != alphanumeric(text) {
		return ""
	}
	return doubledPunctuation().ReplaceAllString(desk.RemovePersonalData(text, m.names...), "$1")
}

// doubledPunctuation matches the punctuation left on both sides of a removed name.
var doubledPunctuation = lazyregexp.New(`,(?:\s*([,.;!]))+`)

// identifiesPatron reports whether a URL contains an email address, the patron's name, or contact
// details that the patron gave.
func (m *masker) identifiesPatron(link string) bool {
	words := lettersOnly(link)
	if strings.Contains(link, "@") || alphanumeric(desk.RemovePersonalData(words, m.names...)) != alphanumeric(words) {
		return true
	}

	key := alphanumeric(link)
	for c := range m.fromPatron {
		if len(c) >= 4 && strings.Contains(key, c) {
			return true
		}
	}
	return false
}

// lettersOnly returns the runs of letters in s, separated by spaces.
func lettersOnly(s string) string {
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsLetter(r) }), " ")
}
