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
	"refdesk/cluster/lib/lifetime"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/c2s"
)

const (
	maxConcurrentCloses = 32               // concurrent commands are batched into the log
	closeRetry          = time.Second      // pause before trying again to close a session
	bindRetryWindow     = 60 * time.Second // how long a client may retry a bind with an unknown outcome
)

// LiveSessions lists the sessions on this node, including those that are just being opened.
func (r *Router) LiveSessions() []string {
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

	m, err := r.acquireMember(ctx, s.Account())
	if err != nil {
		return bindError(err)
	}

	_, library := s.(sharedStream)
	result, err := r.store.Do(ctx, desk.Request{
		Actor: r.node,
		Key:   desk.IdempotencyKey{Kind: desk.KeySession, Principal: s.ID(), ID: "open"},
		Command: &desk.OpenSession{
			ID:       s.ID(),
			Account:  s.Account(),
			FrontEnd: "xmpp",
			Node:     r.cfg.Node,
			Resource: s.Resource(),
			Library:  library,
			Device:   devicePasswordOf(s),
		},
	})
	if err != nil {
		r.releaseMember(m)
		r.work.Go(func() { r.closeUnbound(s.ID()) })
		return bindError(err)
	}

	s.SetResource(result.Value)
	c := newClient(m, s, result.Seq)
	r.mu.Lock()
	r.clients[s.ID()] = c
	r.mu.Unlock()
	m.add(c)
	m.post(m.endRevoked) // the device may have been revoked while it signed in

	m.trimMarkers(ctx, "") // an earlier release may have let them fill the account
	return nil
}

// bindError maps a failure to open a session to the error sent to the client.
func bindError(err error) error {
	if errors.Is(err, &desk.Error{Code: desk.NotAllowed}) || desk.IsNotFound(err) {
		return &xmpp.StanzaError{Condition: stanza.NotAllowed, Text: "this account may not sign in"}
	}
	return err
}

// End closes the session on the desk.
func (r *Router) End(s c2s.Stream) {
	c := r.client(s)
	if c.inactive() {
		r.endedInactive.set(s.ID(), c.openedSeq)
	}

	r.mu.Lock()
	delete(r.clients, s.ID())
	r.mu.Unlock()

	c.mu.Lock()
	c.ended = true
	sentPresence := !c.committedAt.IsZero()
	c.mu.Unlock()

	c.m.remove(c)
	r.releaseMember(c.m)

	cmd := &desk.CloseSession{ID: s.ID(), SignedOff: sentPresence && hasSignedOff(s)}
	if hasSignedOff(s) {
		r.signedOff.set(s.ID(), c.openedSeq)
	}
	r.resends.endSession(c)

	r.work.Go(func() { r.flushPosition(s.Account()) })
	r.work.Go(func() { r.closeSession(cmd) })
}

// Lost marks a session as disconnected but resumable. It gets no rings until it resumes.
func (r *Router) Lost(s c2s.Stream) {
	c := r.client(s)
	lostDone := make(chan struct{})
	c.mu.Lock()
	c.lostDone = lostDone
	c.mu.Unlock()

	r.work.Go(func() {
		defer close(lostDone)
		if _, err := r.doAsNode(r.ctx, &desk.MarkSessionLost{ID: s.ID()}); err != nil && r.ctx.Err() == nil {
			r.log.Debug("failed to record lost session", "staff", s.Account(), "err", err)
		}
	})
}

// Back restores a resumed session's presence on the desk.
func (r *Router) Back(s c2s.Stream) {
	c := r.client(s)
	c.mu.Lock()
	lostDone := c.lostDone
	c.mu.Unlock()

	r.work.Go(func() {
		<-lostDone
		c.ringResumed()

		c.mu.Lock()
		c.committed = presence{show: "lost"} // differs from any real presence, which forces a commit
		c.mu.Unlock()
		c.commitPresence(r.ctx)
	})
}

// closeSession closes a session on the desk. It tries until there is a quorum.
func (r *Router) closeSession(cmd *desk.CloseSession) {
	select {
	case r.closeSem <- struct{}{}:
		defer func() { <-r.closeSem }()
	case <-r.ctx.Done():
		return
	}
	for {
		_, err := r.doAsNode(r.ctx, cmd)
		if !desk.IsOutcomeUnknown(err) || !lifetime.Sleep(r.ctx, closeRetry) {
			return
		}
	}
}

// closeUnbound closes a session whose opening has failed, unless the client repeats the bind
// successfully in the meantime. The desk may have opened the session in spite of the error.
func (r *Router) closeUnbound(id string) {
	if !lifetime.Sleep(r.ctx, bindRetryWindow) {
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

	// A stanza without "to" addresses the sender's own account (RFC 6120 §10.3).
	to, err := xmpp.ParseJID(cmp.Or(el.Attr("to"), s.Bare()))
	switch {
	case err != nil:
		c.bounce(el, stanza.JIDMalformed, "")
	case el.Local == "message":
		c.handleMessage(ctx, el, to, num)
	case el.Local == "iq":
		c.handleIQ(ctx, el, to, num)
	}
}

// Resume returns the number of stanzas handled in an earlier session (XEP-0198 §5). It first closes
// that session, on any node, to fence off its in-flight commands.
func (r *Router) Resume(ctx context.Context, account, smID string) (h uint32, ok bool) {
	handled := func(rd desk.Reader) (owner string, err error) {
		h, owner, err = rd.HandledStanzaCount(smID)
		return owner, err
	}

	if owner, err := desk.Read(ctx, r.store, r.node, handled); err != nil || owner != account {
		return 0, false
	}

	result, err := r.doAsNode(ctx, &desk.CloseSession{ID: smID})
	if err != nil || r.store.WaitApplied(ctx, result.Seq) != nil {
		return 0, false
	}

	_, err = desk.Read(ctx, r.store, r.node, handled)
	return h, err == nil
}

// Acked processes the tokens of acknowledged stanzas. It queues the account's new delivery position
// and its ring receipts for commit.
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
			c.markSlotSeen(t.slot, t.seq)
			last = max(last, t.seq)
		case slotDelivery:
			c.markSlotSeen(t.slot, t.seq)
		case ringDelivery:
			r.receipts.add(ringReceipt{t.chat, s.Account()}, s.ID())
			if c.shared == nil { // see DeviceAnswered
				c.pendingRings.remove(t.chat)
			}
		}
	}

	if last > 0 {
		r.acked.set(s.Account(), last)
		r.positions.add(s.Account(), last)
	}
}

// deviceStream is a stream that was opened with a device's password. It ends when the password is
// revoked.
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

		name, created := s.Device()
		if name == "" { // authenticated with a directory password
			continue
		}
		if !slices.ContainsFunc(devices, func(d *desk.Device) bool { return d.Name == name && d.Created == created }) {
			c.s.Close(stream.NotAuthorized)
		}
	}
}
