// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// pins maps the name of a table or command to its pinned encodings or field names.
type pins map[string][]string

// TestEncodingIsStable pins the encoding of all records and commands with every field set, because released
// data must stay readable. It also pins the names of their fields in stored order, because the bytes do not
// show that two fields of one type have changed places. Fields of an unreleased level are left out.
//
// With -update, it accepts new types, the fields of a newly released level, and renamed fields.
func TestEncodingIsStable(t *testing.T) {
	records, commands, fields := pins{}, pins{}, pins{}
	for _, kind := range recordTypes {
		table := string(kind.zero.table())
		records[table] = pinned(fullRecord(kind))
		fields["record:"+table] = storedFields(reflect.TypeOf(kind.zero).Elem(), "")
	}

	for _, c := range Commands() {
		if RequiredLevel(c) < Level {
			fill(c)
			commands[CommandName(c)] = pinned(&encodedCommand{c})
			fields["command:"+CommandName(c)] = storedFields(reflect.TypeOf(c).Elem(), "")
		}
	}

	fields["log:envelope"] = storedFields(reflect.TypeFor[encodedEnvelope](), "")
	fields["log:outcome"] = storedFields(reflect.TypeFor[outcome](), "")

	assertPinned(t, "testdata/records.txt", records, onlyAddsLayouts)
	assertPinned(t, "testdata/commands.txt", commands, onlyAddsLayouts)
	assertPinned(t, "testdata/fields.txt", fields, keepsOrder)
}

// assertPinned compares got with a file. With -update it rewrites the file instead, if each pin that is
// already there changes only as compatible allows.
func assertPinned(t *testing.T, file string, got pins, compatible func(was, now []string) bool) {
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}

	want := pins{}
	for line := range strings.Lines(string(data)) {
		words := strings.Fields(line)
		want[words[0]] = append([]string(nil), words[1:]...)
	}

	update := flag.Lookup("update").Value.String() == "true" // defined in the external test package
	for name, was := range want {
		if now, exists := got[name]; !exists || !compatible(was, now) {
			t.Errorf("%s: stored data of %s would be misread (-stored +current):\n%s", file, name, cmp.Diff(was, now))
			update = false
		}
	}

	if update {
		var out strings.Builder
		for _, name := range slices.Sorted(maps.Keys(got)) {
			fmt.Fprintln(&out, strings.Join(append([]string{name}, got[name]...), " "))
		}
		if err := os.WriteFile(file, []byte(out.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if diff := cmp.Diff(want, got); diff != "" && !t.Failed() {
		t.Errorf("%s is out of date; run this test with -update (-pinned +current):\n%s", file, diff)
	}
}

// onlyAddsLayouts reports whether the pinned encodings are unchanged, and any others follow them.
func onlyAddsLayouts(was, now []string) bool {
	return len(now) >= len(was) && slices.Equal(was, now[:len(was)])
}

// keepsOrder reports whether the field names that are in both lists have the same order in each.
func keepsOrder(was, now []string) bool {
	common := func(names, others []string) []string {
		return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !slices.Contains(others, name) })
	}
	return slices.Equal(common(was, now), common(now, was))
}

// storedFields returns the paths of the released fields within a type, in stored order.
func storedFields(t reflect.Type, path string) (paths []string) {
	switch t.Kind() {
	case reflect.Slice, reflect.Array:
		return storedFields(t.Elem(), path)
	case reflect.Struct:
		for _, f := range shapeOf(t).fields {
			if f.since < Level {
				declared := t.Field(f.index)
				paths = append(paths, storedFields(declared.Type, path+"."+declared.Name)...)
			}
		}
		return paths
	}
	return []string{strings.TrimPrefix(path, ".")}
}

// pinned returns the distinct encodings of v at all released feature levels, oldest first. It
// clears fields of v.
func pinned(v any) []string {
	first := fmt.Sprintf("%x", encodeFirst(nil, v))

	var layouts []string
	for level := uint64(Level - 1); level > 0; level-- {
		dropLater(v, level)
		layouts = append(layouts, fmt.Sprintf("%x", encode(nil, v)))
	}
	layouts = append(layouts, first)

	slices.Reverse(layouts)
	return slices.Compact(layouts)
}

func TestStoredOrderMustNameEachFieldOnce(t *testing.T) {
	kind := reflect.TypeFor[struct{ A, B string }]()
	fields := slices.Collect(kind.Fields())
	if got := inStoredOrder(kind, fields, "B A"); got[0].Name != "B" || got[1].Name != "A" {
		t.Errorf("got %v, want B and A", got)
	}

	for _, order := range []string{"A", "A A", "A B A", "A B C"} {
		t.Run(order, func(t *testing.T) {
			defer func() {
				if recover() == nil {
					t.Error("got no panic")
				}
			}()
			inStoredOrder(kind, fields, order)
		})
	}
}
