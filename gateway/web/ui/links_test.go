// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"encoding/json"
	"fmt"
	"maps"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk/locale"
	"refdesk/cluster/lib/richtext"
	"refdesk/cluster/lib/testenv"
)

// linkCases maps a text to its URLs, separated by spaces.
var linkCases = map[string]string{
	"https://w.test/Mercury_(planet).":                        "https://w.test/Mercury_(planet)",
	"(see https://w.test/Mercury_(planet))":                   "https://w.test/Mercury_(planet)",
	"(https://w.test/a), [https://w.test/b]":                  "https://w.test/a https://w.test/b",
	"https://w.test/?q=((a)OR(b))&f[]=1":                      "https://w.test/?q=((a)OR(b))&f[]=1",
	"It's https://w.test/Ohm's_law!":                          "https://w.test/Ohm's_law",
	"https://w.test/Keep_on_Truckin'":                         "https://w.test/Keep_on_Truckin'",
	"https://w.test's or https://w.test:81’s/x":               "https://w.test https://w.test:81",
	"https://w.tests' https://w.test/' https://w.test?":       "https://w.tests https://w.test/' https://w.test",
	"https://w.test?q=Macy's https://w.test#Macy’s":           "https://w.test?q=Macy's https://w.test#Macy’s",
	"http://[::1]:81/Macy's https://w.test/, https://w.test#": "http://[::1]:81/Macy's https://w.test/ https://w.test#",
	"Open 'https://w.test/a'.":                                "https://w.test/a",
	"Open “https://w.test/a” or ‘https://w.test/b’":           "https://w.test/a https://w.test/b",
	"见https://w.test/图书馆，或（https://w.test/b）。":                "https://w.test/图书馆 https://w.test/b",
	"「https://w.test/a」です":                                    "https://w.test/a",
	"https://w.test/a، Https://w.test/b\u00a0?":               "https://w.test/a Https://w.test/b",
	"<https://w.test/9:8<69::A-4>3.0;2-0>":                    "https://w.test/9:8<69::A-4>3.0;2-0",
	"https://w.test/a<https://w.test/b>x":                     "https://w.test/a https://w.test/b",
	"https://... javascript:alert(1)":                         "",
}

// wwwCases are like linkCases, for the addresses that only messages turn into links.
var wwwCases = map[string]string{
	"See www.w.test/hours, or (WWW.w.test).":                                 "https://www.w.test/hours https://WWW.w.test",
	"www.w.test/login?url=https://x.test/a":                                  "https://www.w.test/login?url=https://x.test/a",
	"www.w.test's www.w.test’s www.w's.test www.w.test/Macy’s":               "https://www.w.test https://www.w.test https://www.w.test/Macy’s",
	"http://www.w.test":                                                      "http://www.w.test",
	"ana@www.w.test www.ana.b@w.test awww.so.nice www.test ftp://www.w.test": "",
}

func TestMessagesLinkWWW(t *testing.T) {
	href := regexp.MustCompile(`href="([^"]*)"`)
	for text, want := range wwwCases {
		for _, formatted := range []bool{false, true} {
			var links []string
			for _, m := range href.FindAllStringSubmatch(locale.MessageHTML(text, formatted, nil), -1) {
				links = append(links, m[1])
			}
			if got := strings.Join(links, " "); got != want {
				t.Errorf("%q: got links %q, want %q", text, got, want)
			}
		}
	}
}

func TestSplitLinks(t *testing.T) {
	for text, want := range linkCases {
		var links, all []string
		for _, part := range richtext.SplitLinks(text) {
			all = append(all, part.Text)
			if part.Link {
				links = append(links, part.Text)
			}
		}

		if got := strings.Join(links, " "); got != want {
			t.Errorf("%q: got links %q, want %q", text, got, want)
		}
		if got := strings.Join(all, ""); got != text {
			t.Errorf("got text %q, want %q", got, text)
		}
	}
}

func TestScriptFindsTheSameLinks(t *testing.T) {
	testenv.Integration(t)
	node, err := exec.LookPath("node")
	if err != nil {
		testenv.SkipMissing(t, "links.ts is not tested: install Node.js 26")
	}

	trackInputs(t, "src/shared/links.ts")
	want := maps.Clone(linkCases)
	maps.Copy(want, wwwCases)
	cases, err := json.Marshal(want)
	if err != nil {
		t.Fatal(err)
	}

	script := fmt.Sprintf(`
		import { findLinks, linkTarget } from "./src/shared/links.ts";
		const found = {};
		for (const text in %s) found[text] = findLinks(text).map((m) => linkTarget(m[0])).join(" ");
		console.log(JSON.stringify(found));`, cases)
	out, err := testenv.CommandContext(t.Context(), node, "--input-type=module", "-e", script).Output()
	if err != nil {
		t.Fatal(err)
	}

	var got map[string]string
	if err := json.Unmarshal(out, &got); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("links differ (-want +got):\n%s", diff)
	}
}
