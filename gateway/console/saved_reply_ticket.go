// SPDX-License-Identifier: Apache-2.0

package console

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/safelink"
)

// translationNameRE splits the name of a translated saved reply, such as greeting.es or
// greeting.pt-br, into base name and locale.
var translationNameRE = lazyregexp.New(`^(.+)\.([a-z]{2,3}(?:-[a-z]{2,4})?)$`)

// SplitReplyName splits a name such as greeting.es into its base name and language tag. Both are
// empty if the name has no language suffix.
func SplitReplyName(name string) (base, language string) {
	if m := translationNameRE().FindStringSubmatch(name); m != nil {
		return m[1], m[2]
	}
	return "", ""
}

// savedRepliesFor reads the saved replies available to the sender in a chat or ticket, including all
// translations.
func (cc *commandContext) savedRepliesFor(number uint64) []*desk.SavedReply {
	return read(cc, func(r desk.Reader) ([]*desk.SavedReply, error) { return r.SavedRepliesFor(number) })
}

// localizedReplies returns the sender's saved replies in the patron's language, most used first.
func (cc *commandContext) localizedReplies(inv invocation) []*desk.SavedReply {
	chat, _ := cc.chat(inv.chat)
	ticket, _ := cc.ticket(inv.ticket)
	return localizeReplies(cc.savedRepliesFor(inv.number()), localeOf(chat, ticket))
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

// localizeReplies returns one reply per base name, most used first, with the translation that best
// matches a locale such as "es-MX".
func localizeReplies(all []*desk.SavedReply, locale string) (out []*desk.SavedReply) {
	byName := map[string]*desk.SavedReply{}
	for _, savedReply := range all {
		byName[savedReply.Name] = savedReply
	}

	locale = strings.ToLower(strings.ReplaceAll(locale, "_", "-"))
	short, _, _ := strings.Cut(locale, "-")
	for _, savedReply := range all {
		if base, _ := SplitReplyName(savedReply.Name); byName[base] != nil {
			continue // a translation of another reply
		}

		localized := *savedReply
		for _, suffix := range []string{short, locale} {
			if version := byName[savedReply.Name+"."+suffix]; version != nil && suffix != "" {
				localized.Text = version.Text
			}
		}
		localized.Text = safelink.Unwrap(localized.Text) // earlier releases stored the wrappers
		out = append(out, &localized)
	}

	slices.SortStableFunc(out, func(a, b *desk.SavedReply) int {
		return cmp.Or(cmp.Compare(b.Uses, a.Uses), cmp.Compare(a.Name, b.Name))
	})
	return out
}

// matchesName reports whether words select a saved reply. Either every typed word is a prefix of a
// word in its name ("opening h" for opening-hours), or every word in its name was at least partly
// typed ("good morn" for morning).
func matchesName(savedReply *desk.SavedReply, words string) bool {
	split := func(s string) []string {
		return strings.FieldsFunc(strings.ToLower(s), func(r rune) bool {
			return !unicode.IsLetter(r) && !unicode.IsDigit(r)
		})
	}

	typed := split(words)
	name := split(savedReply.Name)
	startsNameWord := func(w string) bool {
		return slices.ContainsFunc(name, func(n string) bool { return strings.HasPrefix(n, w) })
	}

	wasTyped := func(n string) bool {
		return slices.ContainsFunc(typed, func(w string) bool { return w == n || (len(w) > 2 && strings.HasPrefix(n, w)) })
	}

	all := func(words []string, fits func(string) bool) bool {
		return len(words) > 0 && !slices.ContainsFunc(words, func(w string) bool { return !fits(w) })
	}
	return all(typed, startsNameWord) || all(name, wasTyped)
}

// allReplies is the limit for the staff pages, whose lists scroll.
const allReplies = math.MaxInt

// proposeReplies returns up to limit saved replies whose names match words, most used first, with
// placeholders filled in. If words is empty, all names match.
func (cc *commandContext) proposeReplies(inv invocation, words string, limit int) (out []desk.SuggestedAnswer) {
	known := cc.placeholderValues(inv)
	for _, savedReply := range cc.localizedReplies(inv) {
		if len(out) < limit && (words == "" || matchesName(savedReply, words)) {
			out = append(out, desk.SuggestedAnswer{
				Kind:  desk.SuggestedSavedReply,
				Title: savedReply.Name,
				Text:  expandPlaceholders(savedReply.Text, known),
			})
		}
	}

	return out
}
