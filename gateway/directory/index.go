// SPDX-License-Identifier: Apache-2.0

package directory

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/sheet"
	"refdesk/gateway/wording"
)

// index searches a file. It holds the text of the file once and otherwise little more than numbers: 200,000 people take about
// 30 MB. It is immutable.
type index struct {
	text    string
	rows    []uint32 // where each person's line begins
	words   []string // of names, folded, sorted, each once
	first   []uint32 // where the people of each word begin in people; one more at the end
	people  []uint32 // rows; lastName marks a word of a last name
	byEmail []uint32 // rows sorted by address
	byID    []uint32 // rows sorted by id
}

const lastName = 1 << 31

// newIndex indexes a file written by Encode.
func newIndex(text string) (*index, error) {
	x := &index{text: text}
	body, ok := strings.CutPrefix(text, fileHeader)
	if !ok {
		return nil, errFormat
	}
	found := map[string][]uint32{}
	var emails, ids []keyedRow
	for at := len(fileHeader); body != ""; {
		line, rest, ended := strings.Cut(body, "\n")
		p, err := parsePerson(line)
		if err != nil || !ended || len(x.rows) == desk.MaxPatrons {
			return nil, errFormat
		}
		row := uint32(len(x.rows))
		x.rows = append(x.rows, uint32(at))
		for _, w := range words(p.Last) {
			found[w] = append(found[w], row|lastName)
		}
		for _, w := range words(p.First) {
			found[w] = append(found[w], row)
		}
		if key := emailKey(p); key != "" {
			emails = append(emails, keyedRow{key, row})
		}
		if key := idKey(p); key != "" {
			ids = append(ids, keyedRow{key, row})
		}
		at += len(line) + 1
		body = rest
	}
	x.fill(found)
	x.byEmail, x.byID = sorted(emails), sorted(ids)
	return x, nil
}

// fill stores the words of names in sorted order.
func (x *index) fill(found map[string][]uint32) {
	x.words = slices.Sorted(maps.Keys(found))
	for _, w := range x.words {
		x.first = append(x.first, uint32(len(x.people)))
		x.people = append(x.people, found[w]...)
	}
	x.first = append(x.first, uint32(len(x.people)))
}

// keyedRow is a row with its sort key.
type keyedRow struct {
	key string
	row uint32
}

func emailKey(p desk.Patron) string { return strings.ToLower(p.Email) }
func idKey(p desk.Patron) string    { return sheet.Key(p.ID) }

func sorted(all []keyedRow) []uint32 {
	slices.SortStableFunc(all, func(a, b keyedRow) int { return strings.Compare(a.key, b.key) })
	rows := make([]uint32, len(all))
	for i, k := range all {
		rows[i] = k.row
	}
	return rows
}

// person decodes the person of a row.
func (x *index) person(row uint32) desk.Patron {
	line, _, _ := strings.Cut(x.text[x.rows[row]:], "\n")
	p, _ := parsePerson(line) // newIndex has decoded it without error
	return p
}

// without returns all people except those with this address, id or full name.
func (x *index) without(who string) []desk.Patron {
	name, id := strings.Join(words(who), " "), sheet.Key(who)
	var left []desk.Patron
	for r := range x.rows {
		p := x.person(uint32(r))
		same := strings.EqualFold(p.Email, who) || sheet.Key(p.ID) == id || strings.Join(words(p.FullName()), " ") == name
		if id == "" || !same { // a text without letters and digits matches nobody
			left = append(left, p)
		}
	}
	return left
}

// maxFound is how many people a search returns.
const maxFound = 10

// maxWords is how many words of a search are used.
const maxWords = 6

