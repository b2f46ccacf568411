// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"path"
	"regexp"
	"strings"
	"testing"
)

// In English, the sentence after a greeting begins with a capital. The texts of owner_mail.go get
// their greeting when they are sent.
func TestCapitalAfterGreeting(t *testing.T) {
	lowercase := regexp.MustCompile(`"Hello[^\n]*?,\\n\\n(" \+\s*")?[a-z].*`)
	ungreeted := regexp.MustCompile(`Text: +"[a-z{].*`)
	eachSourceFile(t, func(name string, text []byte) {
		if name != "cluster/desk/locale/en.json" && (path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go")) {
			return
		}

		found := lowercase.FindAll(text, -1)
		if path.Base(name) == "owner_mail.go" {
			found = append(found, ungreeted.FindAll(text, -1)...)
		}

		for _, s := range found {
			t.Errorf("%s: begin with a capital: %.100s", name, s)
		}
	})
}
