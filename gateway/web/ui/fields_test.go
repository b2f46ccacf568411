// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"io/fs"
	"regexp"
	"testing"
)

func TestFieldAttributes(t *testing.T) {
	for _, rule := range []struct{ why, templates, tag, want string }{
		{"translators replace an option's text", "templates/*.html", `<option[^>]*>`, ` value=`},
		{"translators replace an option's text", "templates/staff/*.html", `<option[^>]*>`, ` value=`},
		{"right-to-left pages reorder an address", "templates/*.html", `<input[^>]*type="email"[^>]*>`, ` dir="ltr"`},
		{"browsers fill in a saved password", "templates/staff/*.html", `<input[^>]*type="password"[^>]*>`, ` autocomplete="(new|current)-password"`},
	} {
		names, err := fs.Glob(files, rule.templates)
		if err != nil || len(names) == 0 {
			t.Fatalf("templates = %v, %v; want at least one", names, err)
		}

		tags := regexp.MustCompile(rule.tag)
		want := regexp.MustCompile(rule.want)
		for _, name := range names {
			source, err := fs.ReadFile(files, name)
			if err != nil {
				t.Fatal(err)
			}
			for _, tag := range tags.FindAll(source, -1) {
				if !want.Match(tag) {
					t.Errorf("%s: got %s, want%s, because %s", name, tag, rule.want, rule.why)
				}
			}
		}
	}
}

// The invalid function writes aria-describedby, and browsers ignore the second of two such attributes.
func TestInvalidFieldsReferToTheirError(t *testing.T) {
	names, err := fs.Glob(files, "templates/staff/*.html")
	if err != nil || len(names) == 0 {
		t.Fatalf("templates = %v, %v; want at least one", names, err)
	}

	twice := regexp.MustCompile(`aria-describedby=[^<>]*\{\{invalid [^<>]*`)
	for _, name := range names {
		source, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}
		for _, attributes := range twice.FindAll(source, -1) {
			t.Errorf("%s: got %s, want the hint only if the field is valid", name, attributes)
		}
	}
}
