// SPDX-License-Identifier: Apache-2.0

package main

import "testing"

func TestQuoteChoice(t *testing.T) {
	for choice, want := range map[string]string{
		"Site=Back office=draft": `"Site=Back office=draft"`,
		"Group=Dean's=draft":     `"Group=Dean's=draft"`,
		"Tier=$5 fees=draft":     `'Tier=$5 fees=draft'`,
		"Two\nlines=":            `"Two lines="`,
	} {
		if got := quoteChoice(choice); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
