// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strings"
	"time"

	"mellium.im/xmpp/jid"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// iqRoute maps an IQ payload to its handler.
type iqRoute struct {
	ns, local string
	kinds     string // "get", "set" or both
	on        xmpp.Entity
	run       func(ctx context.Context, q request)
}

const (
	onAny  = xmpp.OnServer | xmpp.OnAccount | xmpp.OnBot | xmpp.OnChat
	onSelf = xmpp.OnServer | xmpp.OnAccount
)

// iqRoutes lists the supported IQs. Any other request gets service-unavailable (RFC 6120 §8.4).
var iqRoutes = []iqRoute{
	{xmpp.NSRoster, "query", "get", onSelf, getRoster},
	{xmpp.NSRoster, "query", "set", onSelf, setRoster},
	{xmpp.NSDiscoInfo, "query", "get", onAny | xmpp.OnUpload, discoInfo},
	{xmpp.NSDiscoItems, "query", "get", onAny | xmpp.OnUpload, discoItems},
	{xmpp.NSPing, "ping", "get", onAny | xmpp.OnUpload, answerWith(nil)}, // XEP-0199
	{xmpp.NSVersion, "query", "get", xmpp.OnServer | xmpp.OnBot, softwareVersion},
	{xmpp.NSTime, "time", "get", xmpp.OnServer | xmpp.OnBot, entityTime},
	{xmpp.NSVCard, "vCard", "get", onAny, getVCard},
	{xmpp.NSVCard, "vCard", "set", onSelf, setVCard},
	{xmpp.NSPrivate, "query", "get", onSelf, getPrivate},
	{xmpp.NSPrivate, "query", "set", onSelf, setPrivate},
	{xmpp.NSBlocking, "blocklist", "get", onSelf, answerWith(element.New(xmpp.NSBlocking, "blocklist"))}, // XEP-0191 §3.2
	{xmpp.NSBlocking, "block", "set", onSelf, refuse(stanza.NotAllowed, "contacts on this desk can't be blocked")},
	{xmpp.NSBlocking, "unblock", "set", onSelf, answerWith(nil)},
	{xmpp.NSCarbons, "enable", "set", onSelf, setCarbons},
	{xmpp.NSCarbons, "disable", "set", onSelf, setCarbons},
	{xmpp.NSArchive, "query", "set", xmpp.OnAccount, queryArchive},
	{xmpp.NSArchive, "query", "get", xmpp.OnAccount, answerWith(xmpp.ArchiveForm())}, // XEP-0313 §4.1.5
	{xmpp.NSArchive, "metadata", "get", xmpp.OnAccount, getArchiveMetadata},
	{xmpp.NSArchive, "prefs", "get", xmpp.OnAccount, answerWith(archivePreferences)},
	{xmpp.NSArchive, "prefs", "set", xmpp.OnAccount, refuse(stanza.NotAllowed, "archiving follows the desk's retention period, which an admin sets")},
	{xmpp.NSPubSub, "pubsub", "set", xmpp.OnAccount | xmpp.OnBot | xmpp.OnChat, setNode},
	{xmpp.NSPubSub, "pubsub", "get", xmpp.OnAccount | xmpp.OnBot, getNode}, // OnBot covers colleagues' public nodes
	{xmpp.NSPubSubOwner, "pubsub", "set", xmpp.OnAccount, clearNode},
	{xmpp.NSPush, "enable", "set", onSelf, enablePush},
	{xmpp.NSPush, "disable", "set", onSelf, disablePush},
	{xmpp.NSUpload, "request", "get", xmpp.OnUpload, uploadSlot},
	{xmpp.NSOffer, "si", "set", xmpp.OnChat, refuseFileTransfer},
	{xmpp.NSCommands, "command", "set", xmpp.OnServer | xmpp.OnBot | xmpp.OnChat, handleCommand},
}

