// SPDX-License-Identifier: Apache-2.0

package component

import (
	"fmt"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/wording"
)

// Chat slots are contacts that a user approves once. Their subscription requests are sent one at a
// time: all at once would open a pile of dialogs, and the replies would trip ejabberd's rate limit.

const (
	slotRetryInterval = 2 * time.Minute // first retry interval; it doubles each time
	maxSlotRetries    = 3               // per session
	slotReplyBurst    = 2               // replies per client that stay within ejabberd's limit
)

// slotRequests tracks a user's progress in approving their slots. Only the person's jobs use it.
type slotRequests struct {
	slot     uint64   // the slot with a pending request, or 0
	accepted []string // names of the approved slots
	answered int      // replies since the last pause
	retries  int      // of the pending request
	next     *time.Timer
}

// RequestSlots starts sending subscription requests from the user's chat slots.
func (s *session) RequestSlots() { s.p.post(func() { s.p.requestSlotsFrom(1) }) }

// enableSlots turns on chat slots for a newly linked user if the component has no roster access.
// Some clients, such as Converse.js, hide messages from JIDs outside the roster.
func (p *person) enableSlots() {
	if p.t.rosterAccess.Load() {
		return
	}

	x := &desk.EnableSlots{Account: p.account}
	if p.session != nil {
		x.Session = p.session.id
	}
	if result, err := p.t.do(x); err != nil || result.Value != desk.ResultSlots {
		return
	}

	p.notify(fmt.Sprintf("Thank you! Chats ring here from now on. The ones you claim appear on %d contacts, %s to %s. Please accept their requests too; they arrive one at a time.",
		desk.ChatSlotCount, console.SlotName(1, ""), console.SlotName(desk.ChatSlotCount, "")))
	p.requestSlotsFrom(1)
}

// resumeSlotRequests continues the requests that an earlier session or leader started.
func (p *person) resumeSlotRequests() {
	l, _ := desk.Get(p.t.work, p.t.store, desk.StaffActor(p.account, ""), desk.Reader.ChatSlots)
	if l != nil && l.On && l.Asks != 0 {
		p.requestSlotsFrom(l.Asks)
	}
}

// requestSlotsFrom starts the requests at slot n, unless they are already in progress.
func (p *person) requestSlotsFrom(n uint64) {
	if p.slots.slot == 0 && !p.t.rosterAccess.Load() {
		p.slots = slotRequests{answered: 1} // they may just have accepted the bot
		for i := uint64(1); i < n; i++ {    // an earlier session or node got their answers
			p.slots.accepted = append(p.slots.accepted, console.SlotName(i, ""))
		}
		p.advanceSlot(n)
	}
}

// advanceSlot moves on to the request for slot n. After the last slot it sends a summary.
func (p *person) advanceSlot(n uint64) {
	p.stopSlotTimer()
	if n > desk.ChatSlotCount {
		n = 0
	}

	p.slots.slot = n
	p.slots.retries = 0
	_, _ = p.t.do(&desk.RecordSlotRequest{Account: p.account, Slot: n})
	switch {
	case n != 0 && p.slots.answered >= slotReplyBurst && !p.t.subscriptions.unlimited.Load():
		p.slots.answered = 0
		p.slots.next = time.AfterFunc(p.t.subscriptions.pause, func() { p.post(p.requestSlot) })
	case n != 0:
		p.requestSlot()
	case len(p.slots.accepted) > 0:
		p.notify(fmt.Sprintf("%s on your contact list now. The chats you claim appear there.", listWithVerb(p.slots.accepted)))
	}
}

// requestSlot sends the current slot's subscription request and schedules a retry.
func (p *person) requestSlot() {
	n := p.slots.slot
	if n == 0 {
		return
	}

	name := console.SlotName(n, "")
	p.t.send(xmpp.Presence(xmpp.Subscribe, p.t.domains.SlotAddress(n), p.address).Add(
		element.Text(xmpp.NSClient, "status", "Patrons' chats from the library's desk come here. Please accept, so that you see them."),
		element.Text(nsNick, "nick", name),
	))

	if p.slots.retries == 1 {
		missing := fmt.Sprintf("%s isn't on your contact list yet. Please accept its request, or add %s yourself.", name, p.t.domains.SlotAddress(n))
		if len(p.slots.accepted) > 0 {
			missing = listWithVerb(p.slots.accepted) + " there. " + missing
		}
		p.notify(missing)
	}

	if p.slots.retries < maxSlotRetries {
		p.slots.next = time.AfterFunc(slotRetryInterval<<p.slots.retries, func() {
			p.post(func() {
				if p.slots.slot == n {
					p.slots.retries++
					p.requestSlot()
				}
			})
		})
	}
}

// slotAnswered handles the user's reply to a slot's request, or their own request to that slot.
func (p *person) slotAnswered(address string, accepted bool) {
	n := p.slots.slot
	if n == 0 || address != p.t.domains.SlotAddress(n) {
		return
	}

	p.slots.answered++
	if accepted {
		p.slots.accepted = append(p.slots.accepted, console.SlotName(n, ""))
	}
	p.advanceSlot(n + 1)
}

func (p *person) stopSlotTimer() {
	if p.slots.next != nil {
		p.slots.next.Stop()
		p.slots.next = nil
	}
}

// notify sends the user a message from the bot.
func (p *person) notify(text string) {
	p.t.send(p.t.addArchiveHint(xmpp.Message(xmpp.Chat, p.t.domains.Bot(), p.address, xmpp.NewID(), text)))
}

// listWithVerb returns "A is" or "A and B are".
func listWithVerb(names []string) string {
	if len(names) == 1 {
		return names[0] + " is"
	}
	return wording.List(names) + " are"
}
