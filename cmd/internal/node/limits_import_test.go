// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/node/adminapi"
)

func TestImportSizeLimits(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()

	for _, c := range []struct {
		kind          desk.ImportKind
		heading, row  string
		size, records int
	}{
		{desk.ImportedStaff, "Name,Email", "Ada Lee,ada%d@staff.test", 4 << 20, 2000},
		{desk.ImportedSavedReplies, "Name,Reply", "reply%[1]d,Text %[1]d", 4 << 20, 500 - len(recordsOf[desk.SavedReply](d))},
		{desk.ImportedFAQs, "Question,Answer", "Where is room %d?,Upstairs", 16 << 20, 0},
		{desk.ImportedPatrons, "Name,Email", "Ada Lee,ada%d@patron.test", 128 << 20, 500_000},
		{desk.ImportedChats, "Date,Question", "2020-03-14 10:00,Room %d?", 128 << 20, 100_000},
		{desk.ImportedQuestions, "Date,ID", "2020-03-14 10:00,%d", 64 << 20, 100_000},
	} {
		// preview reads a file that is padded with blank lines to at least size bytes.
		preview := func(records, size int) error {
			file := bytes.NewBufferString(c.heading + "\n")
			for i := range records {
				fmt.Fprintf(file, c.row+"\n", i+1)
			}
			for file.Len() < size {
				file.WriteString(strings.Repeat(" ", min(size-file.Len(), 64<<10)-1) + "\n")
			}

			args := adminapi.ImportArgs{Name: "export.csv", Kind: c.kind, Try: true}
			result, err := adminapi.Import(t.Context(), d.cfg.Desk.Dir, file.Bytes(), args, func(string, int64, int64) {})
			inSummary := strings.HasPrefix(strings.ReplaceAll(result.Summary, ",", ""), fmt.Sprint(records, " "))
			if err == nil && result.Changes != records && !inSummary {
				err = fmt.Errorf("%d records: %s", result.Changes, result.Summary)
			}
			return err
		}

		limits := []sizeLimit{{string(c.kind) + " file", c.size, func(n int) error { return preview(1, n) }}}
		if c.records > 0 {
			limits = append(limits, sizeLimit{string(c.kind) + " count", c.records, func(n int) error { return preview(n, 0) }})
		}
		t.Run(string(c.kind), func(t *testing.T) {
			if c.size > 4<<20 && os.Getenv("REFDESK_PROOF") == "" {
				t.Skip("make proof reads the large files")
			}
			assertLimits(t, limits)
		})
	}
}
