// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// fixedContacts returns the permanent contacts: the bot, the departments, the colleagues, and those that the account's clients
// have added. They have the names and groups that the account has given them.
func (m *member) fixedContacts(r desk.Reader) []contact {
	d := m.r.domains
	out := []contact{{jid: d.Bot(), name: "Desk", subscription: "both", groups: []string{groupDesk}}}
	for _, x := range m.r.allDepartments() {
		if jid, ok := d.DepartmentAddress(x.id); ok {
			out = append(out, contact{jid: jid, name: x.name, subscription: "to", groups: []string{groupDesk}})
		}
	}
	libraries := r.Libraries()
	for _, p := range r.StaffList() {
		if p.Account != m.account && !p.Disabled {
			out = append(out, contact{jid: d.Account(p.Account), name: p.Name, subscription: "both", groups: staffGroups(p, libraries)})
		}
	}
	for _, x := range r.AccountItems(xmpp.NSRoster) {
		k, ok := decodeContact(x)
		if !ok {
			continue
		}
		if i := slices.IndexFunc(out, func(o contact) bool { return o.jid == k.jid }); i >= 0 {
			out[i].name, out[i].groups = cmp.Or(k.name, out[i].name), k.groups
		} else {
			out = append(out, k)
		}
	}
	return out
}

// A closed chat stays on the list of those who had a part in it: its window may still be open, and needs a name.
const (
	keepClosed = time.Hour
	maxClosed  = 50 // per department
)

// chatContact returns a chat as a contact, or a zero contact if it doesn't belong on the account's list.
func (m *member) chatContact(r desk.Reader, chat *desk.Chat) (contact, error) {
	l := m.linesIn(r)
	if l != nil && onLine(l, chat, hasPart(chat, m.account)) {
		return contact{}, nil
	}
	group := groupWaiting
	switch {
	case chat.State == desk.Waiting:
	case chat.State == desk.Claimed && hasPart(chat, m.account):
		group = groupMine
	case chat.State == desk.Claimed && chat.Offer.To == m.account:
	case chat.State == desk.Closed && hasPart(chat, m.account) && m.r.now().Sub(chat.ClosedAt) < keepClosed:
		group = groupMine
	default:
		return contact{}, nil
	}
	name, err := chatName(r, chat, m.account)
	return contact{
		jid: m.r.domains.ChatAddress(chat.Number), name: name, subscription: "to", groups: []string{group}, closed: chat.State == desk.Closed, chat: chat.Number,
	}, err
}

// conversations returns the temporary contacts of the account: chats and tickets.
func (m *member) conversations(r desk.Reader) (out []contact, err error) {
	closed := r.ClosedChats(m.account, m.r.now().Add(-keepClosed), maxClosed)
	for _, chat := range slices.Concat(closed, r.Chats(desk.ChatFilter{State: desk.Waiting}), r.Chats(desk.ChatFilter{Party: m.account})) {
		k, err := m.chatContact(r, chat)
		if err != nil {
			return nil, err
		}
		if k.jid != "" {
			out = append(out, k)
		}
	}
	lines, err := m.lineContacts(r)
	if err != nil {
		return nil, err
	}
	out = append(out, lines...)
	tickets, err := m.listedTickets(r)
	for _, ticket := range tickets {
		out = append(out, m.ticketContact(ticket))
	}
	return out, err
}

// readRoster reads the complete contact list, and remembers it as the one that the clients have.
func (m *member) readRoster(ctx context.Context) ([]contact, bool) {
	all, ok := read(ctx, m, func(r desk.Reader) ([]contact, error) {
		conversations, err := m.conversations(r)
		return append(m.fixedContacts(r), conversations...), err
	})
	if !ok {
		return nil, false
	}
	clear(m.chats)
	clear(m.closed)
	clear(m.busy)
	list := make(map[string]uint64, len(all))
	for _, k := range all {
		list[k.jid] = k.hash()
		m.notePart(k)
	}
	m.roster = m.r.roster.compress(list, m.r.domains.IsConversation)
	return all, true
}

// setChatItem answers a client that edits a chat's contact. Closed chats can be removed from the list; all others come back
// unchanged.
func (m *member) setChatItem(ctx context.Context, c *client, number uint64, remove bool) {
	jid := m.r.domains.ChatAddress(number)
	if _, closed := m.closed[number]; closed && remove {
		delete(m.closed, number)
		m.updateContact(jid, contact{})
		return
	}
	m.roster.remove(jid)
	m.refreshChat(ctx, number)
	if remove {
		c.say(m.r.domains.Bot(), "A chat stays on the list while it is waiting or yours. To take it off, release, close or decline it.")
	}
}

// notePart records whether a contact is a chat that the account has, or had, a part in.
func (m *member) notePart(k contact) {
	switch {
	case k.line != 0 && k.closed:
		delete(m.busy, k.line)
	case k.chat == 0:
	case k.closed:
		m.closed[k.chat] = m.r.now()
	case slices.Contains(k.groups, groupMine):
		m.chats[k.chat] = true
		if k.line != 0 {
			m.busy[k.line] = true
		}
	}
}

// dropClosed removes chats from the list that were closed long ago.
func (m *member) dropClosed(ctx context.Context) {
	for n, at := range m.closed {
		if m.r.now().Sub(at) >= keepClosed {
			m.refreshChat(ctx, n)
		}
	}
}

