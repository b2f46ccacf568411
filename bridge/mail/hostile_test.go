// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/bridge/mail/mimeparse"
)

// hostileMessages returns messages of about size bytes that are built to be expensive, by name.
func hostileMessages(size int) map[string]func() string {
	const (
		text  = "From: ann@reader.example\nSubject: Fwd: x\n\nHello\n"
		html  = "Content-Type: text/html\n\n"
		mixed = "Content-Type: multipart/mixed; boundary=b\n\n"
		intro = "On 3 Feb 2026, <a@b.example> wrote:\n"
		quote = "\n" + intro + "> x\n"
	)

	var nested, unannounced strings.Builder
	for i := range 90 {
		fmt.Fprintf(&nested, "Content-Type: multipart/mixed; boundary=n%02d\n\n--n%02d\n", i, i)
		fmt.Fprintf(&unannounced, "Content-Type: multipart/mixed; boundary=none\n\n--other%d\n", i)
	}

	times := strings.Repeat
	all := map[string]func() string{}
	for name, shape := range map[string]struct{ start, unit, end string }{
		"empty lines":      {text, "\n", "x"},
		"flowed":           {"Content-Type: text/plain; format=flowed\n\n", "\n", "x"},
		"introductions":    {text, intro, ""},
		"long intros":      {text, times("sent a@b.c 1 ", 4) + ":\n" + times(times("a@b 1 ", 9)+"\n", 8), ""},
		"header blocks":    {text, "Cc: " + times("a", 48) + "\n", ""},
		"words":            {text, times("please see my ", 5) + "\n", quote},
		"phone lines":      {text, "Get Outlook for Android " + times("x", 28) + "\n", quote},
		"signatures":       {text, times("--\n", 24) + times("1 a", 2000) + "\n?\n", ""},
		"banners":          {text, "\n" + intro + times("This email is external "+times("mail click ", 40)+".\n", 18) + "x\n", ""},
		"notices":          {text, "\n" + intro + "x\n\n" + times(times("mail checked environment before ", 25)+"virus\n\n", 8), ""},
		"stray bytes":      {text + "é\n", "\xe9\n", ""},
		"pictures":         {mixed + "--b\nContent-Type: image/png; name=" + times("字", 120) + "\nContent-ID: <a>\n\n--b\n\n", "[cid:a]", ""},
		"preformatted":     {html + "<pre>", "x\n", ""},
		"deep HTML":        {html + times("<div>", 400), "x</dir>", ""},
		"blank HTML":       {html, "<b>     </b>", ""},
		"attributes":       {html + "<a ", "a ", ">"},
		"styles":           {html, `<p style="` + times(";margin:0 color: ", 50) + `">x`, ""},
		"cells":            {html + "<table>", "<tr><td colspan=999>x<td>x", ""},
		"fields":           {"", "a:\n", ""},
		"names":            {"From: ", "=?a?q?=E9?=\xe9,\n ", "<a@b>"},
		"comments":         {"From: a@b", " (:\"\n", ""},
		"part headers":     {mixed, "--b\nContent-Type: a/b; name=" + times("=?a?q?=E9?=\xe9", 500) + "\n\n", ""},
		"guessed parts":    {mixed, "--b\n\n" + times("\xe9\xe8\xe0\xfc a", 700) + "\n", ""},
		"false boundaries": {nested.String() + "\n", "--nxx\n", ""},
		"wrong boundaries": {mixed, "--b\n" + unannounced.String() + times("\n", 100_000), ""},
		"attached mail":    {mixed, "--b\nContent-Type: message/rfc822\n\n" + html + times("<p>x", 60_000) + "\n", ""},
	} {
		all[name] = func() string { return shape.start + times(shape.unit, size/len(shape.unit)) + shape.end }
	}
	return all
}

// BenchmarkHostile runs the inbox's parsing steps on pathological messages, sized just under the
// trimming limit and at the default message limit.
func BenchmarkHostile(b *testing.B) {
	for _, size := range []int{250_000, 40_000_000} {
		for name, build := range hostileMessages(size) {
			b.Run(fmt.Sprintf("%d/%s", size, name), func(b *testing.B) {
				raw := build()
				b.ReportAllocs()

				for b.Loop() {
					m := Parse(b.Context(), strings.NewReader(raw))
					Classify(m, OwnIdentity{})
					mimeparse.Authenticate(&m.Message, mimeparse.AuthTrust{})
					m.FormSubmission()
					m.ForwardedFrom()
					m.QuotedAuthors()
					m.Body()
					m.Reply(TrimOptions{Known: []string{"What does a copy cost?"}})
				}
			})
		}
	}
}

func TestTextBeyondTheTrimLimitsIsShownWhole(t *testing.T) {
	const intro = "On Tue, 3 Feb 2026 at 14:05, Main Library <help@library.example> wrote:\n"

	for name, tc := range map[string]struct {
		quote string
		want  ShownPart
	}{
		"a long thread": {strings.Repeat("> "+intro+strings.Repeat("> a line\n", 20), 100), ShownTop},
		"lines":         {strings.Repeat(">\n", maxTrimLines), ShownWhole},
		"bare CRs":      {strings.Repeat(">\r", maxTrimLines), ShownWhole},
		"bytes":         {"> " + strings.Repeat("x", maxTrimBytes) + "\n", ShownWhole},
		"introductions": {strings.Repeat("> "+intro, maxTrimIntros), ShownWhole},
	} {
		text := "Thanks\n\n" + intro + tc.quote + "> the end"
		html := "<pre>Thanks\n\n" + intro + "<blockquote type=cite>" + tc.quote + "the end"

		for _, got := range []Reply{Trim(text, "", TrimOptions{}), Trim("", html, TrimOptions{})} {
			if got.Shown != tc.want || strings.HasSuffix(got.Text, "the end") != (tc.want == ShownWhole) {
				t.Errorf("%s: got %s, ending in %q, want %s", name, got.Shown, tail(got.Text, 20), tc.want)
			}
		}
	}
}

func TestLongBodyLosesOnlyItsBanner(t *testing.T) {
	want := strings.Repeat("a line\n", 2*maxTrimLines) + "the end"
	m := &Message{Text: "CAUTION: This email originated from outside of the organization.\n\n" + want}

	if got := m.Body(); got != want {
		t.Errorf("got %d bytes starting with %.20q, want %d", len(got), got, len(want))
	}
}

func TestUntrimmedStaffReplyIsNotSent(t *testing.T) {
	m := &Message{Text: "Yes." + strings.Repeat("\n", maxTrimLines) + "> an internal note"}

	if got := m.StaffReply(1, OwnIdentity{}); !got.Mixed {
		t.Error("got a reply that may be sent, want Mixed")
	}
}
