// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"encoding/xml"
	"slices"
	"strconv"
	"time"

	"mellium.im/xmlstream"
	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// unackedFactor limits the stanzas that a client hasn't acknowledged, as a multiple of the queue's length.
const unackedFactor = 4

// management is the state of a session's stream management (XEP-0198). Guarded by Session.mu. Its counters run modulo 2^32.
type management struct {
	on bool

	received    uint32 // stanzas read since <enable/>
	finished    uint32 // those that the handler has finished: the value of <a/>
	ackRequests int    // number of <r/> without an answer yet
	ackDue      bool   // more stanzas are finished than the client was told

	sent   uint32      // stanzas written since <enabled/>
	acked  uint32      // those that the client has acknowledged
	tokens []sentToken // of unacknowledged stanzas; most stanzas have none
	asked  time.Time   // when the client was asked for an <a/> that hasn't arrived
	pinged time.Time

	resumable bool         // the client may return on another connection
	parked    bool         // there is no connection at the moment
	kept      []byte       // the unacknowledged stanzas, if resumable
	sizes     []keptStanza // of these stanzas
	replay    []byte       // to write first
}

// keptStanza is the size of an unacknowledged stanza, and its time as in item.
type keptStanza struct {
	size int
	at   time.Time
}

// sentToken is the token of a stanza that was written.
type sentToken struct {
	num   uint32 // counted from <enabled/>
	token any
}

// write records that a stanza is being written.
func (m *management) write(stanza []byte, token any, at time.Time) {
	m.sent++
	if m.resumable {
		m.kept, m.sizes = append(m.kept, stanza...), append(m.sizes, keptStanza{len(stanza), at})
	}
	if token != nil {
		m.tokens = append(m.tokens, sentToken{m.sent, token})
	}
}

// unacked returns the number of stanzas that were written but not acknowledged.
func (m *management) unacked() uint32 { return m.sent - m.acked }

// ack returns the tokens of the next n stanzas, which the client has acknowledged.
func (m *management) ack(n uint32) (tokens []any) {
	i := 0
	for ; i < len(m.tokens) && m.tokens[i].num-m.acked <= n; i++ {
		tokens = append(tokens, m.tokens[i].token)
	}
	m.acked += n
	if m.resumable {
		m.forget(int(n))
	}
	if m.tokens = slices.Delete(m.tokens, 0, i); len(m.tokens) == 0 {
		m.tokens = nil
	}
	return tokens
}

// forget drops the oldest n of the kept stanzas.
func (m *management) forget(n int) {
	size := 0
	for _, x := range m.sizes[:n] {
		size += x.size
	}
	if n == len(m.sizes) {
		m.kept, m.sizes = nil, nil
		return
	}
	m.kept, m.sizes = slices.Delete(m.kept, 0, size), slices.Delete(m.sizes, 0, n)
}

// appendRequest asks the client for an <a/>.
func (m *management) appendRequest(b []byte) []byte {
	if m.asked.IsZero() {
		m.asked = time.Now()
	}
	return append(b, "<r xmlns='urn:xmpp:sm:3'/>"...)
}

func (m *management) appendAcks(b []byte) []byte {
	if m.ackDue {
		m.ackRequests = max(m.ackRequests, 1)
	}
	for ; m.ackRequests > 0; m.ackRequests-- {
		b = append(b, "<a xmlns='urn:xmpp:sm:3' h='"...)
		b = strconv.AppendUint(b, uint64(m.finished), 10)
		b = append(b, "'/>"...)
	}
	m.ackDue = false
	return b
}

// manage processes an element of stream management from the client. It runs in the reader's goroutine, so it also works while a
// stanza waits for its commit.
func (s *Session) manage(el *element.Element) error {
	if el.Local == "a" {
		return s.acknowledged(el)
	}
	s.mu.Lock()
	defer s.signal()
	defer s.mu.Unlock()
	switch {
	case el.Local == "enable" && !s.sm.on:
		s.enable(el)
	case el.Local == "r" && s.sm.on:
		if s.sm.ackRequests++; s.sm.ackRequests > s.srv.cfg.QueueStanzas {
			return withText(stream.PolicyViolation, "too many requests")
		}
	default:
		s.nonza(smFailed(stanza.UnexpectedRequest))
	}
	return nil
}

// enable starts counting in both directions (XEP-0198 §3). The caller holds mu.
func (s *Session) enable(el *element.Element) {
	enabled := element.New(xmpp.NSSM, "enabled").Set("id", s.id)
	if r := el.Attr("resume"); r == "true" || r == "1" {
		s.sm.resumable = true
		enabled.Set("resume", "true").Set("max", strconv.Itoa(int(resumeTime.Seconds())))
	}
	s.nonza(enabled)
	s.sm.on = true
}

// acknowledged processes <a/> from the client.
func (s *Session) acknowledged(el *element.Element) error {
	h, err := strconv.ParseUint(el.Attr("h"), 10, 32)
	if err != nil {
		return withText(stream.BadFormat, "an ack needs its h")
	}
	s.mu.Lock()
	n := uint32(h) - s.sm.acked
	if !s.sm.on || n > s.sm.unacked() {
		sent := s.sm.sent
		s.mu.Unlock()
		return tooHigh(uint32(h), sent)
	}
	tokens := s.sm.ack(n)
	s.sm.asked = time.Time{}
	s.mu.Unlock()
	s.acked(tokens)
	return nil
}

// tooHigh returns the error for a client that acknowledges more than was ever sent (XEP-0198 §4).
func tooHigh(h, sent uint32) stream.Error {
	detail := xmlstream.Wrap(nil, xml.StartElement{
		Name: xml.Name{Space: xmpp.NSSM, Local: "handled-count-too-high"},
		Attr: []xml.Attr{
			{Name: xml.Name{Local: "h"}, Value: formatH(h)},
			{Name: xml.Name{Local: "send-count"}, Value: formatH(sent)},
		},
	})
	return withText(stream.UndefinedCondition, "more acknowledged than sent").ApplicationError(detail)
}

// finished records that the handler has finished a stanza.
func (s *Session) finished(num uint32) {
	if num == 0 {
		return
	}
	s.mu.Lock()
	s.sm.finished, s.sm.ackDue = num, true
	s.mu.Unlock()
	s.signal()
}

func smFailed(c stanza.Condition) *element.Element {
	return element.New(xmpp.NSSM, "failed").Add(element.New(xmpp.NSStanzas, string(c)))
}

func formatH(h uint32) string { return strconv.FormatUint(uint64(h), 10) }
