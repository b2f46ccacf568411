// SPDX-License-Identifier: Apache-2.0

package meaning

import (
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/search/analysis"
)

func direction(text string) *Direction {
	var sum Vector
	r := For(text)
	for _, w := range analysis.Words(text) {
		v, _ := r.Vector(analysis.Fold(w))
		sum.Add(&v, 1)
	}
	d := sum.Direction()
	return &d
}

func TestTheTableIsSorted(t *testing.T) {
	for _, p := range []*section{english, foreign, topics} {
		for row := range p.numWords {
			if at, ok := p.find(p.word(row)); !ok || at != row {
				t.Fatalf("%q stands in row %d, and is looked for in %d", p.word(row), row, at)
			}
		}
	}
	if len(tableData) > 15<<20 {
		t.Errorf("the table has %d bytes", len(tableData))
	}
}

func TestParaphrasesAreSimilar(t *testing.T) {
	for _, tc := range []struct{ text, near, far string }{
		{"it is so loud in here", "noise", "it is so cold in here"},
		{"extend my loan", "renew a book", "return a book"},
		{"Wo kann ich drucken?", "printer", "parking"},
		{"comment payer une amende", "late fees", "leave a comment"},
		{"kitaplarımızın süresini uzatabilir miyiz", "renew a book", "lost book"},
		{"图书馆几点关门", "when does the library close", "library card"},
		{"де знайти туалет", "toilets", "find a book"},
		{"نسيت كلمة المرور", "forgotten password", "lost property"},
		{"ein Fahrradständer", "bicycle", "laptop"},
	} {
		d := direction(tc.text)
		if near, far := d.Cosine(direction(tc.near)), d.Cosine(direction(tc.far)); near < far+0.1 {
			t.Errorf("%q: %.2f to %q, and %.2f to %q", tc.text, near, tc.near, far, tc.far)
		}
	}
}

func TestTopicsSeparateSimilarQuestions(t *testing.T) {
	asked, familiarity := direction("I need to cancel the room that I booked").Topics()
	same, _ := direction("call off a room reservation").Topics()
	other, _ := direction("How do I book a group room?").Topics()
	if _, less := direction("protein powder for muscle gain").Topics(); less >= familiarity {
		t.Errorf("a room is familiar by %.2f, protein powder by %.2f", familiarity, less)
	}
	if a, b := asked.Overlap(same), asked.Overlap(other); a <= b || math.Abs(asked.Overlap(asked)-1) > 0.05 {
		t.Errorf("overlap with the same matter %.2f, with another %.2f, with itself %.2f", a, b, asked.Overlap(asked))
	}
}

func TestForDetectsEnglish(t *testing.T) {
	for text, want := range map[string]bool{
		"can I leave a comment": true, "wifi": true, "": true, "chnage my adress": true,
		"comment imprimer": false, "wo ist die Toilette": false, "wifi 密码": false, "où est le café": false,
	} {
		if got := !For(text).foreign; got != want {
			t.Errorf("%q is English: %t", text, got)
		}
	}
}

func TestRelated(t *testing.T) {
	if got := Related("noise"); !slices.ContainsFunc(got, func(k Neighbour) bool { return k.Word == "loud" }) {
		t.Errorf("noise: %v", got)
	}
	for _, word := range []string{"the", "please", "lindqvist", "johnson", "qa76", "2", "monday", ""} {
		if got := Related(word); got != nil {
			t.Errorf("Related(%q) = %v, want none", word, got)
		}
	}
}

// The scripts cut words as this package does, or the translations that the table was fitted to
// wouldn't meet their English sentences.
func TestTranslationsAreSimilar(t *testing.T) {
	text, err := os.ReadFile("distil/examples/sentences.tsv")
	if err != nil {
		t.Fatal(err)
	}

	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	for column, language := range strings.Split(lines[0], "\t") {
		sum, n := 0.0, 0.0
		for i := 1; i < len(lines); i += 7 {
			cells := strings.Split(lines[i], "\t")
			sum = sum + direction(cells[0]).Cosine(direction(cells[column]))
			n = n + 1
		}

		if sum/n < 0.8 {
			t.Errorf("%s: the mean cosine is %.2f", language, sum/n)
		}
	}
}

func TestScriptsAreSound(t *testing.T) {
	testenv.Integration(t)

	scripts, err := filepath.Glob("distil/*.py")
	if err != nil || len(scripts) == 0 {
		t.Fatalf("got scripts %v, %v, want at least one", scripts, err)
	}
	for _, name := range scripts { // so that go test runs this again when one changes
		if _, err := os.Stat(name); err != nil {
			t.Fatal(err)
		}
	}
	for _, argv := range [][]string{{"pyflakes3"}, {"mypy", "--disallow-untyped-defs", "--ignore-missing-imports", "--cache-dir", t.TempDir()}} {
		if _, err := exec.LookPath(argv[0]); err != nil {
			testenv.SkipMissing(t, "the scripts in search/meaning/distil are not checked: install "+argv[0])
		}
		if out, err := testenv.CommandContext(t.Context(), argv[0], slices.Concat(argv[1:], scripts)...).CombinedOutput(); err != nil {
			t.Errorf("running %s: %v\n%s", argv[0], err, out)
		}
	}
}

func FuzzVector(f *testing.F) {
	for _, s := range []string{"", "bookmobile", "图书", "والمكتبات", "\xff\x00", strings.Repeat("ab", 40)} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if d := direction(s); !(d.Cosine(d) < 1.1) {
			t.Errorf("%q is like itself by %v", s, d.Cosine(d))
		}
	})
}
