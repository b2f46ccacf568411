// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/format/sheet"
)

// planEncoded plans an import of chats whose file is stored, as the front ends do.
func (d *reimportDesk) planEncoded(file, encoding string) (*Plan, *File, error) {
	d.Files = &desktest.Blobs{}
	hash, _, err := d.Files.Put(context.Background(), strings.NewReader(file), 1<<20)
	d.check(err)

	f := &File{Body: strings.NewReader(file), Import: desk.Import{
		Kind:        desk.ImportedChats,
		File:        hash,
		At:          d.store.Now(),
		Columns:     []desk.FieldValue{{Name: sheet.EncodingKey, Value: encoding}},
		Departments: []desk.FieldValue{{Value: "north"}},
	}}
	p, err := d.Plan(context.Background(), f.Kind, f)
	return p, f, err
}

func TestErasedRowStaysOutInAnotherEncoding(t *testing.T) {
	const (
		heading = "Date,Email,Question\n"
		ida     = "2026-09-01 10:00,ida@a.test,An atlas "
		tom     = "\n2026-09-01 10:00,tom@a.test,A globe "
	)

	for name, tc := range map[string]struct{ earlier, file, encoding string }{
		"another code page":  {heading + ida + "for Ł5?", heading + ida + "for \xa35?" + tom + "for \xa35?", "windows-1252"},
		"saved as UTF-8":     {heading + ida + "for Ł5?", heading + ida + "for £5?" + tom + "for £5?", ""},
		"two bytes a letter": {heading + ida + "李雷", heading + ida + "\xc0\xee\xc0\xd7" + tom + "\xc0\xee", "windows-1251"},
		"partly UTF-8":       {heading + ida + "für Zoë", heading + ida + "für Zo\xeb" + tom + "f\xfcr", "windows-1252"},
		"a collapsed space": {
			"Date,Email,Name,Question\n2026-09-01 10:00,ida@a.test,Ida Kov\u00a0,An atlas",
			"Date,Email,Name,Question\n2026-09-01 10:00,ida@a.test,Ida Kov\xa0,An atlas\n2026-09-01 10:00,tom@a.test,Tom,A globe", "ibm850",
		},
		"a garbled heading": {
			"Date,Email,Question,R‚ponse\n" + ida + ",Yes", "Date,Email,Question,R\x82ponse\n" + ida + ",Yes" + tom + ",No", "ibm850",
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := newReimportDesk(t, desk.Level)
			d.importFile(desk.ImportedChats, tc.earlier)
			d.eraseIda()

			p, _, err := d.planEncoded(tc.file, tc.encoding)
			d.check(err)
			d.check(p.Apply(t.Context(), d.Importer, nil))
			d.check(NewWorker(d.store, d.Files, "n0", slog.New(slog.DiscardHandler)).processPending(t.Context()))

			if got := d.lastImport(); p.Conversations.Erased != 1 || got.Done != 1 || got.Left != 1 {
				t.Errorf("got %d erased, %d added and %d skipped, want 1 of each", p.Conversations.Erased, got.Done, got.Left)
			}
			d.check(d.store.Read(func(src desk.ReadTx) error {
				desk.RecordsContaining(src, "atlas", func(table desk.Table) { t.Errorf("the erased text is in table %s", table) })
				return nil
			}))
		})
	}
}
