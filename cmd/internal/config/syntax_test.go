// SPDX-License-Identifier: Apache-2.0

package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// What people write who don't know TOML is answered with what to write.
func TestSyntaxErrorMessages(t *testing.T) {
	for text, want := range map[string]string{
		"[desk]\nname = Willowmere Library # ours\n":             `f:2: desk.name: the string needs quotes; write name = "Willowmere Library"`,
		"[desk]\nname = “Willowmere Library”\n":                  `f:2: desk.name: the string needs quotes; write name = "Willowmere Library"`,
		"[desk]\nname = \"Willowmere\n":                          `f:2: desk.name: the string needs quotes; write name = "Willowmere"`,
		"[desk]\nname =\n":                                       `f:2: desk.name: write a quoted string`,
		"[http]\nlisten = 127.0.0.1:8080\n":                      `f:2: http.listen: the string needs quotes; write listen = "127.0.0.1:8080"`,
		"[http]\nsites = [https://a.example, https://b.example]": `f:2: http.sites: each string needs quotes; write sites = ["https://a.example", "https://b.example"]`,
		"[clocks]\ntyping = 8s\n":                                `f:2: clocks.typing: the string needs quotes; write typing = "8s"`,
		"[cluster]\nhold = yes\n":                                `f:2: cluster.hold: write true or false`,
		"[cluster]\nid = n0\nhold = yes\n[http]\nlisen = \"\"":   "f:2: cluster.id: the string needs quotes; write id = \"n0\"\nf:3: cluster.hold: write true or false\nf:5: http.lisen: unknown key; did you mean http.listen?",
		"[desk]\nname = \"a\"\n\n[http]\n\n[desk]\n":             "f:6: the section [desk] is already defined on line 1; move these keys there and remove this line",
		"[desk]\nname = \"a\"\nname = \"b\"\n":                   "f:3: name is already set on line 2; remove one of the two",
		"[log]\nlevl = debug\n":                                  "f:2: log.levl: unknown key; did you mean log.level?",
		"[desk\n":                                                "f:1: expected ']' to close table name",

		"[http]\nlisten = \"127.0.0.1:8080\"\n[xmpp]\nlisten = \"127.0.0.1:8080\"\n": "f:4: xmpp.listen: http.listen already uses that port; change one of them",
	} {
		if _, err := Parse("f", []byte(text)); err == nil || err.Error() != want {
			t.Errorf("%q\n got %v\nwant %s", text, err, want)
		}
	}

	file := filepath.Join(t.TempDir(), "refdesk.toml")
	if err := os.WriteFile(file, []byte(" \n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(file); err == nil || !strings.Contains(err.Error(), ":1: the file is empty; restore your configuration") {
		t.Errorf("an empty file: %v", err)
	}
}

func TestCollide(t *testing.T) {
	for _, x := range []struct {
		a, b string
		want bool
	}{
		{"127.0.0.1:80", "127.0.0.1:80", true},
		{"127.0.0.1:80", ":80", true},
		{"localhost:80", "127.0.0.1:80", true},
		{"[::1]:80", "[::]:80", true},
		{"127.0.0.1:80", "0.0.0.0:80", true},
		{"127.0.0.1:80", "[::]:80", true},
		{"[::1]:80", "0.0.0.0:80", false},
		{"127.0.0.1:80", "127.0.0.2:80", false},
		{"127.0.0.1:80", "127.0.0.1:81", false},
		{":0", ":0", false},
		{"", "", false},
	} {
		if collide(x.a, x.b) != x.want || collide(x.b, x.a) != x.want {
			t.Errorf("%q and %q: want %t", x.a, x.b, x.want)
		}
	}
}
