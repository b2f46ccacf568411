// SPDX-License-Identifier: Apache-2.0

package verify

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// A backup that was unpacked by a process which was killed goes with the next look at one; those of
// living processes stay.
func TestMakeTempDir(t *testing.T) {
	tmp := t.TempDir()
	left := filepath.Join(tmp, tempPrefix+"1")
	if err := os.MkdirAll(filepath.Join(left, "x"), 0o700); err != nil {
		t.Fatal(err)
	}

	one, doneOne, err := makeTempDir(tmp)
	if err != nil {
		t.Fatal(err)
	}

	ago := time.Now().Add(-time.Hour)
	for _, dir := range []string{left, one} {
		if err := os.Chtimes(dir, ago, ago); err != nil {
			t.Fatal(err)
		}
	}

	_, doneTwo, err := makeTempDir(tmp)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(left); !os.IsNotExist(err) {
		t.Errorf("what was left is still there: %v", err)
	}
	if _, err := os.Stat(one); err != nil {
		t.Errorf("one that is in use: %v", err)
	}

	for _, done := range []func() error{doneOne, doneTwo} {
		if err := done(); err != nil {
			t.Error(err)
		}
	}

	if there, err := os.ReadDir(tmp); err != nil || len(there) > 0 {
		t.Errorf("there stay %v, %v", there, err)
	}
}
