// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"encoding/base64"
	"encoding/binary"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
)

func TestCharsets(t *testing.T) {
	encode := func(e encoding.Encoding, s string) string {
		out, err := e.NewEncoder().String(s)
		if err != nil {
			t.Fatal(err)
		}
		return out
	}

	const russian = "Здравствуйте! Можно ли продлить книгу ещё на две недели?"
	const japaneseText = "こんにちは。この本の貸出期間を延長できますか。"
	for _, tc := range []struct {
		name, label, in, want string
		assumed               bool
	}{
		{"Latin-1 means Windows-1252", "iso-8859-1", "\x93caf\xe9\x94", "“café”", false},
		{"Latin-1 that is UTF-8", "iso-8859-1", "“café”", "“café”", false},
		{"ASCII that is UTF-8", "us-ascii", russian, russian, false},
		{"no label, UTF-8", "", japaneseText, japaneseText, false},
		{"no label, accents", "", "Gr\xfc\xdfe aus K\xf6ln, sch\xf6ne B\xfccher", "Grüße aus Köln, schöne Bücher", true},
		{"no label, pound signs", "", "\xa35 or \xa310", "£5 or £10", true},
		{"no label, Windows-1251", "", encode(charmap.Windows1251, "Спасибо"), "Ñïàñèáî", true},
		{"no label, UTF-16", "", "\xfe\xff\x00Z\x00o\x00\xeb", "Zoë", false},
		{"ASCII that is Latin-1", "us-ascii", "caf\xe9", "café", true},
		{"UTF-8 that is Latin-1", "utf-8", "caf\xe9 cr\xe8me", "café crème", true},
		{"Shift-JIS that is Latin-1", "Shift_JIS", "caf\xe9 \xe0 2", "café à 2", true},
		{"a Latin-1 banner above UTF-8", "utf-8", "S\xe9curit\xe9: \xe9vitez\nvoilà", "Sécurité: évitez\nvoilà", true},
		{"UTF-8 below Latin-1", "iso-8859-1", "caf\xe9\nGrüße", "café\nGrüße", true},
		{"a Cyrillic banner above UTF-8", "utf-8", encode(charmap.Windows1251, "Внимание") + "\nСпасибо", "Âíèìàíèå\nСпасибо", true},
		{"a stray byte in a line", "", "it\x92s Zoë", "it’s Zoë", true},
		{"a stray byte next to a letter", "utf-8", "Zoë\x92s", "Zoë’s", true},
		{"cut within a character", "utf-8", "Zoë \xe2\x82", "Zoë \ufffd", true},
		{"Latin-1 that is partly valid UTF-8", "iso-8859-1", "\x84gro\xdf\x93 \xab\xa0th\xe9\xa0\xbb", "„groß“ «\u00a0thé\u00a0»", false},
		{"KOI8-R", "koi8-r", encode(charmap.KOI8R, russian), russian, false},
		{"Shift-JIS", "Shift_JIS", encode(japanese.ShiftJIS, japaneseText), japaneseText, false},
		{"ISO-2022-JP", "ISO-2022-JP", encode(japanese.ISO2022JP, japaneseText), japaneseText, false},
		{"ISO-2022-JP, no label", "", encode(japanese.ISO2022JP, japaneseText), japaneseText, false},
		{"GB 2312 means GB 18030", "gb2312", encode(simplifiedchinese.GB18030, "请问这本书可以续借吗？€"), "请问这本书可以续借吗？€", false},
		{"Korean, old label", "ks_c_5601-1987", encode(korean.EUCKR, "이 책을 연장할 수 있나요?"), "이 책을 연장할 수 있나요?", false},
		{"UTF-7", "utf-7", "Hi +AOQ-+- x", "Hi ä+ x", false},
		{"a made-up label", "x-wonderful", "plain", "plain", false},
		{"a made-up label, accents", "x-wonderful", "caf\xe9", "café", true},
		{"controls are dropped", "utf-8", "a\x00\x01b\r\nc\u0085", "ab\nc", false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got, assumed := decodeCharset([]byte(tc.in), tc.label); got != tc.want || assumed != tc.assumed {
				t.Errorf("got %q, %t, want %q, %t", got, assumed, tc.want, tc.assumed)
			}
		})
	}

	for _, e := range []encoding.Encoding{japanese.ShiftJIS, japanese.EUCJP, simplifiedchinese.GBK} {
		got, assumed := decodeCharset([]byte(encode(e, strings.Repeat(japaneseText, 3))+"\nOù est-il ?"), "utf-8")
		if !strings.HasSuffix(got, "\nOù est-il ?") || !assumed {
			t.Errorf("a banner in %s: got %q, %t, want the question intact", e, got, assumed)
		}
	}
}

func TestCharsetAssumed(t *testing.T) {
	const multipart = "Content-Type: multipart/mixed; boundary=b\n\n--b\n"
	outlook := func(wide bool, text string) string {
		file := append(binary.LittleEndian.AppendUint32(nil, tnefSignature), 1, 0)
		file = append(file, attribute(1, tnefProps, propList(prop(propBody, wide, text)))...)
		return "Content-Type: application/ms-tnef\nContent-Transfer-Encoding: base64\n\n" + base64.StdEncoding.EncodeToString(file)
	}

	for raw, want := range map[string]bool{
		"Subject: Café\n\nCafé":                       false,
		"Subject: =?iso-8859-1?q?Caf=E9?=\n\nHi":      false,
		"Subject: =?utf-8?q?Caf=E9?=\n\nHi":           true,
		"Subject: Caf\xe9\n\nHi":                      true,
		"From: Zo\xeb <zoe@patron.test>\n\nHi":        true,
		"Subject: Hi\n\nCaf\xe9":                      true,
		"Content-Type: text/calendar\n\nSUMMARY:\xe9": true,

		multipart + "\nHi\n--b\nContent-Type: message/rfc822\n\nSubject: Old\n\nCaf\xe9\n--b--\n": true,
		multipart + "\nHi\n--b\nContent-Disposition: attachment\n\nCaf\xe9\n--b--\n":              false,

		outlook(true, "Café"):     false,
		outlook(false, "Caf\xe9"): true,
	} {
		if got := Parse(t.Context(), strings.NewReader(raw)).CharsetAssumed(); got != want {
			t.Errorf("%q: got %t, want %t", raw, got, want)
		}
	}
}
