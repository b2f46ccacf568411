// SPDX-License-Identifier: Apache-2.0

package form

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// OneLineListWarning warns if the only new item in a field with one per line looks like a list.
func OneLineListWarning(noun string, stored, typed []string) string {
	added := slices.DeleteFunc(slices.Clone(typed), func(item string) bool { return slices.Contains(stored, item) })
	if len(added) != 1 || !strings.ContainsAny(added[0], ",;") {
		return ""
	}
	return fmt.Sprintf("“%s” is one %s. If you meant several, remove it and enter one per line.", added[0], noun)
}

// FieldPairs zips two repeated form fields into name-value pairs.
func FieldPairs(r *http.Request, name, value string) (out []desk.FieldValue) {
	names := r.PostForm[name]
	values := r.PostForm[value]
	for n := range min(len(names), len(values)) {
		out = append(out, desk.FieldValue{Name: Line(names[n]), Value: values[n]})
	}
	return out
}

// maxReportedLines limits the invalid lines listed in an error message.
const maxReportedLines = 3

// InvalidSynonymsText returns the error message for the given invalid lines of text.
func InvalidSynonymsText(text string, numbers []int) string {
	lines := strings.Split(text, "\n")
	var named []string
	for _, n := range numbers[:min(len(numbers), maxReportedLines)] {
		named = append(named, fmt.Sprintf("line %d (“%s”)", n, wording.Truncate(Line(lines[n-1]), 40)))
	}

	if more := len(numbers) - len(named); more > 0 {
		named = append(named, fmt.Sprintf("%d more", more))
	}
	return "Nothing was saved yet. A line needs at least two words or phrases with an equals sign between them. Please check " + wording.List(named) + "."
}
