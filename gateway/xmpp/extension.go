// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"strings"
	"time"

	"refdesk/gateway/xmpp/element"
)

// stampLayout is the time format of XEP-0082, in UTC with milliseconds.
const stampLayout = "2006-01-02T15:04:05.000Z"

// Stamp formats a time as in XEP-0082.
func Stamp(t time.Time) string { return t.UTC().Format(stampLayout) }

// Delay returns the element that says that a stanza was first sent at t (XEP-0203). from is the entity that delayed it, or "".
func Delay(t time.Time, from string) *element.Element {
	return element.New(NSDelay, "delay").Set("from", from).Set("stamp", Stamp(t))
}

// ReadDelay returns the time at which a stanza claims to have been sent. Clients put a stamp on stanzas that they send again,
// and many leave out the fraction of the second. ReadDelay then returns the end of that second, so that earlier events in the
// same second don't look later.
func ReadDelay(el *element.Element) (t time.Time, ok bool) {
	d := el.Child(NSDelay, "delay")
	if d == nil {
		return time.Time{}, false
	}
	stamp := d.Attr("stamp")
	t, err := time.Parse(time.RFC3339Nano, stamp)
	if err == nil && !strings.Contains(stamp, ".") {
		t = t.Add(time.Second - time.Millisecond)
	}
	return t.UTC(), err == nil
}

// WantsReceipt reports whether a message asks for a receipt (XEP-0184).
func WantsReceipt(message *element.Element) bool { return message.Child(NSReceipts, "request") != nil }

// Received returns the receipt for the message with the given id.
func Received(id string) *element.Element { return element.New(NSReceipts, "received").Set("id", id) }

// Displayed returns the marker that somebody has seen the message with the given id (XEP-0333).
func Displayed(id string) *element.Element { return element.New(NSMarkers, "displayed").Set("id", id) }

// Carbon wraps a copy of a message that another resource of the account has "sent" or "received". from is the account's bare
// address, to the full one (XEP-0280 §7, XEP-0297). The message is shared, not copied.
func Carbon(direction string, message *element.Element, from, to string) *element.Element {
	return stanza("message", message.Attr("type"), from, to, "").Add(
		element.New(NSCarbons, direction).Add(element.New(NSForward, "forwarded").Add(message)))
}

// IsPrivate reports whether a message is only for the addressed client, so that no copies are made (XEP-0280 §9, XEP-0334).
func IsPrivate(message *element.Element) bool {
	return message.Child(NSCarbons, "private") != nil || message.Child(NSHints, "no-copy") != nil
}

// Hint returns a processing hint (XEP-0334): "no-store", "no-copy", "no-permanent-store", "store".
func Hint(name string) *element.Element { return element.New(NSHints, name) }

// Replaces returns the element that marks a message as the correction of an earlier one (XEP-0308).
func Replaces(id string) *element.Element { return element.New(NSCorrect, "replace").Set("id", id) }

// Retracts returns the elements that make a message the retraction of an earlier one (XEP-0424). Its body is for clients that don't know them.
func Retracts(id string) []*element.Element {
	return []*element.Element{element.New(NSRetract, "retract").Set("id", id), element.New(NSFallback, "fallback").Set("for", NSRetract)}
}

// Origin returns the element that has the sender's own id of a message (XEP-0359).
func Origin(id string) *element.Element {
	return element.New(NSStanzaID, "origin-id").Set("id", id)
}

// OriginID returns the sender's own id of a message, or "" (XEP-0359).
func OriginID(message *element.Element) string {
	return message.Child(NSStanzaID, "origin-id").Attr("id")
}
