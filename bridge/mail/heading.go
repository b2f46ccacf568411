// SPDX-License-Identifier: Apache-2.0

package mail

import "strings"

// WithHeading returns the plain text of a message, below the first line of its HTML alternative if the
// text starts otherwise. Replies quote either alternative.
func WithHeading(text, html string) string {
	heading, _, _ := strings.Cut(htmlText(html), "\n")
	if strings.HasPrefix(text, heading) {
		return text
	}
	return heading + "\n\n" + text
}
