// SPDX-License-Identifier: Apache-2.0

package analysis_test

import (
	"strings"
	"testing"

	"refdesk/search/analysis"
)

func TestPercentEncodedWords(t *testing.T) {
	for text, want := range map[string]string{
		"?url=https%3A%2F%2Fkanopy.example%2Fvideo": "url https kanopy example video",
		"u=https%253A%252F%252Fjstor.example":       "u https jstor example",
		"/Biblioth%C3%A8que%20nationale":            "bibliotheque nationale",
		"/%E5%9B%BE%E4%B9%A6":                       "图书",
		"100%acid free, %20 indirim (%25) 5%":       "100 acid free 20 indirim 25 5",
	} {
		if got := strings.Join(analysis.Words(text), " "); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func FuzzPercentEncodedOffsets(f *testing.F) {
	f.Add("a%2Fb%C3%A9%25%252F%E5%9B%BE%E4%B9%A6%E5%")
	f.Fuzz(func(t *testing.T, text string) {
		for _, token := range new(analysis.Language).Tokens(text) {
			if token.Start >= token.End || token.End > len(text) {
				t.Errorf("got the range %d-%d in %d bytes", token.Start, token.End, len(text))
			}
		}
	})
}
