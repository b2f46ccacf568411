// SPDX-License-Identifier: Apache-2.0

package datadir

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cluster/store"
	"refdesk/cmd/internal/node/nodetest"
)

// A full disk takes the name of the note, but not its text.
func TestEmptyFailureFile(t *testing.T) {
	dir := t.TempDir()
	if response := LastFailure(dir); response != "" {
		t.Errorf("without a failure: %q", response)
	}
	if err := os.WriteFile(filepath.Join(dir, failureFile), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if response := LastFailure(dir); !strings.Contains(response, "probably full") {
		t.Errorf("with an empty note: %q", response)
	}
}

func TestFailureIsKept(t *testing.T) {
	dir := t.TempDir()
	why := errors.New("the port is in use")
	RecordFailure(t.Context(), dir, why)
	if LastFailure(dir) != "" {
		t.Error("a directory without a desk is written to")
	}

	nodetest.WriteFile(t, filepath.Join(dir, store.File), nil)
	RecordFailure(t.Context(), dir, why)
	testenv.Eventually(t, "it is kept", func() bool { return strings.HasSuffix(LastFailure(dir), why.Error()) })
	ClearFailure(dir)
	if LastFailure(dir) != "" {
		t.Error("it isn't forgotten")
	}
}
