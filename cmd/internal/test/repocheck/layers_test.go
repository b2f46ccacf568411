// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "rewrite the generated parts of the documentation")

// layer is one row of the layer diagram. A package belongs to the layer with the longest prefix that
// covers its path.
type layer struct {
	column      string // layers of different columns never import each other; "" spans all columns
	description string
	prefixes    []string
}

// layers returns the layers, lowest first. Both the import check and the diagram use it.
func layers() []layer {
	return []layer{
		{"", "the domain; standard library only", []string{"cluster/desk"}},
		{"", "shared by all columns", []string{"cluster/lib", "cluster/desk/locale", "cluster/desk/rota", "cluster/desk/desktest", "docs"}},
		{"cluster", "replication and storage", []string{"cluster"}},
		{"search", "the search index", []string{"search"}},
		{"bridge", "email, SMS and webhooks", []string{"bridge"}},
		{"gateway", "files, text and limits", []string{"gateway/format", "gateway/wording", "gateway/limit"}},
		{"gateway", "authentication", []string{"gateway/auth"}},
		{"gateway", "shared operations", []string{"gateway/ops"}},
		{"gateway", "the text of events, rings and introductions", []string{"gateway/stafftext"}},
		{"gateway", "event delivery", []string{"gateway/notify"}},
		{"gateway", "staff commands", []string{"gateway/console"}},
		{"gateway", "protocols and pages", []string{"gateway/web", "gateway/xmpp"}},
		{"", "assembles a node; tools and end-to-end tests", []string{"cmd/internal"}},
		{"", "the CLI", []string{"cmd/refdesk"}},
	}
}

// testOnly names the packages that only tests import.
func testOnly() []string {
	return []string{
		"cluster/desk/desktest", "cluster/lib/testenv", "cluster/sim", "gateway/auth/signon/signontest",
		"gateway/web/webtest", "gateway/xmpp/xmpptest", "bridge/mailtest", "cmd/internal/node/nodetest",
		"gateway/web/internal/olddesktest", "gateway/web/internal/openapitest",
		"gateway/web/staff/internal/stafftest", "cmd/internal/test/desksim",
		"cluster/desk/internal/ruletest", "cmd/internal/test/demotest", "gateway/xmpp/xmpptest/converse",
		"gateway/auth/kdf/kdftest",
	}
}

// isUnder reports whether a package is one of the folders, or lies below one.
func isUnder(path string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(path+"/", folder+"/") })
}

// layerOf returns a package's layer, or -1 if it has none.
func layerOf(path string) int {
	found := -1
	longest := 0
	for n, l := range layers() {
		for _, prefix := range l.prefixes {
			if isUnder(path, prefix) && len(prefix) > longest {
				found = n
				longest = len(prefix)
			}
		}
	}
	return found
}

// staffPageOf returns the package of staff pages that path belongs to, or "".
func staffPageOf(path string) string {
	rest, ok := strings.CutPrefix(path, "gateway/web/staff/")
	if !ok || isUnder(rest, "session", "form", "internal") {
		return ""
	}
	page, _, _ := strings.Cut(rest, "/")
	return page
}

const faqFiles = "gateway/format/faqfile"

// importViolation returns why package from may not import package to, or "" if it may.
func importViolation(from, to string, inTest bool) string {
	if layerOf(to) < 0 {
		return "it is in no layer"
	}

	source := layers()[layerOf(from)]
	target := layers()[layerOf(to)]
	forTests := inTest || slices.Contains(testOnly(), from)
	needsNoNode := target.column == "" || isUnder(to, "gateway/format", "gateway/wording", "bridge/webhook/target")

	switch {
	case slices.Contains(testOnly(), to):
		if forTests {
			return ""
		}
		return "only tests import it"
	case inTest && (to == "cluster/store" || isUnder(to, "gateway/format") || isUnder(from, "cmd")):
		return ""
	case source.column != "" && target.column != "" && source.column != target.column:
		return "the columns meet only through desk.Store"
	case layerOf(to) > layerOf(from):
		return fmt.Sprintf("its layer (%s) is above the importer's (%s)", target.description, source.description)
	case !forTests && to == faqFiles && !isUnder(from, "gateway/ops/importer", "gateway/ops/export", "cmd"):
		return "it only reads and writes files, for imports, exports and the CLI"
	case !forTests && staffPageOf(from) != "" && staffPageOf(to) != "" && staffPageOf(from) != staffPageOf(to):
		return "packages of staff pages never import each other"
	case strings.HasPrefix(from, nodeFolder) && to+"/" == nodeFolder:
		return "the parts of a node declare their own dependencies"
	case isUnder(from, "cmd") && !strings.HasPrefix(from+"/", nodeFolder) && !needsNoNode:
		return "only cmd/internal/node and its subpackages may import it"
	}

	return ""
}

