// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"strings"
)

// The limits of the search for quotes and signatures. A text beyond any of them is shown whole, which
// hides nothing. They leave room for a thread of about a hundred quoted messages.
const (
	maxTrimBytes  = 256 << 10
	maxTrimLines  = 5000
	maxTrimIntros = 500 // lines that end as the introduction of a quote does
	maxTrimHTML   = 2 << 20

	maxQuotedMails = 30      // that are compared with the thread
	maxKnownBytes  = 1 << 20 // of the thread's texts
	maxAuthorNames = 5
)

// trimmable reports whether a text is within the limits.
func trimmable(text string) bool { return len(trimmableStart(text)) == len(text) }

// trimmableStart returns as many of a text's first lines as are within the limits.
func trimmableStart(text string) string {
	var size, lines, intros int
	for size < len(text) && lines < maxTrimLines {
		l := text[size:]
		if i := strings.IndexAny(l, "\r\n"); i >= 0 {
			if strings.HasPrefix(l[i:], "\r\n") {
				i++
			}
			l = l[:i+1]
		}
		if size+len(l) > maxTrimBytes {
			break
		}

		if mayEndIntro(normaliseSpaces(strings.TrimRight(l, "\r\n"))) {
			intros++
		}
		if intros > maxTrimIntros {
			break
		}

		size += len(l)
		lines++
	}

	return text[:size]
}
