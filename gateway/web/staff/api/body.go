// SPDX-License-Identifier: Apache-2.0

package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
	"refdesk/gateway/web"
	"refdesk/gateway/web/internal/input"
)

// readBody decodes the request's JSON body into v.
func (c *call) readBody(v any) error {
	data, err := input.ReadJSON(c.r)
	if err != nil {
		return err
	}
	return decodeStrictly(data, v)
}

// decodeStrictly rejects unknown fields, because ignoring a misspelt one would lose data or send an
// unwanted email.
func decodeStrictly(data []byte, v any) error {
	// Only base64, which has no commas, may make a body large. This bounds the number of values.
	if bytes.Count(data, []byte(",")) > web.MaxBody {
		return web.TooLarge("The body has too many values.")
	}
	if err := input.Decode(data, v); err != nil {
		return err
	}

	strict := json.NewDecoder(bytes.NewReader(data))
	strict.DisallowUnknownFields()
	if err := strict.Decode(v); err != nil {
		name, _ := strconv.Unquote(strings.TrimPrefix(err.Error(), "json: unknown field ")) // the error has no type
		return web.Invalid(shorten(name), "This endpoint has no such field.")
	}
	return nil
}

// shorten limits a client's text that a problem repeats.
func shorten(name string) string { return fmt.Sprintf("%.64s", name) }

// checkLength rejects a value of more than maxRunes characters.
func checkLength(field, value string, maxRunes int) error {
	if utf8.RuneCountInString(value) > maxRunes {
		return web.Invalid(field, fmt.Sprintf("The limit is %d characters.", maxRunes))
	}
	return nil
}

// requireOption returns the option that value names, or a validation error. An empty value selects
// none.
func requireOption(field, value string, options []string) (string, error) {
	value = input.CleanLine(value)
	option := textutil.MatchOption(options, value)
	if option == "" && value != "" {
		return "", web.Invalid(field, fmt.Sprintf("The department's options are %q.", options))
	}
	return option, nil
}

// customFields resolves a request's fields against the department's, sorted by name. It drops empty
// values.
func customFields(known []desk.CustomField, values map[string]string) (out []desk.FieldValue, err error) {
	var names []string
	for _, f := range known {
		names = append(names, f.Name)
	}

	for _, name := range slices.Sorted(maps.Keys(values)) {
		i := slices.Index(names, name)
		if i < 0 {
			return nil, web.Invalid("fields."+shorten(name), fmt.Sprintf("The department's fields for this endpoint are %q.", names))
		}

		value := strings.TrimSpace(input.CleanText(values[name]))
		if options := known[i].Choices; len(options) > 0 {
			if value, err = requireOption("fields."+name, value, options); err != nil {
				return nil, err
			}
		}
		if value != "" {
			out = append(out, desk.FieldValue{Name: name, Value: value})
		}
	}
	return out, nil
}
