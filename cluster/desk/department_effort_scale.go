// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"
)

// readLevelNames are refdesk's short descriptions of the levels of Bella Karr Gerlich's READ Scale.
var readLevelNames = map[string]string{
	"1": "Directional", "2": "Basic", "3": "Some guidance", "4": "Several sources", "5": "In depth", "6": "Extended research",
}

// OptionLevel fixes the READ level that an option's name stands for.
type OptionLevel struct {
	Option string
	Level  uint8 // 0 = none
}

// IsReadScale reports whether the field holds READ scores.
func (f CustomField) IsReadScale() bool { return f.Name == "read" || f.Name == "scale" }

// OptionLabel returns an option as staff should see it: a bare READ level gets its description.
func (f CustomField) OptionLabel(option string) string {
	if name, ok := readLevelNames[option]; ok && f.IsReadScale() {
		return option + " · " + name
	}
	return option
}

// ReadLevel returns the READ level of a current or former option, or 0 if it has none. That is the
// number with which the option's first name began.
func (f *CustomField) ReadLevel(option string) uint8 {
	if i := slices.IndexFunc(f.Levels, func(l OptionLevel) bool { return l.Option == option }); i >= 0 {
		return f.Levels[i].Level
	}

	// Renames before level 7 are known only from Former, which lists the oldest names first.
	for _, c := range f.Former {
		if c.Was == option {
			option = c.Now
			break
		}
	}
	for _, c := range f.Former {
		if level := leadingLevel(c.Was); c.Now == option && level != 0 {
			return level
		}
	}
	return leadingLevel(option)
}

// ReadOption returns the current option for a READ level, or "".
func (f *CustomField) ReadOption(level uint8) string {
	for _, option := range f.Choices {
		if level != 0 && f.ReadLevel(option) == level {
			return option
		}
	}
	return ""
}

// leadingLevel returns the level with which a name begins, or 0.
func leadingLevel(name string) uint8 {
	digits := len(name) - len(strings.TrimLeft(name, digitsOnly))
	if digits != 1 || name[0] > '6' {
		return 0
	}
	return name[0] - '0'
}

// levelsAfter returns the Levels of the field that replaces f, which may be nil. Values are stored
// by name, so a name keeps its level once it has been used.
func (f *CustomField) levelsAfter(renames []FormerChoice) []OptionLevel {
	if f == nil || !f.IsReadScale() {
		return nil
	}

	levels := slices.Clone(f.Levels)
	fix := func(option string, level uint8) {
		if !slices.ContainsFunc(levels, func(l OptionLevel) bool { return l.Option == option }) {
			levels = append(levels, OptionLevel{option, level})
		}
	}

	for _, rename := range renames {
		if rename.Was == rename.Now || !slices.Contains(f.Choices, rename.Was) || invalidLabel(rename.Now) {
			continue
		}

		for _, option := range f.Choices {
			fix(option, f.ReadLevel(option))
		}
		for _, c := range f.Former {
			fix(c.Was, f.ReadLevel(c.Was))
		}
		if level := f.ReadLevel(rename.Was); level != 0 {
			fix(rename.Now, level)
		}
	}
	return levels[max(0, len(levels)-MaxChoices-maxFormerChoices):]
}

// readLevelOf returns the READ level among a question's stored values, or 0. d may be nil.
func (d *Department) readLevelOf(values []FieldValue) uint8 {
	for _, v := range values {
		f := d.CustomField(v.Name)
		if f == nil || !f.IsReadScale() {
			continue
		}

		superseded := f.Name == "scale" && fieldNamed(d.Fields, "read") != nil
		if _, chosen := d.Choice(v); chosen && !superseded {
			return f.ReadLevel(v.Value)
		}
	}
	return 0
}
