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

// noteRepeats counts the conversations that the Worker will skip as imported before, and warns about
// those that have only the ID of an earlier one. Parsing a large file again is slow, so it does that
// only if a sample shows an overlap.
func (p *Plan) noteRepeats(r desk.Reader, t *transcript.File) {
	const maxSamples = 50

	if same, changed := countRepeats(r, t, min(t.Len(), maxSamples)); same+changed == 0 {
		return
	}

	same, changed := countRepeats(r, t, t.Len())
	p.Same = same
	if changed > 0 {
		p.Note(0, "%d of these %s were imported before, with other text or by an earlier release, and importing them again "+
			"counts them twice; remove their rows, or undo one of the imports", changed, t.Kind)
	}
}

// countRepeats looks up evenly spaced conversations, including the first and the last.
func countRepeats(r desk.Reader, t *transcript.File, samples int) (same, changed int) {
	for i := range samples {
		c, lines := t.At(i * (t.Len() - 1) / max(samples-1, 1))
		if r.FirstImportedWith(&c, contentRef(t.Kind, &c, lines)) != 0 {
			same++
		} else if r.WasImported(t.Kind, &c) {
			changed++
		}
	}
	return same, changed
}
