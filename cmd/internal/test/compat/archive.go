// SPDX-License-Identifier: Apache-2.0

package compat

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"testing"
)

// Archive is a kind of data that is committed for each release, as a gzipped tar file.
type Archive string

// The archives of a release.
const (
	// Records is a store with records of every type, and those records as the release had them in memory.
	Records Archive = "records"

	// Desk is a stopped demo of one node, its backup, and what its clients were told.
	Desk Archive = "desk"
)

// sizeRecord is the PAX record with the full size of a file whose trailing zeros were left out. A
// segment of the Raft log has 64 MB of them, and archive/tar cannot write sparse files.
const sizeRecord = "REFDESK.size"

func (a Archive) path(repository string, r Release) string {
	return filepath.Join(repository, "cmd/internal/test/compat/testdata/releases", r.Version+"-"+string(a)+".tar.gz")
}

// Extract unpacks a release's archive into a temporary directory, and returns its path.
func (a Archive) Extract(t testing.TB, repository string, r Release) string {
	t.Helper()
	data, err := os.ReadFile(a.path(repository, r))
	if err != nil {
		t.Fatalf("%v; make release-data writes the files of a new release", err)
	}

	dir := t.TempDir()
	if err := extract(data, dir); err != nil {
		t.Fatalf("extract the %s of %s: %v", a, r.Version, err)
	}
	return dir
}

// WriteMissing writes the archive of each release that has none, from an empty directory that it has
// fill populate. It skips the test except under `make release-data`.
func (a Archive) WriteMissing(t *testing.T, repository string, fill func(t *testing.T, r Release, dir string)) {
	if os.Getenv("REFDESK_RELEASE_DATA") != "1" {
		t.Skip("make release-data runs it")
	}

	for _, r := range Releases() {
		path := a.path(repository, r)
		if _, err := os.Stat(path); err == nil {
			continue
		}

		t.Run(r.Version, func(t *testing.T) {
			dir := t.TempDir()
			fill(t, r, dir)
			if t.Failed() {
				return
			}

			data, err := pack(dir)
			if err == nil {
				err = os.WriteFile(path, data, 0o644)
			}
			if err != nil {
				t.Fatal(err)
			}
			t.Logf("wrote %s, %d kB", filepath.Base(path), len(data)/1000)
		})
	}
}

// CheckNoLocalPath returns an error if data has a path below the temporary or the home directory,
// where the releases and their data are while an archive is written.
func CheckNoLocalPath(data []byte) error {
	home, _ := os.UserHomeDir() // "" if there is none
	for _, dir := range []string{os.TempDir(), home} {
		dir = filepath.Clean(dir)
		if i := bytes.Index(data, []byte(dir+"/")); i >= 0 && len(dir) > 1 {
			return fmt.Errorf("it contains the local path %.80q", data[i:])
		}
	}
	return nil
}

// pack returns an archive of dir. It keeps names, permissions and contents, but no owners or times.
func pack(dir string) ([]byte, error) {
	var archive bytes.Buffer
	compressor, _ := gzip.NewWriterLevel(&archive, gzip.BestCompression) // the level is valid
	w := tar.NewWriter(compressor)

	files := os.DirFS(dir)
	err := fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if err := packFile(w, files, name); err != nil {
			return fmt.Errorf("pack %s: %w", name, err)
		}
		return nil
	})

	err = errors.Join(err, w.Close(), compressor.Close())
	return archive.Bytes(), err
}

func packFile(w *tar.Writer, files fs.FS, name string) error {
	info, err := fs.Lstat(files, name)
	if err != nil {
		return err
	}

	header := &tar.Header{Name: name, Mode: int64(info.Mode().Perm())}
	if info.IsDir() {
		header.Typeflag = tar.TypeDir
		return w.WriteHeader(header)
	}
	if info.Mode().Type() == fs.ModeSocket { // the first releases left their admin socket behind
		return nil
	}
	if !info.Mode().IsRegular() {
		return errors.New("it is not a regular file")
	}

	content, err := fs.ReadFile(files, name)
	if err != nil {
		return err
	}
	if err := CheckNoLocalPath(content); err != nil {
		return err
	}

	// Other files stay whole, so that tar(1) can extract a database for inspection.
	if trimmed := bytes.TrimRight(content, "\x00"); len(content)-len(trimmed) > 1<<20 {
		header.PAXRecords = map[string]string{sizeRecord: strconv.Itoa(len(content))}
		content = trimmed
	}

	header.Size = int64(len(content))
	if err := w.WriteHeader(header); err != nil {
		return err
	}
	_, err = w.Write(content)
	return err
}

// extract is the inverse of pack.
func extract(archive []byte, dir string) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()

	decompressor, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		return err
	}

	for r := tar.NewReader(decompressor); ; {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			_, err = io.Copy(io.Discard, decompressor) // verifies the checksum
			return err
		}
		if err != nil {
			return err
		}
		if err := extractFile(root, header, r); err != nil {
			return err
		}
	}
}

func extractFile(root *os.Root, header *tar.Header, content io.Reader) error {
	mode := fs.FileMode(header.Mode).Perm()
	if header.Typeflag == tar.TypeDir {
		return root.Mkdir(header.Name, mode)
	}

	size := header.Size
	if full, ok := header.PAXRecords[sizeRecord]; ok {
		var err error
		if size, err = strconv.ParseInt(full, 10, 64); err != nil {
			return err
		}
	}

	f, err := root.OpenFile(header.Name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	return errors.Join(err, f.Truncate(size), f.Close())
}
