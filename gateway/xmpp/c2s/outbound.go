// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"strconv"
	"strings"
	"sync"
	"time"

	"mellium.im/xmpp/stream"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// outbound is a session's send queue: the serialised stanzas and their metadata. The writer takes
// the whole queue as one batch. Guarded by Session.mu.
type outbound struct {
	buf     []byte
	items   []item
	writing []item // taken by the writer, but not written yet
	bytes   int    // total size of items and writing
	pingDue bool   // a keepalive is due

	pings       uint64 // pings sent; the count is part of each ID
	answered    uint64 // number of the last one that was answered
	unconfirmed []pingToken
}

// pingToken is an ack token that awaits a ping response, for clients without stream management. A
// successful write proves nothing: after a network change, the old connection looks open for a
// while.
type pingToken struct {
	ping  uint64 // number of the first ping after the stanza
	token any
}

// item is one stanza in the queue.
type item struct {
	token   any
	size    int
	at      time.Time // queue time for a delay stamp; zero if none is to be added
	counted bool      // counted by stream management, so confirmed by <a/>
	message bool
}

const (
	maxPooledBuffer = 256 << 10 // large enough for the presence burst after sign-in
	ackRequestBytes = 2 << 10   // unacknowledged bytes of a resumable session that trigger an <r/>
	pingPrefix      = "refdesk-ping-"
)

// bufferPool recycles send buffers, so that idle sessions hold none.
type bufferPool struct{ pool sync.Pool }

func (b *bufferPool) get() []byte {
	if p, ok := b.pool.Get().(*[]byte); ok {
		return (*p)[:0]
	}
	return make([]byte, 0, 1<<10)
}

func (b *bufferPool) put(buf []byte) {
	if 0 < cap(buf) && cap(buf) <= maxPooledBuffer {
		b.pool.Put(&buf)
	}
}

// Send queues an element. Its token, if not nil, is reported by Handler.Acked once the client has
// it. The element is serialized before Send returns and may be changed afterwards.
func (s *Session) Send(el *element.Element, token any) error {
	s.mu.Lock()
	if s.state != open {
		s.mu.Unlock()
		return ErrClosed
	}
	if s.sm.detached && el.Child(xmpp.NSHints, "no-store") != nil { // stale by the time the client resumes
		s.mu.Unlock()
		return nil
	}

	o := &s.out
	before := len(s.out.buf)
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

	it := item{token: token, size: size, counted: s.sm.enabled, message: el.Local == "message"}
	if it.message && s.sm.resumable && el.Child(xmpp.NSDelay, "delay") == nil {
		it.at = time.Now()
	}

	o.add(it)
	s.mu.Unlock()
	s.wakeWriter()
	return nil
}

// queueNonza queues an element that isn't a stanza (XEP-0360): it has no token and isn't counted. The
// caller holds mu.
func (s *Session) queueNonza(el *element.Element) {
	if s.state != open {
		return
	}
	before := len(s.out.buf)
	s.out.buf = element.AppendXML(s.out.buf, el, xmpp.NSClient)
	s.out.add(item{size: len(s.out.buf) - before})
}

// add records the stanza just appended to buf.
func (o *outbound) add(it item) {
	o.items = append(o.items, it)
	o.bytes += it.size
}

// write runs on the writer goroutine and flushes the queue. After the closing stream tag, it stops
// the reader and waits for the client to disconnect. The inbound worker may still be running.
func (s *Session) write() {
	if s.writerDone || s.flush() {
		return
	}

	s.writerDone = true
	s.stopReading()
	s.stream().interrupt()
	close(s.flushed)
	<-s.readerDone
	s.stream().linger()
}

// flush writes until the queue is empty. It returns false when the stream has ended.
func (s *Session) flush() (open bool) {
	for {
		st, data, ends := s.takeBatch()
		if len(data) > 0 {
			if err := st.write(data); err != nil && !s.detach(st) {
				s.abort()
				return false
			}
			s.releaseBatch(data)
		}

		if ends || len(data) == 0 {
			return !ends
		}
	}
}

