// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"reflect"
	"testing"

	"refdesk/cluster/desk"
)

// typeName returns the name of a command's type, which can differ from its name in the log.
func typeName(c desk.Command) string { return reflect.TypeOf(c).Elem().Name() }

// listedCommands maps the type name of each command in commandList to its permission, as written there.
// It reads the source, because exporting the list to tests would compile the package a second time.
func listedCommands(t *testing.T) map[string]string {
	t.Helper()
	file := must1(parser.ParseFile(token.NewFileSet(), "command.go", nil, parser.SkipObjectResolution))

	permissions := map[string]string{}
	for n := range ast.Preorder(file) {
		row, ok := n.(*ast.CompositeLit)
		if !ok || len(row.Elts) != 3 {
			continue
		}
		commands, ok := row.Elts[2].(*ast.CompositeLit)
		if !ok || types.ExprString(commands.Type) != "[]namedCommand" {
			continue
		}

		for _, command := range commands.Elts {
			zero := command.(*ast.CompositeLit).Elts[1]
			name := types.ExprString(zero.(*ast.UnaryExpr).X.(*ast.CompositeLit).Type)
			permissions[name] = types.ExprString(row.Elts[1])
		}
	}

	if permissions["FireTimer"] == "" {
		t.Fatalf("command.go: got commands %v, want FireTimer among them", permissions)
	}
	return permissions
}
