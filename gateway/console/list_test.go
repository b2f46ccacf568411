// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestPickWithoutBangIsHeld(t *testing.T) {
	const held = "it looks like a number from the list above.\n    | Pick from it: "
	for _, list := range []string{"!", "!faq renew", "!c", "!tags", "!tag", "!transfer", "!redact", "!answers", "!find renew", "!lookup okafor", "!tickets"} {
		assertLastAnswers(t, "sally@1: "+list+"; ", map[string]string{
			"sally@1: 1":    held + "!1\n",
			"sally@1: 1.":   held + "!1\n",
			"sally@1: 1984": "Mia gets: 1984",
			"sally@1: 1 99": "Mia gets: 1 99",
		})
	}

	assertLastAnswers(t, "", map[string]string{
		"sally@1: 1":                                        "Mia gets: 1",
		"sally@1: !tag; sally@1: 1 2":                       held + "!1 2\n",
		"sally@1: !tag; sally@1: 1, 2.":                     held + "!1 2\n",
		"sally@1: !tag; sally@1: 1 2; sally@1: !1 2":        "tagged",
		"sally@1: !tag; sally@1: 1 2; sally@1: !send":       "Mia gets: 1 2",
		"sally@1: !tag; sally@1: Which ones?; sally@1: 1 2": "Mia gets: 1 2",
		"sally@1: !faq renew; sally@1: 1 2":                 "Mia gets: 1 2",
		"sally@t2: !tag; sally@t2: 1 2":                     held + "!1 2\n    | Add it anyway: !reply 1 2\n",
	})
}
