// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"regexp"
	"testing"
)

func TestErasureIgnoresSpacing(t *testing.T) {
	for p, marked := range map[Person]string{
		{Card: "21234000567"}:  "«2 1234 000567», «21234-000-567», «21234\u00a0000567», not 921234000567 or 21234, 000567",
		{Card: "p 12-345"}:     "«P12345» 卡号«P-123 45»。",
		{Name: "王小明"}:          "我是«王小明»的同学，«王 小明»",
		{Name: "李 娜"}:          "«李娜»你好",
		{Name: "Ann Lee"}:      "«ANN\nLEE», not Joann Leeds or annlee",
		{Email: "a@b.example"}: "请写信到«A@b.example»谢谢",
	} {
		if err := p.check(); err != nil {
			t.Errorf("%v: got %v, want it accepted", p, err)
		}

		marks := regexp.MustCompile(`(?s)«(.*?)»`)
		got := marks.ReplaceAllString(marked, "$1")
		if p.recordFilter()(encode(nil, &ChatMessage{Text: got})) {
			p.redactFrom(&got)
		}
		if want := marks.ReplaceAllString(marked, redactedMask); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	for _, p := range []Person{{Name: "王"}, {Name: "Ann"}, {Card: "1 - 2"}, {Card: "----"}} {
		if p.check() == nil {
			t.Errorf("%v was accepted, want it refused as too short", p)
		}
	}
}

func TestErasureFindsJoinedNameInLink(t *testing.T) {
	const text = "See https://x.test/people/ann-lee?q=Ann+Lee"
	p := Person{Name: "Ann Lee"}

	const want = "See https://x.test/people/[redacted]?q=[redacted]"
	got := text
	if p.recordFilter()(encode(nil, &ChatMessage{Text: got})) {
		p.redactFrom(&got)
	}
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
