// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"regexp"
	"strings"

	"refdesk/cluster/desk/locale"
)

// Texts are the texts of a language by key.
type Texts = locale.Texts

// Pseudo-locales for tests, made from the English texts: one with longer texts and accents, one
// from right to left. They are used only when requested by name.
const (
	pseudoLocale    = "en-XA"
	rtlPseudoLocale = "ar-XB"
)

// Locale returns the tag of the best available language for a list of preferences, each a language
// tag or an Accept-Language header.
func (p *Pages) Locale(preferences ...string) string {
	for _, w := range preferences {
		if w == pseudoLocale || w == rtlPseudoLocale {
			return w
		}
	}
	return p.latest().languages.Match(preferences...)
}

// Texts returns the texts of a locale that Locale has returned.
func (p *Pages) Texts(tag string) Texts {
	if tag == pseudoLocale || tag == rtlPseudoLocale {
		return pseudolocalize(p.latest().languages.Get(locale.Base).Pages, tag == rtlPseudoLocale)
	}
	return p.Language(tag).Pages
}

// Language returns the language of a locale that Locale has returned.
func (p *Pages) Language(tag string) *locale.Language { return p.latest().languages.Get(tag) }

// pseudolocalize returns a pseudo-locale's texts, which expose untranslated strings, narrow layouts
// and hard-coded text direction.
func pseudolocalize(t Texts, mirror bool) Texts {
	accents := strings.NewReplacer(
		"a", "á", "e", "ë", "i", "ï", "o", "õ", "u", "ü", "n", "ñ", "c", "ç", "A", "Å", "E", "É", "S", "Š",
	)
	segment := regexp.MustCompile(`\{[^}]*\}|[^{]+`) // a placeholder, or the text between placeholders

	out := make(Texts, len(t))
	for key, text := range t {
		text = segment.ReplaceAllStringFunc(text, func(s string) string {
			if s[0] == '{' {
				return s
			}
			return accents.Replace(s)
		})

		if mirror {
			out[key] = "شبه " + text
			continue
		}
		out[key] = "[" + text + strings.Repeat(" ·", len(text)/6) + "]"
	}

	for _, key := range []string{"dir", "lang", "times.region", "times.sentence", "times.hour"} {
		out[key] = t[key]
	}

	if mirror {
		out["dir"] = "rtl"
	}
	return out
}
