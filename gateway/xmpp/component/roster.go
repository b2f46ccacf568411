// SPDX-License-Identifier: Apache-2.0

package component

import (
	"strings"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// If the server grants roster access (XEP-0356), refdesk keeps the waiting chats and the user's own
// chats in their roster, as on the built-in server. The router decides what belongs there. Only
// items in the component's domain are touched.

// IDs of the IQs that the component sends on its own behalf.
const (
	rosterGetID  = pingPrefix + "list"
	rosterSetID  = pingPrefix + "contact"
	serverInfoID = pingPrefix + "server" // disco#info, to identify the server software
)

// fetchRoster requests the user's roster, which may hold stale items from an earlier term.
func (p *person) fetchRoster() {
	if p.session != nil && p.t.rosterAccess.Load() {
		p.t.send(xmpp.IQ(xmpp.Get, p.t.domains.Chat, p.address, rosterGetID, element.New(xmpp.NSRoster, "query")))
	}
}

// handleRoster records the roster that the server returned, then requests the desired roster from
// the router, which also subscribes to its pushes.
func (p *person) handleRoster(el *element.Element) {
	if p.session == nil {
		return
	}

	items := map[string]string{}
	for item := range el.Child(xmpp.NSRoster, "query").Elements() {
		if p.t.owns(item.Attr("jid")) {
			items[item.Attr("jid")] = p.t.contactKey(item)
		}
	}

	p.session.mu.Lock()
	p.session.roster = items
	p.session.mu.Unlock()

	p.t.handler.Stanza(p.t.work, p.session,
		xmpp.IQ(xmpp.Get, p.address, p.account+"@"+p.t.cfg.AccountDomain, rosterGetID, element.New(xmpp.NSRoster, "query")), 0)
}

// owns reports whether a bare JID is in the component's domain.
func (t *term) owns(address string) bool { return strings.HasSuffix(address, "@"+t.domains.Chat) }

// botName is the bot's roster name until the router sets its name and group.
const botName = "Desk"

// contactKey returns a roster item's name and groups as one comparable string. For a chat, slot or
// ticket, it includes the subscription.
func (t *term) contactKey(item *element.Element) string {
	key := item.Attr("name")
	if t.domains.IsConversation(item.Attr("jid")) {
		key += "\n" + item.Attr("subscription")
	}
	for g := range item.Elements() {
		key += "\n" + g.Content()
	}
	return key
}

// syncRoster applies a roster result or push from the router to the roster on the server.
func (s *session) syncRoster(iq *element.Element) {
	query := iq.Child(xmpp.NSRoster, "query")
	if query == nil || !s.p.t.rosterAccess.Load() {
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	belongs := map[string]bool{}
	fullRoster := iq.Attr("type") == xmpp.ResultType
	for item := range query.Elements() {
		jid := item.Attr("jid")
		if !s.p.t.owns(jid) {
			continue
		}

		belongs[jid] = true
		previous, present := s.roster[jid]
		key := s.p.t.contactKey(item)
		customised := fullRoster && !s.p.t.domains.IsConversation(jid) && previous != botName
		switch {
		case item.Attr("subscription") == "remove":
			delete(s.roster, jid)
			delete(s.watched, jid)
		case present && (previous == key || customised): // keep names and groups that the user chose
			s.watched[jid] = true
			continue
		default:
			s.roster[jid] = key
			s.watched[jid] = true
		}

		s.p.setContact(item)
	}

	if fullRoster {
		for jid := range s.roster {
			if !belongs[jid] {
				delete(s.roster, jid)
				s.p.setContact(element.New(xmpp.NSRoster, "item").Set("jid", jid).Set("subscription", "remove"))
			}
		}
	}
}

func (p *person) setContact(item *element.Element) {
	p.t.send(xmpp.IQ(xmpp.Set, p.t.domains.Chat, p.address, rosterSetID, element.New(xmpp.NSRoster, "query").Add(item)))
}
