// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"strconv"
	"strings"
	"sync"
	"time"

	"mellium.im/xmpp/stream"

	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// outbound is a session's queue to its client: the serialized stanzas, and what is known of each. The writer takes everything
// at once. Guarded by Session.mu.
type outbound struct {
	buf     []byte
	items   []item
	writing []item // taken by the writer, but not written yet
	bytes   int    // of both
	ping    bool   // the client has been silent: ask for an answer

	pings       uint64 // sent; each has its number in its id
	answered    uint64 // number of the last one that was answered
	unconfirmed []pinged
}

// pinged is the token of a stanza that only the answer to a ping confirms. Data written to a socket may never arrive: if a
// client changes networks, the old connection looks open for a while.
type pinged struct {
	ping  uint64 // number of the first ping after the stanza
	token any
}

// item is one stanza in the queue.
type item struct {
	token   any
	size    int
	at      time.Time // when a message was queued; zero if it has a time of its own, and for other stanzas
	counted bool      // sent after <enabled/>: acknowledged by <a/>, not by being written
	message bool
}

const (
	keepBuffer  = 256 << 10 // largest buffer that is reused: a new client gets the presence of all colleagues at once
	keepUnasked = 2 << 10   // unacknowledged bytes for a client that may return, before it is asked for an <a/>
	pingPrefix  = "refdesk-ping-"
)

// buffers recycles the buffers of queues. Sessions share them, since most sessions idle most of the time, and then have none.
type buffers struct{ pool sync.Pool }

func (b *buffers) get() []byte {
	if p, ok := b.pool.Get().(*[]byte); ok {
		return (*p)[:0]
	}
	return make([]byte, 0, 1<<10)
}

func (b *buffers) put(buf []byte) {
	if 0 < cap(buf) && cap(buf) <= keepBuffer {
		b.pool.Put(&buf)
	}
}

// Send queues an element. Its token, if not nil, is reported by Handler.Acked once the client has it. The element is
// serialized before Send returns and may be changed afterwards.
func (s *Session) Send(el *element.Element, token any) error {
	s.mu.Lock()
	if s.state != open {
		s.mu.Unlock()
		return ErrClosed
	}
	if s.sm.parked && el.Child(xmpp.NSHints, "no-store") != nil { // it is of no use later
		s.mu.Unlock()
		return nil
	}
	o, before := &s.out, len(s.out.buf)
	if o.buf == nil {
		o.buf = s.srv.buffers.get()
	}
	o.buf = element.AppendXML(o.buf, el, xmpp.NSClient)
	size := len(o.buf) - before
	if len(o.items)+len(o.writing) >= s.srv.cfg.QueueStanzas || o.bytes+size > s.srv.cfg.QueueBytes {
		o.buf = o.buf[:before]
		s.mu.Unlock()
		s.srv.log.Warn("xmpp queue overflow", "staff", s.Account(), "session", s.id)
		s.abort()
		return ErrOverflow
	}
	it := item{token: token, size: size, counted: s.sm.on, message: el.Local == "message"}
	if it.message && s.sm.resumable && el.Child(xmpp.NSDelay, "delay") == nil {
		it.at = time.Now()
	}
	o.add(it)
	s.mu.Unlock()
	s.signal()
	return nil
}

// nonza queues an element that isn't a stanza (XEP-0360): it has no token and isn't counted. The caller holds mu.
func (s *Session) nonza(el *element.Element) {
	if s.state != open {
		return
	}
	before := len(s.out.buf)
	s.out.buf = element.AppendXML(s.out.buf, el, xmpp.NSClient)
	s.out.add(item{size: len(s.out.buf) - before})
}

// add notes what was just appended to buf.
func (o *outbound) add(it item) {
	o.items = append(o.items, it)
	o.bytes += it.size
}

// write is the work of the writer: it writes what is queued. Once everything is written, the end of the stream included, it
// stops the reader and waits for the client to disconnect. The worker may still be busy then.
func (s *Session) write() {
	if s.writerDone || s.flush() {
		return
	}
	s.writerDone = true
	s.stopReading()
	s.stream().interrupt()
	close(s.flushed)
	<-s.read
	s.stream().linger()
}

// flush writes until the queue is empty. It returns false when the stream has ended.
func (s *Session) flush() (open bool) {
	for {
		st, data, ends := s.take()
		if len(data) > 0 {
			if err := st.write(data); err != nil && !s.detach(st) {
				s.abort()
				return false
			}
			s.written(data)
		}
		if ends || len(data) == 0 {
			return !ends
		}
	}
}

