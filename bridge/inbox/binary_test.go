// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

// BDAT accepts bare line feeds and normalises them. DATA rejects them to prevent SMTP smuggling.
func TestBDAT(t *testing.T) {
	r := newRig(t)
	addr, _ := r.startListener(false)
	k := dialTest(t, addr)
	k.say("EHLO mail.protection.example", "250")
	m := strings.ReplaceAll(patronEmail("1", "How do I renew?\n.\nMAIL FROM:<x@y.example>"), "\r\n", "\n")

	for _, body := range []string{"", " BODY=8BITMIME", " BODY=BINARYMIME"} {
		k.say("MAIL FROM:<alice@patron.test>"+body, "250")
		k.say("RCPT TO:<help@desk.test>", "250")
		half := len(m) / 2
		for i, chunk := range []string{m[:half], m[half:]} {
			last := ""
			if i == 1 {
				last = " LAST"
			}
			if _, err := fmt.Fprintf(k.c, "BDAT %d%s\r\n%s", len(chunk), last, chunk); err != nil {
				t.Fatal(err)
			}
			k.expect("250")
		}
	}

	all := r.desk.Tickets()
	if len(all) != 1 {
		t.Fatalf("%d tickets, want 1: it is the same mail three times", len(all))
	}

	e := r.desk.Entries(all[0].Number)[0]
	kept := string(r.blobs.Get(e.Blob))
	if !strings.HasSuffix(kept, "renew?\r\n.\r\nMAIL FROM:<x@y.example>\r\n") || strings.Contains(strings.ReplaceAll(kept, "\r\n", ""), "\n") {
		t.Errorf("kept as %q", kept)
	}

	k.say("MAIL FROM:<alice@patron.test>", "250")
	k.say("RCPT TO:<help@desk.test>", "250")
	k.say("DATA", "354")
	k.say(m+"\r\n.", "554")
}

func TestBinaryPartsStayAsTheyAre(t *testing.T) {
	const in = "From: a@b.example\nContent-Type: multipart/mixed;\n boundary=\"x y\"\n\n--x y\nContent-Type: text/plain\n\none\ntwo\r\n--x y\n" +
		"Content-Transfer-Encoding: binary\n\na\nb\r\nc\rd\n--x y\nContent-Type: text/plain\n\nthree\n--x y--\n"
	want := strings.ReplaceAll(strings.ReplaceAll(in, "\r\n", "\n"), "\n", "\r\n")
	want = strings.Replace(want, "a\r\nb\r\nc\rd\r\n--", "a\nb\r\nc\rd\n--", 1)

	for name, r := range map[string]io.Reader{"at once": strings.NewReader(in), "byte by byte": iotest.OneByteReader(strings.NewReader(in))} {
		got, err := io.ReadAll(newCRLFReader(r))
		if err != nil || string(got) != want {
			t.Errorf("%s: got %q, %v\nwant %q", name, got, err, want)
		}
	}

	long := strings.Repeat("x", 200_000) + "\n"
	if got, err := io.ReadAll(newCRLFReader(strings.NewReader(long))); err != nil || string(got) != long[:200_000]+"\r\n" {
		t.Errorf("a long line: %d bytes, %v", len(got), err)
	}
}
