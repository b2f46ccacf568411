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

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// unackedFactor limits the stanzas that a client hasn't acknowledged, as a multiple of the queue's
// length.
const unackedFactor = 4

// smState is a session's stream management state (XEP-0198). Counters wrap at 2^32. Guarded by
// Session.mu.
type smState struct {
	enabled bool

	received    uint32 // stanzas read since <enable/>
	handled     uint32 // stanzas handled: the h of our <a/>
	ackRequests int    // number of <r/> without an answer yet
	ackDue      bool   // handled has advanced since our last <a/>

	sent           uint32      // stanzas written since <enabled/>
	acked          uint32      // those that the client has acknowledged
	tokens         []sentToken // of unacknowledged stanzas; most stanzas have none
	ackRequestedAt time.Time   // when the outstanding <r/> was sent
	pingedAt       time.Time

	resumable      bool            // the client requested resumption
	detached       bool            // waiting for the client to resume
	unackedXML     []byte          // the unacknowledged stanzas, if resumable
	unackedStanzas []unackedStanza // one per stanza in unackedXML
	replay         []byte          // written first after resuming
}

// unackedStanza describes a stanza in unackedXML. See item for the fields.
type unackedStanza struct {
	size int
	at   time.Time
}

// sentToken is the token of a stanza that was written.
type sentToken struct {
	num   uint32 // counted from <enabled/>
	token any
}

// recordSent records that a stanza is being written.
func (m *smState) recordSent(stanza []byte, token any, at time.Time) {
	m.sent++
	if m.resumable {
		m.unackedXML = append(m.unackedXML, stanza...)
		m.unackedStanzas = append(m.unackedStanzas, unackedStanza{len(stanza), at})
	}
	if token != nil {
		m.tokens = append(m.tokens, sentToken{m.sent, token})
	}
}

// unacked returns the number of stanzas that were written but not acknowledged.
func (m *smState) unacked() uint32 { return m.sent - m.acked }

// ack returns the tokens of the next n stanzas, which the client has acknowledged.
func (m *smState) ack(n uint32) (tokens []any) {
	i := 0
	for ; i < len(m.tokens) && m.tokens[i].num-m.acked <= n; i++ {
		tokens = append(tokens, m.tokens[i].token)
	}

	m.acked += n
	if m.resumable {
		m.discard(int(n))
	}

	m.tokens = slices.Delete(m.tokens, 0, i)
	if len(m.tokens) == 0 {
		m.tokens = nil
	}
	return tokens
}

// discard drops the n oldest stanzas from the resend buffer.
func (m *smState) discard(n int) {
	size := 0
	for _, x := range m.unackedStanzas[:n] {
		size += x.size
	}

	if n == len(m.unackedStanzas) {
		m.unackedXML = nil
		m.unackedStanzas = nil
		return
	}

	m.unackedXML = slices.Delete(m.unackedXML, 0, size)
	m.unackedStanzas = slices.Delete(m.unackedStanzas, 0, n)
}

// RingToken marks the ack token of a ring. Rings go stale, so they are not replayed on resumption;
// Handler.Back must send the current ones.
type RingToken interface{ Rings() }

// dropRings removes the rings from the resend buffer and renumbers the remaining stanzas. This is
// only valid during resumption, when the client is known to have none of them.
func (m *smState) dropRings() {
	old := *m
	m.sent = m.acked
	m.tokens = nil
	m.unackedXML = nil
	m.unackedStanzas = nil

	for i, x := range old.unackedStanzas {
		var token any
		if len(old.tokens) > 0 && old.tokens[0].num == old.acked+uint32(i)+1 {
			token = old.tokens[0].token
			old.tokens = old.tokens[1:]
		}

		if _, isRing := token.(RingToken); !isRing {
			m.recordSent(old.unackedXML[:x.size], token, x.at)
		}
		old.unackedXML = old.unackedXML[x.size:]
	}
}

