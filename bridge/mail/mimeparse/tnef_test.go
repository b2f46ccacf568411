// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"io"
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

// Winmail is what Outlook sends: a text and two files, with properties of other kinds in between.
func Winmail() []byte {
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

func FuzzTNEF(f *testing.F) {
	f.Add(Winmail())
	f.Add(Winmail()[:100])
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

// OutlookMessage returns a message whose only text is in a winmail.dat.
func OutlookMessage(wide bool, text string) string {
	file := append(binary.LittleEndian.AppendUint32(nil, tnefSignature), 1, 0)
	file = append(file, attribute(1, tnefProps, propList(prop(propBody, wide, text)))...)
	return "Content-Type: application/ms-tnef\nContent-Transfer-Encoding: base64\n\n" + base64.StdEncoding.EncodeToString(file)
}
