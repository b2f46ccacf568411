// SPDX-License-Identifier: Apache-2.0

// Package colleague resolves a typed name to staff accounts, for commands, mentions and forms alike.
package colleague

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
)

// MatchQuality is how well a name matches. A better match hides all worse ones.
type MatchQuality uint8

// The qualities, from worst to best. All of them ignore case.
const (
	None       MatchQuality = iota
	Words                   // the starts of any words of a name, such as the surname
	Prefix                  // the start of the username or of a name
	Unaccented              // like Name or Username, if accents are ignored
	Name                    // the full, first or public name
	Username
)

// Whole reports whether a name was typed in full.
func (q MatchQuality) Whole() bool { return q >= Unaccented }

// Match returns the enabled staff who match a typed name best. More than one means that it is ambiguous.
func Match(typed string, staff []*desk.Staff) (found []*desk.Staff, best MatchQuality) {
	name := newSpelling(typed)
	if name.unaccented == "" {
		return nil, None
	}

	for _, p := range staff {
		switch q := name.quality(p); {
		case q > best:
			best = q
			found = []*desk.Staff{p}
		case q == best && q != None:
			found = append(found, p)
		}
	}
	return found, best
}

// spelling is a name in lower case with single spaces.
type spelling struct{ exact, unaccented string }

func newSpelling(name string) spelling {
	name = strings.ReplaceAll(strings.Join(strings.Fields(name), " "), "’", "'")
	return spelling{exact: strings.ToLower(norm.NFC.String(name)), unaccented: textutil.Fold(name)}
}

func (s spelling) quality(p *desk.Staff) (best MatchQuality) {
	if p.Disabled {
		return None
	}
	if p.Account == s.exact {
		return Username
	}

	first, _, _ := strings.Cut(p.Name, " ")
	for _, name := range slices.Compact([]string{p.Account, p.Name, first, p.PublicName}) {
		switch name := newSpelling(name); {
		case name.exact == s.exact:
			return Name
		case name.unaccented == s.unaccented:
			best = Unaccented
		case strings.HasPrefix(name.unaccented, s.unaccented):
			best = max(best, Prefix)
		case s.startsWordsOf(name):
			best = max(best, Words)
		}
	}
	return best
}

func (s spelling) startsWordsOf(name spelling) bool {
	for word := range strings.FieldsSeq(s.unaccented) {
		if !strings.Contains(" "+name.unaccented, " "+word) {
			return false
		}
	}
	return true
}
