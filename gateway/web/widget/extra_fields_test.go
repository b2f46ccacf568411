// SPDX-License-Identifier: Apache-2.0

package widget

import (
	"net/url"
	"testing"
)

func TestFormKeepsRepeatedSubjectAndTellsExtraFieldsFromAnswers(t *testing.T) {
	var v departmentView
	v.ID = "reference"
	v.questions = []chatField{{Name: "address", Label: "Address", Multiline: true}}

	q := questionOf(v, url.Values{
		"question": {"Maps?"},
		"email":    {"ida@patron.test"},
		"subject":  {"", "History", "Art"},
		"address":  {"1 Mill Lane\n\nFlat: 2"},
		"Course":   {"Geology"},
	})
	q.ID = "a1"

	c, err := q.command(v)
	if err != nil || c.Subject != "History, Art" || c.ExtraLines != 1 {
		t.Errorf("got %+v, %v; want both subjects, and only Course as an extra field", c, err)
	}
}
