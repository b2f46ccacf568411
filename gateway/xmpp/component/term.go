// SPDX-License-Identifier: Apache-2.0

package component

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

const (
	pingInterval    = time.Minute      // on an idle link
	responseTimeout = 30 * time.Second // for the server to answer a ping
	drainTimeout    = 5 * time.Second  // for pending stanzas at the end of a term
)

// term holds the link's state for one Raft term as leader: the linked users and their queues. It
// survives reconnects.
type term struct {
	*Link
	number   uint64
	out      *outbox
	work     context.Context // for inbound stanzas; outlives the term by drainTimeout/2
	stopWork context.CancelFunc

	generation   atomic.Uint64 // number of the current or the last connection
	rosterAccess atomic.Bool   // the server grants roster access (XEP-0356)

	subscriptions *subscriptionQueue
	userMessages  atomic.Uint64 // user messages queued so far

	mu         sync.Mutex
	people     map[string]*person // by bare JID
	connected  bool
	unlinked   map[string]string    // bare JID → unlinked account; see notifyUnlinked
	notifiedAt map[string]time.Time // when each unlinked JID was last notified
	offline    *time.Timer          // takes all users offline after offlineGrace
	background sync.WaitGroup
}

func newTerm(ctx context.Context, l *Link, number uint64) *term {
	t := &term{Link: l, number: number, out: newOutbox(), people: map[string]*person{}, notifiedAt: map[string]time.Time{}}
	t.subscriptions = &subscriptionQueue{pause: l.cfg.SubscriptionPause, send: func(el *element.Element) {
		_ = t.out.add(nil, el, nil) // dropped silently if the queue is full
	}}
	t.work, t.stopWork = context.WithCancel(context.WithoutCancel(ctx))
	context.AfterFunc(ctx, func() { time.AfterFunc(drainTimeout/2, t.stopWork) })
	return t
}

// close handles the queued stanzas and ends all sessions.
func (t *term) close() {
	t.mu.Lock()
	if t.offline != nil {
		t.offline.Stop()
	}

	for _, p := range t.people {
		t.background.Go(p.stop)
	}

	clear(t.people)
	t.mu.Unlock()

	t.background.Wait()
	t.stopWork()
	t.subscriptions.close()
}

// allPeople returns a snapshot of the linked users.
func (t *term) allPeople() []*person {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Collect(maps.Values(t.people))
}

// postAll queues a job for each person.
func (t *term) postAll(job func(*person)) {
	for _, p := range t.allPeople() {
		p.post(func() { job(p) })
	}
}

// disconnected records that the link is down. All users go offline unless it returns within
// offlineGrace.
func (t *term) disconnected() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.connected = false
	if t.offline == nil {
		t.offline = time.AfterFunc(offlineGrace, func() { t.postAll((*person).goOffline) })
	}
}

// serve exchanges stanzas until the connection ends, and returns the reason. When ctx ends it
// closes the stream, so that the server bounces later messages.
func (t *term) serve(ctx context.Context, c *conn) error {
	t.mu.Lock()
	t.connected = true
	generation := t.generation.Add(1)
	if t.offline != nil {
		t.offline.Stop()
		t.offline = nil
	}
	t.mu.Unlock()

	t.rosterAccess.Store(false)
	t.subscriptions.setUnlimited(false)
	t.out.requeue()
	t.send(xmpp.IQ(xmpp.Get, t.domains.Bot(), t.cfg.StaffDomain, serverInfoID, element.New(xmpp.NSDiscoInfo, "query")))
	t.postAll((*person).onConnect)

	// Online devices respond to the probes. The rest went offline while the link was down.
	settled := time.AfterFunc(responseTimeout, func() {
		t.postAll(func(p *person) { p.dropStaleDevices(generation) })
	})
	defer settled.Stop()

	closed := make(chan struct{})
	var writing sync.WaitGroup
	writing.Go(func() {
		t.write(ctx, c, closed)
		if ctx.Err() != nil {
			t.finish(c, closed)
		}
	})

	err := t.read(c)
	close(closed)
	_ = c.Close() // wakes the writer; the connection is dead
	writing.Wait()

	return err
}

// write writes the queue until the connection is over, or ctx ends.
func (t *term) write(ctx context.Context, c *conn, closed <-chan struct{}) {
	idle := time.NewTimer(pingInterval)
	defer idle.Stop()

	for {
		select {
		case <-t.out.wake:
		case <-idle.C:
		case <-closed:
			return
		case <-ctx.Done():
			return
		}

		if _, err := t.flush(c); err != nil {
			return
		}
		idle.Reset(pingInterval)
	}
}

