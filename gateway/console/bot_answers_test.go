// SPDX-License-Identifier: Apache-2.0

package console

import "testing"

func TestTextAfterAClaimAlsoFindsFAQs(t *testing.T) {
	const asked = "sally: how do I renew"
	assertLastAnswers(t, "", map[string]string{
		asked:                  "\"how do I renew\"\n    | Send it to Mia in chat 1: !ok\n    | If you were searching, these may help:\n    | !1 How do I renew a book?",
		asked + "; sally: !1":  "Sign in to My account",
		asked + "; sally: !ok": `Sent to Mia: "how do I renew"`,

		asked + "; sally: !1; sally: !ok": "nothing is proposed",
	})
	assertLastAnswersOmit(t, "", map[string]string{
		asked:                         "atlas",
		"sally: Good morning":         "searching",
		"sally: 1 You can renew them": "searching",
	})
}
