// SPDX-License-Identifier: Apache-2.0

package locale

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/feature/plural"
	"golang.org/x/text/language"
	"golang.org/x/text/unicode/bidi"
)

// Texts maps message keys to translations. The CLDR plural form "other" is stored under the plain
// key, and the remaining forms under key:form, such as "wait.promised:one". The keys "dir" and
// "lang" hold the writing direction and language tag.
type Texts map[string]string

const (
	directionKey  = "dir"
	tagKey        = "lang"
	formSeparator = ":"
)

// pluralForms maps CLDR plural category names to their forms.
var pluralForms = map[string]plural.Form{
	"zero": plural.Zero, "one": plural.One, "two": plural.Two,
	"few": plural.Few, "many": plural.Many, "other": plural.Other,
}

// UnmarshalJSON decodes an object whose values are strings or objects of plural forms.
func (t *Texts) UnmarshalJSON(data []byte) error {
	var raw map[string]json.RawMessage
	if err := json.Unmarshal(data, &raw); err != nil {
		return errors.New("button, search, pages and mail must be objects with texts")
	}

	out := make(Texts, len(raw)+2)
	var errs []error
	for _, key := range slices.Sorted(maps.Keys(raw)) {
		var text string
		if json.Unmarshal(raw[key], &text) == nil {
			out[key] = text
			continue
		}

		var byForm map[string]string
		if err := json.Unmarshal(raw[key], &byForm); err != nil {
			errs = append(errs, fmt.Errorf(
				"the text %q must be a text in quotation marks, or an object with the forms one and other", key))
			continue
		}

		for form, text := range byForm {
			if _, ok := pluralForms[form]; !ok {
				errs = append(errs, fmt.Errorf(
					"the text %q has a form %q; the forms are zero, one, two, few, many and other", key, form))
			}
			if form == "other" {
				out[key] = text
			} else {
				out[key+formSeparator+form] = text
			}
		}

		if byForm["other"] == "" {
			errs = append(errs, fmt.Errorf("the text %q lacks the form \"other\"", key))
		}
	}

	*t = out
	return errors.Join(errs...)
}

// Fill returns the text for key with its {placeholders} replaced from name, value pairs. Values
// pass through Isolate so that they cannot reorder the surrounding words.
func (t Texts) Fill(key string, pairs ...string) string { return t.fill(t[key], pairs) }

// Count is like Fill, but selects the plural form for n and substitutes n for the placeholder name.
func (t Texts) Count(key, name string, n int, pairs ...string) string {
	text, ok := t[key+formSeparator+pluralFormOf(t[tagKey], n)]
	if !ok {
		text = t[key]
	}
	return t.fill(text, append([]string{name, strconv.Itoa(n)}, pairs...))
}

func (t Texts) fill(text string, pairs []string) string {
	values := make([]string, len(pairs))
	for i := range pairs {
		if i%2 == 0 {
			values[i] = "{" + pairs[i] + "}"
		} else {
			values[i] = t.Isolate(pairs[i])
		}
	}

	return strings.NewReplacer(values...).Replace(text)
}

// pluralFormOf returns the CLDR plural category of n in the given language.
func pluralFormOf(tag string, n int) string {
	form := plural.Cardinal.MatchPlural(language.Make(tag), n, 0, 0, 0, 0)
	for name, f := range pluralForms {
		if f == form {
			return name
		}
	}
	return "other"
}

// Isolate wraps value in Unicode bidi isolates (FSI, PDI) if its direction differs from that of t.
// Numbers need no isolation. URLs are left alone because email clients would include the control
// character in the link.
func (t Texts) Isolate(value string) string {
	rtl := t[directionKey] == "rtl"
	if strings.Contains(value, "://") {
		return value
	}

	for i := 0; i < len(value); {
		p, size := bidi.LookupString(value[i:])
		if size == 0 {
			break
		}
		i += size

		c := p.Class()
		disturbsRTL := c == bidi.L || c == bidi.ES || c == bidi.ON
		disturbsLTR := c == bidi.R || c == bidi.AL
		if (rtl && disturbsRTL) || (!rtl && disturbsLTR) {
			return "\u2068" + value + "\u2069"
		}
	}

	return value
}
