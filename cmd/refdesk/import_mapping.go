// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"refdesk/cluster/lib/textutil"
	"refdesk/cmd/internal/ctl"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/sheet"
)

// importMapping holds the user's choices for an import, in the form of a mapping file.
type importMapping struct {
	Encoding string `json:"encoding,omitempty"` // for a file that is not UTF-8

	Columns map[string]string            `json:"columns"` // heading → field; "" ignores the column
	Values  map[string]map[string]string `json:"values"`  // heading → value → choice; "" makes none

	Answers map[string]string `json:"answers,omitempty"` // ID of a doubt → choice; "" makes none
}

const maxMappingFile = 1 << 20

// load adds the choices in a mapping file.
func (m *importMapping) load(name string, names sheet.Headings) error {
	data, err := readUpTo(name, maxMappingFile)
	if err != nil {
		return err
	}
	text, _, err := sheet.Decode(data, "")
	if err != nil {
		return fmt.Errorf("%w; save the mapping as UTF-8", err)
	}

	var saved importMapping
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&saved); err != nil {
		return fmt.Errorf("not a file from --save-mapping: %w", err)
	}

	for _, heading := range slices.Sorted(maps.Keys(saved.Columns)) {
		if err := m.setColumn(heading+"="+saved.Columns[heading], names); err != nil {
			return err
		}
	}
	for heading, values := range saved.Values {
		for _, text := range slices.Sorted(maps.Keys(values)) {
			m.setValue(heading, text, values[text])
		}
	}
	maps.Copy(m.Answers, saved.Answers)
	m.Encoding = saved.Encoding
	return nil
}

// setColumn applies a choice of the form HEADING=FIELD.
func (m *importMapping) setColumn(choice string, names sheet.Headings) error {
	overrides, err := names.Overrides([]string{choice})
	for key, field := range overrides {
		maps.DeleteFunc(m.Columns, func(heading, _ string) bool { return sheet.Key(heading) == key })
		m.Columns[choice[:strings.LastIndexByte(choice, '=')]] = field
	}
	return err
}

// setValue replaces the choice for a value, in whichever spelling it was made.
func (m *importMapping) setValue(heading, text, choice string) {
	for other := range m.Values {
		if sheet.Key(other) == sheet.Key(heading) {
			heading = other
		}
	}
	if m.Values[heading] == nil {
		m.Values[heading] = map[string]string{}
	}

	text = textutil.Clean(text)
	folded := textutil.Fold(text)
	maps.DeleteFunc(m.Values[heading], func(other, _ string) bool { return textutil.Fold(other) == folded })
	m.Values[heading][text] = strings.TrimSpace(choice)
}

func (m *importMapping) given() sheet.Overrides {
	overrides := sheet.Overrides{}
	if m.Encoding != "" {
		overrides[sheet.EncodingKey] = m.Encoding
	}
	for heading, field := range m.Columns {
		overrides[sheet.Key(heading)] = field
	}
	for heading, values := range m.Values {
		for text, choice := range values {
			if choice != "" {
				overrides[sheet.ValueKey(heading, text)] = choice
			}
		}
	}
	for id, choice := range m.Answers {
		if choice != "" {
			overrides[sheet.AnswerKey(id)] = choice
		}
	}
	return overrides
}

// check rejects invalid choices, and choices for a column that the file lacks or that is ignored.
// Carrying on would drop the restrictions that they stand for.
func (m *importMapping) check(r sheet.Report) error {
	for heading, values := range m.Values {
		key := sheet.Key(heading)
		i := slices.IndexFunc(r.Values, func(c *sheet.ValueColumn) bool { return sheet.Key(c.Heading) == key })
		isRead := slices.ContainsFunc(r.Columns, func(c sheet.Column) bool { return sheet.Key(c.Heading) == key && c.Holds != "" })

		for text, choice := range values {
			switch {
			case choice == "":
			case i >= 0:
				if _, ok := r.Values[i].Find(choice); !ok {
					return fmt.Errorf("%q is not a choice for %q; the choices are %s", choice, text, optionList(r.Values[i].Target))
				}
			case !isRead && len(r.Columns) > 0 && heading != sheet.Labels:
				return fmt.Errorf("the column %q is missing or ignored, so its values cannot be mapped; add --map %q",
					heading, heading+"=FIELD")
			}
		}
	}
	return nil
}

// checkComplete returns an error that names the columns and values without a choice, if there are any.
func (m *importMapping) checkComplete(r sheet.Report) error {
	var flags []string
	var advice string
	for _, heading := range r.UnmappedColumns(m.given()) {
		flags = append(flags, fmt.Sprintf("--map %q", heading+"="))
		if r.LikelyField(heading) == "message" {
			advice = fmt.Sprintf(" (if %q holds the patrons' messages, add --map %q)", heading, heading+"=message")
		}
	}
	for _, c := range r.Values {
		for _, v := range c.Values {
			if v.NeedsChoice() {
				flags = append(flags, fmt.Sprintf("--value %q", c.Heading+"="+v.Text+"="+v.Choice))
			}
		}
	}

	if len(flags) == 0 {
		return nil
	}
	return fmt.Errorf("nothing was changed, because --strict needs every column and value to be mapped%s; "+
		"map these, or add them as they are to accept the defaults: %s", advice, strings.Join(flags, " "))
}

