// SPDX-License-Identifier: Apache-2.0

package wire

import "encoding/binary"

// MaxStanza is the largest stanza that passes between nodes, in bytes: the limit for clients that
// have signed in.
const MaxStanza = 256 << 10

// Stanza is an XMPP stanza that a session on one node sends to a session on another.
type Stanza struct {
	ID  uint64 // unique per connection
	Seq uint64 // event that the receiver must have applied to know both sessions
	XML []byte // at most MaxStanza bytes
}

// Verdict is the result of relaying a Stanza.
type Verdict uint8

// The verdicts.
const (
	Answered   Verdict = 1
	Unanswered Verdict = 2 // no such session, or it did not respond in time
	Overloaded Verdict = 3 // the sender exceeded a rate or concurrency limit
)

// Answer is the answer to a Stanza.
type Answer struct {
	ID      uint64
	Verdict Verdict
	XML     []byte // what the session answered, at most MaxStanza bytes; nil unless Answered
}

// AppendStanza appends a stanza's frame.
func AppendStanza(dst []byte, s Stanza) []byte {
	return appendFrame(dst, StanzaKind, func(b []byte) []byte {
		b = binary.AppendUvarint(b, s.ID)
		b = binary.AppendUvarint(b, s.Seq)
		return append(b, s.XML...)
	})
}

// ParseStanza reads the payload of a stanza. Its XML shares the payload's memory.
func ParseStanza(payload []byte) (Stanza, error) {
	d := decoder{data: payload}
	s := Stanza{ID: d.uvarint(), Seq: d.uvarint()}
	if d.failed || len(d.data) == 0 || len(d.data) > MaxStanza {
		return Stanza{}, ErrDamaged
	}
	s.XML = d.data
	return s, nil
}

// AppendAnswer appends an answer's frame.
func AppendAnswer(dst []byte, a Answer) []byte {
	return appendFrame(dst, AnswerKind, func(b []byte) []byte {
		b = binary.AppendUvarint(b, a.ID)
		b = append(b, byte(a.Verdict))
		return append(b, a.XML...)
	})
}

// ParseAnswer reads the payload of an answer. Its XML shares the payload's memory.
func ParseAnswer(payload []byte) (Answer, error) {
	d := decoder{data: payload}
	a := Answer{ID: d.uvarint(), Verdict: Verdict(d.byte())}
	knownVerdict := Answered <= a.Verdict && a.Verdict <= Overloaded
	hasXML := len(d.data) > 0
	if d.failed || !knownVerdict || len(d.data) > MaxStanza || hasXML != (a.Verdict == Answered) {
		return Answer{}, ErrDamaged
	}
	if hasXML {
		a.XML = d.data
	}

	return a, nil
}
