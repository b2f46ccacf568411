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

// layer is one row of the layer diagram. A pattern ending in /** includes subpackages.
type layer struct {
	description string
	patterns    []string
}

// layers returns the layers, lowest first. Both the import check and the diagram use it.
func layers() []layer {
	return []layer{
		{"the domain; standard library only", []string{"cluster/desk", "cluster/desk/internal/mask"}},
		{"system utilities: disk, goroutines, child processes, outbound requests", []string{
			"cluster/lib/disk", "cluster/lib/lifetime", "cluster/lib/sandbox", "cluster/lib/egress",
		}},
		{"opening hours and shifts, import formats, locales, photos, the manual", []string{
			"cluster/desk/locale", "gateway/format/photo", "cluster/desk/rota", "cluster/lib/safelink", "gateway/format/sheet",
			"gateway/format/faqfile", "gateway/format/savedreplyfile", "gateway/format/stafffile",
			"gateway/format/conversationfile", "gateway/format/internal/htmltext",
			"cluster/lib/richtext", "gateway/format/htmlparse", "cluster/lib/unlabelled", "docs",
		}},
		{"pure helpers for the domain and the front ends", []string{
			"gateway/ops/faqops", "gateway/ops/colleague", "gateway/format/markdown",
			"cluster/desk/desktest", "cluster/lib/testenv", "cluster/wire", "gateway/wording", "gateway/console",
			"cluster/desk/internal/ruletest",
			"gateway/ops/practice", "gateway/ops/danger", "gateway/auth/kdf", "gateway/format/xmpp/element", "bridge/mail",
			"bridge/webhook/target", "search/query", "gateway/ops/triage", "gateway/ops/ticketops", "gateway/wording/searchtext",
			"gateway/ops/stats", "gateway/ops/mention", "gateway/ops/readaudit", "gateway/ops/redaction",
			"gateway/ops/activity", "gateway/ops/audience",
		}},
		{"replication and storage; code shared by front ends", []string{
			"cluster", "cluster/membership", "cluster/internal/blobsync", "cluster/consensus", "cluster/raftlog",
			"cluster/internal/snapshot", "cluster/store", "cluster/peer", "cluster/blob", "cluster/backup",
			"cluster/convert", "cluster/internal/seal", "cluster/sim", "gateway/xmpp", "search/analysis", "search/faq", "search/meaning",
			"search/extract", "search/internal/minilm", "bridge/maildial", "gateway/notify/notice",
		}},
		{"the front ends", []string{
			"gateway", "gateway/limit", "gateway/auth", "gateway/ops/directory", "gateway/ops/importer",
			"gateway/ops/adminops", "gateway/notify/push/**", "gateway/auth/signon/**", "gateway/web/**", "gateway/xmpp/c2s",
			"gateway/xmpp/room", "gateway/xmpp/router", "gateway/xmpp/component", "gateway/xmpp/xmpptest",
			"bridge", "bridge/inbox", "bridge/smtpclient", "bridge/oauth", "bridge/selftest", "bridge/webhook",
			"bridge/sms", "bridge/mailtest", "search", "gateway/ops/export",
		}},
		{"assembly, tools and end-to-end tests", []string{"cmd/internal/**"}},
		{"main", []string{"cmd/refdesk"}},
	}
}

const (
	maxSharedLayer = 2 // the highest layer that every front end may import
	frontEndLayer  = 5
)

// testOnly names the packages that only tests import.
func testOnly() []string {
	return []string{
		"cluster/desk/desktest", "cluster/lib/testenv", "cluster/sim", "gateway/auth/signon/signontest",
		"gateway/web/webtest", "gateway/xmpp/xmpptest", "bridge/mailtest", "cmd/internal/node/nodetest",
		"gateway/web/internal/olddesktest", "gateway/web/internal/openapitest",
		"gateway/web/staff/internal/stafftest", "cmd/internal/test/desksim",
		"cluster/desk/internal/ruletest",
	}
}

