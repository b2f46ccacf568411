// SPDX-License-Identifier: Apache-2.0

package room

import (
	"context"
	"slices"
	"strings"

	"mellium.im/xmpp/jid"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// ids returns the archive ids of a room's messages (XEP-0359).
func (s *Service) ids(room *desk.Room) *xmpp.ArchiveIDs {
	return xmpp.NewArchiveIDs(room.Secret, s.cfg.Domains.RoomAddress(room.Department))
}

// archive returns a room's MAM archive, read with the client's permissions.
func (s *Service) archive(ctx context.Context, c Client, room *desk.Room) xmpp.Archive {
	return xmpp.Archive{
		IDs: s.ids(room),
		Narrow: func(f *desk.ArchiveFilter, with jid.JID) (found bool, stanzaErr *xmpp.StanzaError) {
			if with.String() == s.cfg.Domains.RoomAddress(room.Department) {
				return true, nil
			}
			f.Colleague, stanzaErr = s.resolveWith(ctx, c, room, with)
			return f.Colleague != "", stanzaErr
		},
		Read: func(f desk.ArchiveFilter) (xmpp.ArchivePage, *xmpp.StanzaError) {
			page, err := desk.Read(ctx, s.cfg.Store, c.Actor, func(r desk.Reader) (xmpp.ArchivePage, error) {
				return s.readArchive(r, room, f)
			})
			return page, toStanzaError(err)
		},
	}
}

// queryArchive answers a query to a room's archive (XEP-0313 §4).
func (s *Service) queryArchive(ctx context.Context, c Client, iq *element.Element, room *desk.Room) {
	query, stanzaErr := xmpp.ReadArchiveQuery(iq.First())
	if stanzaErr != nil {
		c.fail(iq, stanzaErr)
		return
	}

	results, end, stanzaErr := s.archive(ctx, c, room).RunQuery(query)
	for _, result := range results {
		c.send(xmpp.Message("", s.cfg.Domains.RoomAddress(room.Department), c.JID(), "", "").Add(result))
	}
	c.send(xmpp.IQResponse(iq, end, stanzaErr))
}

// resolveWith maps a MAM "with" filter to an account. It accepts an occupant JID or the client's
// own JID. Other JIDs yield "", so that queries cannot reveal who is behind a nick.
func (s *Service) resolveWith(ctx context.Context, c Client, room *desk.Room, with jid.JID) (string, *xmpp.StanzaError) {
	if with.Bare().String() == c.Bare() {
		return c.Actor.ID, nil
	}
	if with.Bare().String() != s.cfg.Domains.RoomAddress(room.Department) {
		return "", nil
	}

	nicks, err := desk.Get(ctx, s.cfg.Store, c.Actor, s.readNicks)
	for account, nick := range nicks {
		if strings.EqualFold(nick, with.Resourcepart()) {
			return account, nil
		}
	}
	return "", toStanzaError(err)
}

// readArchive reads a page of a room's messages.
func (s *Service) readArchive(r desk.Reader, room *desk.Room, f desk.ArchiveFilter) (page xmpp.ArchivePage, err error) {
	events, more, err := r.RoomArchive(room.Department, f)
	if err != nil {
		return page, err
	}
	if f.Back {
		slices.Reverse(events)
	}

	page.More = more
	nicks := s.readNicks(r)
	for _, e := range events {
		m, err := r.RoomMessage(room.Department, e.Seq)
		if err != nil || !page.Add(m.Seq, m.At, s.message(nicks[m.From], room, m)) {
			return page, err
		}
	}

	return page, nil
}
