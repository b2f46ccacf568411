// SPDX-License-Identifier: Apache-2.0

package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSecretsAsEditorsSaveThem(t *testing.T) {
	file := filepath.Join(t.TempDir(), "secret")
	for _, before := range []string{"", "\ufeff"} {
		for _, after := range []string{"", "\n", "\r\n", "\r\n\r\n", "\nrenew it in May\n"} {
			if err := os.WriteFile(file, []byte(before+" open sesame "+after), 0o600); err != nil {
				t.Fatal(err)
			}
			if got, err := ReadSecret("ldap.password_file", file); got != " open sesame " || err != nil {
				t.Errorf("between %q and %q: %q, %v", before, after, got, err)
			}
		}
	}
	if _, err := ReadSecret("ldap.password_file", file+"s"); err == nil || !strings.Contains(err.Error(), "ldap.password_file") {
		t.Errorf("a file that isn't there: %v", err)
	}
}
