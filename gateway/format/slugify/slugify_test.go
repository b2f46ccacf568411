// SPDX-License-Identifier: Apache-2.0

package slugify

import (
	"strings"
	"testing"
)

func TestSlug(t *testing.T) {
	for s, want := range map[string]string{
		"How many books can I borrow?": "how-many-books-can-i-borrow", "Où est le café ?": "ou-est-le-cafe", "???": "", "": "",
		"../etc": "etc", strings.Repeat("long ", 30): strings.TrimSuffix(strings.Repeat("long-", 12), "-"), "図書館 A4": "tu-shu-guan-a4",
	} {
		if got := Slug(s); got != want {
			t.Errorf("%q: %q, want %q", s, got, want)
		}
	}
}
