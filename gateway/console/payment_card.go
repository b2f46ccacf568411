// SPDX-License-Identifier: Apache-2.0

package console

import "strings"

const cardNotice = "A number in your message looked like a payment card, and was replaced with [card number]."

// withCardNotice tells the sender that the desk has changed their text.
func (a Response) withCardNotice() Response {
	a.Text = strings.TrimSpace(a.Text + "\n" + cardNotice)
	return a
}
