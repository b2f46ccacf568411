// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/nodetest"
)

func TestCheckAfterRenameExpectsReissuedCertificate(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "desk")
	file := filepath.Join(dir, "refdesk.toml")
	var out bytes.Buffer
	args := []string{"init", dir, "--http", testenv.FreeAddr(t), "--xmpp", "", "--set", "http.tls_listen=" + testenv.FreeAddr(t)}
	if code := run(t.Context(), args, &out, &out); code != 0 {
		t.Fatalf("init: got exit status %d, want 0: %s", code, &out)
	}

	text, err := os.ReadFile(file)
	nodetest.MustSucceed(t, err)
	nodetest.WriteFile(t, file, bytes.ReplaceAll(text, []byte("staff.localhost"), []byte("help.localhost")))

	out.Reset()
	code := run(t.Context(), []string{"check", "-c", file}, &out, &out)
	if want := "doesn't cover help.localhost yet"; code != 0 || !strings.Contains(out.String(), want) {
		t.Errorf("got exit status %d and %q, want 0 and %q", code, &out, want)
	}
}
