// SPDX-License-Identifier: Apache-2.0

package staff

import "testing"

func TestBrowserFAQEditor(t *testing.T) {
	s := newScreen(t, newLive(t))
	s.signIn("lena")
	s.open("/faqs/new")

	for _, tc := range []struct {
		text    string
		formats []string
		want    string
	}{
		{"Renew ", []string{"bold"}, "**Renew** "},
		{"Renew", []string{"bold", "italic", "bold"}, "*Renew*"},
		{"Fees", []string{"heading"}, "# Fees"},
		{"- one\n- two\n", []string{"numbers"}, "1. one\n2. two\n"},
		{"- one\n- two", []string{"bullets"}, "one\ntwo"},
		{"Catalogue", []string{"link"}, "[Catalogue](https://)"},
	} {
		s.typeIn("#answer", tc.text)
		s.run(`$("#answer").select()`)
		for _, format := range tc.formats {
			s.click("[data-format=" + format + "]")
		}

		if got := s.text(`$("#answer").value`); got != tc.want {
			t.Errorf("%v on %q = %q, want %q", tc.formats, tc.text, got, tc.want)
		}
	}

	s.typeIn("#answer", "**Yes** <button>now</button>")
	s.click("#show-preview")
	s.waitFor(`$("#answer-preview strong")?.textContent === "Yes" && !$("#answer-preview button")`)

	s.click("#show-editor")
	s.waitFor(`$("#answer").offsetParent && $("#answer").value.startsWith("**Yes**") && ` + warnsOnLeave)
}
