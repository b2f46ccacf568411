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
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

const (
	pingEvery  = time.Minute      // on an idle link
	answerTime = 30 * time.Second // for the server to answer a ping
	drainTime  = 5 * time.Second  // at the end of a term, for answering what people sent before
)

// term is the state of one term in which this node leads: the staff as people on the library's server, and what is queued for
// them. It outlives the connections.
type term struct {
	*Link
	number   uint64
	out      *outbox
	work     context.Context // for processing what people sent; it ends a little later than the term
	stopWork context.CancelFunc

	round atomic.Uint64 // number of the current or the last connection
	lists atomic.Bool   // the desk may edit the staff's contact lists

	subscriptions *subscriptions
	written       atomic.Uint64 // messages that people have written, counted once they are queued

	mu          sync.Mutex
	people      map[string]*person // by bare address
	connected   bool
	unconnected map[string]string    // the accounts of strangers, by bare address; see turnAway
	told        map[string]time.Time // when they were last turned away, by bare address
	offline     *time.Timer          // runs while there is no link
	leaving     sync.WaitGroup
}

func newTerm(ctx context.Context, l *Link, number uint64) *term {
	t := &term{Link: l, number: number, out: newOutbox(), people: map[string]*person{}, told: map[string]time.Time{}}
	t.subscriptions = &subscriptions{pause: l.cfg.SubscriptionPause, send: func(el *element.Element) {
		_ = t.out.add(nil, el, nil) // of a full queue nobody is told
	}}
	t.work, t.stopWork = context.WithCancel(context.WithoutCancel(ctx))
	context.AfterFunc(ctx, func() { time.AfterFunc(drainTime/2, t.stopWork) })
	return t
}

// close ends all sessions after processing what people have sent.
func (t *term) close() {
	t.mu.Lock()
	if t.offline != nil {
		t.offline.Stop()
	}
	for _, p := range t.people {
		t.leaving.Go(p.leave)
	}
	clear(t.people)
	t.mu.Unlock()
	t.leaving.Wait()
	t.stopWork()
	t.subscriptions.close()
}

// everybody returns all people.
func (t *term) everybody() []*person {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Collect(maps.Values(t.people))
}

// postAll queues a job for each person.
func (t *term) postAll(job func(*person)) {
	for _, p := range t.everybody() {
		p.post(func() { job(p) })
	}
}

// lost records that there is no link. Unless there is a new one soon, everybody counts as offline.
func (t *term) lost() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.connected = false
	if t.offline == nil {
		t.offline = time.AfterFunc(grace, func() { t.postAll((*person).goOffline) })
	}
}

// serve exchanges stanzas with the server until the connection ends, and returns the reason. When ctx ends it closes the stream
// properly, so that the server bounces what arrives later. inOrder reports that all that people have written has arrived, or was answered.
func (t *term) serve(ctx context.Context, c *conn) (inOrder bool, err error) {
	t.mu.Lock()
	t.connected = true
	round := t.round.Add(1)
	if t.offline != nil {
		t.offline.Stop()
		t.offline = nil
	}
	t.mu.Unlock()
	t.lists.Store(false)
	t.subscriptions.connected(false)
	t.out.requeue()
	t.answer(xmpp.IQ(xmpp.Get, t.domains.Bot(), t.cfg.StaffDomain, serverID, element.New(xmpp.NSDiscoInfo, "query")))
	t.postAll((*person).greet)
	// Who is online says so in answer to the probes. The others have gone while nobody looked.
	settled := time.AfterFunc(answerTime, func() {
		t.postAll(func(p *person) { p.forget(round) })
	})
	defer settled.Stop()

	over := make(chan struct{})
	var writing sync.WaitGroup
	var answered uint64
	writing.Go(func() {
		if t.write(ctx, c, over); ctx.Err() != nil {
			answered, inOrder = t.finish(c, over)
		}
	})
	err = t.read(c)
	close(over)
	_ = c.Close() // wakes the writer; the connection is dead
	writing.Wait()
	return inOrder && answered == t.written.Load() && errors.Is(err, errEnded), err
}

// write writes the queue until the connection is over, or ctx ends.
func (t *term) write(ctx context.Context, c *conn, over <-chan struct{}) {
	idle := time.NewTimer(pingEvery)
	defer idle.Stop()
	for {
		select {
		case <-t.out.wake:
		case <-idle.C:
		case <-over:
			return
		case <-ctx.Done():
			return
		}
		if _, err := t.flush(c); err != nil {
			return
		}
		idle.Reset(pingEvery)
	}
}

