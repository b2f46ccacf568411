// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"refdesk/cmd/internal/demo"
)

func TestTopLevel(t *testing.T) {
	allowed := []string{
		"gateway", "bridge", "search", "cluster", "cmd",
		"go.mod", "go.sum", "Makefile", "README.md", "docs", "CHANGELOG.md", "LICENSE",
	}
	for _, file := range repoFiles(t) {
		if top, _, _ := strings.Cut(file, "/"); !strings.HasPrefix(top, ".") && !slices.Contains(allowed, top) {
			t.Errorf("%s does not belong at the top level", file)
		}
	}
}

// Building, packaging or running the demo must leave the work tree clean.
func TestBuildOutputIsIgnored(t *testing.T) {
	for _, name := range []string{"bin/refdesk", "dist/refdesk.deb", demo.Defaults().Dir + "/demo.json"} {
		git(t, "check-ignore", name) // fails if name is not ignored
	}
}

func TestPackagesAreDocumented(t *testing.T) {
	for _, p := range packages(t) {
		want := "Package " + p.Name + " "
		if p.Name == "main" {
			want = "Command " + path.Base(p.path()) + " "
		}
		if !strings.HasPrefix(p.Doc, want) {
			t.Errorf("%s: the package's comment does not start with %q", p.path(), want)
		}
	}
}

func TestLicenceLine(t *testing.T) {
	eachSourceFile(t, func(name string, text []byte) {
		isCode := slices.Contains([]string{".go", ".ts", ".js", ".css", ".py", ".sh"}, path.Ext(name))
		if !isCode && name != "Makefile" && !strings.HasPrefix(name, ".ci/") {
			return
		}

		lines := bytes.SplitN(text, []byte("\n"), 3)
		first := lines[0]
		if bytes.HasPrefix(first, []byte("#!")) && len(lines) > 1 {
			first = lines[1]
		}
		if !bytes.Contains(first, []byte("SPDX-License-Identifier: Apache-2.0")) {
			t.Errorf("%s does not start with the licence line", name)
		}
	})
}

// goFile is a parsed Go file. name is relative to the repository root.
type goFile struct {
	name string
	set  *token.FileSet
	tree *ast.File
}

// parsedFiles caches the result of goFiles. The tests of this package do not run in parallel.
var parsedFiles []goFile

func goFiles(t *testing.T) []goFile {
	t.Helper()
	if parsedFiles != nil {
		return parsedFiles
	}

	var all []goFile
	eachSourceFile(t, func(name string, text []byte) {
		if path.Ext(name) != ".go" || strings.Contains(name, "/testdata/") {
			return
		}

		set := token.NewFileSet()
		tree, err := parser.ParseFile(set, name, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			t.Errorf("parsing Go source: %v", err)
			return
		}
		all = append(all, goFile{filepath.ToSlash(name), set, tree})
	})

	parsedFiles = all
	return all
}

func (f goFile) isTest() bool { return strings.HasSuffix(f.name, "_test.go") }

func (f goFile) lines(n ast.Node) int {
	return f.set.Position(n.End()).Line - f.set.Position(n.Pos()).Line + 1
}

func TestSizes(t *testing.T) {
	for _, f := range goFiles(t) {
		if n := f.set.File(f.tree.FileStart).LineCount(); n > 1000 {
			t.Errorf("%s has %d lines; the limit is 1,000", f.name, n)
		}
		for _, d := range f.tree.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok {
				continue
			}

			n := f.lines(fn)
			if n > 150 {
				t.Errorf("%s: %s has %d lines; the limit is 150", f.name, fn.Name.Name, n)
			}
		}
	}
}
