// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/c2s"
	"refdesk/gateway/xmpp/element"
)

const (
	closesAtOnce = 32               // sessions closed concurrently, whose commands enter the log together
	closeRetry   = time.Second      // pause before trying again to close a session
	bindRepeat   = 60 * time.Second // time in which a client can repeat a bind whose outcome is unknown
)

// Live lists the sessions on this node, including those that are just being opened.
func (r *Router) Live() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.AppendSeq(slices.Collect(maps.Keys(r.clients)), maps.Keys(r.opening))
}

// Bind opens the session on the desk and gives it the resource that the desk grants.
func (r *Router) Bind(ctx context.Context, s c2s.Stream) error {
	r.mu.Lock()
	r.opening[s.ID()] = true
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.opening, s.ID())
	}()
	m, err := r.join(ctx, s.Account())
	if err != nil {
		return bindError(err)
	}
	_, library := s.(sharedStream)
	reply, err := r.store.Do(ctx, desk.Request{
		Actor: r.node, Key: desk.Key{Kind: desk.KeySession, Principal: s.ID(), ID: "open"},
		Command: &desk.OpenSession{ID: s.ID(), Account: s.Account(), FrontEnd: "xmpp", Node: r.cfg.Node, Resource: s.Resource(), Library: library},
	})
	if err != nil {
		r.leave(m)
		r.work.Go(func() { r.closeUnbound(s.ID()) })
		return bindError(err)
	}
	s.Grant(reply.Value)
	c := newClient(m, s, reply.Seq)
	r.mu.Lock()
	r.clients[s.ID()] = c
	r.mu.Unlock()
	m.add(c)
	m.post(m.endRevoked) // the device may have been revoked while it signed in
	return nil
}

// bindError returns the answer to a client whose session could not be opened.
func bindError(err error) error {
	if errors.Is(err, &desk.Error{Code: desk.NotAllowed}) || desk.IsNotFound(err) {
		return &xmpp.StanzaError{Condition: stanza.NotAllowed, Text: "this account may not sign in"}
	}
	return err
}

// End closes the session on the desk.
func (r *Router) End(s c2s.Stream) {
	c := r.client(s)
	r.mu.Lock()
	delete(r.clients, s.ID())
	r.mu.Unlock()
	c.mu.Lock()
	c.over = true
	wasThere := !c.committedAt.IsZero()
	c.mu.Unlock()
	c.m.remove(c)
	r.leave(c.m)
	o, ok := s.(interface{ SignedOff() bool })
	x := &desk.CloseSession{ID: s.ID(), SignedOff: ok && wasThere && o.SignedOff()}
	r.work.Go(func() { r.closeSession(x) })
}

// Lost tells the desk that a client's connection is broken. Until the client returns, no chats ring there.
func (r *Router) Lost(s c2s.Stream) {
	c := r.client(s)
	told := make(chan struct{})
	c.mu.Lock()
	c.told = told
	c.mu.Unlock()
	r.work.Go(func() {
		defer close(told)
		if !r.keepsStanzas(r.ctx) {
			return
		}
		if _, err := r.doAsNode(r.ctx, &desk.LoseSession{ID: s.ID()}); err != nil && r.ctx.Err() == nil {
			r.log.Debug("a lost session was not noted", "staff", s.Account(), "err", err)
		}
	})
}

// Back tells the desk that the client has returned, with the same presence as before.
func (r *Router) Back(s c2s.Stream) {
	c := r.client(s)
	c.mu.Lock()
	told := c.told
	c.mu.Unlock()
	r.work.Go(func() {
		<-told
		c.mu.Lock()
		c.committed = presence{show: "lost"} // none that a client has
		c.mu.Unlock()
		c.commitPresence(r.ctx)
	})
}

