// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/gateway/format/markdown"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserPastedVideosBecomeLinks(t *testing.T) {
	t.Parallel()
	const (
		player = "https://www.youtube.com/embed"
		watch  = "https://www.youtube.com/watch?v=aB-c_1"
		frame  = `<iframe title="YouTube video player" src="` + player + `/aB-c_1?si=x"></iframe>`
	)
	within := func(style string) string { return `<div>Watch</div><div style="` + style + `">` + frame + "</div>" }

	cases := []struct{ html, plain, want string }{
		{frame, "", watch},
		{"<div>Watch" + frame + "now</div>", "Watch now", "Watch\n" + watch + "\nnow"},
		{within("height: 0; overflow: hidden; padding-bottom: 56.25%"), "Watch", "Watch\n" + watch},
		{within("height: 0px; overflow: hidden; padding: 0px 0px 315px"), "Watch", "Watch\n" + watch},
		{within("height: 0; overflow: hidden; padding: 0 40px"), "Watch", "Watch"},
		{within("display: none; padding-bottom: 56.25%"), "Watch", "Watch"},
		{`<div>Watch<iframe src="about:blank" data-src="//a.example/v"></iframe></div>`, "Watch", "Watch\nhttps://a.example/v"},
		{`<div>Watch<a href="` + watch + `"><img src="still.png"></a></div>`, "Watch", "Watch\n" + watch},
	}

	// The page and the server must agree about a player's URL.
	for _, rest := range []string{
		"/a?start=5&list=PL1", "/a#t=1m2s", "/videoseries?list=PL1", "/videoseries", "/live_stream?channel=UC1", "?listType=search&list=a",
		"?listType=user_uploads&list=City", "/a?listType=user_uploads&list=City", "?list=@city", "?list=UCabcdefghijklmnopqrstuv",
	} {
		code := `<iframe src="` + player + rest + `"></iframe>`
		cases = append(cases, struct{ html, plain, want string }{code, "", markdown.Text(code, "")})
	}

	l := stafftest.NewLive(t)
	s := openFAQEditor(t, l)
	for _, tc := range cases {
		if got := pastedText(s, "#answer", tc.html, tc.plain); got != tc.want {
			t.Errorf("%s in an FAQ: got %q, want %q", tc.html, got, tc.want)
		}
	}

	reply := stafftest.NewScreen(t, l)
	reply.SignIn("lena")
	reply.Open(stafftest.TicketURL(l.OpenTicket("How?", "leo@patron.example")) + "?write=reply")
	for formatted, titled := range map[bool]string{false: "Tour <" + watch + ">", true: "[Tour](" + watch + ")"} {
		reply.Run(fmt.Sprintf(`$("#formatted").checked = %t`, formatted))
		for _, tc := range cases {
			if got := pastedText(reply, "#text", tc.html, tc.plain); got != tc.want {
				t.Errorf("%s in a reply, formatted = %t: got %q, want %q", tc.html, formatted, got, tc.want)
			}
		}
		if got := pastedText(reply, "#text", strings.Replace(frame, "YouTube video player", "Tour", 1), ""); got != titled {
			t.Errorf("formatted = %t: got %q, want %q", formatted, got, titled)
		}
	}
}
