// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/transcript"
)

// contentRef identifies a conversation by its IDs, start time, patron and messages. Refs outlast
// retention, so the patron and the text contribute only their lengths and a 16-bit checksum.
func contentRef(kind desk.ImportKind, c *desk.Conversation, lines []desk.ImportedLine) desk.SourceRef {
	texts := []string{c.Name, c.Email, c.Subject}
	for _, l := range lines {
		texts = append(texts, l.Text)
	}

	content := strings.Join(texts, "\n")
	checksum := sha256.Sum256([]byte(content))
	sum := sha256.Sum256(fmt.Appendln(nil, kind, int64(c.Opened), c.Refs, len(content), checksum[:2]))
	return desk.SourceRef(binary.BigEndian.Uint64(sum[:]))
}

// withContentRef returns conversation n of a file, with its contentRef as the first of its refs.
func withContentRef(f *transcript.File, n int) (desk.Conversation, []desk.ImportedLine) {
	c, lines := f.At(n)
	c.Refs = append([]desk.SourceRef{contentRef(f.Kind, &c, lines)}, c.Refs...)
	return c, lines
}

// withLegacyRef is like withContentRef, with the ref that releases up to 0.7.0 stored. It returns nil if
// that is the current one.
func withLegacyRef(f *transcript.File, n int, current desk.SourceRef) *desk.Conversation {
	c, lines, ok := f.LegacyAt(n)
	if !ok {
		return nil
	}

	c.Refs = append([]desk.SourceRef{contentRef(f.Kind, &c, lines)}, c.Refs...)
	if c.Refs[0] == current {
		return nil
	}
	return &c
}

// repeats counts the conversations of a file that were imported before.
type repeats struct {
	same, erased  int // the Worker skips these
	open, pending int // of those, the unfinished ones, and the ones that wait for the patron
	changed       int // only the ID and start time match
	partial       int // those of same that match only withLegacyRef
}

// findRepeats counts a file's repeats. Parsing a large file again is slow, so it does that only if a
// sample shows an overlap, or the file has an erased conversation.
func findRepeats(r desk.Reader, t *transcript.File, erased erasedRows) repeats {
	const maxSamples = 50

	if len(erased) == 0 && countRepeats(r, t, erased, min(t.Len(), maxSamples)) == (repeats{}) {
		return repeats{}
	}
	return countRepeats(r, t, erased, t.Len())
}

// countRepeats looks up evenly spaced conversations, including the first and the last.
func countRepeats(r desk.Reader, t *transcript.File, erased erasedRows, samples int) (n repeats) {
	for i := range samples {
		at := i * (t.Len() - 1) / max(samples-1, 1)
		c, _ := withContentRef(t, at)
		legacy := withLegacyRef(t, at, c.Refs[0])

		switch {
		case erased.contains(t, at), r.ErasedImport(t.Kind, &c) != 0:
			n.erased++
		case r.FirstImportedWith(&c, c.Refs[0]) != 0:
			n.same++
		case legacy != nil && r.FirstImportedWith(legacy, legacy.Refs[0]) != 0:
			n.same++
			n.partial++
		default:
			c.Refs = c.Refs[1:] // only its IDs
			if r.WasImported(t.Kind, &c) {
				n.changed++
			}
			continue
		}

		if c.Ended == 0 {
			n.open++
		}
		if c.State == desk.TicketPending {
			n.pending++
		}
	}
	return n
}
