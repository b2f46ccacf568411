// SPDX-License-Identifier: Apache-2.0

package meaning

import (
	_ "embed"
	"math"
	"sort"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"refdesk/search/analysis"
)

// tableData is the table written by distil/main.py. As a string it stays in the binary's read-only
// data, which is paged in on demand.
//
//go:embed table.bin
var tableData string

// The sections of the table. English is separate because words such as "comment" and "die" mean
// something else in French and German.
var english, foreign, topics = parseTable(tableData)

// section is a sorted word list with one row per word. It is encoded as the word count and each
// word's end offset (little-endian uint32s), then the concatenated words, then the rows.
type section struct {
	numWords         int
	ends, text, rows string
	common           func() *analysis.Vocabulary
}

// rowSize is the size of a row: one byte for the log frequency, one for the vector's scale, and
// four bits per dimension.
const rowSize = 2 + Dims/2

func parseTable(data string) (first, second, third *section) {
	first, data = cutSection(data)
	second, data = cutSection(data)
	third, _ = cutSection(data)
	return first, second, third
}

func cutSection(data string) (p *section, rest string) {
	p = &section{numWords: uint32At(data, 0)}
	p.ends = data[4 : 4+4*p.numWords]
	data = data[4+4*p.numWords:]
	length := uint32At(p.ends, p.numWords-1)

	p.text = data[:length]
	data = data[length:]
	p.rows = data[:p.numWords*rowSize]

	p.common = sync.OnceValue(func() *analysis.Vocabulary { return analysis.NewVocabulary(p.commonWords) })
	return p, data[p.numWords*rowSize:]
}

// uint32At returns the i-th little-endian uint32 in list.
func uint32At(list string, i int) int {
	return int(list[4*i]) | int(list[4*i+1])<<8 | int(list[4*i+2])<<16 | int(list[4*i+3])<<24
}

func (s *section) word(row int) string {
	start := 0
	if row > 0 {
		start = uint32At(s.ends, row-1)
	}
	return s.text[start:uint32At(s.ends, row)]
}

// find returns the row of a word, or its insertion point if it is absent.
func (s *section) find(word string) (row int, found bool) {
	return sort.Find(s.numWords, func(i int) int { return strings.Compare(word, s.word(i)) })
}

// logFrequency returns the word's frequency in the training examples on a log2 scale, or 0 if it
// never occurs.
func (s *section) logFrequency(row int) int { return int(s.rows[row*rowSize]) }

// commonWords yields the words that occur at least twice in the training examples.
func (s *section) commonWords(yield func(string) bool) {
	for row := range s.numWords {
		if s.logFrequency(row) >= 2 && !yield(s.word(row)) {
			return
		}
	}
}

// add dequantizes the vector in row and adds it to v.
func (s *section) add(v *Vector, row int) {
	data := s.rows[row*rowSize+1 : (row+1)*rowSize]
	scale := float32(math.Exp2(float64(data[0])/16 - 16))
	for i := range Dims / 2 {
		v[2*i] += scale * (float32(data[1+i]&15) - 7.5)
		v[2*i+1] += scale * (float32(data[1+i]>>4) - 7.5)
	}
}

// addSubwords approximates an unknown word. It adds the vector of the longest substring that
// matches a known word apart from its suffix, then recurses on both remainders. This finds "book"
// in "bookmobile", and "kitapları" in "kitaplarımı".
func (s *section) addSubwords(v *Vector, word []rune) {
	if len(word) == 0 {
		return
	}

	if unicode.Is(unicode.Han, word[0]) {
		for _, r := range word {
			if row, ok := s.find(string(r)); ok {
				s.add(v, row)
			}
		}
		return
	}

	length := 3
	start := 0
	best := -1
	if unicode.Is(unicode.Arabic, word[0]) { // Arabic omits short vowels, so its words are shorter
		length--
	}

	for i := 0; i+length < len(word); i++ {
		for n := length + 1; i+n <= len(word); n++ {
			row := s.shortestWithPrefix(string(word[i : i+n]))
			if row < 0 {
				break
			}

			if utf8.RuneCountInString(s.word(row))-n <= (n-1)/2 {
				length = n
				start = i
				best = row
			}
		}
	}

	if best >= 0 {
		s.add(v, best)
		s.addSubwords(v, word[:start])
		s.addSubwords(v, word[start+length:])
	}
}

// shortestWithPrefix returns the row of the shortest of the first eight words with the prefix, or
// -1.
func (s *section) shortestWithPrefix(prefix string) (shortest int) {
	first, _ := s.find(prefix)
	shortest = -1
	for row := first; row < min(first+8, s.numWords) && strings.HasPrefix(s.word(row), prefix); row++ {
		if shortest < 0 || len(s.word(row)) < len(s.word(shortest)) {
			shortest = row
		}
	}
	return shortest
}
