// SPDX-License-Identifier: Apache-2.0

package locale

import (
	"cmp"
	"strings"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"
)

// Match returns the tag of the best available language. Each preference is a language tag or an
// Accept-Language value, in descending priority. A requested region is kept in the result (en-IE),
// because it determines date and time formats.
func Match(preferences ...string) string { return builtin().Match(preferences...) }

// ContactPatronText returns the email text, in the preferred language, for contacting a patron who was
// matched by name only.
func ContactPatronText(preference string) string { return Get(Match(preference)).Mail["reach"] }

// Match is like the package-level Match, but chooses among the languages of s.
func (s *Set) Match(preferences ...string) string {
	tag := ""
	for _, preference := range preferences {
		want, _, err := language.ParseAcceptLanguage(strings.ReplaceAll(preference, "_", "-"))
		if err != nil || len(want) == 0 {
			continue
		}

		if tag == "" {
			if _, i, confidence := s.matcher.Match(firstPerLanguage(want)...); confidence > language.No {
				tag = s.languages[i].Tag
			}
		}

		if tag == "" {
			continue
		}

		base, _ := language.Make(tag).Base()
		for _, w := range want {
			b, _ := w.Base()
			if region, confidence := w.Region(); b == base && confidence == language.Exact && region.IsCountry() {
				if r := region.String(); !strings.HasSuffix(tag, "-"+r) {
					tag += "-" + r
				}
				return tag
			}
		}
	}

	return cmp.Or(tag, Base)
}

// firstPerLanguage keeps the first tag of each base language. Browsers in Taiwan send "zh-TW, zh",
// and the second tag would select Simplified Chinese.
func firstPerLanguage(tags []language.Tag) (out []language.Tag) {
	seen := map[language.Base]bool{}
	for _, t := range tags {
		if base, _ := t.Base(); !seen[base] {
			seen[base] = true
			out = append(out, t)
		}
	}
	return out
}

// NameOf returns the native name of any language, such as "español" for es-MX, or the tag itself if
// the name is unknown.
func NameOf(tag string) string {
	base, confidence := language.Make(tag).Base()
	if confidence == language.No {
		return tag
	}
	return cmp.Or(display.Self.Name(base), tag)
}