// take returns the data to write now, the connection for it, and whether the stream ends with it.
func (s *Session) take() (st *xmlStream, data []byte, ends bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state == dead {
		return nil, nil, true
	}
	if s.sm.parked {
		return nil, nil, s.state != open
	}
	st = s.stream()
	o := &s.out
	data, o.buf = o.buf, nil
	o.writing, o.items = o.items, nil
	asks, at := false, 0
	for _, it := range o.writing {
		stanza := data[at : at+it.size]
		at += it.size
		if s.sm.replay != nil { // it has waited for the client to return
			s.sm.replay = s.appendLate(s.sm.replay, stanza, it.at)
		}
		switch {
		case it.counted:
			s.sm.write(stanza, it.token, it.at)
			asks = asks || it.message
		case it.token != nil:
			o.unconfirmed = append(o.unconfirmed, pinged{o.pings + 1, it.token})
		}
	}
	asks = asks || len(s.sm.kept) > keepUnasked && s.sm.asked.IsZero()
	if s.sm.replay != nil {
		data, s.sm.replay = s.sm.replay, nil
	}
	data = s.sm.appendAcks(data)
	if s.state == open && len(o.unconfirmed) > 0 && o.answered == o.pings { // one at a time, however much is written
		data = s.appendPing(data)
		o.ping = false
	}
	switch {
	case asks || o.ping && s.sm.on:
		data = s.sm.appendRequest(data)
	case o.ping: // stream management is off
		data = s.appendPing(data)
	}
	o.ping = false
	if s.state == closing {
		return st, appendEnd(data, s.final), true
	}
	return st, data, false
}

// appendPing appends a ping to the client (XEP-0199). The caller holds mu.
func (s *Session) appendPing(data []byte) []byte {
	s.out.pings++
	id := pingPrefix + strconv.FormatUint(s.out.pings, 10)
	name := "ping"
	if strings.HasPrefix(s.requested, "go-sendxmpp") {
		name = "query" // version 0.5 answers this one too, and breaks down over any request without such an element
	}
	before := len(data)
	data = element.AppendXML(data, xmpp.IQ(xmpp.Get, s.Domain(), s.JID(), id, element.New(xmpp.NSPing, name)), xmpp.NSClient)
	if s.sm.on {
		s.sm.write(data[before:], nil, time.Time{})
	}
	return data
}

// pong processes el if it answers a ping: the client has received everything written before the ping.
func (s *Session) pong(el *element.Element) {
	digits, ours := strings.CutPrefix(el.Attr("id"), pingPrefix)
	n, err := strconv.ParseUint(digits, 10, 64)
	if !ours || err != nil || !xmpp.IsAnswer(el) {
		return
	}
	var tokens []any
	s.mu.Lock()
	o := &s.out
	if n > o.answered && n <= o.pings {
		o.answered = n
	}
	i := 0
	for ; i < len(o.unconfirmed) && o.unconfirmed[i].ping <= o.answered; i++ {
		tokens = append(tokens, o.unconfirmed[i].token)
	}
	if o.unconfirmed = o.unconfirmed[i:]; len(o.unconfirmed) == 0 {
		o.unconfirmed = nil
	}
	more := o.unconfirmed != nil
	s.mu.Unlock()
	s.acked(tokens)
	if more {
		s.signal()
	}
}

// acked tells the handler which stanzas the client has received.
func (s *Session) acked(tokens []any) {
	if len(tokens) > 0 {
		s.srv.handler.Acked(s, tokens)
	}
}

// written removes a written batch from the queue.
func (s *Session) written(data []byte) {
	s.srv.buffers.put(data)
	s.mu.Lock()
	o := &s.out
	for _, it := range o.writing {
		o.bytes -= it.size
	}
	o.writing = nil
	most := unackedFactor * s.srv.cfg.QueueStanzas
	tooMany := int(s.sm.unacked()) > most
	if n := len(o.unconfirmed); n > most { // the client may answer no pings at all
		o.unconfirmed = append([]pinged(nil), o.unconfirmed[n-most/2:]...)
	}
	s.mu.Unlock()
	if tooMany {
		s.close(new(withText(stream.PolicyViolation, "stanzas are not acknowledged")))
	}
}

const checkEvery = answerTime / 3

// keepalive regularly checks whether the client is still there, until the session ends or stop is called.
func (s *Session) keepalive() (stop func() bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.timer = time.AfterFunc(checkEvery, func() {
		if s.checkAlive(time.Now()) {
			s.signal()
		}
	})
	return s.timer.Stop
}

// checkAlive checks whether the client has sent anything lately, and whether it acknowledges. It reports whether there is
// something to write as a result: a ping, or the end of the stream.
func (s *Session) checkAlive(now time.Time) bool {
	lastRead := time.Unix(0, s.stream().lastRead.Load())
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state != open {
		return false
	}
	s.timer.Reset(checkEvery)
	if s.sm.parked {
		return false
	}
	silent := now.Sub(lastRead)
	unanswered := !s.sm.asked.IsZero() && lastRead.Before(s.sm.asked) && now.Sub(s.sm.asked) >= answerTime
	gone := unanswered || silent >= idleTime+answerTime
	switch {
	case gone && s.sm.resumable:
		s.sm.parked = true
		s.stream().raw.Close() // wakes the reader
		return false
	case gone:
		s.state, s.final = closing, new(stream.ConnectionTimeout)
	case silent >= idleTime && !s.sm.pinged.After(lastRead):
		s.sm.pinged = now
		s.out.ping = true
	default:
		return false
	}
	return true
}
