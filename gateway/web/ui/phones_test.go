// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"html/template"
	"strings"
	"testing"
)

func TestPhonesInRightToLeftText(t *testing.T) {
	const text = "اتصل +353 1 234 5678 & 1 < 2"
	const want = `<bdo dir="ltr">+353 1 234 5678</bdo> &amp; 1 &lt; 2`

	for _, got := range []template.HTML{messageHTML(text), newPages(t).Markdown(text, "")} {
		if !strings.Contains(string(got), want) {
			t.Errorf("got %q, want it to contain %q", got, want)
		}
	}
}
