// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"bytes"
	"context"
	"errors"
	"strconv"
	"time"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/cluster/lifetime"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// errResumed means that the connection belongs to an earlier session from now on.
var errResumed = errors.New("session resumed")

// comeback is a client that resumes its session on another connection.
type comeback struct {
	st     *xmlStream
	h      uint32 // number of stanzas that it has received from us
	answer chan error
}

// detach leaves a broken or abandoned connection, and keeps the session so that the client can resume it (XEP-0198 §5). It
// returns false if the client can't resume: then the session is over.
func (s *Session) detach(from *xmlStream) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state != open || !s.sm.resumable {
		return false
	}
	if s.stream() == from { // else the client is back already
		s.sm.parked = true
		from.raw.Close() // wakes the reader
	}
	return true
}

// awaitReturn is the work of the reader while the session has no connection. It reports whether the client has returned.
func (s *Session) awaitReturn(why error) bool {
	_, ours := errors.AsType[stream.Error](why)
	_, bad := errors.AsType[*element.Error](why)
	if errors.Is(why, element.ErrEnd) || ours || bad || !s.detach(s.stream()) {
		return false
	}
	s.log("xmpp session waits for its client", "device", s.login.Device)
	s.srv.handler.Lost(s)
	s.stream().left.Set()
	over := time.NewTimer(resumeTime)
	defer over.Stop()
	for {
		select {
		case c := <-s.back:
			err := s.attach(c)
			c.answer <- err
			if err == nil {
				return true
			}
		case <-over.C:
			s.close(nil)
		case <-s.reading.Done():
			return false
		}
	}
}

// attach continues on a new connection. It first finishes all stanzas from the old one, so that the client knows what to send
// again, and then repeats everything that the client hasn't received.
func (s *Session) attach(c comeback) error {
	if !s.in.settle(s.reading) {
		return context.DeadlineExceeded
	}
	s.mu.Lock()
	n := c.h - s.sm.acked
	if n > s.sm.unacked() {
		defer s.mu.Unlock()
		return tooHigh(c.h, s.sm.sent)
	}
	tokens := s.sm.ack(n)
	s.sm.asked, s.sm.ackDue, s.sm.ackRequests = time.Time{}, false, 0
	resumed := element.New(xmpp.NSSM, "resumed").Set("previd", s.id).Set("h", formatH(s.sm.finished))
	s.sm.replay = element.AppendXML(nil, resumed, xmpp.NSClient)
	rest := s.sm.kept
	for _, x := range s.sm.sizes {
		s.sm.replay, rest = s.appendLate(s.sm.replay, rest[:x.size], x.at), rest[x.size:]
	}
	if len(s.sm.kept) > 0 {
		s.sm.replay = s.sm.appendRequest(s.sm.replay)
	}
	s.sm.parked = false
	s.st.Store(c.st)
	s.mu.Unlock()
	c.st.raw.SetReadDeadline(time.Time{}) // that of the negotiation
	s.acked(tokens)
	s.srv.handler.Back(s)
	s.signal()
	return nil
}

// appendLate appends a stanza that the client gets after its return. A message says when it was sent first (XEP-0198 §5, XEP-0203).
func (s *Session) appendLate(data, stanza []byte, at time.Time) []byte {
	const end = "</message>"
	open, ok := bytes.CutSuffix(stanza, []byte(end))
	if !ok || at.IsZero() {
		return append(data, stanza...)
	}
	return append(element.AppendXML(append(data, open...), xmpp.Delay(at, s.Domain()), xmpp.NSClient), end...)
}

// resume answers <resume/>. A session of this node continues with everything that the client has missed. Any other session is
// ended, so that each of its stanzas is either finished or not begun when the handler says how far it got.
func (st *xmlStream) resume(ctx context.Context, el *element.Element) error {
	id := el.Attr("previd")
	if old := st.srv.Session(id); old != nil && old.Account() == st.login.Account {
		h, err := strconv.ParseUint(el.Attr("h"), 10, 32)
		if err == nil && old.detach(old.stream()) {
			err = old.resumeOn(ctx, st, uint32(h))
			if _, refused := errors.AsType[stream.Error](err); refused || errors.Is(err, errResumed) {
				return err
			}
		}
		old.Close(stream.Conflict)
		if !lifetime.Wait(ctx, old.ended) {
			return stream.SystemShutdown
		}
	}
	failed := smFailed(stanza.ItemNotFound)
	if h, ok := st.srv.handler.Resume(ctx, st.login.Account, id); ok {
		failed.Set("h", formatH(h))
	}
	return st.send(failed)
}

// resumeOn gives a detached session another connection. If that succeeds the error is errResumed.
func (s *Session) resumeOn(ctx context.Context, st *xmlStream, h uint32) error {
	c := comeback{st, h, make(chan error, 1)}
	select {
	case s.back <- c:
	case <-s.reading.Done():
		return ErrClosed
	case <-ctx.Done():
		return stream.SystemShutdown
	}
	if err := <-c.answer; err != nil {
		return err
	}
	return errResumed
}
