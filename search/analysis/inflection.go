// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"strings"

	"github.com/blevesearch/bleve/v2/analysis/lang/pt"
	"github.com/blevesearch/snowballstem/french"
	"github.com/blevesearch/snowballstem/german"
	"github.com/blevesearch/snowballstem/portuguese"
	"github.com/blevesearch/snowballstem/spanish"
	"github.com/blevesearch/snowballstem/turkish"

	"refdesk/cluster/desk/lazyregexp"
)

// fullStemmers also conflate verb forms and stem changes, which Language.Stem misses in these
// languages. They take lowercase words with their accents.
var fullStemmers = map[string]func(string) string{
	"de": germanVerbStem,
	"es": snowball(spanish.Stem),
	"fr": snowball(french.Stem),
	"pt": snowball(portuguese.Stem),
	"tr": snowball(turkish.Stem),
	"uk": ukrainianStem,
}

// Stems returns the one or two stems of a token of text. Two words are forms of each other if they
// share a stem. Neither stemmer suffices alone: the light one misses verbs, and the full one fails
// on words typed without accents. Stems returns nil for numbers and words in another alphabet.
func (l *Language) Stems(t Token, text string) []string {
	if t.Script != Latin || !isStemmable(t.Word) {
		return nil
	}
	if l.stemmer == nil || strings.ContainsFunc(t.Word, isCyrillic) != l.cyrillic {
		return nil
	}

	stems := []string{l.Stem(t.Word)}
	if l.Code == "tr" {
		stems[0] = turkishRoot(t.Word)
	}

	if stemmer := fullStemmers[l.Code]; stemmer != nil {
		full := Fold(stemmer(t.SurfaceForm(text)))
		if full != stems[0] && len(full) >= minStemLength {
			stems = append(stems, full)
		}
	}
	return stems
}

// germanVerbEnding matches the endings with t that Snowball keeps, as in verlängert and bestellte.
var germanVerbEnding = lazyregexp.New(`^(\pL{4,}?)e?t(?:en?)?$`)

// germanInfix matches the ge or zu inside a separable verb, as in vorgemerkt and abzuholen.
var germanInfix = lazyregexp.New(`^(ab|an|auf|aus|ein|frei|mit|nach|vor|zur[uü]ck)(?:ge|zu)(\pL{3,}(?:t|en))$`)

var umlautDigraphs = strings.NewReplacer("aue", "aue", "eue", "eue", "que", "que", "ae", "a", "oe", "o", "ue", "u")

// FoldUmlautDigraphs folds ae, oe and ue in a lowercase German word as Fold does ä, ö and ü. It
// leaves words such as Dauer and Quelle alone.
func FoldUmlautDigraphs(word string) string { return umlautDigraphs.Replace(word) }

func germanVerbStem(word string) string {
	word = germanInfix().ReplaceAllString(FoldUmlautDigraphs(word), "$1$2")
	return snowball(german.Stem)(germanVerbEnding().ReplaceAllString(word, "$1"))
}

var portugueseLightStem = lightStemmer(pt.NewPortugueseLightStemmerFilter())

// portugueseStem also handles plurals in -ões, which bleve recognises only with their accent.
func portugueseStem(word string) string {
	if rest, ok := strings.CutSuffix(word, "oes"); ok {
		word = rest + "ao"
	}
	return portugueseLightStem(word)
}

// turkishSuffix matches the last suffix of a folded word. Its groups hold the preceding letter that
// some suffixes require.
var turkishSuffix = lazyregexp.New(
	`(?:l[ae]r|m[ae]k|[mn][iu]z|d[ae](?:ki)?|yor|bilir|[iu]r|[aeiu]|([cfhkpst])t[ae](?:ki)?|([aeiou])(?:yl[ae]|[mnsy]))$`)

// turkishDevoiced undoes the softening of a final consonant before a vowel, as in kitap and kitabı.
var turkishDevoiced = map[byte]string{'b': "p", 'd': "t", 'g': "k"}

// turkishRoot strips suffixes from a folded word until none is left. Snowball often stops halfway
// (cezası becomes cezas), and cannot handle text typed without Turkish letters.
func turkishRoot(word string) string {
	for len(word) > minStemLength {
		const keep = minStemLength - 1
		shorter := word[:keep] + turkishSuffix().ReplaceAllString(word[keep:], "$1$2")
		if shorter == word || len(shorter) < minStemLength {
			break
		}
		word = shorter
	}

	if hard, ok := turkishDevoiced[word[len(word)-1]]; ok {
		return word[:len(word)-1] + hard
	}
	return word
}

func isCyrillic(r rune) bool { return 0x400 <= r && r <= 0x4ff }

var stripUkrainianEnding = suffixStemmer(strings.Fields(`
	а я у ю и і е є о ь ами ями ові еві ів ей ах ях ам ям ом ем єм ою ею єю ий ій ої ого ому им их ими
	ати яти ити іти ути увати ювати ав ив ув ував ала ила іла ула увала али или іли ули ували ало ило
	аю аєш ає аємо аєте ають ую уєш ує уємо уєте ують юю ює юють иш ить имо ите ать ять еш емо ете уть
	іть айте уйте ено ано`))

// ukrainianAlternations lists word endings that change the stem, with the stem's usual ending:
// бібліотеці and бібліотека, квиток and квитка.
var ukrainianAlternations = [][2]string{
	{"ці", "к"}, {"зі", "г"}, {"ок", "к"}, {"ець", "ц"}, {"ість", "ост"}, {"тей", "тт"},
}

// ukrainianStem is a suffix stemmer for Ukrainian, for which bleve has none.
func ukrainianStem(word string) string {
	word = Fold(word)
	for _, a := range ukrainianAlternations {
		if rest, ok := strings.CutSuffix(word, Fold(a[0])); ok {
			return rest + a[1]
		}
	}

	word = strings.TrimSuffix(word, "ся")
	word = strings.TrimSuffix(word, "сь")
	return stripUkrainianEnding(word)
}
