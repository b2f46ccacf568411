// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/ops/ticketops"
	"refdesk/gateway/wording"
)

// correspondentView is a possible recipient in the reply form.
type correspondentView struct {
	desk.ReplyPerson
	Why     string // why they are listed; "" for the requester
	Warning string // set if email to this address may not reach the patron
	Waits   bool   // waiting for an answer; set only if there are several correspondents
	InAll   bool   // the All button ticks them: a patron, or one of their Cc recipients
}

// readPeople loads the merged tickets, the staff who are typing, and the requester's other
// open tickets.
func (p *Pages) readPeople(rd desk.Reader, t *ticketData, me string) {
	t.MergeOffers = readMergeOffers(rd, t.Ticket)
	t.Typists = p.readWriters(rd, t.Ticket)
	for _, o := range rd.OtherOpenTickets(t.Ticket) {
		split := desk.RelatedBySplit(t.Ticket, o)
		unread := o.UnreadFor(me) > 0
		t.AlsoOpen = append(t.AlsoOpen, otherTicket{
			Ticket: o,
			Status: statusLabels[o.List()],
			Ticked: !split && !unread && desk.SamePatron(t.Ticket, o),
			Split:  split,
			New:    unread,
		})
	}

	t.parts = withParts(rd, t.Ticket)
}

// readRecipients loads the reply box's checkboxes, with the selection of a rejected reply or the draft.
func (t *ticketData) readRecipients(rd desk.Reader) {
	who := rd.ReplyRecipients(t.Ticket, t.Draft)
	t.listCorrespondents(who.People)

	for _, p := range who.People {
		if p.Overlooked && (who.ThirdPartyMessage == nil || !desk.SameAddress(who.ThirdPartyMessage.Email, p.Email)) {
			t.Overlooked = append(t.Overlooked, p.Warning())
		}
	}
	if who.ThirdPartyMessage != nil {
		t.SideAuthor = who.ThirdPartyMessage.Email
	}

	chosen := t.Draft.Options.Chosen
	if t.explicitRecipients {
		chosen = !desk.SameAddresses(t.recipients, t.preselected)
	}

	t.restoreRecipients(who.To)
	if !who.IsAmbiguous() {
		t.DefaultTo = strings.Join(rd.DefaultReplyRecipients(t.Ticket), " ")
	} else if !chosen {
		t.untickAll()
	}
}

func (t *ticketData) listCorrespondents(all []desk.ReplyPerson) {
	for _, c := range all {
		x := correspondentView{ReplyPerson: c, Warning: wording.AddressWarning(c.Email, c.Kind)}
		switch offer := wording.AddressSuggestion(c.Kind); {
		case offer != "" && c.Email != t.Address() && !c.Ticked:
			x.Why = offer
			t.Offers = true
		case c.Ticket != t.Number:
			x.Why = fmt.Sprintf("from ticket %d", c.Ticket)
			t.Apart = true
		case c.Email != t.Address() && c.Ticked:
			x.Why = "Cc"
		}

		x.InAll = slices.ContainsFunc(t.parts, func(part *desk.Ticket) bool { return hasAddress(part.Ticked(), c.Email) })
		x.Waits = c.Since != 0 && len(all) > 1
		t.Correspondents = append(t.Correspondents, x)
	}
}

// otherTicket is another ticket of the same address.
type otherTicket struct {
	*desk.Ticket
	Status string
	Ticked bool // preselected for closing together with this ticket
	Split  bool // staff have made them separate tickets
	New    bool // has entries that the user has not read
}

// restoreRecipients restores the recipient selection of a rejected reply, or of the draft, which goes to draftTo.
func (t *ticketData) restoreRecipients(draftTo []string) {
	if d := t.Draft; !t.explicitRecipients {
		t.recipients = draftTo
		if d.HasReply() || d.Options.Chosen {
			t.Also = d.Also
		}

		if d.Options.Chosen {
			t.recipients = d.To
		}
	}

	for i := range t.Correspondents {
		c := &t.Correspondents[i]
		outdated := c.Unticked && hasAddress(t.preselected, c.Email) // the author did not tick them
		c.Ticked = (hasAddress(t.recipients, c.Email) && !outdated) || hasAddress(ticketops.SplitAddresses(t.Also), c.Email)
	}

	// Remove addresses that have a checkbox from the Cc field. Otherwise they would get the reply
	// even when unchecked.
	t.Also = strings.Join(slices.DeleteFunc(ticketops.SplitAddresses(t.Also), func(a string) bool {
		return slices.ContainsFunc(t.Correspondents, func(c correspondentView) bool {
			return strings.EqualFold(a, c.Email)
		})
	}), ", ")
}

// ticked returns the addresses whose checkboxes are selected.
func (t *ticketData) ticked() (to []string) {
	for _, c := range t.Correspondents {
		if c.Ticked {
			to = append(to, c.Email)
		}
	}
	return to
}

func (t *ticketData) untickAll() {
	for i := range t.Correspondents {
		t.Correspondents[i].Ticked = false
	}
}

func hasAddress(list []string, addr string) bool {
	return slices.ContainsFunc(list, func(a string) bool { return strings.EqualFold(a, addr) })
}
