// SPDX-License-Identifier: Apache-2.0

package markdown_test

import (
	"slices"
	"strings"
	"testing"

	"refdesk/gateway/format/markdown"
)

func TestPlayerLinksLeadToWatchPage(t *testing.T) {
	const player = "https://www.youtube.com/embed/aB-c_1"
	const channel = "UCabcdefghijklmnopqrstuv"
	const watch = "https://www.youtube.com/watch?v=aB-c_1"
	for source, want := range map[string]string{
		"[Tour](https://www.youtube.com/embed/aB-c_1?si=x&amp;start=90)": "Tour (" + watch + "&t=90)",
		"[Tour](//www.youtube-nocookie.com/embed/aB-c_1/#t=1m2s)":        "Tour (" + watch + "&t=1m2s)",
		"[Tour](youtube.com/embed/aB-c_1?list=PL1)":                      "Tour (" + watch + "&list=PL1)",
		"[Tours](https://www.youtube.com/embed/videoseries?list=PL1)":    "Tours (https://www.youtube.com/playlist?list=PL1)",
		"[Tours](https://www.youtube.com/embed?listType=a&list=PL1)":     "Tours (https://www.youtube.com/playlist?list=PL1)",
		"[Live](https://www.youtube.com/embed/live_stream?channel=UC1)":  "Live (https://www.youtube.com/channel/UC1/live)",

		"[All](https://www.youtube.com/embed?listType=user_uploads&list=CityLib)": "All (https://www.youtube.com/user/CityLib)",
		"[All](https://www.youtube.com/embed?listType=user_uploads&list=@city)":   "All (https://www.youtube.com/@city)",
		"[All](https://www.youtube.com/embed/videoseries?list=" + channel + ")":   "All (https://www.youtube.com/channel/" + channel + ")",
		"[All](https://www.youtube.com/embed?listType=search&list=a+b)":           "All (https://www.youtube.com/results?search_query=a+b)",
		"[Tour](" + player + "?listType=user_uploads&list=CityLib)":               "Tour (" + watch + ")",

		`<iframe title="YouTube video player" src="` + player + `"></iframe>`: watch,
		"[YouTube video player](" + player + ")":                              watch,

		"See " + player + ".":              "See " + player + " (" + watch + ").",
		"<" + player + ">":                 player + " (" + watch + ")",
		"[" + player + "](" + player + ")": player + " (" + watch + ")",
		"www.youtube.com/embed/aB-c_1":     "www.youtube.com/embed/aB-c_1 (" + watch + ")",

		`<iframe src="https://www.youtube.com/embed/aB-c_1?start=5"></iframe>`:                   watch + "&t=5",
		`<iframe title=" A  &lt;b> *tour*" src="https://www.youtube.com/embed/aB-c_1"></iframe>`: "A <b> *tour* (" + watch + ")",
		`<iframe title="Tour" src="https://v.test/embed/1"></iframe>`:                            "Tour (https://v.test/embed/1)",

		"[Tour](https://youtube.com.v.test/embed/1)":         "Tour (https://youtube.com.v.test/embed/1)",
		"[Tours](https://www.youtube.com/embed/videoseries)": "Tours (https://www.youtube.com/embed/videoseries)",
		"`https://www.youtube.com/embed/aB-c_1`":             "https://www.youtube.com/embed/aB-c_1",
	} {
		if got := markdown.Text(source, ""); got != want {
			t.Errorf("%q: got %q, want %q", source, got, want)
		}
	}

	got := markdown.HTML(`<iframe title="&lt;b>&amp;amp;" src="https://www.youtube.com/embed/aB-c_1?start=5"></iframe>`, "")
	if !strings.Contains(got, `href="`+watch+`&amp;t=5"`) || !strings.Contains(got, ">&lt;b&gt;&amp;amp;</a>") {
		t.Errorf("got %s, want a link to the watch page with the title as text", got)
	}
}

func TestLinks(t *testing.T) {
	got := markdown.Links("[**Fees**](/faq/a\\_b?x=1&amp;y=2) <https://a.test/> `[no](/code)` ask@a.test [maps][1]\n\n[1]: maps#top")
	want := []markdown.Link{
		{Label: "Fees", URL: "/faq/a_b?x=1&y=2"},
		{Label: "https://a.test/", URL: "https://a.test/"},
		{Label: "maps", URL: "maps#top"},
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
