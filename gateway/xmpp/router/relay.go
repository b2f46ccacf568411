// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"
	"sync"
	"time"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/c2s"
)

const (
	maxRelayed     = 256             // pending cross-node IQs per session
	catchUpTimeout = 2 * time.Second // how long to wait for this node to apply the sender's events
)

// routeIQ routes an IQ to a full JID on any node (RFC 6121 §8.5.3). Only the addressed session can
// respond.
func (c *client) routeIQ(ctx context.Context, el *element.Element, to jid.JID) {
	if !xmpp.IsRequest(el) && c.r.pending.resolve(c.s.ID(), to.String(), el) {
		return
	}
	if other := c.r.clientAt(to.String()); other != nil {
		other.send(el)
		return
	}
	if xmpp.IsRequest(el) && !c.relayIQ(ctx, el, to) {
		c.fail(el, stanza.ServiceUnavailable, "")
	}
}

// clientAt returns the local client with the given full JID, or nil.
func (r *Router) clientAt(full string) *client {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, c := range r.clients {
		if c.s.JID() == full {
			return c
		}
	}
	return nil
}

// relayIQ relays a request to the node that hosts its recipient, and returns false if there is
// none. The response is delivered asynchronously.
func (c *client) relayIQ(ctx context.Context, el *element.Element, to jid.JID) bool {
	if c.r.cfg.Nodes == nil {
		return false
	}

	var at desk.Cursor
	node, err := desk.Get(ctx, c.r.store, c.r.node, func(rd desk.Reader) string {
		at = rd.Cursor()
		return nodeOf(rd, to)
	})
	if err != nil || node == "" || node == c.r.cfg.Node {
		return false
	}

	el.Set("to", to.String())
	q := RelayedIQ{Seq: max(at.Seq, c.openedSeq), Stanza: element.AppendXML(nil, el, "")}
	if len(q.Stanza) > element.DefaultLimits().Bytes {
		c.fail(el, stanza.PolicyViolation, "the stanza is too large to relay")
		return true
	}

	if c.relayed.Add(1) > maxRelayed {
		c.relayed.Add(-1)
		c.fail(el, stanza.ResourceConstraint, tooManyRelayed)
		return true
	}

	iq := xmpp.IQ(el.Attr("type"), el.Attr("from"), el.Attr("to"), el.Attr("id"), nil) // retain only the envelope
	answer := c.r.cfg.Nodes.RelayIQ(node, q)
	c.r.work.Go(func() {
		defer c.relayed.Add(-1)
		c.sendAnswer(iq, answer)
	})
	return true
}

const tooManyRelayed = "too many pending requests"

// sendAnswer waits for the answer to a relayed request and sends it to the client.
func (c *client) sendAnswer(iq *element.Element, answer func(context.Context) ([]byte, error)) {
	data, err := answer(c.r.ctx)
	if errors.Is(err, &desk.Error{Code: desk.Busy}) {
		c.fail(iq, stanza.ResourceConstraint, tooManyRelayed)
		return
	}

	if err == nil {
		el, err := element.Parse(data, element.DefaultLimits())
		if err == nil && xmpp.IsIQResponse(el) {
			c.send(el.Set("from", iq.Attr("to")).Set("to", iq.Attr("from")).Set("id", iq.Attr("id")))
			return
		}
	}
	c.fail(iq, stanza.ServiceUnavailable, "")
}

// nodeOf returns the cluster node that hosts a full JID's XMPP session, or "".
func nodeOf(rd desk.Reader, full jid.JID) string {
	for _, s := range rd.Sessions(full.Localpart()) {
		if s.Live() && s.FrontEnd == "xmpp" && s.Resource == full.Resourcepart() {
			return s.Node
		}
	}
	return ""
}

