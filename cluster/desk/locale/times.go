// SPDX-License-Identifier: Apache-2.0

package locale

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Times holds a language's date and time formats as CLDR patterns.
type Times struct {
	Region string   `json:"region"` // default when the reader's region is unknown
	Date   string   `json:"date"`   // d MMMM y
	Time   string   `json:"time"`   // HH:mm
	Months []string `json:"months"` // month names as used within a date
	Halves []string `json:"halves"` // AM and PM

	// Optional patterns for a time within a sentence ("à 9 h 30") and for a full hour ("à 9 h").
	Sentence string `json:"sentence,omitempty"`
	Hour     string `json:"hour,omitempty"`

	Regions map[string]Region `json:"regions,omitempty"`
}

// Region holds regional overrides of the date and time patterns.
type Region struct {
	Date string `json:"date,omitempty"`
	Time string `json:"time,omitempty"`
}

// Date formats the date of at, using the region in tag (such as en-US).
func (l *Language) Date(tag string, at time.Time) string {
	return l.Times.format(cmp.Or(l.Times.Regions[regionOf(tag)].Date, l.Times.Date), at)
}

// Time formats the time of day of at, using the region in tag (such as en-US).
func (l *Language) Time(tag string, at time.Time) string {
	return l.Times.format(cmp.Or(l.Times.Regions[regionOf(tag)].Time, l.Times.Time), at)
}

func regionOf(tag string) string { return tag[strings.LastIndexByte(tag, '-')+1:] }

// format expands a CLDR pattern. Quoted text and characters that are not fields are copied
// literally.
func (t *Times) format(pattern string, at time.Time) string {
	var b strings.Builder
	for pattern != "" {
		if pattern[0] == '\'' {
			literal, rest, _ := strings.Cut(pattern[1:], "'")
			b.WriteString(literal)
			pattern = rest
			continue
		}

		n := 1
		for n < len(pattern) && pattern[n] == pattern[0] {
			n++
		}

		if field, ok := t.field(pattern[:n], at); ok {
			b.WriteString(field)
		} else {
			b.WriteString(pattern[:n])
		}
		pattern = pattern[n:]
	}

	return b.String()
}

// field returns the value of a pattern field such as MMMM. ok is false for an unsupported field.
func (t *Times) field(name string, at time.Time) (value string, ok bool) {
	switch name {
	case "y":
		return strconv.Itoa(at.Year()), true
	case "MMMM":
		return t.Months[at.Month()-1], true
	case "a":
		return t.Halves[at.Hour()/12], true
	case "M", "MM":
		return zeroPad(name, int(at.Month())), true
	case "d", "dd":
		return zeroPad(name, at.Day()), true
	case "H", "HH":
		return zeroPad(name, at.Hour()), true
	case "h", "hh":
		return zeroPad(name, (at.Hour()+11)%12+1), true
	case "mm":
		return zeroPad(name, at.Minute()), true
	}
	return "", false
}

// zeroPad formats n, padded to the width of field.
func zeroPad(field string, n int) string { return fmt.Sprintf("%0*d", len(field), n) }

// validate returns the validation errors of t.
func (t *Times) validate() (problems []string) {
	if len(t.Months) != 12 {
		problems = append(problems, fmt.Sprintf("times has %d months", len(t.Months)))
	}
	if len(t.Halves) != 2 {
		problems = append(problems, fmt.Sprintf("times has %d halves of the day, AM and PM", len(t.Halves)))
	}

	patterns := []string{t.Date, t.Time, t.Sentence, t.Hour}
	for _, r := range t.Regions {
		patterns = append(patterns, r.Date, r.Time)
	}

	if t.Date == "" || t.Time == "" {
		problems = append(problems, "times has no date or no time")
	}
	if len(problems) > 0 {
		return problems
	}

	isSeparator := func(r rune) bool { return r > unicode.MaxASCII || !unicode.IsLetter(r) }
	for _, p := range patterns {
		for i, part := range strings.Split(p, "'") {
			for name := range strings.FieldsFuncSeq(part, isSeparator) {
				if _, ok := t.field(name, time.Time{}); !ok && i%2 == 0 {
					problems = append(problems, fmt.Sprintf(
						"times: %q in %q is no field that can be written; put words between apostrophes", name, p))
				}
			}
		}
	}

	return problems
}
