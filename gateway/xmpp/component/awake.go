// SPDX-License-Identifier: Apache-2.0

package component

import (
	"time"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// A sleeping phone still appears online to its server, so every ring is followed by a ping to each
// device. A device that doesn't respond in time counts as away until it sends something. It is
// still rung in the last escalation step.
const (
	defaultAwakeTimeout = time.Minute
	awakeID             = "refdesk-awake"
	asleepStatus        = "hasn't answered the last ring" // the status that colleagues see

	asleepReachability = 2 // the reachability of "away" with a status text
)

// confirmRings tells the handler that the rings sent so far have reached a device.
func (p *person) confirmRings(woke bool) {
	if p.session != nil {
		p.t.handler.DeviceAnswered(p.session, woke)
	}
}

// pingDevices pings each awake device that has no ping outstanding.
func (p *person) pingDevices() {
	if len(p.devices) == 0 { // the user's presence is hidden, so there is no way to tell
		p.confirmRings(false)
	}

	for resource, d := range p.devices {
		if d.pinged != 0 || d.asleep {
			continue
		}

		p.pings++
		ping := p.pings
		d.pinged = ping
		p.t.send(xmpp.IQ(xmpp.Get, p.t.domains.Bot(), p.address+"/"+resource, awakeID, element.New(xmpp.NSPing, "ping")))
		time.AfterFunc(p.t.cfg.AwakeTime, func() { p.post(func() { p.pingTimedOut(resource, ping) }) })
	}
}

// pingTimedOut marks a device as asleep if the given ping is still unanswered.
func (p *person) pingTimedOut(resource string, ping uint64) {
	if d, online := p.devices[resource]; online && d.pinged == ping {
		d.pinged = 0
		d.asleep = true
		p.syncSession()
	}
}

// markAwake records activity from a device. Even an error shows that it is reading its stream.
func (p *person) markAwake(resource string) {
	d := p.devices[resource]
	if d == nil {
		return
	}

	p.confirmRings(d.asleep)
	d.pinged = 0
	if d.asleep {
		d.asleep = false
		p.syncSession()
	}
}

// effective returns the device's presence, downgraded to away if it is asleep.
func (d device) effective() device {
	out := device{show: d.show, status: d.status, priority: d.priority}
	if d.asleep && d.reachability() > asleepReachability {
		out.show = "away"
		out.status = asleepStatus
	}
	return out
}
