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
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// IQ handles a request to the MUC service, a room or an occupant. It reveals nothing about rooms
// that the client may not join.
func (s *Service) IQ(ctx context.Context, c Client, iq *element.Element, to jid.JID) {
	query := iq.First()
	get := iq.Attr("type") == xmpp.Get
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
		s.handleOccupantIQ(ctx, c, iq, to)
	case get && query.Is(xmpp.NSPing, "ping"):
		answer(nil)
	case get && query.Is(xmpp.NSDiscoInfo, "query") && node == "":
		answer(xmpp.InfoResult("", s.roomInfo(ctx, room)))
	case get && query.Is(xmpp.NSDiscoInfo, "query") && node == "x-roomuser_item": // reserved nick (§6.7)
		answer(xmpp.InfoResult(node, s.reservedNick(ctx, c)))
	case get && query.Is(xmpp.NSDiscoItems, "query"): // the occupant list is private
		answer(xmpp.ItemsResult(node, nil))
	case !get && query.Is(xmpp.NSArchive, "query"):
		s.queryArchive(ctx, c, iq, room)
	case get && query.Is(xmpp.NSArchive, "query"):
		answer(xmpp.ArchiveForm())
	case get && query.Is(xmpp.NSArchive, "metadata"):
		ends, stanzaErr := s.archive(ctx, c, room).Metadata()
		c.send(xmpp.IQResponse(iq, ends, stanzaErr))
	case query.Is(xmpp.NSMUCOwner, "query"), query.Is(xmpp.NSMUCAdmin, "query"):
		c.fail(iq, &xmpp.StanzaError{Condition: stanza.Forbidden, Text: "department membership is managed on the staff pages"})
	default:
		c.fail(iq, &xmpp.StanzaError{Condition: stanza.ServiceUnavailable})
	}
}

// info returns the disco#info common to the service and its rooms, plus the given features.
func info(name string, features ...string) disco.Info {
	return xmpp.NewInfo(disco.ConferenceText, name, slices.Concat(xmpp.Features(xmpp.OnRoom), features)...)
}

// items returns the rooms that a client may join.
func (s *Service) items(ctx context.Context, c Client) (out []items.Item) {
	rooms, _ := desk.Get(ctx, s.cfg.Store, c.Actor, desk.Reader.Rooms)
	for _, d := range rooms {
		out = append(out, xmpp.NewItem(s.cfg.Domains.RoomAddress(d.ID), d.Name))
	}
	return out
}

// roomInfo returns a room's answer to disco#info (XEP-0045 §6.4).
func (s *Service) roomInfo(ctx context.Context, room *desk.Room) disco.Info {
	name := room.Department
	people := map[string]bool{}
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

	i := info(name,
		"muc_hidden", "muc_membersonly", "muc_persistent", "muc_semianonymous", "muc_unmoderated", "muc_unsecured")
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

func (s *Service) reservedNick(ctx context.Context, c Client) disco.Info {
	nicks, _ := desk.Get(ctx, s.cfg.Store, s.node, s.readNicks)
	return xmpp.NewInfo(disco.ConferenceText, nicks[c.Account()])
}

// handleOccupantIQ responds on an occupant's behalf. Clients ping their own nick to check that they
// are still in the room (XEP-0410).
func (s *Service) handleOccupantIQ(ctx context.Context, c Client, iq *element.Element, to jid.JID) {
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
