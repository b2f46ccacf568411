// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// maxBody is how much of a message Conversations displays, in UTF-16 code units.
const maxBody = 4096

// continued is the first line of every part but the first.
const continued = "(continued)"

// splitText divides a text from the given JID into parts of at most maxBody. If limit is not 0, there
// are at most that many, and the last one takes the remainder.
func (r *Router) splitText(from, text string, limit int) (parts []string) {
	for {
		end := partEnd(text)
		if end == len(text) || len(parts)+1 == limit {
			return append(parts, text)
		}

		parts = append(parts, text[:end])
		rest := text[end:]
		if rest[0] != '\n' {
			rest = "\n    …" + rest // so that the middle of a line cannot pass for another speaker
		}
		text = r.markSystem(from, continued) + rest
	}
}

// partEnd returns the length in bytes of text's first part. It prefers the end of a line, and then of
// a word, unless that would leave the part mostly empty.
func partEnd(text string) int {
	units := 0
	for i, c := range text {
		units += utf16.RuneLen(c)
		if units <= maxBody {
			continue
		}

		for _, separator := range []string{"\n", " "} {
			if end := strings.LastIndex(text[:i], separator); end > i/4 {
				return end
			}
		}
		return i
	}
	return len(text)
}

// partID returns the stanza ID of a message's part i, counted from 0.
func partID(id string, i int) string {
	if i == 0 {
		return id
	}
	return id + partSuffix + strconv.Itoa(i+1)
}

// dropsBursts reports whether a conversation must start with a single message. Converse.js does not show
// messages that arrive while it creates the window for the first one.
func (c *client) dropsBursts() bool { return c.runs("converse.js") }

// deliverSplit delivers the parts of text, or the whole text to clients that could drop parts.
func (m *member) deliverSplit(to recipients, e desk.Event, from, id, text string, parts []string) {
	for _, c := range to.clients {
		if c.dropsBursts() {
			m.deliver(to.only(c), e, from, id, text)
		} else {
			m.deliver(to.only(c), e, from, id, parts...)
		}
	}
}

// notices is like notice, for a text that may need several messages.
func (r *Router) notices(from, to, text string) (out []*element.Element) {
	id := noticeID(text)
	for i, part := range r.splitText(from, r.markSystem(from, text), 0) {
		out = append(out, xmpp.Message(xmpp.Chat, from, to, partID(id, i), part))
	}
	return out
}

// A redaction must correct every part of a chat's introduction, but the shortened text no longer shows
// how many there were. The delivery state therefore lists the IDs of the newest continuation parts.
const (
	partsItem        = "parts"
	maxRecordedParts = 2000
)

// splitIntroduction splits a chat's introduction and records its parts. If they cannot be recorded, it
// leaves the text whole.
func (m *member) splitIntroduction(ctx context.Context, from, id, text string) []string {
	parts := m.r.splitText(from, text, 0)
	if len(parts) == 1 {
		return parts
	}

	recorded := strings.Fields(m.deliveryState(ctx, partsItem))
	for i := countParts(recorded, id); i < len(parts); i++ {
		recorded = appendNewest(recorded, partID(id, i), maxRecordedParts)
	}
	if !m.setDeliveryState(ctx, partsItem, strings.Join(recorded, " ")) {
		return []string{text}
	}
	return parts
}

// countParts returns how many parts the introduction with the given ID was sent in.
func countParts(recorded []string, id string) int {
	n := 1
	for slices.Contains(recorded, partID(id, n)) {
		n++
	}
	return n
}

// replaceIntroduction sends text as corrections of all parts of a chat's introduction.
func (m *member) replaceIntroduction(ctx context.Context, to recipients, e desk.Event, from, id, text string) {
	count := countParts(strings.Fields(m.deliveryState(ctx, partsItem)), id)
	parts := m.r.splitText(from, text, count)
	for len(parts) < count {
		parts = append(parts, m.r.markSystem(from, "(see above)"))
	}

	for i, part := range parts {
		m.replace(to, e, from, partID(id, i), part, false)
	}
}
