// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
)

func TestBrokenHeaders(t *testing.T) {
	for _, tc := range []struct{ name, in, subject, text string }{
		{"blanks before the colon", "Subject : hello\n\ntext", "hello", "text"},
		{"junk is folded into the field above", "Subject: hello\nthere\nFrom: a@b.example\n\ntext", "hello there", "text"},
		{"NUL is dropped", "Subject: he\x00llo\n\nte\x00xt", "hello", "text"},
		{"a lone CR ends a line", "From: a@b.example\rSubject: hello\n\ntext", "hello", "text"},
		{"no empty line: junk is the text", "Subject: hello\nthis is it", "hello this is it", "this is it"},
		{"no header at all", "Just words.\nMore words.\n", "", "Just words.\nMore words."},
		{"nothing", "", "", ""},
		{"only a header", "Subject: hello\n", "hello", ""},
		{"raw bytes in the subject", "Subject: caf\xe9 cr\xe8me\n\ntext", "café crème", "text"},
		{"a word cut within a character", "Subject: =?utf-8?b?w6k=?= =?utf-8?q?a=C3?=\n =?utf-8?q?=A9?=\n\n", "éaé", ""},
		{"controls and marks of direction are dropped", "Subject: a\u202eb\x1bc\n\n", "abc", ""},
		{"an unknown charset", "Subject: =?x-nonsense?q?caf=E9?=\n\n", "café", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			m := parse(t, tc.in)
			if m.Subject != tc.subject || strings.TrimSpace(plainText(m)) != tc.text {
				t.Errorf("subject %q, text %q", m.Subject, plainText(m))
			}
		})
	}
}

func TestLimits(t *testing.T) {
	var nested strings.Builder
	for i := range 2000 {
		fmt.Fprintf(&nested, "Content-Type: multipart/mixed; boundary=b%d\n\n--b%d\n", i, i)
	}

	for _, tc := range []struct {
		name, in string
		problem  Problem
	}{
		{"nested 2,000 deep", nested.String() + "\nx\n", ProblemDepth},
		{"20,000 long fields", strings.Repeat("X-Field: "+strings.Repeat("x", 80)+"\n", 20_000) + "\ntext", ProblemHeader},
		{"2,000 parts", "Content-Type: multipart/mixed; boundary=b\n\n" + strings.Repeat("--b\n\nx\n", 2000) + "--b--\n", ProblemParts},
		{"600 attachments", "Content-Type: multipart/mixed; boundary=b\n\n" + strings.Repeat("--b\nContent-Type: image/png\n\nx\n", 600) + "--b--\n", ProblemAttachments},
		{"text of 9 MiB", "Content-Type: text/plain\n\n" + strings.Repeat("words ", 9<<20/6), ProblemText},
	} {
		t.Run(tc.name, func(t *testing.T) {
			m := parse(t, tc.in)
			if !slices.Contains(m.Problems, tc.problem) {
				t.Errorf("problems %v", m.Problems)
			}
		})
	}
}

func TestTimeIsLimited(t *testing.T) {
	ctx, cancel := context.WithDeadline(context.Background(), time.Unix(0, 0))
	defer cancel()
	m := Parse(ctx, strings.NewReader("Subject: hello\n\n"+strings.Repeat("x\n", 10_000)), Discard)
	if !slices.Contains(m.Problems, ProblemTime) || m.Subject != "hello" {
		t.Errorf("problems %v, subject %q", m.Problems, m.Subject)
	}
}

func TestFailingSourceGivesWhatWasRead(t *testing.T) {
	r := io.MultiReader(strings.NewReader("Subject: hello\n\nThe text.\n"), iotest.ErrReader(errors.New("gone")))
	m := Parse(context.Background(), r, Discard)
	if m.Subject != "hello" || !strings.Contains(plainText(m), "The text.") || !slices.Contains(m.Problems, ProblemRead) {
		t.Errorf("got %q, %q, %v", m.Subject, plainText(m), m.Problems)
	}
}

type panicReader struct{}

func (panicReader) Read([]byte) (int, error) { panic("a fault") }

