// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"cmp"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

func (s *simulation) messageID() string { return "<" + s.newID() + "@mail.example>" }

func (s *simulation) mailFiles() []desk.MailFile {
	return rarely(s, []desk.MailFile{{
		Name:    s.fileName(),
		Type:    "application/pdf",
		Size:    100,
		Flagged: s.flip(),
	}})
}

func (s *simulation) outgoing(states ...desk.MailState) desk.MailOut {
	return pick(s, func(m *desk.MailOut) bool { return slices.Contains(states, m.State) })
}

// incoming returns an email that refers to no ticket.
func (s *simulation) incoming() *desk.IngestMail {
	text := s.text()
	from := s.email()
	other := desk.OtherAddress{
		Kind: oneOf(s,
			desk.AddressReplyTo, desk.AddressInText, desk.AddressForwarded, desk.AddressForm, desk.AddressGroup),
		Email: s.otherEmail(),
		Name:  s.name(),
	}

	return &desk.IngestMail{
		Group:       oneOf(s, "help", "help", "music"),
		Mailbox:     "INBOX",
		UIDValidity: 1,
		UID:         uint64(len(s.log)),
		DedupeKey:   cmp.Or(rarely(s, s.hash()), s.newHash()),
		Department:  s.department(),
		From:        from,
		FromName:    maybe(s, s.name()),
		ReturnPath:  maybe(s, from),
		Cc:          s.emails(),
		Subject:     s.subject(),
		MessageID:   cmp.Or(rarely(s, s.id()), s.messageID()),
		Locale:      s.locale(),
		Text:        text,
		Truncated:   s.chance(5),
		Blob:        s.newHash(),
		BlobSize:    100,
		BodyHash:    desktest.FileHash(text),
		Files:       s.mailFiles(),
		Kind: cmp.Or(rarely(s, oneOf(s,
			desk.MailAuto, desk.MailList, desk.MailColleague)), desk.MailHuman),
		Auth: cmp.Or(maybe(s, desk.AuthPass), oneOf(s,
			desk.AuthFail, desk.AuthTemp, desk.AuthNone, desk.AuthUnknown)),
		Candidates: rarely(s, []desk.MailCandidate{{Kind: desk.ByForeignID, MessageID: s.id()}}),
		Problems:   rarely(s, []string{"charset"}),
		Silent:     s.chance(10),
		PassedOn:   s.chance(10),
		Others:     rarely(s, []desk.OtherAddress{other}),
		NewSubject: s.chance(15),
		Inline:     s.chance(10),

		RemotePictures: rarely(s, s.upTo(3)),
		NoQueueNotice:  s.chance(10),

		Trimmed:        rarely(s, s.text()),
		MayRepeat:      s.chance(5),
		QuotesRedacted: s.chance(5),
		QuoteMasked:    s.chance(5),
		ThreadSeq:      rarely(s, s.upTo(100)),

		ReportedID: rarely(s, s.id()),
		Date:       desk.Time(rarely(s, s.upTo(100))),

		CharsetAssumed: s.chance(5),

		Addressees:   maybe(s, []string{s.department(), s.department()}),
		MarkedAsSpam: s.chance(5),
		KeepOpen:     s.chance(10),
	}
}

// followUp returns an email that refers to a ticket. It is often from the ticket's requester.
func (s *simulation) followUp() desk.Command {
	ticket := pickAny[desk.Ticket](s)
	entry := pick(s, func(e *desk.TicketEntry) bool { return e.Ticket == ticket.Number })
	candidates := []desk.MailCandidate{
		{Kind: desk.ByToken, Ticket: ticket.Number, Staff: s.chance(10)},
		{Kind: desk.ByOwnID, Ticket: ticket.Number, Entry: entry.N, Staff: s.chance(10)},
		{Kind: desk.ByForeignID, MessageID: cmp.Or(entry.MessageID, s.id())},
		{Kind: desk.ByRef, Ticket: ticket.Number},
		{Kind: desk.BySubject, Ticket: s.ticket()},
	}

	mail := s.incoming()
	if s.flip() && ticket.Email != "" {
		mail.From = ticket.Email
		mail.FromName = personAt(ticket.Email).name
		mail.ReturnPath = ""
	}
	mail.Candidates = append(maybe(s, someOf(s, candidates...)), oneOf(s, candidates...))
	return mail
}

