// SPDX-License-Identifier: Apache-2.0

package component

import (
	"errors"
	"strconv"
	"sync"
	"time"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/element"
)

const (
	maxJobs   = 1000             // waiting jobs of one person
	visitTime = 15 * time.Minute // how long somebody who has written counts as online, if the desk may not see their presence
)

// person is a member of staff on the library's server. Their jobs run one after another, in order.
type person struct {
	t       *term
	account string
	address string // bare
	known   string // the address in the record, "" = the default
	worker  *gateway.Worker
	coming  xmpp.Coming // what they have sent

	mu    sync.Mutex
	jobs  []func()
	going bool // accepts no more jobs

	// Only jobs use the following fields.
	subscription desk.Subscription
	devices      map[string]*device // online devices, by resource
	visiting     *time.Timer        // runs while the person counts as online because they have written
	session      *session           // nil: offline
	shown        device             // what the session was told
	lines        lineRequests
	pings        uint64 // sent to devices
}

// deviceHandler is a Handler that wants to know when another device of the same person comes online. rings says that the person was
// available before, so nothing else rings there.
type deviceHandler interface {
	DeviceCame(s c2s.Stream, address string, rings bool)
}

func newPerson(t *term, x desk.StaffAddress, address string) *person {
	p := &person{t: t, account: x.Account, address: address, known: x.Address, subscription: x.Subscription, devices: map[string]*device{}}
	p.worker = gateway.NewWorker(p.run)
	return p
}

func (p *person) run() {
	p.mu.Lock()
	jobs := p.jobs
	p.jobs = nil
	p.mu.Unlock()
	for _, job := range jobs {
		job()
	}
}

// post queues a job. It returns false if there are too many.
func (p *person) post(job func()) bool {
	p.mu.Lock()
	ok := len(p.jobs) < maxJobs && !p.going
	if ok {
		p.jobs = append(p.jobs, job)
	}
	p.mu.Unlock()
	p.worker.Wake()
	return ok
}

// takeLater queues a stanza from one of the person's devices. It returns false if there are too many.
func (p *person) takeLater(el *element.Element, resource string) bool {
	p.coming.Add(el)
	ok := p.post(func() {
		p.coming.Take(el)
		p.take(el, resource)
	})
	if !ok {
		p.coming.Take(el)
	}
	return ok
}

// leave ends the person's session after processing what they have sent, and waits for that.
func (p *person) leave() {
	p.mu.Lock()
	p.jobs = append(p.jobs, p.goOffline)
	p.going = true
	p.mu.Unlock()
	p.worker.Wake()
	p.worker.Close()
}

// take processes a stanza from one of the person's devices.
func (p *person) take(el *element.Element, resource string) {
	if el.Local == "presence" {
		p.takePresence(el, resource)
		return
	}
	p.hear(resource)
	switch {
	case el.Local == "iq" && el.Attr("id") == awakeID && !xmpp.IsRequest(el):
		return
	case el.Attr("type") == xmpp.TypeError:
		if el.Local == "message" && p.session != nil {
			p.t.out.bounced(p.session, el.Attr("id"))
		}
		if _, here := p.devices[resource]; el.Local != "iq" || !here { // a device that doesn't know a request has got it
			return
		}
	}
	p.visit(el)
	if !p.open() {
		p.refuse(el)
		return
	}
	p.session.sender.Store(&resource)
	p.t.handler.Stanza(p.t.work, p.session, el, 0)
	if p.t.work.Err() != nil {
		p.refuse(el)
	}
}

// refuse tells the sender of a stanza that the desk has not confirmed it.
func (p *person) refuse(el *element.Element) {
	p.t.answer(xmpp.ErrorReply(el, &xmpp.StanzaError{
		Condition: stanza.ServiceUnavailable, Type: stanza.Wait, Text: "the desk can't confirm this now; look whether it has arrived, and try again in a moment",
	}))
}

// update brings the session in line with the person's devices.
func (p *person) update() {
	best, online := p.best()
	if !online {
		p.end()
		return
	}
	if !p.open() {
		return
	}
	devices := make([]string, 0, len(p.devices))
	for resource := range p.devices {
		devices = append(devices, p.address+"/"+resource)
	}
	p.session.online.Store(&devices)
	if p.shown == best {
		return
	}
	p.shown = best
	el := xmpp.Available(p.address, "", best.show, best.status)
	el.Add(element.Text(xmpp.NSClient, "priority", strconv.FormatInt(best.priority, 10)))
	p.t.handler.Stanza(p.t.work, p.session, el, 0)
}

// open starts a session unless there is one. It repeats that until the desk has decided.
func (p *person) open() bool {
	if p.session != nil {
		return true
	}
	s := newSession(p)
	for {
		err := p.t.handler.Bind(p.t.work, s)
		if err == nil {
			p.session, p.shown = s, device{priority: -129} // what no device shows
			p.readList()
			p.resumeLines()
			return true
		}
		if _, refused := errors.AsType[*xmpp.StanzaError](err); refused || !lifetime.Sleep(p.t.work, firstPause) {
			return false
		}
	}
}

// end ends the session, if there is one.
func (p *person) end() {
	if s := p.session; s != nil {
		p.session = nil
		s.over.Store(true)
		p.stopAsking()
		p.lines = lineRequests{}
		p.t.out.drop(s)
		p.t.handler.End(s)
		close(s.done)
	}
}

// closed ends a session that the desk has closed. If the person is still online they get another one.
func (p *person) closed(s *session, reason stream.Error) {
	if p.session != s {
		return
	}
	p.end()
	if !reason.Is(stream.NotAuthorized) && lifetime.Sleep(p.t.work, firstPause) {
		p.update()
	}
}