// matchesPattern reports whether a package path matches a pattern from the layer table.
func matchesPattern(pattern, path string) bool {
	base, recursive := strings.CutSuffix(pattern, "/**")
	return path == base || (recursive && strings.HasPrefix(path, base+"/"))
}

// layerOf returns a package's layer, or -1 if it has none.
func layerOf(path string) int {
	for n, l := range layers() {
		for _, r := range l.patterns {
			if matchesPattern(r, path) {
				return n
			}
		}
	}
	return -1
}

func topFolder(path string) string {
	t, _, _ := strings.Cut(path, "/")
	return t
}

// importViolation returns why package from may not import package to, or "" if it may.
func importViolation(from, to string, inTest bool) string {
	lf := layerOf(from)
	lt := layerOf(to)

	switch {
	case slices.Contains(testOnly(), to):
		if inTest || slices.Contains(testOnly(), from) {
			return ""
		}
		return "only tests import it"
	case inTest && (to == "cluster/store" || topFolder(from) == "cmd"):
		return ""
	case lt > lf:
		return fmt.Sprintf("it is in layer %d, above %d", lt, lf)
	case lt == lf && topFolder(from) != topFolder(to):
		return fmt.Sprintf("both are in layer %d, in different folders", lf)
	case topFolder(from) != "cmd" && topFolder(from) != "cluster" && topFolder(to) != topFolder(from) && lt > maxSharedLayer:
		return "front ends may only import layers 0 to 2 and their own top-level folder"
	case strings.HasPrefix(from, nodeFolder) && to+"/" == nodeFolder:
		return "the parts of a node declare their own dependencies"
	case topFolder(from) == "cmd" && !strings.HasPrefix(from+"/", nodeFolder) && lt > maxSharedLayer+1 && lt <= frontEndLayer:
		return "only cmd/internal/node and its subpackages may import it"
	}

	return ""
}

func TestImports(t *testing.T) {
	for _, p := range packages(t) {
		if layerOf(p.path()) < 0 {
			t.Errorf("%s is in no layer; add it to the table here, and say why in the commit", p.path())
			continue
		}

		check := func(imports []string, inTest bool) {
			for _, i := range imports {
				to, own := strings.CutPrefix(i, module)
				if !own {
					domain, _, _ := strings.Cut(i, "/")
					if layerOf(p.path()) == 0 && !inTest && strings.Contains(domain, ".") {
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
		{"gateway", "cluster/wire", false, false},
		{"gateway/xmpp/c2s", "gateway/format/xmpp/element", false, true},
		{"gateway/xmpp/c2s", "gateway/xmpp/xmpptest", false, false},
		{"gateway/xmpp/c2s", "gateway/xmpp/xmpptest", true, true},
		{"gateway", "bridge", false, false},
		{"cluster/desk", "cluster/desk/rota", false, false},
		{"cluster", "cluster/store", false, true},
		{"cluster", "gateway", false, false},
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

// drawLayers renders the diagram from the top down, omitting patterns that match no package.
func drawLayers(built []pkg) string {
	var b strings.Builder
	b.WriteString("```\n")
	for n, l := range slices.Backward(layers()) {
		var patterns []string
		for _, r := range l.patterns {
			if slices.ContainsFunc(built, func(p pkg) bool { return matchesPattern(r, p.path()) }) {
				patterns = append(patterns, r)
			}
		}

		fmt.Fprintf(&b, "%d  %s\n", n, l.description)
		for line := range slices.Chunk(patterns, 4) {
			fmt.Fprintf(&b, "     %s\n", strings.Join(line, "   "))
		}

		if n > 0 {
			b.WriteString("        ↓\n")
		}
	}

	return b.String() + "```\n"
}

const (
	diagramStart = "<!-- layers: generated by go test ./cmd/internal/test/repocheck -run LayerDiagram -update -->\n"
	diagramEnd   = "<!-- end of layers -->"
)

func TestLayerDiagram(t *testing.T) {
	file := filepath.Join(root(t), "docs/reference/code-map.md")
	assertGenerated(t, file, diagramStart, diagramEnd, drawLayers(packages(t)))
}
