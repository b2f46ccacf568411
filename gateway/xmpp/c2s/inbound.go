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

	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// receive reads elements until the stream ends, and returns why it ended.
func (s *Session) receive(account pace) error {
	own := newPace(&s.srv.cfg)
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
		return s.manage(el)
	case el.Space == xmpp.NSCSI:
		return nil
	case el.Local != "message" && el.Local != "presence" && el.Local != "iq":
		return stream.UnsupportedStanzaType
	case el.Space != xmpp.NSClient:
		return stream.InvalidNamespace
	}
	if from := el.Attr("from"); from != "" && !s.owns(from) {
		return stream.InvalidFrom // RFC 6120 §8.1.2.1
	}
	s.pong(el)
	el.Set("from", s.JID())
	s.mu.Lock()
	var num uint32
	if s.sm.on {
		s.sm.received++
		num = s.sm.received
	}
	s.mu.Unlock()
	return s.in.put(s.reading, inbound{el, num, size})
}

// owns reports whether the client may send from an address: its full or its bare one.
func (s *Session) owns(from string) bool {
	if from == s.JID() || from == s.Bare() {
		return true
	}
	j, err := xmpp.ParseJID(from)
	return err == nil && (j.String() == s.JID() || j.String() == s.Bare())
}

// Follows reports whether the client has sent a stanza that fits after the one that is being handled, see xmpp.Coming.
func (s *Session) Follows(ctx context.Context, timer <-chan time.Time, fits func(*element.Element) bool) bool {
	return s.in.coming.Follows(ctx, timer, fits)
}

// handle processes one stanza. If the handler panics only this session ends; the stanza stays unfinished.
func (s *Session) handle(ctx context.Context, in inbound) {
	defer func() {
		if p := recover(); p != nil {
			s.srv.log.Error("xmpp handler panicked", "staff", s.Account(), "session", s.id, "panic", p, "stack", string(debug.Stack()))
			s.in.dropping.Store(dropAll)
			s.Close(stream.InternalServerError)
		}
	}()
	if !s.handleLocally(in.el) {
		s.srv.handler.Stanza(ctx, s, in.el, in.num)
	}
	s.finished(in.num)
}

// handleLocally answers stanzas that only concern the stream: malformed ones, bad addresses, the session request of RFC 3921,
// and the answers to our own pings. It reports whether it has done so.
func (s *Session) handleLocally(el *element.Element) bool {
	kind := el.Attr("type")
	var refusal *xmpp.StanzaError
	if el.Local == "iq" {
		switch {
		case kind == xmpp.Set && el.Child(xmpp.NSSession, "session") != nil:
			s.Send(xmpp.Result(el, nil), nil)
			return true
		case kind == xmpp.Set && el.Child(xmpp.NSBind, "bind") != nil:
			refusal = &xmpp.StanzaError{Condition: stanza.NotAllowed, Text: "a resource is bound already"}
		case xmpp.IsAnswer(el) && strings.HasPrefix(el.Attr("id"), pingPrefix):
			return true
		default:
			refusal = xmpp.CheckIQ(el)
		}
	}
	if to := el.Attr("to"); to != "" && refusal == nil {
		if _, err := xmpp.ParseJID(to); err != nil {
			refusal = &xmpp.StanzaError{Condition: stanza.JIDMalformed}
		}
	}
	if refusal == nil {
		return false
	}
	if reply := xmpp.ErrorReply(el, refusal); reply != nil {
		s.Send(reply, nil)
	}
	return true
}

// finish ends the session's goroutines after the reader has stopped.
//
// If the client has closed its stream, everything that it sent before is still processed and answered. If the connection broke,
// the waiting stanzas are processed as well, unless stream management is on: then the client knows that they weren't, and sends
// them again.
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
	ours, managed := s.state != open, s.sm.on
	s.mu.Unlock()
	if e, ok := toStreamError(err); ok && !ours {
		if ctx.Err() != nil {
			e = stream.SystemShutdown
		}
		s.close(&e)
	} else if !ok && s.reading.Err() == nil {
		s.abort()
	}
	if managed {
		s.in.dropping.CompareAndSwap(dropNothing, dropNumbered)
	}
	s.drain(ctx, stopWork)
}

// drain waits until the worker has processed everything that was received. After drainTime it drops the rest.
func (s *Session) drain(ctx context.Context, stopWork func()) {
	limit := drainTime
	if ctx.Err() != nil {
		limit = 2 * time.Second
	}
	timer := time.AfterFunc(limit, func() {
		s.in.dropping.Store(dropAll)
		stopWork()
	})
	defer timer.Stop()
	s.in.close()
}
