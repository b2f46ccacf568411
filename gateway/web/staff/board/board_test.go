// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package board

import "testing"

func TestPagePath(t *testing.T) {
	for raw, want := range map[string]string{
		"https://library.example/renew?id=1#y": "/renew?id=1", "https://library.example": "", "": "", "::": "",
		"https://library.example/%D8%A7": "/ا", "https://library.example/a%0Ab": "/a b", "javascript:alert(1)": "",
	} {
		if got := pagePath(raw); got != want {
			t.Errorf("pagePath(%q) = %q, want %q", raw, got, want)
		}
	}
	for raw, want := range map[string]string{
		"https://library.example/renew": "https://library.example/renew", "javascript:alert(1)": "", "//evil.example": "",
		"https://ana:secret@library.example/": "", "data:text/html,x": "",
	} {
		if got := webURL(raw); got != want {
			t.Errorf("webURL(%q) = %q, want %q", raw, got, want)
		}
	}
}
