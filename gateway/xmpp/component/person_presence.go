// SPDX-License-Identifier: Apache-2.0

package component

import (
	"cmp"
	"maps"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// device is the presence of one of a person's clients.
type device struct {
	show, status string
	priority     int64
	round        uint64 // the connection on which it arrived
	pinged       uint64 // the ping after a ring, if it hasn't been heard since
	asleep       bool   // it didn't answer in time
}

// visit makes a person who writes count as online if the desk may not see their presence. It also asks for permission to see it.
func (p *person) visit(el *element.Element) {
	if len(p.devices) > 0 || !hasText(el) {
		return
	}
	if p.visiting != nil {
		p.visiting.Reset(visitTime)
		return
	}
	p.visiting = time.AfterFunc(visitTime, func() { p.post(p.endVisit) })
	p.update()
	if p.subscription != desk.Subscribed {
		p.ask()
		p.tell(askText)
	}
}

// askText asks somebody for permission to see their presence.
const askText = "I can't see whether you are online. Please accept my contact request, so that chats ring for you."

func (p *person) endVisit() {
	if p.visiting != nil {
		p.visiting.Stop()
		p.visiting = nil
		p.update()
	}
}

// takePresence processes presence from a device, and changes of subscriptions (RFC 6121 §3).
func (p *person) takePresence(el *element.Element, resource string) {
	to, kind := xmpp.Bare(el.Attr("to")), el.Attr("type")
	bot := to == p.t.domains.Bot()
	switch kind {
	case "":
		if bot {
			p.deviceShows(el, resource)
		}
	case xmpp.Unavailable:
		if bot && resource == "" {
			clear(p.devices)
		}
		if bot {
			delete(p.devices, resource)
			p.update()
		}
	case xmpp.Probe:
		p.showContact(el, to)
	case xmpp.Subscribe:
		if p.session == nil {
			p.t.answer(xmpp.Presence(xmpp.Subscribed, to, p.address))
		}
		p.showContact(el, to)
		if bot && p.subscription != desk.Subscribed {
			p.ask()
		}
		p.lineAnswered(to, true)
	case xmpp.Unsubscribe:
		p.t.answer(xmpp.Presence(xmpp.Unsubscribed, to, p.address))
	case xmpp.Subscribed:
		if bot {
			p.subscribed()
		}
		p.lineAnswered(to, true)
	case xmpp.Unsubscribed:
		if bot {
			p.note(desk.Declined)
		}
		p.lineAnswered(to, false)
	}
}

// deviceShows processes the presence of a device that is online.
func (p *person) deviceShows(el *element.Element, resource string) {
	p.subscribed()
	d := &device{show: el.ChildText(xmpp.NSClient, "show"), status: el.ChildText(xmpp.NSClient, "status"), round: p.t.round.Load()}
	d.priority, _ = strconv.ParseInt(el.ChildText(xmpp.NSClient, "priority"), 10, 8)
	was, known := p.devices[resource]
	if known && was.round != d.round { // its server has said so in answer to a probe
		d.pinged, d.asleep = was.pinged, was.asleep
	}
	p.devices[resource] = d
	before := p.shown
	p.update()
	if h, ok := p.t.handler.(deviceHandler); ok && !known && len(p.devices) > 1 && p.session != nil {
		h.DeviceCame(p.session, p.address+"/"+resource, before.reach() > asleepReach)
	}
}

// showContact answers a stanza that asks for the presence of one of the desk's addresses.
func (p *person) showContact(el *element.Element, address string) {
	if p.session == nil {
		p.t.answer(xmpp.Available(address, p.address, "", ""))
		return
	}
	p.session.want(address)
	p.t.handler.Stanza(p.t.work, p.session, el, 0)
}

// addBotToList puts the bot on the person's contact list. For Prosody this is their consent, and it answers the desk's request itself;
// ejabberd still asks them.
func (p *person) addBotToList() {
	p.readList()
	if p.subscription != desk.Asked {
		return
	}
	item := element.New(xmpp.NSRoster, "item").Set("jid", p.t.domains.Bot()).Set("name", botName).Set("subscription", "both")
	p.setContact(item)
	p.request()
}

// greet asks, on a new connection, whether the person is online, and for permission if necessary.
func (p *person) greet() {
	switch p.subscription {
	case desk.NotAsked:
		p.ask()
	case desk.Asked: // a probe would be answered as if they had declined
		p.request()
	case desk.Subscribed:
		p.t.answer(xmpp.Presence(xmpp.Probe, p.t.domains.Bot(), p.address))
	}
	if p.session != nil { // its devices may have lost what they knew of the desk
		p.t.handler.Stanza(p.t.work, p.session, xmpp.Presence(xmpp.Probe, p.address, p.t.domains.Chat), 0)
	}
}

// ask asks the person to let the desk see whether they are online.
func (p *person) ask() {
	p.note(desk.Asked)
	if p.t.lists.Load() {
		p.addBotToList()
		return
	}
	p.request()
}

func (p *person) request() {
	p.t.answer(xmpp.Presence(xmpp.Subscribe, p.t.domains.Bot(), p.address).Add(
		element.Text(xmpp.NSClient, "status", "The library's chat desk. Accept, and chats ring for you."), element.Text(nsNick, "nick", "Desk")))
}

// nsNick is the namespace of XEP-0172.
const nsNick = "http://jabber.org/protocol/nick"

// subscribed notes that the desk may see whether the person is online.
func (p *person) subscribed() {
	if p.subscription != desk.Subscribed {
		p.note(desk.Subscribed)
		p.beginLines()
	}
}

// note commits a change of the subscription.
func (p *person) note(s desk.Subscription) {
	if p.subscription != s {
		p.subscription = s
		_, _ = p.t.do(&desk.NoteSubscription{Account: p.account, Address: p.known, Subscription: s})
	}
}

// forget drops the devices that the new connection hasn't reported.
func (p *person) forget(round uint64) {
	maps.DeleteFunc(p.devices, func(_ string, d *device) bool { return d.round < round })
	p.update()
}

// goOffline takes the person offline.
func (p *person) goOffline() {
	clear(p.devices)
	p.endVisit()
	p.update()
}

// best returns the presence that the person shows: that of the device on which they are most reachable.
func (p *person) best() (best device, online bool) {
	if p.visiting != nil && len(p.devices) == 0 {
		return device{}, true
	}
	for _, d := range p.devices {
		d := d.shown()
		if !online || cmp.Or(cmp.Compare(min(d.priority, 0), min(best.priority, 0)), cmp.Compare(d.reach(), best.reach()), cmp.Compare(d.status, best.status)) > 0 {
			best, online = d, true
		}
	}
	return best, online
}

// reach ranks the presence: the higher, the more reachable.
func (d device) reach() int {
	switch d.show {
	case "", "chat":
		return 4
	case "away":
		if d.status == "" {
			return 3
		}
		return 2
	case "xa":
		return 1
	}
	return 0
}
