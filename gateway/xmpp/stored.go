// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp/element"
)

// StoredID returns the id of a message, as much of it as the desk stores.
func StoredID(message *element.Element) string {
	return desk.CutBytes(message.Attr("id"), 256)
}

// WithoutBody returns a copy of a message as the desk stores it. The text goes into a separate field, and an empty element stays in its place.
func WithoutBody(message *element.Element) *element.Element {
	kept := message.Copy()
	if b := kept.Child(NSClient, "body"); b != nil {
		b.Children = nil
	}
	return kept
}

// WithBody returns a stored message with its text. It may be damaged: an erasure may have taken out more than text.
func WithBody(xml, body string) (*element.Element, error) {
	message, err := element.Parse([]byte(xml), element.DefaultLimits())
	if b := message.Child(NSClient, "body"); b != nil && len(b.Children) == 0 {
		b.AddText(body)
	}
	return message, err
}

// StoredPresence returns a presence with a stored content, or nil if there is none or an erasure has damaged it.
func StoredPresence(xml string) *element.Element {
	if xml == "" {
		return nil
	}
	el, err := element.Parse([]byte("<presence xmlns='"+NSClient+"'>"+xml+"</presence>"), element.DefaultLimits())
	if err != nil {
		return nil
	}
	return el
}
