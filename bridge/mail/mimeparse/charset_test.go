// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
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
		{"UTF-16, big-endian mark", "utf-16", "\xfe\xff\x00Z\x00o\x00\xeb", "Zoë", false},
		{"UTF-16, little-endian mark", "utf-16", "\xff\xfeZ\x00o\x00\xeb\x00", "Zoë", false},
		{"UTF-16, no mark", "utf-16", "Z\x00o\x00\xeb\x00", "Zoë", false},
		{"UTF-16BE, no mark", "utf-16be", "\x00Z\x00o\x00\xeb", "Zoë", false},
		{"ISO-2022-KR cannot be read", "iso-2022-kr", "\x1b$)C\x0e>H3g\x0f", "$)C>H3g", true},
		{"ISO-2022-KR, only ASCII", "iso-2022-kr", "plain", "plain", false},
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

func TestRawHeadersUseTheDeclaredCharset(t *testing.T) {
	const (
		latin2 = "Content-Type: text/plain; charset=iso-8859-2\n\nHi\n"
		polish = "\xa3\xf3d\xbc"
		wrong  = "£ód¼"
	)

	for name, tc := range map[string]struct {
		raw, text, want string
		assumed         bool
	}{
		"declared":         {polish, latin2, "Łódź", false},
		"Latin-1":          {"Zo\xeb", "Content-Type: text/plain; charset=ISO-8859-1\n\nHi\n", "Zoë", false},
		"in HTML":          {polish, "Content-Type: text/html\n\n<meta charset=iso-8859-2>Hi\n", "Łódź", false},
		"after a banner":   {polish, "Content-Type: text/plain; charset=us-ascii\n\nCaution\n--b\n" + latin2, "Łódź", false},
		"before a footer":  {polish, latin2 + "--b\nContent-Type: text/plain; charset=utf-8\n\nThe list\n", "Łódź", false},
		"backslash in it":  {"\x97\x5c\x92\xe8\x95\x5c", "Content-Type: text/plain; charset=shift_jis\n\nHi\n", "予定表", false},
		"UTF-8 stays":      {"Łódź", latin2, "Łódź", false},
		"encoded word":     {"=?iso-8859-1?q?Zo=EB?= " + polish, latin2, "Zoë Łódź", false},
		"raw in a word":    {"=?iso-8859-1?q?\xa3?=", latin2, "£", false},
		"none declared":    {polish, "\nHi\n", wrong, true},
		"ASCII declared":   {polish, "Content-Type: text/plain; charset=us-ascii\n\nHi\n", wrong, true},
		"UTF-8 declared":   {polish, "Content-Type: text/plain; charset=utf-8\n\nHi\n--b\n" + latin2, wrong, true},
		"unknown declared": {polish, "Content-Type: text/plain; charset=x-wonderful\n\nHi\n", wrong, true},
		"UTF-16 declared":  {polish, "Content-Type: text/plain; charset=utf-16\nContent-Transfer-Encoding: base64\n\n/v8ASA==\n", wrong, true},
		"contradicted":     {"Zo\xeb", "Content-Type: text/plain; charset=iso-2022-jp\n\nHi\n", "Zoë", true},
		"a file's charset": {polish, "\nHi\n--b\nContent-Disposition: attachment\n" + latin2, wrong, true},
	} {
		t.Run(name, func(t *testing.T) {
			raw := strings.ReplaceAll("From: \"RAW\" <a@patron.test>\nReply-To: RAW <b@patron.test>\nSubject: RAW\n"+
				"Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: application/pdf; name=\"RAW\"\n\nfile\n--b\n", "RAW", tc.raw)
			m := parse(t, raw+tc.text+"--b--\n")

			for _, got := range []string{m.Subject, m.FromAddress().Name, m.ReplyTo[0].Name, m.Attachments[0].Name} {
				if got != tc.want {
					t.Errorf("got %q, want %q", got, tc.want)
				}
			}
			if got := m.CharsetAssumed || m.HeaderCharsetAssumed(); got != tc.assumed {
				t.Errorf("got CharsetAssumed %t, want %t", got, tc.assumed)
			}
		})
	}
}

func TestDeclaredCharsetHasItsLimits(t *testing.T) {
	m := parse(t, "From: \xa3@patron.test\nContent-Type: multipart/mixed; boundary=b\n\n"+
		"--b\nContent-Type: text/plain; charset=iso-8859-2\n\nHi\n"+
		"--b\nContent-Disposition: attachment; filename*=iso-8859-1''\xa3.pdf\n\nfile\n"+
		"--b\nContent-Type: message/rfc822\n\nSubject: \xe4\xe0\nContent-Type: text/plain; charset=windows-1251\n\nHi\n--b--\n")

	for want, got := range map[string]string{
		"£@patron.test": m.HeaderOnlyFrom().Addr,
		"£.pdf":         m.Attachments[0].Name,
		"да":            m.Forwarded[0].Subject,
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
