// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"bytes"
	"context"
	"fmt"
	"html"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

const (
	wroteLine    = "\n\nOn Fri, 18 Dec 2026 at 09:14, Lena <help@desk.test> wrote:\n"
	outlookBlock = "\n\nFrom: Lena <help@desk.test>\nSent: 18 December 2026 09:14\nTo: Mara Test\nSubject: Loans\n\n"
)

func threadOf(texts ...string) mail.Thread {
	return mail.Thread{Texts: texts, Own: []string{"Lena", "help@desk.test"}, Headers: []string{"Loans", "Mara Test", "mara@patron.test"}}
}

func redactedThread(texts ...string) mail.Thread {
	t := threadOf(texts...)
	t.Removals = desk.RemovedContent{Any: true, Texts: texts}
	return t
}

func quoteOf(text string) string { return wroteLine + "> " + strings.ReplaceAll(text, "\n", "\n> ") }

// repliesBy returns a client's reply to an earlier text, without its HTML and with it.
func repliesBy(c mailtest.Client, text, earlier string) (all []*mail.Message) {
	plain, page := c.Answer(text, mailtest.Sent{
		Name: "Lena", Addr: "help@desk.test", To: "Mara Test", ToAddr: "mara@patron.test", Subject: "Loans",
		Date: time.Date(2026, 12, 18, 9, 14, 0, 0, time.UTC),
		Text: earlier, HTML: "<div>" + strings.ReplaceAll(html.EscapeString(earlier), "\n", "<br>") + "</div>",
	})
	if plain != "" {
		all = append(all, &mail.Message{Text: plain})
	}
	if plain == "" {
		plain = mail.Parse(context.Background(), strings.NewReader("Content-Type: text/html\n\n"+page)).Text
	}
	if page != "" {
		all = append(all, &mail.Message{Text: plain, HTML: page, HTMLWhole: true})
	}
	return all
}

func TestEveryLineIsShownTrimmedOrACopy(t *testing.T) {
	earlier := []string{"Dear Mara,", "We can order it for you.", "Your code is %s until May.", "Monday or Tuesday?", "Lena"}
	shapes := []string{ // each # becomes a unique word
		"", "", "-- ", "--", "—", "--------------------", strings.Repeat("_", 40), "#", "Please order #.", "Is # in?", "<#>", "> #",
		"https://example.org/#", "#@example.org", "# 0161 555 0199", "Berg, A. (2011). #.", "Sent from my iPhone #", "PS #",
		"CAUTION: This email originated from outside of #.", "This email is confidential to #. If received in error, delete it.",
	}
	clients := append(mailtest.Clients(), mailtest.RareClients()...)
	slices.SortFunc(clients, func(a, b mailtest.Client) int { return strings.Compare(a.Name, b.Name) })
	random := rand.New(rand.NewPCG(1, 2))
	reached := map[string]int{}

	for range testenv.Size(300, 1000) {
		var words []string
		newLine := func() string {
			shape := shapes[random.IntN(len(shapes))]
			word := fmt.Sprintf("zq%cx", 'a'+len(words))
			if strings.Contains(shape, "#") {
				words = append(words, word)
			}
			return strings.Replace(shape, "#", word, 1)
		}

		var own []string
		for range 1 + random.IntN(7) {
			own = append(own, newLine())
		}
		quote := slices.Clone(earlier)
		for range random.IntN(3) {
			quote = slices.Insert(quote, random.IntN(len(quote)+1), newLine())
		}

		thread := threadOf(fmt.Sprintf(strings.Join(earlier, "\n"), "48213"))
		if random.IntN(2) == 0 {
			thread = redactedThread(fmt.Sprintf(strings.Join(earlier, "\n"), "[redacted]"))
		}

		client := clients[random.IntN(len(clients))]
		for _, m := range repliesBy(client, strings.Join(own, "\n"), fmt.Sprintf(strings.Join(quote, "\n"), "48213")) {
			for _, got := range []mail.Content{m.ReplyContent(thread), m.BodyContent(thread)} {
				stored := got.Text + got.Trimmed
				for _, word := range words {
					if !strings.Contains(stored, word) {
						t.Fatalf("%s: %s is lost from\n%s\n%s\ngot %+v", client.Name, word, m.Text, m.HTML, got)
					}
				}
				if thread.Removals.Any && strings.Contains(stored, "48213") && !got.MayRepeat {
					t.Fatalf("%s: the secret is not flagged in %+v", client.Name, got)
				}

				reached[fmt.Sprint("trimmed ", got.Trimmed != "")]++
				reached[fmt.Sprint("inline ", got.Inline)]++
				reached[fmt.Sprint("flagged ", got.MayRepeat)]++
				reached[fmt.Sprint("quote stored ", strings.Contains(stored, "We can order"))]++
			}
		}
	}

	if len(reached) != 8 {
		t.Errorf("reached %v, want each state both true and false", reached)
	}
}

