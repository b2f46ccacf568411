// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk/internal/mask"
)

// Person holds the search terms that identify a person to erase. At least one field is set.
type Person struct {
	Email string
	Name  string // as they gave it
	Card  string // library card number
	Phone string `since:"7"` // as ParsePhone returns it

	// Except has other people's names that contain Name, one per line. They are kept; see Reader.NamesContaining.
	Except string `since:"9"`
}

// minSearchTermLen is the minimum length of a name or card number. Shorter ones would match too much.
const minSearchTermLen = 4

func (p Person) check() error {
	for _, w := range []struct{ text, field string }{{p.Name, "name"}, {p.Card, "card"}} {
		if w.text != "" && (!isPlainText(w.text, 200) || searchTermLen(w.text, w.field == "card") < minSearchTermLen) {
			return refuseField(Invalid, w.field)
		}
	}
	if p.Phone != "" && !isPersonalPhone(p.Phone) {
		return refuseField(Invalid, FieldPhone)
	}
	return checkEmail(p.Email)
}

// searchTermLen returns the length of a name or card number. Chinese, Japanese and Korean characters
// are whole syllables and count twice. A card number's separators don't count.
func searchTermLen(term string, isCard bool) (n int) {
	for _, r := range strings.TrimSpace(term) {
		switch {
		case unicode.In(r, unicode.Han, unicode.Hangul, unicode.Hiragana, unicode.Katakana):
			n += 2
		case !isCard || !mask.IsNumberSeparator(r):
			n++
		}
	}
	return n
}

// SearchTerms returns the non-empty search terms.
func (p Person) SearchTerms() []string {
	return withoutString([]string{p.Email, p.Card, p.Name, PhoneDigits(p.Phone)}, "")
}

// xmlEscaper escapes text the same way as stored XML.
var xmlEscaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", "'", "&apos;")

// xmlEscaped returns the XML-escaped search terms, omitting those that escaping does not change.
func (p Person) xmlEscaped() (out Person) {
	for _, w := range []struct{ from, to *string }{{&p.Email, &out.Email}, {&p.Name, &out.Name}, {&p.Card, &out.Card}} {
		if escaped := xmlEscaper.Replace(*w.from); escaped != *w.from {
			*w.to = escaped
		}
	}
	out.Except = xmlEscaper.Replace(p.Except)
	return out
}

// hasAddress reports whether an address is the person's.
func (p Person) hasAddress(addr string) bool { return sameAddress(addr, p.Email) || p.HasPhone(addr) }

// matcher returns the matcher for the person's mentions.
func (p Person) matcher() mask.Person {
	return mask.Person{
		Email:     p.Email,
		Name:      p.Name,
		Card:      p.Card,
		Others:    p.Except,
		Phones:    PhoneSpellings(p.Phone),
		Inverted:  true,
		WholeName: true,
	}
}

// recordFilter returns a function that reports whether an encoded record may mention the person.
func (p Person) recordFilter() func(data []byte) bool {
	return p.matcher().Filter()
}

// redactFrom removes the person's address, number and name from a text, and reports whether it
// contained any of them.
func (p Person) redactFrom(text *string) (found bool) {
	*text, found = p.matcher().Redact(*text)
	return found
}

// redactFromEnd redacts a partial search term at the end of a text truncated by firstWords, and
// reports whether there was one.
func (p Person) redactFromEnd(text *string) (found bool) {
	*text, found = mask.RedactTruncated(*text, p.SearchTerms()...)
	return found
}

// redactMentions removes the person from a record, and reports whether it mentioned them.
func (p Person) redactMentions(src ReadTx, x record, level uint64) bool {
	matcher := p.matcherFor(src, x)
	return p.redactWith(x, level, nil, func(text *string) (found bool) {
		*text, found = matcher.Redact(*text)
		return found
	})
}

// matcherFor returns the matcher for a record. Where the patron's or sender's name differs from the
// person's only in accents, it keeps that spelling: Hùng and Hưng are different people.
func (p Person) matcherFor(src ReadTx, x record) mask.Person {
	matcher := p.matcher()
	if p.Name != "" && slices.ContainsFunc(namesOn(src, x), matcher.NearlyNamed) {
		matcher.ExactName = true
	}
	return matcher
}

// namesOn returns the names of a record's sender and of its conversation's patron, if it has them.
func namesOn(src ReadTx, x record) []string {
	switch x := x.(type) {
	case *Chat:
		return []string{x.Name}
	case *ChatMessage:
		return namesOn(src, loadOr(src, &Chat{Number: x.Chat}))
	case *File:
		return namesOn(src, loadOr(src, &Chat{Number: x.Chat}))
	case *Ticket:
		return []string{x.Name, hostOf(src, x).Name}
	case *TicketEntry:
		return append(namesOn(src, loadOr(src, &Ticket{Number: x.Ticket})), x.Name)
	case *Draft:
		return namesOn(src, loadOr(src, &Ticket{Number: x.Ticket}))
	}
	return nil
}
