// SPDX-License-Identifier: Apache-2.0

package repocheck

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"refdesk/cluster/lib/testenv"
)

var (
	markdownLink = regexp.MustCompile(`\]\(([^()\s]+)\)`)
	heading      = regexp.MustCompile(`(?m)^#+ +(.+)$`)
	codeBlock    = regexp.MustCompile("(?ms)^```.*?^```$|^    .*?$")
)

// TestLinks checks all relative links and anchors in the documentation.
func TestLinks(t *testing.T) {
	top := root(t)
	eachSourceFile(t, func(name string, text []byte) {
		if filepath.Ext(name) != ".md" || strings.Contains(name, "/testdata/") {
			return
		}
		assertLinks(t, top, name, text)
	})
}

// TestPackagedLinks checks the copy of the manual that packages install, without the source code.
func TestPackagedLinks(t *testing.T) {
	top := t.TempDir()
	script := filepath.Join(root(t), "cmd/internal/packaging/manual.sh")
	if out, err := testenv.Command(script, top).CombinedOutput(); err != nil {
		t.Fatalf("manual.sh: %v: %s", err, out)
	}

	for _, name := range repoFiles(t) {
		packaged := strings.HasPrefix(name, "docs/") || !strings.Contains(name, "/")
		if !packaged || filepath.Ext(name) != ".md" {
			continue
		}
		text, err := os.ReadFile(filepath.Join(top, name))
		if err != nil {
			t.Fatal(err)
		}
		assertLinks(t, top, name, text)
	}
}

// assertLinks checks the links in text, the content of the file name below top.
func assertLinks(t *testing.T, top, name string, text []byte) {
	t.Helper()
	for _, m := range markdownLink.FindAllSubmatch(codeBlock.ReplaceAll(text, nil), -1) {
		target := string(m[1])
		if strings.Contains(target, ":") {
			continue // external URL
		}

		file, anchor, _ := strings.Cut(target, "#")
		to := filepath.Join(top, name)
		if file != "" {
			to = filepath.Join(filepath.Dir(to), file)
		}

		if _, err := os.Stat(to); err != nil {
			t.Errorf("%s links to %s, which isn't there", name, target)
		} else if content, _ := os.ReadFile(to); anchor != "" && !anchors(string(content))[anchor] {
			t.Errorf("%s links to %s, and there is no such heading", name, target)
		}
	}
}

// anchors returns the GitHub-style anchors of a Markdown document's headings.
func anchors(text string) map[string]bool {
	all := map[string]bool{}
	for _, m := range heading.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
		all[strings.Map(func(r rune) rune {
			switch {
			case r == ' ':
				return '-'
			case r == '-', r == '_', unicode.IsLetter(r), unicode.IsDigit(r):
				return unicode.ToLower(r)
			}
			return -1
		}, m[1])] = true
	}

	return all
}
