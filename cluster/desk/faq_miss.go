// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"slices"
	"time"
)

// Patrons type anything into a search box, so a search without a result is treated as patron data:
// only the leads of the library on whose pages it occurred can read it, and it expires.

// missScopes returns the libraries of a search, with "" for the desk-wide pages.
func missScopes(libraries []string) []string {
	if len(libraries) == 0 {
		return []string{""}
	}
	return libraries
}

// mayReadMiss reports whether who may read a search that occurred in the given libraries.
func mayReadMiss(src ReadTx, who AccessSubject, libraries []string) bool {
	return slices.ContainsFunc(missScopes(libraries), func(library string) bool {
		if library == "" {
			return Can(who, WriteFAQ, sharedObject(src))
		}
		return Can(who, WriteFAQ, faqObject(src, library))
	})
}

// missRetention maps a library, or "" for the whole desk, to how long it keeps searches: the shortest
// retention period of its active departments, so that the privacy page of each one holds.
type missRetention map[string]time.Duration

func loadMissRetention(src ReadTx) missRetention {
	periods := missRetention{"": faqMissTTL}
	for _, d := range scan[Department](src, Range{}) {
		if d.Archived {
			continue
		}

		periods[""] = min(periods[""], d.RetentionPeriod())
		if l := libraryOf(src, d.ID); l != nil {
			periods[l.ID] = min(cmp.Or(periods[l.ID], faqMissTTL), d.RetentionPeriod())
		}
	}
	return periods
}

// of returns how long a search is kept that occurred in the given libraries.
func (periods missRetention) of(libraries []string) time.Duration {
	shortest := faqMissTTL
	for _, library := range missScopes(libraries) {
		shortest = min(shortest, cmp.Or(periods[library], periods[""]))
	}
	return shortest
}

// FAQMissDays returns for how many days a search without a result on a department's pages is kept.
// It is public information.
func (r Reader) FAQMissDays(department string) int {
	var libraries []string
	if l := libraryOf(r.src, department); l != nil {
		libraries = []string{l.ID}
	}

	period := loadMissRetention(r.src).of(libraries)
	return int(period / (24 * time.Hour))
}

// expireMisses removes a batch of expired searches, and returns their number.
func (s *state) expireMisses() int {
	periods := loadMissRetention(s.tx)
	return removeExpired(s, Range{}, func(m *FAQMiss) bool { return s.now.Sub(m.Last) >= periods.of(m.Libraries) })
}

// expireSettledMisses is like expireMisses for the searches that a lead has added to an FAQ or
// dismissed. The FAQ keeps the phrasing that the lead chose.
func (s *state) expireSettledMisses() (n int) {
	periods := loadMissRetention(s.tx)
	for _, state := range []PhrasingState{PhrasingAdded, PhrasingDismissed} {
		n += removeExpired(s, phrasingsIn(state), func(w *Phrasing) bool {
			return w.Query != "" && s.now.Sub(cmp.Or(w.Last, w.At)) >= periods.of(w.Libraries)
		})
	}
	return n
}
