// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"strings"
	"testing"
)

// The limit on signatures is that of docs/reference/limits.md, and the others guard the verifier.
// A header includes the empty line that ends it.
func TestDocumentedDKIMLimits(t *testing.T) {
	within := func(message string) bool { return withinDKIMLimits(strings.NewReader(message + "text\r\n")) }
	for name, c := range map[string]struct {
		limit int
		fits  func(n int) bool
	}{
		"header size":  {128 << 10, func(n int) bool { return within("A:" + strings.Repeat("b", n-6) + "\r\n\r\n") }},
		"header lines": {2000, func(n int) bool { return within(strings.Repeat("A: b\r\n", n-1) + "\r\n") }},
		"empty lines":  {64 << 10, func(n int) bool { return within("A: b\r\n\r\n" + strings.Repeat("\n", n)) }},
	} {
		if at, above := c.fits(c.limit), c.fits(c.limit+1); !at || above {
			t.Errorf("%s: fits at %d = %t, and above = %t, want true and false", name, c.limit, at, above)
		}
	}
}
