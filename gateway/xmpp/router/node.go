// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// The nodes of an account (XEP-0163) are kept as account data, one namespace a node. All colleagues may read what staff publish
// for each other, such as avatars and the public keys of their devices; everything else is for the account's own clients
// (XEP-0223). The bot and the chats have no keys, so that clients don't encrypt messages to them.

const (
	nodeBookmarks = "urn:xmpp:bookmarks:1" // XEP-0402
	nodeNick      = "http://jabber.org/protocol/nick"
	nodeAvatar    = "urn:xmpp:avatar:metadata"
)

// isShown reports whether colleagues may read a node.
func isShown(node string) bool {
	return slices.Contains([]string{nodeNick, nodeAvatar, xmpp.NSAvatarData, "urn:xmpp:vcard4"}, node) || isForKeys(node)
}

// nodeData returns the namespace of a node's items among the account data.
func nodeData(node string) string { return xmpp.NSPubSub + " " + node }

// isForKeys reports whether a node is for the public keys of end-to-end encryption.
func isForKeys(node string) bool {
	return strings.HasPrefix(node, xmpp.NSOMEMOLegacy) || strings.HasPrefix(node, "urn:xmpp:omemo:") || strings.HasPrefix(node, xmpp.NSOpenPGP)
}

// setNode publishes or retracts an item (XEP-0060 §7).
func setNode(ctx context.Context, q request) {
	act := q.query.First()
	node := act.Attr("node")
	item := act.Child(xmpp.NSPubSub, "item")
	switch {
	case node == "" || len(node) > 200:
		q.fail(q.iq, stanza.BadRequest, "name a node")
	case act.Is(xmpp.NSPubSub, "publish"):
		q.publish(ctx, node, item)
	case act.Is(xmpp.NSPubSub, "retract") && item.Attr("id") != "":
		if q.storeItem(ctx, node, item.Attr("id"), nil) {
			q.result(q.iq, nil)
			q.notifyNodeChange(ctx, node, element.New(xmpp.NSPubSubEvent, "retract").Set("id", item.Attr("id")))
		}
	default:
		q.fail(q.iq, stanza.FeatureNotImplemented, "items can be published and taken back")
	}
}

// publish stores an item. Most nodes have one item, which each new one replaces (XEP-0163 §4.3.1).
func (q request) publish(ctx context.Context, node string, item *element.Element) {
	options := formValues(q.query.Child(xmpp.NSPubSub, "publish-options").Child(xmpp.NSForm, "x"))
	if !accessFits(node, options["pubsub#access_model"]) {
		q.sendError(q.iq, &xmpp.StanzaError{
			Condition: stanza.Conflict, Text: "who may read this node is fixed", App: element.New(xmpp.NSPubSub+"#errors", "precondition-not-met"),
		})
		return
	}
	payload := item.First()
	if payload == nil {
		q.fail(q.iq, stanza.BadRequest, "an item has content")
		return
	}
	id, most := cmp.Or(item.Attr("id"), newStanzaID()), strings.Join(options["pubsub#max_items"], "")
	if single := node != nodeBookmarks && (most == "" || most == "1"); single {
		for _, old := range q.items(ctx, q.m.account, node) {
			if old.Item != id && !q.storeItem(ctx, node, old.Item, nil) {
				return
			}
		}
	}
	if !q.storeItem(ctx, node, id, payload) {
		return
	}
	q.result(q.iq, element.New(xmpp.NSPubSub, "pubsub").Add(
		element.New(xmpp.NSPubSub, "publish").Set("node", node).Add(element.New(xmpp.NSPubSub, "item").Set("id", id))))
	q.notifyNodeChange(ctx, node, element.New(xmpp.NSPubSubEvent, "item").Set("id", id).Add(payload))
}

// accessFits reports whether the readers of a node are those that a client expects (XEP-0060 §7.1.5).
func accessFits(node string, model []string) bool {
	return len(model) == 0 || isShown(node) == (model[0] != "whitelist")
}

// storeItem stores an item; nil removes it. It returns false if it has answered the iq with an error, or the session is over.
func (q request) storeItem(ctx context.Context, node, id string, payload *element.Element) bool {
	x := &desk.SetAccountData{Namespace: nodeData(node), Item: id}
	if payload != nil {
		x.Data = element.AppendXML(nil, payload, "")
	}
	return q.store(ctx, desk.Key{}, x, "an item has an id and at most 48 KB") // a repeat does no harm
}

// items returns what an account has published at a node.
func (c *client) items(ctx context.Context, account, node string) []*desk.AccountData {
	out, _ := desk.Get(ctx, c.r.store, desk.StaffActor(account, ""), func(r desk.Reader) []*desk.AccountData { return r.AccountItems(nodeData(node)) })
	return out
}

// itemElement returns an item as an element of a PubSub namespace, or nil if it is damaged.
func itemElement(space string, x *desk.AccountData) *element.Element {
	payload, err := element.Parse(x.Data, element.DefaultLimits())
	if err != nil {
		return nil
	}
	return element.New(space, "item").Set("id", x.Item).Add(payload)
}

// getNode answers with the items of a node of the account or of a colleague (XEP-0060 §6.5).
func getNode(ctx context.Context, q request) {
	ask := q.query.First()
	node := ask.Attr("node")
	switch {
	case q.target.Place != xmpp.AccountPlace || !ask.Is(xmpp.NSPubSub, "items"):
		q.fail(q.iq, stanza.FeatureNotImplemented, "")
		return
	case q.target.Account != q.m.account && !isShown(node):
		q.fail(q.iq, stanza.ItemNotFound, "") // as if there were none
		return
	}
	var wanted []string
	for item := range ask.Elements() {
		wanted = append(wanted, item.Attr("id"))
	}
	list := element.New(xmpp.NSPubSub, "items").Set("node", node)
	for _, x := range q.items(ctx, q.target.Account, node) {
		if len(wanted) == 0 || slices.Contains(wanted, x.Item) {
			list.Add(itemElement(xmpp.NSPubSub, x))
		}
	}
	if list.First() == nil {
		q.fail(q.iq, stanza.ItemNotFound, "")
		return
	}
	q.result(q.iq, element.New(xmpp.NSPubSub, "pubsub").Add(list))
}

// clearNode removes all items of a node (XEP-0060 §8.4, §8.5).
func clearNode(ctx context.Context, q request) {
	act := q.query.First()
	if !act.Is(xmpp.NSPubSubOwner, "delete") && !act.Is(xmpp.NSPubSubOwner, "purge") {
		q.fail(q.iq, stanza.FeatureNotImplemented, "nodes have no settings")
		return
	}
	for _, x := range q.items(ctx, q.m.account, act.Attr("node")) {
		if !q.storeItem(ctx, act.Attr("node"), x.Item, nil) {
			return
		}
	}
	q.result(q.iq, nil)
}
