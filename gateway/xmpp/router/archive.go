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
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// archives reports whether the message of an event is in the account's archive, see desk.Reader.Archive.
func (m *member) archives(e desk.Event) bool {
	switch e.Kind {
	case desk.LinePosted:
		return e.Staff != m.account || e.Value != string(desk.NoteLine)
	case desk.ChatClaimed, desk.StaffJoined:
		return e.Staff == m.account
	}
	return e.Kind == desk.MessageSent
}

// keeps reports whether a message may be in an archive (XEP-0334 §4.2).
func keeps(msg *element.Element) bool {
	return msg.Child(xmpp.NSHints, "no-store") == nil && msg.Child(xmpp.NSHints, "no-permanent-store") == nil
}

// queryArchive answers a query (XEP-0313 §4). If a client reads the archive before it sends presence, it doesn't get the same
// messages again afterwards.
func queryArchive(ctx context.Context, q request) {
	ask, bad := xmpp.ReadArchiveQuery(q.query)
	if bad != nil {
		q.sendError(q.iq, bad)
		return
	}
	results, end, bad := q.ownArchive(ctx).Answer(ask)
	if bad == nil && ask.With == "" {
		q.mu.Lock()
		q.state.readArchive = q.state.readArchive || !q.state.available()
		q.mu.Unlock()
	}
	for _, result := range results {
		q.send(xmpp.Message("", q.s.Bare(), q.s.JID(), newStanzaID(), "").Add(result))
	}
	q.send(xmpp.Answer(q.iq, end, bad))
}

// ownArchive returns the archive of the client's account.
func (c *client) ownArchive(ctx context.Context) xmpp.Archive {
	return xmpp.Archive{
		IDs: c.m.ids,
		Narrow: func(f *desk.ArchiveFilter, with jid.JID) (bool, *xmpp.StanzaError) {
			target := c.r.domains.Target(with)
			f.Chat, f.Line, f.Colleague = target.Chat, target.Line, target.Account
			return f.Chat+f.Line != 0 || f.Colleague != "", nil
		},
		Read: func(f desk.ArchiveFilter) (xmpp.ArchivePage, *xmpp.StanzaError) {
			page, ok := read(ctx, c.m, func(r desk.Reader) (xmpp.ArchivePage, error) { return c.m.readArchive(r, f) })
			if !ok {
				return page, &xmpp.StanzaError{Condition: stanza.InternalServerError, Text: "the archive can't be read now"}
			}
			return page, nil
		},
	}
}

// readArchive reads a page of the archive. It reads on as long as it has only found events whose messages aren't archived.
func (m *member) readArchive(r desk.Reader, f desk.ArchiveFilter) (page xmpp.ArchivePage, err error) {
	lines := r.FixedLines()
	if f.Chat != 0 { // asked for by its own address
		lines = nil
	}
	for page.More = true; page.More && page.Empty(); {
		events, more, err := r.Archive(f)
		if desk.IsNotFound(err) { // of a chat of others there is nothing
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
			msg, err := optional(m.archivedMessage(r, e, m.r.addressOn(lines, e.Chat, e.Seq)))
			if err != nil || msg != nil && !page.Add(e.Seq, e.At, msg) {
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

// archivedMessage returns the message of an event as the current records have it, or nil if it isn't to be archived. chat is
// the address of its chat, if it was in one.
func (m *member) archivedMessage(r desk.Reader, e desk.Event, chat string) (*element.Element, error) {
	me := m.r.domains.Account(m.account)
	switch e.Kind {
	case desk.MessageSent:
		x, err := r.Message(e.Ref)
		if err != nil {
			return nil, err
		}
		kept, err := r.Stanza(e.Ref)
		if err != nil {
			return nil, err
		}
		if msg := m.r.messageElement(x, kept, eventID(e.Seq)); keeps(msg) {
			return msg, nil
		}
		return nil, nil
	case desk.LinePosted:
		l, err := m.lineOf(r, e)
		if err != nil {
			return nil, err
		}
		text := cmp.Or(l.file, l.text)
		if l.By != m.account {
			return m.r.message(chat, me, eventID(e.Seq), text), nil
		}
		return m.ownLine(r, e, chat, strings.TrimPrefix(l.ID, privatePrefix), text)
	}
	_, text, err := m.introduction(r, e, e.At)
	return m.r.message(chat, me, eventID(e.Seq), console.Mark+text), err
}

// ownLine returns a line of the account as one of its clients has sent it. A client recognises its own by the full address and the
// id, so the copy has both. Sessions are only known for a day after their end; older lines have the bare address.
func (m *member) ownLine(r desk.Reader, e desk.Event, to, id, text string) (*element.Element, error) {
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

// getArchiveEnds answers with the first and the last message of the archive (XEP-0313 §5.1).
func getArchiveEnds(ctx context.Context, q request) {
	ends, bad := q.ownArchive(ctx).Ends()
	q.send(xmpp.Answer(q.iq, ends, bad))
}

// archivePreferences answers XEP-0313 §6: everything is kept, for as long as the desk keeps it.
var archivePreferences = element.New(xmpp.NSArchive, "prefs").Set("default", "always").Add(
	element.New(xmpp.NSArchive, "always"), element.New(xmpp.NSArchive, "never"))
