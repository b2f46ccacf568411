// SPDX-License-Identifier: Apache-2.0

package mask

import "strings"

// Slug returns a term as it appears in a URL slug: its Latin letters and digits, joined with hyphens.
func Slug(term string) string {
	isSeparator := func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') }
	return strings.Join(strings.FieldsFunc(strings.ReplaceAll(foldPhrase(term), "'", ""), isSeparator), "-")
}

// SlugHas reports whether a slug has a term as whole words, or its possessive.
func SlugHas(slug, term string) bool {
	slug = "-" + Slug(slug) + "-"
	term = Slug(term)
	return term != "" && (strings.Contains(slug, "-"+term+"-") || strings.Contains(slug, "-"+term+"s-"))
}
