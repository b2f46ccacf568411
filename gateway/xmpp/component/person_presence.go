// SPDX-License-Identifier: Apache-2.0

package component

import (
	"cmp"
	"maps"
	"strconv"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// device is the presence of one of a person's clients.
type device struct {
	show, status string
	priority     int64
	generation   uint64 // number of the connection that reported it
	pinged       uint64 // the outstanding ping, or 0
	asleep       bool   // a ping timed out
}

// assumeOnline treats the sender of a message as online if their presence is not visible, and
// requests a subscription.
func (p *person) assumeOnline(el *element.Element) {
	if len(p.devices) > 0 || !hasText(el) {
		return
	}
	if p.assumedOnline != nil {
		p.assumedOnline.Reset(assumeOnlineFor)
		return
	}

	p.assumedOnline = time.AfterFunc(assumeOnlineFor, func() { p.post(p.endAssumedOnline) })
	p.syncSession()
	if p.subscription != desk.Subscribed {
		p.subscribe()
		p.notify(subscribeText)
	}
}

// subscribeText asks a user to approve the bot's subscription.
const subscribeText = "I can't see whether you are online. Please accept my contact request, so that chats ring for you."

func (p *person) endAssumedOnline() {
	if p.assumedOnline != nil {
		p.assumedOnline.Stop()
		p.assumedOnline = nil
		p.syncSession()
	}
}

// handlePresence processes presence from a device, and changes of subscriptions (RFC 6121 §3).
func (p *person) handlePresence(el *element.Element, resource string) {
	to := xmpp.Bare(el.Attr("to"))
	kind := el.Attr("type")
	bot := to == p.t.domains.Bot()
	switch kind {
	case "":
		if bot {
			p.deviceAvailable(el, resource)
		}
	case xmpp.Unavailable:
		if bot && resource == "" {
			clear(p.devices)
		}
		if bot {
			delete(p.devices, resource)
			p.syncSession()
		}
	case xmpp.Probe:
		p.sendContactPresence(el, to)
	case xmpp.Subscribe:
		if p.session == nil {
			p.t.send(xmpp.Presence(xmpp.Subscribed, to, p.address))
		}
		p.sendContactPresence(el, to)
		if bot && p.subscription != desk.Subscribed {
			p.subscribe()
		}
		p.slotAnswered(to, true)
	case xmpp.Unsubscribe:
		p.t.send(xmpp.Presence(xmpp.Unsubscribed, to, p.address))
	case xmpp.Subscribed:
		if bot {
			p.subscribed()
		}
		p.slotAnswered(to, true)
	case xmpp.Unsubscribed:
		if bot {
			p.setSubscription(desk.Declined)
		}
		p.slotAnswered(to, false)
	}
}

// deviceAvailable handles available presence from a device.
func (p *person) deviceAvailable(el *element.Element, resource string) {
	p.subscribed()
	d := &device{
		show:       el.ChildText(xmpp.NSClient, "show"),
		status:     el.ChildText(xmpp.NSClient, "status"),
		generation: p.t.generation.Load(),
	}

	d.priority, _ = strconv.ParseInt(el.ChildText(xmpp.NSClient, "priority"), 10, 8)
	previous, known := p.devices[resource]
	if known && previous.generation != d.generation { // the server answered a probe; the device may still be asleep
		d.pinged = previous.pinged
		d.asleep = previous.asleep
	}

	p.devices[resource] = d
	before := p.lastPresence
	p.syncSession()
	if !known && len(p.devices) > 1 && p.session != nil {
		p.t.handler.DeviceOnline(p.session, p.address+"/"+resource, before.reachability() > asleepReachability)
	}
}

// sendContactPresence responds to a probe or subscription for one of the component's JIDs.
func (p *person) sendContactPresence(el *element.Element, address string) {
	if p.session == nil {
		p.t.send(xmpp.Available(address, p.address, "", ""))
		return
	}
	p.session.watch(address)
	p.t.handler.Stanza(p.t.work, p.session, el, 0)
}

// addBotToRoster adds the bot to the user's roster. Prosody treats that as approval and answers the
// subscription request itself; ejabberd still asks the user.
func (p *person) addBotToRoster() {
	p.fetchRoster()
	if p.subscription != desk.Asked {
		return
	}
	item := element.New(xmpp.NSRoster, "item").
		Set("jid", p.t.domains.Bot()).Set("name", botName).Set("subscription", "both")
	p.setContact(item)
	p.sendSubscribe()
}

// onConnect probes the user's presence on a new connection, or requests a subscription if there is
// none.
func (p *person) onConnect() {
	switch p.subscription {
	case desk.NotAsked:
		p.subscribe()
	case desk.Asked: // a probe would be answered as if they had declined
		p.sendSubscribe()
	case desk.Subscribed:
		p.t.send(xmpp.Presence(xmpp.Probe, p.t.domains.Bot(), p.address))
	}
	if p.session != nil { // resend our presence, which the devices may have lost
		p.t.handler.Stanza(p.t.work, p.session, xmpp.Presence(xmpp.Probe, p.address, p.t.domains.Chat), 0)
	}
}

// subscribe requests a subscription to the user's presence and records the request.
func (p *person) subscribe() {
	p.setSubscription(desk.Asked)
	if p.t.rosterAccess.Load() {
		p.addBotToRoster()
		return
	}
	p.sendSubscribe()
}

func (p *person) sendSubscribe() {
	p.t.send(xmpp.Presence(xmpp.Subscribe, p.t.domains.Bot(), p.address).Add(
		element.Text(xmpp.NSClient, "status", "The library's chat desk. Accept this request to be notified of chats."),
		element.Text(nsNick, "nick", "Desk"),
	))
}

// nsNick is the namespace of XEP-0172.
const nsNick = "http://jabber.org/protocol/nick"

// subscribed records that the user approved the bot's subscription.
func (p *person) subscribed() {
	if p.subscription != desk.Subscribed {
		p.setSubscription(desk.Subscribed)
		p.enableSlots()
	}
}

// setSubscription commits a change of the subscription.
func (p *person) setSubscription(s desk.PresenceSubscription) {
	if p.subscription != s {
		p.subscription = s
		_, _ = p.t.do(&desk.RecordSubscription{Account: p.account, Address: p.storedAddress, Subscription: s})
	}
}

// dropStaleDevices drops the devices that the new connection hasn't reported.
func (p *person) dropStaleDevices(generation uint64) {
	maps.DeleteFunc(p.devices, func(_ string, d *device) bool { return d.generation < generation })
	p.syncSession()
}

// goOffline takes the person offline.
func (p *person) goOffline() {
	clear(p.devices)
	p.endAssumedOnline()
	p.syncSession()
}

// bestPresence returns the presence of the user's most reachable device.
func (p *person) bestPresence() (best device, online bool) {
	if p.assumedOnline != nil && len(p.devices) == 0 {
		return device{}, true
	}

	for _, d := range p.devices {
		d := d.effective()
		order := cmp.Or(
			cmp.Compare(min(d.priority, 0), min(best.priority, 0)),
			cmp.Compare(d.reachability(), best.reachability()),
			cmp.Compare(d.status, best.status),
		)
		if !online || order > 0 {
			best = d
			online = true
		}
	}
	return best, online
}

// reachability ranks the presence: the higher, the more reachable.
func (d device) reachability() int {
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
