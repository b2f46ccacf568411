// SPDX-License-Identifier: Apache-2.0

package room

import (
	"context"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// forwardInvitation forwards a mediated invitation or decline (XEP-0045 §7.8.2). Only members of
// the room can be invited.
func (s *Service) forwardInvitation(ctx context.Context, c Client, m Message) *xmpp.StanzaError {
	room, err := s.access(ctx, c.Actor, m.To.Localpart())
	if err != nil {
		return toStanzaError(err)
	}

	x := m.El.Child(xmpp.NSMUCUser, "x").First()
	to, err := xmpp.ParseJID(x.Attr("to"))
	if err != nil || (!x.Is(xmpp.NSMUCUser, "invite") && !x.Is(xmpp.NSMUCUser, "decline")) {
		return &xmpp.StanzaError{Condition: stanza.BadRequest, Text: "an invitation must name one colleague"}
	}

	account := s.cfg.Domains.Target(to).Account
	if s.isDenied(ctx, desk.StaffActor(account, ""), room.Department) {
		return &xmpp.StanzaError{Condition: stanza.Forbidden, Text: "only the department's staff can be invited"}
	}

	at := s.cfg.Domains.RoomAddress(room.Department)
	passed := x.Copy().Set("to", "").Set("from", c.Bare())
	msg := xmpp.Message("", at, s.cfg.Domains.Account(account), m.El.Attr("id"), "")
	msg.Add(element.New(xmpp.NSMUCUser, "x").Add(passed))
	if x.Local == "invite" {
		msg.Add(element.New(xmpp.NSConference, "x").Set("jid", at))
	}
	return s.commit(ctx, c, m.El, &desk.SendStanza{To: account, XML: msg.String()}, "invitations are limited to 60 KB")
}
