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
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/wording"
)

// index is an immutable search index over a directory file. It stores the file's text plus mostly
// integer offsets, so 200,000 patrons take about 30 MB.
type index struct {
	text      string
	rows      []uint32 // offset in text of each patron's line
	words     []string // distinct folded name words, sorted
	starts    []uint32 // the postings of words[i] are postings[starts[i]:starts[i+1]]
	postings  []uint32 // row numbers, with lastNameBit set for a word in a last name
	byEmail   []uint32 // row numbers sorted by email address
	byID      []uint32 // row numbers sorted by ID
	byOtherID []uint32
}

const lastNameBit = 1 << 31

// newIndex indexes a file written by Encode.
func newIndex(text string) (*index, error) {
	x := &index{text: text}
	body, ok := strings.CutPrefix(text, fileHeader)
	if !ok {
		return nil, errFormat
	}

	found := map[string][]uint32{}
	var emails, ids, otherIDs []keyedRow
	for offset := len(fileHeader); body != ""; {
		line, rest, ended := strings.Cut(body, "\n")
		p, err := parsePerson(line)
		if err != nil || !ended || len(x.rows) == desk.MaxPatrons {
			return nil, errFormat
		}

		row := uint32(len(x.rows))
		x.rows = append(x.rows, uint32(offset))
		for _, w := range nameWords(p.Last) {
			found[w] = append(found[w], row|lastNameBit)
		}

		for _, w := range append(nameWords(p.First), nameWords(p.PreferredName)...) {
			found[w] = append(found[w], row)
		}

		if key := emailKey(p); key != "" {
			emails = append(emails, keyedRow{key, row})
		}
		if key := idKey(p); key != "" {
			ids = append(ids, keyedRow{key, row})
		}
		if key := otherIDKey(p); key != "" {
			otherIDs = append(otherIDs, keyedRow{key, row})
		}

		offset += len(line) + 1
		body = rest
	}

	x.setPostings(found)
	x.byEmail = sortedRows(emails)
	x.byID = sortedRows(ids)
	x.byOtherID = sortedRows(otherIDs)
	return x, nil
}

// setPostings flattens a map from word to rows into words, starts and postings.
func (x *index) setPostings(found map[string][]uint32) {
	x.words = slices.Sorted(maps.Keys(found))
	for _, w := range x.words {
		x.starts = append(x.starts, uint32(len(x.postings)))
		x.postings = append(x.postings, found[w]...)
	}
	x.starts = append(x.starts, uint32(len(x.postings)))
}

// keyedRow is a row with its sort key.
type keyedRow struct {
	key string
	row uint32
}

func emailKey(p desk.Patron) string   { return strings.ToLower(p.Email) }
func idKey(p desk.Patron) string      { return sheet.Key(p.ID) }
func otherIDKey(p desk.Patron) string { return sheet.Key(p.OtherID) }

