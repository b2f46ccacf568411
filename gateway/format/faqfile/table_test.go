// SPDX-License-Identifier: Apache-2.0

package faqfile

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
)

// formatResult formats a parsed table, one line per item.
func formatResult(t *Table, err error) string {
	if err != nil {
		return "error: " + err.Error()
	}

	var b strings.Builder
	for _, faq := range t.FAQs {
		fmt.Fprintf(&b, "%s %s | %s | %q", faq.State, faq.Slug, faq.Question, faq.Answer)
		if len(faq.Topics)+len(faq.Also) > 0 {
			fmt.Fprintf(&b, " %q %q", faq.Topics, faq.Also)
		}
		b.WriteByte('\n')
	}

	for _, m := range t.Remarks {
		fmt.Fprintf(&b, "line %d: %s\n", m.Line, m.Text)
	}

	if len(t.Unread) > 0 {
		fmt.Fprintf(&b, "unread: %q\n", t.Unread)
	}
	return b.String()
}

func TestReadTable(t *testing.T) {
	for name, tc := range map[string]struct{ file, want string }{
		"lines in cells, lists, unknown columns": {
			"Question,Answer,Topics,Colour\n\"How many\n books?\",\"Twenty, for\nfour weeks.\",loans;limits,12\n,,,\n",
			"published how-many-books | How many books? | \"Twenty, for\\nfour weeks.\" [\"loans\" \"limits\"] []\nunread: [\"Colour\"]\n",
		},
		"HTML becomes Markdown": {
			"title;body\n\"Where&#39;s the <b>café</b>?\";\"<p>On the <a href=\"\"https://library.example/map\"\">second floor</a>.</p><ul><li>coffee</li><li>tea</li></ul>\"\nLess than 5 < 6?;a < b & c\nHours?;\"<table><tr><th>Day</th><th>Open</th></tr><tr><td>Mon</td><td>9-5</td></tr></table><img src=\"\"/map.png\"\" alt=\"\"Map\"\">\"\n",
			"published wheres-the-cafe | Where's the café? | \"On the [second floor](https://library.example/map).\\n\\n- coffee\\n- tea\"\n" +
				"published less-than-5-6 | Less than 5 < 6? | \"a < b & c\"\n" +
				"published hours | Hours? | \"| Day | Open |\\n|-----|------|\\n| Mon | 9-5  |\\n\\nMap\"\n" +
				"line 4: the link to «/map.png» was removed because it is not a full URL; add it again with https:// and the host\n",
		},
		"states": {
			"question,answer,status\nA?,1,Published\nB?,2,internal\nC?,3,Trash\nD?,4,\nE?,5,awaiting legal\n",
			"published a | A? | \"1\"\ndraft b | B? | \"2\"\ndraft c | C? | \"3\"\npublished d | D? | \"4\"\ndraft e | E? | \"5\"\n" +
				"line 6: «E?» has the unknown status «awaiting legal», so it is imported as a draft\n",
		},
		"two libraries ask the same": {
			"question,answer,library\nFees?,None,North\nFees?,Some,South\nFees?,Twice,North\n",
			"published fees | Fees? | \"None\"\npublished fees-2 | Fees? | \"Some\"\nline 4: «Fees?» has the same short name as «Fees?»; skipped\n",
		},
		"other scripts": {
			"question,answer\nКак продлить книгу?,В личном кабинете.\nكم كتاب؟,عشرون\n何冊？,二十\n",
			"published kak-prodlit-knigu | Как продлить книгу? | \"В личном кабинете.\"\npublished km-ktb | كم كتاب؟ | \"عشرون\"\npublished he-ce | 何冊？ | \"二十\"\n",
		},
		"what lacks something": {
			"question,answer,slug\nQ?,,\n,A,\n?!,A,\nR?,A,r\nS?,B,r\nT!,A,\nT?,B,\n",
			"published r | R? | \"A\"\n" +
				"published t | T! | \"A\"\n" +
				"published t-2 | T? | \"B\"\n" +
				"line 2: «Q?» has no answer; skipped\n" +
				"line 3: there is no question; skipped\n" +
				"line 4: «?!» needs a short name for its URL; add a slug column or the line \"slug: some-name\"; skipped\n" +
				"line 6: «S?» has the same short name as «R?»; skipped\n",
		},
		"WordPress, with whole addresses and shortcodes": {
			"id,Title,Content,Post Type,Permalink,FAQ Categories,Status\n" +
				"1,Scanner?,\"<!-- wp:paragraph --><p>[su_accordion][su_spoiler title=\"\"More\"\" open='no']On level 1 [sic].[/su_spoiler][/su_accordion]</p><!-- /wp:paragraph -->\",faq,https://library.example/help/scanner/,Copies,publish\n" +
				"2,Rooms?,[button url=/rooms]Book one[/button] or [ask](https://library.example/ask).,faq,https://library.example/?post_type=faq&#038;p=2,Rooms,draft\n" +
				"3,Café ouvert ?,Oui.,faq,https://library.example/fr/caf%C3%A9-ouvert/,,publish\n",
			"published scanner | Scanner? | \"On level 1 \\\\[sic].\" [\"Copies\"] []\n" +
				"draft rooms | Rooms? | \"Book one or [ask](https://library.example/ask).\" [\"Rooms\"] []\n" +
				"published cafe-ouvert | Café ouvert ? | \"Oui.\"\n" +
				"line 2: the WordPress shortcode «[su_spoiler title=\"More\" open='no']» was removed\n" +
				"line 3: the WordPress shortcode «[button url=/rooms]» was removed\nunread: [\"Post Type\"]\n",
		},
		"brackets elsewhere": {"question,answer\nQ?,[note title=x]A[/note]\n", "published q | Q? | \"[note title=x]A[/note]\"\n"},
		"no answers":         {"Question,Views\nQ,1\n", "error: there is no column \"answer\"; the headings are [\"Question\" \"Views\"]"},
		"a quote too many":   {"question,answer\nQ?,A\n\"R?,B\nS?,C\n", "published q | Q? | \"A\"\npublished s | S? | \"C\"\nline 3: its quotation marks don't match; skipped\n"},
		"nothing in it":      {"", "error: the file is empty"},
		"an old Excel's own": {"\xd0\xcf\x11\xe0\xa1\xb1", "error: the workbook may have a password, or be in the old Excel format (.xls); save it as .xlsx or .csv, without a password"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := formatResult(Read(strings.NewReader(tc.file), Options{Table: true})); got != tc.want {
				t.Errorf("got\n%s\nwant\n%s", got, tc.want)
			}
		})
	}
}

