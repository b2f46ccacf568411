// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestExchangeLibraryWords(t *testing.T) {
	const (
		receipt = "If it is urgent, call 01632 960214."
		footer  = "Open daily"
	)
	setTexts := func(d *exchangeDesk) {
		d.as("admin", &desk.SetDepartment{Department: desk.Department{ID: department, Name: "Reference", Default: true, ReceiptText: receipt, EmailFooter: footer}})
	}
	withBand := func(text string) string { return "Uni Library\n\n" + text }

	runExchanges(t, []exchange{
		{"question, answer and replies", everyRoute, steps{
			setTexts, setting(desk.ColorSetting, "#7a0019"),
			asks(email{}), gets(jon, receipt, footer), getsHTML(jon, "background-color:#7a0019", "Uni Library</td>"), assignedToAna,
			answersEmailTo(jon, email{text: "Kent, by the way.", quote: withBand}), gets(ana, "Kent", without(receipt), without(footer)),
			anaAnswers(anasAnswer), sentTo(jon), gets(jon, footer, without(receipt)), getsHTML(jon, "3px solid #7a0019"),
			replies(jon, "And 1931?"), gets(ana, "And 1931?", without(footer)), pageShows(without("trimmed text")),
		}},
	})
}
