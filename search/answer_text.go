// SPDX-License-Identifier: Apache-2.0

package search

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/faq"
	"refdesk/search/meaning"
)

// writer composes answers from what staff answered to earlier questions.
type writer struct {
	r      desk.Reader
	langs  []*analysis.Language
	public contacts
}

// answers returns the answers to earlier questions, the most similar first. What stands among the proposals already is left out, and so is
// the chat or ticket that it is wanted for.
func (w *writer) answers(questions []alike, except uint64, have []desk.Proposal) (out []desk.Proposal, err error) {
	known := make([]map[string]bool, 0, len(have))
	for _, p := range have {
		known = append(known, tellingWords(w.langs, p.Text))
	}
	for _, q := range questions {
		if q.chat == except || q.confidence < minFit(minSimilarFit, len(out)) {
			continue
		}
		p, err := w.answer(q)
		if desk.IgnoreHidden(err) != nil {
			return nil, err
		}
		words := tellingWords(w.langs, p.Text)
		if err != nil || len(words) == 0 || slices.ContainsFunc(known, func(k map[string]bool) bool { return sameWords(k, words) }) {
			continue
		}
		known = append(known, words)
		out = append(out, p)
	}
	for i := len(out) - 2; i >= 0; i-- { // they stay in their order
		out[i].Fit = max(out[i].Fit, out[i+1].Fit)
	}
	return out, nil
}

// answer returns what staff wrote after one question, until its patron went on to something else.
func (w *writer) answer(q alike) (desk.Proposal, error) {
	talk, who, err := readTalk(w.r, q.chat)
	at := slices.IndexFunc(talk, func(s said) bool { return s.id == q.id })
	if err != nil || at < 0 || who.secret {
		return desk.Proposal{}, err
	}
	m := w.masker(who, talk)
	p := desk.Proposal{Kind: desk.ProposedAnswer, Number: q.chat, Ticket: who.ticket, Fit: q.confidence}
	var parts []string
	for _, s := range talk[at+1:] {
		if s.patron {
			if len(parts) > 0 && tells(w.langs, s.text) {
				break
			}
			continue
		}
		if text := w.useful(s.text, m); text != "" {
			parts = append(parts, text)
			p.By, p.At = s.by, s.at
		}
	}
	p.Text = strings.Join(parts, "\n")
	if p.Text != "" {
		p.Title = m.question(talk[at].text)
	}
	return p, nil
}

var (
	// salutation matches how a message begins before it says anything.
	salutation = regexp.MustCompile(`^(?i:hi|hello|hey|dear|good (?:morning|afternoon|evening)|hola|estimad[oa]|buen[oa]s (?:días|dias|tardes|noches)|bonjour|bonsoir|ch[eè]re?)\b[^,.!:?\n]{0,60}(?:[,.!:]|$)`)
	// farewell matches the line from which on a letter only says goodbye.
	farewell = regexp.MustCompile(`^(?i:(?:(?:with )?(?:kind|best|warm|many)[a-z ]*(?:regards|wishes)|regards|sincerely|yours|cheers|un saludo|saludos|atentamente|cordialement|bien à vous|sincères salutations)\b.{0,20}|--)$`)
	// waiting matches how staff ask for a moment, or say what they are about to do.
	waiting = regexp.MustCompile(`^(?i:(?:ok[,. ]+|sure[,. ]+|thanks[,. ]+)*(?:let me |give me |allow me |bear with|hold on|hang on|(?:just )?(?:one|a) (?:moment|second|sec|minute)|i(?:'|’)?ll (?:check|look|see|ask|find|have a)|i will (?:check|look|see|ask|find|have a)|i(?:'|’)?m (?:checking|looking|asking)|un moment|un instant|déjame|déjeme|permítame|voy a (?:ver|mirar|consultar|comprobar)|je (?:regarde|vérifie|cherche)|laissez-moi))`)
)

// useful returns the sentences that answer: no greeting, no "one moment", no question back, and nothing that is about one patron alone.
func (w *writer) useful(text string, m *masker) string {
	var lines []string
	text, stay := m.hide(text) // first: an address may have the marks that end sentences
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if farewell.MatchString(strings.TrimRight(line, ",.! ")) {
			break
		}
		line = strings.TrimSpace(salutation.ReplaceAllString(line, ""))
		var kept []string
		for _, s := range wholeSentences(line) {
			if strings.HasSuffix(s, "?") || waiting.MatchString(s) || !hasContact(s) && !tells(w.langs, s) {
				continue
			}
			if s = m.answer(s); s != "" {
				kept = append(kept, s)
			}
		}
		if len(kept) > 0 {
			lines = append(lines, strings.Join(kept, " "))
		}
	}
	text = strings.Join(lines, "\n")
	for i, s := range stay {
		text = strings.Replace(text, string(firstKept+rune(i)), s, 1)
	}
	return text
}