// takeBatch returns the data to write now, the connection for it, and whether the stream ends with it.
func (s *Session) takeBatch() (st *xmlStream, data []byte, ends bool) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.state == dead {
		return nil, nil, true
	}
	if s.sm.detached {
		return nil, nil, s.state != open
	}

	st = s.stream()
	o := &s.out
	data = o.buf
	o.buf = nil
	o.writing = o.items
	o.items = nil

	requestAck := false
	offset := 0
	for _, it := range o.writing {
		stanza := data[offset : offset+it.size]
		offset += it.size
		if s.sm.replay != nil { // queued while detached
			s.sm.replay = s.appendDelayed(s.sm.replay, stanza, it.at)
		}

		switch {
		case it.counted:
			s.sm.recordSent(stanza, it.token, it.at)
			requestAck = requestAck || it.message
		case it.token != nil:
			o.unconfirmed = append(o.unconfirmed, pingToken{o.pings + 1, it.token})
		}
	}

	requestAck = requestAck || (len(s.sm.unackedXML) > ackRequestBytes && s.sm.ackRequestedAt.IsZero())
	if s.sm.replay != nil {
		data = s.sm.replay
		s.sm.replay = nil
	}

	data = s.sm.appendAcks(data)
	if s.state == open && len(o.unconfirmed) > 0 && o.answered == o.pings { // at most one ping in flight
		data = s.appendPing(data)
		o.pingDue = false
	}

	switch {
	case requestAck || (o.pingDue && s.sm.enabled):
		data = s.sm.appendRequest(data)
	case o.pingDue: // stream management is off
		data = s.appendPing(data)
	}

	o.pingDue = false
	if s.state == closing {
		return st, appendEnd(data, s.closeReason), true
	}
	return st, data, false
}

// appendPing appends a ping to the client (XEP-0199). The caller holds mu.
func (s *Session) appendPing(data []byte) []byte {
	s.out.pings++
	id := pingPrefix + strconv.FormatUint(s.out.pings, 10)
	name := "ping"
	if strings.HasPrefix(s.requested, "go-sendxmpp") {
		name = "query" // version 0.5 answers this too, and crashes on any IQ without a <query/>
	}

	before := len(data)
	data = element.AppendXML(data, xmpp.IQ(xmpp.Get, s.Domain(), s.JID(), id, element.New(xmpp.NSPing, name)), xmpp.NSClient)
	if s.sm.enabled {
		s.sm.recordSent(data[before:], nil, time.Time{})
	}
	return data
}

// handlePong checks whether el responds to one of our pings, which confirms everything written
// before that ping.
func (s *Session) handlePong(el *element.Element) {
	digits, ours := strings.CutPrefix(el.Attr("id"), pingPrefix)
	n, err := strconv.ParseUint(digits, 10, 64)
	if !ours || err != nil || !xmpp.IsIQResponse(el) {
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

	o.unconfirmed = o.unconfirmed[i:]
	if len(o.unconfirmed) == 0 {
		o.unconfirmed = nil
	}

	more := o.unconfirmed != nil
	s.mu.Unlock()
	s.acked(tokens)
	if more {
		s.wakeWriter()
	}
}

// acked tells the handler which stanzas the client has received.
func (s *Session) acked(tokens []any) {
	if len(tokens) > 0 {
		s.srv.handler.Acked(s, tokens)
	}
}

// releaseBatch removes a written batch from the queue.
func (s *Session) releaseBatch(data []byte) {
	s.srv.buffers.put(data)
	s.mu.Lock()
	o := &s.out
	for _, it := range o.writing {
		o.bytes -= it.size
	}

	o.writing = nil
	limit := unackedFactor * s.srv.cfg.QueueStanzas
	tooMany := int(s.sm.unacked()) > limit
	if n := len(o.unconfirmed); n > limit { // some clients never answer pings
		o.unconfirmed = append([]pingToken(nil), o.unconfirmed[n-limit/2:]...)
	}
	s.mu.Unlock()
	if tooMany {
		s.close(new(withText(stream.PolicyViolation, "stanzas are not acknowledged")))
	}
}

const keepaliveInterval = responseTimeout / 3

// keepalive runs checkAlive periodically until the session ends or stop is called.
func (s *Session) keepalive() (stop func() bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.timer = time.AfterFunc(keepaliveInterval, func() {
		if s.checkAlive(time.Now()) {
			s.wakeWriter()
		}
	})
	return s.timer.Stop
}

// checkAlive detects idle and unresponsive clients. It reports whether the writer needs to send a
// ping or close the stream.
func (s *Session) checkAlive(now time.Time) bool {
	lastRead := time.Unix(0, s.stream().lastRead.Load())
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.state != open {
		return false
	}

	s.timer.Reset(keepaliveInterval)
	if s.sm.detached {
		return false
	}

	silent := now.Sub(lastRead)
	unanswered := !s.sm.ackRequestedAt.IsZero() && lastRead.Before(s.sm.ackRequestedAt) && now.Sub(s.sm.ackRequestedAt) >= responseTimeout
	gone := unanswered || silent >= idleTimeout+responseTimeout
	switch {
	case gone && s.sm.resumable:
		s.sm.detached = true
		s.stream().raw.Close() // wakes the reader
		return false
	case gone:
		s.state = closing
		s.closeReason = new(stream.ConnectionTimeout)
	case silent >= idleTimeout && !s.sm.pingedAt.After(lastRead):
		s.sm.pingedAt = now
		s.out.pingDue = true
	default:
		return false
	}

	return true
}