func sortedRows(all []keyedRow) []uint32 {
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

// without returns all patrons except those whose email address, ID or full name equals query.
func (x *index) without(query string) []desk.Patron {
	name := strings.Join(nameWords(query), " ")
	id := sheet.Key(query)
	var remaining []desk.Patron
	for r := range x.rows {
		p := x.person(uint32(r))
		same := strings.EqualFold(p.Email, query) || idKey(p) == id || otherIDKey(p) == id ||
			strings.Join(nameWords(p.FullName()), " ") == name
		if id == "" || !same { // a query without letters or digits matches nothing
			remaining = append(remaining, p)
		}
	}

	return remaining
}

// maxResults limits the patrons that a search returns.
const maxResults = 10

// maxWords limits the query words that are used.
const maxWords = 6

// search finds patrons by a prefix of their email address or ID, or by name words in any order. It
// returns up to maxResults matches, best first, and the total count.
func (x *index) search(text string) (found []desk.Patron, total int) {
	var rows []uint32
	switch id := sheet.Key(text); {
	case strings.Contains(text, "@"):
		rows = x.withPrefix(x.byEmail, emailKey, strings.ToLower(strings.TrimSpace(text)))
	case strings.ContainsAny(id, "0123456789"):
		rows = x.withPrefix(x.byID, idKey, id)
	}

	if len(rows) == 0 && !strings.Contains(text, "@") {
		rows = x.byName(nameWords(text))
	}
	if len(rows) == 0 {
		rows = x.withPrefix(x.byOtherID, otherIDKey, sheet.Key(text))
	}

	for _, r := range rows[:min(len(rows), maxResults)] {
		found = append(found, x.person(r))
	}
	return found, len(rows)
}

// withPrefix returns the rows whose key equals prefix or, if there are none, starts with it. rows
// must be sorted by key.
func (x *index) withPrefix(rows []uint32, key func(desk.Patron) string, prefix string) []uint32 {
	if prefix == "" {
		return nil
	}

	from := sort.Search(len(rows), func(i int) bool { return key(x.person(rows[i])) >= prefix })
	rows = rows[from:]
	same := sort.Search(len(rows), func(i int) bool { return key(x.person(rows[i])) > prefix })
	if same > 0 {
		return rows[:same]
	}
	return rows[:sort.Search(len(rows), func(i int) bool { return !strings.HasPrefix(key(x.person(rows[i])), prefix) })]
}

// Scores for a query word matching a name word. A match in a last name scores one more.
const (
	typoScore   = 2
	prefixScore = 4
	exactScore  = 8
)

// byName returns the rows whose names match all query words, best first. Whole words rank above
// prefixes, and typos are tolerated only if nothing else matches.
func (x *index) byName(query []string) []uint32 {
	if len(query) == 0 {
		return nil
	}

	query = query[:min(len(query), maxWords)]
	total := make([]uint8, len(x.rows))
	for i, w := range query {
		scores := make([]uint8, len(x.rows))
		if !x.scorePrefix(scores, w) || (i > 0 && !overlap(total, scores)) {
			x.scoreTypos(scores, w)
		}

		for r := range total {
			switch {
			case i > 0 && total[r] == 0, scores[r] == 0:
				total[r] = 0
			default:
				total[r] += scores[r]
			}
		}
	}

	var rows []uint32
	for r, n := range total {
		if n > 0 {
			rows = append(rows, uint32(r))
		}
	}

	// Ties keep the file's order, which is by name.
	slices.SortStableFunc(rows, func(a, b uint32) int { return cmp.Compare(total[b], total[a]) })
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

// scorePrefix scores the people who have a word with this prefix, and reports whether there are any.
func (x *index) scorePrefix(scores []uint8, prefix string) bool {
	i, _ := slices.BinarySearch(x.words, prefix)
	from := i
	for ; i < len(x.words) && strings.HasPrefix(x.words[i], prefix); i++ {
		score := uint8(prefixScore)
		if x.words[i] == prefix {
			score = exactScore
		}
		x.scoreWord(scores, i, score)
	}

	return i > from
}

// scoreTypos scores the people who have a word that differs by one typo.
func (x *index) scoreTypos(scores []uint8, word string) {
	if utf8.RuneCountInString(word) < 4 {
		return
	}

	query := []rune(word)
	for i, w := range x.words {
		if d := len(w) - len(word); d <= 4 && d >= -4 && wording.DiffersByOneTypo(query, []rune(w)) {
			x.scoreWord(scores, i, typoScore)
		}
	}
}

func (x *index) scoreWord(scores []uint8, word int, score uint8) {
	for _, p := range x.postings[x.starts[word]:x.starts[word+1]] {
		s := score
		if p&lastNameBit != 0 {
			s++
		}
		scores[p&^lastNameBit] = max(scores[p&^lastNameBit], s)
	}
}

// nameWords splits a name into folded words. Apostrophes don't separate words: O'Brien is obrien.
func nameWords(name string) []string {
	name = strings.Map(func(r rune) rune {
		switch {
		case strings.ContainsRune("'’‘ʼ`´", r):
			return -1
		case unicode.IsLetter(r), unicode.IsDigit(r), unicode.Is(unicode.M, r):
			return r
		}
		return ' '
	}, name)
	return strings.Fields(textutil.Fold(name))
}
