// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"bytes"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// readBetween returns the part of file between the start and end markers.
func readBetween(t *testing.T, file, start, end string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(root(t), file))
	_, rest, begins := strings.Cut(string(text), start)
	part, _, ends := strings.Cut(rest, end)
	if !begins || !ends {
		t.Fatalf("%s has no %q … %q (%v)", file, start, end, err)
	}
	return part
}

func TestIndexLinksEveryPage(t *testing.T) {
	index, err := os.ReadFile(filepath.Join(root(t), "docs/README.md"))
	if err != nil {
		t.Fatal(err)
	}

	for _, name := range repoFiles(t) {
		page, inManual := strings.CutPrefix(name, "docs/")
		if !inManual || path.Ext(page) != ".md" || page == "README.md" {
			continue
		}
		if !strings.Contains(string(index), "]("+page+")") {
			t.Errorf("docs/README.md does not link to %s", page)
		}
	}
}

// Messages, comments and scripts must name pages that exist.
func TestMentionedPagesExist(t *testing.T) {
	top := root(t)
	mention := regexp.MustCompile(`[^:\w](docs/[\w/-]+\.md)`) // not COMMIT:docs/…
	eachSourceFile(t, func(name string, text []byte) {
		if !bytes.Contains(text, []byte("docs/")) {
			return
		}
		for _, m := range mention.FindAllStringSubmatch(string(text), -1) {
			if _, err := os.Stat(filepath.Join(top, m[1])); err != nil {
				t.Errorf("%s mentions %s, which does not exist", name, m[1])
			}
		}
	})
}

// TestReloadableSettings checks that docs/operations/configuration.md lists exactly the keys that a node can
// reload.
func TestReloadableSettings(t *testing.T) {
	var want, got []string
	list := readBetween(t, "cmd/internal/node/reload.go", "func reloadableKeys()", "\n}")
	for _, m := range regexp.MustCompile(`"(.+?)"`).FindAllStringSubmatch(list, -1) {
		want = append(want, m[1])
	}

	sections := regexp.MustCompile("`\\[(.+?)]`")
	keys := regexp.MustCompile("`([a-z_]+)`")
	for row := range strings.Lines(readBetween(t, "docs/operations/configuration.md", "| A reload is enough for |", "\n\n")) {
		for _, section := range sections.FindAllStringSubmatch(row, -1) {
			if strings.Contains(row, "| everything") {
				got = append(got, section[1])
				continue
			}
			for _, key := range keys.FindAllStringSubmatch(row, -1) {
				got = append(got, section[1]+"."+key[1])
			}
		}
	}

	slices.Sort(want)
	slices.Sort(got)
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("reloadable keys differ (-code +docs/operations/configuration.md):\n%s", d)
	}
}
