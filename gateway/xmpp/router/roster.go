// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// permanentContacts returns the bot, the departments, the colleagues and user-added contacts, with
// the user's own names and groups applied.
func (m *member) permanentContacts(r desk.Reader) []contact {
	d := m.r.domains
	out := []contact{{jid: d.Bot(), name: "Desk", subscription: "both", groups: []string{groupDesk}}}
	for _, x := range m.r.allDepartments() {
		if jid, ok := d.DepartmentAddress(x.id); ok {
			out = append(out, contact{jid: jid, name: x.name, subscription: "to", groups: []string{groupDesk}})
		}
	}

	out = append(out, m.colleagueContacts(r, r.StaffList()...)...)
	return applyOwnItems(out, r.AccountItems(xmpp.NSRoster)...)
}

// colleagueContacts returns the contacts of those staff members who belong in the roster.
func (m *member) colleagueContacts(r desk.Reader, staff ...*desk.Staff) (out []contact) {
	libraries := r.Libraries()
	for _, p := range staff {
		if p != nil && p.Account != m.account && !p.Disabled {
			out = append(out, contact{
				jid:          m.r.domains.Account(p.Account),
				name:         p.Name,
				subscription: "both",
				groups:       staffGroups(p, libraries),
			})
		}
	}
	return out
}

// applyOwnItems applies the user's names and groups to the contacts in out, and adds the other items.
func applyOwnItems(out []contact, items ...*desk.AccountData) []contact {
	for _, x := range items {
		k, ok := decodeContact(x)
		if !ok {
			continue
		}

		if i := slices.IndexFunc(out, func(o contact) bool { return o.jid == k.jid }); i >= 0 {
			out[i].name = cmp.Or(k.name, out[i].name)
			out[i].groups = k.groups
		} else {
			out = append(out, k)
		}
	}

	return out
}

// A closed chat stays in its participants' rosters for a while, because its window may still be
// open and needs a title.
const (
	closedChatTTL = time.Hour
	maxClosed     = 50 // per department
)

// chatContact returns a chat's roster item, or the zero contact if the chat doesn't belong in the
// roster.
func (m *member) chatContact(r desk.Reader, chat *desk.Chat) (contact, error) {
	l := m.slotsIn(r)
	if l != nil && shownAsSlot(l, chat, isParticipant(chat, m.account)) {
		return contact{}, nil
	}

	group := groupWaiting
	switch {
	case chat.State == desk.Waiting:
	case chat.State == desk.Claimed && isParticipant(chat, m.account):
		group = groupMine
	case chat.State == desk.Claimed && chat.Offer.To == m.account:
	case chat.State == desk.Closed && isParticipant(chat, m.account) && m.r.now().Sub(chat.ClosedAt) < closedChatTTL:
		group = groupMine
	default:
		return contact{}, nil
	}

	name, err := chatName(r, chat, m.account)
	return contact{
		jid:          m.r.domains.ChatAddress(chat.Number),
		name:         name,
		subscription: conversationSubscription,
		groups:       []string{group},
		closed:       chat.State == desk.Closed,
		chat:         chat.Number,
	}, err
}

// conversations returns the temporary contacts of the account: chats and tickets.
func (m *member) conversations(r desk.Reader) (out []contact, err error) {
	closed := r.ClosedChats(m.account, m.r.now().Add(-closedChatTTL), maxClosed)
	waiting := r.Chats(desk.ChatFilter{State: desk.Waiting})
	joined := r.Chats(desk.ChatFilter{Party: m.account})
	for _, chat := range slices.Concat(closed, waiting, joined) {
		k, err := m.chatContact(r, chat)
		if err != nil {
			return nil, err
		}
		if k.jid != "" {
			out = append(out, k)
		}
	}

	lines, err := m.slotContacts(r)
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

// readRoster builds the full roster and makes it the baseline for later pushes.
func (m *member) readRoster(ctx context.Context) ([]contact, bool) {
	all, ok := read(ctx, m, func(r desk.Reader) ([]contact, error) {
		conversations, err := m.conversations(r)
		return append(m.permanentContacts(r), conversations...), err
	})
	if !ok {
		return nil, false
	}

	clear(m.chats)
	clear(m.closed)
	clear(m.busySlots)
	list := make(map[string]uint64, len(all))
	for _, k := range all {
		list[k.jid] = k.hash()
		m.trackContact(k)
	}

	m.roster = m.r.roster.compress(list, m.r.domains.IsConversation)
	return all, true
}

// setChatItem handles a client's edit of a chat's roster item. Closed chats can be removed; other
// edits are reverted.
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
		c.sendNotice(m.r.domains.Bot(), "Not removed: a chat stays on the list while it is waiting or yours. Release, close or decline it first.")
	}
}

// trackContact updates m.chats, m.closed and m.busySlots for a roster item.
func (m *member) trackContact(k contact) {
	switch {
	case k.slot != 0 && k.closed:
		delete(m.busySlots, k.slot)
	case k.chat == 0:
	case k.closed:
		m.closed[k.chat] = m.r.now()
	case slices.Contains(k.groups, groupMine):
		m.chats[k.chat] = true
		if k.slot != 0 {
			m.busySlots[k.slot] = true
		}
	}
}

