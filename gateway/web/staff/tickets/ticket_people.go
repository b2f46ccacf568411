// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
	"refdesk/gateway/wording"
)

// correspondentView is somebody who can get an answer, as the form shows them.
type correspondentView struct {
	desk.Correspondent
	Why     string // they are here, in words; "" for the requester
	Warning string // an answer there may miss the patron, in words
	Waits   bool   // for an answer, which others may not
}

// readPeople reads who can get the answer, who is writing one, and what else the requester has asked.
func (p *Pages) readPeople(rd desk.Reader, t *ticketData, me string) {
	t.Writers = p.readWriters(rd, t.Ticket)
	for _, o := range rd.AlsoOpen(t.Ticket) {
		split, unread := desk.SplitApart(t.Ticket, o), o.UnreadFor(me) > 0
		t.AlsoOpen = append(t.AlsoOpen, otherTicket{Ticket: o, Ticked: !split && !unread && samePerson(t.Ticket, o), Split: split, New: unread})
	}
	all := rd.Correspondents(t.Ticket)
	for _, c := range all {
		x := correspondentView{Correspondent: c, Warning: wording.AddressWarning(c.Email, c.Kind)}
		switch offer := wording.AddressOffer(c.Kind); {
		case offer != "" && c.Email != t.Email && !c.Ticked:
			x.Why, t.Offers = offer, true
		case c.Ticket != t.Number:
			x.Why, t.Apart = fmt.Sprintf("of ticket %d", c.Ticket), true
		case c.Email != t.Email && c.Ticked:
			x.Why = "in copy"
		}
		x.Waits = c.Since != 0 && len(all) > 1
		t.Correspondents = append(t.Correspondents, x)
	}
}

// otherTicket is another open ticket of the same address.
type otherTicket struct {
	*desk.Ticket
	Ticked bool // closed together with this one, unless somebody unticks it
	Split  bool // staff have made them separate tickets
	New    bool // the person hasn't read what came in last
}

// samePerson reports whether two tickets of one address are surely of one person. Several may share an address, and anybody can have typed it
// in a chat.
func samePerson(a, b *desk.Ticket) bool {
	typed := func(t *desk.Ticket) bool { return t.Chat != 0 && !t.Verified }
	return a.Identity() == b.Identity() && !typed(a) && !typed(b) && (a.Name == "" || b.Name == "" || strings.EqualFold(a.Name, b.Name))
}

// Unmerge is POST /tickets/{ticket}/unmerge: a ticket that was merged goes on by itself again.
func (p *Pages) Unmerge(w http.ResponseWriter, r *http.Request, who *session.Identity, n uint64) error {
	return p.change(w, r, who, n, &desk.UnmergeTicket{Ticket: n}, "The ticket is separate again.")
}

// keepTicks has the form show whom its answer was for: one that comes back, or a draft.
func (t *ticketData) keepTicks() {
	if d := t.Draft; !t.ticks && d.Text() != "" {
		t.ticked, t.Also = d.To, d.Also
		t.ticks = d.Also != "" || slices.ContainsFunc(t.Correspondents, func(c correspondentView) bool { return hasAddress(d.To, c.Email) })
	}
	for i := range t.Correspondents {
		if c := &t.Correspondents[i]; t.ticks {
			c.Ticked = hasAddress(t.ticked, c.Email) || hasAddress(addresses(t.Also), c.Email)
		}
	}
	// Who has a tick isn't in the field too, or they would get the answer although the tick was taken off.
	t.Also = strings.Join(slices.DeleteFunc(addresses(t.Also), func(a string) bool {
		return slices.ContainsFunc(t.Correspondents, func(c correspondentView) bool { return strings.EqualFold(a, c.Email) })
	}), ", ")
}

func hasAddress(list []string, addr string) bool {
	return slices.ContainsFunc(list, func(a string) bool { return strings.EqualFold(a, addr) })
}
