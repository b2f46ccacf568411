// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package tickets

import (
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
)

const rawEmail = "From: =?utf-8?q?Willow_Library?= <help@library.example>\r\nTo: pat@patron.example\r\n" +
	"Subject: =?utf-8?q?Re:_caf=C3=A9_=5B#1=5D?=\r\nMIME-Version: 1.0\r\nContent-Type: multipart/alternative; boundary=b12345678\r\n\r\n" +
	"--b12345678\r\nContent-Type: text/plain; charset=utf-8; format=flowed\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n" +
	"Dear Pat, the caf=C3=A9 is=20\r\nopen.\r\n\r\n<script>alert(1)</script>\r\n\r\n--b12345678\r\nContent-Type: text/html\r\n\r\n<p>no</p>\r\n--b12345678--\r\n"

func TestMailText(t *testing.T) {
	for name, c := range map[string]struct{ body, from, text, attached string }{
		"plain": {body: "From: a\r\nSubject: s\r\n\r\nHello\r\nyou\r\n", from: "a", text: "Hello\nyou"},
		"two kinds": {
			body: rawEmail,
			from: "Willow Library <help@library.example>",
			text: "Dear Pat, the café is open.\n\n<script>alert(1)</script>",
		},
		"no mail at all": {body: "garbage", text: "garbage"},
		"nothing":        {body: ""},
		"base64": {
			body: "Content-Type: text/plain\r\nContent-Transfer-Encoding: base64\r\n\r\nSGVsbG8=\r\n",
			text: "Hello",
		},
		"HTML alone": {body: "Content-Type: text/html\r\n\r\n<p>Hello", text: "Content-Type: text/html\n\n<p>Hello"},
		"with an attachment": {
			body:     "Content-Type: multipart/mixed; boundary=x\r\n\r\n--x\r\n\r\nHello\r\n--x\r\nContent-Disposition: attachment; filename=\"a b.pdf\"\r\n\r\n%PDF\r\n--x--",
			text:     "Hello",
			attached: "a b.pdf",
		},
	} {
		t.Run(name, func(t *testing.T) {
			from, text, attached := mailText([]byte(c.body))
			if from != c.from || text != c.text || strings.Join(attached, ",") != c.attached {
				t.Errorf("mailText = %q, %q, %q; want %q, %q, %q", from, text, attached, c.from, c.text, c.attached)
			}
		})
	}
}

// FuzzMailText checks that text extracted from any email has no C0 control characters but tab and
// newline.
func FuzzMailText(f *testing.F) {
	f.Add([]byte(rawEmail))
	f.Add([]byte("Content-Type: multipart/mixed; boundary=x\r\n\r\n--x\r\nContent-Type: multipart/mixed; boundary=x\r\n\r\n--x"))
	f.Add([]byte("Subject: =?x?q?=?=\r\n\r\n\x00\xff"))
	f.Fuzz(func(t *testing.T, body []byte) {
		from, text, attached := mailText(body)
		for _, s := range append(attached, from, text, mailSubject(body)) {
			if strings.ContainsFunc(s, func(r rune) bool { return r < ' ' && r != '\n' && r != '\t' }) {
				t.Errorf("got %q, want no control characters", s)
			}
		}
	})
}

// FuzzPieces checks that highlight spans always add up to the original text.
func FuzzPieces(f *testing.F) {
	f.Add("renew the book", 0, 5, 3, 9)
	f.Add("héllo", 1, 2, 2, 3)
	f.Add("", -1, 1, 5, 2)
	f.Fuzz(func(t *testing.T, text string, a, b, c, d int) {
		got := ""
		for _, p := range highlightSpans(desk.Excerpt{Text: text, Highlights: []desk.Highlight{{Start: a, End: b}, {Start: c, End: d}}}) {
			got += p.Text
		}
		if got != text {
			t.Errorf("%q became %q", text, got)
		}
	})
}

// FuzzQuery checks that cleaned queries are bounded, have no control characters and survive removing a
// filter.
func FuzzQuery(f *testing.F) {
	f.Add("late fee", "tag:renewals")
	f.Add(`"a b" tag:x`, `tag:"x y"`)
	f.Fuzz(func(t *testing.T, q, clause string) {
		q = cleanQuery(q)
		if len(q) > maxQueryBytes || strings.ContainsFunc(q, func(c rune) bool { return c < ' ' || c == 0x7f }) {
			t.Errorf("query = %q, want at most maxQueryBytes and no control characters", q)
		}

		params, _ := parseSearch(url.Values{"q": {q}, "tag": {clause}})
		link, err := url.Parse(params.with("tag", "").url())
		if err != nil {
			t.Fatal(err)
		}
		if got, _ := parseSearch(link.Query()); got.query() != q {
			t.Errorf("query without the tag %q = %q, want %q", clause, got.query(), q)
		}
	})
}

func TestSplitAddressesDropsDisplayNames(t *testing.T) {
	for list, want := range map[string]string{
		`Ida Fenn <i@p.test>; Reed, Tom <t@p.test>`: "i@p.test t@p.test",
		`i@p.test, "x@p.test; Tom" <t@p.test>`:      "i@p.test t@p.test",
		`i@p.test Tom<t@p.test>,<u@p.test>`:         "i@p.test t@p.test u@p.test",
		`ida; Tom <t@p.test>`:                       "ida t@p.test", // the desk rejects it
	} {
		if got := strings.Join(ticketops.SplitAddresses(list), " "); got != want {
			t.Errorf("%s: got %q, want %q", list, got, want)
		}
	}
}
