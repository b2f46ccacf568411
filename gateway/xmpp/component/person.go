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
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

const (
	// maxJobs limits a person's job queue.
	maxJobs = 1000
	// assumeOnlineFor is how long a user whose presence is hidden counts as online after a message.
	assumeOnlineFor = 15 * time.Minute
)

// person is a member of staff on the library's server. Their jobs run one after another, in order.
type person struct {
	t             *term
	account       string
	address       string // bare JID
	storedAddress string // the JID in the staff record; "" for the default
	worker        *lifetime.Worker
	lookahead     xmpp.Lookahead // queued inbound stanzas

	mu       sync.Mutex
	jobs     []func()
	stopping bool // accepts no more jobs

	// Only jobs use the following fields.
	subscription  desk.PresenceSubscription
	devices       map[string]*device // online devices, by resource
	assumedOnline *time.Timer        // set while a recent message makes the user count as online
	session       *session           // nil: offline
	lastPresence  device             // the presence last passed to the handler
	slots         slotRequests
	pings         uint64 // counter for device pings
}

func newPerson(t *term, x desk.StaffAddress, address string) *person {
	p := &person{
		t:             t,
		account:       x.Account,
		address:       address,
		storedAddress: x.Address,
		subscription:  x.Subscription,
		devices:       map[string]*device{},
	}

	p.worker = lifetime.NewWorker(p.run)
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

// post queues a job. It returns false if the queue is full or closed.
func (p *person) post(job func()) bool {
	p.mu.Lock()
	ok := len(p.jobs) < maxJobs && !p.stopping
	if ok {
		p.jobs = append(p.jobs, job)
	}
	p.mu.Unlock()
	p.worker.Wake()
	return ok
}

// enqueue queues an inbound stanza. It returns false if the queue is full or closed.
func (p *person) enqueue(el *element.Element, resource string) bool {
	p.lookahead.Add(el)
	ok := p.post(func() {
		p.lookahead.Take(el)
		p.handleStanza(el, resource)
	})
	if !ok {
		p.lookahead.Take(el)
	}

	return ok
}

// stop handles the queued stanzas, ends the session and waits for the worker to exit.
func (p *person) stop() {
	p.mu.Lock()
	p.jobs = append(p.jobs, p.goOffline)
	p.stopping = true
	p.mu.Unlock()
	p.worker.Wake()
	p.worker.Close()
}

// handleStanza processes a stanza from one of the person's devices.
func (p *person) handleStanza(el *element.Element, resource string) {
	if el.Local == "presence" {
		p.handlePresence(el, resource)
		return
	}

	p.markAwake(resource)
	switch {
	case el.Local == "iq" && el.Attr("id") == awakeID && !xmpp.IsRequest(el):
		return
	case el.Attr("type") == xmpp.TypeError:
		if el.Local == "message" && p.session != nil {
			p.t.out.bounced(p.session, el.Attr("id"))
		}
		// An IQ error from an online device still proves delivery, so pass that on.
		if _, here := p.devices[resource]; el.Local != "iq" || !here {
			return
		}
	}

	p.assumeOnline(el)
	if !p.ensureSession() {
		p.refuse(el)
		return
	}

	p.session.sender.Store(&resource)
	p.t.handler.Stanza(p.t.work, p.session, el, 0)
	if p.t.work.Err() != nil {
		p.refuse(el)
	}
}

// refuse tells the sender that the stanza may not have been committed.
func (p *person) refuse(el *element.Element) {
	p.t.send(xmpp.Bounce(el, &xmpp.StanzaError{
		Condition: stanza.ServiceUnavailable,
		Type:      stanza.Wait,
		Text:      "the desk can't confirm this yet; check whether it arrived, and try again in a moment",
	}))
}

// syncSession opens, updates or ends the session to match the devices' presence.
func (p *person) syncSession() {
	best, online := p.bestPresence()
	if !online {
		p.endSession()
		return
	}
	if !p.ensureSession() {
		return
	}

	devices := make([]string, 0, len(p.devices))
	for resource := range p.devices {
		devices = append(devices, p.address+"/"+resource)
	}

	p.session.online.Store(&devices)
	if p.lastPresence == best {
		return
	}

	p.lastPresence = best
	el := xmpp.Available(p.address, "", best.show, best.status)
	el.Add(element.Text(xmpp.NSClient, "priority", strconv.FormatInt(best.priority, 10)))
	p.t.handler.Stanza(p.t.work, p.session, el, 0)
}

// ensureSession binds a session if there is none, retrying until the outcome is known.
func (p *person) ensureSession() bool {
	if p.session != nil {
		return true
	}

	s := newSession(p)
	for {
		err := p.t.handler.Bind(p.t.work, s)
		if err == nil {
			p.session = s
			p.lastPresence = device{priority: -129} // out of range, so the next presence always differs
			p.fetchRoster()
			p.resumeSlotRequests()
			return true
		}

		if _, refused := errors.AsType[*xmpp.StanzaError](err); refused || !lifetime.Sleep(p.t.work, minBackoff) {
			return false
		}
	}
}

// endSession ends the session, if there is one.
func (p *person) endSession() {
	if s := p.session; s != nil {
		p.session = nil
		s.ended.Store(true)
		p.stopSlotTimer()
		p.slots = slotRequests{}
		p.t.out.drop(s)
		p.t.handler.End(s)
		close(s.done)
	}
}

// sessionClosed ends a session that the handler closed, and opens a new one if the user is still
// online and authorised.
func (p *person) sessionClosed(s *session, reason stream.Error) {
	if p.session != s {
		return
	}
	p.endSession()
	if !reason.Is(stream.NotAuthorized) && lifetime.Sleep(p.t.work, minBackoff) {
		p.syncSession()
	}
}
