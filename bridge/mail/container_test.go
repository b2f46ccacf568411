// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"io"
	"strings"
	"testing"
	"unicode/utf16"
)

// attribute is one attribute of a winmail.dat.
func attribute(level byte, name uint32, data []byte) []byte {
	b := append([]byte{level}, binary.LittleEndian.AppendUint32(nil, name)...)
	b = append(binary.LittleEndian.AppendUint32(b, uint32(len(data))), data...)
	sum := uint16(0)
	for _, c := range data {
		sum += uint16(c)
	}
	return binary.LittleEndian.AppendUint16(b, sum)
}

// prop is one property with a value of text: in UTF-16, or of bytes.
func prop(id uint16, wide bool, value string) []byte {
	kind := uint32(0x1e)
	data := []byte(value + "\x00")
	if wide {
		kind, data = 0x1f, nil
		for _, u := range utf16.Encode([]rune(value + "\x00")) {
			data = binary.LittleEndian.AppendUint16(data, u)
		}
	}

	b := binary.LittleEndian.AppendUint32(nil, uint32(id)<<16|kind)
	b = binary.LittleEndian.AppendUint32(b, 1)
	b = append(binary.LittleEndian.AppendUint32(b, uint32(len(data))), data...)
	return append(b, make([]byte, (4-len(data)%4)%4)...)
}

func propList(all ...[]byte) []byte {
	return append(binary.LittleEndian.AppendUint32(nil, uint32(len(all))), bytes.Join(all, nil)...)
}

// winmail is what Outlook sends: a text and two files, with properties of other kinds in between.
func winmail() []byte {
	number := append(binary.LittleEndian.AppendUint32(nil, 0x0e080003), 1, 2, 3, 4)
	named := append(binary.LittleEndian.AppendUint32(nil, 0x80010003), make([]byte, 16)...)
	named = append(named, 1, 0, 0, 0, 6, 0, 0, 0, 'a', 0, 'b', 0, 0, 0, 0, 0, 9, 9, 9, 9)
	b := binary.LittleEndian.AppendUint32(nil, tnefSignature)
	b = append(b, 1, 0)
	b = append(b, attribute(1, 0x00089006, []byte{0, 0, 1, 0})...)
	b = append(b, attribute(1, tnefProps, propList(number, named, prop(propBody, true, "Två filer.")))...)
	b = append(b, attribute(2, tnefFile, make([]byte, 14))...)
	b = append(b, attribute(2, tnefName, []byte("SCAN~1.PDF\x00"))...)
	b = append(b, attribute(2, tnefData, []byte("%PDF one"))...)
	b = append(b, attribute(2, tnefFileInfo, propList(prop(propLongName, true, "Skannad bok.pdf"), prop(propMIMEType, false, "application/pdf")))...)
	b = append(b, attribute(2, tnefFile, make([]byte, 14))...)
	b = append(b, attribute(2, tnefName, []byte("../run.exe\x00"))...)
	return append(b, attribute(2, tnefData, []byte("MZ two"))...)
}

func TestContainers(t *testing.T) {
	raw := "From: a@b.example\nContent-Type: multipart/mixed; boundary=o\n\n--o\nContent-Type: application/ms-tnef; name=winmail.dat\nContent-Transfer-Encoding: base64\n\n" +
		base64.StdEncoding.EncodeToString(winmail()) + "\n--o\nContent-Type: message/rfc822\n\nFrom: Eva <eva@c.example>\nSubject: Old\nContent-Type: multipart/mixed; boundary=i\n\n" +
		"--i\n\nSee the list.\n--i\nContent-Disposition: attachment; filename=list.txt\n\na list\n--i--\n--o\nContent-Disposition: attachment; filename=last.txt\n\nlast\n--o--\n"

	m := Parse(t.Context(), strings.NewReader(raw))
	if m.Text != "Två filer." || len(m.Problems) > 0 {
		t.Errorf("text %q, problems %q", m.Text, m.Problems)
	}
	if want := "Forwarded e-mail\nFrom: Eva <eva@c.example>\nSubject: Old\n\nSee the list."; m.ForwardedText() != want {
		t.Errorf("forwarded %q", m.ForwardedText())
	}

	want := []struct {
		name, content string
		in            int
		flagged       bool
	}{
		{"winmail.dat", string(winmail()), 0, false},
		{"message-2.eml", "", 0, false},
		{"last.txt", "last", 0, false},
		{"Skannad bok.pdf", "%PDF one", 1, false},
		{"run.exe", "MZ two", 1, true},
		{"list.txt", "a list", 2, false},
	}
	if len(m.Attachments) != len(want) {
		t.Fatalf("got %+v", m.Attachments)
	}

	open := func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(raw)), nil }
	var extractor Extractor
	defer extractor.Clear()

	for i, w := range want {
		a := m.Attachments[i]
		var b bytes.Buffer
		err := Extract(t.Context(), open, i, &b)
		if err != nil || a.Name != w.name || a.In != w.in || a.Flagged != w.flagged || int(a.Size) != b.Len() || (w.content != "" && b.String() != w.content) {
			t.Errorf("%d: %+v with %q, %v; want %+v", i, a, b.String(), err, w)
		}

		var kept bytes.Buffer
		if err := extractor.Extract(t.Context(), "", open, i, &kept); err != nil || kept.String() != b.String() {
			t.Errorf("%d: Extractor got %q, %v, want %q", i, &kept, err, &b)
		}
	}

	if err := Extract(t.Context(), open, len(want), io.Discard); err == nil {
		t.Error("there is one more")
	}
}

func FuzzTNEF(f *testing.F) {
	f.Add(winmail())
	f.Add(winmail()[:100])
	f.Add(append(binary.LittleEndian.AppendUint32(nil, tnefSignature), 0, 0, 1, 3, 0x90, 6, 0, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff))
	f.Fuzz(func(t *testing.T, b []byte) {
		var passed sample
		got, err := readTNEF(bytes.NewReader(b), func(int) io.Writer { return &passed })
		if err == nil && int(passed.size) > len(b) {
			t.Errorf("%d bytes of files in %d", passed.size, len(b))
		}
		if len(got.text)+len(got.html) > 8*len(b)+16 {
			t.Errorf("%d bytes became a text of %d", len(b), len(got.text)+len(got.html))
		}
	})
}
