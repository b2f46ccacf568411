// SPDX-License-Identifier: Apache-2.0

package locale

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/feature/plural"
	"golang.org/x/text/language"
)

var placeholder = regexp.MustCompile(`\{[^{}\s]*\}`)

// validate checks l against the base language and returns its missing translations and validation
// errors.
func (l *Language) validate(base *Language) (missing, problems []string) {
	if _, err := language.Parse(l.Tag); err != nil {
		problems = append(problems, "the file's name must be the tag of a language, such as pt or zh-Hant")
	}
	if l.Direction != "ltr" && l.Direction != "rtl" {
		problems = append(problems, fmt.Sprintf("the direction must be ltr or rtl, not %q", l.Direction))
	}

	for name, value := range map[string]string{"about": l.About, "name": l.Name, "english": l.English} {
		if strings.TrimSpace(value) == "" {
			problems = append(problems, fmt.Sprintf("%q is empty", name))
		}
	}

	problems = append(problems, l.Times.validate()...)
	for group, texts := range l.groups() {
		got := *texts
		want := *base.groups()[group]
		for key := range want {
			if strings.Contains(key, formSeparator) {
				continue
			}
			if _, ok := got[key]; !ok {
				missing = append(missing, group+": "+key)
				continue
			}

			_, pluralized := want[key+formSeparator+"one"]
			missing = append(missing, l.missingForms(group, got, key, pluralized)...)
		}

		for key := range got {
			plain, _, _ := strings.Cut(key, formSeparator)
			original, known := want[plain]
			if !known {
				problems = append(problems, fmt.Sprintf("%s has a text %q, which English doesn't have", group, key))
				continue
			}
			if strings.TrimSpace(got[key]) == "" {
				problems = append(problems, fmt.Sprintf("%s: the text %q is empty", group, key))
			}

			for _, p := range placeholder.FindAllString(got[key], -1) {
				if !strings.Contains(original, p) {
					problems = append(problems, fmt.Sprintf("%s: the text %q has the placeholder %s; in English it has %s",
						group, key, p, listPlaceholders(original)))
				}
			}
		}
	}

	slices.Sort(missing)
	slices.Sort(problems)
	return missing, problems
}

// listPlaceholders lists the placeholders of a text.
func listPlaceholders(text string) string {
	return cmp.Or(strings.Join(placeholder.FindAllString(text, -1), ", "), "none")
}

// missingForms returns the plural forms that a text lacks. A text needs them if it has any, or if
// the English text does (pluralized).
func (l *Language) missingForms(group string, texts Texts, key string, pluralized bool) (missing []string) {
	for form := range pluralForms {
		_, has := texts[key+formSeparator+form]
		pluralized = pluralized || has
	}

	if !pluralized {
		return nil
	}

	for form := range pluralForms {
		if _, has := texts[key+formSeparator+form]; !has && form != "other" && l.usesPluralForm(form) {
			missing = append(missing, fmt.Sprintf("%s: %s, the form %q", group, key, form))
		}
	}
	return missing
}

// usesPluralForm reports whether the language uses form for any number up to 200, the range that
// patrons see.
func (l *Language) usesPluralForm(form string) bool {
	tag := language.Make(l.Tag)
	for n := range 201 {
		if plural.Cardinal.MatchPlural(tag, n, 0, 0, 0, 0) == pluralForms[form] {
			return true
		}
	}
	return false
}

// fillMissing copies untranslated texts from base.
func (l *Language) fillMissing(base *Language) {
	for group, texts := range l.groups() {
		if *texts == nil {
			*texts = Texts{directionKey: l.Direction, tagKey: l.Tag}
		}

		translated := maps.Clone(*texts)
		for key, text := range *base.groups()[group] {
			plain, _, _ := strings.Cut(key, formSeparator)
			if _, has := translated[plain]; !has {
				(*texts)[key] = text
			}
		}
	}
}
