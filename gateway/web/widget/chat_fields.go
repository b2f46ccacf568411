// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/locale"
	"refdesk/gateway/web"
	"refdesk/gateway/wording"
)

// chatField is a custom field on a department's pre-chat form. Its value is appended to the
// question as a separate line, so it appears in every staff client, the transcript, the ticket and
// search.
type chatField struct {
	Name      string   `json:"name"`
	Label     string   `json:"label"`
	Choices   []string `json:"choices,omitempty"`
	Required  bool     `json:"required,omitempty"`
	Multiline bool     `json:"multiline,omitempty"`

	Ask desk.QuestionPlacement `json:"-"`
}

// Limits of fields and their values.
const (
	maxFields        = 5
	maxFieldValues   = 10   // besides the department's own
	maxFieldValueLen = 2000 // code points
	maxLabel         = 100
)

// preChatFields returns a department's pre-chat questions. If it has none, those
// in the setting of earlier releases apply.
func preChatFields(rd desk.Reader, department string) []chatField {
	d, err := rd.Department(department)
	if err != nil || len(d.Questions) == 0 {
		return parseFields(rd.Setting(desk.FieldsSetting + department))
	}

	var out []chatField
	for _, q := range d.Questions {
		out = append(out, chatField{
			Name:      q.Name,
			Label:     q.Title(),
			Choices:   q.Choices,
			Required:  q.Required,
			Multiline: q.Multiline,
			Ask:       q.Ask,
		})
	}
	return out
}

// chosenOptions returns the answers to multiple-choice questions, which are stored for statistics.
func chosenOptions(fields []chatField, answers map[string]string) (out []desk.FieldValue) {
	for _, f := range fields {
		if value := cleanLine(answers[f.Name]); slices.Contains(f.Choices, value) {
			out = append(out, desk.FieldValue{Name: f.Name, Value: value})
		}
	}
	return out
}

// parseFields reads a department's setting. Invalid fields are left out, so that a wrong setting
// doesn't keep patrons from asking.
func parseFields(setting string) []chatField {
	var raw, out []chatField
	if setting == "" || json.Unmarshal([]byte(setting), &raw) != nil {
		return nil
	}

	for _, f := range raw {
		f.Name = cleanLine(f.Name)
		f.Label = cmp.Or(cleanLine(f.Label), f.Name)
		known := slices.ContainsFunc(out, func(o chatField) bool { return o.Name == f.Name })
		if f.Name == "" || known || tooLong(f.Name, maxLabel) || tooLong(f.Label, maxLabel) || len(out) == maxFields {
			continue
		}

		for i, c := range f.Choices {
			f.Choices[i] = cleanLine(c)
		}

		f.Choices = slices.DeleteFunc(f.Choices, func(c string) bool { return c == "" || tooLong(c, maxFieldValueLen) })
		out = append(out, f)
	}

	return out
}

func tooLong(s string, maxRunes int) bool { return utf8.RuneCountInString(s) > maxRunes }

// fitsMessage and fitsEntry report whether a question with its fields fits in a chat or a ticket.
func fitsMessage(text string) bool { return !tooLong(text, desk.MaxText) }
func fitsEntry(text string) bool   { return len(text) <= desk.MaxBody }

// withAllFields appends a form's fields and those of the embedding page to a chat's question. It also
// returns how many lines they take up, so that retention can delete them.
func withAllFields(
	question, lang string, fields []chatField, answers, pageFields map[string]string,
) (text string, fieldLines uint64, err error) {
	lines, err := formatFields(fields, answers)
	if err != nil {
		return "", 0, err
	}
	return appendFields(question, lines, lang, pageFields, fitsMessage)
}

// appendFields is like withAllFields for lines from formatFields, and any size limit.
func appendFields(
	question, lines, lang string, pageFields map[string]string, fits func(string) bool,
) (text string, fieldLines uint64, err error) {
	text = question
	if lines != "" {
		text += "\n" + lines
	}
	if !fits(text) {
		return "", 0, web.Invalid("fields", "Question and fields together are too long.")
	}

	text, err = withPageFields(text, lang, pageFields, fits)
	if err != nil || text == question {
		return text, 0, err
	}

	appended := strings.TrimPrefix(text, question+"\n\n")
	return text, uint64(strings.Count(appended, "\n") + 1), nil
}

// extraLines returns how many of a question's fieldLines follow the answers to the department's fields.
func extraLines(fieldLines uint64, fields []chatField, answers map[string]string) uint64 {
	for _, f := range fields {
		answer := fieldLine(f.Label, f.clean(answers[f.Name]))
		fieldLines -= min(fieldLines, uint64(strings.Count(answer, "\n")))
	}
	return fieldLines
}

func hasField(fields []chatField, name string) bool {
	return slices.ContainsFunc(fields, func(f chatField) bool { return f.Name == name })
}

// withExtraFields returns the department's fields in order, then the other answers' sorted by name.
func withExtraFields(fields []chatField, answers map[string]string) []chatField {
	all := slices.Clone(fields)
	for _, name := range slices.Sorted(maps.Keys(answers)) {
		if !hasField(fields, name) {
			all = append(all, chatField{Name: name, Label: cleanLine(name)})
		}
	}
	return all
}

// clean normalises an answer.
func (f chatField) clean(value string) string {
	if f.Multiline {
		return strings.TrimSpace(cleanText(value))
	}
	return cleanLine(value)
}

// formatFields validates answers, and returns a fieldLine for each.
func formatFields(fields []chatField, answers map[string]string) (string, error) {
	all := withExtraFields(fields, answers)
	if len(all)-len(fields) > maxFieldValues {
		return "", web.Invalid("fields", "There are too many fields.")
	}

	var lines strings.Builder
	for _, f := range all {
		value := f.clean(answers[f.Name])
		switch {
		case f.Label == "" || tooLong(f.Label, maxLabel):
			return "", web.Invalid("fields", "A field's name is too long or empty.")
		case isBlank(value) && f.Required:
			return "", web.Invalid("fields."+f.Name, "The field is required.")
		case value != "" && len(f.Choices) > 0 && !slices.Contains(f.Choices, value):
			return "", web.Invalid("fields."+f.Name, "This is not one of the options.")
		case tooLong(value, maxFieldValueLen):
			return "", web.Invalid("fields."+f.Name, "More than 2000 characters.")
		}

		lines.WriteString(fieldLine(f.Label, value))
	}
	return lines.String(), nil
}

// fieldLine formats a value, if there is one, on a new line. See desk.PreChatSpan.
func fieldLine(label, value string) string {
	if value == "" {
		return ""
	}
	return "\n" + wording.LabelledValue(label, value)
}

// withPageFields appends metadata from the embedding page to question. A localised heading, which
// the chat page recognises, separates it from the patron's words. The metadata is dropped if the
// result would be too long.
func withPageFields(question, lang string, values map[string]string, fits func(string) bool) (string, error) {
	heading := locale.Get(locale.Match(lang)).Pages["page.fields"]
	added, err := formatFields(nil, values)
	if err != nil {
		return "", web.Invalid("page_fields", "Send at most ten fields, with names of 100 characters and values of 2,000.")
	}

	whole := question + "\n\n" + heading + added
	if added != "" && fits(whole) {
		return whole, nil
	}

	return question, nil
}