func TestImports(t *testing.T) {
	for _, p := range packages(t) {
		if p.path() == "gateway" && slices.Equal(p.GoFiles, []string{"doc.go"}) {
			continue
		}
		if layerOf(p.path()) < 0 {
			t.Errorf("%s is in no layer; move it below one of the prefixes in layers", p.path())
			continue
		}

		check := func(imports []string, inTest bool) {
			for _, i := range imports {
				to, own := strings.CutPrefix(i, module)
				if !own {
					domain, _, _ := strings.Cut(i, "/")
					isDomain := layerOf(p.path()) == 0 && !slices.Contains(testOnly(), p.path())
					if isDomain && !inTest && strings.Contains(domain, ".") {
						t.Errorf("%s imports %s; the domain is standard library only", p.path(), i)
					}
					continue
				}

				if to == p.path() {
					continue
				}
				if why := importViolation(p.path(), to, inTest); why != "" {
					t.Errorf("%s imports %s: %s", p.path(), to, why)
				}
			}
		}

		check(p.Imports, false)
		check(p.TestImports, true)
		check(p.XTestImports, true)
	}
}

// Every file parser is built on sheet, so these packages must not reach it, even indirectly.
func TestRenderingNeedsNoFileParser(t *testing.T) {
	imports := map[string][]string{}
	for _, p := range packages(t) {
		imports[p.path()] = p.Imports
	}

	seen := map[string]bool{}
	var visit func(chain ...string)
	visit = func(chain ...string) {
		last := chain[len(chain)-1]
		if last == "gateway/format/sheet" {
			t.Errorf("%s depends on a file parser: %s", chain[0], strings.Join(chain, " → "))
			return
		}
		if seen[last] {
			return
		}

		seen[last] = true
		for _, i := range imports[last] {
			if to, own := strings.CutPrefix(i, module); own {
				visit(append(chain, to)...)
			}
		}
	}

	for _, path := range []string{"gateway/format/markdown", "gateway/ops/faqops", "gateway/web/widget"} {
		if imports[path] == nil {
			t.Errorf("there is no package %s", path)
		}
		visit(path)
	}
}

func TestImportViolation(t *testing.T) {
	for _, tc := range []struct {
		from, to     string
		inTest, want bool
	}{
		{"gateway/web/widget", "cluster/desk", false, true},
		{"gateway/web/widget", "gateway/web", false, true},
		{"gateway/web/widget", "cluster", false, false},
		{"gateway/web/widget", "cluster/store", false, false},
		{"gateway/web/widget", "cluster/store", true, true},
		{"gateway/notify/dispatch", "cluster/wire", false, false},
		{"gateway/xmpp/c2s", "gateway/format/xmpp/element", false, true},
		{"gateway/xmpp/c2s", "gateway/xmpp/xmpptest", false, false},
		{"gateway/xmpp/c2s", "gateway/xmpp/xmpptest", true, true},
		{"gateway/notify/dispatch", "bridge", false, false},
		{"gateway/ops/stats", "gateway/console", false, false},
		{"gateway/console", "gateway/ops/stats", false, true},
		{"gateway/notify/notice", "gateway/console", false, false},
		{"gateway/notify/notice", "gateway/stafftext", false, true},
		{"gateway/stafftext", "gateway/console", true, false},
		{"gateway/ops/importer", faqFiles, false, true},
		{"gateway/web/staff/faqs", faqFiles, false, false},
		{"gateway/format/stafffile", faqFiles, false, false},
		{"gateway/format/markdown", faqFiles, true, true},
		{faqFiles, "gateway/ops/faqops", false, false},
		{"search/query", "gateway/format/sheet", false, false},
		{"search/query", "gateway/format/sheet", true, true},
		{"search/query", "cluster/lib/textutil", false, true},
		{"cluster/lib/disk", "cluster/store", false, false},
		{"gateway/web/staff/board", "gateway/web/staff/tickets", false, false},
		{"gateway/web/staff/board", "gateway/web/staff/session", false, true},
		{"gateway/web/staff", "gateway/web/staff/board", false, true},
		{"cluster/desk", "cluster/desk/rota", false, false},
		{"cluster", "cluster/store", false, true},
		{"cluster", "gateway/wording", false, false},
		{"cmd/internal/node", "gateway/xmpp/c2s", false, true},
		{"cmd/internal/node/health", "cluster", false, true},
		{"cmd/internal/node/health", "cmd/internal/node", false, false},
		{"cmd/internal/config", "gateway/xmpp/c2s", false, false},
		{"cmd/internal/config", "cluster/desk", false, true},
		{"cmd/refdesk", "cluster", false, false},
		{"cmd/refdesk", "cmd/internal/node", false, true},
	} {
		if why := importViolation(tc.from, tc.to, tc.inTest); (why == "") != tc.want {
			t.Errorf("%s → %s (test: %v): got violation %q, want allowed = %t", tc.from, tc.to, tc.inTest, why, tc.want)
		}
	}
}

// drawLayers renders the layers as a table, from the top down.
func drawLayers() string {
	var b strings.Builder
	b.WriteString("| Column | Packages under | Job |\n| --- | --- | --- |\n")
	for _, l := range slices.Backward(layers()) {
		fmt.Fprintf(&b, "| %s | `%s` | %s |\n", l.column, strings.Join(l.prefixes, "`, `"), l.description)
	}
	return b.String()
}

const (
	diagramStart = "<!-- layers: generated by go test ./cmd/internal/test/repocheck -run LayerDiagram -update -->\n"
	diagramEnd   = "<!-- end of layers -->"
)

func TestLayerDiagram(t *testing.T) {
	file := filepath.Join(root(t), "docs/development/code-map.md")
	assertGenerated(t, file, diagramStart, diagramEnd, drawLayers())
}
