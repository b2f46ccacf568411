// SPDX-License-Identifier: Apache-2.0

package wording

// QueuedWithoutAccount completes "… is" for a message that waits for a mail account.
const QueuedWithoutAccount = "queued until an admin connects or enables a mail account"

// ReplyQueued confirms a reply by email. Stalled means that no mail account can send it.
func ReplyQueued(stalled bool) string {
	if stalled {
		return "Your answer is " + QueuedWithoutAccount + "."
	}
	return "Your answer is on its way."
}
