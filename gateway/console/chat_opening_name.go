// SPDX-License-Identifier: Apache-2.0

package console

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/wording"
)

const (
	maxOpeningBytes = 400 // how much of a message openingNames examines
	maxOpeningWords = 4   // in a name
)

const (
	namePattern  = `[\pL\pN][\pL\pM\pN]*(?:[.'’_-][\pL\pM\pN]+)*`
	pausePattern = `(?:,| -| ?[–—])`
	monthPattern = `(?:january|february|march|april|may|june|july|august|september|october|november|december)\b`
)

var (
	// greetingRE captures the punctuation after a greeting.
	greetingRE = lazyregexp.New(`(?i)^(?:good )?(?:` + strings.Join(greetings, "|") + `)(?: there| again)?(?:([ ,.!–—-]*[,.!–—-]) ?| )`)

	nameWordRE = lazyregexp.New(`^ ?` + namePattern)

	// moreNamesRE matches the rest of a list of names, such as ", Ben and Lena".
	moreNamesRE = lazyregexp.New(`^(?:, \p{Lu}\pL*)*,? (?:and|or|&) ` + namePattern)

	// dateRE matches a month that a number or another month follows.
	dateRE = lazyregexp.New(`(?i)^` + monthPattern + `[ ,:–—-]*(?:\d|` + monthPattern + `)`)

	// setOffRE matches the punctuation between a form of address and more text.
	setOffRE = lazyregexp.New(`^(?:` + pausePattern + `| ?[:!]|\.\.\.|…)[^\pL\pN]*[\pL\pN]`)

	// sentenceEndRE matches the end of a sentence, or text without another word.
	sentenceEndRE = lazyregexp.New(`^(?: ?[.?]|[^\pL\pN]*$)`)

	// appositionRE matches a description of the subject, as in "Sam, our law librarian, will help". It
	// captures the rest of the sentence from its verb on.
	appositionRE = lazyregexp.New(`^` + pausePattern + ` ?(?:who|our|the|my|an?|your|one of|from|in|at) [^,–—.?!]*?` + pausePattern +
		` ?((?:will|would|can|could|should|may|might|had|did|said|wrote|sent|also|usually|\pL+s|\pL+ed)\b.*)`)

	// closingRE matches words that appositionRE mistakes for verbs.
	closingRE = lazyregexp.New(`^(?:thanks|cheers)\b`)

	// newClauseRE matches a word that starts a clause of its own, as in "Hi Sam I need a break".
	newClauseRE = lazyregexp.New(`^ (?:i|we|you|u|your|my|the|this|there|it|thanks|sorry|quick)\b`)
)

// modalNames are names that also start questions, as in "Hi may I have your card?".
var modalNames = []string{"may", "will"}

// openingNames returns the phrases with which text may begin by addressing someone, also after a
// greeting or a quotation. They are folded, and need not be names: "Yes, we do" gives "yes".
func openingNames(text string) (names []string) {
	opening := ownOpening(text)
	greeting := greetingRE().FindStringSubmatch(opening)
	if greeting != nil {
		opening = opening[len(greeting[0]):]
	}
	if dateRE().MatchString(opening) {
		return nil
	}

	end := 0
	for range maxOpeningWords {
		word := nameWordRE().FindString(opening[end:])
		if word == "" {
			break
		}

		end += len(word)
		name := textutil.Fold(opening[:end])
		rest := strings.ToLower(moreNamesRE().ReplaceAllString(opening[end:], ""))

		endsGreeting := greeting != nil && sentenceEndRE().MatchString(rest)
		runsOn := greeting != nil && greeting[1] == "" && newClauseRE().MatchString(rest) && !slices.Contains(modalNames, name)
		if endsGreeting || runsOn || followsAddress(rest) {
			names = append(names, name)
		}
	}
	return names
}

// ownOpening returns the start of text after any quoted lines, with its lines joined as sentences.
func ownOpening(text string) string {
	lines := wording.SplitLines(text)
	for len(lines) > 0 && strings.HasPrefix(lines[0], ">") {
		lines = lines[1:]
	}

	opening := desk.CutBytes(strings.TrimLeftFunc(strings.Join(lines, ". "), wording.IsInvisible), maxOpeningBytes)
	return strings.Join(strings.Fields(opening), " ")
}

// followsAddress reports whether rest, in lower case, makes the name before it a form of address.
func followsAddress(rest string) bool {
	if m := appositionRE().FindStringSubmatch(rest); m != nil {
		return startsWithRequest(m[1]) || closingRE().MatchString(m[1])
	}
	return setOffRE().MatchString(rest) || startsWithRequest(strings.TrimLeft(rest, "? "))
}

// startsWithRequest applies requestRE to the first clause only, so that it rejects the statement in
// "Sam is there until five, shall I book a slot?".
func startsWithRequest(text string) bool {
	clause, _, _ := strings.Cut(text, ",")
	return requestRE().MatchString(clause)
}
