// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"bytes"
	"context"
	"encoding/base64"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/gateway/format/faqfile"
)

// A picture goes with its FAQ from one desk to another, and an import of the same file changes
// nothing then.
func TestPicturesSurviveExportAndImport(t *testing.T) {
	const gif = "GIF89a\x01\x00\x01\x00\x80\x00\x00\x00\x00\x00\xff\xff\xff,\x00\x00\x00\x00\x01\x00\x01\x00\x00\x02\x02D\x01\x00;"
	id := strings.Repeat("a", 30)
	text, err := EmbedPictures("See:\n\n![Plan]("+desk.PictureScheme+id+")\n![Gone]("+desk.PictureScheme+strings.Repeat("b", 30)+")", func(wanted string) ([]byte, error) {
		if wanted == id {
			return []byte(gif), nil
		}
		return nil, nil
	})
	if err != nil || strings.Contains(text, id+")") || !strings.Contains(text, "(data:image/gif;") {
		t.Fatalf("the export says %q, %v", text, err)
	}
	foreign := "![Map](data:image/gif;base64," + base64.StdEncoding.EncodeToString([]byte(gif)) + ") ![x](data:image/svg+xml;base64,PHN2Zz4=) ![y](data:image/gif;base64,PHN2Zz4=)"

	s := newStore(t)
	blobs := &desktest.Blobs{}
	admin := desk.Actor{Kind: desk.AdminKind}
	d := &Importer{Store: s, Actor: admin, Files: blobs, Do: func(ctx context.Context, c desk.Command) (desk.Result, error) {
		return s.Do(ctx, desk.Request{Actor: admin, Command: c})
	}}
	for _, again := range []bool{false, true} {
		var file bytes.Buffer
		if err := faqfile.WriteTable(&file, []desk.FAQ{
			{
				Slug:     "plan",
				Question: "Where is it?",
				Answer:   text,
				State:    desk.FAQPublished,
			}, {
				Slug:     "map",
				Question: "And this?",
				Answer:   foreign,
				State:    desk.FAQPublished,
			},
		}); err != nil {
			t.Fatal(err)
		}

		p, err := d.Plan(t.Context(), desk.ImportedFAQs, &File{Body: &file, Table: true})
		if err == nil {
			err = p.Apply(t.Context(), d, func(int, int) {})
		}
		if err != nil || again != (p.Same == 2) || p.Skipped > 0 {
			t.Fatalf("again: %t, %s %+v, %v", again, p.Summary(), p.Report, err)
		}
	}
	err = s.View(t.Context(), admin, func(r desk.Reader) error {
		for _, slug := range []string{"plan", "map"} {
			q, err := r.FAQ(slug)
			if err != nil {
				return err
			}

			shown := desk.PictureIDs(q.Answer)
			f, err := r.File(shown[0])
			if err != nil {
				return err
			}
			if string(blobs.Get(f.Hash)) != gif || f.Expires != 0 {
				t.Errorf("%s shows %+v", slug, f)
			}
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}
