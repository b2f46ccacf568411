// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// ReplyTicket emails a reply to a ticket's patron. The email is held briefly, so that UndoReply can
// withdraw it. An unassigned ticket is assigned to the author. It fails with NewerMessage if the
// ticket has entries that the author hasn't seen, and with Conflict (Field "draft") if Draft is superseded.
type ReplyTicket struct {
	Ticket uint64
	Text   string
	Cc     []string    // additional recipients, who are added to the ticket
	State  TicketState // the ticket's resting state; front ends always set it, see withState
	Resend string      // as PostChatMessage.Resend
	To     []string    `since:"4"` // chosen from Reader.Correspondents and Cc; empty = the defaults plus Cc
	Seen   uint64      `since:"4"` // as SetTicketState.Seen
	Draft  uint64      `since:"4"` // Draft.Version of the draft being sent; 0 = none
	Quote  QuoteChoice `since:"7"`

	Formatted bool `since:"7"` // as TicketEntry.Formatted
	Holding   bool `since:"9"` // as ReplyOptions.Holding
}

func (x *ReplyTicket) apply(s *state) (Result, error) {
	undo := s.beginSend(x.Ticket, x.State, x.Cc)
	result, err := x.send(s, nil)
	s.finishSend(undo, result)
	return result, err
}

// send applies the command. A non-nil to overrides the selected recipients.
func (x *ReplyTicket) send(s *state, to []string) (Result, error) {
	if err := firstError(checkBody(x.Text, FieldText, false), checkShort(x.Resend, "resend", 64)); err != nil {
		return Result{}, err
	}

	x = x.withState(s)
	if !slices.Contains(ticketStates(), x.State) || x.State == TicketNew {
		return Result{}, refuseField(Invalid, FieldState)
	}
	if err := checkCc(x.Cc); err != nil {
		return Result{}, err
	}

	t, err := s.ticketToAnswer(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	if err := checkReachable(s.tx, t, x.Text); err != nil {
		return Result{}, err
	}
	if err := t.checkNewAddresses(x.Cc...); err != nil {
		return Result{}, err
	}
	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}

	if err := s.checkNoUnseenEntries(t, x.Seen, true); err != nil {
		return Result{}, err
	}

	if err := checkDraftVersion(x.Draft, s.draft(t, s.staffActor()).Version); err != nil {
		return Result{}, err
	}

	if to == nil {
		to, err = x.recipients(s, t)
		if err != nil {
			return Result{}, err
		}
	}

	me := s.staffActor()
	if x.State == TicketClosed {
		t.HandedOverBy = ""
	}
	if t.Assignee == "" && me != "" && t.Parent == 0 && !t.StaysOpenAfterReply(me) {
		t.Assignee = me
		s.emitTicket(t, Event{Kind: TicketAssigned, Staff: me, To: me})
	}

	t.markAnswered()

	// A message to a third party doesn't make the ticket pending.
	forPatron := slices.ContainsFunc(s.withMerged(t), func(part *Ticket) bool { return containsAddress(to, part.Address()) })
	if forPatron || x.State != TicketPending {
		s.setRestingState(t, x.State)
	}

	answer := TicketEntry{By: me, Text: x.Text, Quote: x.Quote, HoldUntil: s.now.Add(s.timeout(TimeoutMailHold))}
	answer.Formatted = x.Formatted
	answer.Holding = x.Holding || containsHoldingReply(s.tx, t, me, x.Text)
	answer.closes = x.State == TicketClosed && t.Parent == 0
	result, err := s.sendAnswer(t, answer, to)
	if err != nil {
		return Result{}, err
	}

	s.dropSent(t, x.Draft, (*Draft).clearReply)
	s.recordResend(x.Resend, result)
	return result, nil
}

// withState returns the command with State defaulted to TicketPending.
//
// Releases up to level 2 filled in the state before hashing the command for its idempotency key.
// The stored hash therefore includes the state, and a retry without one fails with Conflict (Field
// "key"). All nodes must store the same hash and return the same result, so this quirk is
// permanent.
func (x *ReplyTicket) withState(s *state) *ReplyTicket {
	if x.State != "" {
		return x
	}

	filled := *x
	filled.State = TicketPending
	if s.env.Command == Command(x) { // not when SendDraft made the answer
		s.env.Command = &filled
	}
	return &filled
}

