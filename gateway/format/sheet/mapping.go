// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/textutil"
)

// Option is one meaning that a value can have. ID is used in forms, flags and mapping files.
type Option struct{ ID, Label string }

// Target is what the values of a column are mapped to, such as a role.
type Target struct {
	Name    string
	Options []Option // the first is the safe outcome, which unmapped values get
}

// Find returns the option with the given ID or label.
func (t Target) Find(name string) (Option, bool) {
	i := slices.IndexFunc(t.Options, func(o Option) bool { return strings.EqualFold(o.ID, name) })
	if i < 0 {
		i = slices.IndexFunc(t.Options, func(o Option) bool { return strings.EqualFold(o.Label, name) })
	}
	if i < 0 {
		return Option{}, false
	}
	return t.Options[i], true
}

// Guess is an importer's reading of a value. The zero Guess leaves the value unmapped.
type Guess struct {
	option       string
	sure, likely bool
	assumed      bool
}

// SureGuess preselects an option.
func SureGuess(option string) Guess { return Guess{option: option, sure: true} }

// LikelyGuess preselects an option in unattended imports, and only suggests it in a review.
func LikelyGuess(option string) Guess { return Guess{option: option, likely: true} }

// AssumedGuess is LikelyGuess for a value that the importer doesn't know, so the value still needs a choice.
func AssumedGuess(option string) Guess { return Guess{option: option, likely: true, assumed: true} }

// Suggest offers an option, but leaves the value unmapped.
func Suggest(option string) Guess { return Guess{option: option} }

// ValueColumn lists the distinct values of a column, in order of appearance.
type ValueColumn struct {
	Heading string
	Target
	Values   []*Value
	Unlisted int // rows whose values exceed the limits on Values
}

// Value is a distinct value of a column, and its meaning.
type Value struct {
	Text       string
	Count      int
	Choice     string    // ID of the option that applies
	Chosen     bool      // the user made the choice
	Preset     string    // ID of the preselected option, if any
	Assumed    bool      // Preset comes from AssumedGuess
	Suggestion string    // ID of a suggested option, if any
	Rows       []Warning `json:"-"` // line and label of the first MaxListedRows rows
}

// Mapped reports whether the value has a chosen or preselected meaning.
func (v *Value) Mapped() bool { return v.Chosen || v.Preset != "" }

// AllRows is the heading, with an empty value, under which one choice is made for a whole file.
const AllRows = "All rows"

// Labels is the heading for labels within a title or a name, such as "(draft)".
const Labels = "Label in text"

// MaxListedRows is the number of rows that a preview lists for one count.
const MaxListedRows = 500

const (
	maxColumnValues = 150  // listed per column, for preselected and for unmapped values each
	maxFileValues   = 1000 // listed per file, not counting the user's choices
	maxValueText    = 120  // bytes
)

// ValueKey returns the key in Overrides for a value of a column. It is a hash, so that stored choices
// are short and hold nothing from the file.
func ValueKey(heading, text string) string {
	return fmt.Sprintf("value-%.8x", sha256.Sum256([]byte(Key(heading)+"="+textutil.Fold(valueText(text)))))
}

var valueKey = lazyregexp.New(`^value-[0-9a-f]{16}$`)

// IsValueKey reports whether key has the form that ValueKey returns.
func IsValueKey(key string) bool { return valueKey().MatchString(key) }

// OverridesFrom converts stored choices, which are named by a heading or a ValueKey.
func OverridesFrom(choices []desk.FieldValue) Overrides {
	overrides := Overrides{}
	for _, c := range choices {
		if !IsValueKey(c.Name) {
			c.Name = Key(c.Name)
		}
		overrides[c.Name] = c.Value
	}
	return overrides
}

// valueText shortens a long value, keeping it distinct from others with the same beginning.
func valueText(text string) string {
	if len(text) > maxValueText {
		text = fmt.Sprintf("%s… %.4x", desk.CutBytes(text, maxValueText-20), sha256.Sum256([]byte(text)))
	}
	return strings.Clone(textutil.Clean(text))
}

