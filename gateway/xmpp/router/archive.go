// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
)

// isArchived reports whether e appears in the account's MAM archive as a new message. See
// desk.Reader.Archive.
func (m *member) isArchived(e desk.Event) bool {
	switch e.Kind {
	case desk.ChatMessagePosted:
		return e.Staff != m.account || e.Value != string(desk.NoteMessage)
	case desk.ChatClaimed, desk.StaffJoined:
		return e.Staff == m.account
	}
	return e.Kind == desk.DirectMessageSent
}

// mayArchive reports whether a message's hints allow archiving it (XEP-0334 §4.2).
func mayArchive(msg *element.Element) bool {
	return msg.Child(xmpp.NSHints, "no-store") == nil && msg.Child(xmpp.NSHints, "no-permanent-store") == nil
}

// queryArchive handles a MAM query (XEP-0313 §4). A client that syncs the archive before sending
// initial presence does not get the same messages again as offline messages.
func queryArchive(ctx context.Context, q request) {
	query, stanzaErr := xmpp.ReadArchiveQuery(q.query)
	if stanzaErr != nil {
		q.sendError(q.iq, stanzaErr)
		return
	}

	results, end, stanzaErr := q.ownArchive(ctx).RunQuery(query)
	if stanzaErr == nil && query.With == "" {
		q.mu.Lock()
		q.state.archiveSynced = q.state.archiveSynced || !q.state.available()
		q.mu.Unlock()
	}

	for _, result := range results {
		q.send(xmpp.Message("", q.s.Bare(), q.s.JID(), newStanzaID(), "").Add(result))
	}
	q.send(xmpp.IQResponse(q.iq, end, stanzaErr))
}

// ownArchive returns the archive of the client's account.
func (c *client) ownArchive(ctx context.Context) xmpp.Archive {
	return xmpp.Archive{
		IDs: c.m.ids,
		Narrow: func(f *desk.ArchiveFilter, with jid.JID) (bool, *xmpp.StanzaError) {
			target := c.r.domains.Target(with)
			f.Chat = target.Chat
			f.Slot = target.Slot
			f.Colleague = target.Account
			return f.Chat+f.Slot != 0 || f.Colleague != "", nil
		},
		Read: func(f desk.ArchiveFilter) (xmpp.ArchivePage, *xmpp.StanzaError) {
			page, ok := read(ctx, c.m, func(r desk.Reader) (xmpp.ArchivePage, error) { return c.m.readArchive(r, f) })
			if !ok {
				return page, &xmpp.StanzaError{Condition: stanza.InternalServerError, Text: "the archive is temporarily unavailable"}
			}
			return page, nil
		},
	}
}

// readArchive reads one page of the archive, skipping batches that contain no archivable message.
func (m *member) readArchive(r desk.Reader, f desk.ArchiveFilter) (page xmpp.ArchivePage, err error) {
	f.Changes = true
	lines := r.ChatSlots()
	if f.Chat != 0 { // the query names the chat's own JID, so don't map it to a slot
		lines = nil
	}

	for page.More = true; page.More && page.Empty(); {
		events, more, err := r.Archive(f)
		if desk.IsNotFound(err) { // the account has no access to this chat
			return xmpp.ArchivePage{}, nil
		}
		if err != nil {
			return page, err
		}
		if f.Back {
			slices.Reverse(events)
		}

		page.More = more
		for _, e := range events {
			msg, err := optional(m.archivedMessage(r, e, m.r.chatAddressAt(lines, e.Chat, e.SlotSeq())))
			if err != nil || (msg != nil && !page.Add(e.Seq, e.At, msg)) {
				return page, err
			}

			if f.Back {
				f.Before = e.Seq
			} else {
				f.After = e.Seq
			}
		}
	}

	return page, nil
}

// archivedMessage rebuilds an event's message from the current records. It returns nil if the
// message must not be archived. chat is the JID of the event's chat, if any.
func (m *member) archivedMessage(r desk.Reader, e desk.Event, chat string) (*element.Element, error) {
	me := m.r.domains.Account(m.account)
	switch e.Kind {
	case desk.DirectMessageSent:
		x, err := r.DirectMessage(e.Ref)
		if err != nil {
			return nil, err
		}

		stored, err := r.Stanza(e.Ref)
		if err != nil {
			return nil, err
		}
		if msg := m.r.messageElement(x, stored, eventID(e.Seq)); mayArchive(msg) {
			return msg, nil
		}
		return nil, nil
	case desk.ChatMessagePosted:
		l, err := m.messageOf(r, e)
		if err != nil {
			return nil, err
		}

		text := cmp.Or(l.fileURL, l.named)
		if l.By != m.account {
			return m.r.message(chat, me, eventID(e.Seq), text), nil
		}
		return m.ownMessage(r, e, chat, strings.TrimPrefix(l.ID, privatePrefix), text)
	case desk.ChatMessageRedacted:
		return m.archivedChange(r, e, chat)
	}

	_, text, err := m.introduction(r, e, "", e.At)
	return m.r.message(chat, me, eventID(e.Seq), stafftext.DeskPrefix+text), err
}

// archivedChange rebuilds the correction or retraction of a chat message. A client that already has
// the original learns of the change only from this entry (XEP-0424, Business Rules).
func (m *member) archivedChange(r desk.Reader, e desk.Event, chat string) (*element.Element, error) {
	l, err := m.messageOf(r, e)
	if err != nil {
		return nil, err
	}

	own := l.By == m.account
	onlyRenamed := l.Kind == desk.FileMessage && !l.Removed()
	if onlyRenamed || (own && l.Kind == desk.NoteMessage) {
		return nil, nil
	}

	from := chat
	to := m.r.domains.Account(m.account)
	original := eventID(l.Seq)
	if own {
		from, to = to, from
		original = cmp.Or(strings.TrimPrefix(l.ID, privatePrefix), original)
	}

	msg := xmpp.Message(xmpp.Chat, from, to, eventID(e.Seq)+"-"+original, l.named)
	return asCorrection(msg, original, l.Removed()), nil
}

// ownMessage rebuilds a message that the account sent, with the full JID and ID by which clients
// recognise their own messages. Session records expire a day after they end, so older messages
// carry the bare JID.
func (m *member) ownMessage(r desk.Reader, e desk.Event, to, id, text string) (*element.Element, error) {
	from := m.r.domains.Account(m.account)
	s, err := optional(r.Session(e.Session))
	if err != nil {
		return nil, err
	}
	if s != nil && s.FrontEnd != desk.WebFrontEnd {
		from += "/" + s.Resource
	}

	msg := m.r.message(from, to, cmp.Or(id, eventID(e.Seq)), text)
	if id != "" {
		msg.Add(xmpp.Origin(id))
	}
	return msg, nil
}

// getArchiveMetadata returns the archive's first and last message IDs (XEP-0313 §5.1).
func getArchiveMetadata(ctx context.Context, q request) {
	ends, stanzaErr := q.ownArchive(ctx).Metadata()
	q.send(xmpp.IQResponse(q.iq, ends, stanzaErr))
}

// archivePreferences is the fixed MAM preference (XEP-0313 §6): archive everything, subject to the
// desk's retention period.
var archivePreferences = element.New(xmpp.NSArchive, "prefs").Set("default", "always").Add(
	element.New(xmpp.NSArchive, "always"), element.New(xmpp.NSArchive, "never"))
