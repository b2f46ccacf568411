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
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/element"
)

const (
	maxRelayed = 256             // unanswered requests of one session to other nodes
	maxBehind  = 2 * time.Second // for this node to catch up with the sessions that another one knows
)

// routeIQ sends an iq to the session with a full address, on any node (RFC 6121 §8.5.3). Only that session answers a request.
func (c *client) routeIQ(ctx context.Context, el *element.Element, to jid.JID) {
	if !xmpp.IsRequest(el) && c.r.pending.answer(c.s.ID(), to.String(), el) {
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

// clientAt returns the client here with a full address, or nil.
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

// relayIQ relays a request to another node if the address is that of a session there. The client gets the answer when it
// arrives; later stanzas don't wait for it.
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
	q := RelayedIQ{Seq: max(at.Seq, c.opened), Stanza: element.AppendXML(nil, el, "")}
	if len(q.Stanza) > element.DefaultLimits().Bytes {
		c.fail(el, stanza.PolicyViolation, "that is too large to be passed on")
		return true
	}
	if c.relayed.Add(1) > maxRelayed {
		c.relayed.Add(-1)
		c.fail(el, stanza.ResourceConstraint, tooManyRelayed)
		return true
	}
	iq := xmpp.IQ(el.Attr("type"), el.Attr("from"), el.Attr("to"), el.Attr("id"), nil) // all that an answer needs
	answer := c.r.cfg.Nodes.RelayIQ(node, q)
	c.r.work.Go(func() {
		defer c.relayed.Add(-1)
		c.sendAnswer(iq, answer)
	})
	return true
}

const tooManyRelayed = "too many questions have no answer yet"

// sendAnswer waits for the answer to a relayed request and sends it to the client.
func (c *client) sendAnswer(iq *element.Element, answer func(context.Context) ([]byte, error)) {
	data, err := answer(c.r.ctx)
	if errors.Is(err, &desk.Error{Code: desk.Busy}) {
		c.fail(iq, stanza.ResourceConstraint, tooManyRelayed)
		return
	}
	if err == nil {
		el, err := element.Parse(data, element.DefaultLimits())
		if err == nil && xmpp.IsAnswer(el) {
			c.send(el.Set("from", iq.Attr("to")).Set("to", iq.Attr("from")).Set("id", iq.Attr("id")))
			return
		}
	}
	c.fail(iq, stanza.ServiceUnavailable, "")
}

// nodeOf returns the node on which a full address is connected by XMPP, "" if it is on none.
func nodeOf(rd desk.Reader, full jid.JID) string {
	for _, s := range rd.Sessions(full.Localpart()) {
		if s.Live() && s.FrontEnd == "xmpp" && s.Resource == full.Resourcepart() {
			return s.Node
		}
	}
	return ""
}

// AnswerIQ passes a request from another node to one of the sessions here. The caller must pass on the requests of one node in
// order. The returned function waits until the session answers or ctx ends; nil means that there is no answer.
//
// It ignores the request unless the desk's own records say that its sender is connected to the node that it comes from.
func (r *Router) AnswerIQ(ctx context.Context, node string, q RelayedIQ) (answer func() (stanza []byte)) {
	none := func() []byte { return nil }
	el, err := element.Parse(q.Stanza, element.DefaultLimits())
	if err != nil || !xmpp.IsRequest(el) || xmpp.CheckIQ(el) != nil {
		return none
	}
	wait, cancel := context.WithTimeout(ctx, maxBehind)
	defer cancel()
	if r.store.WaitApplied(wait, q.Seq) != nil || !r.isFrom(ctx, node, el) {
		return none
	}
	to := r.clientAt(el.Attr("to"))
	if to == nil {
		return none
	}
	return r.pending.send(ctx, to.s, el)
}

// isFrom reports whether the desk's records say that a stanza's sender is connected to a node other than this one.
func (r *Router) isFrom(ctx context.Context, node string, el *element.Element) bool {
	from, err := xmpp.ParseJID(el.Attr("from"))
	if err != nil || from.String() != el.Attr("from") || from.Domainpart() != r.domains.Staff || node == r.cfg.Node {
		return false
	}
	connected, err := desk.Get(ctx, r.store, r.node, func(rd desk.Reader) string { return nodeOf(rd, from) })
	return err == nil && connected != "" && connected == node
}

// broadcast sends a stanza that isn't stored to all other nodes, unless it is too large for that.
func (r *Router) broadcast(el *element.Element) {
	if r.cfg.Nodes == nil {
		return
	}
	if xml := element.AppendXML(nil, el, ""); len(xml) <= MaxBroadcast {
		r.cfg.Nodes.Broadcast(xml)
	}
}

// Relayed handles a stanza that another node has broadcast. That is a message without text for a colleague. It doesn't block.
func (r *Router) Relayed(node string, stanza []byte) {
	if len(stanza) > MaxBroadcast {
		return
	}
	el, err := element.Parse(stanza, element.DefaultLimits())
	if err != nil || !el.Is(xmpp.NSClient, "message") {
		return
	}
	if body := xmpp.Body(el); !isFleeting(el) || body != "" && el.Attr("type") != "headline" && el.Attr("type") != xmpp.TypeError {
		return // what was written comes from the desk alone
	}
	to, err := xmpp.ParseJID(el.Attr("to"))
	if err != nil {
		return
	}
	target := r.domains.Target(to)
	if target.Place == xmpp.RoomsPlace {
		r.rooms.Relayed(el, func(ctx context.Context) bool { return r.isFrom(ctx, node, el) })
	} else if m := r.member(target.Account); m != nil {
		m.post(func(ctx context.Context) {
			if r.isFrom(ctx, node, el) {
				m.forward(ctx, el, to)
			}
		})
	}
}

// pendingIQs are the requests of other nodes' sessions that sessions here haven't answered yet.
type pendingIQs struct {
	open sync.Map // from pendingIQ to the chan *element.Element that waits for the answer
}

// pendingIQ identifies the request that an answer belongs to.
type pendingIQ struct {
	session  string // the session that has to answer
	from, id string // the full address of the sender, and the iq's id
}

// send sends a request to a session. The returned function waits for the answer. A second request with the id of an open one
// gets no answer, since nobody could tell which request it is for.
func (p *pendingIQs) send(ctx context.Context, to c2s.Stream, el *element.Element) func() []byte {
	q, answer := pendingIQ{to.ID(), el.Attr("from"), el.Attr("id")}, make(chan *element.Element, 1)
	if _, twice := p.open.LoadOrStore(q, answer); twice {
		return func() []byte { return nil }
	}
	_ = to.Send(el, nil) // of a session that is over Done is closed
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

// answer passes an answer to the request that waits for it. It returns false if there is none.
func (p *pendingIQs) answer(session, to string, el *element.Element) bool {
	answer, waits := p.open.LoadAndDelete(pendingIQ{session, to, el.Attr("id")})
	if waits {
		answer.(chan *element.Element) <- el
	}
	return waits
}
