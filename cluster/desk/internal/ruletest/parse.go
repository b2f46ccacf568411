// SPDX-License-Identifier: Apache-2.0

package ruletest

import (
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// split splits text at the separators outside quotes and brackets, and drops empty parts.
func split(text string, separator rune) (parts []string) {
	var depth, start int
	quoted := false
	for i, r := range text + string(separator) {
		switch {
		case r == '"':
			quoted = !quoted
		case quoted:
		case r == '(' || r == '[' || r == '{':
			depth++
		case r == ')' || r == ']' || r == '}':
			depth--
		case r == separator && depth == 0:
			if part := strings.TrimSpace(text[start:i]); part != "" {
				parts = append(parts, part)
			}
			start = i + 1
		}
	}

	if quoted || depth != 0 {
		panic("unbalanced quotes or brackets")
	}
	return parts
}

var namedArgument = regexp.MustCompile(`^[A-Z][\w.]*=`)

// setFields sets a struct's fields from Name=value arguments. The others fill its fields in order.
func (w *world) setFields(v reflect.Value, args []string) {
	next := 0
	for _, arg := range args {
		if !namedArgument.MatchString(arg) {
			w.set(v.Field(next), arg)
			next++
			continue
		}

		path, value, _ := strings.Cut(arg, "=")
		target := v
		for name := range strings.SplitSeq(path, ".") {
			target = field(target, name)
		}
		w.set(target, value)
	}
}

// field returns a field of a struct or, failing that, of a struct directly within it.
func field(v reflect.Value, name string) reflect.Value {
	found := v.FieldByName(name)
	for i := 0; !found.IsValid() && i < v.NumField(); i++ {
		if inner := v.Field(i); inner.Kind() == reflect.Struct {
			found = inner.FieldByName(name)
		}
	}

	if !found.IsValid() {
		panic(v.Type().String() + " has no field " + name)
	}
	return found
}

// set parses text as a value of the type of v, and stores it there.
func (w *world) set(v reflect.Value, text string) {
	v.SetZero()
	switch {
	case text == "-":
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		w.set(v.Elem(), text)
	case text[0] == '(':
		v.Set(must(w.query(node, items(text))).Convert(v.Type()))
	case v.Kind() == reflect.Struct && text[0] == '{':
		w.setFields(v, items(text))
	case v.Kind() == reflect.Struct: // the ID of a record
		w.set(v, "("+v.Type().Name()+" "+text+")")
	case v.Type() == reflect.TypeFor[[]byte]():
		v.SetBytes([]byte(w.parseString(text)))
	case v.Kind() == reflect.Slice:
		w.setList(v, text)
	case v.Kind() == reflect.String:
		v.SetString(w.parseString(text))
	case v.Kind() == reflect.Bool:
		v.SetBool(must(strconv.ParseBool(text)))
	case v.Type() == reflect.TypeFor[desk.Time]():
		v.SetInt(int64(w.parseTime(text)))
	case v.Type() == reflect.TypeFor[time.Duration]():
		v.SetInt(int64(parseDuration(text)))
	case v.Type() == reflect.TypeFor[desk.Role]() && desk.ParseRole(text) != 0:
		v.SetUint(uint64(desk.ParseRole(text)))
	case v.CanInt():
		v.SetInt(must(strconv.ParseInt(text, 10, 64)))
	default:
		v.SetUint(must(strconv.ParseUint(text, 10, 64)))
	}
}

// items returns the words within brackets.
func items(text string) []string { return split(text[1:len(text)-1], ' ') }

// cutCount removes the suffix "*N" of a repeated value.
func cutCount(text string) (value string, count int) {
	if parts := split(text, '*'); len(parts) == 2 {
		return parts[0], must(strconv.Atoi(parts[1]))
	}
	return text, 1
}

// setList parses "[a b]", a single element, or "[a%d]*N" for N numbered elements.
func (w *world) setList(v reflect.Value, text string) {
	if text[0] != '[' {
		text = "[" + text + "]"
	}

	text, count := cutCount(text)
	for n := range count {
		for _, item := range items(text) {
			element := reflect.New(v.Type().Elem()).Elem()
			w.set(element, strings.ReplaceAll(item, "%d", strconv.Itoa(n+1)))
			v.Set(reflect.Append(v, element))
		}
	}
}

func (w *world) parseString(text string) string {
	text, count := cutCount(text)
	switch text[0] {
	case '"':
		text = must(strconv.Unquote(text))
	case '#':
		hash := desktest.FileHash(text)
		w.hashes[hash] = text
		return hash
	}
	return strings.Repeat(text, count)
}

// parseTime parses "now", an offset from now such as "+1h", or one from the start such as "@1h".
func (w *world) parseTime(text string) desk.Time {
	if text == "now" {
		return w.now
	}
	if offset, ok := strings.CutPrefix(text, "@"); ok {
		return desktest.Start.Add(parseDuration(offset))
	}
	return w.now.Add(parseDuration(text))
}

// parseDuration is time.ParseDuration, and also accepts days such as "90d".
func parseDuration(text string) time.Duration {
	if days, ok := strings.CutSuffix(text, "d"); ok {
		return 24 * must(time.ParseDuration(days+"h"))
	}
	return must(time.ParseDuration(text))
}
