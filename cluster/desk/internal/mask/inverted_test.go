// SPDX-License-Identifier: Apache-2.0

package mask

import "testing"

func TestRedactInvertedName(t *testing.T) {
	for _, tc := range []struct{ name, text, want string }{
		{"Nora Quill", "Patron QUILL, Nora asked", "Patron [redacted] asked"},
		{"Nora Quill", "Quill,Nora", "[redacted]"},
		{"Quill, Nora", "Nora Quill asked", "[redacted] asked"},
		{"José García Ruiz", "GARCIA RUIZ, Jose", "[redacted]"},
		{"Mary Ann Lee", "Lee, Mary Ann", "[redacted]"},
		{"Nora Quill", "Quill, Norah", "Quill, Norah"},
		{"Nora Quill", "Smith-Quill, Nora", "Smith-Quill, Nora"},
		{"Nora Quill", "Peter Quill, Nora Smith", "Peter Quill, Nora Smith"},
		{"Thomas James", "James Thomas", "James Thomas"},
	} {
		p := Person{Name: tc.name, WholeName: true, Inverted: true}
		got, found := p.Redact(tc.text)
		if got != tc.want {
			t.Errorf("erasing %q from %q = %q, want %q", tc.name, tc.text, got, tc.want)
		}
		if found && !p.Filter()([]byte(tc.text)) {
			t.Errorf("the filter for %q skips %q", tc.name, tc.text)
		}
		if _, found := (Person{Name: tc.name}).Redact(tc.text); found {
			t.Errorf("found %q in %q without Inverted", tc.name, tc.text)
		}
	}
}