// UndoReply withdraws an answer while its mail is held. It returns to its author's draft, and the
// ticket gets back the values that it had before (see ticket_undo.go). The result's Value may be
// UndoneForward, UndoneJoined, UndonePartly, UndoneContact or UndoneRedirect. Its Chat is a missed chat
// that needs follow-up again.
type UndoReply struct{ Ticket, Entry uint64 }

func (x *UndoReply) apply(s *state) (Result, error) {
	t, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Result{}, err
	}

	if e.IsCcCopy() { // the original may have been resent
		e = remainingCopies(s.tx, e)[0]
	}

	m := s.mailOut(e.MailID)
	cancelled := m != nil && m.WasCancelled()
	if e.Purpose != MailAnswer || (e.Mail != OutToCompose && e.Mail != OutQueued && !cancelled) {
		return Result{}, refuseField(Ended, FieldEntry)
	}

	if s.now >= e.HoldUntil || (m != nil && m.State != OutQueued && !cancelled) {
		return Result{}, &Error{Code: Ended, Field: FieldEntry, At: e.HoldUntil}
	}

	return s.undoSend(t, e), nil
}

// withdraw cancels the mail of an answer that hasn't been sent.
func (s *state) withdraw(e *TicketEntry) {
	if m := s.mailOut(e.MailID); m != nil {
		s.removeMail(m)
	}
	s.dropSMS(e)
	s.revertReasons(e)
	s.uncountReply(e)
	s.markAnswerChanged(e)
	e.Mail = OutUndone
	e.MailID = 0
	put(s, e)
	s.summarizeUnsent(e)
}

// entry loads a ticket that the actor may handle, following merges, and entry n of the original
// ticket. Merging does not move entries.
func (s *state) entry(ticket, n uint64) (*Ticket, *TicketEntry, error) {
	t, err := s.conversation(ticket)
	if err != nil {
		return nil, nil, err
	}

	e := get[TicketEntry](s, entryKey(ticket, n))
	if e == nil {
		return nil, nil, refuseField(NotFound, FieldEntry)
	}
	return t, e, nil
}

// AddNote adds a note that only staff see.
type AddNote struct {
	Ticket uint64
	Text   string
	Resend string // as PostChatMessage.Resend
	Draft  uint64 `since:"4"` // as ReplyTicket.Draft

	// DraftReply marks Text as the actor's unsent reply, which colleagues may then use in theirs.
	DraftReply bool `since:"18"`
	Formatted  bool `since:"18"` // as TicketEntry.Formatted; only with DraftReply
}

func (x *AddNote) apply(s *state) (Result, error) {
	if err := firstError(checkBody(x.Text, FieldText, false), checkShort(x.Resend, "resend", 64)); err != nil {
		return Result{}, err
	}

	t, err := s.ticket(x.Ticket)
	if err != nil {
		return Result{}, err
	}
	if result, ok := s.resentReply(x.Resend); ok {
		return result, nil
	}
	if err := checkDraftVersion(x.Draft, s.draft(t, s.staffActor()).Version); err != nil {
		return Result{}, err
	}

	result := s.addEntry(t, TicketEntry{
		Kind:       EntryNote,
		From:       FromStaff,
		By:         s.staffActor(),
		Text:       x.Text,
		DraftReply: x.DraftReply,
		Formatted:  x.DraftReply && x.Formatted,
	})
	s.dropSent(t, x.Draft, (*Draft).clearNote)
	s.recordResend(x.Resend, result)
	return result, nil
}

// AcceptHeldEntry accepts a held email: its sender becomes a participant, and the ticket waits for
// staff.
type AcceptHeldEntry struct{ Ticket, Entry uint64 }

func (x *AcceptHeldEntry) apply(s *state) (Result, error) {
	t, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Result{}, err
	}
	if e.Held == NotHeld {
		return Result{Ticket: t.Number, Entry: e.N}, nil
	}
	return s.admitHeldEntry(t, e)
}

