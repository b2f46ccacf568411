// SPDX-License-Identifier: Apache-2.0

package licences

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/lib/testenv"
)

var update = flag.Bool("update", false, "write licences.txt")

// module is what go list says of one.
type module struct {
	Path, Version, Dir string
	Main               bool
}

// modules lists what the program is built from, on every system that it is released for.
func modules(t *testing.T) (found []module) {
	t.Helper()
	cmd := testenv.CommandContext(t.Context(), "go", "list", "-deps", "-json=Module", "../../refdesk")
	cmd.Env = append(os.Environ(), "GOOS=linux", "CGO_ENABLED=0")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}

	for d := json.NewDecoder(strings.NewReader(string(out))); ; {
		var p struct{ Module *module }
		if err := d.Decode(&p); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatal(err)
		}

		if p.Module != nil && !p.Module.Main && !slices.Contains(found, *p.Module) {
			found = append(found, *p.Module)
		}
	}

	slices.SortFunc(found, func(a, b module) int { return strings.Compare(a.Path, b.Path) })
	return found
}

// npmPackage is a package that the pages' scripts contain.
type npmPackage struct{ Name, Version, Text string }

// npmPackages reads the list that make generate writes, so that this test needs no npm.
func npmPackages(t *testing.T) (found []npmPackage) {
	t.Helper()
	data, err := os.ReadFile("../../../gateway/web/ui/bundled.json")
	if err != nil {
		t.Fatal(err)
	}

	if err := json.Unmarshal(data, &found); err != nil {
		t.Fatal(err)
	}
	return found
}

// texts reads the licences and notices in a module's folder.
func texts(t *testing.T, dir string) (out []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}

	legal := regexp.MustCompile(`(?i)^(licen[cs]e|copying|notice|copyright)([-._].*)?$`)
	for _, e := range entries {
		if e.IsDir() || !legal.MatchString(e.Name()) || strings.HasSuffix(e.Name(), ".go") {
			continue
		}
		b, err := os.ReadFile(filepath.Join(dir, e.Name()))
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, strings.TrimSpace(strings.ReplaceAll(string(b), "\r\n", "\n")))
	}

	return out
}

// TestTextIsComplete: every module is listed with its licence. A new dependency needs -update.
func TestTextIsComplete(t *testing.T) {
	var b strings.Builder
	b.WriteString("refdesk is under the Apache License, version 2.0. It is built from these modules; their licences and notices follow.\n\n")
	users := map[string][]string{}
	var order []string

	use := func(name, text string) {
		if users[text] == nil {
			order = append(order, text)
		}
		users[text] = append(users[text], name)
	}

	for _, m := range modules(t) {
		fmt.Fprintf(&b, "%s %s\n", m.Path, m.Version)
		found := texts(t, m.Dir)
		if len(found) == 0 {
			t.Errorf("%s has no licence", m.Path)
		}
		for _, text := range found {
			use(m.Path, text)
		}
	}

	for _, p := range npmPackages(t) {
		fmt.Fprintf(&b, "%s %s (npm)\n", p.Name, p.Version)
		use(p.Name, p.Text)
	}

	root, err := testenv.CommandContext(t.Context(), "go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}

	for _, text := range texts(t, strings.TrimSpace(string(root))) {
		use("Go", text)
	}

	for _, text := range texts(t, "../../../search/meaning") {
		use("the table of word vectors", text)
	}
	for _, text := range texts(t, "../../../search/analysis") {
		use("the table of Chinese characters", text)
	}

	for _, text := range order {
		fmt.Fprintf(&b, "\n%s\n%s\n\n%s\n", strings.Repeat("=", 80), strings.Join(users[text], "\n"), text)
	}

	if *update {
		if err := os.WriteFile("licences.txt", []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}

	if d := cmp.Diff(Text, b.String()); d != "" {
		t.Errorf("go test ./cmd/internal/licences -update (-here +built):\n%.2000s", d)
	}
}
