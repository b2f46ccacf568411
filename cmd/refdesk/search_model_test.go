// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cmd/internal/node/keyring"
)

func TestSearchModelCommand(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{keyring.File, "vocab.txt"} {
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	for _, tc := range []struct {
		args []string
		code int
		want string
	}{
		{[]string{"update"}, 2, "isn't one of install, remove"},
		{[]string{"remove", "--from", dir}, 2, "only to install"},
		{[]string{"install", "--from", dir}, 1, "vocab.txt is incomplete"},
		{[]string{"remove", "--dir", t.TempDir()}, 1, "specify --dir"},
		{[]string{"remove"}, 0, "when the node next starts"},
	} {
		var out bytes.Buffer
		code := run(t.Context(), append([]string{"search", "model", "--dir", dir}, tc.args...), &out, &out)
		if code != tc.code || !strings.Contains(out.String(), tc.want) {
			t.Errorf("%q: got exit status %d and %q, want %d and %q", tc.args, code, out.String(), tc.code, tc.want)
		}
	}
}
