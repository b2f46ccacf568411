// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// Once a ticket has a staff reply, only staff who may read the ticket can change its patron's address.
// An address that its chat gets in any other way is a proposal: it stays in Chat.Email, and the ticket
// gets a RequesterKept entry. It lasts until the two agree again, or the address is set on the ticket.

// mayRedirect reports whether the current command may give t its chat's new address.
func (s *state) mayRedirect(t *Ticket, chat *Chat, previous string) bool {
	if !s.mayReadTicket(t) && hasStaffReply(s.tx, t) {
		return false
	}

	if s.env.Actor.Kind == PatronKind {
		setOnTicket := lastEntryAbout(s.tx, t, RequesterChanged) != 0
		return !chat.HadStaffEmail && !setOnTicket && chatControls(s.tx, t, previous)
	}

	// A ticket form that only repeats the chat's address does not approve it.
	_, explicit := s.env.Command.(*SetContact)
	if explicit || !sameAddress(previous, chat.Email) {
		previous = t.Email
	}
	return chatControls(s.tx, t, previous)
}

// mayReadTicket reports whether the actor may read the thread that t is part of.
func (s *state) mayReadTicket(t *Ticket) bool {
	root := s.resolveTicket(t.Number)
	return root != nil && s.authorize(ReadTicket, ticketObject(s.tx, root)) == nil
}

// hasStaffReply reports whether t has a reply that was not withdrawn, even if it failed or is unsent.
func hasStaffReply(src ReadTx, t *Ticket) bool {
	for e := range each[TicketEntry](src, Range{Prefix: string(t.key())}) {
		isReply := e.Purpose == MailAnswer || len(e.answerRecipients()) > 0
		if isReply && e.Mail != OutUndone {
			return true
		}
	}
	return false
}

// openForProposal puts a ticket on the lists, unless the actor can decide on the proposal there.
func (s *state) openForProposal(t *Ticket) {
	if s.mayReadTicket(t) {
		return
	}

	if root := s.resolveTicket(t.Number); root != nil && !root.Masked() {
		s.keepTicketOpen(root)
		s.returnToStaff(root)
		s.updateState(root)
	}
}

// lastEntryAbout returns the number of a ticket's last entry with the given What, or 0.
func lastEntryAbout(src ReadTx, t *Ticket, what string) (n uint64) {
	for e := range each[TicketEntry](src, Range{Prefix: string(t.key())}) {
		if e.What == what {
			n = e.N
		}
	}
	return n
}

// proposedAddress returns the address that is proposed for t, or "".
func proposedAddress(src ReadTx, t *Ticket) string {
	chat := load[Chat](src, chatKey(t.Chat))
	if chat == nil || chat.Email == "" || t.Masked() || sameAddress(t.Email, chat.Email) {
		return ""
	}
	if lastEntryAbout(src, t, RequesterKept) <= lastEntryAbout(src, t, RequesterChanged) {
		return ""
	}
	return chat.Email
}

// emailsToResend returns the entries that accepting a proposal for t sends again. There are none if they
// may be meant for the owner of the current address; see chatControls.
func emailsToResend(src ReadTx, t *Ticket) []*TicketEntry {
	if !chatControls(src, t, t.Email) {
		return nil
	}

	return slices.DeleteFunc(scan[TicketEntry](src, Range{Prefix: string(t.key())}), func(e *TicketEntry) bool {
		return !e.followsRequester()
	})
}

// repliesToResend is emailsToResend without the acknowledgements and what is withheld.
func repliesToResend(src ReadTx, t *Ticket) []*TicketEntry {
	return slices.DeleteFunc(emailsToResend(src, t), func(e *TicketEntry) bool {
		return e.Purpose != MailAnswer || withholdsEntry(src, t, e)
	})
}

// FieldProposal is the Error.Field if a proposal is not the one that the actor was shown.
const FieldProposal = "proposal"

// acceptProposal applies a command that has Accept set. root is the merge root of its ticket.
func (x *SetTicketRequester) acceptProposal(s *state, root *Ticket) (Result, error) {
	t := s.loadTicket(x.Ticket)
	hasNumber := func(e *TicketEntry, n uint64) bool { return e.N == n }
	sameReplies := slices.EqualFunc(repliesToResend(s.tx, t), x.Resend, hasNumber)
	if !sameAddress(proposedAddress(s.tx, t), x.Email) || !sameReplies {
		return Result{}, refuseField(Conflict, FieldProposal)
	}

	old := t.Email
	resends := chatControls(s.tx, t, old)
	s.recordAudience(root)
	s.setRequester(t, t.Name, x.Email)
	s.recordOldAddress(t, old)
	if chat := get[Chat](s, chatKey(t.Chat)); chat != nil {
		s.retireEmail(chat, old, t.Email)
		put(s, chat)
	}
	if resends {
		s.resendToRequester(t)
	}

	return Result{Seq: s.meta.Seq, Ticket: root.Number}.and(s.cancelMailTo(t, old)), nil
}

// AddressProposal is an address that was given in a ticket's chat, and awaits a decision by staff.
type AddressProposal struct {
	Ticket, Chat uint64
	Current      string         // where replies go until then
	Email        string         // the proposed address
	Replies      []*TicketEntry // what accepting it resends, oldest first
}

// AddressProposals returns the proposals for a ticket and those merged into it.
func (r Reader) AddressProposals(t *Ticket) (proposals []AddressProposal) {
	if !r.canReadTicket(t) || r.who.Kind == APIKeyKind {
		return nil
	}

	for _, part := range withMerged(r.src, t) {
		if email := proposedAddress(r.src, part); email != "" {
			proposals = append(proposals, AddressProposal{
				Ticket:  part.Number,
				Chat:    part.Chat,
				Current: part.Email,
				Email:   email,
				Replies: withText(r.src, repliesToResend(r.src, part)),
			})
		}
	}
	return proposals
}

// AddressAwaitsStaff reports whether a chat's patron gave an address that its ticket did not take. It is
// false unless a node asks.
func (r Reader) AddressAwaitsStaff(number uint64) bool {
	chat := load[Chat](r.src, chatKey(number))
	t := ticketOf(r.src, number)
	return r.who.Kind == NodeKind && chat != nil && t != nil && chat.EmailFromPatron && proposedAddress(r.src, t) != ""
}
