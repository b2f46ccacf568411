// SPDX-License-Identifier: Apache-2.0

package notice

import (
	"iter"
	"math"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

// Edit is a message's part in a correction (XEP-0308) or retraction (XEP-0424). Both are stored as
// further messages, which XMPP clients apply themselves.
type Edit int

// The values of Edit.
const (
	Unedited Edit = iota
	Correction
	Retraction // its body is only a fallback
	Superseded // by a later correction or retraction
)

// Hidden reports whether the message's body must not be shown.
func (e Edit) Hidden() bool { return e == Retraction || e == Superseded }

// storedMessage is a direct or room message.
type storedMessage struct {
	seq          uint64
	from, to     string
	id, stanzaID string
	xml, body    string
}

// edit returns the ID of the message that m changes, and how.
func (m storedMessage) edit() (target string, kind Edit) {
	if !strings.Contains(m.xml, "replace") && !strings.Contains(m.xml, "retract") {
		return "", Unedited // the usual case, which needs no parsing
	}

	el, err := xmpp.WithBody(m.xml, m.body)
	if err != nil {
		return "", Unedited
	}

	switch target, namespace := xmpp.ChangedMessage(el); namespace {
	case xmpp.NSRetract:
		return target, Retraction
	case xmpp.NSCorrect:
		return target, Correction
	}
	return "", Unedited
}

// ids returns the IDs by which a client can refer to m.
func (m storedMessage) ids() []string {
	ids := []string{m.id, m.stanzaID}
	if strings.Contains(m.xml, "origin-id") {
		if el, err := xmpp.WithBody(m.xml, ""); err == nil {
			ids = append(ids, el.Child(xmpp.NSStanzaID, "origin-id").Attr("id"))
		}
	}
	return ids
}

// findEdits returns the edits by seq. An edit may refer to any version of a message, but only to one
// by the same sender in the same conversation.
func findEdits(newestFirst []storedMessage) map[uint64]Edit {
	type ref struct{ from, to, id string }
	edits := map[uint64]Edit{}
	targets := map[uint64]string{}
	for _, m := range newestFirst {
		if target, kind := m.edit(); kind != Unedited {
			edits[m.seq] = kind
			targets[m.seq] = target
		}
	}
	if len(edits) == 0 {
		return edits
	}

	latest := map[ref]*uint64{} // the IDs of all versions point to the seq of the last one
	for _, m := range slices.Backward(newestFirst) {
		seq := latest[ref{m.from, m.to, targets[m.seq]}]
		if seq == nil {
			seq = new(uint64)
		} else {
			edits[*seq] = Superseded
		}

		*seq = m.seq
		for _, id := range append(m.ids(), targets[m.seq]) {
			if id != "" {
				latest[ref{m.from, m.to, id}] = seq
			}
		}
	}
	return edits
}

func storedDirect(r desk.Reader, m *desk.DirectMessage) storedMessage {
	stored := storedMessage{seq: m.Seq, from: m.From, to: m.To, id: m.ID, body: m.Body}
	if stanza, err := r.Stanza(m.Number); err == nil && stanza != nil {
		stored.xml = stanza.XML
	}
	return stored
}

func storedInRoom(m *desk.RoomMessage) storedMessage {
	return storedMessage{seq: m.Seq, from: m.From, id: m.ID, xml: m.XML, body: m.Body}
}

// DirectEdits returns the edits, by seq, among the messages after a seq that were exchanged with a
// colleague ("" = any).
func DirectEdits(r desk.Reader, colleague string, after uint64) map[uint64]Edit {
	var messages []storedMessage
	for m := range r.DirectMessages(colleague, math.MaxUint64) {
		if m.Seq <= after {
			break
		}
		messages = append(messages, storedDirect(r, m))
	}
	return findEdits(messages)
}

// RoomEdits returns the edits in a room, by seq. domain is the desk's XMPP domain, from which the
// stanza IDs in retractions are derived.
func RoomEdits(r desk.Reader, room *desk.Room, domain string) map[uint64]Edit {
	domains, _ := xmpp.NewDomains(domain) // without a valid one there are no XMPP clients
	ids := xmpp.NewArchiveIDs(room.Secret, domains.RoomAddress(room.Department))

	var messages []storedMessage
	for m := range RoomMessages(r, room.Department, math.MaxUint64) {
		stored := storedInRoom(m)
		stored.stanzaID = ids.ID(m.Seq)
		messages = append(messages, stored)
	}
	return findEdits(messages)
}

// RoomMessages yields a room's messages before a seq, newest first.
func RoomMessages(r desk.Reader, department string, before uint64) iter.Seq[*desk.RoomMessage] {
	return func(yield func(*desk.RoomMessage) bool) {
		for limit := 1; ; limit = MaxCounted { // an unread count usually stops at the first
			page, _ := r.RoomMessages(department, before, limit)
			for _, m := range page {
				if !yield(m) {
					return
				}
				before = m.Seq
			}

			if len(page) < limit {
				return
			}
		}
	}
}