// AnswerIQ delivers a request from another node to a local session. The caller must deliver each
// node's requests in order. The returned function waits for the response until ctx ends, and
// returns nil if there is none.
//
// The request is ignored unless the session records show that its sender is connected to node.
func (r *Router) AnswerIQ(ctx context.Context, node string, q RelayedIQ) (answer func() (stanza []byte)) {
	none := func() []byte { return nil }
	el, err := element.Parse(q.Stanza, element.DefaultLimits())
	if err != nil || !xmpp.IsRequest(el) || xmpp.CheckIQ(el) != nil {
		return none
	}

	wait, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()

	if r.store.WaitApplied(wait, q.Seq) != nil || !r.senderIsOn(ctx, node, el) {
		return none
	}

	to := r.clientAt(el.Attr("to"))
	if to == nil {
		return none
	}
	return r.pending.send(ctx, to.s, el)
}

// senderIsOn reports whether the session records show el's sender on the given remote node.
func (r *Router) senderIsOn(ctx context.Context, node string, el *element.Element) bool {
	from, err := xmpp.ParseJID(el.Attr("from"))
	if err != nil || from.String() != el.Attr("from") || from.Domainpart() != r.domains.Staff || node == r.cfg.Node {
		return false
	}
	connected, err := desk.Get(ctx, r.store, r.node, func(rd desk.Reader) string { return nodeOf(rd, from) })
	return err == nil && connected != "" && connected == node
}

// broadcast sends a transient stanza to all other nodes, unless it exceeds MaxBroadcast.
func (r *Router) broadcast(el *element.Element) {
	if r.cfg.Nodes == nil {
		return
	}
	if xml := element.AppendXML(nil, el, ""); len(xml) <= MaxBroadcast {
		r.cfg.Nodes.Broadcast(xml)
	}
}

// Relayed handles a transient message broadcast by another node. It does not block.
func (r *Router) Relayed(node string, stanza []byte) {
	if len(stanza) > MaxBroadcast {
		return
	}

	el, err := element.Parse(stanza, element.DefaultLimits())
	if err != nil || !el.Is(xmpp.NSClient, "message") {
		return
	}

	hasText := xmpp.Body(el) != "" && el.Attr("type") != "headline" && el.Attr("type") != xmpp.TypeError
	if !isTransient(el) || hasText {
		return // message text must come through the Raft log
	}

	to, err := xmpp.ParseJID(el.Attr("to"))
	if err != nil {
		return
	}

	target := r.domains.Target(to)
	if target.Kind == xmpp.RoomsEntity {
		r.rooms.Relayed(el, func(ctx context.Context) bool { return r.senderIsOn(ctx, node, el) })
	} else if m := r.member(target.Account); m != nil {
		m.post(func(ctx context.Context) {
			if r.senderIsOn(ctx, node, el) {
				m.forward(ctx, el, to)
			}
		})
	}
}

// pendingIQs tracks the requests to local sessions that await a response.
type pendingIQs struct {
	open sync.Map // pendingIQ → chan *element.Element
}

// pendingIQ identifies the request that an answer belongs to.
type pendingIQ struct {
	session  string // the session that has to answer
	from, id string // the requester's JID and the IQ's ID
}

// send sends a request to a session and returns a function that waits for the response. A request
// that reuses a pending ID is dropped, since the response would be ambiguous.
func (p *pendingIQs) send(ctx context.Context, to c2s.Stream, el *element.Element) func() []byte {
	q := pendingIQ{to.ID(), el.Attr("from"), el.Attr("id")}
	answer := make(chan *element.Element, 1)
	if _, duplicate := p.open.LoadOrStore(q, answer); duplicate {
		return func() []byte { return nil }
	}

	_ = to.Send(el, nil) // an ended session is detected through Done below
	return func() []byte {
		defer p.open.Delete(q)
		select {
		case el := <-answer:
			return element.AppendXML(nil, el, "")
		case <-to.Done():
		case <-ctx.Done():
		}
		return nil
	}
}

// resolve delivers a response to its pending request. It returns false if there is none.
func (p *pendingIQs) resolve(session, to string, el *element.Element) bool {
	answer, found := p.open.LoadAndDelete(pendingIQ{session, to, el.Attr("id")})
	if found {
		answer.(chan *element.Element) <- el
	}
	return found
}
