// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"errors"
	"runtime/debug"
	"strings"
	"time"

	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// receive reads elements until the stream ends, and returns why it ended.
func (s *Session) receive(account limiter) error {
	own := newLimiter(&s.srv.cfg)
	for {
		el, err := s.stream().rd.Next()
		if err != nil {
			return err
		}

		size := s.stream().rd.Size()
		if err := own.wait(s.reading, size); err != nil {
			return err
		}
		if err := account.wait(s.reading, size); err != nil {
			return err
		}
		if err := s.dispatch(el, size); err != nil {
			return err
		}
	}
}

// dispatch passes an element from the client to stream management or to the worker.
func (s *Session) dispatch(el *element.Element, size int) error {
	switch {
	case el.Space == xmpp.NSSM:
		return s.handleSM(el)
	case el.Space == xmpp.NSCSI:
		s.inactive.Store(el.Local == "inactive")
		return nil
	case el.Local != "message" && el.Local != "presence" && el.Local != "iq":
		return stream.UnsupportedStanzaType
	case el.Space != xmpp.NSClient:
		return stream.InvalidNamespace
	}

	if from := el.Attr("from"); from != "" && !s.owns(from) {
		return stream.InvalidFrom // RFC 6120 §8.1.2.1
	}

	s.handlePong(el)
	el.Set("from", s.JID())

	s.mu.Lock()
	var num uint32
	if s.sm.enabled {
		s.sm.received++
		num = s.sm.received
	}
	s.mu.Unlock()
	return s.in.put(s.reading, inbound{el, num, size})
}

// owns reports whether from is the session's full or bare JID.
func (s *Session) owns(from string) bool {
	if from == s.JID() || from == s.Bare() {
		return true
	}
	j, err := xmpp.ParseJID(from)
	return err == nil && (j.String() == s.JID() || j.String() == s.Bare())
}

// HasQueued reports whether a matching stanza is queued behind the current one. See xmpp.Lookahead.
func (s *Session) HasQueued(ctx context.Context, timer <-chan time.Time, match func(*element.Element) bool) bool {
	return s.in.lookahead.HasQueued(ctx, timer, match)
}

// handle processes one stanza. A panic in the handler ends only this session and leaves the stanza
// unacknowledged.
func (s *Session) handle(ctx context.Context, in inbound) {
	defer func() {
		if p := recover(); p != nil {
			s.srv.log.Error("xmpp handler panicked",
				"staff", s.Account(), "session", s.id, "panic", p, "stack", string(debug.Stack()))
			s.in.dropMode.Store(dropAll)
			s.Close(stream.InternalServerError)
		}
	}()

	if !s.handleLocally(in.el) {
		s.srv.handler.Stanza(ctx, s, in.el, in.num)
	}
	s.markHandled(in.num)
}

// handleLocally deals with stanzas that the Handler doesn't need to see: malformed IQs, invalid
// JIDs, RFC 3921 session requests and responses to our pings. It reports whether el was one of
// them.
func (s *Session) handleLocally(el *element.Element) bool {
	kind := el.Attr("type")
	var stanzaErr *xmpp.StanzaError
	if el.Local == "iq" {
		switch {
		case kind == xmpp.Set && el.Child(xmpp.NSSession, "session") != nil:
			s.Send(xmpp.Result(el, nil), nil)
			return true
		case kind == xmpp.Set && el.Child(xmpp.NSBind, "bind") != nil:
			stanzaErr = &xmpp.StanzaError{Condition: stanza.NotAllowed, Text: "a resource is already bound"}
		case xmpp.IsIQResponse(el) && strings.HasPrefix(el.Attr("id"), pingPrefix):
			return true
		default:
			stanzaErr = xmpp.CheckIQ(el)
		}
	}

	if to := el.Attr("to"); to != "" && stanzaErr == nil {
		if _, err := xmpp.ParseJID(to); err != nil {
			stanzaErr = &xmpp.StanzaError{Condition: stanza.JIDMalformed}
		}
	}

	if stanzaErr == nil {
		return false
	}
	if reply := xmpp.ErrorReply(el, stanzaErr); reply != nil {
		s.Send(reply, nil)
	}
	return true
}

// finish shuts down the session's goroutines after the reader has stopped.
//
// After a clean close, all queued stanzas are still handled and answered. After a broken connection
// they are also handled, unless stream management is on, in which case the client will resend them.
func (s *Session) finish(ctx context.Context, err error, stopWork func()) {
	if errors.Is(err, element.ErrEnd) {
		s.mu.Lock()
		s.endedByClient = s.state == open
		s.mu.Unlock()
		s.drain(ctx, stopWork)
		s.close(nil)
		return
	}

	s.mu.Lock()
	closedByUs := s.state != open
	managed := s.sm.enabled
	s.mu.Unlock()

	if e, ok := toStreamError(err); ok && !closedByUs {
		if ctx.Err() != nil {
			e = stream.SystemShutdown
		}
		s.close(&e)
	} else if !ok && s.reading.Err() == nil {
		s.abort()
	}

	if managed {
		s.in.dropMode.CompareAndSwap(dropNothing, dropNumbered)
	}
	s.drain(ctx, stopWork)
}

// drain waits until the worker has processed everything that was received. After drainTimeout it drops
// the rest.
func (s *Session) drain(ctx context.Context, stopWork func()) {
	limit := drainTimeout
	if ctx.Err() != nil {
		limit = 2 * time.Second
	}

	timer := time.AfterFunc(limit, func() {
		s.in.dropMode.Store(dropAll)
		stopWork()
	})
	defer timer.Stop()
	s.in.close()
}