// flush writes what is queued as one batch, with a ping after it, which the server answers once it
// has processed everything before it. If writing fails, it closes the connection.
func (t *term) flush(c *conn) (batch uint64, err error) {
	data, batch := t.out.take()
	ping := xmpp.IQ(xmpp.Get, t.domains.Bot(), t.cfg.StaffDomain, pingID(batch), element.New(xmpp.NSPing, "ping"))
	_ = c.SetWriteDeadline(time.Now().Add(writeTimeout))
	_ = c.SetReadDeadline(time.Now().Add(responseTimeout))
	_, err = c.Write(element.AppendXML(data, ping, xmpp.NSClient))
	if err != nil {
		_ = c.Close() // wakes the reader
	}

	return batch, err
}

// read processes what the server sends until the stream ends.
func (t *term) read(c *conn) error {
	for {
		el, err := c.rd.Next()
		switch {
		case errors.Is(err, element.ErrEnd):
			return &Refusal{text: "the server closed the connection"}
		case err != nil:
			return &Refusal{text: "the connection was lost: " + err.Error()}
		case el.Is(xmpp.NSStream, "error"):
			return explainStreamError(t.cfg, el)
		}

		_ = c.SetReadDeadline(time.Now().Add(pingInterval + responseTimeout))
		fromUser := isUserMessage(toClientNamespace(el))
		t.receive(el)
		if fromUser {
			t.userMessages.Add(1)
		}
	}
}

// receive dispatches an inbound stanza to its sender's queue. Senders other than linked staff are
// rejected.
func (t *term) receive(el *element.Element) {
	if id := el.Attr("id"); id != rosterGetID && xmpp.IsIQResponse(el) && strings.HasPrefix(id, pingPrefix) {
		if id == rosterSetID && xmpp.ReadError(el) == stanza.InternalServerError {
			t.rosterAccess.Store(false) // ejabberd 23.01 grants the privilege, but roster sets fail
		}

		if id == serverInfoID {
			if domainMissing(el) {
				s := t.Status()
				s.Problem = domainMissingText(t.cfg)
				t.setStatus(s)
			}
			t.subscriptions.setUnlimited(serverSoftware(el) == "Prosody")
		}

		for s, tokens := range t.out.confirm(id) {
			t.handler.Acked(s, tokens)
		}
		return
	}

	from, err := xmpp.ParseJID(el.Attr("from"))
	if err != nil || !xmpp.IsStanza(el) {
		return
	}

	if from.String() == t.cfg.StaffDomain && el.Local == "message" {
		if grantsRosterAccess(el) && !t.rosterAccess.Swap(true) {
			t.postAll((*person).addBotToRoster)
		}
		return
	}

	t.mu.Lock()
	p := t.people[from.Bare().String()]
	t.mu.Unlock()
	if p != nil && el.Local == "iq" && el.Attr("id") == rosterGetID && !xmpp.IsRequest(el) {
		p.post(func() { p.handleRoster(el) })
		return
	}

	var refused *xmpp.StanzaError
	reply := xmpp.Bounce
	switch {
	case p == nil:
		if t.notifyUnlinked(el, from.Bare().String()) {
			reply = xmpp.ErrorReply
		}
		refused = &xmpp.StanzaError{Condition: stanza.Forbidden, Text: "this desk only serves its own staff"}
	case el.Local == "iq":
		refused = xmpp.CheckIQ(el)
	}

	if _, err := xmpp.ParseJID(el.Attr("to")); err != nil && refused == nil {
		refused = &xmpp.StanzaError{Condition: stanza.JIDMalformed}
	}
	if refused == nil && !p.enqueue(el, from.Resourcepart()) {
		refused = &xmpp.StanzaError{Condition: stanza.ResourceConstraint, Text: "the desk is overloaded; try again in a moment"}
	}
	if refused != nil && (el.Local != "presence" || el.Attr("type") == xmpp.Subscribe) {
		t.send(reply(el, refused))
	}
}

// grantsRosterAccess reports whether a privilege message allows editing rosters (XEP-0356 §4).
func grantsRosterAccess(el *element.Element) bool {
	for privilege := range el.Elements() {
		for perm := range privilege.Elements() {
			writable := perm.Attr("type") == "set" || perm.Attr("type") == "both"
			if strings.HasPrefix(privilege.Space, nsPrivilege) && perm.Attr("access") == "roster" && writable {
				return true
			}
		}
	}
	return false
}

// nsPrivilege is the prefix of all XEP-0356 namespaces. The versions agree on roster access.
const nsPrivilege = "urn:xmpp:privilege:"

// send sends a stanza that belongs to no session; nil is ignored.
func (t *term) send(el *element.Element) {
	switch {
	case el == nil:
	case changesSubscription(el):
		t.subscriptions.add(el)
	default:
		_ = t.out.add(nil, el, nil) // dropped silently if the queue is full
	}
}

// do proposes a command as this node.
func (t *term) do(c desk.Command) (desk.Result, error) {
	result, err := t.store.Do(t.work, desk.Request{Actor: t.node, Command: c})
	if err != nil && t.work.Err() == nil {
		t.log.Debug("failed to record component state", "command", desk.CommandName(c), "err", err)
	}
	return result, err
}
