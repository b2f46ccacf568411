// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/htmlindex"

	"refdesk/cluster/desk"
	"refdesk/cmd/internal/node/adminapi"
	"refdesk/gateway/format/sheet"
)

// The leader's worker reads the file again, and must decode it as the preview did.
func TestBackgroundImportStoresPreviewedText(t *testing.T) {
	const (
		table = "Date,Name,Question\r\n%s,Ida,%s\r\n"
		xml   = `<?xml version="1.0" encoding="iso-8859-2"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet><Table>` +
			`<Row><Cell><Data>Date</Data></Cell><Cell><Data>Question</Data></Cell></Row>` +
			`<Row><Cell><Data>%s</Data></Cell><Cell><Data>%s</Data></Cell></Row></Table></Worksheet></Workbook>`
	)

	d := newAgingDesk(t)
	d.setUpLibrary()
	for i, tc := range []struct{ format, encoding, named, text string }{
		{table, "windows-1252", "windows-1252", "Does Zoë owe £5?"},
		{table, "windows-1250", "windows-1250", "Gdzie jest Łódź?"},
		{table, "macintosh", "macintosh", "Où est le café?"},
		{table, "shift_jis", "shift_jis", "地図はどこですか"},
		{table, "utf-16le", "utf-16le", "Где атлас?"},
		{xml, "iso-8859-2", "", "Kde je čítárna?"},
	} {
		encoding, err := htmlindex.Get(tc.encoding)
		d.must(err)
		opened := d.now().Add(-time.Duration(i+1) * time.Hour).Std().UTC().Format(time.RFC3339)
		file, err := encoding.NewEncoder().Bytes(fmt.Appendf(nil, tc.format, opened, tc.text))
		d.must(err)

		run := func(dryRun bool) adminapi.ImportResult {
			args := adminapi.ImportArgs{Name: "chats.txt", Kind: desk.ImportedChats, Holds: desk.ImportedChats, Try: dryRun}
			args.Columns = sheet.Overrides{sheet.EncodingKey: tc.named}
			result, err := adminapi.Import(t.Context(), d.cfg.Desk.Dir, file, args, func(string, int64, int64) {})
			if err != nil {
				t.Fatalf("%s: %v", tc.encoding, err)
			}
			return result
		}
		if got := strings.Join(run(true).First, "\n"); !strings.Contains(got, tc.text) {
			t.Errorf("%s: got the preview %q, want %q in it", tc.encoding, got, tc.text)
		}

		run(false)
		var stored []string
		for _, m := range recordsOf[desk.ChatMessage](d) {
			stored = append(stored, m.Text)
		}
		if !slices.Contains(stored, tc.text) {
			t.Errorf("%s: got the messages %q, want %q among them", tc.encoding, stored, tc.text)
		}
	}
}