// search finds people by the beginning of their address or id, or by their names in any order. It returns at most ten, the
// best first, and the number of all matches.
func (x *index) search(text string) (found []desk.Patron, total int) {
	var rows []uint32
	switch id := sheet.Key(text); {
	case strings.Contains(text, "@"):
		rows = x.withPrefix(x.byEmail, emailKey, strings.ToLower(strings.TrimSpace(text)))
	case strings.ContainsAny(id, "0123456789"):
		rows = x.withPrefix(x.byID, idKey, id)
	}
	if len(rows) == 0 && !strings.Contains(text, "@") {
		rows = x.byName(words(text))
	}
	for _, r := range rows[:min(len(rows), maxFound)] {
		found = append(found, x.person(r))
	}
	return found, len(rows)
}

// withPrefix returns the rows whose key has a prefix. If it is the whole key of some rows, only those are returned.
func (x *index) withPrefix(rows []uint32, by func(desk.Patron) string, start string) []uint32 {
	if start == "" {
		return nil
	}
	from := sort.Search(len(rows), func(i int) bool { return by(x.person(rows[i])) >= start })
	rows = rows[from:]
	same := sort.Search(len(rows), func(i int) bool { return by(x.person(rows[i])) > start })
	if same > 0 {
		return rows[:same]
	}
	return rows[:sort.Search(len(rows), func(i int) bool { return !strings.HasPrefix(by(x.person(rows[i])), start) })]
}

// Scores of a word by how it matches a word of a name. Last names count slightly more.
const (
	typoFits  = 2
	startFits = 4
	wordFits  = 8
)

// byName returns the people whose names match all words of a search, the best first: whole words before prefixes, and words
// with a typo only if nothing else matches.
func (x *index) byName(asked []string) []uint32 {
	if len(asked) == 0 {
		return nil
	}
	asked = asked[:min(len(asked), maxWords)]
	total := make([]uint8, len(x.rows))
	for i, w := range asked {
		fits := make([]uint8, len(x.rows))
		if !x.markPrefix(fits, w) || i > 0 && !overlap(total, fits) {
			x.markTypos(fits, w)
		}
		for r := range total {
			switch {
			case i > 0 && total[r] == 0, fits[r] == 0:
				total[r] = 0
			default:
				total[r] += fits[r]
			}
		}
	}
	var rows []uint32
	for r, n := range total {
		if n > 0 {
			rows = append(rows, uint32(r))
		}
	}
	slices.SortStableFunc(rows, func(a, b uint32) int { return cmp.Compare(total[b], total[a]) }) // the file is sorted by name
	return rows
}

func overlap(a, b []uint8) bool {
	for i := range a {
		if a[i] > 0 && b[i] > 0 {
			return true
		}
	}
	return false
}

// markPrefix scores the people who have a word with this prefix, and reports whether there are any.
func (x *index) markPrefix(fits []uint8, start string) bool {
	i, _ := slices.BinarySearch(x.words, start)
	from := i
	for ; i < len(x.words) && strings.HasPrefix(x.words[i], start); i++ {
		score := uint8(startFits)
		if x.words[i] == start {
			score = wordFits
		}
		x.mark(fits, i, score)
	}
	return i > from
}

// markTypos scores the people who have a word that differs by one typo.
func (x *index) markTypos(fits []uint8, word string) {
	if utf8.RuneCountInString(word) < 4 {
		return
	}
	asked := []rune(word)
	for i, w := range x.words {
		if d := len(w) - len(word); d <= 4 && d >= -4 && wording.OneTypo(asked, []rune(w)) {
			x.mark(fits, i, typoFits)
		}
	}
}

func (x *index) mark(fits []uint8, word int, score uint8) {
	for _, p := range x.people[x.first[word]:x.first[word+1]] {
		s := score
		if p&lastName != 0 {
			s++
		}
		fits[p&^lastName] = max(fits[p&^lastName], s)
	}
}

// words splits a name into folded words. Apostrophes don't separate words: O'Brien is obrien.
func words(name string) []string {
	name = strings.Map(func(r rune) rune {
		switch {
		case strings.ContainsRune("'’‘ʼ`´", r):
			return -1
		case unicode.IsLetter(r), unicode.IsDigit(r), unicode.Is(unicode.M, r):
			return r
		}
		return ' '
	}, name)
	return strings.Fields(sheet.Fold(name))
}
