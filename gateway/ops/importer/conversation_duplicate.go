// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/conversationfile"
	"refdesk/gateway/format/sheet"
)

// contentRef identifies a conversation by its IDs, start time, patron and messages. Refs outlast
// retention, so the patron and the text contribute only their lengths and a 16-bit checksum.
func contentRef(kind desk.ImportKind, c *desk.Conversation, messages []desk.ImportedMessage) desk.SourceRef {
	texts := []string{c.Name, c.Email, c.Subject}
	for _, l := range messages {
		texts = append(texts, l.Text)
	}

	content := strings.Join(texts, "\n")
	checksum := sha256.Sum256([]byte(content))
	sum := sha256.Sum256(fmt.Appendln(nil, kind, int64(c.Opened), c.Refs, len(content), checksum[:2]))
	return desk.SourceRef(binary.BigEndian.Uint64(sum[:]))
}

// withContentRef returns conversation n of a file, with its contentRef as the first of its refs.
func withContentRef(f *conversationfile.File, n int) (desk.Conversation, []desk.ImportedMessage) {
	c, messages := f.At(n)
	c.Refs = append([]desk.SourceRef{contentRef(f.Kind, &c, messages)}, c.Refs...)
	if id := f.IdentityAt(n); id.Letters { // the contentRef of earlier releases doesn't cover this ref
		c.Refs = append(c.Refs, id.Refs...)
	}
	return c, messages
}

// withLegacyRef is like withContentRef, with the ref that releases up to 0.7.0 stored. It returns nil if
// that is the current one.
func withLegacyRef(f *conversationfile.File, n int, current desk.SourceRef) *desk.Conversation {
	c, messages, ok := f.LegacyAt(n)
	if !ok {
		return nil
	}

	c.Refs = append([]desk.SourceRef{contentRef(f.Kind, &c, messages)}, c.Refs...)
	if c.Refs[0] == current {
		return nil
	}
	return &c
}

// repeat says why a conversation of a file is not imported.
type repeat int

const (
	notRepeated     repeat = iota
	repeatErased           // it was imported, and then erased or redacted
	repeatSame             // it was imported into this department with the same content, perhaps with or without its start time's seconds
	repeatPartial          // likewise, but it matches only withLegacyRef
	repeatExported         // its row is from this desk's own export
	repeatChanged          // only its ID and start time match
	repeatSameStart        // it has no ID, and only its department and start time match
	repeatOtherZone        // its ID and content match, and its start time would in another time zone
	repeatOtherKind        // its ID and content match, but it was imported as a chat and is now a ticket, or the reverse
)

// differences describes the repeats that the user is asked about.
var differences = map[repeat]string{
	repeatChanged:   "with the same ID and start time, but with other content or into another department",
	repeatSameStart: "with the same department and start time, but with other content",
	repeatOtherZone: "with the same ID and content, but with times in another time zone",
	repeatOtherKind: "as the other kind (chats or tickets), with the same ID and content",
}

// changedDoubt has a second option because another log may have the same IDs and dates.
var changedDoubt = sheet.OpenQuestion{ID: "changed", Options: []sheet.Option{
	{ID: "skip", Label: "Leave out these rows, and keep what the desk has"},
	{ID: "add", Label: "Add the rows with other content or another department as separate conversations"},
}}

// addsChanged reports whether the user answered "add" when asked about rows that look like changed
// versions of stored conversations. Those rows are then imported instead of skipped.
func addsChanged(i *desk.Import) bool { return columnOverrides(i).Answer(changedDoubt) == "add" }

// repeats describes the conversations of a file that the desk already has. The Worker skips them.
type repeats struct {
	of            []repeat // by conversation
	asked         []repeat // like of, but before the user's answer
	count         map[repeat]int
	byStart       startMatches
	open, pending int // the unfinished ones, and of those the ones that wait for the patron
}

// findRepeats checks every conversation of a file.
func findRepeats(r desk.Reader, f *conversationfile.File, erased erasedRows, addChanged bool) repeats {
	all := repeats{of: make([]repeat, f.Len()), asked: make([]repeat, f.Len()), count: map[repeat]int{}}
	all.byStart = findStartMatches(r, f, erased, math.MaxUint64)
	for n := range f.Len() {
		id := f.IdentityAt(n)
		byID := cmp.Or(matchID(r, f, n, id, false).repeat, all.byStart.repeatOf(n, false))
		if byID == notRepeated && len(id.Refs) > 0 && !id.Letters && len(erased) == 0 {
			continue // a new ID has new content, which saves parsing it
		}

		c, _ := withContentRef(f, n)
		legacy := withLegacyRef(f, n, c.Refs[0])
		switch {
		case erased.contains(f, n), r.ErasedImport(f.Kind, &c) != 0:
			all.of[n] = repeatErased
		case r.FirstImportedWith(&c, c.Refs[0]) != 0:
			all.of[n] = repeatSame
		case legacy != nil && r.FirstImportedWith(legacy, legacy.Refs[0]) != 0:
			all.of[n] = repeatPartial
		default:
			all.of[n] = byID
		}

		all.asked[n] = all.of[n]
		if addChanged && (all.of[n] == repeatChanged || all.of[n] == repeatSameStart) {
			all.of[n] = matchID(r, f, n, id, true).repeat
		}
		if all.of[n] == notRepeated {
			continue
		}

		all.count[all.of[n]]++
		if c.Ended == 0 {
			all.open++
		}
		if c.State == desk.TicketPending {
			all.pending++
		}
	}
	return all
}

// changed returns the number of conversations that are left out although they differ.
func (x repeats) changed() (n int) {
	for why := range differences {
		n += x.count[why]
	}
	return n
}

func (x repeats) isNew(n int) bool { return x.of[n] == notRepeated }

// mayPreview is false for the rows that may have text that staff have removed.
func (x repeats) mayPreview(n int) bool {
	mayBeErased := x.of[n] == repeatSameStart && x.byStart[n].erased > 0
	return x.of[n] != repeatErased && x.of[n] != repeatExported && !mayBeErased
}

// askAboutChanged adds a doubt if the file has changed conversations, since their changes are not imported.
func (x repeats) askAboutChanged(report *sheet.Report, overrides sheet.Overrides, f *conversationfile.File) {
	first := slices.IndexFunc(x.asked, func(why repeat) bool { return differences[why] != "" })
	if first < 0 {
		return
	}

	count := map[repeat]int{}
	for _, why := range x.asked {
		count[why]++
	}

	var found []string
	total := 0
	for _, why := range slices.Sorted(maps.Keys(differences)) {
		if count[why] > 0 {
			total += count[why]
			found = append(found, differences[why])
		}
	}

	difference := "imported before " + strings.Join(found, ", or ")
	line := f.RowLines(first)[0]
	doubt := changedDoubt
	doubt.Cause = fmt.Sprintf("the %s on line %d was %s", strings.TrimSuffix(string(f.Kind), "s"), line, difference)
	if total > 1 {
		doubt.Cause = fmt.Sprintf("%d %s, such as the one on line %d, were %s", total, f.Kind, line, difference)
	}

	if erased, row := x.countErasedStarts(); erased > 0 {
		doubt.Cause += fmt.Sprintf("; staff have erased or redacted %d of those (see line %d), and adding the rows would bring that text back",
			erased, f.RowLines(row)[0])
	}

	if count[repeatChanged]+count[repeatSameStart] == 0 { // there is nothing to add
		doubt.Options = doubt.Options[:1]
	}
	report.Ask(overrides, doubt)
}
