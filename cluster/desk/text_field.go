// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"
)

// textField is a parsed `text` struct tag. Record fields with user-written text have one, which
// determines how personal data is removed from them:
//
//	Comment string   `text:"words"`    // free text that may mention anyone
//	Name    string   `text:"name"`     // identifies the patron
//	Email   string   `text:"address"`  // the patron's address, or a list that includes others
//	Tags    []string `text:"item"`     // items are removed whole
//	MsgID   string   `text:"id"`       // may be derived from a name
//
// A tag that is new on an existing field names the feature level from which it applies, as in
// "words,18".
//
// Erasure removes mentions of a person from all of these except single addresses, which identify
// the record's owner. Retention clears names and addresses, and masks personal data in free text.
type textField struct {
	kind  textKind // "" = no user-written text
	since uint64   // the feature level from which erasures search it
}

type textKind string

const (
	textWords   textKind = "words"
	textName    textKind = "name"
	textAddress textKind = "address"
	textItem    textKind = "item"
	textID      textKind = "id"
)

// parseTextField parses a field's tag. It panics if the tag is invalid.
func parseTextField(tag string) (f textField) {
	kind, since, _ := strings.Cut(tag, ",")
	f.kind = textKind(kind)
	switch f.kind {
	case "", textWords, textName, textAddress, textItem, textID:
	default:
		panic("desk: unknown text kind: " + kind)
	}

	if since != "" {
		if _, err := fmt.Sscan(since, &f.since); err != nil {
			panic("desk: invalid feature level: " + tag)
		}
	}
	return f
}

// eachText calls f for every field in v whose text tag applies at a feature level.
func (s *shape) eachText(v reflect.Value, level uint64, f func(textKind, reflect.Value)) {
	switch s.kind {
	case reflect.Slice:
		for i := 0; s.elem.kind == reflect.Struct && i < v.Len(); i++ {
			s.elem.eachText(v.Index(i), level, f)
		}
	case reflect.Struct:
		for _, x := range s.fields {
			switch {
			case x.text.kind == "":
				x.eachText(v.Field(x.index), level, f)
			case x.text.since <= level:
				f(x.text.kind, v.Field(x.index))
			}
		}
	}
}

// redact removes the person from all texts in a record, or only from some kinds, and reports
// whether they were mentioned.
func (p Person) redact(r record, level uint64, only ...textKind) bool {
	return p.redactWith(r, level, only, func(text *string) bool { return p.redactFrom(text) })
}

// rewriteWords applies rewrite to the free text in a record, and reports whether any of it changed.
func (s *state) rewriteWords(r record, rewrite func(string) string) bool {
	return Person{}.redactWith(r, s.meta.Level, []textKind{textWords}, func(text *string) bool {
		before := *text
		*text = rewrite(before)
		return *text != before
	})
}

// redactWith is like redact, with a given function for each text.
func (p Person) redactWith(r record, level uint64, only []textKind, redact func(*string) bool) (found bool) {
	v := reflect.ValueOf(r).Elem()
	shapeOf(v.Type()).eachText(v, level, func(kind textKind, v reflect.Value) {
		if len(only) > 0 && !slices.Contains(only, kind) {
			return
		}
		switch x := v.Addr().Interface().(type) {
		case *string:
			found = (kind != textAddress && redact(x)) || found
		case *[]string:
			n := len(*x)
			switch kind {
			case textAddress:
				*x = slices.DeleteFunc(*x, p.hasAddress)
			case textItem:
				*x = slices.DeleteFunc(*x, func(item string) bool { return redact(&item) })
			default:
				for i := range *x {
					found = redact(&(*x)[i]) || found
				}
			}

			found = found || len(*x) < n
		case *[]byte:
			text := string(*x)
			if utf8.Valid(*x) && redact(&text) {
				*x = []byte(text)
				found = true
			}
		}
	})

	return found
}

// clearTexts empties the text fields of a record that is erased as a whole. It keeps item lists
// such as tags for statistics; redact removes the items that mention the person.
func (s *state) clearTexts(r record) {
	v := reflect.ValueOf(r).Elem()
	shapeOf(v.Type()).eachText(v, s.meta.Level, func(kind textKind, v reflect.Value) {
		if kind != textItem {
			v.SetZero()
		}
	})
}

// maskRecord removes everything that identifies a patron from a record whose retention period is over.
func (m *masker) maskRecord(r record) {
	v := reflect.ValueOf(r).Elem()
	shapeOf(v.Type()).eachText(v, m.level, func(kind textKind, v reflect.Value) {
		switch {
		case kind == textName, kind == textAddress:
			v.SetZero()
		case kind == textWords && v.Kind() == reflect.String:
			v.SetString(m.Mask(v.String()))
		}
	})
}
