// SPDX-License-Identifier: Apache-2.0

package config

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/pelletier/go-toml/v2"

	"refdesk/cluster/desk/lazyregexp"
)

// maxSyntaxErrors limits the syntax errors reported per file, since each needs another parse.
const maxSyntaxErrors = 20

var (
	headerLine = lazyregexp.New(`^\s*\[\s*([^\[\]]+?)\s*\]`)
	valueLine  = lazyregexp.New(`^\s*([A-Za-z0-9_.-]+)\s*=\s*(.*?)\s*$`)
)

// dropSyntaxErrors blanks the lines whose values are invalid TOML and returns a problem for each.
// ok is false after any other syntax error, since parsing cannot continue past it.
func dropSyntaxErrors(name string, data []byte) (rest []byte, problems Problems, ok bool) {
	lines := bytes.Split(data, []byte("\n"))
	for len(problems) < maxSyntaxErrors {
		var all map[string]any
		err := toml.Unmarshal(bytes.Join(lines, []byte("\n")), &all)
		if err == nil {
			return bytes.Join(lines, []byte("\n")), problems, true
		}

		p := Problem{File: name, Text: err.Error()}
		var decodeErr *toml.DecodeError
		if !errors.As(err, &decodeErr) {
			return nil, append(problems, p), false
		}

		p.Line, _ = decodeErr.Position()
		p.Text = strings.TrimPrefix(decodeErr.Error(), "toml: ")
		if p.Line < 1 || p.Line > len(lines) {
			return nil, append(problems, p), false
		}
		if message := explainDuplicate(lines, p.Line); message != "" && strings.Contains(p.Text, "already") {
			p.Text = message
			return nil, append(problems, p), false
		}

		key, text := explainBadValue(lines, p.Line)
		if text == "" {
			return nil, append(problems, p), false
		}

		p.Key = key
		p.Text = text
		problems = append(problems, p)
		lines[p.Line-1] = nil
	}

	return nil, problems, false
}

// sectionOf returns the name and header line of the section that contains line. Lines are 1-based.
func sectionOf(lines [][]byte, line int) (name string, at int) {
	for at = line; at > 0; at-- {
		if m := headerLine().FindSubmatch(lines[at-1]); m != nil {
			return string(m[1]), at
		}
	}
	return "", 0
}

// explainDuplicate returns an error message if line repeats an earlier section or key, and ""
// otherwise.
func explainDuplicate(lines [][]byte, line int) string {
	section, head := sectionOf(lines, line)
	if head == line {
		for i := range line - 1 {
			if m := headerLine().FindSubmatch(lines[i]); m != nil && string(m[1]) == section {
				return fmt.Sprintf("the section [%s] is already defined on line %d; move these keys there and remove this line", section, i+1)
			}
		}
		return ""
	}

	key := valueLine().FindSubmatch(lines[line-1])
	if key == nil {
		return ""
	}

	for i := head; i < line-1; i++ {
		if m := valueLine().FindSubmatch(lines[i]); m != nil && bytes.Equal(m[1], key[1]) {
			return fmt.Sprintf("%s is already set on line %d; remove one of the two", key[1], i+1)
		}
	}
	return ""
}

// explainBadValue returns the key and an error message for an invalid TOML value, such as an
// unquoted string. It returns empty strings if the line is not a simple assignment.
func explainBadValue(lines [][]byte, line int) (key, text string) {
	m := valueLine().FindSubmatch(lines[line-1])
	if m == nil {
		return "", ""
	}

	key = string(m[1])
	if section, _ := sectionOf(lines, line); section != "" {
		key = section + "." + key
	}

	t := keyType(key)
	switch {
	case isTable(key):
		return "", ""
	case t == nil:
		return key, unknownText(key)
	}

	value, _, _ := strings.Cut(string(m[2]), " #")
	value = strings.Trim(strings.TrimSpace(value), `"'“”„‘’«»`)
	switch {
	case value == "" || (t.Kind() == reflect.Slice && strings.ContainsAny(value, `"'`)):
		return key, "write " + describeType(key)
	case t.Kind() == reflect.Slice:
		return key, fmt.Sprintf("each string needs quotes; write %s = %s", m[1], literal(t, strings.Trim(value, "[] ")))
	case t.Kind() == reflect.String || t == reflect.TypeFor[Duration]():
		return key, fmt.Sprintf("the string needs quotes; write %s = %s", m[1], quote(value))
	}

	return key, "write " + describeType(key)
}
