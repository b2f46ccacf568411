// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

// Query parameters that replace the reply box of a ticket page.
const (
	forwardParam = "forward" // with the Forward form; the value may name a message, as TICKET-ENTRY
	sideParam    = "side"    // with the reply box of the forward that has this number
)

// forwardsData is the part of a ticket page that concerns its forwards.
type forwardsData struct {
	CanForward bool
	Cards      []*forwardCard
	OpenCard   *forwardCard // the forward whose reply box is shown instead of the ticket's

	// UnsentCopy is what a forward's next email includes, if none has been sent. It is set in a card.
	UnsentCopy *desk.TicketEntry

	page url.URL // of the host, without the parameters above
}

// forwardCard is a forward inside its host's thread.
type forwardCard struct {
	Data   *ticketData
	Name   string
	Copy   *desk.TicketEntry // see desk.ForwardIncludedEntry
	Status string
	Time   session.DisplayTime // of Status
	New    bool                // it has a reply that the user has not seen

	FirstMessage uint64 // the entry that can be forwarded to another address, or 0
	CanStop      bool   // it offers Stop waiting

	unread uint64
}

// Disclosed reports whether the team sent one of its emails to the patron too.
func (c *forwardCard) Disclosed() bool {
	return slices.ContainsFunc(c.Data.Entries, func(e entryView) bool { return e.Disclosed != "" })
}

// cardPage lets the templates for a ticket's thread and reply box render a forward.
type cardPage struct {
	Key  string
	Who  any
	Data *ticketData
	Card *forwardCard
}

// Page returns the template data for the card, given the page's form key and user.
func (c *forwardCard) Page(key string, who any) cardPage { return cardPage{key, who, c.Data, c} }

// PageURL returns the URL of the host's page with its own reply box.
func (d forwardsData) PageURL() string { return d.page.String() }

// ListQuery returns the query string that names the page's list. A form whose response may be a page,
// instead of a redirect, needs it in its action: that URL is the Referer of the next form.
func (d forwardsData) ListQuery() string { return querySuffix(d.page.RawQuery) }

// RedactURL returns the link to the redaction page for a message.
func (d forwardsData) RedactURL(ticket, entry uint64) string {
	d.page.Path = ticketURL(ticket) + "/redact"
	return d.URLWith("entry", entry)
}

// URLWith is like PageURL, with a query parameter added.
func (d forwardsData) URLWith(name string, value any) string {
	query := d.page.Query()
	query.Set(name, fmt.Sprint(value))
	d.page.RawQuery = query.Encode()
	return d.page.String()
}

// Forwardable reports whether the entry's menu offers Forward.
func (x entryView) Forwardable() bool {
	unsent := x.TicketEntry.Mail == desk.OutUndone || x.TicketEntry.Held != desk.NotHeld
	return x.N != 0 && !x.System && !x.Note && !x.Auto && !x.Aside && !unsent
}

// forwardTarget returns the number of the ticket whose page shows ticket n. If n is a forward, it is
// returned too.
func (p *Pages) forwardTarget(r *http.Request, who *session.Identity, n uint64) (page, forward uint64, err error) {
	t, err := session.Read(p.Service, r, who, desk.Reader.Ticket, n)
	if err != nil || t.Parent == 0 {
		return n, 0, err
	}
	return t.Parent, n, nil
}

// readForwards adds the forwards to a ticket page. requested is the forward whose number was in the
// request's path, or 0, and typed its submitted reply.
func (p *Pages) readForwards(
	rd desk.Reader, r *http.Request, who *session.Identity, t *ticketData, requested uint64, typed replyForm,
) error {
	page, err := url.Parse(returnURL(r, t.Number))
	if err != nil {
		return err
	}
	t.page = *page
	t.CanForward = rd.CanForward(t.Ticket)

	awaited := rd.AwaitedForwards(t.Ticket)
	for _, forward := range rd.Forwards(t.Ticket) {
		card, err := p.readCard(rd, t, forward, who.Account)
		if err != nil {
			return err
		}
		isThis := func(f *desk.Ticket) bool { return f.Number == forward.Number }
		card.CanStop = slices.ContainsFunc(awaited, isThis)
		t.Cards = append(t.Cards, card)

		open := r.URL.Query().Get(sideParam) == fmt.Sprint(forward.Number)
		if forward.Number == requested {
			card.Data.replyForm = typed
			open = open || typed.Error != "" || typed.version != 0 || len(typed.files) > 0 || card.Data.Draft.HasReply()
		}
		if open && !forward.Masked() {
			t.OpenCard = card
		}
	}
	t.placeCards()

	if t.OpenCard == nil {
		p.readForwardForm(rd, r, t)
	} else {
		p.readReplyBox(rd, t.OpenCard.Data)
	}
	return nil
}

// readCard loads a forward with all its messages.
func (p *Pages) readCard(rd desk.Reader, host *ticketData, forward *desk.Ticket, me string) (*forwardCard, error) {
	entries, err := rd.Entries(forward.Number, 0, 0)
	if err != nil {
		return nil, err
	}

	t := &ticketData{Ticket: forward, Seen: host.Seen, Departments: host.Departments}
	t.page = host.page
	t.Spam = host.Spam
	t.Draft = readDraft(rd, forward.Number)
	t.UnsentCopy = rd.UnsentForwardEntry(forward, forward.Entries+1)
	p.readPeople(rd, t, me)
	p.readDelivery(rd, t)

	card := &forwardCard{Data: t, Name: cmp.Or(forward.Name, forward.Email, "an outside team"), New: forward.UnreadFor(me) > 0}
	card.unread = forward.UnreadFor(me)
	if len(entries) > 0 {
		card.Copy = entries[0]
		entries = entries[1:]
	}

	if i := slices.IndexFunc(entries, func(e *desk.TicketEntry) bool { return canForwardAgain(forward, e) }); i >= 0 {
		card.FirstMessage = entries[i].N
	}

	slices.Reverse(entries)
	if err := p.readEntries(rd, t, entries); err != nil {
		return nil, err
	}
	card.summarize()
	return card, nil
}

// summarize sets the card's status from its latest message, and collapses staff's messages that have
// been answered.
func (c *forwardCard) summarize() {
	answered := false
	for i := range slices.Backward(c.Data.Entries) {
		e := &c.Data.Entries[i]
		if c.Status == "" && e.TicketEntry.What == desk.ForwardAbandoned {
			c.Status = "Not waiting"
			c.Time = e.Time
		}
		if e.System || e.Auto || e.LeftOut {
			continue
		}

		if c.Status == "" {
			c.Status = cmp.Or(e.Mail, "Replied")
			c.Time = e.Time
		}
		if answered && e.Staff && !e.CanUndo && !e.Resend {
			e.fold()
		}
		answered = answered || !e.Staff
	}
}

// placeCards puts each card in the place of the newest entry about it, and removes the others.
func (t *ticketData) placeCards() {
	for _, card := range t.Cards {
		for i, e := range slices.Backward(t.Entries) {
			if e.IsForwardEvent() && e.Ref == card.Data.Number {
				t.Entries[i].Card = card
				break
			}
		}
	}
	t.Entries = slices.DeleteFunc(t.Entries, func(e entryView) bool { return e.IsForwardEvent() && e.Card == nil })
}
