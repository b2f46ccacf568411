// SPDX-License-Identifier: Apache-2.0

package unlabelled

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// utf8Counts is the evidence for and against UTF-8 in the runs of non-ASCII bytes of a text.
type utf8Counts struct {
	certain  int // characters in runs that are entirely valid
	doubtful int // other valid characters, which legacy encodings produce by chance
	invalid  int // bytes
}

func countUTF8(b []byte) utf8Counts {
	var c utf8Counts
	for run := range bytes.FieldsFuncSeq(b, func(r rune) bool { return r < utf8.RuneSelf }) {
		var valid, invalid int
		var last rune
		for len(run) > 0 {
			r, n := utf8.DecodeRune(run)
			if n > 1 {
				valid++
				last = r
			} else {
				invalid++
			}
			run = run[n:]
		}

		c.invalid += invalid
		if invalid == 0 && (valid > 1 || occursAlone(last)) {
			c.certain += valid
		} else {
			c.doubtful += valid
		}
	}

	return c
}

// occursAlone reports whether r is common between ASCII characters: a Latin letter, a symbol or an
// emoji. In Windows-1252, "ß“" is valid UTF-8 too, but for a letter of the N'Ko script.
func occursAlone(r rune) bool {
	return r < 0x250 || (r >= 0x1e00 && r < 0x2c00) || (r >= 0x1f000 && r < 0x20000)
}

// isMixed reports whether part of a text is UTF-8, whatever its label says.
func (c utf8Counts) isMixed() bool {
	return c.certain > c.doubtful || c.certain+c.doubtful > 4*c.invalid
}

// hasStrayBytes is a weaker test than isMixed, for a text that is expected to be UTF-8.
func (c utf8Counts) hasStrayBytes() bool {
	return c.invalid > 0 && c.invalid <= min(2, c.certain+c.doubtful)
}

// decodeLines reads each line as UTF-8 or as Windows-1252, because a mail server may add a banner in
// another encoding. mixed means that the text as a whole is known to contain UTF-8.
func decodeLines(b []byte, mixed bool) string {
	var out strings.Builder
	for line := range bytes.Lines(b) {
		c := countUTF8(line)
		isClear := c.invalid == 0 && c.certain > 0
		isLikely := c.invalid == 0 || c.isMixed() || c.hasStrayBytes()
		if isClear || (mixed && isLikely) {
			writeUTF8(&out, line)
			continue
		}

		for _, x := range line {
			out.WriteRune(charmap.Windows1252.DecodeByte(x))
		}
	}
	return out.String()
}

// writeUTF8 copies a line of UTF-8, reading its stray bytes as Windows-1252.
func writeUTF8(out *strings.Builder, line []byte) {
	for utf8.FullRune(line) {
		r, n := utf8.DecodeRune(line)
		if n == 1 {
			r = charmap.Windows1252.DecodeByte(line[0])
		}
		out.WriteRune(r)
		line = line[n:]
	}

	if len(line) > 0 {
		out.WriteRune(utf8.RuneError) // the text was cut within a character
	}
}