// closeSession closes a session on the desk. It tries until there is a quorum.
func (r *Router) closeSession(x *desk.CloseSession) {
	select {
	case r.closing <- struct{}{}:
		defer func() { <-r.closing }()
	case <-r.ctx.Done():
		return
	}
	for {
		_, err := r.doAsNode(r.ctx, x)
		if !desk.Undecided(err) || !lifetime.Sleep(r.ctx, closeRetry) {
			return
		}
	}
}

// closeUnbound closes a session whose opening has failed, unless the client repeats the bind successfully in the meantime. The
// desk may have opened the session in spite of the error.
func (r *Router) closeUnbound(id string) {
	if !lifetime.Sleep(r.ctx, bindRepeat) {
		return
	}
	r.mu.Lock()
	bound := r.clients[id] != nil || r.opening[id]
	r.mu.Unlock()
	if !bound {
		r.closeSession(&desk.CloseSession{ID: id})
	}
}

// Stanza handles a stanza from a client.
func (r *Router) Stanza(ctx context.Context, s c2s.Stream, el *element.Element, num uint32) {
	c := r.client(s)
	if c == nil {
		return
	}
	if el.Local == "presence" {
		c.handlePresence(ctx, el)
		return
	}
	switch to, err := xmpp.ParseJID(cmp.Or(el.Attr("to"), s.Bare())); { // without one it is for the own account (RFC 6120 §10.3)
	case err != nil:
		c.fail(el, stanza.JIDMalformed, "")
	case el.Local == "message":
		c.handleMessage(ctx, el, to, num)
	case el.Local == "iq":
		c.handleIQ(ctx, el, to, num)
	}
}

// Resume returns how many stanzas of an earlier session were handled (XEP-0198 §5). It first closes that session, on whatever
// node it is, so that commands of the session that are still on their way to the log are refused.
func (r *Router) Resume(ctx context.Context, account, smID string) (h uint32, ok bool) {
	handled := func(rd desk.Reader) (owner string, err error) {
		h, owner, err = rd.Handled(smID)
		return owner, err
	}
	if owner, err := desk.Read(ctx, r.store, r.node, handled); err != nil || owner != account {
		return 0, false
	}
	reply, err := r.doAsNode(ctx, &desk.CloseSession{ID: smID})
	if err != nil || r.store.WaitApplied(ctx, reply.Seq) != nil {
		return 0, false
	}
	_, err = desk.Read(ctx, r.store, r.node, handled)
	return h, err == nil
}

// Acked processes the tokens of the stanzas that a client has received. They show how far the account's clients have come, and
// which rings they have received, which it reports to the desk.
func (r *Router) Acked(s c2s.Stream, tokens []any) {
	c := r.client(s)
	if c == nil {
		return
	}
	var last uint64
	for _, t := range tokens {
		switch t := t.(type) {
		case delivery:
			c.delivered.set(t.chat, t.seq)
			c.sawLine(t.line, t.seq)
			last = max(last, t.seq)
		case lineDelivery:
			c.sawLine(t.line, t.seq)
		case ringDelivery:
			r.receipts.add(ringReceipt{t.chat, s.Account()}, s.ID())
		}
	}
	if last > 0 {
		r.positions.add(s.Account(), last)
	}
}

// deviceStream is a stream that was opened with a device's password. It ends when the password is revoked.
type deviceStream interface {
	Device() (name string, made desk.Time)
}

// endRevoked ends the streams of devices whose passwords the account has revoked.
func (m *member) endRevoked(ctx context.Context) {
	devices, ok := get(ctx, m, func(rd desk.Reader) []*desk.Device { return rd.Devices(m.account) })
	if !ok {
		return
	}
	for _, c := range m.allClients() {
		s, ok := c.s.(deviceStream)
		if !ok {
			continue
		}
		name, made := s.Device()
		if name == "" { // opened with the password of a directory
			continue
		}
		if !slices.ContainsFunc(devices, func(d *desk.Device) bool { return d.Name == name && d.Created == made }) {
			c.s.Close(stream.NotAuthorized)
		}
	}
}
