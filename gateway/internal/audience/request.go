// SPDX-License-Identifier: Apache-2.0

package audience

import (
	"regexp"
	"slices"
	"strings"
)

// A request to the team is a question to an indefinite group, in a line that never says "you". Staff
// also ask patrons such questions ("Is anyone hurt?", "Could someone else collect it?"), so it must be
// after help, knowledge or time, or speak of the patron in the third person. Only English is recognised.

// Parts of a request.
const (
	leadIn    = `^(?:(?:hi|hey|hello|all|team|guys|folks|ok|so|and|but|also|sorry|um+|ugh|hmm+|help|please|pls) )*`
	auxiliary = `(?:can|could|would|will|does|do|has|have|is|are)`
	anyone    = `any ?(?:one|body|1)`
	someone   = `some ?(?:one|body|1)`
	staffRole = `(?:a|any) (?:colleague|lead|supervisor|manager|librarian)`

	// group is the subject of a question, whose auxiliary may be dropped before "anyone".
	group = `(?:` + auxiliary + `(?: there)? (?:` + anyone + `|` + someone + `|` + staffRole + `)|` + anyone + `)`

	// filler may stand between subject and verb. "In the family" and "at home" may not: those people
	// are with the patron.
	filler = `(?: (?:else|here|around|online|please|pls|plz|just|quickly|possibly|maybe|ever|be|able to|happen to|want to|mind` +
		`|on (?:duty|shift|the desk)|(?:from|in) \pL+))*`

	helping = `(?:help|assist|advise|explain|answer|handle|cover|grab(?:b)?|approve|authori[sz]e|(?:double[- ])?check|look` +
		`|(?:jump|step|weigh) in|deal with|(?:tak(?:e|ing)|pick up) (?:over|this|him|her|my|a look|(?:a|the|the next) chat)` +
		`|have a look|(?:tell|show|remind) me|(?:give me|lend) a hand)(?:ing)?`
	knowing = `(?:knows?|remembers?|recalls?|understands?|speaks?|familiar|good (?:at|with)|dealt with|(?:seen|come across|had) this` +
		`|(?:got|have) (?:an? |any )?(?:ideas?|clue|experience))`
	havingTime = `(?:free|available|(?:got|have) (?:time|a (?:sec|second|min|minute|moment)))`
	wanted     = `(?:` + helping + `|` + knowing + `|` + havingTime + `)\b`
)

var (
	// requestRE matches a clause that is a request by itself.
	requestRE = regexp.MustCompile(leadIn + `(?:` +
		group + filler + ` ` + wanted +
		`|is there (?:` + anyone + `|` + someone + `)` + filler + ` (?:who|that)(?: can| could)? ` + wanted +
		`|` + someone + ` (?:please |pls )?(?:help|take (?:this|over))\b` +
		`|who(?: here| else)?(?: can| could| wants to| is|'s)? ` + wanted + ` \pL` +
		`|` + anyone + `\?)`)

	// notRequestRE matches clauses that only begin like one: a statement about anyone, or a question about
	// what is already happening.
	notRequestRE = regexp.MustCompile(`^` + anyone + ` (?:able|familiar|from|in|\pL+ing)\b[^?]* (?:can|may|must|should|will|is)\b[^?]*$` +
		`|^(?:is \pL+|who is|who's)(?: else)? \pL+ing\b`)

	openQuestionRE = regexp.MustCompile(leadIn + `(?:` + auxiliary + ` (?:` + anyone + `|` + someone + `)|who|(?:what|how) (?:do|should) (?:i|we))\b`)
	aboutPatronRE  = regexp.MustCompile(`\b(?:(?:this|my) patron|this (?:guy|lady|dude))\b`)

	// teamRE matches a line that calls the team and goes on to ask something.
	teamRE = regexp.MustCompile(`^(?:(?:hi|hey|hello) (?:team|colleagues)\b|(?:team|colleagues|folks|guys)[,:]).*\?`)

	secondPersonRE = regexp.MustCompile(`\b(?:you|yours?|yourself|yourselves|u|ur)\b`)
	quotationRE    = regexp.MustCompile(`"[^"]*"|“[^”]*”|«[^»]*»|\S+://\S+|^>.*`)
	clauseRE       = regexp.MustCompile(`[^.,;:!?()…–—]+\??`)

	// normalizer also removes the uses of "you" that do not point to the patron.
	normalizer = strings.NewReplacer("’", "'", " - ", ", ", "thank you", "thanks", "any of you ", "anyone ", "one of you ", "someone ")

	// keywords spare most replies the regular expressions. Every request has one of them.
	keywords = strings.Fields("any some who patron guy lady dude team colleague folks lead supervisor manager librarian")
)

// asksTeam reports whether a line is a request to the team.
func asksTeam(line string) bool {
	line = normalizer.Replace(strings.Join(strings.Fields(strings.ToLower(line)), " "))
	if !slices.ContainsFunc(keywords, func(word string) bool { return strings.Contains(line, word) }) {
		return false
	}

	line = quotationRE.ReplaceAllString(line, "_")
	if secondPersonRE.MatchString(line) {
		return false
	}

	aboutPatron := aboutPatronRE.MatchString(line)
	return teamRE.MatchString(line) || slices.ContainsFunc(clauseRE.FindAllString(line, -1), func(clause string) bool {
		clause = strings.TrimSpace(clause)
		if aboutPatron && openQuestionRE.MatchString(clause) {
			return true
		}
		return requestRE.MatchString(clause) && !notRequestRE.MatchString(clause)
	})
}