func TestTrimmedText(t *testing.T) {
	const earlier = "Would you like to come on Monday or Tuesday?\nLena"
	for _, c := range []struct{ text, want string }{
		{"Yes." + quoteOf(earlier), ""},
		{"Yes." + outlookBlock + earlier, ""},
		{"Yes." + quoteOf(earlier+" <https://example.org/7>"), "> Lena <https://example.org/7>"},
		{"Yes.\n-- \nMara" + quoteOf(earlier), "Mara"},
		{"Yes.\n------------\nMara Test\n0161 555 0199", "Mara Test\n0161 555 0199"},
		{"Hello" + outlookBlock + strings.Replace(earlier, "\n", "\nTuesday\n", 1), "Tuesday"},
		{"Hello" + outlookBlock + earlier + "\n👍", "👍"},
	} {
		if got := (&mail.Message{Text: c.text}).ReplyContent(threadOf(earlier)); got.Trimmed != c.want {
			t.Errorf("%q: got %+v, want %q trimmed", c.text, got, c.want)
		}
	}
}

func TestRequestBelowARuleIsShown(t *testing.T) {
	for _, rule := range []string{"--", "—", "------------", strings.Repeat("_", 40)} {
		for _, request := range []string{
			"Berg, A. (2011). Tides. https://example.org/tides", "Tides, ISBN 9780306406157", "https://example.org/7\nI need it by May.",
		} {
			want := "This one, please.\n\n" + rule + "\n" + request
			if got := (&mail.Message{Text: want}).ReplyContent(threadOf("Which book?")); got.Text != want {
				t.Errorf("got %q, want %q", got.Text, want)
			}
		}
	}
}

func TestUneditedQuotesLoseRemovedText(t *testing.T) {
	testenv.SkipIfShort(t)
	for _, c := range [][]string{ // a message, and what was removed from it
		{"Hello,\n\nI am locked out.\nMy PIN is 48213 and it used to work.\nCan you help?", "48213"},
		{"My password is Tr0ub4dor&3!", "Tr0ub4dor&3!"},
		{"Here is my password:\nquillwort\nPlease reset it.", "quillwort"},
		{"48213 is the PIN that I was given.", "48213"},
		{"User mtest7, PIN 48213. Neither works.", "mtest7", "48213"},
		{"Please send all the books that I have ordered to my new home at 9 Alder Brook Lane in Weston.", "9 Alder Brook Lane"},
		{"I live at 9 Alder\nBrook Lane in Weston.\n\nMara\n9 Alder Brook Lane", "9 Alder", "Brook Lane"},
		{"Please ask Bo Chen <bo@uni.test> about it.", "Bo Chen", "bo@uni.test"},
		{"This link fails: https://example.org/reset?key=f00dfeed&lang=en", "f00dfeed"},
		{"我的密码是48213，不能登录。", "48213"},
	} {
		known := c[0]
		for _, secret := range c[1:] {
			known = strings.ReplaceAll(known, secret, "[redacted]")
		}

		for _, client := range mailtest.Clients() {
			replies := repliesBy(client, "Any news?", c[0])
			got := replies[len(replies)-1].ReplyContent(redactedThread(known))
			if got.Text != "Any news?" || strings.Contains(got.Trimmed, c[1]) || got.MayRepeat || !got.QuotesRedacted {
				t.Errorf("%s quoting %q: got %+v, want only the new text", client.Name, known, got)
			}
		}
	}
}

