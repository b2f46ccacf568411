// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
)

// language is how the name of a reply ends that is the version of another one in a language: greeting.es, greeting.pt-br.
var language = regexp.MustCompile(`^(.+)\.([a-z]{2,3}(?:-[a-z]{2,4})?)$`)

// cannedFor reads the canned replies that the sender can use in a chat or ticket, with all their versions.
func (cc *commandContext) cannedFor(number uint64) []*desk.Canned {
	return read(cc, func(r desk.Reader) ([]*desk.Canned, error) { return r.CannedFor(number) })
}

// replies returns the canned replies that the sender can use, each once: with the text for the patron of a chat or ticket, and those first
// that are used most.
func (cc *commandContext) replies(inv invocation) []*desk.Canned {
	chat, _ := cc.chat(inv.chat)
	ticket, _ := cc.ticket(inv.ticket)
	return inLanguage(cc.cannedFor(inv.number()), localeOf(chat, ticket))
}

// localeOf returns the locale of the patron of a chat or a ticket. Both may be nil.
func localeOf(chat *desk.Chat, ticket *desk.Ticket) string {
	switch {
	case ticket != nil:
		return ticket.Locale
	case chat != nil:
		return chat.Locale
	}
	return ""
}

// inLanguage merges the versions of replies, and takes the text of each that fits a locale such as "es-MX".
func inLanguage(all []*desk.Canned, locale string) (out []*desk.Canned) {
	named := map[string]*desk.Canned{}
	for _, canned := range all {
		named[canned.Name] = canned
	}
	locale = strings.ToLower(strings.ReplaceAll(locale, "_", "-"))
	short, _, _ := strings.Cut(locale, "-")
	for _, canned := range all {
		if m := language.FindStringSubmatch(canned.Name); m != nil && named[m[1]] != nil {
			continue // a version of that one
		}
		fitting := *canned
		for _, ending := range []string{short, locale} {
			if version := named[canned.Name+"."+ending]; version != nil && ending != "" {
				fitting.Text = version.Text
			}
		}
		out = append(out, &fitting)
	}
	slices.SortStableFunc(out, func(a, b *desk.Canned) int { return cmp.Or(cmp.Compare(b.Uses, a.Uses), cmp.Compare(a.Name, b.Name)) })
	return out
}

// isNamed reports whether words name a reply: each begins a word of its name ("morn", "opening h" for opening-hours), or its whole name is
// among them ("good morning" for morning), as far as it is typed.
func isNamed(canned *desk.Canned, words string) bool {
	split := func(s string) []string {
		return strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	}
	typed, name := split(words), split(canned.Name)
	begins := func(w string) bool {
		return slices.ContainsFunc(name, func(n string) bool { return strings.HasPrefix(n, w) })
	}
	is := func(n string) bool {
		return slices.ContainsFunc(typed, func(w string) bool { return w == n || len(w) > 2 && strings.HasPrefix(n, w) })
	}
	all := func(words []string, fits func(string) bool) bool {
		return len(words) > 0 && !slices.ContainsFunc(words, func(w string) bool { return !fits(w) })
	}
	return all(typed, begins) || all(name, is)
}

// proposeReplies returns the replies that words name, or those that are used most, as they would be sent.
func (cc *commandContext) proposeReplies(inv invocation, words string) (out []desk.Proposal) {
	known := cc.placeholderValues(inv)
	for _, canned := range cc.replies(inv) {
		if len(out) < maxCanned && (words == "" || isNamed(canned, words)) {
			out = append(out, desk.Proposal{Kind: desk.ProposedReply, Title: canned.Name, Text: fillWith(canned.Text, known)})
		}
	}
	return out
}
