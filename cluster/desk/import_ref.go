// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"strings"
	"time"
	"unicode"
)

// SourceRef is the hash of a chat's, ticket's or transaction's ID in the system that it was imported
// from. An imported record has the refs of its own ID and of the IDs that its row names.
type SourceRef uint64

const (
	// maxSourceRefs limits the refs of one record.
	maxSourceRefs = 20

	// joinWindow is how far apart two records can be and still be joined. It keeps apart equal IDs
	// from systems that the library used at different times.
	joinWindow = 60 * 24 * time.Hour

	maxJoinsPerRef = 50

	bySource Index = "source" // SourceRef, time
)

// AppendSourceRefs appends the refs of the IDs in a cell, up to maxSourceRefs in all. Words without
// a digit from 1 to 9 are not IDs.
func AppendSourceRefs(refs []SourceRef, kind ImportKind, cell string) []SourceRef {
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;|#[]", r) }
	for id := range strings.FieldsFuncSeq(CutBytes(cell, 1000), isSeparator) {
		id = strings.TrimLeft(strings.TrimSuffix(lower(id), ".0"), "0") // as a spreadsheet may save it
		sum := sha256.Sum256([]byte(string(kind) + ":" + id))
		ref := SourceRef(binary.BigEndian.Uint64(sum[:]))
		if strings.ContainsAny(id, "123456789") && len(refs) < maxSourceRefs && !slices.Contains(refs, ref) {
			refs = append(refs, ref)
		}
	}
	return refs
}

// importOrigin holds the refs of an imported chat or ticket.
type importOrigin struct {
	Number     uint64
	Ticket     bool
	Department string `departure:"history"` // that it was imported into
	Opened     Time
	Refs       []SourceRef
	Partial    bool `since:"9"` // its last messages are missing, so it is neither joined nor a repeat
	Redacted   bool `since:"9"` // redaction or erasure has removed text that its row still has
}

func (o *importOrigin) table() Table          { return "import-origin" }
func (o *importOrigin) key() key              { return chatKey(o.Number) }
func (o *importOrigin) entries() []IndexEntry { return sourceEntries(o.Refs, o.Opened) }

// matches reports whether o, which shares a ref with c, is the same conversation.
func (o *importOrigin) matches(kind ImportKind, c *Conversation) bool {
	return o.Opened == c.Opened && o.Ticket == (kind == ImportedTickets)
}

func (o *importOrigin) inLibraryOf(src ReadTx, department string) bool {
	library := func(department string) string { return cmp.Or(libraryOf(src, department), &Library{}).ID }
	return o.Department == department || library(o.Department) == library(department)
}

func sourceEntries(refs []SourceRef, at Time) (out []IndexEntry) {
	for i, ref := range refs {
		if !slices.Contains(refs[:i], ref) {
			out = append(out, IndexEntry{bySource, string(key("").num(uint64(ref)).num(uint64(at)))})
		}
	}
	return out
}

// sharingRef returns the records within joinWindow of a time that have any of the refs, each once.
func sharingRef[T any, P recordPointer[T]](src ReadTx, refs []SourceRef, at Time) (found []P) {
	for _, ref := range refs {
		prefix := key("").num(uint64(ref))
		from := string(prefix.num(uint64(max(0, at.Add(-joinWindow)-1))))
		to := string(prefix.num(uint64(at.Add(joinWindow))))

		for value, data := range src.Scan(P(new(T)).table(), Range{Index: bySource, Prefix: string(prefix), After: from, Limit: maxJoinsPerRef}) {
			r := P(new(T))
			if value > to || !decodeRecord(src, data, r) {
				break
			}
			if !slices.ContainsFunc(found, func(other P) bool { return other.key() == r.key() }) {
				found = append(found, r)
			}
		}
	}
	return found
}

// FirstImportedWith returns the lowest number of a chat or ticket that was imported into c's
// department with c's start time and ref, or 0. It requires the permission to import there.
func (r Reader) FirstImportedWith(c *Conversation, ref SourceRef) (number uint64) {
	for _, o := range joinableOrigins(r.src, *r.who, []SourceRef{ref}, c.Opened, c.Department) {
		same := o.Opened == c.Opened && o.Department == c.Department
		if same && (number == 0 || o.Number < number) {
			number = o.Number
		}
	}
	return number
}
