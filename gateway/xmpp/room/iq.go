// SPDX-License-Identifier: Apache-2.0

package room

import (
	"context"
	"slices"
	"strconv"

	"mellium.im/xmpp/disco"
	"mellium.im/xmpp/disco/items"
	"mellium.im/xmpp/form"
	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// IQ answers a request to the rooms' domain, to a room or to an occupant. It reveals nothing about rooms that the client may not enter.
func (s *Service) IQ(ctx context.Context, c Client, iq *element.Element, to jid.JID) {
	query, get := iq.First(), iq.Attr("type") == xmpp.Get
	answer := func(payload *element.Element) { c.send(xmpp.Result(iq, payload)) }
	node := query.Attr("node")
	if to.Localpart() == "" {
		switch {
		case get && query.Is(xmpp.NSPing, "ping"):
			answer(nil)
		case get && query.Is(xmpp.NSDiscoInfo, "query") && node == "":
			answer(xmpp.InfoResult("", info("Rooms")))
		case get && query.Is(xmpp.NSDiscoItems, "query"):
			answer(xmpp.ItemsResult(node, s.items(ctx, c)))
		default:
			c.fail(iq, &xmpp.StanzaError{Condition: stanza.ServiceUnavailable})
		}
		return
	}
	room, err := s.access(ctx, c.Actor, to.Localpart())
	if err != nil {
		c.fail(iq, &xmpp.StanzaError{Condition: stanza.ItemNotFound})
		return
	}
	switch {
	case to.Resourcepart() != "":
		s.askOccupant(ctx, c, iq, to)
	case get && query.Is(xmpp.NSPing, "ping"):
		answer(nil)
	case get && query.Is(xmpp.NSDiscoInfo, "query") && node == "":
		answer(xmpp.InfoResult("", s.roomInfo(ctx, room)))
	case get && query.Is(xmpp.NSDiscoInfo, "query") && node == "x-roomuser_item": // the nick that is kept for the client (§6.7)
		answer(xmpp.InfoResult(node, s.reserved(ctx, c)))
	case get && query.Is(xmpp.NSDiscoItems, "query"): // who is there is for those in the room
		answer(xmpp.ItemsResult(node, nil))
	case !get && query.Is(xmpp.NSArchive, "query"):
		s.queryArchive(ctx, c, iq, room)
	case get && query.Is(xmpp.NSArchive, "query"):
		answer(xmpp.ArchiveForm())
	case get && query.Is(xmpp.NSArchive, "metadata"):
		ends, bad := s.archive(ctx, c, room).Ends()
		c.send(xmpp.Answer(iq, ends, bad))
	case query.Is(xmpp.NSMUCOwner, "query"), query.Is(xmpp.NSMUCAdmin, "query"):
		c.fail(iq, &xmpp.StanzaError{Condition: stanza.Forbidden, Text: "who serves a department is set on the staff pages"})
	default:
		c.fail(iq, &xmpp.StanzaError{Condition: stanza.ServiceUnavailable})
	}
}

// info returns the common part of the service discovery of the rooms' domain and of each room.
func info(name string, features ...string) disco.Info {
	return xmpp.NewInfo(disco.ConferenceText, name, slices.Concat(xmpp.Features(xmpp.OnRoom), features)...)
}

// items returns the rooms that a client may enter.
func (s *Service) items(ctx context.Context, c Client) (out []items.Item) {
	rooms, _ := desk.Get(ctx, s.cfg.Store, c.Actor, desk.Reader.Rooms)
	for _, d := range rooms {
		out = append(out, xmpp.NewItem(s.cfg.Domains.RoomAddress(d.ID), d.Name))
	}
	return out
}

// roomInfo returns a room's answer to disco#info (XEP-0045 §6.4).
func (s *Service) roomInfo(ctx context.Context, room *desk.Room) disco.Info {
	name, people := room.Department, map[string]bool{}
	s.view(ctx, func(r desk.Reader) error {
		if d, err := r.Department(room.Department); err == nil {
			name = d.Name
		}
		in, err := r.Occupants(room.Department)
		for _, o := range in {
			people[o.Account] = true
		}
		return err
	})
	i := info(name, "muc_hidden", "muc_membersonly", "muc_persistent", "muc_semianonymous", "muc_unmoderated", "muc_unsecured")
	i.Form = []form.Data{*form.New(
		form.Result,
		xmpp.FormType(xmpp.NSMUC+"#roominfo"),
		form.Text("muc#maxhistoryfetch", form.Value(strconv.Itoa(maxHistory))),
		form.Text("muc#roomconfig_roomname", form.Value(name)),
		form.Text("muc#roominfo_occupants", form.Value(strconv.Itoa(len(people)))),
		form.Text("muc#roominfo_subject", form.Value(subject(room))),
	)}
	return i
}

func (s *Service) reserved(ctx context.Context, c Client) disco.Info {
	nicks, _ := desk.Get(ctx, s.cfg.Store, s.node, s.readNicks)
	return xmpp.NewInfo(disco.ConferenceText, nicks[c.Account()])
}

// askOccupant answers in place of an occupant. By pinging its own nick, a client learns whether it is still in the room (XEP-0410).
func (s *Service) askOccupant(ctx context.Context, c Client, iq *element.Element, to jid.JID) {
	account, known := s.accountOf(ctx, to)
	switch {
	case !s.occupies(ctx, c, to):
		c.fail(iq, &xmpp.StanzaError{Condition: stanza.NotAcceptable, Type: stanza.Cancel})
	case !known:
		c.fail(iq, &xmpp.StanzaError{Condition: stanza.ItemNotFound})
	case account == c.Account() && iq.First().Is(xmpp.NSPing, "ping"):
		c.send(xmpp.Result(iq, nil))
	default:
		c.fail(iq, &xmpp.StanzaError{Condition: stanza.ServiceUnavailable})
	}
}
