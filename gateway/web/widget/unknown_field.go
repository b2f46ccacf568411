// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"refdesk/gateway/web"
)

// For forward compatibility, unknown fields never cause an error. If a request fails for another
// reason, the response lists them, since the cause is often a misspelled field.

// Limits on the number and name length of reported unknown fields.
const (
	maxUnknown     = 10
	maxUnknownName = 64
)

// unknownKey is the context key of a function that returns the unknown fields of a request.
type unknownKey struct{}

// rememberBody saves the request body, and the value v it is decoded into, for withUnknownFields.
func rememberBody(r *http.Request, data []byte, v any) {
	find := func() []string { return unknownFields(data, reflect.TypeOf(v)) }
	*r = *r.WithContext(context.WithValue(r.Context(), unknownKey{}, find))
}

// withUnknownFields adds the request's unknown fields to a 400 or 422 problem.
func withUnknownFields(r *http.Request, err error) error {
	find, ok := r.Context().Value(unknownKey{}).(func() []string)
	p := web.AsProblem(err)
	if !ok || (p.Status != http.StatusBadRequest && p.Status != http.StatusUnprocessableEntity) {
		return err
	}

	named := *p
	named.Unknown = find()
	if len(named.Unknown) == 0 {
		return err
	}
	return &named
}

// unknownFields returns the names in a JSON object for which a struct has no field, sorted.
func unknownFields(data []byte, kind reflect.Type) []string {
	var all map[string]json.RawMessage
	if kind.Kind() != reflect.Pointer || kind.Elem().Kind() != reflect.Struct || json.Unmarshal(data, &all) != nil {
		return nil
	}

	for f := range kind.Elem().Fields() {
		known, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		maps.DeleteFunc(all, func(name string, _ json.RawMessage) bool { return strings.EqualFold(name, known) })
	}

	maps.DeleteFunc(all, func(name string, _ json.RawMessage) bool { return len(name) > maxUnknownName })
	names := slices.Sorted(maps.Keys(all))
	return names[:min(len(names), maxUnknown)]
}
