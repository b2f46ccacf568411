// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// LibraryStats counts, for one library and month, its patrons' chats by who answered them, and
// the chats that its staff answered for other libraries.
type LibraryStats struct {
	Library     string
	Month       string // "2026-09"
	Chats       int    // started by its patrons
	ByOwnStaff  int    // answered by its own staff
	ByPartners  int    // answered by another library's staff
	ForPartners int    // other libraries' chats that its staff answered

	By, For map[string]int // ByPartners and ForPartners, by the other library
}

// Unanswered returns the number of the library's chats that were missed or never claimed.
func (f LibraryStats) Unanswered() int { return f.Chats - f.ByOwnStaff - f.ByPartners }

// LibraryStats returns statistics by library and month, including removed libraries. Admins get
// all libraries, and leads their own. Only the filter's From, To and Zone are used. Retention never
// removes the chat fields that it needs.
func (r Reader) LibraryStats(f StatsFilter) []LibraryStats {
	all := scan[Library](r.src, Range{})
	own := map[string]bool{}
	home := map[string]string{} // department ID to library ID
	for _, l := range all {
		own[l.ID] = Can(*r.who, ManageDepartment, l.object())
		for _, d := range l.Departments {
			home[d] = l.ID
		}
	}

	if !slices.ContainsFunc(all, func(l *Library) bool { return own[l.ID] }) {
		return nil
	}

	f.Zone = cmp.Or(f.Zone, time.UTC)
	groups := map[[2]string]*LibraryStats{}
	count := func(library, month string) *LibraryStats {
		k := [2]string{library, month}
		if groups[k] == nil {
			groups[k] = &LibraryStats{Library: library, Month: month, By: map[string]int{}, For: map[string]int{}}
		}
		return groups[k]
	}

	for chat := range countedChats(r.src, f) {
		library := home[chat.Department]
		if library == "" {
			continue
		}

		month := chat.Opened.Std().In(f.Zone).Format("2006-01")
		x := count(library, month)
		x.Chats++
		switch {
		case chat.MissedAt != 0 || chat.ClaimedAt == 0:
		case chat.Partner == "" || chat.Partner == library:
			x.ByOwnStaff++
		default:
			x.ByPartners++
			x.By[chat.Partner]++
			helper := count(chat.Partner, month)
			helper.ForPartners++
			helper.For[library]++
		}
	}

	var out []LibraryStats
	for k, x := range groups {
		if own[k[0]] {
			out = append(out, *x)
		}
	}

	slices.SortFunc(out, func(a, b LibraryStats) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), cmp.Compare(a.Library, b.Library))
	})
	return out
}
