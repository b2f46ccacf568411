// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"context"
	"errors"
	"io"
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

func TestWorkerGetsUTF8(t *testing.T) {
	d := newReimportDesk(t, 16)
	p, f, err := d.planEncoded("Date,Name,Question\r2026-09-01 10:00,Zo\x91,Fees?\r", "macintosh")
	d.check(err)
	d.check(p.Apply(t.Context(), d.Importer, nil))

	i, err := desk.Read(t.Context(), d.store, d.Actor, func(r desk.Reader) (*desk.Import, error) { return r.Import(f.ID) })
	d.check(err)
	body, err := Open(t.Context(), d.Files, i)
	d.check(err)
	defer body.Close()

	got, err := io.ReadAll(body)
	if want := "Date,Name,Question\n2026-09-01 10:00,Zoë,Fees?\n"; string(got) != want || err != nil {
		t.Errorf("got the file %q and %v, want %q", got, err, want)
	}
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

func TestMisreadErasedRowIsRefusedAtLevel16(t *testing.T) {
	const start = "Date,Email,Question\n2026-09-01 10:00,ida@a.test,An atlas for "
	d := newReimportDesk(t, 16)
	d.importFile(desk.ImportedChats, start+"Ł5?")
	d.eraseIda()

	_, _, err := d.planEncoded(start+"\xa35?", "windows-1252")
	if _, ok := errors.AsType[*FileError](err); !ok || !strings.Contains(err.Error(), "lines [2]") {
		t.Errorf("got %v, want a refusal that names line 2", err)
	}
	if p, _, err := d.planEncoded(start+"\xa35?", "windows-1250"); err != nil || p.Conversations.Erased != 1 {
		t.Errorf("in the earlier encoding: got %v, want the row skipped", err)
	}
}