// Mapper decides what the values in a file mean: the user's choice, or else a preselection, or else
// the safe outcome. It lists them in Report.Values.
type Mapper struct {
	report  *Report
	given   Overrides
	review  bool
	row     Warning
	columns map[[2]string]*mappedColumn // by heading and target
	listed  int
}

type mappedColumn struct {
	*ValueColumn
	byText map[string]*Value
	listed map[bool]int // by Value.NeedsChoice
}

// NewMapper returns a Mapper. review means that the user sees the mapping before importing.
func NewMapper(report *Report, overrides Overrides, review bool) *Mapper {
	return &Mapper{report: report, given: overrides, review: review, columns: map[[2]string]*mappedColumn{}}
}

// StartRow names the row to which the following calls of Map belong.
func (m *Mapper) StartRow(line int, label string) {
	m.row = Warning{Line: line, Text: strings.Clone(desk.CutBytes(label, 200))}
}

// Map counts a value and returns its meaning. It calls guess only for values that are not listed yet.
func (m *Mapper) Map(target Target, heading, text string, guess func() Guess) *Value {
	c := m.column(target, heading)
	text = valueText(text)
	v := c.byText[textutil.Fold(text)]
	if v == nil {
		v = m.decide(c, text, guess())
		m.list(c, v)
	}

	v.Count++
	if len(v.Rows) < MaxListedRows {
		v.Rows = append(v.Rows, m.row)
	}
	return v
}

// MapField is like Map for the cell that Row.Cell returns. It returns nil if that is empty.
func (m *Mapper) MapField(target Target, row Row, field string, guess func(heading, cell string) Guess) *Value {
	for heading, cell := range row.Cells(field) {
		if cell != "" {
			return m.Map(target, heading, cell, func() Guess { return guess(heading, valueText(cell)) })
		}
	}
	return nil
}

// HasMappedValue reports whether the user mapped a value.
func (m *Mapper) HasMappedValue(heading, text string) bool {
	return m.given[ValueKey(heading, text)] != ""
}

func (m *Mapper) column(target Target, heading string) *mappedColumn {
	id := [2]string{Key(heading), target.Name}
	if m.columns[id] == nil {
		c := &ValueColumn{Heading: heading, Target: target}
		m.columns[id] = &mappedColumn{c, map[string]*Value{}, map[bool]int{}}
		m.report.Values = append(m.report.Values, c)
	}
	return m.columns[id]
}

func (m *Mapper) decide(c *mappedColumn, text string, guess Guess) *Value {
	v := &Value{Text: text, Choice: c.Options[0].ID}
	name := m.given[ValueKey(c.Heading, text)]
	chosen, valid := c.Find(name)

	switch {
	case name != "" && !valid: // a mistyped restriction must not fall back to the preselection
		m.report.Warn(m.row.Line, "«%.64s» is not a choice for «%s» in the column «%.60s», so that value is not mapped",
			name, text, c.Heading)
	case guess.sure, guess.likely && !m.review:
		v.Preset = guess.option
		v.Assumed = guess.assumed
		v.Choice = guess.option
	default:
		v.Suggestion = guess.option
	}

	if name != "" && valid {
		v.Choice = chosen.ID
		v.Chosen = true
	}
	return v
}

// list adds a value to its column. Chosen values don't count towards the limits, so mapping some
// values reveals the next ones.
func (m *Mapper) list(c *mappedColumn, v *Value) {
	if !v.Chosen {
		if c.listed[v.NeedsChoice()] == maxColumnValues || m.listed == maxFileValues {
			c.Unlisted++
			return
		}
		c.listed[v.NeedsChoice()]++
		m.listed++
	}

	c.byText[textutil.Fold(v.Text)] = v
	c.Values = append(c.Values, v)
}
