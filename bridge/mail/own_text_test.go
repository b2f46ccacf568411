// SPDX-License-Identifier: Apache-2.0

package mail_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/bridge/mail"
)

const (
	forwardText = `Hello Sam,

Is it true that the proxy is down for maintenance? She has complained twice, so be kind. Which day suits you?

1. Reset her PIN
2. Unblock her library account today

Ana

Question 2, Uni Library. To answer, please reply to this email and leave this line in it:
[ref:t2.aocboeoo4zq3k5dx]

Begin forwarded message:
> Patron, 9 January 2027, 10:40 +0000
> Yes.
> I get error 403 at https://db.example/login since my operation.
> 我打不开数据库。可以帮我吗？`

	outlookHeader = "________________________________\nFrom: Ana (Uni Library) <library@uni.example>\n" +
		"Sent: Saturday, January 9, 2027 10:40 AM\nTo: it@uni.example\nSubject: Fwd: Error 403\n\n"
	gmailHeader = "On Sat, Jan 9, 2027 at 10:40 AM Ana (Uni Library) <library@uni.example> wrote:\n"
)

var forwardThread = mail.Thread{Texts: []string{forwardText}, Headers: []string{"Ana (Uni Library) <library@uni.example>", "Fwd: Error 403"}}

// edited returns forwardText with replacements.
func edited(oldnew ...string) string { return strings.NewReplacer(oldnew...).Replace(forwardText) }

func withQuotePrefix(text string) string { return "> " + strings.ReplaceAll(text, "\n", "\n> ") }

// wrapped breaks the lines of text at a width.
func wrapped(text string, width int) string {
	var out strings.Builder
	for l := range strings.Lines(text) {
		column := 0
		for word := range strings.SplitAfterSeq(l, " ") {
			if column > 0 && column+len(word) > width {
				out.WriteByte('\n')
				column = 0
			}
			out.WriteString(word)
			column += len(word)
		}
	}
	return out.String()
}

func TestOwnText(t *testing.T) {
	protected := "https://eur03.safelinks.protection.outlook.com/?url=" + url.QueryEscape("https://db.example/login") + "&data=05&reserved=0"

	for name, c := range map[string]struct{ text, want string }{
		"nothing but the quote": {gmailHeader + withQuotePrefix(forwardText), ""},
		"above and below":       {"Hi Ana,\n\n" + gmailHeader + withQuotePrefix(forwardText) + "\n\nFixed.\n\nSam", "Hi Ana,\n\nFixed.\n\nSam"},
		"excerpts":              {"> Which day suits you?\nMonday\n\n> error 403 at\nClear the cookies.", "Monday\n\nClear the cookies."},
		"typed into the quote":  {gmailHeader + withQuotePrefix(edited("PIN", "PIN\nDone")), "Done"},
		"own quotation": {
			"> Which day suits you?\nOur page says:\n> Closed on all public holidays.\nSo Monday.",
			"Our page says:\n> Closed on all public holidays.\nSo Monday.",
		},
		"wrapped without a prefix": {
			"> Is it true that the proxy is down for\nmaintenance? She has complained twice, so be kind.\nNo", "No",
		},
		"within a wrapped sentence": {"> Is it true that the proxy is down for\nNo\n> maintenance?", "No"},

		"within a paragraph":   {outlookHeader + edited("maintenance?", "maintenance? It was. Not now.", "you?", "you? Monday"), "It was. Not now.\n\nMonday"},
		"between short lines":  {outlookHeader + edited("\n1.", "\nIn turn:\n1.", "PIN", "PIN\nDone"), "In turn:\n\nDone"},
		"without punctuation":  {outlookHeader + edited("PIN", "PIN [Sam] done", "today", "today not possible"), "[Sam] done\n\nnot possible"},
		"the patron's word":    {outlookHeader + edited("Ana\n", "Ana\nYes.\n"), "Yes."},
		"the question's words": {outlookHeader + edited("maintenance?", "maintenance?\nThe proxy is down for maintenance.\n"), "The proxy is down for maintenance."},
		"a list of steps":      {outlookHeader + edited("you?", "you?\n1. Restart\n\n2. Sign in"), "1. Restart\n\n2. Sign in"},
		"a picture":            {outlookHeader + edited("you?", "you?\n[picture: steps.png]"), "[picture: steps.png]"},
		"a rewritten link":     {outlookHeader + edited("https://db.example/login", protected, "operation.", "operation.\nSee "+protected), "See " + protected},
		"a link's target":      {outlookHeader + edited("/login", "/login<https://db.example/login>", "PIN", "PIN\nDone"), "Done"},
		"Chinese":              {outlookHeader + edited("吗？", "吗？可以。"), "可以。"},
		"a banner": {
			outlookHeader + "CAUTION: This email originated from outside the organization. Do not click links or open attachments.\n\n" +
				edited("PIN", "PIN\nDone"), "Done",
		},

		"no quote":          {"Yes.\n\n\nWhich day suits you?", "Yes.\n\n\nWhich day suits you?"},
		"a vendor's answer": {"See below.\n\n" + outlookHeader + "We have fixed it.", "See below.\n\n" + outlookHeader + "We have fixed it."},
	} {
		if got := mail.OwnText(c.text, forwardThread); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

// However a quote is wrapped, and wherever the answers are, exactly they remain.
func TestOwnTextKeepsOnlyAnswers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		header := outlookHeader
		quote := wrapped(forwardText, rapid.IntRange(40, 120).Draw(t, "width"))
		if rapid.Bool().Draw(t, "prefix") {
			header = gmailHeader
			quote = withQuotePrefix(quote)
		}

		text := header
		var want []string
		for l := range strings.SplitSeq(quote, "\n") {
			text += l + "\n"
			if rapid.IntRange(0, 3).Draw(t, "answers") == 0 {
				answer := rapid.SampledFrom([]string{"No", "Done.", "Try again on Monday, please.", "42"}).Draw(t, "answer")
				text += answer + "\n"
				want = append(want, strings.Fields(answer)...)
			}
		}

		if got := mail.OwnText(text, forwardThread); strings.Join(strings.Fields(got), " ") != strings.Join(want, " ") {
			t.Fatalf("got %q, want %q from\n%s", got, want, text)
		}
	})
}

func FuzzOwnText(f *testing.F) {
	f.Add(outlookHeader+edited("PIN", "PIN [Sam] done"), forwardText)
	f.Add("> a. b\nc\n \n", "a. b c")
	f.Fuzz(func(t *testing.T, text, earlier string) {
		if got := mail.OwnText(text, mail.Thread{Texts: []string{earlier}}); len(got) > 3*len(text) {
			t.Errorf("got %q from %q", got, text)
		}
	})
}

func BenchmarkOwnText(b *testing.B) {
	for _, questions := range []int{10, 100, 1000} {
		var earlier, text string
		for i := range questions {
			question := fmt.Sprintf("Is volume %d on its shelf? Or is it lent?\n", i)
			earlier += question
			text += question + "It is lost, I am afraid.\n"
		}

		b.Run(fmt.Sprint(questions), func(b *testing.B) {
			for b.Loop() {
				mail.OwnText(outlookHeader+text, mail.Thread{Texts: []string{earlier}})
			}
		})
	}
}
