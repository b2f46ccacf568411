// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
)

const nodeFolder = "cmd/internal/node/"

// problemReaders are the files that display health problems.
var problemReaders = []string{
	"cmd/refdesk/status.go", nodeFolder + "health/status.go",
	nodeFolder + "health/metrics.go", nodeFolder + "health/alerts.go",
	"gateway/ops/adminops/cluster.go", "gateway/web/staff/system/nodes.go", "gateway/web/staff/system/setup.go",
}

// listsProblems reports whether a function returns the node's problems.
func listsProblems(fn *ast.FuncDecl) bool {
	results := fn.Type.Results
	return results != nil && types.ExprString(results.List[0].Type) == "[]problem"
}

// calledIn returns the names of the functions and methods called within an AST node.
func calledIn(tree ast.Node) (names []string) {
	for n := range ast.Preorder(tree) {
		if call, ok := n.(*ast.CallExpr); ok {
			name := types.ExprString(call.Fun)
			names = append(names, name[strings.LastIndex(name, ".")+1:])
		}
	}
	return names
}

// Every health check must be called from the central problem list, and from nowhere else.
func TestHealthChecksAreCentralised(t *testing.T) {
	finders := map[string]bool{}
	callers := map[string][]string{}
	for _, f := range goFiles(t) {
		if !strings.HasPrefix(f.name, nodeFolder) || f.isTest() {
			continue
		}
		for _, d := range f.tree.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok {
				continue
			}
			if listsProblems(fn) && fn.Name.Name != "observe" { // it only filters the list
				finders[fn.Name.Name] = true
			}

			for _, name := range calledIn(fn) {
				callers[name] = append(callers[name], fn.Name.Name)
			}
		}
	}

	if len(finders) < 10 {
		t.Fatalf("only %d functions list problems: the test looks in the wrong place", len(finders))
	}

	allowedCallers := map[string]string{"problems": "Status", "localProblems": "LocalReport", "eventProblems": "Notice"}
	for name := range finders {
		if len(callers[name]) == 0 {
			t.Errorf("%s is never called; call it from Monitor.problems or Monitor.localProblems", name)
		}
		for _, by := range callers[name] {
			if !finders[by] && allowedCallers[name] != by {
				t.Errorf("%s calls %s directly; read the list in Monitor.Status instead", by, name)
			}
		}
	}

	if got := slices.Compact(callers["SendClusterAlert"]); !slices.Equal(got, []string{"CheckQuorum", "RunAlerts"}) {
		t.Errorf("%q raise alerts; put the problem on the list, with a title", got)
	}
}

// Code that displays problems must not inspect subsystem status or add problems of its own.
func TestProblemReadersDoNotDiagnose(t *testing.T) {
	seen := 0
	for _, f := range goFiles(t) {
		if !slices.Contains(problemReaders, f.name) {
			continue
		}

		seen++
		for n := range ast.Preorder(f.tree) {
			wrong := false
			switch n := n.(type) {
			case *ast.SelectorExpr:
				statusNames := []string{"Problem", "Refused", "Permanent", "MailAccountStatus", "BackupStatus"}
				wrong = slices.Contains(statusNames, n.Sel.Name) && fmt.Sprint(n.X) != "adminops"
			case *ast.CompositeLit:
				wrong = n.Type != nil && types.ExprString(n.Type) == "problem"
			case *ast.CallExpr:
				lists := []string{"r.Problems", "s.Problems", "r.details", "s.details"}
				wrong = types.ExprString(n.Fun) == "append" && slices.Contains(lists, types.ExprString(n.Args[0]))
			}

			if wrong {
				t.Errorf("%s: move this health check to %shealth/problems.go", f.set.Position(n.Pos()), nodeFolder)
			}
		}
	}

	if seen != len(problemReaders) {
		t.Errorf("found %d files, want all of %q", seen, problemReaders)
	}
}
