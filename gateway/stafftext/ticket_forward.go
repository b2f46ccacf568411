// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// maxPreviewRunes limits the included messages in a ForwardPreview, to about five XMPP messages.
const maxPreviewRunes = 16000

// ForwardPreview returns a forward's first email as it will be sent, without the sender's own files. included is
// the forward's first entry. complete is false if the text is shortened, or warns about a recipient.
func ForwardPreview(v TicketView, included *desk.TicketEntry) (text string, complete bool) {
	v.Entries = []*desk.TicketEntry{included}
	if !v.previewsForward() {
		return "", false
	}

	whole := strings.TrimSpace(included.Text)
	shown := wording.Truncate(whole, maxPreviewRunes)
	lines := append(v.heading(), wording.Indented(forwardCopyText(included, shown)))

	draft := v.Draft.Text()
	if shown != whole || wording.Truncate(draft, MaxShownDraftRunes) != draft {
		return strings.Join(append(lines, "It is too long to show whole. The rest is on the staff pages."), "\n"), false
	}

	warnings, _ := AddressWarnings(v.Ticket)
	return strings.Join(lines, "\n"), warnings == ""
}

// UseAnswerStep follows a team's answer in a forward's window.
var UseAnswerStep = Step{Label: "Copy the latest answer to your draft for the patron", Command: "!use"}
