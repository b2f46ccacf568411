// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"reflect"
	"regexp"
	"strings"
	"testing"
)

const configFolder = "cmd/internal/config"

// nodeChecker type-checks the node's packages, the domain and the configuration. It leaves other
// imports unresolved, which is fast and enough to identify the fields of config.Config.
type nodeChecker struct {
	set      *token.FileSet
	files    map[string][]*ast.File // by import path
	packages map[string]*types.Package
	info     types.Info
}

func (c *nodeChecker) Import(name string) (*types.Package, error) {
	if c.files[name] == nil {
		return nil, errors.ErrUnsupported
	}
	if c.packages[name] == nil {
		conf := types.Config{Importer: c, Error: func(error) {}}
		c.packages[name], _ = conf.Check(name, c.set, c.files[name], &c.info)
	}
	return c.packages[name], nil
}

func checkNode(t *testing.T) *nodeChecker {
	c := &nodeChecker{
		set:      token.NewFileSet(),
		files:    map[string][]*ast.File{},
		packages: map[string]*types.Package{},
		info:     types.Info{Uses: map[*ast.Ident]types.Object{}},
	}

	eachSourceFile(t, func(name string, text []byte) {
		dir := path.Dir(name)
		wanted := dir == configFolder || dir == "cluster/desk" ||
			name == "cmd/refdesk/serve.go" || strings.HasPrefix(name, nodeFolder)
		if !wanted || !isProductionGo(name) {
			return
		}

		file, err := parser.ParseFile(c.set, name, text, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		c.files[module+dir] = append(c.files[module+dir], file)
	})

	for name := range c.files {
		_, _ = c.Import(name)
	}
	return c
}

func isProductionGo(name string) bool {
	return path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go")
}

// fieldsRead returns the fields that the node reads. Validating or copying a value does not count.
func (c *nodeChecker) fieldsRead() map[types.Object]bool {
	read := map[types.Object]bool{}
	for name, files := range c.files {
		for _, file := range files {
			assigned := map[ast.Expr]bool{}
			ast.Inspect(file, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.FuncDecl:
					copies := n.Name.Name == "Clone" || n.Name.Name == "Standalone" || n.Name.Name == "Shared"
					accessor := n.Recv != nil && n.Name.IsExported()
					return !copies && (name != module+configFolder || accessor)
				case *ast.AssignStmt:
					for _, target := range n.Lhs {
						assigned[target] = true
					}
				case *ast.SelectorExpr:
					if !assigned[n] {
						read[c.info.Uses[n.Sel]] = true
					}
				}
				return true
			})
		}
	}
	return read
}

func TestEveryConfigurationKeyIsRead(t *testing.T) {
	// These keys only make validation accept an unencrypted connection.
	validationOnly := map[string]bool{"http.allow_plain_text_off_loopback": true, "xmpp.component.protected_by_tunnel": true}
	c := checkNode(t)
	read := c.fieldsRead()

	var walk func(prefix string, typ types.Type)
	walk = func(prefix string, typ types.Type) {
		switch typ := typ.Underlying().(type) {
		case *types.Map:
			walk(prefix, typ.Elem())
		case *types.Struct:
			for i := range typ.NumFields() {
				name := reflect.StructTag(typ.Tag(i)).Get("toml")
				if key := prefix + name; name != "" && read[typ.Field(i)] == validationOnly[key] {
					t.Errorf("%s: got read by the node = %v, want %v", key, read[typ.Field(i)], !validationOnly[key])
				}
				walk(prefix+name+".", typ.Field(i).Type())
			}
		}
	}
	walk("", c.packages[module+configFolder].Scope().Lookup("Config").Type())
}

// The keys of [clocks] are read through their desk.Timeout constant, or from the map by name.
func TestEveryTimeoutIsRead(t *testing.T) {
	const table = "cluster/desk/timeout.go"
	var source strings.Builder
	eachSourceFile(t, func(name string, text []byte) {
		if isProductionGo(name) && name != table {
			source.Write(text)
		}
	})

	rows := regexp.MustCompile(`\{(Timeout\w+), ("\w+")`).FindAllStringSubmatch(readBetween(t, table, "func Timeouts()", "\n}"), -1)
	if len(rows) == 0 {
		t.Fatalf("found no timeouts in %s", table)
	}

	for _, row := range rows {
		used := func(text string) bool { return strings.Contains(source.String(), text) }
		if !used(row[1]+")") && !used(row[1]+"]") && !used("clock["+row[2]+"]") {
			t.Errorf("nothing reads the timeout %s", row[2])
		}
	}
}
