// SPDX-License-Identifier: Apache-2.0

package sheet

import "testing"

func TestIsTotalLabel(t *testing.T) {
	for label, want := range map[string][2]bool{"Day total": {true, true}, "Subtotal": {false, true}, "Maps": {}} {
		if got := [2]bool{IsTotalLabel(label), namesAnyTotal(label)}; got != want {
			t.Errorf("%q: got %v from IsTotalLabel and namesAnyTotal, want %v", label, got, want)
		}
	}
}
