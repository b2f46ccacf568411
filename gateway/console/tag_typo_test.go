// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestMisspeltTagIsProposed(t *testing.T) {
	assertLastAnswers(t, "sally@1: Upstairs.; ", map[string]string{
		"sally@1: !tag renewls":                   "Run !tag renewals in chat 1 with Mia: !ok",
		"sally@1: !tag renewls; sally@1: !ok":     "Chat 1 is tagged renewals.",
		"sally: !close 1 Renewasl; sally: !ok":    "Chat 1 is closed and tagged renewals.",
		"sally@t2: !tag renewls; sally@t2: !ok":   "Ticket 2 is tagged renewals.",
		"sally@1: !tag renewls foo; sally@1: !ok": "nothing is proposed",
		"sally@1: !tag rnwls; sally@1: !ok":       "nothing is proposed",
	})
}
