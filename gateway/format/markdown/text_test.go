// SPDX-License-Identifier: Apache-2.0

package markdown

import "testing"

func TestText(t *testing.T) {
	for _, c := range [][2]string{
		{"", ""},
		{"# Renewing\n\nSign *in*, then **renew** it.", "Renewing\n\nSign in, then renew it."},
		{"[My account](https://x.example/a?b=1&c=2)!", "My account (https://x.example/a?b=1&c=2)!"},
		{"[https://x.example](https://x.example)", "https://x.example"},
		{"<https://x.example> or <script>", "https://x.example or <script>"},
		{"* one\n* two\n1. three", "- one\n- two\n1. three"},
		{"```\ncode *x*\n```", "code *x*"},
		{"use `a_b_c` and snake_case_name, 2 * 3 * 4", "use a_b_c and snake_case_name, 2 * 3 * 4"},
		{"[Mercury](https://w.test/Mercury_(planet))", "Mercury (https://w.test/Mercury_(planet))"},
		{"See the plan:\n\n![Plan](picture:abcdefghijklmnopqrstuv)", "See the plan:"},
		{"![logo](https://x.example/l.png \"Logo\")", "logo (https://x.example/l.png)"},
	} {
		if got := Text(c[0], ""); got != c[1] {
			t.Errorf("%q: %q, want %q", c[0], got, c[1])
		}
	}
}

func TestTextDecodesEscapes(t *testing.T) {
	for markdown, want := range map[string]string{
		`**cat\*** if x &lt; 5`:                           "cat* if x < 5",
		`[https://a.example/b\_c](https://a.example/b_c)`: "https://a.example/b_c",
		`[a\_b@c.example](mailto:a_b@c.example)`:          "a_b@c.example",
		"https://a.example/?a=1&copy=2 `\\* &lt;`":        `https://a.example/?a=1&copy=2 \* &lt;`,
	} {
		if got := Text(markdown, ""); got != want {
			t.Errorf("%s: got %q, want %q", markdown, got, want)
		}
	}
}
