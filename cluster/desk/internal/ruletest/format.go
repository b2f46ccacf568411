// SPDX-License-Identifier: Apache-2.0

package ruletest

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// selection holds some fields of a struct. Empty ones are left out.
type selection struct {
	names  []string
	values []reflect.Value
}

func (s *selection) add(name string, v reflect.Value) {
	if !isEmpty(v) {
		s.names = append(s.names, name)
		s.values = append(s.values, v)
	}
}

// indirect follows pointers and interfaces. It returns the zero Value for nil.
func indirect(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// pointerTo returns a pointer to a copy of v.
func pointerTo(v reflect.Value) reflect.Value {
	p := reflect.New(v.Type())
	p.Elem().Set(v)
	return p
}

func isEmpty(v reflect.Value) bool {
	switch v = indirect(v); v.Kind() {
	case reflect.Invalid:
		return true
	case reflect.Slice, reflect.Map:
		return v.Len() == 0
	}
	return v.IsZero()
}

// format prints a value much as a table would write it.
func (w *world) format(v reflect.Value) string {
	if v = indirect(v); !v.IsValid() {
		return "-"
	}

	switch x := v.Interface().(type) {
	case selection:
		return w.formatSelection(x)
	case []byte:
		return w.formatString(string(x))
	case time.Duration:
		return formatDuration(x)
	case desk.Time:
		if x == 0 {
			return "-"
		}
		return "@" + formatDuration(x.Sub(desktest.Start))
	}

	var parts []string
	switch v.Kind() {
	case reflect.String:
		return w.formatString(v.String())
	case reflect.Struct:
		var fields selection
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				fields.add(f.Name, v.Field(i))
			}
		}
		return w.formatSelection(fields)
	case reflect.Slice:
		for i := range v.Len() {
			parts = append(parts, w.format(v.Index(i)))
		}
	case reflect.Map:
		for _, key := range v.MapKeys() {
			parts = append(parts, w.format(key)+":"+w.format(v.MapIndex(key)))
		}
		slices.Sort(parts)
	default:
		return fmt.Sprint(v)
	}
	return "[" + strings.Join(parts, " ") + "]"
}

func (w *world) formatSelection(s selection) string {
	parts := slices.Clone(s.names)
	for i, v := range s.values {
		if v.Kind() != reflect.Bool {
			parts[i] += "=" + w.format(v)
		}
	}
	return "{" + strings.Join(parts, " ") + "}"
}

func (w *world) formatString(text string) string {
	if strings.ContainsAny(text, " \n[") {
		return strconv.Quote(text)
	}
	return cmp.Or(w.hashes[text], text, "-")
}

// formatDuration prints days too, and leaves out trailing units that are zero.
func formatDuration(d time.Duration) string {
	const day = 24 * time.Hour
	text := strings.NewReplacer("h0m0s", "h", "m0s", "m").Replace((d % day).String())
	switch {
	case d/day == 0:
		return text
	case d%day == 0:
		return fmt.Sprintf("%dd", d/day)
	}
	return fmt.Sprintf("%dd%s", d/day, text)
}
