// SPDX-License-Identifier: Apache-2.0

// Package searchtext has the labels and suggestions that the Transcripts page and the bot show with
// search results.
package searchtext

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// Label returns who wrote an excerpt, or the name of its field.
func Label(l desk.MatchingMessage, patron string, staff func(string) string) string {
	author := cmp.Or(l.Name, "Staff")
	if l.By != "" {
		author = cmp.Or(staff(l.By), l.By)
	}

	switch l.Role {
	case string(desk.FromPatron):
		return cmp.Or(l.Name, patron, "Patron")
	case string(desk.FromStaff):
		return author
	case string(desk.FromSystem):
		return "Desk"
	case desk.FoundInNote, desk.FoundInForward:
		return author + " (" + l.Role + ")"
	}
	return l.Name
}

// StaffQuery returns query with a colleague's name turned into a staff: filter, or "" if it names none or
// has such a filter already. A plain name is only searched for in the text, and from: means the patron.
func StaffQuery(query string, staff []*desk.Staff) string {
	if strings.Contains(strings.ToLower(query), "staff:") {
		return ""
	}

	words := strings.Fields(query)
	inPhrase := false
	for i, word := range words {
		if filter, n := staffFilter(words[i:], staff); n > 0 && !inPhrase {
			return strings.Join(slices.Replace(words, i, i+n, filter), " ")
		}

		for _, r := range word {
			if strings.ContainsRune(`"“”`, r) {
				inPhrase = !inPhrase
			}
		}
	}
	return ""
}

// staffFilter returns the filter for the colleague whom the first n words name. n is 0 if there is none.
func staffFilter(words []string, staff []*desk.Staff) (filter string, n int) {
	first := strings.TrimPrefix(strings.ToLower(words[0]), "from:")
	first = strings.TrimSuffix(strings.ReplaceAll(strings.Trim(first, "@,"), "’", "'"), "'s")

	var accounts []string
	for _, p := range staff {
		name := strings.Fields(strings.ToLower(p.Name))
		isFirstName := len(name) > 0 && name[0] == first
		isLastName := len(name) > 0 && name[len(name)-1] == first
		if isFirstName && len(name) > 1 && slices.EqualFunc(name[1:], words[1:min(len(name), len(words))], strings.EqualFold) {
			return "staff:" + p.Account, len(name)
		}
		if isFirstName || isLastName || p.Account == first {
			accounts = append(accounts, p.Account)
		}
	}

	switch len(accounts) {
	case 0:
		return "", 0
	case 1:
		return "staff:" + accounts[0], 1
	}
	return "staff:" + first, 1 // the filter takes names too
}
