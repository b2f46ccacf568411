// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strconv"

	"mellium.im/xmpp/disco"
	"mellium.im/xmpp/disco/info"
	"mellium.im/xmpp/disco/items"
	"mellium.im/xmpp/form"
	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Features returns the stream features for clients that have signed in (RFC 6120 §4.3.2, XEP-0115 §6.3).
func (r *Router) Features() []*element.Element { return []*element.Element{r.entities.server.caps} }

func (q request) entityInfo() entityInfo {
	switch q.target.Kind {
	case xmpp.ServerEntity:
		return q.r.entities.server
	case xmpp.AccountEntity:
		return q.r.entities.account
	case xmpp.ChatEntity, xmpp.SlotEntity, xmpp.TicketEntity:
		return q.r.entities.chat
	case xmpp.UploadEntity:
		return q.r.entities.upload
	}
	return q.r.entities.bot
}

// discoInfo handles disco#info (XEP-0030 §3) for an entity, its caps node, its command list or a
// single command.
func discoInfo(ctx context.Context, q request) {
	node := q.query.Attr("node")
	e := q.entityInfo()
	info := e.info
	switch {
	case node == "":
		info = q.withPush(ctx, info)
	case node == capsNode+"#"+e.caps.Attr("ver"):
	case node == xmpp.NSCommands:
		info = xmpp.NewInfo(disco.AutomationCommandList, "Commands")
	default:
		form, err := q.r.console.Form(ctx, q.actor, conversationOf(q.target), node)
		if err != nil {
			q.fail(q.iq, stanza.ItemNotFound, "")
			return
		}
		info = xmpp.NewInfo(disco.AutomationCommandNode, form.Title, xmpp.NSCommands, xmpp.NSForm)
	}

	q.result(q.iq, xmpp.InfoResult(node, info))
}

// discoItems handles disco#items (XEP-0030 §4). The server lists its service domains, the chat
// domain lists the bot and the roster's chats, and the commands node (XEP-0050 §2.2) lists the
// commands.
func discoItems(ctx context.Context, q request) {
	node := q.query.Attr("node")
	bot := xmpp.NewItem(q.r.domains.Bot(), "Desk")
	var list []items.Item
	switch {
	case node == xmpp.NSCommands && q.target.Kind != xmpp.AccountEntity:
		for _, info := range q.r.console.Commands(ctx, q.actor, conversationOf(q.target)) {
			item := xmpp.NewItem(q.iq.Attr("to"), info.Label)
			item.Node = info.Name
			list = append(list, item)
		}
	case node != "":
	case q.target.Kind == xmpp.ServerEntity:
		list = []items.Item{xmpp.NewItem(q.r.domains.Chat, "Chats"), bot, xmpp.NewItem(q.r.domains.Rooms, "Rooms")}
		if q.r.cfg.Files != nil {
			list = append(list, xmpp.NewItem(q.r.domains.Upload, "Files"))
		}
	case q.target.Kind == xmpp.ChatDomain:
		q.m.await(ctx, func(work context.Context) { // only jobs may read m.tickets
			list = []items.Item{bot}
			contacts, _ := read(work, q.m, q.m.conversations)
			for _, k := range contacts {
				list = append(list, xmpp.NewItem(k.jid, k.name))
			}
			q.result(q.iq, xmpp.ItemsResult(node, list))
		})
		return
	}

	q.result(q.iq, xmpp.ItemsResult(node, list))
}

// capsNode identifies refdesk in entity capabilities (XEP-0115 §4).
const capsNode = "https://refdesk.example/caps"

// entityInfo is an entity's disco#info and the matching caps element.
type entityInfo struct {
	info disco.Info
	caps *element.Element
}

// entities holds the disco#info of each kind of entity.
type entities struct{ server, account, bot, chat, upload entityInfo }

func newEntities(version string) entities {
	describe := func(on xmpp.Entity, identity info.Identity, name string) disco.Info {
		return xmpp.NewInfo(identity, name, xmpp.Features(on)...)
	}
	withCaps := func(i disco.Info) entityInfo { return entityInfo{i, xmpp.Caps(capsNode, i)} }

	upload := describe(xmpp.OnUpload, disco.StoreFile, "Files")
	upload.Form = []form.Data{*form.New( // XEP-0363 §4
		form.Result,
		xmpp.FormType(xmpp.NSUpload),
		form.Text("max-file-size", form.Value(strconv.Itoa(desk.MaxFile))),
	)}

	account := describe(xmpp.OnAccount, disco.AccountRegistered, "")
	account.Identity = append(account.Identity, disco.PubsubPEP)

	return entities{
		upload:  withCaps(upload),
		account: withCaps(account),
		server:  withCaps(describe(xmpp.OnServer, disco.ServerIM, "refdesk "+version)),
		bot:     withCaps(describe(xmpp.OnBot, disco.ClientBot, "Desk")),
		chat:    withCaps(describe(xmpp.OnChat, disco.ClientWeb, "Patron")),
	}
}
