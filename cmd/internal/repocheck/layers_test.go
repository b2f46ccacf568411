// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the parts of the documentation that tests make")

// layer is one row of the drawing. A name ending in /** stands for the package and all below it.
type layer struct {
	what  string
	rooms []string
}

// layers returns the table that both the test and the drawing are made from, the lowest first.
func layers() []layer {
	return []layer{
		{"the domain; standard library only", []string{"cluster/desk"}},
		{"disks, goroutines, child processes and requests that leave the machine; nothing of the desk", []string{"cluster/disk", "cluster/lifetime", "cluster/confined", "cluster/egress"}},
		{"opening hours and shifts in time zones; the formats of files to import; patrons' languages; photos", []string{"cluster/desk/locale", "cluster/desk/photo", "cluster/desk/rota", "cluster/desk/sheet", "cluster/desk/faqfile", "cluster/desk/cannedfile", "cluster/desk/stafffile", "cluster/desk/transcript", "cluster/desk/codepage"}},
		{"pure helpers for the domain and the front ends", []string{
			"cluster/desk/desktest", "cluster/testenv", "cluster/wire", "gateway/wording", "gateway/console", "gateway/practice", "gateway/danger", "gateway/internal/kdf", "gateway/xmpp/element", "bridge/mail", "bridge/webhook/target", "search/query",
		}},
		{"the replicated desk; what several front ends share", []string{
			"cluster", "cluster/membership", "cluster/files", "cluster/consensus", "cluster/raftlog", "cluster/snapshot",
			"cluster/store", "cluster/peer", "cluster/blob", "cluster/backup", "cluster/seal", "cluster/sim", "gateway/xmpp", "search/analysis", "search/faq", "search/meaning", "search/extract", "bridge/mailserver",
		}},
		{"the front ends", []string{
			"gateway", "gateway/limit", "gateway/account", "gateway/directory", "gateway/importer", "gateway/manage", "gateway/push", "gateway/signon/**", "gateway/web/**", "gateway/xmpp/c2s", "gateway/xmpp/room", "gateway/xmpp/router",
			"gateway/xmpp/component", "gateway/xmpp/xmpptest", "bridge", "bridge/inbox", "bridge/outbox", "bridge/oauth", "bridge/selftest", "bridge/webhook",
			"bridge/mailtest", "search",
		}},
		{"assembly, tools and tests of the whole", []string{"cmd/internal/**"}},
		{"main", []string{"cmd/refdesk"}},
	}
}

const (
	domain    = 2 // the highest layer that every front end may import
	frontEnds = 5
)

// testOnly names the packages that only tests import.
func testOnly() []string {
	return []string{"cluster/desk/desktest", "cluster/testenv", "cluster/sim", "gateway/signon/signontest", "gateway/web/webtest", "gateway/xmpp/xmpptest", "bridge/mailtest", "cmd/internal/node/nodetest"}
}

func layerOf(path string) int {
	for n, l := range layers() {
		for _, r := range l.rooms {
			if below, all := strings.CutSuffix(r, "/**"); path == r || all && (path == below || strings.HasPrefix(path, below+"/")) {
				return n
			}
		}
	}
	return -1
}

func top(path string) string {
	t, _, _ := strings.Cut(path, "/")
	return t
}

// reason says why from may not import to, both project packages; "" when it may.
func reason(from, to string, inTest bool) string {
	lf, lt := layerOf(from), layerOf(to)
	switch {
	case slices.Contains(testOnly(), to):
		if inTest || slices.Contains(testOnly(), from) {
			return ""
		}
		return "only tests import it"
	case inTest && (to == "cluster/store" || top(from) == "cmd"):
		return ""
	case lt > lf:
		return fmt.Sprintf("it lies in layer %d, above %d", lt, lf)
	case lt == lf && top(from) != top(to):
		return fmt.Sprintf("both lie in layer %d, in different folders", lf)
	case top(from) != "cmd" && top(from) != "cluster" && top(to) != top(from) && lt > domain:
		return "front ends import the domain, its hours and files, the machine, and packages of their own folder only"
	case strings.HasPrefix(from, nodeFolder) && to+"/" == nodeFolder:
		return "the parts of a node declare their own dependencies"
	case top(from) == "cmd" && !strings.HasPrefix(from+"/", nodeFolder) && lt > domain+1 && lt <= frontEnds:
		return "only cmd/internal/node and its subpackages may import it"
	}
	return ""
}

func TestImports(t *testing.T) {
	for _, p := range packages(t) {
		if layerOf(p.path()) < 0 {
			t.Errorf("%s stands in no layer; add it to the table here, and say why in the commit", p.path())
			continue
		}
		check := func(imports []string, inTest bool) {
			for _, i := range imports {
				to, own := strings.CutPrefix(i, module)
				if !own {
					if domain, _, _ := strings.Cut(i, "/"); p.path() == "cluster/desk" && !inTest && strings.Contains(domain, ".") {
						t.Errorf("cluster/desk imports %s; the domain is standard library only", i)
					}
					continue
				}
				if to == p.path() {
					continue
				}
				if why := reason(p.path(), to, inTest); why != "" {
					t.Errorf("%s imports %s: %s", p.path(), to, why)
				}
			}
		}
		check(p.Imports, false)
		check(p.TestImports, true)
		check(p.XTestImports, true)
	}
}

func TestReason(t *testing.T) {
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
		{"gateway/xmpp/c2s", "gateway/xmpp/element", false, true},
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
		if why := reason(tc.from, tc.to, tc.inTest); (why == "") != tc.want {
			t.Errorf("%s → %s (test: %v): got %q", tc.from, tc.to, tc.inTest, why)
		}
	}
}

// draw makes the drawing: the layers from the top down, without the rooms that aren't built yet.
func draw(built []pkg) string {
	var b strings.Builder
	b.WriteString("```\n")
	for n, l := range slices.Backward(layers()) {
		var rooms []string
		for _, r := range l.rooms {
			if slices.ContainsFunc(built, func(p pkg) bool {
				below, all := strings.CutSuffix(r, "/**")
				return p.path() == r || all && (p.path() == below || strings.HasPrefix(p.path(), below+"/"))
			}) {
				rooms = append(rooms, r)
			}
		}
		fmt.Fprintf(&b, "%d  %s\n", n, l.what)
		for line := range slices.Chunk(rooms, 4) {
			fmt.Fprintf(&b, "     %s\n", strings.Join(line, "   "))
		}
		if n > 0 {
			b.WriteString("        ↓\n")
		}
	}
	return b.String() + "```\n"
}

const (
	drawingStart = "<!-- layers: made by cmd/internal/repocheck, go test ./cmd/internal/repocheck -run Drawing -update -->\n"
	drawingEnd   = "<!-- end of layers -->"
)

func TestDrawing(t *testing.T) {
	file := filepath.Join(root(t), "docs/architecture.md")
	fresh(t, file, drawingStart, drawingEnd, draw(packages(t)))
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(string(text), "\n"); n > 170 {
		t.Errorf("docs/architecture.md has %d lines; it stays useful below 170", n)
	}
}
