// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"image"
	"image/png"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail/mimeparse"
)

func TestComposeEmbedsPictures(t *testing.T) {
	d := Draft{
		From: mimeparse.Address{Addr: "help@desk.test"}, To: []mimeparse.Address{{Addr: "mia@patron.test"}},
		Date: time.Unix(1e9, 0), MessageID: "<1@desk.test>", Boundary: "boundary", Text: "[picture: map.png]",
		Files: []File{
			{Name: "guide.pdf", Type: "application/pdf", Data: []byte("%PDF")},
			{Name: "map.png", Type: "image/png", Data: []byte("PNG")},
		},
	}
	if got := d.EmbedPicture("guide.pdf"); got != "" {
		t.Errorf("got URL %q for a PDF, want none", got)
	}
	d.HTML = `<p>Here:</p><img src="` + d.EmbedPicture("map.png") + `"><img src="https://desk.test/logo.png">`

	raw, err := Compose(d)
	if err != nil {
		t.Fatal(err)
	}

	m := Parse(t.Context(), bytes.NewReader(raw))
	if len(m.Attachments) != 2 || !m.Attachments[0].Inline || m.Attachments[1].Inline {
		t.Fatalf("got attachments %+v, want an inline picture and a file", m.Attachments)
	}
	if want := `"cid:` + m.Attachments[0].ContentID + `" width="600"`; !strings.Contains(m.HTML, want) {
		t.Errorf("got HTML %q, want it to contain %s", m.HTML, want)
	}
	if got := m.RemotePictures(); got != 1 {
		t.Errorf("got %d remote pictures, want 1", got)
	}
}

func TestPicturesAreShrunkButNeverEnlarged(t *testing.T) {
	for width, want := range map[int]string{48: `width="48"`, 2560: `width="600"`} {
		var data bytes.Buffer
		if err := png.Encode(&data, image.NewGray(image.Rect(0, 0, width, 1))); err != nil {
			t.Fatal(err)
		}
		if got := withPictureWidths(`<img src="cid:1">`, []File{{Data: data.Bytes(), contentID: "1"}}); !strings.Contains(got, want) {
			t.Errorf("picture of %d pixels = %s, want %s", width, got, want)
		}
	}
}