// refreshChat updates a chat's contact.
func (m *member) refreshChat(ctx context.Context, number uint64) {
	k, ok := read(ctx, m, func(r desk.Reader) (contact, error) {
		chat, err := optional(r.Chat(number))
		if chat == nil {
			return contact{}, err
		}
		return m.chatContact(r, chat)
	})
	if ok {
		delete(m.chats, number)
		delete(m.closed, number)
		m.updateContact(m.r.domains.ChatAddress(number), k)
		m.refreshLines(ctx)
	}
}

// updateContact pushes the contact of an address if it is new or has changed. If there is none, it removes the address from the
// list.
func (m *member) updateContact(jid string, k contact) {
	if k.jid == "" && m.roster.get(jid) == 0 {
		return
	}
	show := func() {
		m.broadcastPresence(func(to string) *element.Element { return m.conversationPresence(jid, k.jid != "" && !k.closed, to) })
	}
	if k.jid == "" {
		show()
		m.pushRemoval(jid)
	} else if m.pushIfChanged(k) {
		show() // after each change: some clients lose the presence of a contact that goes to another group
	}
}

// conversationPresence returns the presence of a chat or a ticket: available if somebody can be reached there.
func (m *member) conversationPresence(jid string, open bool, to string) *element.Element {
	if !open {
		return xmpp.Presence(xmpp.Unavailable, jid+"/patron", to)
	}
	return xmpp.Available(jid+"/patron", to, "", "").Add(m.r.entities.chat.caps)
}

// refreshFixed updates the permanent contacts.
func (m *member) refreshFixed(ctx context.Context) {
	fixed, ok := get(ctx, m, m.fixedContacts)
	if !ok {
		return
	}
	listed := map[string]bool{}
	for _, k := range fixed {
		listed[k.jid] = true
		m.pushIfChanged(k)
	}
	for _, jid := range slices.Collect(m.roster.all()) {
		if !m.r.domains.IsConversation(jid) && !listed[jid] {
			m.pushRemoval(jid)
		}
	}
}

// pushIfChanged pushes a contact unless the clients already have it like this.
func (m *member) pushIfChanged(k contact) (pushed bool) {
	m.notePart(k)
	if m.roster.get(k.jid) == k.hash() {
		return false
	}
	m.roster.set(k.jid, k.hash())
	m.push(k)
	return true
}

func (m *member) pushRemoval(jid string) {
	m.roster.remove(jid)
	m.push(contact{jid: jid, subscription: "remove"})
}

// push sends a change of the list to every client that has requested the list (RFC 6121 §2.1.6).
func (m *member) push(k contact) {
	for _, c := range m.clientsThat(func(s clientState) bool { return s.interested }) {
		c.send(xmpp.IQ(xmpp.Set, c.s.Bare(), c.s.JID(), newStanzaID(), element.New(xmpp.NSRoster, "query").Add(k.element())))
	}
}

// getRoster answers a client's request for the list. From then on the client gets the changes (RFC 6121 §2.1.3).
func getRoster(ctx context.Context, q request) {
	q.m.await(ctx, func(work context.Context) {
		all, ok := q.m.readRoster(work)
		if !ok {
			q.fail(q.iq, stanza.InternalServerError, "")
			return
		}
		// The last groups go first: Pidgin doesn't sort them, and puts each new one above the others.
		slices.SortStableFunc(all, func(a, b contact) int { return slices.Compare(b.groups, a.groups) })
		list := element.New(xmpp.NSRoster, "query")
		for _, k := range all {
			list.Add(k.element())
		}
		q.mu.Lock()
		q.state.interested = true
		q.mu.Unlock()
		q.result(q.iq, list)
	})
}

// setRoster stores the name and groups that the account gives a contact, or a contact of its own (RFC 6121 §2.1.5). The desk's
// contacts can't be removed: that only resets their names and groups.
func setRoster(ctx context.Context, q request) {
	item, items := q.query.First(), len(slices.Collect(q.query.Elements()))
	j, err := xmpp.ParseJID(item.Attr("jid"))
	if err != nil || items != 1 || !item.Is(xmpp.NSRoster, "item") || j.Resourcepart() != "" {
		q.fail(q.iq, stanza.BadRequest, "a roster set holds one item with a bare address")
		return
	}
	jid, remove := j.String(), item.Attr("subscription") == "remove"
	if at := q.r.domains.Conversation(jid); at.Place != xmpp.Elsewhere {
		q.result(q.iq, nil)
		q.m.post(func(work context.Context) {
			switch at.Place {
			case xmpp.ChatPlace:
				q.m.setChatItem(work, q.client, at.Chat, remove)
			case xmpp.LinePlace:
				q.m.setLineItem(work, q.client, at.Line, remove)
			case xmpp.TicketPlace:
				q.m.setTicketItem(work, at.Ticket, remove)
			}
		})
		return
	}
	x := &desk.SetAccountData{Namespace: xmpp.NSRoster, Item: jid}
	if !remove {
		x.Data = encodeContact(item)
	}
	if q.saveData(ctx, x) {
		q.m.post(func(work context.Context) { // the desk's own contacts come back as they are
			q.m.roster.remove(jid)
			q.m.refreshFixed(work)
		})
	}
}
