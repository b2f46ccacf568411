// SPDX-License-Identifier: Apache-2.0

package element

import (
	"encoding/xml"
	"strings"
	"testing"
)

func TestFromTokens(t *testing.T) {
	for input, want := range map[string]string{
		"<a x='1' y=''>1 &lt; 2<b/></a><c/>":            "<a xmlns='outer' x='1'>1 &lt; 2<b/></a>",
		"<p:a xmlns:p='inner' xml:lang='en'><b/></p:a>": "<a xmlns='inner' xml:lang='en'><b/></a>",
		"<a><b/>": "",
		"":        "",
	} {
		got, err := FromTokens(xml.NewDecoder(strings.NewReader(input)), "outer")
		if got.String() != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %s, %v; want %q", input, got, err, want)
		}
	}
}
