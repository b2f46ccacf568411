// SPDX-License-Identifier: Apache-2.0

package admin_test

import (
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBrowserFAQEditor(t *testing.T) {
	s := stafftest.NewScreen(t, stafftest.NewLive(t))
	s.SignIn("lena")
	s.Open("/faqs/new")

	for _, tc := range []struct {
		text    string
		formats []string
		want    string
	}{
		{text: "Renew ", formats: []string{"bold"}, want: "**Renew** "},
		{text: "Renew", formats: []string{"bold", "italic", "bold"}, want: "*Renew*"},
		{text: "Fees", formats: []string{"heading"}, want: "# Fees"},
		{text: "- one\n- two\n", formats: []string{"numbers"}, want: "1. one\n2. two\n"},
		{text: "- one\n- two", formats: []string{"bullets"}, want: "one\ntwo"},
		{text: "Catalogue", formats: []string{"link"}, want: "[Catalogue](https://)"},
	} {
		s.TypeIn("#answer", tc.text)
		s.Run(`$("#answer").select()`)
		for _, format := range tc.formats {
			s.Click("[data-format=" + format + "]")
		}

		if got := s.Text(`$("#answer").value`); got != tc.want {
			t.Errorf("%v on %q = %q, want %q", tc.formats, tc.text, got, tc.want)
		}
	}

	s.TypeIn("#answer", "**Yes** <button>now</button>")
	s.Click("#show-preview")
	s.WaitFor(`$("#answer-preview strong")?.textContent === "Yes" && !$("#answer-preview button")`)

	s.Click("#show-editor")
	s.WaitFor(`$("#answer").offsetParent && $("#answer").value.startsWith("**Yes**") && ` + stafftest.WarnsOnLeave)
}
