// SPDX-License-Identifier: Apache-2.0

package worddiff_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/gateway/web/staff/internal/worddiff"
)

func format(parts []worddiff.Part) (s string) {
	for _, p := range parts {
		s += p.Same
		if p.Same == "" {
			s += "[" + p.Removed + "|" + p.Added + "]"
		}
	}
	return s
}

func TestCompare(t *testing.T) {
	for _, tc := range []struct{ before, after, want string }{
		{"", "", ""},
		{"No fees.", "No fees.", "No fees."},
		{"It costs 4p a side.", "It costs 5p a side.", "It costs [4p|5p] a side."},
		{"Ask us.", "Ask us. We help.", "Ask us.[| We help.]"},
		{"Yes. Staff print free.", "Yes. Students get credit.", "Yes. [Staff print free.|Students get credit.]"},
		{"One\nTwo", "1\n2", "[One|1]\n[Two|2]"},
		{"打印每页四元", "打印每页五元", "打印每页[四|五]元"},
	} {
		if got := format(worddiff.Compare(tc.before, tc.after)); got != tc.want {
			t.Errorf("%q to %q: got %q, want %q", tc.before, tc.after, got, tc.want)
		}
	}
}

func TestCompareLongTexts(t *testing.T) {
	middle := strings.Repeat(" word", 6000)
	if got, want := format(worddiff.Compare("a"+middle+" b", "c"+middle+" d")), "[a|c]"+middle+" [b|d]"; got != want {
		t.Errorf("with edits at both ends: got %.60q, want %.60q", got, want)
	}

	other := strings.Repeat("other ", 6000)
	if got := worddiff.Compare("Start"+middle+" end", "Start "+other+"end"); len(got) != 3 || got[0].Same != "Start " {
		t.Errorf("with a rewritten middle: got %.60q, want one change between the common ends", format(got))
	}
}

func TestPartsHoldBothTexts(t *testing.T) {
	text := rapid.StringOf(rapid.SampledFrom([]rune("ab  \n四ั.")))
	rapid.Check(t, func(t *rapid.T) {
		before := text.Draw(t, "before")
		after := text.Draw(t, "after")

		var gotBefore, gotAfter string
		for _, p := range worddiff.Compare(before, after) {
			gotBefore += p.Same + p.Removed
			gotAfter += p.Same + p.Added
		}
		if gotBefore != before || gotAfter != after {
			t.Errorf("got %q and %q, want %q and %q", gotBefore, gotAfter, before, after)
		}
	})
}
