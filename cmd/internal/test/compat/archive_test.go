// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestEveryReleaseHasSmallArchives(t *testing.T) {
	// Aim for 300 kB, because they stay in every clone. Far more means that a file does not compress.
	const limit = 400_000

	for _, release := range Releases() {
		var size int64
		for _, archive := range []Archive{Records, Desk} {
			info, err := os.Stat(archive.path(repository, release))
			if err != nil {
				t.Errorf("%v; run make release-data", err)
				continue
			}
			size += info.Size()
		}

		if size > limit {
			t.Errorf("archives of %s: got %d bytes, want at most %d", release.Version, size, limit)
		}
	}
}

func TestArchiveRestoresTrailingZeros(t *testing.T) {
	from := t.TempDir()
	want := append([]byte("entry\x00entry"), make([]byte, 4<<20)...)
	err := errors.Join(os.Mkdir(filepath.Join(from, "log"), 0o700), os.WriteFile(filepath.Join(from, "log/1.wal"), want, 0o600))
	if err != nil {
		t.Fatal(err)
	}

	archive, err := pack(from)
	if err != nil || len(archive) > 1000 {
		t.Fatalf("got %d bytes and error %v, want at most 1000 bytes", len(archive), err)
	}

	to := t.TempDir()
	if err := extract(archive, to); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(filepath.Join(to, "log/1.wal")); !bytes.Equal(got, want) {
		t.Errorf("got %d bytes (%v), want the original %d", len(got), err, len(want))
	}

	archive[len(archive)-8]++ // the checksum
	if err := extract(archive, t.TempDir()); err == nil {
		t.Error("extracting a damaged archive: got no error")
	}
}

func TestArchiveRefusesLocalPaths(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "refdesk.toml"), []byte("dir = "+dir), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := pack(dir); err == nil || !strings.Contains(err.Error(), "local path") {
		t.Errorf("got %v, want an error about a local path", err)
	}
}
