// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"mellium.im/xmpp/jid"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/room"
)

// roomClient adapts c for the MUC service. key is the idempotency key of the current stanza.
func (c *client) roomClient(key desk.IdempotencyKey) room.Client {
	return room.Client{
		Stream: c.s,
		Actor:  c.actor,
		Commit: func(ctx context.Context, el *element.Element, x desk.Command) (*desk.Error, bool) {
			return c.commit(ctx, el, key, x)
		},
	}
}

func (c *client) messageToRoom(ctx context.Context, el *element.Element, to jid.JID, num uint32) {
	body := xmpp.Body(el)
	if c.shareFiles(ctx, el, withOOBURL(el, body)) {
		c.r.rooms.Message(ctx, c.roomClient(c.key(num)), room.Message{
			El: el, To: to, Body: body, Fleeting: isTransient(el), Resend: resendID(el, to.Bare().String(), body),
		})
	}
}

// maxRooms limits the rooms listed in the help text.
const maxRooms = 5

// roomAddresses returns a function that lists the JIDs of the rooms that the account may join. It
// returns nil for component users.
func (c *client) roomAddresses(ctx context.Context) func() []string {
	if c.s.Bare() != c.r.domains.Account(c.m.account) {
		return nil
	}
	return func() (out []string) {
		rooms, _ := get(ctx, c.m, desk.Reader.Rooms)
		for _, d := range rooms[:min(len(rooms), maxRooms)] {
			out = append(out, c.r.domains.RoomAddress(d.ID))
		}
		return out
	}
}
