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

	for content, want := range map[string]string{"\xff\xfes\x00\xe9\x00\r\x00\n\x00": "sé", "s\xe9\n": "s\xe9", "x": "x", "": ""} {
		if got := Secret([]byte(content)); got != want {
			t.Errorf("%q reads %q", content, got)
		}
	}

	if _, err := ReadSecret("ldap.password_file", file+"s"); err == nil || !strings.Contains(err.Error(), "ldap.password_file") {
		t.Errorf("a file that isn't there: %v", err)
	}
}
