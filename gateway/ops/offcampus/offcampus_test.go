// SPDX-License-Identifier: Apache-2.0

package offcampus_test

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/offcampus"
)

func TestConvert(t *testing.T) {
	const prefix = "https://login.proxy.uni.example/login?qurl="
	p := desk.LinkProxy{Prefix: prefix, Domains: []string{"doi.org", "jstor.org", "uni.example", "openathens.net"}}

	for text, want := range map[string]string{ // "" = unchanged
		"See https://www.jstor.org/a?b=1&c=%20#p2.": "See PROXYhttps%3A%2F%2Fwww.jstor.org%2Fa%3Fb%3D1%26c%3D%2520%23p2.",
		"HTTP://JSTOR.org.:80/100%":                 "PROXYHTTP%3A%2F%2FJSTOR.org.%3A80%2F100%25",
		"[Emma](https://doi.org/10.1/a(b))":         "[Emma](PROXYhttps%3A%2F%2Fdoi.org%2F10.1%2Fa%28b%29)",
		"**https://jstor.org/a** https://doi.org/*": "**PROXYhttps%3A%2F%2Fjstor.org%2Fa** PROXYhttps%3A%2F%2Fdoi.org%2F%2A",
		"Try www.jstor.org/a.":                      "Try PROXYhttps%3A%2F%2Fwww.jstor.org%2Fa.",
		"[www.jstor.org](https://jstor.org/a)":      "[www.jstor.org](PROXYhttps%3A%2F%2Fjstor.org%2Fa)",

		"https://eur01.safelinks.protection.outlook.com/?url=https%3A%2F%2Fjstor.org%2Fa&data=ana": "PROXYhttps%3A%2F%2Fjstor.org%2Fa",

		"10.1000/182 doi:10.1000/182 jstor.org/a":                     "",
		"ana@www.jstor.org a.example/www.jstor.org/a":                 "",
		"https://notjstor.org https://jstor.org.evil.example":         "",
		"https://jstor.org@evil.example/ https://a.example/jstor.org": "",
		"https://proxy.uni.example/login?url=https://jstor.org/a":     "",
		"https://www-jstor-org.proxy.uni.example/a":                   "",
		"https://go.openathens.net/redirector/a.example?url=x":        "",
	} {
		want = strings.ReplaceAll(want, "PROXY", prefix)
		got, links := offcampus.Convert(p, text)
		if (want == "" && (got != text || links != nil)) || (want != "" && (got != want || links == nil)) {
			t.Errorf("%s: got %q with the links %q, want %q", text, got, links, want)
		}
		if again, _ := offcampus.Convert(p, got); again != got {
			t.Errorf("%s converted twice: got %q, want %q", text, again, got)
		}
	}

	if got, want := offcampus.TestLink(p), prefix+"https%3A%2F%2Fjstor.org%2F"; got != want {
		t.Errorf("got the test link %q, want %q", got, want)
	}
}

func TestParsePrefix(t *testing.T) {
	for typed, want := range map[string]string{
		" https://Proxy.Uni.example/login?url= ":                "https://proxy.uni.example/login?qurl=",
		"proxy.uni.example:2443/login?qurl=":                    "https://proxy.uni.example:2443/login?qurl=",
		"https://proxy.uni.example/login?auth=shib&URL=":        "https://proxy.uni.example/login?auth=shib&qurl=",
		"https://go.openathens.net/redirector/uni.example?url=": "https://go.openathens.net/redirector/uni.example?url=",

		"http://proxy.uni.example/login?url=":                   "",
		"https://proxy.uni.example/login?url=https://jstor.org": "",
		"https://ana:secret@proxy.uni.example/login?url=":       "",
		"https://proxy.uni.example":                             "",
	} {
		if got := offcampus.ParsePrefix(typed); got != want {
			t.Errorf("%s: got %q, want %q", typed, got, want)
		}
	}
}

func TestParseDomains(t *testing.T) {
	got, badLine := offcampus.ParseDomains(" JSTOR.org\r\n\n*.jstor.org\n.doi.org\nhttps://bücher.example/a?b")
	if want := []string{"jstor.org", "doi.org", "xn--bcher-kva.example"}; !slices.Equal(got, want) || badLine != 0 {
		t.Errorf("got %q and the bad line %d, want %q", got, badLine, want)
	}

	for _, line := range []string{"org", "Domain jstor.org", "a.org,b.org", "a.org/x b.org", "a..org", "ana@uni.example"} {
		if _, got := offcampus.ParseDomains("doi.org\n" + line); got != 2 {
			t.Errorf("%s: got the bad line %d, want 2", line, got)
		}
	}
}
