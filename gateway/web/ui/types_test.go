// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"refdesk/cluster/testenv"
)

// trackInputs makes the test cache depend on these files and folders. The go command does not see
// what a child process reads, and would otherwise report a stale result.
func trackInputs(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		err := filepath.WalkDir(name, func(file string, _ os.DirEntry, err error) error {
			if err == nil {
				_, err = os.Stat(file)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// TestTypes has tsc check the scripts, strictly, together with the samples of what the server sends
// (samples.ts).
func TestTypes(t *testing.T) {
	testenv.Integration(t)

	const compiler = "node_modules/typescript/bin/tsc"
	trackInputs(t, "src", "../../../cluster/desk/locale", "tsconfig.json", "package-lock.json")
	node, err := exec.LookPath("node")
	if err == nil {
		_, err = os.Stat(compiler)
	}
	if err != nil {
		testenv.Missing(t, "the types in gateway/web/ui/src are not checked: install Node.js, then run npm ci in gateway/web/ui")
	}
	if out, err := testenv.CommandContext(t.Context(), node, compiler, "--noEmit", "-p", ".").CombinedOutput(); err != nil {
		t.Errorf("tsc: %v\n%s", err, out)
	}
}

// TestLockNamesNoRegistry keeps the addresses of whatever registry was used out of the lock file.
func TestLockNamesNoRegistry(t *testing.T) {
	lock, err := os.ReadFile("package-lock.json")
	if err != nil {
		t.Fatal(err)
	}

	for _, word := range []string{`"resolved"`, "http:", "https:"} {
		if bytes.Contains(lock, []byte(word)) {
			t.Errorf("package-lock.json has %s; it is written with omit-lockfile-registry-resolved=true", word)
		}
	}

	if !bytes.Contains(lock, []byte(`"integrity": "sha512-`)) {
		t.Error("package-lock.json has no digests")
	}
}
