// SPDX-License-Identifier: Apache-2.0

package config

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// Each example in the sign-in guides must be a valid configuration that gives some users a role.
func TestSignInExamples(t *testing.T) {
	var examples [][][]byte
	for name, want := range map[string]int{"authentication.md": 4, "ldap.md": 2} {
		page, err := os.ReadFile("../../../docs/operations/" + name)
		if err != nil {
			t.Fatal(err)
		}

		found := regexp.MustCompile("(?s)```toml\n(.*?)```").FindAllSubmatch(page, -1)
		if len(found) < want {
			t.Errorf("%s has %d examples, want at least %d", name, len(found), want)
		}
		examples = append(examples, found...)
	}

	for _, x := range examples {
		c, err := Parse("example", x[1])
		if err != nil {
			t.Errorf("parsing the example: %v\n%s", err, x[1])
			continue
		}
		if strings.Contains(string(x[1]), "[groups]") && len(c.Groups.Names()) == 0 && c.Groups.Others == "" {
			t.Errorf("nobody gets in with\n%s", x[1])
		}
		if len(c.Groups.Roles) > 0 && !strings.Contains(string(x[1]), `"lead `) {
			t.Errorf("imported leads would be demoted by\n%s", x[1])
		}
		if f := c.LDAP.Filter; strings.ContainsAny(f, " \n") {
			t.Errorf("the filter has blanks: %q", f)
		}
	}
}
