// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"strconv"
	"strings"
	"time"

	"mellium.im/xmpp/delay"

	"refdesk/gateway/format/xmpp/element"
)

// stampLayout is the time format of XEP-0082, in UTC with milliseconds.
const stampLayout = "2006-01-02T15:04:05.000Z"

// FormatTimestamp formats a time as in XEP-0082.
func FormatTimestamp(t time.Time) string { return t.UTC().Format(stampLayout) }

// Delay returns a <delay/> with the original send time t (XEP-0203). from is the JID that delayed
// the stanza, or "".
func Delay(t time.Time, from string) *element.Element {
	// mellium trims trailing zeros, but a stamp without a fraction stands for a whole second here
	// (see ReadDelay), so keep all three digits.
	return Marshal(delay.Delay{From: trustedJID(from), Time: t}).Set("stamp", FormatTimestamp(t))
}

// ReadDelay returns a stanza's delay stamp, which clients add when they resend. A stamp without a
// fraction is rounded up to the end of its second, so that earlier events in that second don't
// appear to be later.
func ReadDelay(el *element.Element) (t time.Time, ok bool) {
	stamp := el.Child(NSDelay, "delay").Attr("stamp")
	t, err := time.Parse(time.RFC3339Nano, stamp)
	if err == nil && !strings.Contains(stamp, ".") {
		t = t.Add(time.Second - time.Millisecond)
	}
	return t.UTC(), err == nil
}

// WantsReceipt reports whether a message asks for a receipt (XEP-0184).
func WantsReceipt(message *element.Element) bool { return message.Child(NSReceipts, "request") != nil }

// Receipt returns the receipt for the message with the given id.
func Receipt(id string) *element.Element { return element.New(NSReceipts, "received").Set("id", id) }

// DisplayedMarker returns the displayed marker for a message ID (XEP-0333).
func DisplayedMarker(id string) *element.Element {
	return element.New(NSMarkers, "displayed").Set("id", id)
}

// Carbon wraps message as a "sent" or "received" carbon (XEP-0280 §7, XEP-0297), from the account's
// bare JID to a full JID. It does not copy message.
func Carbon(direction string, message *element.Element, from, to string) *element.Element {
	return newStanza("message", message.Attr("type"), from, to, "").Add(
		element.New(NSCarbons, direction).Add(element.New(NSForward, "forwarded").Add(message)))
}

// IsPrivate reports whether a message opts out of carbons (XEP-0280 §9, XEP-0334).
func IsPrivate(message *element.Element) bool {
	return message.Child(NSCarbons, "private") != nil || message.Child(NSHints, "no-copy") != nil
}

// Hint returns a processing hint (XEP-0334): "no-store", "no-copy", "no-permanent-store", "store".
func Hint(name string) *element.Element { return element.New(NSHints, name) }

// Replaces returns the element that marks a message as the correction of an earlier one (XEP-0308).
func Replaces(id string) *element.Element { return element.New(NSCorrect, "replace").Set("id", id) }

// Retracts returns the elements that retract a message (XEP-0424) and mark the body as a fallback.
func Retracts(id string) []*element.Element {
	return []*element.Element{
		element.New(NSRetract, "retract").Set("id", id),
		element.New(NSFallback, "fallback").Set("for", NSRetract),
	}
}

// ChangedMessage returns the ID of the message that el corrects (XEP-0308) or retracts (XEP-0424).
// kind is that extension's namespace, or "" for an ordinary message. A retraction's fallback body
// must never be posted to the chat.
func ChangedMessage(el *element.Element) (id, kind string) {
	if id, ok := RetractedID(el); ok { // checked first: a retraction may also be a correction
		return id, NSRetract
	}
	if replace := el.Child(NSCorrect, "replace"); replace != nil && !IsOnlyFallback(el) {
		return replace.Attr("id"), NSCorrect
	}
	return "", ""
}

// RetractedID returns the ID of the message that a retraction (XEP-0424) refers to. Before version
// 0.4, the ID was on an enclosing <apply-to/> (XEP-0422); Siskin still sends that form.
func RetractedID(message *element.Element) (id string, ok bool) {
	if retract := message.Child(NSRetract, "retract"); retract != nil {
		return retract.Attr("id"), true
	}

	for applyTo := range message.Named(NSFasten, "apply-to") {
		if applyTo.Child(NSRetract0, "retract") != nil {
			return applyTo.Attr("id"), true
		}
	}
	return "", false
}

// IsOnlyFallback reports whether a message's whole body is fallback text (XEP-0428), which the
// client generated and its user never typed. The URL of a shared file does not count as such.
func IsOnlyFallback(message *element.Element) bool {
	body := Body(message)
	if body == "" || ReadOutOfBand(message) != "" {
		return false
	}

	for fallback := range message.Named(NSFallback, "fallback") {
		if fallback.Attr("for") == NSFileSharing {
			continue
		}
		if fallback.First() == nil {
			return true
		}

		for part := range fallback.Named(NSFallback, "body") {
			unbounded := part.Attr("start") == "" && part.Attr("end") == ""
			if unbounded || strings.TrimSpace(cutRange(body, part.Attr("start"), part.Attr("end"))) == "" {
				return true
			}
		}
	}
	return false
}

// Origin returns an <origin-id/> (XEP-0359).
func Origin(id string) *element.Element {
	return element.New(NSStanzaID, "origin-id").Set("id", id)
}

// OriginID returns a message's origin ID (XEP-0359), or "".
func OriginID(message *element.Element) string {
	return message.Child(NSStanzaID, "origin-id").Attr("id")
}

// OutOfBand returns the OOB element for a file's URL (XEP-0066 §3), which makes clients embed the
// file.
func OutOfBand(address string) *element.Element {
	return element.New(NSOOB, "x").Add(element.Text(NSOOB, "url", address))
}

// ReadOutOfBand returns a message's OOB URL, or "".
func ReadOutOfBand(message *element.Element) string {
	return strings.TrimSpace(message.Child(NSOOB, "x").ChildText(NSOOB, "url"))
}

// ReplyBody returns a message's body without the fallback quotation of a reply (XEP-0461 §3.1,
// XEP-0428), and whether the message is a reply.
func ReplyBody(message *element.Element) (body string, reply bool) {
	body = Body(message)
	if message.Child(NSReply, "reply") == nil {
		return body, false
	}

	for f := range message.Named(NSFallback, "fallback") {
		if b := f.Child(NSFallback, "body"); b != nil && f.Attr("for") == NSReply {
			return cutRange(body, b.Attr("start"), b.Attr("end")), true
		}
	}
	return body, true
}

// cutRange removes the code points from start up to end from s. It ignores an invalid range, or one
// that ends beyond s: better to keep a quotation than to lose a word.
func cutRange(s, start, end string) string {
	from, err1 := strconv.ParseUint(start, 10, 31)
	to, err2 := strconv.ParseUint(end, 10, 31)
	runes := []rune(s)
	if err1 != nil || err2 != nil || from >= to || to > uint64(len(runes)) {
		return s
	}
	return string(runes[:from]) + string(runes[to:])
}
