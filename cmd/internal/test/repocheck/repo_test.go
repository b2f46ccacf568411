// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// module is the prefix of the project's own import paths.
const module = "refdesk/"

// root returns the top directory of the repository.
func root(t *testing.T) string {
	t.Helper()
	dir, err := filepath.Abs("../../../..")
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// pkg is one package in the output of `go list -json`.
type pkg struct {
	ImportPath, Name, Doc, Dir         string
	Imports, TestImports, XTestImports []string
	GoFiles, TestGoFiles, XTestGoFiles []string
}

// path returns the import path within the project.
func (p pkg) path() string { return strings.TrimPrefix(p.ImportPath, module) }

// goList runs `go list` once for all tests.
var goList = sync.OnceValues(func() ([]byte, error) {
	const fields = "ImportPath,Name,Doc,Dir,Imports,TestImports,XTestImports,GoFiles,TestGoFiles,XTestGoFiles"
	return testenv.Command("go", "list", "-e", "-json="+fields, module+"...").Output()
})

func packages(t *testing.T) []pkg {
	t.Helper()
	out, err := goList()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}

	var all []pkg
	for d := json.NewDecoder(strings.NewReader(string(out))); ; {
		var p pkg
		err := d.Decode(&p)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatal(err)
		}

		all = append(all, p)
	}

	if len(all) < 5 {
		t.Fatalf("go list names %d packages: the test looks in the wrong place", len(all))
	}
	return all
}

// git runs git on the work tree with an empty temporary GIT_DIR, so that it also works in an
// unpacked source archive.
func git(t *testing.T, args ...string) string {
	t.Helper()
	dir := t.TempDir()
	var out []byte
	for _, args := range [][]string{{"init", "--quiet"}, args} {
		cmd := testenv.Command("git", args...)
		cmd.Dir = root(t)
		cmd.Env = append(os.Environ(),
			"GIT_DIR="+dir, "GIT_WORK_TREE="+cmd.Dir, "GIT_INDEX_FILE="+filepath.Join(dir, "index"))
		var err error
		out, err = cmd.Output()
		if errors.Is(err, exec.ErrNotFound) && os.Getenv("CI") != "true" {
			t.Skip("git is not installed")
		}
		if err != nil {
			t.Fatalf("running %q: %v", cmd.Args, err)
		}
	}

	return string(out)
}

// repoFiles lists all files that git does not ignore, including uncommitted ones, relative to the
// repository root.
func repoFiles(t *testing.T) []string {
	t.Helper()
	names := strings.Split(strings.TrimSuffix(git(t, "ls-files", "--others", "--exclude-standard", "-z"), "\x00"), "\x00")
	if len(names) < 20 {
		t.Fatalf("only %d files were found: the test looks in the wrong place", len(names))
	}
	return names
}

// eachSourceFile calls f for every file from repoFiles, except build output, lock files and the
// licence.
func eachSourceFile(t *testing.T, f func(name string, text []byte)) {
	t.Helper()
	for _, name := range repoFiles(t) {
		switch base := path.Base(name); {
		case strings.Contains(name, "/dist/"), base == "go.sum", base == "LICENSE", base == "package-lock.json":
			continue
		}

		file := filepath.Join(root(t), name)
		if info, err := os.Lstat(file); errors.Is(err, fs.ErrNotExist) || (err == nil && !info.Mode().IsRegular()) {
			continue // a symlink, or an editor's temporary file that is already gone
		}

		text, err := os.ReadFile(file)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		f(name, text)
	}
}
