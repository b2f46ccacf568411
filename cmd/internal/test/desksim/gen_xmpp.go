// SPDX-License-Identifier: Apache-2.0

package desksim

import (
	"html"
	"time"

	"refdesk/cluster/desk"
)

func (s *simulation) stanza() string {
	return "<message><subject>" + html.EscapeString(s.text()) + "</subject></message>"
}

func (s *simulation) xmppGenerators() []generator {
	return []generator{
		{2, byStaff, func() desk.Command {
			return &desk.SendDirectMessage{
				To:     s.anyAccount(),
				ID:     oneOf(s, s.id(), desk.QuestionID(optional[desk.Chat](s, nil).Number, s.id())),
				Body:   s.text(),
				Resend: rarely(s, s.id()),
			}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.SendStanza{
				To:       s.anyAccount(),
				Resource: maybe(s, "desk"),
				ID:       s.id(),
				Body:     maybe(s, s.text()),
				Resend:   rarely(s, s.id()),
				XML:      s.stanza(),
			}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.SetPresence{
				ID:     s.session(),
				Show:   s.show(),
				Status: s.flip(),
				XML:    maybe(s, "<presence/>"),
			}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.SetAccountData{Namespace: "urn:example", Item: s.id(), Data: maybe(s, s.blob())}
		}},
		{1, byNode, func() desk.Command { return &desk.AdvanceReadPosition{Account: s.account, Seq: s.seq()} }},
		{1, byNode, func() desk.Command {
			return &desk.AdvanceReadPositions{Positions: []desk.AdvanceReadPosition{{Account: s.account, Seq: s.seq()}}}
		}},
		{1, byNode, func() desk.Command { return &desk.AdvanceWebReadPosition{Account: s.account, Seq: s.seq()} }},
		{2, byStaff, func() desk.Command {
			scope := oneOf(s, desk.ReadScope{}, desk.ReadScope{Room: s.department()},
				desk.ReadScope{Colleague: s.account}, desk.ReadScope{Chat: s.upTo(3)})
			return &desk.MoveReadMarker{Seq: s.seq(), Scope: scope}
		}},

		// MUC
		{2, byStaff, func() desk.Command {
			return &desk.JoinRoom{Department: s.department(), Secret: make([]byte, 32)}
		}},
		{1, byStaff, func() desk.Command {
			occupant := pickAny[desk.Occupant](s)
			s.account = occupant.Account
			return &desk.LeaveRoom{Department: occupant.Department}
		}},
		{1, byStaff, func() desk.Command {
			return &desk.SetRoomSubject{Department: s.department(), Subject: s.subject()}
		}},
		{2, byStaff, func() desk.Command {
			return &desk.PostRoomMessage{
				Department: s.department(),
				ID:         s.id(),
				Body:       s.text(),
				XML:        s.stanza(),
				Resend:     rarely(s, s.id()),
			}
		}},

		// Chat slots
		{3, byStaff, func() desk.Command { return &desk.SetSlotMode{Fixed: s.chance(70)} }},
		{1, byNode, func() desk.Command {
			return &desk.EnableSlots{Account: s.account, Session: s.ownSession()}
		}},
		{1, byNode, func() desk.Command { return &desk.RecordSlotRequest{Account: s.account, Slot: s.upTo(3)} }},

		// The component link
		{3, byAdmin, func() desk.Command {
			return &desk.SetStaffAddress{
				Account: s.account,
				Address: maybe(s, staffEmail(s.account)),
				Refuse:  s.chance(20),
			}
		}},
		{1, byNode, func() desk.Command { return &desk.RecordUnlinkedJID{Account: s.account} }},
		{3, byNode, func() desk.Command {
			return &desk.RecordSubscription{
				Account:      s.account,
				Address:      staffEmail(s.account),
				Subscription: oneOf(s, desk.NotAsked, desk.Asked, desk.Subscribed, desk.Declined),
			}
		}},
		{2, byNode, func() desk.Command {
			return &desk.OpenComponentLink{
				Node:  s.node(),
				Lost:  maybe(s, s.now.Add(-time.Minute)),
				Typed: someOf(s, desk.Typing{Chat: optional[desk.Chat](s, nil).Number, At: s.now}),
				Term:  maybe(s, s.term),
			}
		}},
		{1, byNode, func() desk.Command { return &desk.CloseComponentLink{Node: s.node(), Term: s.term} }},
	}
}
