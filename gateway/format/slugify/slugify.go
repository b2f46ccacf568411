// SPDX-License-Identifier: Apache-2.0

// Package slugify derives short names from text: the slugs of FAQs, and the default IDs of departments,
// libraries and saved replies. Imports find stored records by these names, so the result for a text
// must not change.
package slugify

import (
	"strings"
	"unicode"

	"github.com/gosimple/unidecode"
	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"
)

// SlugFor appends the library ID to a slug that another FAQ already uses.
func SlugFor(library, slug string) string {
	library = library[:min(len(library), 30)]
	return slug[:min(len(slug), 63-len(library))] + "-" + library
}

// Slug derives a URL slug from a question. It strips accents, transliterates mostly non-Latin text,
// and joins the words with hyphens. It leaves out the words that exceed 60 bytes.
func Slug(question string) string {
	out := ""
	for i, w := range words(question) {
		if i == 0 {
			w = w[:min(len(w), 60)]
		}
		if len(out)+len(w) > 60 {
			break
		}
		out += "-" + w
	}

	return strings.TrimPrefix(out, "-")
}

// Uncut is like Slug, but keeps all words. The result is only for comparisons.
func Uncut(question string) string { return strings.Join(words(question), "-") }

func words(question string) []string {
	stripAccents := transform.Chain(norm.NFD, runes.Remove(runes.In(unicode.Mn)), norm.NFC)
	plain, _, err := transform.String(stripAccents, strings.ToLower(question))
	if err != nil {
		plain = strings.ToLower(question)
	}

	latin, others := 0, 0
	for _, r := range plain {
		switch {
		case unicode.Is(unicode.Latin, r):
			latin++
		case unicode.IsLetter(r):
			others++
		}
	}

	if others > latin {
		plain = strings.ToLower(unidecode.Unidecode(plain))
	}

	plain = strings.NewReplacer("'", "", "’", "").Replace(plain)
	return strings.FieldsFunc(plain, func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') })
}