// wholeSentences splits a line into its sentences, each with the mark at its end.
func wholeSentences(line string) (out []string) {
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

// fillers are words that staff use while they look something up, and to end a chat.
var fillers = strings.Fields(`
	moment second sec minute check checking hold bear wait waiting welcome glad happy pleasure bye goodbye perfect lovely cool awesome
	wonderful nice day fine yes yeah yep no problem worries momento instante segundo espere enseguida nada perfecto vale adios instant patientez
	plaisir parfait revoir oui si
`)

// tellingWords returns the stems of the words that say something.
func tellingWords(langs []*analysis.Language, text string) map[string]bool {
	out := map[string]bool{}
	table := meaning.For(text)
	for _, t := range analysis.DetectLanguage(langs, text).Tokens(text) {
		if table.Says(t) >= meaning.Something && !slices.Contains(fillers, t.Word) {
			out[t.Term] = true
		}
	}
	return out
}

// sameWords reports whether two texts have nearly the same words.
func sameWords(a, b map[string]bool) bool {
	both := 0
	for w := range a {
		if b[w] {
			both++
		}
	}
	return both > 0 && 5*both >= 4*min(len(a), len(b))
}

// contact matches a web or e-mail address, or a number of four digits and more.
var contact = regexp.MustCompile(`https?://[^\s<>"]+|[^\s@<>"(),;:]+@[^\s@<>"(),;:]+|\+?\p{Nd}(?:[ ().\-/]{0,2}\p{Nd}){6,}|\p{Nd}{4,}`)

// contacts are addresses and numbers, squeezed, so that all their spellings are the same.
type contacts map[string]bool

func (c contacts) read(text string) {
	for _, s := range contact.FindAllString(text, -1) {
		c[squeeze(s)] = true
	}
}

// masker removes from texts what tells who asked.
type masker struct {
	names  []string
	public contacts
	given  contacts // what the patron wrote
}

func (w *writer) masker(who party, talk []said) *masker {
	m := &masker{public: w.public, given: contacts{}}
	for _, name := range who.names {
		for _, t := range analysis.DetectLanguage(w.langs, name).Tokens(name) {
			if !t.Stop { // "de la" is in every Spanish text
				m.names = append(m.names, name[t.Start:t.End])
			}
		}
	}
	for _, s := range talk {
		if s.patron {
			m.given.read(s.text)
		}
	}
	return m
}

// longQuestion is the length from which on the beginning of a question is left out if it is only the story before it.
const longQuestion = 120

// question masks what a patron asked.
func (m *masker) question(text string) string {
	if len(text) > longQuestion {
		all := wholeSentences(text)
		if i := slices.IndexFunc(all, func(s string) bool { return strings.HasSuffix(s, "?") }); i > 0 {
			text = strings.Join(all[i:], " ")
		}
	}
	return strings.TrimRight(dangling.ReplaceAllString(desk.RemovePersonalData(text, m.names...), ""), " ,;")
}

// dangling matches the end of an introduction whose name was removed.
var dangling = regexp.MustCompile(`(?i:[,.;]?\s*\b(?:i am|i['’]m|it is|it['’]s|this is|soy|je suis))[,.]?$`)

// Placeholders for contacts while a text is taken apart: they are neither letters nor digits, and in no text.
const (
	lostContact = '\uE000'
	firstKept   = '\uE001' // each that stays has one of its own
	lastKept    = '\uE3FF'
)

// hide replaces contacts with placeholders. The library's own and links stay.
func (m *masker) hide(text string) (hidden string, stay []string) {
	text = strings.Map(func(r rune) rune {
		if r >= lostContact && r <= lastKept {
			return -1
		}
		return r
	}, text)
	return contact.ReplaceAllStringFunc(text, func(s string) string {
		own := strings.TrimRight(s, ".,;:!?)")
		mark := firstKept + rune(len(stay))
		if mark <= lastKept && (m.public[squeeze(own)] || strings.HasPrefix(own, "http") && !m.tellsWho(own)) {
			stay = append(stay, own)
			return string(mark) + s[len(own):]
		}
		return string(lostContact) + s[len(own):]
	}), stay
}

func hasContact(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool { return r >= firstKept && r <= lastKept })
}

// answer masks a sentence of staff. One with a number or an address that isn't the library's own is about one patron, and without it
// it would say something else: then nothing is left.
func (m *masker) answer(text string) string {
	if strings.ContainsRune(text, lostContact) || squeeze(desk.RemovePersonalData(text)) != squeeze(text) {
		return ""
	}
	return doubled.ReplaceAllString(desk.RemovePersonalData(text, m.names...), "$1")
}

// doubled matches the commas on both sides of a name that was removed.
var doubled = regexp.MustCompile(`,(?:\s*([,.;!]))+`)

// tellsWho reports whether a link contains a name of the patron, or a number or an address that they wrote.
func (m *masker) tellsWho(link string) bool {
	if strings.Contains(link, "@") || squeeze(desk.RemovePersonalData(letters(link), m.names...)) != squeeze(letters(link)) {
		return true
	}
	key := squeeze(link)
	for c := range m.given {
		if len(c) >= 4 && strings.Contains(key, c) {
			return true
		}
	}
	return false
}

// letters returns a text without all that isn't a word.
func letters(s string) string {
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return !unicode.IsLetter(r) }), " ")
}
