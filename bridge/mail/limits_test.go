// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"refdesk/bridge/mail/mimeparse"
)

// The limits on folding are those of docs/reference/limits.md. The others guard the parser.
func TestDocumentedLimits(t *testing.T) {
	const multipart = "Content-Type: multipart/mixed; boundary=b\n\n"
	repeat := strings.Repeat
	parsesWithout := func(p mimeparse.Problem, message string) bool {
		return !slices.Contains(Parse(t.Context(), strings.NewReader(message)).Problems, p)
	}
	numbered := func(format string, n int) string {
		var out strings.Builder
		for i := range n {
			fmt.Fprintf(&out, format, i)
		}
		return out.String()
	}

	for name, c := range map[string]struct {
		limit int
		fits  func(n int) bool
	}{
		"parts": {1000, func(n int) bool {
			return parsesWithout(mimeparse.ProblemParts, multipart+repeat("--b\n\nx\n", n)+"--b--\n")
		}},
		"levels": {100, func(n int) bool {
			return parsesWithout(mimeparse.ProblemDepth, numbered("Content-Type: multipart/mixed; boundary=b%[1]d.\n\n--b%[1]d.\n", n)+"\nx\n")
		}},
		"attachments": {500, func(n int) bool {
			return parsesWithout(mimeparse.ProblemAttachments, multipart+repeat("--b\nContent-Type: image/png\n\nx\n", n)+"--b--\n")
		}},
		"header fields": {10_000, func(n int) bool { return parsesWithout(mimeparse.ProblemHeader, repeat("A: b\n", n)+"\nx") }},
		"header size without line ends": {1 << 20, func(n int) bool {
			return parsesWithout(mimeparse.ProblemHeader, repeat("A", n%1024)+repeat("A: "+repeat("b", 1021)+"\n", n/1024)+"\nx")
		}},
		"text of a part": {2 << 20, func(n int) bool { return parsesWithout(mimeparse.ProblemText, "Subject: x\n\n"+repeat("x", n)) }},
		"all text": {4 << 20, func(n int) bool {
			part := func(size int) string { return "--b\n\n" + repeat("x", size) + "\n" }
			return parsesWithout(mimeparse.ProblemText, multipart+part(2<<20)+part(1<<20)+part(n-3<<20)+"--b--\n")
		}},
		"addresses": {1000, func(n int) bool { return len(mimeparse.ParseAddressList([]string{numbered("a%d@p.test,", n)})) == n }},
		"address list size": {128 << 10, func(n int) bool {
			const address = " <a@p.test>"
			return len(mimeparse.ParseAddressList([]string{repeat("x", n-len(address)) + address})) == 1
		}},
		"HTML tags": {400_000, func(n int) bool {
			for range tokens(repeat("<b>", n)) {
				n--
			}
			return n == 0
		}},
		"folded size":   {256 << 10, func(n int) bool { return trimmable(repeat("x", n)) }},
		"folded lines":  {5000, func(n int) bool { return trimmable(repeat("x\n", n)) }},
		"quote headers": {500, func(n int) bool { return trimmable(repeat("On 1 May 2026, Ada wrote:\n", n)) }},
	} {
		if at, above := c.fits(c.limit), c.fits(c.limit+1); !at || above {
			t.Errorf("%s: fits at %d = %t, and above = %t, want true and false", name, c.limit, at, above)
		}
	}
}
