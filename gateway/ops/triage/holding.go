// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
)

// maxHoldingRunes is the length above which a message is assumed to contain an answer.
const maxHoldingRunes = 160

// The patterns match whole clauses in lower case, without apostrophes.
const (
	courtesy = `please|pls|thanks|thank you|thanks? (you )?for (waiting|your patience)|sorry|ok|okay|sure|hi|hello|` +
		`por favor|gracias|sil vous pla[iî]t|svp|merci|bitte|danke|lütfen|будь ласка|من فضلك`
	shortTime = `((just|wait|give me|gimme|allow me|ill be|i need) )*(a|one|two|\d|a few|a couple of) ` +
		`(more |quick )?(mo|moments?|secs?|seconds?|mins?|minutes?|ticks?)`
	duration = `([2-9]|two|a few|a couple of) (secs|seconds|mins?|minutes)`
	lookUp   = `((just|quickly|go|and|double|try to) )*` +
		`(check|look|find|ask|search|investigate|(have|take) a (quick )?look|see (if|what|whether)|get back to you)`

	// Requests to wait. Other words would change their meaning: "hold on to the receipt".
	waitPhrases = shortTime + `|(hold on|hang on|bear with (me|us)|please hold|please wait)( (for )?` + shortTime + `)?|` +
		`moment|brb|let me see|(still |just )?(checking|looking)( now| for you)?|` +
		`(espera |espere |dame )?u[nm] (momento|momentito|segundo|minuto|instante|instant|moment)|une (minute|seconde)|` +
		`(einen )?(moment|augenblick)|bir (dakika|saniye)|(одну )?хвилинку|зачекайте|لحظة|[请請]?稍[等候](一下)?`

	// Announcements of work, which can go on in any way: "let me check the catalogue".
	workPhrases = `(let me|lemme|allow me to|ill|i will|ill have to|i need to|im going to) ` + lookUp + `|` +
		`(im|i am) (just |still )?(checking|looking (into|it up|that up|now|for)|searching|asking|(with|helping) another)|` +
		`((ill|i will) )?be (right back|(right )?with you)|looking into|` +
		`(d[eé]j[ae]me|perm[ií]t[ae]me|voy a) (ver|mirar|consultar|comprobar|buscar|preguntar)(lo)?|` +
		`je (regarde|v[eé]rifie|cherche|me renseigne)|(laissez moi|je vais) (regarder|v[eé]rifier|chercher)|` +
		`ich (schaue|prüfe)|vou (verificar|consultar)`

	// Apologies, which answer nothing if the message has no other content.
	apologyPhrases = `thanks? (you )?for (waiting|holding|your patience|bearing with (me|us))|` +
		`((im )?(so )?sorry|apologies) ((for|about) the (long )?(wait|delay)|(to keep|for keeping) you( waiting)?)`

	greetings = `(hi|hello|hey|hiya)( there)?|good (morning|afternoon|evening)|hola|bonjour|hallo`

	// Promises of a ticket, which staff have yet to create.
	ticketPhrases = `(let me|ill|i will|we will|im going to) (have to |need to )?(raise|create|open|make|log) a ticket`

	// Questions that a duration answers, unless they may be about the wait in this chat.
	durationQuestions = `how (long|far|soon|often|quickly|much time|many (minutes|seconds))`
	waitQuestions     = `you|wait|waiting|longer|(it|this|that) (going to |gonna )?(take|be)$|how long$`
)

var (
	courtesyRE         = lazyregexp.New(`^(` + courtesy + `|` + apologyPhrases + `)?$`)
	apologyRE          = lazyregexp.New(`^(` + apologyPhrases + `)$`)
	greetingRE         = lazyregexp.New(`^(` + greetings + `)$`)
	ticketRE           = lazyregexp.New(`\b(` + ticketPhrases + `)\b`)
	durationRE         = lazyregexp.New(`^(just )?` + duration + `$`)
	durationQuestionRE = lazyregexp.New(`\b(` + durationQuestions + `)\b`)
	waitQuestionRE     = lazyregexp.New(`\b(` + waitQuestions + `)\b`)

	holdingRE = lazyregexp.New(holdingPattern())
)

