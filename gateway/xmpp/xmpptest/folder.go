// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// nobody is the unprivileged user and group ID.
const nobody = 65534

// folder is a program's temporary directory, removed when the test ends.
type folder struct {
	tb           testing.TB
	dir          string
	unprivileged bool // the program runs as nobody
}

// newFolder creates a folder. It avoids tb.TempDir, which other users may be unable to enter and
// whose path is too long for Unix sockets.
func newFolder(tb testing.TB) folder {
	tb.Helper()
	dir, err := os.MkdirTemp("", "refdesk")
	check(tb, err)
	tb.Cleanup(func() { _ = os.RemoveAll(dir) })
	return folder{tb: tb, dir: dir}
}

// newUnprivilegedFolder creates a folder for a program that runs as nobody.
func newUnprivilegedFolder(tb testing.TB) folder {
	tb.Helper()
	f := newFolder(tb)
	f.unprivileged = true
	f.chown(f.dir)
	return f
}

// chown makes the program's user the owner of file.
func (f folder) chown(file string) {
	f.tb.Helper()
	if f.unprivileged && os.Geteuid() == 0 {
		check(f.tb, os.Chown(file, nobody, nobody))
	}
}

// file returns the path of a file in the folder.
func (f folder) file(name string) string { return filepath.Join(f.dir, name) }

// mkdir creates a subdirectory and its parents, and returns its path.
func (f folder) mkdir(name string) string {
	f.tb.Helper()
	dir := f.dir
	for part := range strings.SplitSeq(name, "/") {
		dir = filepath.Join(dir, part)
		check(f.tb, os.MkdirAll(dir, 0o700))
		f.chown(dir)
	}
	return dir
}

// write writes a file and returns its path.
func (f folder) write(name, text string) string {
	f.tb.Helper()
	f.mkdir(filepath.Dir(name))
	file := f.file(name)
	check(f.tb, os.WriteFile(file, []byte(text), 0o600))
	f.chown(file)
	return file
}

// copyOf copies a file into the folder, where the program may read it, and returns the copy's path.
func (f folder) copyOf(path string) string {
	f.tb.Helper()
	return f.write(filepath.Join("files", filepath.Base(path)), readFile(f.tb, path))
}

// writeTrustStore creates a certificate directory with only the desk's CA, and returns its path.
func (f folder) writeTrustStore(login Login) string {
	f.tb.Helper()
	for _, name := range []string{"ca-certificates.crt", "desk.pem"} { // clients read either the bundle or the individual files
		f.write("certs/"+name, readFile(f.tb, login.CA))
	}
	return f.file("certs")
}

func readFile(tb testing.TB, path string) string {
	tb.Helper()
	text, err := os.ReadFile(path)
	check(tb, err)
	return string(text)
}

// readLogs returns the text of all files that match some patterns. A client may not have written any yet.
func readLogs(tb testing.TB, patterns ...string) string {
	tb.Helper()
	var all strings.Builder
	for _, pattern := range patterns {
		files, err := filepath.Glob(pattern)
		check(tb, err)
		for _, file := range files {
			all.WriteString(readFile(tb, file))
		}
	}

	return all.String()
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