// deliveryReport returns a DSN, another report, or the desk's own copy of an email it sent.
func (s *simulation) deliveryReport() desk.Command {
	sent := pick(s, func(m *desk.MailOut) bool { return s.untidy || m.State == desk.OutSent })

	mail := s.incoming()
	mail.Kind = oneOf(s,
		desk.MailBounce, desk.MailBounce, desk.MailDelayed, desk.MailDelivered, desk.MailOpened, desk.MailComplaint, desk.MailOwn)
	mail.Candidates = []desk.MailCandidate{{
		Kind:   oneOf(s, desk.ByReport, desk.ByOwnID, desk.ByToken),
		Ticket: sent.Ticket,
		Entry:  maybe(s, sent.Entry),
		Mail:   maybe(s, sent.ID),
	}}
	if !s.untidy {
		mail.Candidates = []desk.MailCandidate{{Kind: desk.ByReport, Mail: sent.ID}}
	}
	if sent.Purpose == desk.MailNotice || s.flip() {
		mail.ReportedID = sent.MessageID
	}
	if sent.Purpose == desk.MailNotice {
		mail.Candidates[0].Mail = maybe(s, sent.ID)
	}
	for _, address := range oneOf(s, sent.To, sent.To, ifUntidy(s, s.emails(), nil)) {
		mail.Reports = append(mail.Reports, desk.MailReport{
			Address: address,
			Status:  oneOf(s, "5.1.1", "5.7.1", "4.2.2"),
			Hard:    s.flip(),
		})
	}
	if mail.Kind == desk.MailOwn {
		mail.MessageID = sent.MessageID
	}
	return mail
}

func (s *simulation) notice(to string) *desk.QueueSystemMail {
	return &desk.QueueSystemMail{
		To:        to,
		From:      staffEmail("help"),
		MessageID: s.messageID(),
		Date:      s.now,
		Body:      []byte(s.text()),
		Chat:      maybe(s, optional[desk.Chat](s, nil).Number),
		Deadline:  maybe(s, s.now.Add(day)),
	}
}

