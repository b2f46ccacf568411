// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strconv"
	"strings"

	"refdesk/gateway/console"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// notePrefix starts the IDs of notices that repeat an internal note. Notices are not stored, so a
// reply to one can be recognised only by its ID.
const notePrefix = "note-"

// replyTarget identifies the message that el replies to (XEP-0461).
func (c *client) replyTarget(el *element.Element, at xmpp.Target) console.ReplyTarget {
	reply := el.Child(xmpp.NSReply, "reply")
	if reply == nil {
		return console.ReplyTarget{}
	}

	id := reply.Attr("id")
	seq, isArchiveID := c.m.ids.Seq(id)
	if !isArchiveID {
		seq = eventSeq(id)
	}

	target := console.ReplyTarget{
		Seq:      seq,
		IDs:      []string{id, privatePrefix + id},
		Note:     strings.HasPrefix(id, notePrefix),
		FullBody: xmpp.Body(el),
	}
	if at.Kind == xmpp.BotEntity {
		target.Ring = rungChat(id)
	}
	return target
}

// eventSeq is the inverse of eventID. It accepts derived IDs too: for a correction ("e9-e7"), a
// file's name ("e7-name"), an introduction or a part, it returns the sequence number of the original.
// For any other ID it returns 0.
func eventSeq(id string) (seq uint64) {
	id, _, _ = strings.Cut(id, partSuffix)
	id, _, _ = strings.Cut(id, introSuffix)
	for part := range strings.SplitSeq(strings.TrimSuffix(id, "-name"), "-") {
		digits, ok := strings.CutPrefix(part, "e")
		n, err := strconv.ParseUint(digits, 10, 64)
		if !ok || err != nil {
			return 0
		}
		seq = n
	}
	return seq
}

// noticeID returns a random stanza ID for a system message with the given text.
func noticeID(text string) string {
	if console.ContainsStaffOnlyText(text) {
		return notePrefix + newStanzaID()
	}
	return newStanzaID()
}
