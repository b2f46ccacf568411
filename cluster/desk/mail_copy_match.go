// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
)

// Scanners reuse one Message-ID and one text for every email, so a copy must also have the subject and
// the files of the first. A copy that is missed only makes a second ticket, while a false match hides a
// question.

// hasSameSubjectAndFiles reports whether x has the subject and the files of e, apart from what mail
// servers and mailing lists change. m is the record of e's Message-ID.
func (s *state) hasSameSubjectAndFiles(x *IngestMail, m *mailID, e *TicketEntry) bool {
	switch {
	case e.Kind == EntryPublic: // staff's emailed reply, whose entry has neither
		return true
	case e.OriginalGone && e.Date == x.Date: // a new ticket would bring back what was redacted
		return true
	}

	masked, _ := s.maskLiveCards(x.Subject)
	first := parseTaggedSubject(e.Subject)
	second := parseTaggedSubject(masked)

	otherList := groupAddress(x.Others) != groupAddress(e.Others) || e.Auto == x.Kind.byPerson()
	if otherList { // a list may rewrite the subject's prefixes, remove files, and attach its footer
		sameTopic := strings.Contains(first.words, second.words) || strings.Contains(second.words, first.words)
		return sameTopic && isSubsetEitherWay(fileIdentities(e.Files, false), fileIdentities(x.Files, false))
	}

	// Two mailboxes may each add a tag of their own. In one mailbox, different tags are the sender's.
	sameTags := m.Group != x.Group || isSubsetEitherWay(first.tags, second.tags)
	return first.words == second.words && sameTags && slices.Equal(fileIdentities(e.Files, true), fileIdentities(x.Files, true))
}

// groupAddress returns the address of the mailing list among others, or "".
func groupAddress(others []OtherAddress) string {
	if i := slices.IndexFunc(others, func(o OtherAddress) bool { return o.Kind == AddressGroup }); i >= 0 {
		return lower(others[i].Email)
	}
	return ""
}

// taggedSubject is a subject in lower case, divided into what a server may have added and the rest.
type taggedSubject struct {
	tags  []string
	words string // with a space before and after each word
}

var (
	// enclosedTag matches "[EXTERNAL]", "{Spam?}" or "***SPAM***", but not a counter such as "(2)".
	enclosedTag = lazyregexp.New(`[\[({<*]+[^\[\](){}<>*\pL]*\pL[^\[\](){}<>*]*[\])}>*]+`)

	// leadingTag matches "Re:" or "External email -".
	leadingTag = lazyregexp.New(`^[^\pL\pN]*\pL[\pL ]{0,30}(:| - )`)
)

func parseTaggedSubject(subject string) (parsed taggedSubject) {
	cut := func(tag string) string {
		parsed.tags = append(parsed.tags, paddedWords(tag))
		return " "
	}

	rest := enclosedTag().ReplaceAllStringFunc(lower(subject), cut)
	for leadingTag().MatchString(rest) {
		rest = leadingTag().ReplaceAllStringFunc(rest, cut)
	}

	parsed.words = paddedWords(rest)
	return parsed
}

// paddedWords replaces punctuation, symbols and both ends of text with single spaces.
func paddedWords(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Number) })
	return " " + strings.Join(words, " ") + " "
}

// fileIdentities returns the names and sizes of files, with or without the text files.
func fileIdentities(files []MailFile, withText bool) (identities []MailFile) {
	for _, f := range files {
		if withText || !strings.HasPrefix(f.Type, "text/") {
			identities = append(identities, MailFile{Name: f.Name, Size: f.Size})
		}
	}
	return identities
}

// isSubsetEitherWay reports whether one of two short lists has all the elements of the other.
func isSubsetEitherWay[T comparable](a, b []T) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	return !slices.ContainsFunc(a, func(element T) bool { return !slices.Contains(b, element) })
}
