// SPDX-License-Identifier: Apache-2.0

package markdown_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/gateway/format/markdown"
)

func TestTagsTakeNoVisibleText(t *testing.T) {
	for source, want := range map[string]string{
		"Watch:\n\n<iframe src=\"https://v.test/1\"></iframe>\nThen **ask**.": "Watch:\n\nhttps://v.test/1\nThen ask.",

		"<hr>\n1. One\n2. Two":                      "1. One\n2. Two",
		"<p>One</p>\n<p>Two</p>":                    "One\nTwo",
		"<ul>\n  <li>One</li> <li>Two</li>\n</ul>":  "One\nTwo",
		"One<br><br>Two":                            "One\n\nTwo",
		"> <center>One</center>\n> Two":             "> One\n> Two",
		"As <username>@a.test<br>or <card number>":  "As <username>@a.test\nor <card number>",
		"<surname>\nthen <b>go</b>":                 "<surname>\nthen go",
		"<script src=a.js>secret()</script> One":    "One",
		"<!-- secret\n\nsecret --> One":             "One",
		"One<br>\n\n<!-- secret\n\nsecret":          "One",
		"<div hidden><div>a</div>secret</div>\nOne": "One",
		"<p style='DISPLAY: none'>secret</p>One":    "One",
		"<img src=a.gif style='display:none'>\nOne": "One",
		"1. One\n<!-- secret -->\n1. Two":           "1. One\n1. Two",
		"<b>Paste</b>\n\n    <script>go()</script>": "Paste\n\n<script>go()</script>",
	} {
		if got := markdown.Text(source, ""); got != want {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
		if got := markdown.HTML(source, ""); strings.Contains(got, "secret") || strings.Contains(got, "<p><br>") {
			t.Errorf("%q: got %q, want no hidden text or empty first line", source, got)
		}
	}
}

func TestEmbeddedVideoBecomesLink(t *testing.T) {
	for source, want := range map[string]string{
		`<iframe width="560" src="https://v.test/1?a=1&amp;b=2" allowfullscreen></iframe>`: "https://v.test/1?a=1&amp;b=2",

		"Watch <IFRAME\nSRC='//v.test/1'></IFRAME> first":             "https://v.test/1",
		`<video controls><source src="https://v.test/a.mp4"></video>`: "https://v.test/a.mp4",
		`See <iframe src="javascript:go()"></iframe>`:                 "",
		`See <iframe hidden src="https://v.test/1"></iframe>`:         "",
		"`<iframe src='https://v.test/1'></iframe>`":                  "",
	} {
		_, got, _ := strings.Cut(markdown.HTML(source, ""), `href="`)
		if got, _, _ = strings.Cut(got, `"`); got != want {
			t.Errorf("%q: got a link to %q, want %q", source, got, want)
		}
	}
}

func TestNetworkPathKeepsItsBackslashes(t *testing.T) {
	for source, want := range map[string]string{
		`Add \\print.lib.test\Colour-1.`: `Add \\print.lib.test\Colour-1.`,
		`**\\libsrv\scans\2027**`:        `\\libsrv\scans\2027`,
		`\\\\libsrv\\scans`:              `\\libsrv\scans`,
		`\\\\libsrv\scans`:               `\\libsrv\scans`,
		`C:\\Users\me`:                   `C:\Users\me`,
		`_\\libsrv\public\_forms_`:       `\\libsrv\public\_forms`,
		`\\libsrv\home\[your name]`:      `\\libsrv\home\[your name]`,
		`Use \\cite`:                     `Use \cite`,
	} {
		if got := markdown.Text(source, ""); got != want {
			t.Errorf("%s: got %s, want %s", source, got, want)
		}
		if got := markdown.HTML(source, ""); !strings.Contains(got, ">"+want+"<") {
			t.Errorf("%s: got %s, want %s in it", source, got, want)
		}
	}
}

func TestLinksWithoutScheme(t *testing.T) {
	for target, scheme := range map[string]string{
		"www.college.test": "https://", "lib.college.test/loans?to=a@b.test": "https://", "lib.college.ac.uk": "https://",
		"jstor.org": "https://", "loans@college.test": "mailto:", "loans@college.test?subject=Loan": "mailto:",
		"renewals": "", "/faq/a.org": "", "./a.org": "", "../form/maps": "", "#top": "", "?q=a@b.org": "", "guide.pdf": "",
		"web-2.0": "", "north.parking": "", "north.help": "", "mailto:a@b.test": "", "tel:555.0100": "",
	} {
		want := `href="` + scheme + target + `"`
		if got := markdown.HTML("[it]("+target+")", ""); !strings.Contains(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestWordsSurviveAnyTags(t *testing.T) {
	piece := rapid.SampledFrom([]string{
		"word", " ", "\n", "\n\n", "\n- ", "\n> ", "<p>", "</p>", "<br>", "<hr>", "<div class=a>", "</div>", "<name>",
		"<!-- a -->", "<iframe src=a></iframe>", "<script>a</script>", "<pre>", "</pre>", "<img src=a>",
	})

	rapid.Check(t, func(t *rapid.T) {
		source := strings.Join(rapid.SliceOfN(piece, 1, 15).Draw(t, "pieces"), "")
		for _, word := range []string{"word", "name"} {
			if got := markdown.HTML(source, ""); strings.Count(got, word) != strings.Count(source, word) {
				t.Fatalf("%q reads %q, want every %q", source, got, word)
			}
		}
	})
}

func TestHiddenHTMLMaySpanBlankLines(t *testing.T) {
	for source, want := range map[string]string{
		"<p>One</p>\n<!--\n<p>secret</p>\n\n<p>secret</p>\n-->":                "One",
		"One <!-- secret\n\nsecret --> Two":                                    "One Two",
		"<div hidden>\n\nsecret\n\n    <div>secret</div>\n\n    </div>\n\nOne": "One",
		"<p>One</p><style>\na{}\n\nsecret{}</style><p hidden>secret</p>":       "One",
		"- One <span style='display:none'>secret\r\n\r\nsecret</span>":         "- One",
		"<div hidden>secret<br>\n\nOne `</div>`":                               "One </div>",
		"<p>One</p><!-- secret\n\nTwo\n\n```\n<!-- a\n\nb -->\n```":            "One Two <!-- a b -->",
		"<b>One</b> `<!--`\n\nTwo `-->`":                                       "One <!-- Two -->",
		"<b>One</b>\n\n    <!-- a\n\n    b -->":                                "One <!-- a b -->",
		"<b>One</b> <b hidden=1>Two\n\n<p hidden>secret\n\nThree <p>Four</p>":  "One Two Three Four",
	} {
		if got := strings.Join(strings.Fields(markdown.Text(source, "")), " "); got != want {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
	}
}
