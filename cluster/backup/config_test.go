// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"testing"
)

func TestTheConfigurationIsKeptAndSealed(t *testing.T) {
	s := randomSource(100)
	for rule, text := range map[string]string{"there is one": "[alarm]\ntargets = [\"slack https://hooks.example/S3CRET\"]\n", "there is none": ""} {
		t.Run(rule, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "b")
			from := s.source(t)
			from.Config = text
			if _, err := Write(t.Context(), dir, key(1), baseManifest(), from, ignoreProgress); err != nil {
				t.Fatal(err)
			}
			if manifest, err := os.ReadFile(filepath.Join(dir, manifestName)); err != nil || bytes.Contains(manifest, []byte("S3CRET")) {
				t.Errorf("the manifest shows it, or: %v", err)
			}

			b, err := Open(dir)
			if err == nil {
				err = b.Unlock(key(1))
			}
			if err != nil {
				t.Fatal(err)
			}
			if got, err := b.Configuration(); err != nil || got != text {
				t.Errorf("got %q, %v", got, err)
			}
		})
	}
}

// Version 1 has no configuration part. The fixture was written by commit 34748789 from draw(100, 7)
// with key(1). Never regenerate it with newer code.
func TestABackupOfVersion1IsRead(t *testing.T) {
	const dir = "testdata/version1"
	b, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	if got := b.Manifest.Version; got != 1 {
		t.Fatalf("fixture version: got %d, want 1", got)
	}

	got, err := read(dir, key(1))
	if err != nil {
		t.Fatal(err)
	}
	want := randomSource(100, 7)
	if !bytes.Equal(got.db, want.db) {
		t.Errorf("database: got %x, want %x", got.db, want.db)
	}
	if !maps.EqualFunc(got.files, want.files, bytes.Equal) {
		t.Errorf("files: got %v, want %v", got.files, want.files)
	}
}