func holdingPattern() string {
	wait := `(` + waitPhrases + `)( (` + courtesy + `))*( (while|whilst|and i|and ill) .*)?`
	work := `(.* )?(` + workPhrases + `)( .*)?`
	return `^((yes|` + courtesy + `) )*(` + wait + `|` + work + `)$`
}

// Patron describes the recipient of a staff message.
type Patron struct {
	Name        string
	LastMessage string
	Waiting     bool // for an answer
}

// recentMessages limits how far back ReadPatron searches for the patron's last message.
const recentMessages = 5

// ReadPatron describes a chat's patron for IsHoldingReply.
func ReadPatron(r desk.Reader, chat *desk.Chat) (Patron, error) {
	patron := Patron{Name: chat.Name, Waiting: r.Waiter(chat).Since != 0}
	messages, err := r.ChatMessages(chat.Number, chat.MessageCount-min(chat.MessageCount, recentMessages), 0)
	for _, m := range messages {
		if m.From == desk.FromPatron && m.Kind == desk.TextMessage {
			patron.LastMessage = m.Text
		}
	}
	return patron, err
}

// askedForDuration reports whether the patron asked how long something other than this chat takes.
func (p Patron) askedForDuration() bool {
	question := strings.Join(splitWords(p.LastMessage), " ")
	at := durationQuestionRE().FindStringIndex(question)
	return at != nil && !waitQuestionRE().MatchString(question[at[0]:])
}

// withoutName returns the words of text, without the patron's name at the end.
func (p Patron) withoutName(text string) string {
	names := splitWords(p.Name)
	words := splitWords(text)
	for len(words) > 0 && slices.Contains(names, words[len(words)-1]) {
		words = words[:len(words)-1]
	}
	return strings.Join(words, " ")
}

// isGreeting reports whether text is only a greeting, with or without the patron's name.
func (p Patron) isGreeting(text string) bool {
	return greetingRE().MatchString(p.withoutName(text))
}

// IsHoldingReply reports whether a short staff message ends by asking the patron to wait, as in "Good
// question, let me check". Courtesies and the patron's name may follow. A bare apology or greeting,
// or the promise of a ticket, prolongs a wait, but does not start one.
//
// It is only a hint for sorting: a chat that it misjudges still goes to its owner to wrap up. Do not
// add phrases.
func IsHoldingReply(text string, patron Patron) bool {
	if utf8.RuneCountInString(text) > maxHoldingRunes {
		return false
	}

	message := strings.Join(splitWords(text), " ")
	if durationRE().MatchString(message) && patron.askedForDuration() {
		return false
	}
	if patron.Waiting && ticketRE().MatchString(message) {
		return true
	}

	// A greeting does answer a greeting.
	if patron.Waiting && patron.isGreeting(text) && !patron.isGreeting(patron.LastMessage) {
		return true
	}

	clauses := strings.FieldsFunc(strings.ReplaceAll(text, " - ", ","), func(r rune) bool {
		return strings.ContainsRune(".,;:!?…–—\n。，！،", r)
	})

	apologised := false
	for _, clause := range slices.Backward(clauses) {
		phrase := patron.withoutName(clause)
		if !courtesyRE().MatchString(phrase) {
			return holdingRE().MatchString(phrase)
		}
		apologised = apologised || apologyRE().MatchString(phrase)
	}
	return apologised && patron.Waiting
}

var dropApostrophes = strings.NewReplacer("'", "", "’", "")

// splitWords returns the words of text in lower case, without apostrophes.
func splitWords(text string) []string {
	return strings.FieldsFunc(strings.ToLower(dropApostrophes.Replace(text)), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

// EndsWithSavedReply reports whether text ends with the words of a saved reply, ignoring case and punctuation.
func EndsWithSavedReply(text, reply string) bool {
	words := splitWords(text)
	suffix := splitWords(reply)
	return len(suffix) > 0 && len(words) >= len(suffix) && slices.Equal(words[len(words)-len(suffix):], suffix)
}
