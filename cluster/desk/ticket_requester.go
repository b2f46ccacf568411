// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"cmp"
	"strings"
)

// Values of TicketEntry.What for changes of a ticket's requester. The Text of the first two has the
// old and the new email address. Earlier names are in Ticket.OtherNames.
const (
	RequesterChanged   = "requester-changed"   // on the ticket
	RequesterCorrected = "requester-corrected" // through the ticket's chat
	RequesterRenamed   = "requester-renamed"   // only the name changed
	RequesterKept      = "requester-kept"      // the chat in Ref has a new address, which was not applied

	RequesterRemovedInChat = "requester-removed-in-chat" // the chat in Ref lost its address, but the ticket did not
)

const (
	addressArrow = " → "
	noAddress    = "–"
)

// recordRequester adds a thread entry if the requester of t differs from the given former one.
func (s *state) recordRequester(t *Ticket, oldName, oldEmail string) {
	rememberNames(&t.OtherNames, t.Name, oldName)
	switch {
	case !strings.EqualFold(oldEmail, t.Email):
		what := RequesterChanged
		switch x := s.env.Command.(type) {
		case *SetContact, *OpenTicket:
			what = RequesterCorrected
		case *SetTicketRequester:
			if x.Accept && len(x.Resend) > 0 { // the replies follow, so it is the same patron
				what = RequesterCorrected
			}
		}
		s.addSystemEntry(t, what, cmp.Or(oldEmail, noAddress)+addressArrow+cmp.Or(t.Email, noAddress), 0)
	case oldName != t.Name:
		s.addSystemEntry(t, RequesterRenamed, "", 0)
	}
}

// requesterAddresses returns the addresses in e if it is about a change of address.
func (e *TicketEntry) requesterAddresses() []string {
	if e.What != RequesterChanged && e.What != RequesterCorrected && e.What != SentToOldAddress {
		return nil
	}
	return strings.Split(e.Text, addressArrow)
}

// RemovesAddress reports whether e records that staff removed the requester's address.
func (e *TicketEntry) RemovesAddress() bool {
	addresses := e.requesterAddresses()
	return len(addresses) == 2 && addresses[1] == noAddress
}

// applyChatAddress gives a chat's ticket the chat's new address if the chat controls the ticket.
// Otherwise it tells staff in the thread. previous is the chat's address before the change.
func (s *state) applyChatAddress(t *Ticket, chat *Chat, previous string) {
	switch {
	case t.Masked(), sameAddress(t.Email, chat.Email):
	case s.mayRedirect(t, chat, previous):
		s.redirectTicket(t, chat)
	case !sameAddress(previous, chat.Email):
		first := lastEntryAbout(s.tx, t, RequesterKept) == 0
		s.addSystemEntry(t, RequesterKept, "", chat.Number)
		if first {
			s.stopRepliesForProposal(t)
		}
		s.openForProposal(t)
	}
}