// handleIQ handles an IQ from a client.
func (c *client) handleIQ(ctx context.Context, el *element.Element, j jid.JID, num uint32) {
	target := c.r.domains.Target(j)
	if target.Kind == xmpp.AccountEntity && j.Resourcepart() != "" {
		c.routeIQ(ctx, el, j)
		return
	}

	if !xmpp.IsRequest(el) {
		if target.Slot != 0 {
			c.handleSlotPong(target.Slot, el)
			return
		}
		c.r.pending.resolve(c.s.ID(), j.String(), el)
		return
	}

	if target.Kind == xmpp.RoomsEntity {
		c.r.rooms.IQ(ctx, c.roomClient(desk.IdempotencyKey{}), el, j)
		return
	}
	if target.Slot != 0 {
		target.Chat = c.chatInSlot(ctx, target.Slot)
	}

	entity := c.entity(ctx, target)
	if entity == 0 {
		c.fail(el, notFoundCondition(target), "")
		return
	}

	q := request{client: c, iq: el, query: el.First(), target: target, num: num}
	if q.asksForDeskKeys() {
		defer c.sendEncryptionTip(ctx)
	}

	for _, s := range iqRoutes {
		if q.query.Is(s.ns, s.local) && strings.Contains(s.kinds, el.Attr("type")) && s.on&entity != 0 {
			s.run(ctx, q)
			return
		}
	}
	c.fail(el, stanza.ServiceUnavailable, "")
}

// entity returns the kind of entity at t, or 0 if there is none that the client may see.
func (c *client) entity(ctx context.Context, t xmpp.Target) xmpp.Entity {
	switch t.Kind {
	case xmpp.ServerEntity:
		return xmpp.OnServer
	case xmpp.ChatDomain, xmpp.BotEntity:
		return xmpp.OnBot
	case xmpp.DepartmentEntity:
		if _, ok := c.r.departmentsByID()[t.Department]; ok {
			return xmpp.OnBot
		}
	case xmpp.UploadEntity:
		if c.r.cfg.Files != nil {
			return xmpp.OnUpload
		}
	case xmpp.AccountEntity:
		if t.Account == c.m.account {
			return xmpp.OnAccount
		}
		if _, ok := read(ctx, c.m, func(r desk.Reader) (*desk.Staff, error) { return r.StaffMember(t.Account) }); ok {
			return xmpp.OnBot // colleagues' bare JIDs support the same queries as the bot
		}
	case xmpp.ChatEntity:
		if _, ok := read(ctx, c.m, func(r desk.Reader) (*desk.Chat, error) { return r.Chat(t.Chat) }); ok {
			return xmpp.OnChat
		}
	case xmpp.SlotEntity:
		if lines, _ := get(ctx, c.m, desk.Reader.ChatSlots); lines != nil {
			return xmpp.OnChat
		}
	case xmpp.TicketEntity:
		if _, ok := read(ctx, c.m, func(r desk.Reader) (*desk.Ticket, error) { return r.Ticket(t.Ticket) }); ok {
			return xmpp.OnChat
		}
	}
	return 0
}

func notFoundCondition(t xmpp.Target) stanza.Condition {
	switch t.Kind {
	case xmpp.ForeignEntity:
		return stanza.RemoteServerNotFound
	case xmpp.AccountEntity:
		return stanza.ServiceUnavailable // RFC 6121 §8.5.1: don't reveal whether the account exists
	}
	return stanza.ItemNotFound
}

// answerWith returns a handler whose result is always the same. payload may be nil.
func answerWith(payload *element.Element) func(context.Context, request) {
	return func(_ context.Context, q request) { q.result(q.iq, payload.Copy()) }
}

// refuse returns a handler that answers with an error.
func refuse(cond stanza.Condition, text string) func(context.Context, request) {
	return func(_ context.Context, q request) { q.fail(q.iq, cond, text) }
}

// softwareVersion answers XEP-0092.
func softwareVersion(_ context.Context, q request) {
	q.result(q.iq, element.New(xmpp.NSVersion, "query").Add(
		element.Text(xmpp.NSVersion, "name", "refdesk"), element.Text(xmpp.NSVersion, "version", q.r.cfg.Version)))
}

// entityTime answers XEP-0202.
func entityTime(_ context.Context, q request) {
	q.result(q.iq, element.New(xmpp.NSTime, "time").Add(
		element.Text(xmpp.NSTime, "tzo", "+00:00"),
		element.Text(xmpp.NSTime, "utc", q.r.cfg.Now().UTC().Format(time.RFC3339))))
}

// request is an IQ of type get or set, with the client that sent it.
type request struct {
	*client
	iq     *element.Element
	query  *element.Element
	target xmpp.Target
	num    uint32
}