// unused describes the choices that apply to no row, such as those for a mistyped value.
func (m *importMapping) unused(r sheet.Report) (out []string) {
	left := m.given()
	for _, c := range r.Values {
		for _, v := range c.Values {
			delete(left, sheet.ValueKey(c.Heading, v.Text))
		}
	}

	for heading, values := range m.Values {
		for text := range values {
			if left[sheet.ValueKey(heading, text)] != "" {
				out = append(out, heading+"="+text)
			}
		}
	}
	slices.Sort(out)
	return out
}

// save writes the choices, the recognised columns, and a blank for each unmapped value and open doubt.
func (m *importMapping) save(name string, r sheet.Report) error {
	overrides := m.given()
	for _, c := range r.Columns {
		if _, chosen := overrides[sheet.Key(c.Heading)]; !chosen && c.Holds != "" {
			m.Columns[c.Heading] = c.Holds
		}
	}
	for _, c := range r.Values {
		for _, v := range c.Values {
			if v.NeedsChoice() {
				m.setValue(c.Heading, v.Text, "")
			}
		}
	}
	for _, d := range r.OpenDoubts() {
		m.Answers[d.ID] = ""
	}

	data, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(name, append(data, '\n'), 0o600)
}

func optionList(t sheet.Target) string {
	var ids []string
	for _, o := range t.Options {
		ids = append(ids, o.ID)
	}
	return strings.Join(ids, ", ")
}

// printValues prints each distinct value with its count and meaning.
func (in *invocation) printValues(r sheet.Report) {
	for _, c := range r.Values {
		fmt.Fprintf(in.stderr, "values of %q as %s (%.300s):\n", c.Heading, strings.ToLower(c.Name), optionList(c.Target))
		w := tabwriter.NewWriter(in.stderr, 0, 0, 2, ' ', 0)
		for _, v := range c.Values {
			fmt.Fprintf(w, "  %q\t%d\t%s%s\n", v.Text, v.Count, v.Choice, unmappedNote(v))
		}
		_ = w.Flush() // like the other writes to stderr

		if c.Unlisted > 0 {
			fmt.Fprintf(in.stderr, "  too many values to list; rows with others: %d\n", c.Unlisted)
		}
	}
}

func unmappedNote(v *sheet.Value) string {
	switch {
	case !v.NeedsChoice():
		return ""
	case v.Suggestion != "":
		return " (not mapped; perhaps " + v.Suggestion + ")"
	}
	return " (not mapped)"
}

func fieldList(names sheet.Headings) string {
	return strings.Join(slices.Sorted(maps.Keys(names)), ", ")
}

// withMappingHint says how to map the columns or values of a file that was rejected.
func (f fileFlags) withMappingHint(err error, r sheet.Report) error {
	switch {
	case ctl.Code(err) == adminapi.CodeAmbiguousDates:
	case ctl.Code(err) == adminapi.CodeOpenQuestions:
		return doubtsError(r.OpenDoubts())
	case r.MustChoose != "":
		return fmt.Errorf("%w:%s", err, columnChoiceHint(r))
	case r.MissingField != "":
		return fmt.Errorf("%w; if the file has no such column, add one headed %q; to map a column, add --map \"HEADING=FIELD\" (fields: %s)",
			err, r.MissingField, fieldList(f.names))
	case r.Unmapped() > 0:
		return fmt.Errorf("%w; %s", err, valueHint)
	case len(r.Columns) > 0:
		return fmt.Errorf("%w; to map a column, add --map \"HEADING=FIELD\" (fields: %s)", err, fieldList(f.names))
	}
	return err
}

const valueHint = `to map a value, add --value "HEADING=VALUE=CHOICE" or use --mapping`

// newImportMapping combines a mapping file, if any, with --map and --value, which take precedence.
func newImportMapping(names sheet.Headings, file string, columns, values []string) (*importMapping, error) {
	m := &importMapping{Columns: map[string]string{}, Values: map[string]map[string]string{}, Answers: map[string]string{}}
	if file != "" {
		if err := m.load(file, names); err != nil {
			return nil, fmt.Errorf("--mapping %s: %w", file, err)
		}
	}

	for _, choice := range columns {
		if err := m.setColumn(choice, names); err != nil {
			return nil, usagef("--map %w", err)
		}
	}
	for _, choice := range values {
		heading, rest, _ := strings.Cut(choice, "=")
		written, meaning, ok := strings.CutLast(rest, "=")
		if !ok {
			return nil, usagef("--value %q is not a value mapping; write \"HEADING=VALUE=CHOICE\"", choice)
		}
		m.setValue(heading, written, meaning)
	}
	return m, nil
}
