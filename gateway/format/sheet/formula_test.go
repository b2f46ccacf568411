// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestEscapeFormulasCoversEveryCell(t *testing.T) {
	for in, want := range map[string]string{
		"=3+3":                "'=3+3",
		"x;=3+3;y":            "x;'=3+3;y",
		`x;"=3+3";y`:          `x;'"=3+3";y`,
		"x\t@SUM(A1)":         "x\t'@SUM(A1)",
		"x\n    +3":           "x\n    '+3",
		"x\n- SUM(A1)":        "x\n'- SUM(A1)",
		"Bring:\n- your card": "Bring:\n- your card",
		"a; b=c, e-mail":      "a; b=c, e-mail",
	} {
		if got := EscapeFormulas(in); got != want {
			t.Errorf("EscapeFormulas(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestEscapeFormulasIsSafeAndReversible(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		in := rapid.StringOf(rapid.RuneFrom([]rune("=;'\" -\n\tx("))).Draw(t, "cell")
		escaped := EscapeFormulas(in)

		for _, cell := range strings.FieldsFunc(escaped, func(r rune) bool { return r == ';' || r < ' ' }) {
			if strings.HasPrefix(strings.TrimLeft(cell, ` "`), "=") {
				t.Errorf("EscapeFormulas(%q) = %q contains a formula", in, escaped)
			}
		}
		if got := unescapeFormulas(escaped); got != in {
			t.Errorf("round trip: got %q, want %q", got, in)
		}
	})
}