func TestEditedQuotesKeepNewText(t *testing.T) {
	const known = "I am locked out.\nMy library PIN is [redacted]\nCan you help?"
	edited := func(s string) string { return strings.Replace(known, "[redacted]", s, 1) }
	for name, c := range map[string]struct {
		known, text, want string
		flagged           bool
	}{
		"inline reply":      {known, wroteLine + "> My library PIN is 48213\nChanged\n> Can you help?\nSoon", "is [redacted]\nChanged", false},
		"unmarked reply":    {known, outlookBlock + edited("48213\nChanged"), "is [redacted]\nChanged", true},
		"comment":           {known, quoteOf(edited("48213 but not any more")), "48213 but not any more", true},
		"long span":         {known, quoteOf(edited(strings.Repeat("word ", 11))), "word word", true},
		"own text":          {known, "\nMy library PIN is 77777", "77777", true},
		"wrapped anew":      {"I live at [redacted]\n[redacted] in Weston.", quoteOf("I live at 9 Alder Lane in Weston."), "Hello", false},
		"lone placeholder":  {"[redacted]", quoteOf("48213"), "48213", true},
		"changed context":   {known, quoteOf("PIN: 48213"), "48213", true},
		"new Cc in a quote": {known, ", see my answers below" + strings.Replace(outlookBlock, "Mara Test", "bo@uni.test", 1) + known, "bo@", true},
		"too long":          {known, strings.Repeat("\n", 6000) + "48213", "48213", true},
		"no quote":          {known, ", any news?", "any news?", false},
	} {
		got := (&mail.Message{Text: "Hello" + c.text}).ReplyContent(redactedThread(c.known))
		if !strings.Contains(got.Text+got.Trimmed, c.want) || got.MayRepeat != c.flagged {
			t.Errorf("%s: got %+v, want %q and flagged = %t", name, got, c.want, c.flagged)
		}
	}
}

func TestAttachmentIsFlaggedAfterOneWasRemoved(t *testing.T) {
	m := &mail.Message{Text: "Again", Attachments: []mimeparse.Attachment{{Name: "passport.pdf"}}}
	thread := redactedThread("Hello")
	for _, thread.Removals.Files = range []bool{false, true} {
		if got := m.ReplyContent(thread).MayRepeat; got != thread.Removals.Files {
			t.Errorf("flagged = %t, want %t", got, thread.Removals.Files)
		}
	}
}

func TestSubjectLosesRemovedText(t *testing.T) {
	const known = "I am locked out.\nMy PIN is [redacted] and it used to work."
	thread := redactedThread(known)
	thread.Removals.Subjects = []string{"PIN [redacted] refused", "Card [redacted] of [redacted] lost"}
	thread.Subjects = []string{"PIN 2 refused"}

	for _, c := range []struct {
		subject, quoted, want string // want is "" if the subject stays
		flagged, discarded    bool
	}{
		{"Re: PIN 4821 refused [#4]", "4821", "Re: PIN [redacted] refused [#4]", false, true},
		{"PIN Blue Heron refused", "Blue Heron", "PIN [redacted] refused", false, true},
		{"Re: PIN 4821 refused", "", "Re: PIN [redacted] refused", false, false},
		{"Re: PIN 7777 refused", "4821", "Re: PIN [redacted] refused", false, false},
		{"PIN 7777 refused", "", "", true, false},
		{"PIN works now but renewal refused", "", "", true, false},
		{"Re: PIN reset refused", "", "", true, false},
		{"Re: PIN reset also refused", "4821", "", true, true},
		{"Re: PIN 4821 refused again", "4821", "", true, true},
		{"Re: Card 4821 of Mara lost", "", "", true, false},
		{"Re: Card [redacted] of Mara lost", "", "", true, false},
		{"Re: PIN [redacted] refused", "", "", false, false},
		{"[External] Re: PIN 2 refused", "", "", false, false},
		{"Re:", "", "", false, false},
	} {
		m := &mail.Message{Subject: c.subject, Text: "Any news?"}
		if c.quoted != "" {
			m.Text += quoteOf(strings.Replace(known, "[redacted]", c.quoted, 1))
		}
		if c.want == "" {
			c.want = c.subject
		}
		if got := m.ReplyContent(thread); got.Subject != c.want || got.MayRepeat != c.flagged || got.QuotesRedacted != c.discarded {
			t.Errorf("got %+v, want %+v", got, c)
		}
	}
}

