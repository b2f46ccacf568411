// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

const omittedCcPromise = "Omitted Cc"

// omittedCc checks that a Cc whom the requester has left off an email gets no reply to that requester
// until a person chooses them again. A new sender who joins as a default recipient may be the requester
// at a second address, so their emails count too. It also checks where the drafts would go.
type omittedCc struct {
	noHooks
	s       *simulation
	omitted []omission
}

type omission struct {
	ticket        uint64
	requester, cc string
}

func (p *omittedCc) after(o outcome) {
	p.omitted = slices.DeleteFunc(p.omitted, func(x omission) bool { return hasAddress(chosenBy(o.Command, x.requester), x.cc) })
	for before, e := range written[desk.TicketEntry](o) {
		arrived := e.Held == desk.NotHeld && (before.N == 0 || before.Held != desk.NotHeld)
		if arrived && e.Kind == desk.EntryMailIn && e.From == desk.FromPatron && !e.Auto {
			p.recordOmissions(o, e)
		}
	}
	p.omitted = slices.DeleteFunc(p.omitted, p.hasLapsed)

	for _, x := range p.omitted {
		for before, e := range written[desk.TicketEntry](o) {
			if before.N == 0 && e.Ticket == x.ticket && e.Purpose == desk.MailAnswer {
				p.checkRecipients(x, e.Recipients)
			}
		}

		root := p.s.thread(x.ticket)
		for _, stored := range matching(p.s, func(d *desk.Draft) bool { return d.Ticket == root.Number && d.HasReply() }) {
			d := p.s.ownDraft(desk.StaffActor(stored.Account, ""), root.Number)
			p.checkRecipients(x, p.s.reader().ReplyRecipients(root, d).To)
		}
	}
}

// chosenBy returns the addresses that staff, or the requester, select with a command.
func chosenBy(command desk.Command, requester string) []string {
	switch x := command.(type) {
	case *desk.ReplyTicket:
		return slices.Concat(x.To, x.Cc)
	case *desk.ReplyWithFiles:
		return chosenBy(&x.Reply, requester)
	case *desk.OpenTicket:
		return x.Cc
	case *desk.SaveDraft:
		return slices.Concat(x.To, x.Options.Cc)
	case *desk.SendDraft:
		return strings.Fields(x.To)
	case *desk.SetTicketRequester:
		return x.AddCc
	case *desk.IngestMail:
		if desk.SameAddress(x.From, requester) && x.Auth == desk.AuthPass {
			return x.Cc
		}
	}
	return nil
}

func (p *omittedCc) recordOmissions(o outcome, e *desk.TicketEntry) {
	for t, after := range written[desk.Ticket](o) {
		joins := !t.HasParticipant(e.Email) && hasAddress(after.Cc, e.Email)
		if t.Number != e.Ticket || t.Parent != 0 || t.Spam || !(joins || p.hasJoinedBefore(e) || desk.SameAddress(t.Email, e.Email)) {
			continue
		}

		for _, address := range t.Cc {
			if !e.HasSenderOrRecipient(address) {
				p.omitted = append(p.omitted, omission{t.Number, t.Email, address})
			}
		}
	}
}

// hasJoinedBefore reports whether another email has made the sender of e a default recipient of its ticket.
func (p *omittedCc) hasJoinedBefore(e *desk.TicketEntry) bool {
	isFirst := func(first *desk.TicketEntry) bool {
		return first.Ticket == e.Ticket && first.N != e.N && first.NewSender && desk.SameAddress(first.Email, e.Email)
	}
	return !e.JoinsAsOptionalRecipient() && len(matching(p.s, isFirst)) > 0
}

// hasLapsed reports whether the ticket's people have changed, the address is a recipient of another
// ticket in the thread, or staff have typed it into a draft.
func (p *omittedCc) hasLapsed(x omission) bool {
	t := p.s.storedTicket(x.ticket)
	root := p.s.thread(x.ticket)
	elsewhere := slices.ContainsFunc(append([]uint64{root.Number}, root.Parts...), func(n uint64) bool {
		return n != x.ticket && hasAddress(p.s.storedTicket(n).Recipients(), x.cc)
	})
	typed := matching(p.s, func(d *desk.Draft) bool { return d.Ticket == root.Number && hasAddress(d.Options.Cc, x.cc) })
	return !desk.SameAddress(t.Email, x.requester) || !t.HasParticipant(x.cc) || elsewhere || len(typed) > 0
}

func (p *omittedCc) checkRecipients(x omission, to []string) {
	p.s.reached[omittedCcPromise]++
	if hasAddress(to, x.requester) && hasAddress(to, x.cc) {
		p.s.fail(omittedCcPromise, "a reply in ticket %d goes to %s, whom %s had omitted", x.ticket, x.cc, x.requester)
	}
}
