// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"encoding/binary"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// locatedHEIF returns a HEIF file with an image, and with Exif and XMP items that name Dublin.
func locatedHEIF(brand string) string {
	number := func(n int) string { return string(binary.BigEndian.AppendUint32(nil, uint32(n))) }
	box := func(kind, body string) string { return number(8+len(body)) + kind + body }

	var infos, locations, data string
	for i, item := range [][2]string{
		{"hvc1\x00", "coded pixels"},
		{"Exif\x00", number(0) + "MM\x00*" + number(8) + "\x00\x01\x01\x12\x00\x03" + number(1) + "\x00\x06\x00\x00" + number(0) + "Dublin"},
		{"mime\x00application/rdf+xml\x00", "<City>Dublin</City>"},
	} {
		id := number(i + 1)[2:]
		infos += box("infe", "\x02\x00\x00\x00"+id+"\x00\x00"+item[0])
		locations += id + "\x00\x01\x00\x00\x00\x01" + number(len(data)) + number(len(item[1])) // one extent in idat
		data += item[1]
	}

	meta := box("iinf", number(0)+"\x00\x03"+infos) + box("iloc", "\x01\x00\x00\x00\x44\x00\x00\x03"+locations) + box("idat", data)
	return box("ftyp", brand+number(0)) + box("meta", number(0)+meta)
}

func TestHEIFPhotosLoseTheirPosition(t *testing.T) {
	const orientation6 = "\x12\x01\x03\x00\x01\x00\x00\x00\x06\x00"

	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	p := d.newPatron(openWork)
	p.openChat()
	upload := func(content string) error {
		return p.tryAsPatron(d.multipartRequest(fmt.Sprintf("/api/v1/chats/%d/files", p.chat), url.Values{"id": {d.newID()}}, content))
	}

	video := locatedHEIF("mp42")
	for _, content := range []string{locatedHEIF("heic"), locatedHEIF("avif"), video} {
		d.must(upload(content))
	}
	if upload(locatedHEIF("heic")[:60]) == nil {
		t.Error("a damaged photo was accepted")
	}

	files := recordsOf[desk.File](d)
	if len(files) != 3 {
		t.Fatalf("got %d files, want 3", len(files))
	}
	for _, f := range files {
		status, _, got := d.fetchPublic(d.cfg.HTTP.FilesHost, "/f/"+f.ID)
		switch {
		case status != http.StatusOK || len(got) != len(video):
			t.Errorf("got status %d and %d bytes, want 200 and %d", status, len(got), len(video))
		case strings.Contains(got, "mp42"):
			if got != video {
				t.Errorf("got video %q, want %q", got, video)
			}
		case strings.Contains(got, "Dublin") || !strings.Contains(got, "coded pixels") || !strings.Contains(got, orientation6):
			t.Errorf("got %q, want the image and its orientation, but no position", got)
		}
	}
}