func TestParserPanicIsReported(t *testing.T) {
	if m := Parse(context.Background(), panicReader{}, Discard); !slices.Contains(m.Problems, ProblemCrash) {
		t.Errorf("problems %v", m.Problems)
	}
}

func TestAttachmentsAreStreamed(t *testing.T) {
	var got bytes.Buffer
	content := bytes.Repeat([]byte("0123456789abcdef\x00"), 5000)
	in := "Content-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: image/png; name=a.png\nContent-Transfer-Encoding: base64\n\n" + wrapped(content) + "--b--\n"
	m := Parse(context.Background(), strings.NewReader(in), func(int, int) io.Writer { return &got })
	if len(m.Attachments) != 1 || m.Attachments[0].Name != "a.png" {
		t.Fatalf("attachments %+v", m.Attachments)
	}
	if !bytes.Equal(got.Bytes(), content) || m.Attachments[0].Size != int64(len(content)) {
		t.Errorf("got %d bytes, size %d, want %d", got.Len(), m.Attachments[0].Size, len(content))
	}
}

func TestBinaryKeepsItsLineEnds(t *testing.T) {
	var got bytes.Buffer
	Parse(context.Background(), strings.NewReader("Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Type: image/png\r\n\r\na\r\nb\rc\n\r\n--b--\r\n"),
		func(int, int) io.Writer { return &got })
	if got.String() != "a\r\nb\rc\n" {
		t.Errorf("got %q", got.String())
	}
}

func wrapped(b []byte) string {
	s := base64.StdEncoding.EncodeToString(b)
	var out strings.Builder
	for len(s) > 76 {
		out.WriteString(s[:76] + "\n")
		s = s[76:]
	}
	return out.String() + s + "\n"
}

func TestAddresses(t *testing.T) {
	for _, tc := range []struct {
		in   string
		want []Address
	}{
		{`Ann Lee <ann@x.example>`, []Address{{"Ann Lee", "ann@x.example"}}},
		{`"Lee, Ann" <ann@x.example>, bob@x.example`, []Address{{"Lee, Ann", "ann@x.example"}, {"", "bob@x.example"}}},
		{`Lee \"the book\" Ann <ann@x.example>`, []Address{{`Lee "the book" Ann`, "ann@x.example"}}},
		{`ann@x.example (Ann Lee)`, []Address{{"Ann Lee", "ann@x.example"}}},
		{`readers: ann@x.example, bob@x.example;`, []Address{{"", "ann@x.example"}, {"", "bob@x.example"}}},
		{`Ann <ann@x.example>; Bob <bob@x.example>`, []Address{{"Ann", "ann@x.example"}, {"Bob", "bob@x.example"}}},
		{`Ann <@relay.example:ann@x.example>`, []Address{{"Ann", "ann@x.example"}}},
		{`"never ends <ann@x.example>`, []Address{{"never ends", "ann@x.example"}}},
		{`<>`, nil},
		{``, nil},
		{`Ann`, []Address{{"", "Ann"}}},
		{`Ann Lee`, []Address{{"Ann Lee", ""}}},
	} {
		t.Run(tc.in, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, ParseAddressList([]string{tc.in})); diff != "" {
				t.Errorf("parseAddressList mismatch (-want +got):\n%s", diff)
			}
		})
	}
}

func TestDates(t *testing.T) {
	want := time.Date(2026, 2, 3, 10, 0, 0, 0, time.UTC)
	for _, in := range []string{
		"Tue, 3 Feb 2026 10:00:00 +0000", "3 Feb 2026 10:00:00 GMT", "Tue, 03 Feb 2026 12:00:00 +0200 (EET)", "Tue, 3 Feb 26 10:00:00 +0000",
		"2026-02-03T10:00:00Z", "2026-02-03 10:00:00 +0000", "Tue Feb 3 10:00:00 2026", "Tuesday, 3 February 2026 10:00:00 +0000",
	} {
		if got := parseDate(in); !got.Equal(want) {
			t.Errorf("%s: got %v", in, got)
		}
	}

	for _, in := range []string{"", "yesterday", "Tue, 99 Feb 2026 10:00:00 +0000", "Mon, 1 Jan 0001 00:00:00 +0000"} {
		if got := parseDate(in); !got.IsZero() {
			t.Errorf("%q: got %v", in, got)
		}
	}
}

