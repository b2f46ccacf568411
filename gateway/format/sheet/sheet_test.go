// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"bytes"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	utf "golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"refdesk/cluster/lib/textutil"
)

func kind() TableKind {
	return TableKind{
		Bytes: 1 << 20,
		Large: "split it",
		Names: Headings{"name": "name surname", "note": "note remark", "card": "card barcode"},
	}
}

// formatResult formats a parsed table, one line per row.
func formatResult(t *Table, err error) string {
	if err != nil {
		return "error: " + err.Error()
	}

	var b strings.Builder
	for row, ok := t.Next(); ok; row, ok = t.Next() {
		fmt.Fprintf(&b, "%d %t %q %q %q\n", row.Line, row.Whole, row.Cell("name"), row.Text("note"), row.Cell("card"))
	}

	if unread := t.Report().Unread; len(unread) > 0 {
		fmt.Fprintf(&b, "unread %q\n", unread)
	}
	return b.String()
}

func TestRead(t *testing.T) {
	for name, tc := range map[string]struct{ file, want string }{
		"plain":                         {"name,note,card\nZoë,x,7\n", "2 true \"Zoë\" \"x\" \"7\"\n"},
		"a title, empty rows and cells": {"\nStaff of 2026;;;\n;;;\n;Surname;Remark;Fines\n;;;\n;Zoë;x;12\n", "6 true \"Zoë\" \"x\" \"\"\nunread [\"Fines\"]\n"},
		"lines within a cell":           {"name\tnote\nZoë\t\"a\n\"\"b\"\"\"\nBo\tc\n", "2 true \"Zoë\" \"a\\n\\\"b\\\"\" \"\"\n4 true \"Bo\" \"c\" \"\"\n"},
		"a second column of a kind":     {"Name 1,Name 2\n,Zoë\n", "2 true \"Zoë\" \"\" \"\"\n"},
		"digits as a formula":           {"sep=;\nname;card\nZoë;\"=\"\"007\"\"\"\n", "3 true \"Zoë\" \"\" \"007\"\n"},
		"a quotation mark too many":     {"name,note\n\"Zoë,x\nBo,y\n", "2 false \"\" \"\" \"\"\n3 true \"Bo\" \"y\" \"\"\n"},
		"within a code block":           {"```csv\nname,note\nZoë,x\n```\n", "3 true \"Zoë\" \"x\" \"\"\n"},
		"sums at the foot":              {"name,card\nZoë,7\nTotal,7\n", "2 true \"Zoë\" \"\" \"7\"\n"},
		"joined letters and pictures":   {"name\nمی\u200cخواهم 👩‍🔬\u202e\n", "2 true \"می\\u200cخواهم 👩\\u200d🔬\" \"\" \"\"\n"},
		"nothing":                       {" \n", "error: the file is empty"},
		"too large":                     {strings.Repeat("x", 1<<20+1), "error: the file is larger than 1 MiB; split it"},
		"a web page":                    {"<html><table>", "error: this is a web page, despite its file extension; open it in a spreadsheet and save it as .xlsx or .csv"},
		"a workbook with a password":    {"\xd0\xcf\x11\xe0\xa1\xb1", "error: the workbook may have a password, or be in the old Excel format (.xls); save it as .xlsx or .csv, without a password"},
		"a broken workbook":             {"PK\x03\x04xxxx", "error: the workbook can't be read; save it as .csv: zip: not a valid zip file"},
	} {
		if got := formatResult(Read(strings.NewReader(tc.file), kind())); got != tc.want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, tc.want)
		}
	}
}