// An exported table reads back unchanged, and none of its cells is a formula.
func TestTableRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.StringOfN(rapid.RuneFrom([]rune("a é=+-@'\",;\n*_")), 0, 12, -1)
		var faqs []desk.FAQ
		for i := range rapid.IntRange(0, 4).Draw(t, "faqs") {
			faq := desk.FAQ{
				Question: textutil.Clean(text.Draw(t, "question") + "x"),
				Answer:   strings.TrimSpace(text.Draw(t, "answer") + "x"),
				Slug:     fmt.Sprint("q", i),
				Topics:   []string{"loans", "=1+1"},
				State:    rapid.SampledFrom([]desk.FAQState{desk.FAQDraft, desk.FAQPublished}).Draw(t, "state"),
			}
			if strings.HasPrefix(faq.Question, "'") || strings.HasPrefix(faq.Answer, "'") { // the mark itself
				continue
			}

			faqs = append(faqs, faq)
		}

		var b bytes.Buffer
		if err := WriteTable(&b, faqs); err != nil {
			t.Fatal(err)
		}

		file := b.String()
		got, err := Read(&b, Options{Table: true})
		if err != nil || len(got.Remarks) > 0 {
			t.Fatalf("got %+v, %v, want no remarks", got, err)
		}
		if d := cmp.Diff(faqs, got.FAQs); d != "" {
			t.Fatalf("FAQs after a round trip mismatch (-want +got):\n%s\nfile:\n%s", d, file)
		}
	})
}

// Whatever a file contains, the FAQs that are read from it can be stored.
func FuzzTable(f *testing.F) {
	f.Add([]byte("question,answer\nQ,A\n"))
	f.Add([]byte("question;answer;topics;state\n\"Q\";\"<p>A</p>\";a|b;x\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		got, err := Read(strings.NewReader(string(data)), Options{Table: true})
		if err != nil {
			return
		}

		slugs := map[string]bool{}
		for _, faq := range got.FAQs {
			if faq.Question == "" || faq.Answer == "" || faq.Slug == "" || slugs[faq.Slug] || (faq.State != desk.FAQDraft && faq.State != desk.FAQPublished) {
				t.Errorf("got %+v, want a valid FAQ with a unique slug", faq)
			}
			slugs[faq.Slug] = true
		}
	})
}