func TestAlternativesAndPictures(t *testing.T) {
	const picture = "--r\nContent-Type: image/png; name=image.png\nContent-ID: <%[1]s>\n\n%[1]s\n"
	for _, c := range []struct{ plain, page, text, trimmed, lastFile string }{
		{"*See* this", `See <a href="https://example.org/7">this</a>`, "See this <https://example.org/7>", "", "new"},
		{"*See* example.org/7", `<a href="https://example.org/7">See</a>`, "*See* example.org/7", "", "new"},
		{"*See*", `See <img src="cid:new" width=16><img src="https://example.org/a.png">`, "*See*", "", "new"},
		{"See", `See <img src="cid:new"><img src="cid:old">`, "See [picture: image-2.png][picture: image.png]", "", "new"},
		{"See", `See <img src="data:image/png;base64,ZGF0YQ==">`, "See [picture: attachment-3.png]", "", "data"},
		{"See", `See <a href="https://example.org/7"><img src="https://example.org/a.png"></a>`, "See", "https://example.org/7", "new"},
		{"See\nBy Friday", `See <img src="cid:old">`, "See [picture: image.png]", "By Friday", "new"},
	} {
		raw := "Content-Type: multipart/related; boundary=r\n\n--r\nContent-Type: multipart/alternative; boundary=a\n\n--a\n\n" + c.plain +
			"\n--a\nContent-Type: text/html\n\n" + c.page + "\n--a--\n" + fmt.Sprintf(picture, "old") + fmt.Sprintf(picture, "new") + "--r--\n"
		m := mail.Parse(t.Context(), strings.NewReader(raw))
		for _, got := range []mail.Content{m.BodyContent(mail.Thread{}), m.ReplyContent(threadOf("Hello"))} {
			if got.Text != c.text || got.Trimmed != c.trimmed {
				t.Errorf("%s: got %+v, want %q and %q", c.page, got, c.text, c.trimmed)
			}
		}

		var file bytes.Buffer
		open := func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(raw)), nil }
		if err := mail.Extract(t.Context(), open, len(m.Files())-1, &file); err != nil || file.String() != c.lastFile {
			t.Errorf("%s: last file = %q, %v, want %q", c.page, &file, err, c.lastFile)
		}
	}
}

func FuzzContent(f *testing.F) {
	f.Add("Hi"+quoteOf("My PIN is 1 now"), "", "My PIN is [redacted] now")
	f.Add("", "<blockquote>İß <b>x</b><br>é</blockquote>", "İß [erased]\né [redacted]")
	f.Fuzz(func(t *testing.T, text, page, known string) {
		m := &mail.Message{Text: text, HTML: page, HTMLWhole: true}
		m.ReplyContent(redactedThread(known))
		if got := m.ReplyContent(threadOf(known)); got.MayRepeat || got.QuotesRedacted {
			t.Errorf("got %+v in a thread without removals", got)
		}
	})
}