// appendRequest asks the client for an <a/>.
func (m *smState) appendRequest(b []byte) []byte {
	if m.ackRequestedAt.IsZero() {
		m.ackRequestedAt = time.Now()
	}
	return append(b, "<r xmlns='urn:xmpp:sm:3'/>"...)
}

func (m *smState) appendAcks(b []byte) []byte {
	if m.ackDue {
		m.ackRequests = max(m.ackRequests, 1)
	}

	for ; m.ackRequests > 0; m.ackRequests-- {
		b = append(b, "<a xmlns='urn:xmpp:sm:3' h='"...)
		b = strconv.AppendUint(b, uint64(m.handled), 10)
		b = append(b, "'/>"...)
	}

	m.ackDue = false
	return b
}

// handleSM handles a stream management element. It runs on the reader goroutine, so acks flow even
// while a stanza waits for its commit.
func (s *Session) handleSM(el *element.Element) error {
	if el.Local == "a" {
		return s.handleAck(el)
	}

	s.mu.Lock()
	defer s.wakeWriter()
	defer s.mu.Unlock()

	switch {
	case el.Local == "enable" && !s.sm.enabled:
		s.enable(el)
	case el.Local == "r" && s.sm.enabled:
		s.sm.ackRequests++
		if s.sm.ackRequests > s.srv.cfg.QueueStanzas {
			return withText(stream.PolicyViolation, "too many requests")
		}
	default:
		s.queueNonza(smFailed(stanza.UnexpectedRequest))
	}

	return nil
}

// HasStreamManagement reports whether the client has enabled stream management.
func (s *Session) HasStreamManagement() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sm.enabled
}

// enable starts counting in both directions (XEP-0198 §3). The caller holds mu.
func (s *Session) enable(el *element.Element) {
	enabled := element.New(xmpp.NSSM, "enabled").Set("id", s.id)
	if r := el.Attr("resume"); r == "true" || r == "1" {
		s.sm.resumable = true
		enabled.Set("resume", "true").Set("max", strconv.Itoa(int(s.srv.cfg.resumeWindow().Seconds())))
	}
	s.queueNonza(enabled)
	s.sm.enabled = true
}

// handleAck processes <a/> from the client.
func (s *Session) handleAck(el *element.Element) error {
	h, err := strconv.ParseUint(el.Attr("h"), 10, 32)
	if err != nil {
		return withText(stream.BadFormat, "the ack has no valid h attribute")
	}

	s.mu.Lock()
	n := uint32(h) - s.sm.acked
	if !s.sm.enabled || n > s.sm.unacked() {
		sent := s.sm.sent
		s.mu.Unlock()
		return handledCountTooHigh(uint32(h), sent)
	}

	tokens := s.sm.ack(n)
	s.sm.ackRequestedAt = time.Time{}
	s.mu.Unlock()
	s.acked(tokens)
	return nil
}

// handledCountTooHigh returns the error for a client that acknowledges more than was ever sent (XEP-0198 §4).
func handledCountTooHigh(h, sent uint32) stream.Error {
	detail := xmlstream.Wrap(nil, xml.StartElement{
		Name: xml.Name{Space: xmpp.NSSM, Local: "handled-count-too-high"},
		Attr: []xml.Attr{
			{Name: xml.Name{Local: "h"}, Value: formatH(h)},
			{Name: xml.Name{Local: "send-count"}, Value: formatH(sent)},
		},
	})
	return withText(stream.UndefinedCondition, "more acknowledged than sent").ApplicationError(detail)
}

// markHandled records that the handler has finished a stanza.
func (s *Session) markHandled(num uint32) {
	if num == 0 {
		return
	}
	s.mu.Lock()
	s.sm.handled = num
	s.sm.ackDue = true
	s.mu.Unlock()
	s.wakeWriter()
}

func smFailed(c stanza.Condition) *element.Element {
	return element.New(xmpp.NSSM, "failed").Add(element.New(xmpp.NSStanzas, string(c)))
}

func formatH(h uint32) string { return strconv.FormatUint(uint64(h), 10) }
