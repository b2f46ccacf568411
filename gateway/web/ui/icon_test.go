// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestInitials(t *testing.T) {
	for name, want := range map[string]string{
		"Ana Lima":           "AL",
		"ana":                "A",
		"Émile van\u00a0Zyl": "ÉZ",
		"Siobhan O’Brien":    "SO",
		"李伟":                 "李",
		`"><b onclick=x>`:    "BO",
		"1234 🙂":             "",
		"":                   "",
	} {
		if got := initials(name); got != want {
			t.Errorf("initials(%q) = %q, want %q", name, got, want)
		}
	}
}

// A misspelt icon name would otherwise render as a blank space.
func TestIconsAreInSprite(t *testing.T) {
	sprite := read(t, "templates/staff/icons.part.html")
	call := regexp.MustCompile(`\bicon[ (]"([\w-]+)"`)

	for _, pattern := range []string{"templates/staff/*.html", "src/*/*.ts"} {
		files, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatal(err)
		}

		for _, file := range files {
			for _, match := range call.FindAllStringSubmatch(read(t, file), -1) {
				if !strings.Contains(sprite, `id="i-`+match[1]+`"`) {
					t.Errorf("%s: the sprite has no icon %q", file, match[1])
				}
			}
		}
	}
}
