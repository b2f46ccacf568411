// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"cmp"
	"maps"
	"net/url"
	"strings"

	"refdesk/cluster/lib/textutil"
)

// parseFormLink parses the query of a link to the hosted form. Catalogue templates often fail to
// encode their values, so it accepts stray semicolons and percent signs. An unencoded referrer keeps
// its own query, up to the next subject or field parameter.
func parseFormLink(rawQuery string) url.Values {
	values := url.Values{}
	inReferrer := false
	for pair := range strings.SplitSeq(strings.ToValidUTF8(rawQuery, "\uFFFD"), "&") {
		name, value, _ := strings.Cut(pair, "=")
		name = unescapeLeniently(name)
		inReferrer = inReferrer && name != "subject" && !strings.HasPrefix(name, fieldPrefix)

		switch {
		case inReferrer:
			values.Add("referrer", pair)
		case name == "referrer" && strings.Contains(value, "?") && strings.Contains(value, "="):
			inReferrer = true
			values.Set(name, value)
		case name != "":
			values.Set(name, unescapeLeniently(value))
		}
	}

	if parts := values["referrer"]; len(parts) > 1 {
		values.Set("referrer", strings.Join(parts, "&"))
	}
	return values
}

// unescapeLeniently decodes a query value as browsers do: a malformed escape stays as it is.
func unescapeLeniently(s string) string {
	parts := strings.Split(strings.ReplaceAll(s, "+", " "), "%")
	for i, part := range parts[1:] {
		decoded, _ := url.PathUnescape("%" + part)
		parts[i+1] = cmp.Or(decoded, "%"+part)
	}
	return strings.ToValidUTF8(strings.Join(parts, ""), "\uFFFD")
}

// prefill returns the question that a link describes. Fields other than the department's need
// fieldPrefix, so that tracking parameters are ignored.
func prefill(v departmentView, link url.Values) *questionRequest {
	q := questionOf(v, link)
	q.Question = cmp.Or(q.Question, link.Get("q"))
	maps.DeleteFunc(q.Fields, func(name, value string) bool {
		return isBlank(value) || (!hasField(v.questions, name) && !link.Has(fieldPrefix+name))
	})

	for _, f := range v.questions {
		if option := textutil.MatchOption(f.Choices, q.Fields[f.Name]); option != "" {
			q.Fields[f.Name] = option
		}
	}
	return q
}
