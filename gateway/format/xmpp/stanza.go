// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"crypto/rand"
	"encoding/hex"
	"slices"

	"mellium.im/xmpp/stanza"

	"refdesk/gateway/format/xmpp/element"
)

// Types of messages and presence (RFC 6121 §5.2.2, §4.7.1) that the desk uses.
const (
	Chat         = "chat"
	Unavailable  = "unavailable"
	Subscribe    = "subscribe"
	Subscribed   = "subscribed"
	Unsubscribe  = "unsubscribe"
	Unsubscribed = "unsubscribed"
	Probe        = "probe"
	TypeError    = "error"
	Get          = "get"
	Set          = "set"
	ResultType   = "result"
)

// Message returns a message; with an empty body it has no body element. kind is its type, "" for normal.
func Message(kind, from, to, id, body string) *element.Element {
	m := newStanza("message", kind, from, to, id)
	if body != "" {
		m.Add(element.Text(NSClient, "body", body))
	}
	return m
}

// Presence returns a presence; kind "" means available.
func Presence(kind, from, to string) *element.Element {
	return newStanza("presence", kind, from, to, "")
}

// Available returns a presence with show ("", "away", "chat", "dnd", "xa") and status.
func Available(from, to, show, status string) *element.Element {
	p := Presence("", from, to)
	if show != "" {
		p.Add(element.Text(NSClient, "show", show))
	}
	if status != "" {
		p.Add(element.Text(NSClient, "status", status))
	}
	return p
}

// IQ returns a request (Get or Set) with its payload.
func IQ(kind, from, to, id string, payload *element.Element) *element.Element {
	return newStanza("iq", kind, from, to, id).Add(payload)
}

// Result returns the result of an IQ; payload may be nil.
func Result(iq, payload *element.Element) *element.Element {
	return newStanza("iq", ResultType, iq.Attr("to"), iq.Attr("from"), iq.Attr("id")).Add(payload)
}

// IQResponse returns the response to an IQ: an error if stanzaErr is set, otherwise a result with
// payload.
func IQResponse(iq, payload *element.Element, stanzaErr *StanzaError) *element.Element {
	if stanzaErr != nil {
		return ErrorReply(iq, stanzaErr)
	}
	return Result(iq, payload)
}

func newStanza(local, kind, from, to, id string) *element.Element {
	e := &element.Element{Space: NSClient, Local: local, Attrs: make([]element.Attr, 0, 4)}
	return e.Set("type", kind).Set("from", from).Set("to", to).Set("id", id)
}

// IsStanza reports whether el is a message, presence or iq from a client's stream.
func IsStanza(el *element.Element) bool {
	return el != nil && el.Space == NSClient && (el.Local == "message" || el.Local == "presence" || el.Local == "iq")
}

// IsRequest reports whether el is an IQ of type get or set.
func IsRequest(el *element.Element) bool {
	kind := el.Attr("type")
	return el.Is(NSClient, "iq") && (kind == Get || kind == Set)
}

// IsIQResponse reports whether el is an IQ of type result or error.
func IsIQResponse(el *element.Element) bool {
	kind := el.Attr("type")
	return el.Is(NSClient, "iq") && (kind == ResultType || kind == TypeError)
}

// Body returns the text of a message, or "".
func Body(message *element.Element) string { return message.ChildText(NSClient, "body") }

// CheckIQ validates the structure of an IQ (RFC 6120 §8.2.3).
func CheckIQ(iq *element.Element) *StanzaError {
	switch {
	case !IsRequest(iq) && !IsIQResponse(iq):
		return &StanzaError{Condition: stanza.BadRequest, Text: "an iq needs a type"}
	case iq.Attr("id") == "":
		return &StanzaError{Condition: stanza.BadRequest, Text: "an iq needs an id"}
	case IsRequest(iq) && len(slices.Collect(iq.Elements())) != 1:
		return &StanzaError{Condition: stanza.BadRequest, Text: "a request must contain exactly one element"}
	}
	return nil
}

// NewID returns 128 random bits in hex, for a stream or a session.
func NewID() string {
	var b [16]byte
	rand.Read(b[:]) // never fails (crypto/rand)
	return hex.EncodeToString(b[:])
}