// bigMail streams a generated message with a large attachment.
func bigMail(size int) io.Reader {
	lines := io.LimitReader(repeat(strings.Repeat("QUJD", 19)+"\r\n"), int64(size))
	return io.MultiReader(strings.NewReader("Subject: big\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\nSee the file.\r\n--b\r\nContent-Type: application/zip; name=a.zip\r\nContent-Transfer-Encoding: base64\r\n\r\n"), lines, strings.NewReader("\r\n--b--\r\n"))
}

type repeat string

func (r repeat) Read(p []byte) (int, error) { return copy(p, r), nil }

// gauge is a reader that records peak heap use after each MiB. It runs the GC first, so that GC
// pacing does not matter.
type gauge struct {
	io.Reader
	unseen int
	most   uint64
}

func (g *gauge) look() {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	g.most = max(g.most, m.HeapAlloc)
	g.unseen = 0
}

func (g *gauge) Read(p []byte) (int, error) {
	n, err := g.Reader.Read(p)
	g.unseen += n
	if g.unseen > 1<<20 {
		g.look()
	}
	return n, err
}

func TestMemoryIsBounded(t *testing.T) {
	g := &gauge{Reader: bigMail(15 << 20)}
	g.look()
	before := g.most
	m := Parse(t.Context(), g, Discard)
	if plainText(m) != "See the file." || m.Attachments[0].Size < 10<<20 {
		t.Fatalf("text %q, attachments %+v", plainText(m), m.Attachments)
	}
	if grown := (g.most - before) >> 20; grown > 4 {
		t.Errorf("%d MiB more were in use, want 4 at most", grown)
	}
}

func BenchmarkParse15MB(b *testing.B) {
	b.SetBytes(15 << 20)
	b.ReportAllocs()
	for b.Loop() {
		Parse(context.Background(), bigMail(15<<20), Discard)
	}
}

// Parsing a header field with many continuation lines allocates memory in proportion to its size.
func TestAFieldOfManyLines(t *testing.T) {
	text := "Subject: a" + strings.Repeat("\n b", 200_000) + "\n\nhello"
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	m := Parse(t.Context(), strings.NewReader(text), Discard)
	runtime.ReadMemStats(&after)
	if took := after.TotalAlloc - before.TotalAlloc; plainText(m) != "hello" || !strings.HasPrefix(m.Subject, "a b b b") || took > 50*uint64(len(text)) {
		t.Errorf("%d bytes take %d; the subject is %.20q, the text %q", len(text), took, m.Subject, plainText(m))
	}
}

func parse(t testing.TB, s string) *Result {
	t.Helper()
	return Parse(t.Context(), strings.NewReader(s), Discard)
}

// plainText joins the plain text of all sections.
func plainText(m *Result) (text string) {
	for _, s := range m.Sections {
		text += string(s.Plain)
	}
	return text
}

func FuzzParse(f *testing.F) {
	f.Add([]byte("Subject: =?utf-8?q?a?=\nContent-Type: multipart/mixed; boundary=b\n\n--b\nContent-Type: message/rfc822\n\nA: b\n\nx\n--b--\n"))
	f.Add([]byte("Content-Type: text/html; charset*=utf-7\nContent-Transfer-Encoding: base64\n\nPGI+AA=="))

	f.Fuzz(func(t *testing.T, b []byte) {
		w := &parser{to: Discard, limits: outerLimits}
		w.limits.text = 64 << 10
		m := w.message(t.Context(), bytes.NewReader(b))
		if slices.Contains(m.Problems, ProblemCrash) || !utf8.ValidString(plainText(m)) {
			t.Fatalf("got problems %v and text %q, want no crash and valid UTF-8", m.Problems, plainText(m))
		}
	})
}
