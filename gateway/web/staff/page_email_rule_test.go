// SPDX-License-Identifier: Apache-2.0

package staff_test

import "testing"

func TestEmailRuleIsAddedByKeyboard(t *testing.T) {
	inBothEngines(t, "lena", func(b engineTab) {
		b.open("/departments/reference#section-tickets")
		b.waitFor(`$('a[href$="/rule"]').focus(), document.activeElement.textContent == "Add rule"`)
		b.Type("\r")
		b.waitFor(`$("#sender").focus(), true`)
		b.check("a new rule")

		b.waitFor(`$("#sender").focus(), true`)
		b.Type("nightly-usage-reports@notifications.newspaper-archive.example\tUsage report\r")
		b.waitFor(`$('a[href$="/rule?number=1"]').offsetWidth > 0`)
		b.check("the list of rules")
	})
}