// flush writes what is queued as one batch, with a ping after it, which the server answers once it has processed everything before it.
// If writing fails, it closes the connection.
func (t *term) flush(c *conn) (batch uint64, err error) {
	data, batch := t.out.take()
	ping := xmpp.IQ(xmpp.Get, t.domains.Bot(), t.cfg.StaffDomain, pingID(batch), element.New(xmpp.NSPing, "ping"))
	_ = c.SetWriteDeadline(time.Now().Add(writeTime))
	_ = c.SetReadDeadline(time.Now().Add(answerTime))
	if _, err = c.Write(element.AppendXML(data, ping, xmpp.NSClient)); err != nil {
		_ = c.Close() // wakes the reader
	}
	return batch, err
}

// errEnded is the reason of a link that the server has closed properly.
var errEnded = &Refusal{text: "the server has ended the link"}

// read processes what the server sends until the stream ends.
func (t *term) read(c *conn) error {
	for {
		el, err := c.rd.Next()
		switch {
		case errors.Is(err, element.ErrEnd):
			return errEnded
		case err != nil:
			return &Refusal{text: "the link broke: " + err.Error()}
		case el.Is(xmpp.NSStream, "error"):
			return refusal(t.cfg, el)
		}
		_ = c.SetReadDeadline(time.Now().Add(pingEvery + answerTime))
		written := isWritten(toClient(el))
		if t.receive(el); written {
			t.written.Add(1)
		}
	}
}

// receive passes a stanza to the person who has sent it. Only the desk's staff are served.
func (t *term) receive(el *element.Element) {
	if id := el.Attr("id"); id != listID && xmpp.IsAnswer(el) && strings.HasPrefix(id, pingPrefix) {
		if id == contactID && xmpp.ReadError(el) == stanza.InternalServerError {
			t.lists.Store(false) // ejabberd 23.01 says that it may be done, and fails
		}
		if id == serverID {
			if s := t.Status(); lacksAccounts(el) {
				s.Problem = noAccounts(t.cfg)
				t.note(s)
			}
			t.subscriptions.connected(programOf(el) == "Prosody")
		}
		for s, tokens := range t.out.confirmed(id) {
			t.handler.Acked(s, tokens)
		}
		return
	}
	from, err := xmpp.ParseJID(el.Attr("from"))
	if err != nil || !xmpp.IsStanza(el) {
		return
	}
	if from.String() == t.cfg.StaffDomain && el.Local == "message" {
		if mayEditLists(el) && !t.lists.Swap(true) {
			t.postAll((*person).addBotToList)
		}
		return
	}
	t.mu.Lock()
	p := t.people[from.Bare().String()]
	t.mu.Unlock()
	if p != nil && el.Local == "iq" && el.Attr("id") == listID && !xmpp.IsRequest(el) {
		p.post(func() { p.takeList(el) })
		return
	}
	var refused *xmpp.StanzaError
	switch {
	case p == nil:
		t.turnAway(el, from.Bare().String())
		refused = &xmpp.StanzaError{Condition: stanza.Forbidden, Text: "this desk serves its own staff"}
	case el.Local == "iq":
		refused = xmpp.CheckIQ(el)
	}
	if _, err := xmpp.ParseJID(el.Attr("to")); err != nil && refused == nil {
		refused = &xmpp.StanzaError{Condition: stanza.JIDMalformed}
	}
	if refused == nil && !p.takeLater(el, from.Resourcepart()) {
		refused = &xmpp.StanzaError{Condition: stanza.ResourceConstraint, Text: "the desk is behind; try again in a moment"}
	}
	if refused != nil && (el.Local != "presence" || el.Attr("type") == xmpp.Subscribe) {
		t.answer(xmpp.ErrorReply(el, refused))
	}
}

// mayEditLists reports whether a message from the server allows the desk to edit the staff's contact lists (XEP-0356 §4).
func mayEditLists(el *element.Element) bool {
	for privilege := range el.Elements() {
		for perm := range privilege.Elements() {
			kind := perm.Attr("type")
			if strings.HasPrefix(privilege.Space, nsPrivilege) && perm.Attr("access") == "roster" && (kind == "set" || kind == "both") {
				return true
			}
		}
	}
	return false
}

// nsPrivilege begins the namespaces of XEP-0356, whose versions don't differ in what the desk needs.
const nsPrivilege = "urn:xmpp:privilege:"

// answer sends a stanza that belongs to no session; nil is ignored.
func (t *term) answer(el *element.Element) {
	switch {
	case el == nil:
	case changesSubscription(el):
		t.subscriptions.add(el)
	default:
		_ = t.out.add(nil, el, nil) // of a full queue nobody is told
	}
}

// do proposes a command as this node.
func (t *term) do(c desk.Command) (desk.Reply, error) {
	reply, err := t.store.Do(t.work, desk.Request{Actor: t.node, Command: c})
	if err != nil && t.work.Err() == nil {
		t.log.Debug("not noted", "command", desk.CommandName(c), "err", err)
	}
	return reply, err
}
