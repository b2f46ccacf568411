// SPDX-License-Identifier: Apache-2.0

package mimeparse

import (
	"slices"
	"strings"
	"testing"
)

func TestUnusualMailboxesKeepTheirAddress(t *testing.T) {
	const ann = "ann@x.example"

	for in, want := range map[string]Address{
		`=?utf-8?q?L=C3=A9e,_Ann?= <ann@x.example>`: {"Lée, Ann", ann},
		`=?utf-8?q?Ann_(@home;_"?= <ann@x.example>`: {"Ann (@home;", ann},
		`=?utf-8?b?QW5uIDxhbm5AeC5leGFtcGxlPg==?=`:  {"Ann", ann},
		`Lee, Ann, PhD <ann@x.example>`:             {"Lee, Ann, PhD", ann},
		`Lee; Ann <ann@x.example>, PhD`:             {"Lee; Ann", ann},
		`History: Ann :-( <ann@x.example>`:          {"History: Ann :-(", ann},
		`Ann <3 <ann@x.example>`:                    {"Ann <3", ann},
		`Ann <ann@x.example> (was <old@y.example>)`: {"Ann", ann},
		`"Bob <bob@y.example>" <ann@x.example>`:     {"Bob <bob@y.example>", ann},
		`(old@y.example) ann@x.example`:             {"old@y.example", ann},
		`<ann(home)@x.example>`:                     {"", ann},
		`"ann@x.example"`:                           {"", ann},
		`<'ann@x.example'>`:                         {"", ann},
		`"ann"@x.example`:                           {"", ann},
		`<'t.ann@x.example>`:                        {"", "'t.ann@x.example"},
		`"lee, ann"@x.example`:                      {"", `"lee, ann"@x.example`},
		`Ann <"a>b@c"@x.example>`:                   {"Ann", `"a>b@c"@x.example`},
	} {
		if got := ParseAddressList([]string{in}); !slices.Equal(got, []Address{want}) {
			t.Errorf("%s: got %#v, want %#v", in, got, want)
		}
	}
}

func FuzzAddresses(f *testing.F) {
	f.Add(`Lee, Ann <"a b"@bücher.example> (x), g: =?a?q?,?= <@r:b@c>;`)
	f.Fuzz(func(t *testing.T, list string) {
		for _, a := range ParseAddressList([]string{list}) {
			if got := WireAddress(StoredAddress(a.Addr)); strings.ContainsAny(got, "\r\n\x00") {
				t.Errorf("got %q, want no control characters", got)
			}
		}
	})
}
