// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/conversationfile"
	"refdesk/gateway/format/sheet"
	"refdesk/gateway/wording"
)

// storeAsUTF8 replaces an import's file with its text in UTF-8, if it is in a legacy encoding. The
// Worker may run on a node of release 0.15.0, which would guess the encoding.
func (d *Importer) storeAsUTF8(ctx context.Context, i *desk.Import, f *conversationfile.File) error {
	if f.AsUTF8() == "" {
		return nil
	}

	hash, _, err := d.Files.Put(ctx, strings.NewReader(f.AsUTF8()), conversationfile.MaxFile)
	if err == nil {
		i.File = hash
	}
	return err
}

// checkWorkerCanRead returns a *FileError if the file would grow too large in storeAsUTF8, or if the
// Worker of an earlier release would restore an erased row.
func checkWorkerCanRead(r desk.Reader, f *conversationfile.File, erased erasedRows) error {
	limit := sheet.TableKind{Bytes: conversationfile.MaxFile, Large: "export shorter periods and import them separately"}
	if err := limit.CheckSize(int64(len(f.AsUTF8()))); err != nil {
		return &FileError{fmt.Errorf("in UTF-8, %w", err)}
	}

	lines := slices.DeleteFunc(slices.Sorted(maps.Keys(erased)), func(line int) bool { return erased[line] != misread })
	if len(lines) == 0 || r.RecognisesMisreadImports() {
		return nil
	}
	return &FileError{fmt.Errorf("staff erased or redacted the rows on lines %v after an import that read them in another encoding; "+
		"remove them, or import the file %s", lines[:min(len(lines), 100)], wording.AfterUpgrade)}
}

// findMisreadRows returns the lines of the rows that were imported in a wrong encoding, and then erased.
// It looks only at the start times for which unmatched is positive.
func findMisreadRows(r desk.Reader, readings []conversationfile.Interpretation, unmatched map[desk.Time]int) (lines []int) {
	for _, reading := range readings {
		for n := range reading.Len() {
			starts := slices.DeleteFunc(reading.StartTimes(n), func(s conversationfile.StartTime) bool { return unmatched[s.At] <= 0 })
			if len(starts) > 0 && wasMisread(r, reading, n, starts) {
				lines = append(lines, reading.RowLines(n)...)
			}
		}
	}
	return lines
}

func wasMisread(r desk.Reader, reading conversationfile.Interpretation, n int, starts []conversationfile.StartTime) bool {
	for garbled := range reading.WrongDecodings(n) {
		for _, start := range starts {
			if _, number := matchErasedContent(r, garbled, 0, start.At); number != 0 {
				return true
			}
		}
	}
	return false
}
