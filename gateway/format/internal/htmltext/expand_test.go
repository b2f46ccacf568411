// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"strings"
	"testing"
)

func TestMarkdownDoesNotExpand(t *testing.T) {
	for _, source := range []string{
		"<table><tr>" + strings.Repeat("<th>a", 1000) + strings.Repeat("<tr><td>b", 1000) + "</table>",
		"<table><tr><th>" + strings.Repeat("a", 5000) + strings.Repeat("<tr><td>b", 1000) + "</table>",
		strings.Repeat("<blockquote>", 200) + strings.Repeat("a<br>", 1000) + "</blockquote>",
	} {
		if got, _ := Markdown(source, ""); len(got) > len(source) {
			t.Errorf("%.40s: got %d bytes from %d", source, len(got), len(source))
		}
	}
}
