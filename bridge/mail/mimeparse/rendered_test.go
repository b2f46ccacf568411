// SPDX-License-Identifier: Apache-2.0

package mimeparse_test

import (
	"bytes"
	"encoding/base64"
	"io"
	"slices"
	"strings"
	"testing"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
)

// These tests check the parser through the text that package mail renders from its result.

func TestBrokenStructure(t *testing.T) {
	head := "From: a@b.example\nMIME-Version: 1.0\n"
	for _, tc := range []struct {
		name, in, text string
		attachments    int
		problem        mimeparse.Problem
	}{
		{"the boundary never comes", head + "Content-Type: multipart/mixed; boundary=x\n\nThe text.\n", "The text.", 0, mimeparse.ProblemBoundary},
		{"another boundary than announced", head + "Content-Type: multipart/mixed; boundary=x\n\n--other77\nContent-Type: text/plain\n\nThe text.\n--other77--\n", "The text.", 0, mimeparse.ProblemBoundary},
		{"no boundary announced", head + "Content-Type: multipart/mixed\n\n--other77\nContent-Type: text/plain\n\nThe text.\n--other77\nContent-Type: image/png\n\nx\n--other77--\n", "The text.", 1, ""},
		{"the last boundary is missing", head + "Content-Type: multipart/mixed; boundary=x\n\n--x\n\nThe text.\n", "The text.", 0, mimeparse.ProblemEnd},
		{"an inner multipart isn't closed", head + "Content-Type: multipart/mixed; boundary=x\n\n--x\nContent-Type: multipart/alternative; boundary=y\n\n--y\n\nThe text.\n--x\nContent-Type: image/png\n\np\n--x--\n", "The text.", 1, ""},
		{"a part without a header", head + "Content-Type: multipart/mixed; boundary=x\n\n--x\nThe text.\n\nMore.\n--x--\n", "The text.\n\nMore.", 0, ""},
		{"a part that is only a header", head + "Content-Type: multipart/mixed; boundary=x\n\n--x\n\nThe text.\n--x\nContent-Type: image/png\n--x--\n", "The text.", 1, ""},
		{"no blank after the value", head + "Content-Type: text/plain charset=utf-8\n\nThe text.\n", "The text.", 0, ""},
		{"a type that is none", head + "Content-Type: nonsense\n\nThe text.\n", "The text.", 0, ""},
		{"base64 that is text", head + "Content-Transfer-Encoding: base64\n\nThe text. It is not encoded!\n", "The text. It is not encoded!", 0, ""},
		{"quoted-printable with stray signs", head + "Content-Transfer-Encoding: quoted-printable\n\na = b =XY =\n", "a = b =XY", 0, ""},
		{"winmail.dat is kept", head + "Content-Type: application/ms-tnef; name=winmail.dat\n\nx\n", "", 1, ""},
		{"the only text is an attachment", head + "Content-Type: multipart/mixed; boundary=x\n\n--x\nContent-Type: text/plain; name=a.txt\nContent-Disposition: attachment\n\nThe text.\n--x--\n", "The text.", 1, ""},
		{"a file name that is a path", head + "Content-Type: image/png; name=\"../../etc/passwd\"\n\nx\n", "", 1, ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			m := mail.Parse(t.Context(), strings.NewReader(tc.in))
			if strings.TrimSpace(m.Text) != tc.text || len(m.Attachments) != tc.attachments {
				t.Errorf("text %q, attachments %+v", m.Text, m.Attachments)
			}
			if (tc.problem == "") != (len(m.Problems) == 0) || (tc.problem != "" && !slices.Contains(m.Problems, tc.problem)) {
				t.Errorf("problems %v, want %q", m.Problems, tc.problem)
			}

			for _, a := range m.Attachments {
				if strings.ContainsAny(a.Name, `/\`) || a.Name == "" {
					t.Errorf("name %q", a.Name)
				}
			}
		})
	}
}

func TestCharsetAssumed(t *testing.T) {
	const multipart = "Content-Type: multipart/mixed; boundary=b\n\n--b\n"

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

		mimeparse.OutlookMessage(true, "Café"):     false,
		mimeparse.OutlookMessage(false, "Caf\xe9"): true,
	} {
		if got := mail.Parse(t.Context(), strings.NewReader(raw)).CharsetAssumed(); got != want {
			t.Errorf("%q: got %t, want %t", raw, got, want)
		}
	}
}

func TestContainers(t *testing.T) {
	raw := "From: a@b.example\nContent-Type: multipart/mixed; boundary=o\n\n--o\nContent-Type: application/ms-tnef; name=winmail.dat\nContent-Transfer-Encoding: base64\n\n" +
		base64.StdEncoding.EncodeToString(mimeparse.Winmail()) + "\n--o\nContent-Type: message/rfc822\n\nFrom: Eva <eva@c.example>\nSubject: Old\nContent-Type: multipart/mixed; boundary=i\n\n" +
		"--i\n\nSee the list.\n--i\nContent-Disposition: attachment; filename=list.txt\n\na list\n--i--\n--o\nContent-Disposition: attachment; filename=last.txt\n\nlast\n--o--\n"

	m := mail.Parse(t.Context(), strings.NewReader(raw))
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
		{"winmail.dat", string(mimeparse.Winmail()), 0, false},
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
	var extractor mail.Extractor
	defer extractor.Clear()

	for i, w := range want {
		a := m.Attachments[i]
		var b bytes.Buffer
		err := mail.Extract(t.Context(), open, i, &b)
		if err != nil || a.Name != w.name || a.In != w.in || a.Flagged != w.flagged || int(a.Size) != b.Len() || (w.content != "" && b.String() != w.content) {
			t.Errorf("%d: %+v with %q, %v; want %+v", i, a, b.String(), err, w)
		}

		var kept bytes.Buffer
		if err := extractor.Extract(t.Context(), "", open, i, &kept); err != nil || kept.String() != b.String() {
			t.Errorf("%d: Extractor got %q, %v, want %q", i, &kept, err, &b)
		}
	}

	if err := mail.Extract(t.Context(), open, len(want), io.Discard); err == nil {
		t.Error("there is one more")
	}
}
