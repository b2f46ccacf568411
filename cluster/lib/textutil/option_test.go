// SPDX-License-Identifier: Apache-2.0

package textutil

import "testing"

func TestMatchOption(t *testing.T) {
	options := []string{"Resume", "Résumé", "IT", "It", "Café bar"}
	for text, want := range map[string]string{"RÉSUMÉ": "Résumé", "It": "It", " cafe  BAR": "Café bar", "": "", "Maps": ""} {
		if got := MatchOption(options, text); got != want {
			t.Errorf("MatchOption(%q) = %q, want %q", text, got, want)
		}
	}
}