func (s *simulation) mailGenerators() []generator {
	return []generator{
		// Receiving
		{3, byNode, func() desk.Command { return s.incoming() }},
		{8, byNode, s.followUp},
		{3, byNode, s.deliveryReport},
		{2, byNode, func() desk.Command {
			member := pickAny[desk.StaffMail](s)
			notice := optional(s, func(m *desk.MailOut) bool { return m.Purpose == desk.MailStaff })
			mail := s.incoming()
			mail.From = cmp.Or(rarely(s, mail.From), staffEmail(member.Account))
			return &desk.IngestStaffMail{
				Mail:    *mail,
				Ticket:  cmp.Or(maybe(s, notice.Ticket), s.ticket()),
				Number:  member.Number,
				Proven:  s.chance(90),
				Note:    s.chance(15),
				Wrong:   rarely(s, desk.NotSentQuote),
				Files:   someOf(s, desk.StaffFile{ID: s.newID(), Hash: s.hash(), Name: s.fileName(), Size: 100, Width: maybe(s, uint64(24))}),
				Answers: someOf(s, notice.MessageID),
			}
		}},

		// Queueing
		{2, byStaff, func() desk.Command { return s.reply() }},
		{1, byNode, func() desk.Command { return s.notice(s.email()) }},
		{6, byNode, func() desk.Command {
			entry := s.outgoingEntry(desk.OutToCompose)
			compose := s.compose(&entry)
			if s.untidy && s.chance(12) {
				compose.Body = nil
				compose.Blob = s.hash()
			}
			return compose
		}},
		{1, byNode, func() desk.Command {
			entry := s.outgoingEntry(desk.OutToCompose)
			return &desk.FailComposition{Ticket: entry.Ticket, Entry: entry.N, From: staffEmail("help"), Why: "attachment lost"}
		}},
		{2, byNode, func() desk.Command {
			notice := pickAny[desk.StaffNotice](s)
			return &desk.QueueStaffNotice{
				Notice:    notice,
				To:        staffEmail(notice.Account),
				From:      staffEmail("help"),
				MessageID: s.messageID(),
				Date:      s.now,
				Body:      []byte(s.text()),
				Seen:      s.seq(),
				Named:     ifUntidy(s, s.emails(), s.storedTicket(notice.Ticket).Ticked()),
			}
		}},

		// Sending
		{1, byNode, func() desk.Command {
			mail := s.outgoing(desk.OutClaimed, desk.OutDataSent, desk.OutOutcomeUnknown)
			if !s.noTarget {
				s.term++ // a new leader takes over
			}
			return &desk.ClaimMail{ID: mail.ID, Term: s.term}
		}},
		{5, byNode, func() desk.Command {
			return &desk.ClaimMail{ID: s.outgoing(desk.OutQueued, desk.OutDeferred).ID, Term: s.term}
		}},
		{10, byNode, func() desk.Command {
			return &desk.ClaimMail{ID: s.outgoing(desk.OutOutcomeUnknown).ID, Term: s.term, Retry: s.chance(90)}
		}},
		{10, byNode, func() desk.Command {
			return &desk.MailDataSent{ID: s.claimedMail(desk.OutClaimed).ID, Term: s.term}
		}},
		{10, byNode, func() desk.Command {
			return &desk.MailOutcomeUnknown{ID: s.claimedMail(desk.OutDataSent).ID, Term: s.term, Why: "connection lost"}
		}},
		{3, byNode, func() desk.Command {
			mail := s.claimedMail(desk.OutDataSent, desk.OutOutcomeUnknown)
			return &desk.MailSent{
				ID:      mail.ID,
				Term:    s.term,
				QueueID: oneOf(s, s.id(), ifUntidy(s, desk.CapturedQueueID, "")),
				Refused: someOf(s, mail.To...),
				Why:     maybe(s, "550 no such user"),
			}
		}},
		{1, byNode, func() desk.Command {
			mail := s.claimedMail(desk.OutClaimed, desk.OutDataSent)
			return &desk.MailDeferred{
				ID:        mail.ID,
				Term:      s.term,
				At:        s.now.Add(time.Minute),
				Why:       "451 try later",
				Uncounted: s.flip(),
				To:        someOf(s, mail.To...),
			}
		}},
		{1, byNode, func() desk.Command {
			return &desk.MailFailed{
				ID:   s.claimedMail(desk.OutClaimed, desk.OutDataSent).ID,
				Term: s.term,
				Why:  oneOf(s, "550 "+s.email(), ifUntidy(s, desk.MailExpiredReason, "554 rejected")),
				Hard: s.flip(),
			}
		}},
		{1, byStaff, func() desk.Command {
			entry := s.outgoingEntry(desk.OutFailed, desk.OutUndone, desk.OutUnconfirmed, desk.OutSent)
			return &desk.ResendEntry{Ticket: entry.Ticket, Entry: entry.N, To: maybe(s, entry.Recipients)}
		}},
		{1, byStaff, func() desk.Command {
			entry := s.outgoingEntry(desk.OutUnconfirmed)
			return &desk.ConfirmMailArrived{Ticket: entry.Ticket, Entry: entry.N}
		}},
	}
}

// claimedMail picks an email that the current leader is sending.
func (s *simulation) claimedMail(states ...desk.MailState) desk.MailOut {
	return pick(s, func(m *desk.MailOut) bool {
		return m.ClaimTerm == s.term && slices.Contains(states, m.State)
	})
}
