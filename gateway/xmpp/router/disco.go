// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strconv"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// Features returns the stream features for clients that have signed in (RFC 6120 §4.3.2, XEP-0115 §6.3).
func (r *Router) Features() []*element.Element { return []*element.Element{r.entities.server.caps} }

func (q request) entityInfo() entityInfo {
	switch q.target.Place {
	case xmpp.ServerPlace:
		return q.r.entities.server
	case xmpp.AccountPlace:
		return q.r.entities.account
	case xmpp.ChatPlace, xmpp.LinePlace, xmpp.TicketPlace:
		return q.r.entities.chat
	case xmpp.UploadPlace:
		return q.r.entities.upload
	}
	return q.r.entities.bot
}

// discoInfo answers disco#info (XEP-0030 §3). The node can be that of the capabilities, of the list of commands, or of a command.
func discoInfo(ctx context.Context, q request) {
	node, e := q.query.Attr("node"), q.entityInfo()
	info := e.info
	switch {
	case node == "" || node == capsNode+"#"+e.caps.Attr("ver"):
	case node == xmpp.NSCommands:
		info = xmpp.Info{Identities: []xmpp.Identity{{Category: "automation", Type: "command-list", Name: "Commands"}}}
	default:
		commands := q.r.console.Commands(ctx, q.actor, placeOf(q.target))
		i := slices.IndexFunc(commands, func(c console.CommandInfo) bool { return c.Name == node })
		if i < 0 {
			q.fail(q.iq, xmpp.ItemNotFound, "")
			return
		}
		info = xmpp.Info{
			Identities: []xmpp.Identity{{Category: "automation", Type: "command-node", Name: commands[i].Label}},
			Features:   []string{xmpp.NSCommands, xmpp.NSForm},
		}
	}
	q.result(q.iq, info.Element(node))
}

// discoItems answers disco#items (XEP-0030 §4). The server's items are the domains of the chats and of the rooms; those of the
// chats' domain are the bot and the chats on the contact list. The node of XEP-0050 §2.2 lists the commands.
func discoItems(ctx context.Context, q request) {
	node := q.query.Attr("node")
	bot := xmpp.Item{JID: q.r.domains.Bot(), Name: "Desk"}
	var items []xmpp.Item
	switch {
	case node == xmpp.NSCommands && q.target.Place != xmpp.AccountPlace:
		for _, info := range q.r.console.Commands(ctx, q.actor, placeOf(q.target)) {
			items = append(items, xmpp.Item{JID: q.iq.Attr("to"), Node: info.Name, Name: info.Label})
		}
	case node != "":
	case q.target.Place == xmpp.ServerPlace:
		items = []xmpp.Item{{JID: q.r.domains.Chat, Name: "Chats"}, bot, {JID: q.r.domains.Rooms, Name: "Rooms"}}
		if q.r.cfg.Files != nil {
			items = append(items, xmpp.Item{JID: q.r.domains.Upload, Name: "Files"})
		}
	case q.target.Place == xmpp.ChatDomain:
		q.m.await(ctx, func(work context.Context) { // the tickets that the account has opened are the member's
			items = []xmpp.Item{bot}
			contacts, _ := read(work, q.m, q.m.conversations)
			for _, k := range contacts {
				items = append(items, xmpp.Item{JID: k.jid, Name: k.name})
			}
			q.result(q.iq, xmpp.Items(node, items))
		})
		return
	}
	q.result(q.iq, xmpp.Items(node, items))
}

// capsNode identifies the program in entity capabilities (XEP-0115 §4).
const capsNode = "https://refdesk.example/caps"

// entityInfo is an entity's answer to disco#info, with the element that announces it.
type entityInfo struct {
	info xmpp.Info
	caps *element.Element
}

// entities has the answers of all entities of a desk.
type entities struct{ server, account, bot, chat, upload entityInfo }

func newEntities(version string) entities {
	describe := func(on xmpp.Entity, category, kind, name string) xmpp.Info {
		return xmpp.Info{Identities: []xmpp.Identity{{Category: category, Type: kind, Name: name}}, Features: xmpp.Features(on)}
	}
	announce := func(i xmpp.Info) entityInfo { return entityInfo{i, i.Caps(capsNode)} }
	upload := describe(xmpp.OnUpload, "store", "file", "Files")
	upload.Forms = []*element.Element{xmpp.Form("result", xmpp.NSUpload, xmpp.Field("max-file-size", "", strconv.Itoa(desk.MaxFile)))} // XEP-0363 §4
	account := describe(xmpp.OnAccount, "account", "registered", "")
	account.Identities = append(account.Identities, xmpp.Identity{Category: "pubsub", Type: "pep"})
	return entities{
		upload:  announce(upload),
		account: announce(account),
		server:  announce(describe(xmpp.OnServer, "server", "im", "refdesk "+version)),
		bot:     announce(describe(xmpp.OnBot, "client", "bot", "Desk")),
		chat:    announce(describe(xmpp.OnChat, "client", "web", "Patron")),
	}
}