// dropClosed removes chats from the roster once they have been closed for closedChatTTL.
func (m *member) dropClosed(ctx context.Context) {
	for n, at := range m.closed {
		if m.r.now().Sub(at) >= closedChatTTL {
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
		m.refreshSlots(ctx)
	}
}

// updateContact pushes a new or changed roster item. The zero contact removes jid from the roster.
func (m *member) updateContact(jid string, k contact) {
	if k.jid == "" && m.roster.get(jid) == 0 {
		return
	}

	sendPresence := func() {
		open := k.jid != "" && !k.closed
		m.broadcastPresence(func(to string) *element.Element { return m.conversationPresence(jid, open, to) })
	}

	if k.jid == "" {
		sendPresence()
		m.pushRemoval(jid)
	} else if m.pushIfChanged(k) {
		sendPresence() // some clients forget a contact's presence when its group changes
	}
}

// conversationPresence returns the presence of a chat or ticket, which is available while it is
// open.
func (m *member) conversationPresence(jid string, open bool, to string) *element.Element {
	if !open {
		return xmpp.Presence(xmpp.Unavailable, jid+"/patron", to)
	}
	return xmpp.Available(jid+"/patron", to, "", "").Add(m.r.entities.chat.caps)
}

// refreshPermanent updates the permanent contacts.
func (m *member) refreshPermanent(ctx context.Context) {
	fixed, ok := get(ctx, m, m.permanentContacts)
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

// refreshColleague updates one staff member's contact. Its cost does not depend on the number of
// staff, because an import changes hundreds while chat messages wait in the same queue.
func (m *member) refreshColleague(ctx context.Context, account string) {
	jid := m.r.domains.Account(account)
	found, ok := read(ctx, m, func(r desk.Reader) ([]contact, error) {
		p, err := optional(r.StaffMember(account))
		out := m.colleagueContacts(r, p)
		if data := r.AccountData(xmpp.NSRoster, jid); len(data) > 0 {
			out = applyOwnItems(out, &desk.AccountData{Item: jid, Data: data})
		}
		return out, err
	})

	switch {
	case !ok:
	case len(found) > 0:
		m.pushIfChanged(found[0])
	case m.roster.get(jid) != 0:
		m.pushRemoval(jid)
	}
}

// pushIfChanged pushes a roster item if it differs from the one last pushed.
func (m *member) pushIfChanged(k contact) (pushed bool) {
	m.trackContact(k)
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

// push sends a roster push to every interested client (RFC 6121 §2.1.6).
func (m *member) push(k contact) {
	for _, c := range m.filterClients(func(s clientState) bool { return s.interested }) {
		c.send(xmpp.IQ(xmpp.Set, c.s.Bare(), c.s.JID(), newStanzaID(), element.New(xmpp.NSRoster, "query").Add(k.element())))
	}
}

// getRoster returns the roster and subscribes the client to roster pushes (RFC 6121 §2.1.3).
func getRoster(ctx context.Context, q request) {
	q.m.await(ctx, func(work context.Context) {
		all, ok := q.m.readRoster(work)
		if !ok {
			q.fail(q.iq, stanza.InternalServerError, "")
			return
		}

		// Send the groups in reverse order: Pidgin doesn't sort them, and puts each new one on top.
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

// setRoster adds a contact or stores its name and groups (RFC 6121 §2.1.5). Removing a built-in
// contact only resets its name and groups.
func setRoster(ctx context.Context, q request) {
	item := q.query.First()
	items := len(slices.Collect(q.query.Elements()))
	j, err := xmpp.ParseJID(item.Attr("jid"))
	if err != nil || items != 1 || !item.Is(xmpp.NSRoster, "item") || j.Resourcepart() != "" {
		q.fail(q.iq, stanza.BadRequest, "a roster set must contain one item with a bare JID")
		return
	}

	jid := j.String()
	remove := item.Attr("subscription") == "remove"
	if at := q.r.domains.Conversation(jid); at.Kind != xmpp.ForeignEntity {
		q.result(q.iq, nil)
		q.m.post(func(work context.Context) {
			switch at.Kind {
			case xmpp.ChatEntity:
				q.m.setChatItem(work, q.client, at.Chat, remove)
			case xmpp.SlotEntity:
				q.m.setSlotItem(work, q.client, at.Slot, remove)
			case xmpp.TicketEntity:
				q.m.setTicketItem(work, at.Ticket, remove)
			}
		})

		return
	}

	x := &desk.SetAccountData{Namespace: xmpp.NSRoster, Item: jid}
	if !remove {
		x.Data = encodeContact(item)
	}

	if remove && !q.m.hasPermanentContact(ctx, jid) { // RFC 6121 §2.5.3
		q.fail(q.iq, stanza.ItemNotFound, "")
		return
	}

	var before uint64 // accessed only by the member's jobs
	q.m.await(ctx, func(context.Context) { before = q.m.roster.get(jid) })

	if q.saveData(ctx, x) {
		q.m.await(ctx, func(work context.Context) {
			// Every roster set gets exactly one push, even if it changed nothing. That also makes a
			// removed built-in contact reappear. A change may have been pushed by its event already.
			if q.m.roster.get(jid) == before {
				q.m.roster.set(jid, staleHash)
			}
			q.m.refreshPermanent(work)
		})
	}
}

// staleHash marks a roster item that the next refresh must push or remove.
const staleHash = 1

func (m *member) hasPermanentContact(ctx context.Context, jid string) bool {
	all, _ := get(ctx, m, m.permanentContacts)
	return slices.ContainsFunc(all, func(k contact) bool { return k.jid == jid })
}
