// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// LibraryFigures says how many chats a library's patrons began in a month and who answered them, and how many chats of others its staff answered.
type LibraryFigures struct {
	Library     string
	Month       string // "2026-09"
	Chats       int    // of its patrons
	AtHome      int    // answered by its own staff
	ByPartners  int    // answered by another library's staff
	ForPartners int    // another library's, answered by its staff

	By, For map[string]int // ByPartners and ForPartners, by the other library
}

// Unanswered returns how many chats of the library's patrons nobody answered while they were there.
func (f LibraryFigures) Unanswered() int { return f.Chats - f.AtHome - f.ByPartners }

// LibraryFigures counts who answered whose chats, by library and month: for administrators those of all libraries, for leads those of their own.
// Libraries that have left count, too. Of the filter, only the times and the zone count. A chat keeps what this needs for good.
func (r Reader) LibraryFigures(f FiguresFilter) []LibraryFigures {
	all := scan[Library](r.src, Range{})
	own := map[string]bool{}
	home := map[string]string{} // the libraries by department
	for _, l := range all {
		own[l.ID] = Can(*r.who, RunDepartment, l.object())
		for _, d := range l.Departments {
			home[d] = l.ID
		}
	}
	if !slices.ContainsFunc(all, func(l *Library) bool { return own[l.ID] }) {
		return nil
	}
	f.Zone = cmp.Or(f.Zone, time.UTC)
	groups := map[[2]string]*LibraryFigures{}
	count := func(library, month string) *LibraryFigures {
		k := [2]string{library, month}
		if groups[k] == nil {
			groups[k] = &LibraryFigures{Library: library, Month: month, By: map[string]int{}, For: map[string]int{}}
		}
		return groups[k]
	}
	for page := range opened(r.src, f, chatOpened) {
		for _, chat := range page {
			library := home[chat.Department]
			if chat.Practice() || library == "" {
				continue
			}
			month := chat.Opened.Std().In(f.Zone).Format("2006-01")
			x := count(library, month)
			x.Chats++
			switch {
			case chat.MissedAt != 0 || chat.ClaimedAt == 0:
			case chat.Partner == "" || chat.Partner == library:
				x.AtHome++
			default:
				x.ByPartners++
				x.By[chat.Partner]++
				helper := count(chat.Partner, month)
				helper.ForPartners++
				helper.For[library]++
			}
		}
	}
	var out []LibraryFigures
	for k, x := range groups {
		if own[k[0]] {
			out = append(out, *x)
		}
	}
	slices.SortFunc(out, func(a, b LibraryFigures) int {
		return cmp.Or(cmp.Compare(a.Month, b.Month), cmp.Compare(a.Library, b.Library))
	})
	return out
}
