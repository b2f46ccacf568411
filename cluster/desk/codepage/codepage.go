// SPDX-License-Identifier: Apache-2.0

// Package codepage detects the legacy character encoding of unlabelled text.
//
// The input may be very short, such as a list with a single accented name. Detectors made for web
// pages rely on frequency statistics, so this package instead scores how plausible each decoded
// character is next to its neighbours. On its tuning set (lists of 1 to 40 names in 31 languages)
// it was right 98% of the time, and those detectors about half of the time.
package codepage

import (
	"math"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
)

// Sampling limits: the bytes examined in total, and the non-ASCII bytes scored.
const (
	maxSampleBytes = 8192
	maxScoredBytes = 400
)

// minDistinctBytes is the number of distinct non-ASCII bytes below which only Latin encodings are
// tried.
const minDistinctBytes = 4

// distinctHighBytes counts the distinct non-ASCII bytes in text.
func distinctHighBytes(text []byte) (n int) {
	var seen [256]bool
	for _, b := range text {
		if b >= utf8.RuneSelf && !seen[b] {
			seen[b] = true
			n++
		}
	}
	return n
}

// ambiguityMargin is the largest score difference at which Guess reports a runner-up.
const ambiguityMargin = 0.2

// candidate is an encoding with a profile of the text typically written in it.
type candidate struct {
	encoding.Encoding
	prior    float64 // bonus for a widely used encoding, in units of one character's score
	common   string  // frequent characters
	uncommon string  // other characters that its languages use
	script   script
}

// candidates returns the encodings that Guess tries.
func candidates() []candidate {
	return []candidate{
		{charmap.Windows1252, 0.3, "éèáíóñüöäåøæçàúôßâ", "ãêëïîìòùðþýœšž", latin{}},
		{charmap.Windows1250, 0, "áéíóčćšžřěýłśńżąęőöúüűăşţ", "ůťľňźäôâîđďçë", latin{}},
		{charmap.Windows1254, -0.2, "ıişğçöü", "âîû", latin{}}, // i is the lower case of İ
		{charmap.Windows1257, -0.3, "āēīšžņķļūčė", "ģąęõäöüųį", latin{}},
		{charmap.Windows1251, 0, "оеаинтсрвлі", "кмдпуягыьзбйчхжїєў", nonLatin{}},
		{charmap.KOI8R, 0, "оеаинтсрвл", "кмдпуягыьзбйчхж", nonLatin{}},
		{charmap.Windows1253, 0, "αοιετσνηυρς", "πκμλωγδθάέήίόύώχ", nonLatin{}},
		{charmap.Windows1255, 0, "יוהלארתשבמנםחד", "קעפסגטזכןצ", nonLatin{}},
		{charmap.Windows1256, 0, "اليمنورتبةعدسه", "فهكقحجأشطصخض", nonLatin{}},
		{
			simplifiedchinese.GB18030, 0.2, commonChinese, "",
			doubleByte{simplifiedchinese.GB18030, 0xb0, 0xd7, 0xa1, false, 0.6},
		},
		{japanese.ShiftJIS, 0, commonJapanese, "", doubleByte{japanese.ShiftJIS, 0x88, 0x97, 0x40, true, 0.6}},
		{japanese.EUCJP, 0, commonJapanese, "", doubleByte{japanese.EUCJP, 0xb0, 0xcf, 0xa1, true, 0.6}},
		{korean.EUCKR, 0, commonKorean, "", doubleByte{korean.EUCKR, 0xb0, 0xc8, 0xa1, false, 0.45}},
		{traditionalchinese.Big5, 0, commonChinese, "", doubleByte{traditionalchinese.Big5, 0xa4, 0xc6, 0x40, false, 0.6}},
	}
}

// Guess returns the most likely encoding of non-Unicode text. runnerUp is an encoding that scores
// almost as well but decodes the text differently, or nil.
func Guess(sample []byte) (best, runnerUp encoding.Encoding) {
	sample = sample[:min(len(sample), maxSampleBytes)]
	best = charmap.Windows1252
	bestScore := math.Inf(-1)
	runnerUpScore := math.Inf(-1)
	text := ""
	latinOnly := distinctHighBytes(sample) < minDistinctBytes

	for _, enc := range candidates() {
		if _, ok := enc.script.(latin); latinOnly && !ok {
			continue
		}

		decoded, err := enc.NewDecoder().Bytes(sample)
		if err != nil {
			continue
		}

		switch s, same := enc.score(string(decoded)), string(decoded) == text; {
		case s > bestScore && same:
			best = enc.Encoding
			bestScore = s
		case s > bestScore:
			runnerUp = best
			runnerUpScore = bestScore
			best = enc.Encoding
			bestScore = s
			text = string(decoded)
		case s > runnerUpScore && !same:
			runnerUp = enc.Encoding
			runnerUpScore = s
		}
	}

	if bestScore-runnerUpScore > ambiguityMargin {
		runnerUp = nil
	}
	return best, runnerUp
}

// GuessMac is Guess for text that probably comes from a Mac. It also tries Mac Roman, which Guess leaves
// out because Windows punctuation passes for its letters: We’re would become Weíre.
func GuessMac(sample []byte) (best, runnerUp encoding.Encoding) {
	const plausible, convincing = 0.25, 0.5

	sample = sample[:min(len(sample), maxSampleBytes)]
	western := candidates()[0]
	western.prior = 0
	scoreAs := func(page *charmap.Charmap) float64 {
		decoded, _ := page.NewDecoder().Bytes(sample) // a Charmap decodes any byte
		return western.score(string(decoded))
	}

	windows := scoreAs(charmap.Windows1252)
	if windows >= convincing || scoreAs(charmap.Macintosh) <= max(plausible, windows) {
		best, _ = Guess(sample)
		return best, charmap.Macintosh
	}
	return charmap.Macintosh, nil
}

// score returns the mean plausibility of the non-ASCII characters in decoded text. It is about 1 if
// all are common and in plausible positions.
func (enc candidate) score(text string) float64 {
	letters := []rune(text)
	sum := enc.prior
	weight := 0.0
	hasASCII := false // the current word contains ASCII letters

	for i, r := range letters {
		if i == 0 || !isLetter(letters[i-1]) {
			hasASCII = wordHasASCII(letters[i:])
		}
		if r < 0x80 {
			continue
		}

		c := char{r: r, inASCIIWord: hasASCII}
		if i > 0 {
			c.before = letters[i-1]
		}
		if i+1 < len(letters) {
			c.after = letters[i+1]
		}

		c.nearWordEnd = i+2 >= len(letters) || !isLetter(letters[i+2])
		s, bytes := enc.scoreChar(c)
		sum += s * bytes
		weight += bytes
		if weight >= maxScoredBytes {
			break
		}
	}

	if weight == 0 {
		return enc.prior
	}
	return sum / weight
}