// admitHeldEntry processes a held email as if it had never been held.
func (s *state) admitHeldEntry(t *Ticket, e *TicketEntry) (Result, error) {
	if err := t.checkNewAddresses(e.Email); err != nil {
		return Result{}, err
	}

	own := s.loadTicket(e.Ticket)
	omitsUnticked := false // Undo send must not tick them again
	switch {
	case e.From != FromPatron: // a colleague's answer
	case own.Email == "":
		own.Email = e.Email
		s.recordRequester(own, own.Name, "")
	case e.JoinsAsOptionalRecipient():
		own.addListed([]string{e.Email})
		if !own.HasParticipant(e.Email) {
			return Result{}, refuseField(Busy, FieldCc)
		}
		if isGroup(e.Email, e.Others) && !isGroup(e.Email, own.Others) {
			own.Others = append(slices.Clone(own.Others), OtherAddress{Kind: AddressGroup, Email: e.Email})
		}
	case own.tracksOmittedCc() && own.HasParticipant(e.Email): // accepting an email does not select its sender again
		s.markLaterEmail(own, e)
		omitsUnticked = slices.ContainsFunc(own.Listed, func(a string) bool { return !e.HasSenderOrRecipient(a) })
	case !containsAddress(own.Recipients(), e.Email) && len(own.Cc) >= MaxCc:
		return Result{}, refuseField(Busy, FieldCc)
	default:
		own.addCc([]string{e.Email})
		e.NewSender = own.tracksOmittedCc()
	}

	e.Held = NotHeld
	selected := len(own.Cc)
	s.deselectOmittedCc(own, e)
	if e.NewSender && (len(own.Cc) < selected || omitsUnticked) {
		e.DeselectedSeq = s.meta.Seq + 1 // of this command's first event
	}

	s.releaseMail(e)
	s.updateWaits(own, e)
	put(s, e)
	put(s, own)

	result := s.updateState(t).and(s.saveTicket(t, ValueAdmitted, ""))
	s.notifyAssignee(own, StaffReplied, e.N)
	result.Entry = e.N
	return result, nil
}

// ResendEntry resends an email that failed or may not have arrived, to its original recipients (see
// resendTo).
type ResendEntry struct {
	Ticket, Entry uint64
	To            []string `since:"5"` // recipients shown to the actor, see checkRecipientsSeen; empty = no check
}

func (x *ResendEntry) apply(s *state) (Result, error) {
	t, e, err := s.entry(x.Ticket, x.Entry)
	if err != nil {
		return Result{}, err
	}

	switch {
	case !canResend(s.tx, e):
		return Result{}, refuseField(Conflict, FieldEntry)
	case len(s.resendTo(t, e)) == 0:
		return Result{}, refuse(NeedsEmail)
	}

	if t.BySMS() {
		if err := checkSMS(s.tx, t, ""); err != nil {
			return Result{}, err
		}
	}
	if err := s.checkForwardRecipients(t, s.resendTo(t, e)); err != nil {
		return Result{}, err
	}
	if err := checkRecipientsSeen(x.To, s.resendTo(t, e)); err != nil && len(x.To) > 0 {
		return Result{}, err
	}

	if t.Parent != 0 {
		s.endReasons(t.Number, func(r OpenReason) bool { return r.awaitsTeam() && r.causedBy(e) })
		s.addReason(ReasonAwaitsTeam, e)
	}

	result := s.sendAgain(t, e)
	result.Entry = e.N
	return result, nil
}

// sendAgain requests a new email for an entry.
func (s *state) sendAgain(t *Ticket, e *TicketEntry) Result {
	e.Recipients = s.resendTo(t, e)
	e.Mail = OutToCompose
	e.MailID = 0
	e.HoldUntil = 0
	s.dispatch(t, e)
	put(s, e)
	if e.Purpose == MailAnswer {
		s.restoreAnswer(e)
	}

	return s.emitMailState(t, e)
}

// rewriteMail is like sendAgain, but keeps HoldUntil so that staff can still withdraw the email.
func (s *state) rewriteMail(t *Ticket, e *TicketEntry) {
	hold := e.HoldUntil
	s.sendAgain(t, e)
	e.HoldUntil = hold
	put(s, e)
}
