// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"refdesk/cluster/lib/testenv"
)

func TestRecoverChecksTheDatabase(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	r := start(t, 3)
	r.Stop()

	config := filepath.Join(r.Dir, "n0/refdesk.toml")
	assertExit(t, 1, "add --force to proceed", "recover", "-c", config)

	database := filepath.Join(r.Dir, "n0/data/desk.db")
	sound, err := os.ReadFile(database)
	if err != nil {
		t.Fatal(err)
	}

	const freePageCountOffset = 36 // in SQLite's file header
	badStructure := bytes.Clone(sound)
	badStructure[freePageCountOffset+3]++

	for want, content := range map[string][]byte{
		"don't match their stored digest": bytes.ReplaceAll(sound, []byte("Administrator"), []byte("Admjnistrator")),
		"Freelist":                        badStructure,
	} {
		if err := os.WriteFile(database, content, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Truncate(database, 65<<20); err != nil { // too large for the check at startup
			t.Fatal(err)
		}
		assertExit(t, 1, want, "recover", "-c", config)
	}

	assertExit(t, 1, "another node or restore a backup", "recover", "-c", config)
	assertExit(t, 0, "is damaged", "recover", "-c", config, "--force")
	assertExit(t, 1, "already the only node", "recover", "-c", config, "--force")
}
