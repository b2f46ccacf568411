// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"cmp"
	"fmt"

	"mellium.im/xmpp/stanza"

	"refdesk/gateway/format/xmpp/element"
)

// defaultErrorType returns the error type that goes with a condition (RFC 6120 §8.3.3).
func defaultErrorType(c stanza.Condition) stanza.ErrorType {
	switch c {
	case stanza.BadRequest, stanza.Gone, stanza.JIDMalformed, stanza.NotAcceptable, stanza.PolicyViolation:
		return stanza.Modify
	case stanza.Forbidden, stanza.RegistrationRequired:
		return stanza.Auth
	case stanza.RecipientUnavailable, stanza.ResourceConstraint, stanza.UnexpectedRequest:
		return stanza.Wait
	}
	return stanza.Cancel
}

// StanzaError holds the arguments for a [stanza.Error], plus the application-specific condition
// that mellium's type has no field for. Handlers return it as a Go error.
type StanzaError struct {
	Condition stanza.Condition
	Type      stanza.ErrorType // defaults to the usual type for Condition
	Text      string           // optional description, in English
	App       *element.Element // optional application-specific condition
}

// Error names the condition and the text.
func (e *StanzaError) Error() string {
	if e.Text == "" {
		return "xmpp: " + string(e.Condition)
	}
	return "xmpp: " + string(e.Condition) + ": " + e.Text
}

// Element returns the error child of a stanza.
func (e *StanzaError) Element() *element.Element {
	return Marshal(stanza.Error{
		Type:      cmp.Or(e.Type, defaultErrorType(e.Condition)),
		Condition: e.Condition,
		Text:      map[string]string{"en": e.Text},
	}).Add(e.App)
}

// ErrorReply returns the error response to a stanza. It returns nil where RFC 6120 §8.3.1 forbids a
// response: to an error, and to an IQ result.
func ErrorReply(el *element.Element, e *StanzaError) *element.Element {
	kind := el.Attr("type")
	if kind == TypeError || (el.Local == "iq" && kind == ResultType) {
		return nil
	}
	return newStanza(el.Local, TypeError, el.Attr("to"), el.Attr("from"), el.Attr("id")).Add(e.Element())
}

// maxBouncedRunes limits the body in a bounce, which must fit the stanza size limit of any server.
const maxBouncedRunes = 1000

// Bounce is like ErrorReply, but also returns the start of a message's body (RFC 6120 §8.3.1), because
// Pidgin shows no error without one. Use ErrorReply if a notice follows, so that the user is told once.
func Bounce(el *element.Element, e *StanzaError) *element.Element {
	reply := ErrorReply(el, e)
	if body := Body(el); reply != nil && el.Local == "message" && body != "" {
		reply.Add(element.Text(NSClient, "body", fmt.Sprintf("%.*s", maxBouncedRunes, body)))
	}
	return reply
}

// ReadError returns the condition of an error stanza, or "".
func ReadError(el *element.Element) stanza.Condition {
	child := el.Child(NSClient, "error")
	if child == nil {
		return ""
	}

	var e stanza.Error
	if err := child.Decode(&e); err != nil {
		return stanza.UndefinedCondition
	}
	return e.Condition
}
