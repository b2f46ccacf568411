// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"errors"
	"strings"
	"testing"
	"unicode/utf8"

	utf "golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"
)

func TestDecode(t *testing.T) {
	const zeros = "error: line 1 is not UTF-8: it has zero bytes, as utf-16le and utf-16be do"

	for name, tc := range map[string]struct{ file, named, want string }{
		"UTF-8 ignores the name":  {"Zoë", "ibm850", "Zoë"},
		"so does a BOM":           {"\xfe\xff\x00Z\x00\xeb", "ibm850", "Zë"},
		"a stray zero byte":       {"name\nZoë\x00\n", "", "name\nZoë\x00\n"},
		"a replacement character": {"\ufffd\nZo\xeb", "", "error: line 2 is not UTF-8, although other text in the file is"},
		"unnamed":                 {"a\r\nb\rZo\xeb\nZo\xeb", "", "error: line 3 is not UTF-8"},
		"named UTF-8":             {"Zo\xeb", "UTF-8", "error: line 1 is not UTF-8"},
		"a BOM and a stray byte":  {"\ufeffa\nZo\xeb", "windows-1252", "error: line 2 is not UTF-8, although the file's byte order mark says so; correct that line"},
		"Windows":                 {"\xa35\r\n", "Windows-1252", "£5\n"},
		"an alias":                {"Juri\xe6", "cp1250", "Jurić"},
		"DOS":                     {"Zo\x89", "ibm850", "Zoë"},
		"Mac":                     {"G\xd5day\r", "macintosh", "G’day\n"},
		"two bytes a letter":      {"\x8eR\x93c", "shift_jis", "山田"},
		"an unassigned byte":      {"Zo\xeb\nM\x81ller", "windows-1252", "error: line 1 is not UTF-8, and line 2 is not windows-1252"},
		"a control character":     {"We\x92re", "latin1", "error: line 1 is not UTF-8, and line 1 is not iso-8859-1"},
		"not UTF-16":              {"Zo\xeb\n", "utf-16le", "error: line 1 is neither UTF-8 nor utf-16le"},
		"UTF-16 without a BOM":    {"a\x00\n\x00", "", zeros},
		"UTF-16 as a code page":   {"\xeb\x00\n\x00", "windows-1252", zeros},
		"UTF-16 named":            {"\x2f\x04\n\x00", "utf-16le", "Я\n"},
		"the other byte order":    {"a\x00\n\x00", "utf-16be", zeros + ", but the file is not utf-16be"},
		"declared in XML":         {"<?xml version='1.0' encoding='ISO-8859-1'?>\x92", "ibm850", "<?xml version='1.0' encoding='ISO-8859-1'?>’"},
		"declared wrongly":        {`<?xml encoding="UTF-8"?>` + "\x92", "", "error: line 1 is not UTF-8"},
		"a letter folded twice":   {"BEGIN:VCALENDAR\r\nA:\xe2\r\n \x82\r\n\t\xac\r\n 5\r\nB:", "", "BEGIN:VCALENDAR\nA:€\n \n \n 5\nB:"},
		"a bad byte after a fold": {"BEGIN:VCALENDAR\nA:\xc3\n \xab\nB:\xeb\n", "", "error: line 4 is not UTF-8, although other text in the file is"},
		"a table has no folds":    {"A\xc3\n \xab\n", "", "error: line 1 is not UTF-8"},
	} {
		got, _, err := Decode([]byte(tc.file), tc.named)
		if err != nil {
			got = "error: " + err.Error()
		}
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestEncodingQuestion(t *testing.T) {
	for file, want := range map[string]EncodingQuestion{
		"name\r\nZo\xeb,\x1b\xa35\r\nBo":        {Line: 2, Excerpt: "Zoë, £5", Default: "windows-1252"},
		"\xab\xa0caf\xe9\xa0\xbb":               {Line: 1, Excerpt: "« café »", Default: "windows-1252"},
		"Иван\nZo\xeb":                          {Line: 2, Excerpt: "Zo\ufffd", mixed: true},
		"Zoë Br\xe9":                            {Line: 1, Excerpt: "Zoë Br\ufffd", mixed: true},
		strings.Repeat("a", 500) + "\xeb\nmore": {Line: 1, Excerpt: strings.Repeat("a", 80) + "ë", Default: "windows-1252"},
		"a\x00\n\x00":                           {Line: 1},
	} {
		got, ok := errors.AsType[*EncodingError](CheckEncoding([]byte(file), ""))
		if !ok || got.EncodingQuestion != want {
			t.Errorf("%q: got %#v, want %#v", file, got, want)
		}
	}
}

func TestMixedFileWithNamedEncodingWarns(t *testing.T) {
	k := kind()
	k.Overrides = Overrides{EncodingKey: "windows-1252"}
	for file, want := range map[string]int{"name\nZo\xeb\n": 0, "name\nJosé\nZo\xeb\n": 1} {
		table, err := Read(strings.NewReader(file), k)
		if err != nil {
			t.Fatal(err)
		}
		if got := table.Report().Remarks; len(got) != want {
			t.Errorf("%q: got the warnings %v, want %d", file, got, want)
		}
	}
}

func TestFindEncoding(t *testing.T) {
	for _, o := range Encodings() {
		if _, got, err := FindEncoding(o.ID); got != o.ID {
			t.Errorf("got %q and %v, want %q", got, err, o.ID)
		}
	}
	for _, name := range []string{"", "ansi", "utf-7", "iso-2022-kr", "replacement"} {
		if _, got, err := FindEncoding(name); err == nil {
			t.Errorf("%q: got %q, want an error", name, got)
		}
	}
}

func TestUTF16WithoutBOMIsNeverGarbled(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		cell := rapid.StringOfN(rapid.RuneFrom([]rune("aéЯب上不山न")), 1, 6, -1)
		newline := rapid.SampledFrom([]string{"\n", "\r\n"}).Draw(t, "newline")
		text := cell.Draw(t, "heading") + newline + cell.Draw(t, "cell") + newline
		order := rapid.SampledFrom([]utf.Endianness{utf.LittleEndian, utf.BigEndian}).Draw(t, "order")
		named := rapid.SampledFrom([]string{"", "windows-1252", "utf-16le", "utf-16be"}).Draw(t, "named")

		file, _ := utf.UTF16(order, utf.IgnoreBOM).NewEncoder().Bytes([]byte(text))
		got, _, err := Decode(file, named)
		fits := named == map[utf.Endianness]string{utf.LittleEndian: "utf-16le", utf.BigEndian: "utf-16be"}[order]
		if fits != (err == nil) || (fits && got != strings.ReplaceAll(text, "\r", "")) {
			t.Fatalf("got %q and %v, want %q only in the right encoding", got, err, text)
		}
	})
}

func FuzzDecode(f *testing.F) {
	f.Add([]byte("BEGIN:VCALENDAR\r\nA:\xc3\r\n \xab"), "")
	f.Add([]byte("<?xml encoding='big5'?>\xa4"), "gbk")
	f.Add([]byte("a\x00\n"), "utf-16")
	f.Fuzz(func(t *testing.T, data []byte, named string) {
		if text, _, err := Decode(data, named); err == nil && !utf8.ValidString(text) {
			t.Errorf("got %q, want UTF-8", text)
		}
	})
}
