// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"regexp"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/faqfile"
	"refdesk/gateway/format/htmlparse"
)

// unclosedTags returns HTML of a given size that opens some formatting tags, and then repeats a piece.
func unclosedTags(tags int, piece string, size int) string {
	var b strings.Builder
	b.WriteString("<p>")
	for n := range tags {
		fmt.Fprintf(&b, "<%s id=%d>", []string{"b", "i", "font", "s"}[n%4], n)
	}
	return b.String() + strings.Repeat(piece, max(0, size-b.Len())/len(piece))
}

func TestEditorRefusesComplexHTML(t *testing.T) {
	for _, page := range []string{unclosedTags(400, "<p>x", 103_000), strings.Repeat("<div>", 600) + "x"} {
		if source, exact, err := FromEditor(page); !errors.Is(err, htmlparse.ErrTooComplex) || exact {
			t.Errorf("%.30q: got %.30q, exact %v, %v; want ErrTooComplex", page, source, exact, err)
		}
	}
}

func TestAnswerThatRendersNothingOpensAsMarkdown(t *testing.T) {
	if _, obstacle := ToEditor("[hours]: https://library.example/hours", ""); obstacle == NoObstacle {
		t.Error("got no obstacle, want one, because the editor would be empty")
	}
}

// maxImportedHTML is the size of the largest cell that an import parses as HTML.
const maxImportedHTML = 512 << 10

// convertHostileHTML passes HTML that is just within and beyond the estimate's limit to the editor and an
// import.
func convertHostileHTML() {
	for _, piece := range []string{"<p>x", "<td>x", "x"} {
		for _, tags := range []int{0, 30, 400} {
			for _, size := range []int{8 << 10, 64 << 10, MaxEditorHTML, maxImportedHTML} {
				page := unclosedTags(tags, piece, size)
				if piece == "<td>x" {
					page = "<table>" + page[:len(page)-len("<table>")]
				}

				if size <= MaxEditorHTML {
					_, _, _ = FromEditor(page) // either result is fine
				}
				_, _ = faqfile.Read(bytes.NewBufferString("question,answer\nWhy?,"+page+"\n"), faqfile.Options{Table: true})
			}
		}
	}
}

func peakMemory(t *testing.T) (size int) {
	status, err := os.ReadFile("/proc/self/status")
	if err != nil {
		t.Skip("the peak memory is unknown:", err)
	}

	kilobytes, _ := strconv.Atoi(regexp.MustCompile(`VmHWM:\s*(\d+)`).FindStringSubmatch(string(status))[1])
	return kilobytes << 10
}

// It runs in a process of its own, so that the peak is that of the conversions.
func TestHostileHTMLNeedsLittleMemory(t *testing.T) {
	const isChild, limit = "REFDESK_TEST_HTML_MEMORY", 128 << 20

	testenv.SkipIfShort(t)
	if os.Getenv(isChild) == "" {
		child := testenv.CommandContext(t.Context(), os.Args[0], "-test.run", "^"+t.Name()+"$")
		child.Env = append(os.Environ(), isChild+"=1")
		if out, err := child.CombinedOutput(); err != nil {
			t.Errorf("%v:\n%s", err, out)
		}
		return
	}

	before := peakMemory(t)
	debug.SetMemoryLimit(limit / 2) // garbage must not count
	convertHostileHTML()
	if used := peakMemory(t) - before; used > limit {
		t.Errorf("got a peak of %d MiB, want at most %d", used>>20, limit>>20)
	}
}

func BenchmarkUnclosedTags(b *testing.B) {
	page := unclosedTags(400, "<p>x", 103_000)
	b.ReportAllocs()
	for b.Loop() {
		_, _, _ = FromEditor(page) // refused
	}
}
