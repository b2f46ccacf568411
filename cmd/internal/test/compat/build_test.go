// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestCacheKeepsOnlySuccessfulBuilds(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	write := func(content string, result error) func(_, binary string) error {
		return func(_, binary string) error {
			return errors.Join(os.WriteFile(binary, []byte(content), 0o700), result)
		}
	}

	failure := errors.New("link failed")
	if _, err := cached("key", write("partial", failure)); !errors.Is(err, failure) {
		t.Fatalf("failed build: got %v, want %v", err, failure)
	}

	for _, content := range []string{"first", "second"} {
		path, err := cached("key", write(content, nil))
		if err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(path); string(got) != "first" {
			t.Errorf("%s call: got %q (%v), want %q", content, got, err, "first")
		}
		if files, err := os.ReadDir(filepath.Dir(path)); len(files) != 1 {
			t.Errorf("cache directory: got %v (%v), want only the binary", files, err)
		}
	}
}

func TestBuildStepsIgnoreGOFLAGS(t *testing.T) {
	t.Setenv("GOFLAGS", "-no-such-flag")
	if err := run("go", "list", "errors"); err != nil {
		t.Errorf("got %v, want no error", err)
	}
}
