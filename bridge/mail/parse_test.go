// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"refdesk/bridge/mail/mimeparse"
)

func parse(t testing.TB, s string) *Message {
	t.Helper()
	return Parse(context.Background(), strings.NewReader(s))
}

// crlf converts line endings to CRLF.
func crlf(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") }

const letter = `Return-Path: <ann@reader.example>
Received: from reader.example by mx.library.example; Tue, 3 Feb 2026 10:00:01 +0000
From: =?utf-8?q?Ann_L=C3=A9e?= <ann@reader.example>
To: Main Library <help@library.example>, "Desk, Second" <desk@library.example>
Subject: =?utf-8?b?UmVuZXdhbA==?= of =?utf-8?q?a_b?=
 =?utf-8?q?ook?=
Message-ID: <1@reader.example>
In-Reply-To: your message <0@library.example> of today
References: <a@x> (comment) <b@x>
	<a@x>
Date: Tue, 3 Feb 2026 10:00:00 +0000
MIME-Version: 1.0
Content-Type: multipart/mixed; boundary="outer"

This text is for clients without MIME.
--outer
Content-Type: multipart/alternative; boundary=inner

--inner
Content-Type: text/plain; charset=utf-8
Content-Transfer-Encoding: quoted-printable

Please renew =E2=80=9CEmma=E2=80=9D for me, it is =
too long.
--inner
Content-Type: text/html; charset=utf-8

<p>Please renew <b>Emma</b></p>
--inner--
--outer
Content-Type: application/pdf; name="card.pdf"
Content-Disposition: attachment; filename*=utf-8''Aus%20weis%C3%A9.pdf
Content-Transfer-Encoding: base64

SGVsbG8s
IHdvcmxk
--outer--
This is an epilogue.
`

func TestParse(t *testing.T) {
	want := &Message{
		From:        []mimeparse.Address{{Name: "Ann Lée", Addr: "ann@reader.example"}},
		To:          []mimeparse.Address{{Name: "Main Library", Addr: "help@library.example"}, {Name: "Desk, Second", Addr: "desk@library.example"}},
		Subject:     "Renewal of a book",
		Date:        time.Date(2026, 2, 3, 10, 0, 0, 0, time.UTC),
		MessageID:   "<1@reader.example>",
		InReplyTo:   []string{"<0@library.example>"},
		References:  []string{"<a@x>", "<b@x>"},
		Text:        "Please renew “Emma” for me, it is too long.",
		HTML:        "<p>Please renew <b>Emma</b></p>",
		HTMLWhole:   true,
		Attachments: []mimeparse.Attachment{{Name: "Aus weisé.pdf", Type: "application/pdf", Size: 12}},
	}
	for name, in := range map[string]string{
		"line ends of the wire": crlf(letter), "bare line feeds": letter, "line ends of an old Mac": strings.ReplaceAll(letter, "\n", "\r"),
		"an mbox line above": "From ann@reader.example Tue Feb  3 10:00:00 2026\n" + letter, "empty lines above": "\r\n\r\n" + crlf(letter),
	} {
		t.Run(name, func(t *testing.T) {
			got := parse(t, in)
			got.Header, got.ContentType, got.Date = nil, mimeparse.Media{}, got.Date.UTC()
			if diff := cmp.Diff(want, got, cmp.AllowUnexported(Message{}, mimeparse.Message{})); diff != "" {
				t.Errorf("parsed message mismatch (-want +got):\n%s", diff)
			}
		})
	}
}

func TestHTMLOnlyGivesText(t *testing.T) {
	in := "Content-Type: text/html; charset=utf-8\n\n<style>x{}</style><p>One&nbsp;two</p><ul><li>a<li>b</ul>three<br>four<blockquote type=cite>old</blockquote>"
	m := parse(t, in)
	if want := "One two\n\n- a\n- b\n\nthree\nfour\n> old"; m.Text != want || !m.HTMLWhole {
		t.Errorf("got %q, want %q", m.Text, want)
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(letter))
	f.Add([]byte(crlf(letter)))
	f.Add([]byte("From x\nSubject : a\rb\n\n\x00"))
	f.Add([]byte("Content-Type: multipart/report; boundary=\"b\"\n\n--b\n--b--\n"))
	f.Add([]byte("Content-Type: multipart/mixed\n\n--aaaaaaa\n\n--aaaaaaa"))

	f.Fuzz(func(t *testing.T, b []byte) {
		m := Parse(context.Background(), bytes.NewReader(b))
		if slices.Contains(m.Problems, mimeparse.ProblemCrash) {
			t.Fatal("the parser failed")
		}

		for _, s := range []string{m.Text, m.Subject, m.MessageID, m.HTML, m.FromAddress().String()} {
			if !utf8.ValidString(s) || strings.IndexByte(s, 0) >= 0 {
				t.Fatalf("not clean: %q", s)
			}
		}
		m.Reply(TrimOptions{})
	})
}

func BenchmarkParseOrdinary(b *testing.B) {
	b.SetBytes(int64(len(letter)))
	b.ReportAllocs()
	for b.Loop() {
		Parse(context.Background(), strings.NewReader(letter))
	}
}

// Converting HTML to text keeps link targets and marks the position of inline images.
func TestHTMLText(t *testing.T) {
	for in, want := range map[string]string{
		`The button <a href="https://catalogue.library.test/record/4711">here</a> leads nowhere.`:                      "The button here <https://catalogue.library.test/record/4711> leads nowhere.",
		`<a href="https://library.test/">library.test</a>, <a href="http://www.library.test">https://library.test</a>`: "library.test, https://library.test",
		`<a href="mailto:ana@library.test?subject=x">Ana</a> <a href="mailto:ana@library.test">ana@library.test</a>`:   "Ana <ana@library.test> ana@library.test",
		`<a href="javascript:alert(1)">one</a> <a href="#two">two</a> <a name="x">three</a>`:                           "one two three",
		`<a href="https://library.test/a b<c>"><b>bold</b></a>`:                                                        "bold <https://library.test/abc>",
		`<a href="https://library.test/logo"><img src="https://library.test/logo.png"></a>Hello`:                       "Hello",
		`<p>I see this:</p><img src="cid:shot"><p>What now?</p>`:                                                       "I see this:\n\n[picture: shot.png]\n\nWhat now?",
		`Look <img src="cid:other"> there`:                                                                             "Look [picture] there",
	} {
		m := Parse(t.Context(), strings.NewReader("Content-Type: multipart/related; boundary=b\n\n--b\nContent-Type: text/html\n\n"+in+
			"\n--b\nContent-Type: image/png; name=shot.png\nContent-ID: <shot>\n\nx\n--b--\n"))
		if m.Text != want {
			t.Errorf("%s: got %q, want %q", in, m.Text, want)
		}
	}

	m := Parse(t.Context(), strings.NewReader("Content-Type: multipart/alternative; boundary=b\n\n--b\nContent-Type: text/plain\n\nThe button here leads nowhere.\n"+
		"--b\nContent-Type: text/html\n\n<div>The button <a href='https://a.test/1'>here</a> leads nowhere.</div><div class=gmail_quote><div class=gmail_attr>Ana:</div><blockquote class=gmail_quote>x</blockquote></div>\n--b--\n"))
	if got := m.Reply(TrimOptions{}).Text; got != "The button here <https://a.test/1> leads nowhere." {
		t.Errorf("a reply: got %q", got)
	}
}

func TestFlowedTextIsJoined(t *testing.T) {
	in := "Content-Type: text/plain; charset=utf-8; format=flowed\n\nA long \nline. \n\n From here on.\n> quoted \n> more\n-- \nAnn\n"
	if got, want := parse(t, in).Text, "A long line. \n\nFrom here on.\n> quoted \n> more\n-- \nAnn"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
