// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"math/rand/v2"
	netmail "net/mail"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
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
		if got := parseAddressList([]string{in}); !slices.Equal(got, []Address{want}) {
			t.Errorf("%s: got %#v, want %#v", in, got, want)
		}
	}
}

// Any printable local part survives parsing, storing and composing.
func TestQuotedLocalPartsRoundTrip(t *testing.T) {
	const alphabet = specials + "ax.'/+{20}"
	random := rand.New(rand.NewPCG(1, 2))

	for range 300 {
		local := make([]byte, 1+random.IntN(8))
		for i := range local {
			local[i] = alphabet[random.IntN(len(alphabet))]
		}

		from := parse(t, "From: Ann <"+quoteString(string(local))+"@straße.example>\n\nx").FromAddress()
		stored := StoredAddress(from.Addr)
		if !desk.ValidEmail(stored) {
			t.Fatalf("%q: got %q, want an address that the desk accepts", local, stored)
		}

		d := testDraft()
		d.To = []Address{{Addr: stored}}
		raw, err := Compose(d)
		if err != nil {
			t.Fatal(err)
		}

		got, err := netmail.ParseAddress(parse(t, string(raw)).Header.Raw("To"))
		if want := string(local) + "@xn--strae-oqa.example"; err != nil || got.Address != want {
			t.Fatalf("got %v, %v, want %q", got, err, want)
		}
	}
}

func FuzzAddresses(f *testing.F) {
	f.Add(`Lee, Ann <"a b"@bücher.example> (x), g: =?a?q?,?= <@r:b@c>;`)
	f.Fuzz(func(t *testing.T, list string) {
		for _, a := range parseAddressList([]string{list}) {
			if got := WireAddress(StoredAddress(a.Addr)); strings.ContainsAny(got, "\r\n\x00") {
				t.Errorf("got %q, want no control characters", got)
			}
		}
	})
}
