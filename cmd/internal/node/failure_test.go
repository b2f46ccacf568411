// SPDX-License-Identifier: Apache-2.0

package node

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A full disk takes the name of the note, but not its text.
func TestAFailureThatCouldNotBeNoted(t *testing.T) {
	dir := t.TempDir()
	if said := LastFailure(dir); said != "" {
		t.Errorf("without a failure: %q", said)
	}
	if err := os.WriteFile(filepath.Join(dir, failureFile), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if said := LastFailure(dir); !strings.Contains(said, "probably full") {
		t.Errorf("with an empty note: %q", said)
	}
}
