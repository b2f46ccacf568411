// SPDX-License-Identifier: Apache-2.0

package stafftext

import (
	"cmp"
	"fmt"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// AddressNotice says where replies to a chat's patron go, and which address was given in the chat. It
// returns "" if they are the same.
func AddressNotice(r desk.Reader, chat *desk.Chat) string {
	to := r.ReplyAddress(chat)
	if to.Ticket == 0 {
		return ""
	}

	notice := fmt.Sprintf("Replies in ticket %d go to %s.", to.Ticket, cmp.Or(wording.Inline(to.Email, 254), "another address"))
	if to.Removed {
		notice = fmt.Sprintf("Ticket %d has no email address.", to.Ticket)
	}

	given := addressWithStatus(chat.Email, chat.Verified)
	switch {
	case to.Proposed:
		notice += " A change to " + given + " awaits approval there."
	case chat.Email != "":
		notice += " This chat has " + given + "."
	}
	return notice
}

// awaitsAddress explains desk.ReplyAddress.StopsChatReplies.
const awaitsAddress = "Your reply will be emailed only once the new address is accepted in the ticket."

func (v eventView) chatRepliesStopped() bool { return v.r.ReplyAddress(v.chat).StopsChatReplies }

// chatWasEmailed reports whether any of the chat's messages has been emailed.
func (v eventView) chatWasEmailed() bool {
	emailed, _ := v.r.EmailedRecipients(v.chat.Number)
	return len(emailed) > 0
}

func (v eventView) replyReachedBrowser() bool { return !HasUndeliveredReply(v.r, v.chat) }

// HasUndeliveredReply reports whether a chat ends with a staff message that the patron's browser lacks.
func HasUndeliveredReply(r desk.Reader, chat *desk.Chat) bool {
	for n := chat.MessageCount; n > 0; n-- {
		m, err := r.ChatMessage(chat.Number, n)
		if err != nil || m.From == desk.FromPatron {
			break
		}
		if m.From == desk.FromStaff && m.Kind != desk.NoteMessage {
			return m.Seq > chat.Received
		}
	}
	return false
}

// FormatAddressProposals returns a sentence for each proposal, with a leading space.
func FormatAddressProposals(proposals []desk.AddressProposal) (text string) {
	for _, p := range proposals {
		text += fmt.Sprintf(" A change to %s was proposed in chat %d.", wording.Inline(p.Email, 254), p.Chat)
	}
	return text
}
