// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"mellium.im/xmpp/jid"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
	"refdesk/gateway/xmpp/room"
)

// inRooms returns the client as the rooms know it. key is the key of the stanza that it sends them.
func (c *client) inRooms(key desk.Key) room.Client {
	return room.Client{Stream: c.s, Actor: c.actor, Commit: func(ctx context.Context, el *element.Element, x desk.Command) (*desk.Error, bool) {
		return c.commit(ctx, el, key, x)
	}}
}

func (c *client) messageToRoom(ctx context.Context, el *element.Element, to jid.JID, num uint32) {
	body := xmpp.Body(el)
	if c.shareFiles(ctx, el, withAddress(el, body)) {
		c.r.rooms.Message(ctx, c.inRooms(c.key(num)), room.Message{
			El: el, To: to, Body: body, Fleeting: isFleeting(el), Resend: resendID(el, to.Bare().String(), body),
		})
	}
}

// maxRooms limits the rooms that the list of commands mentions.
const maxRooms = 5

// roomAddresses returns the addresses of the rooms that the account may enter. It is nil for people on the library's own
// server.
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
