// SPDX-License-Identifier: Apache-2.0

package xmpp

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp/element"
)

// StoredID returns a message's ID, truncated for storage.
func StoredID(message *element.Element) string {
	return desk.CutBytes(message.Attr("id"), 256)
}

// WithoutBody returns a copy of a message with an empty <body/>. The text is stored separately.
func WithoutBody(message *element.Element) *element.Element {
	stored := message.Copy()
	if b := stored.Child(NSClient, "body"); b != nil {
		b.Children = nil
	}
	return stored
}

// WithBody parses a stored message and restores its body. Parsing can fail if an erasure removed
// part of the markup.
func WithBody(xml, body string) (*element.Element, error) {
	message, err := element.Parse([]byte(xml), element.DefaultLimits())
	if b := message.Child(NSClient, "body"); b != nil && len(b.Children) == 0 {
		b.AddText(body)
	}
	return message, err
}

// StoredPresence wraps a stored payload in a presence. It returns nil if the payload is empty or an
// erasure has corrupted it.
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