func TestReadWorkbook(t *testing.T) {
	book := excelize.NewFile()
	defer book.Close()

	if _, err := book.NewSheet("Staff"); err != nil {
		t.Fatal(err)
	}

	for cell, value := range map[string]any{
		"A1": "Staff", "B3": "Name", "C3": "Note", "D3": "Barcode", "B4": "Zoë, Ní", "C4": "a\nb", "D4": 21234000012345,
		"B6": "Bo", "C6": time.Date(2027, 1, 16, 0, 0, 0, 0, time.UTC), "D6": "0042",
	} {
		if err := book.SetCellValue("Staff", cell, value); err != nil {
			t.Fatal(err)
		}
	}

	var file bytes.Buffer
	if err := book.Write(&file); err != nil {
		t.Fatal(err)
	}

	want := "4 true \"Zoë, Ní\" \"a\\nb\" \"21234000012345\"\n6 true \"Bo\" \"2027-01-16\" \"0042\"\n"
	if got := formatResult(Read(&file, kind())); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// A table parses the same in every format that it can be saved in.
func TestReadAcceptsFormatVariants(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		cell := rapid.StringOfN(rapid.RuneFrom([]rune("aé ß,;|\"ü1")), 1, 8, -1) // no two of them are one letter of UTF-8
		var rows [][3]string
		want := ""
		for i := range rapid.IntRange(1, 5).Draw(t, "rows") {
			r := [3]string{"x" + cell.Draw(t, "name"), "x" + cell.Draw(t, "note"), fmt.Sprint(i)}
			rows = append(rows, r)
			want += fmt.Sprintf("true %q %q %q\n", textutil.Clean(r[0]), strings.TrimSpace(r[1]), r[2])
		}

		separator := rapid.SampledFrom([]string{",", ";", "\t", "|"}).Draw(t, "separator")
		line := rapid.SampledFrom([]string{"\n", "\r\n", "\r"}).Draw(t, "line end")
		text := strings.Repeat(line, rapid.IntRange(0, 2).Draw(t, "empty lines")) + rapid.SampledFrom([]string{"name", "Surname", " NAME "}).Draw(t, "heading") + separator + "Note" + separator + "Card" + line
		for _, r := range rows {
			for i, c := range r {
				r[i] = `"` + strings.ReplaceAll(c, `"`, `""`) + `"`
			}
			text += strings.Join(r[:], separator) + line
		}

		saved := rapid.SampledFrom([]struct {
			encoding.Encoding
			name string
		}{
			{utf.UTF8, ""},
			{utf.UTF8BOM, ""},
			{utf.UTF16(utf.LittleEndian, utf.UseBOM), ""},
			{utf.UTF16(utf.BigEndian, utf.IgnoreBOM), "utf-16be"},
			{charmap.Windows1252, "windows-1252"},
			{charmap.Macintosh, "macintosh"},
		}).Draw(t, "encoding")
		k := kind()
		k.Overrides = Overrides{EncodingKey: saved.name}

		file, err := saved.NewEncoder().String(text)
		if err != nil {
			t.Fatal(err)
		}

		got := ""
		for l := range strings.Lines(formatResult(Read(strings.NewReader(file), k))) {
			_, rest, _ := strings.Cut(l, " ")
			got += rest
		}

		if got != want {
			t.Fatalf("got\n%swant\n%sof\n%q", got, want, file)
		}
	})
}

func FuzzRead(f *testing.F) {
	f.Add([]byte("name,note\nZoë,x\n"))
	f.Add([]byte("sep=\"\nname\"note\n\"\"\"\n"))
	f.Add([]byte("\xff\xfen\x00a\x00m\x00e\x00\n\x00"))
	f.Fuzz(func(t *testing.T, data []byte) {
		table, err := Read(bytes.NewReader(data), kind())
		if err != nil {
			return
		}

		last := 0
		for row, ok := table.Next(); ok; row, ok = table.Next() {
			if row.Line <= last || strings.ContainsAny(row.Cell("name"), "\n\t\x00\u202e") {
				t.Fatalf("line %d after %d: %q", row.Line, last, row.Cell("name"))
			}
			last = row.Line
		}
	})
}

// TestDecodeDoesNotModifyInput: the caller may still need the file's bytes. All kinds of line ending
// become newlines in the text.
func TestDecodeDoesNotModifyInput(t *testing.T) {
	for file, want := range map[string]string{"\r\n\ra\r\n\nb\r\rc": "\n\na\n\nb\n\nc", "a\nb": "a\nb", "\r": "\n", "": ""} {
		data := []byte(file)
		if text, _, err := Decode(data, ""); text != want || err != nil || string(data) != file {
			t.Errorf("%q: %q, %v; the file is %q", file, text, err, data)
		}
	}
}

// TestALargeFileIsInMemoryOnce: reading a table takes little more than its text, whatever its line
// ends, and a heading that is kept keeps none of it.
func TestALargeFileIsInMemoryOnce(t *testing.T) {
	const size = 16 << 20
	file := []byte("name,note\r\n" + strings.Repeat("Zoë,\"a\r\nb\"\r\n", size/16))
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	table, err := Read(bytes.NewReader(file), TableKind{Bytes: 2 * size, Names: kind().Names})
	if err != nil {
		t.Fatal(err)
	}

	rows := 0
	for row, ok := table.Next(); ok; row, ok = table.Next() {
		rows++
		if rows == 1 && row.Text("note") != "a\nb" {
			t.Errorf("the first note is %q", row.Text("note"))
		}
		if rows == 10 {
			break
		}
	}

	runtime.ReadMemStats(&after)
	if took := int(after.TotalAlloc - before.TotalAlloc); took > len(file)*5/4 {
		t.Errorf("%d bytes took %d", len(file), took)
	}

	heads := table.Report().Columns
	table = nil
	runtime.GC()
	runtime.ReadMemStats(&after)
	if kept := int(after.HeapAlloc) - int(before.HeapAlloc); kept > len(file)/2 {
		t.Errorf("%v keep %d bytes", heads, kept)
	}

	runtime.KeepAlive(file)
	runtime.KeepAlive(heads)
}

func TestDefectNamesTheLineLimit(t *testing.T) {
	table, err := Read(strings.NewReader("name,note\na,\"1\n\n\n\"x\n"), TableKind{Names: Headings{"name": "name"}, Bytes: 100, Lines: 3})
	if err != nil {
		t.Fatal(err)
	}

	for _, want := range []string{"it has more than 3 lines", "its quotation marks"} {
		if row, _ := table.Next(); row.Whole || !strings.HasPrefix(row.Defect(), want) {
			t.Errorf("line %d: got %q, want %q", row.Line, row.Defect(), want)
		}
	}
}
