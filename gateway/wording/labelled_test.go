// SPDX-License-Identifier: Apache-2.0

package wording

import "testing"

func TestLabelled(t *testing.T) {
	for label, want := range map[string]string{
		"Course":            "Course: x",
		"Course:":           "Course: x",
		"Card no.":          "Card no.: x",
		"Year (optional)":   "Year (optional): x",
		"What do you need?": "What do you need? x",
		"ماذا تحتاج؟":       "ماذا تحتاج؟ x",
		"需要什么？":             "需要什么？ x",
	} {
		if got := LabelledValue(label, "x"); got != want {
			t.Errorf("LabelledValue(%q) = %q, want %q", label, got, want)
		}
	}
}
