// SPDX-License-Identifier: Apache-2.0

package router

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// PEP nodes (XEP-0163) are stored as account data, with one namespace per node. Avatars, device
// keys and similar nodes are readable by all staff; the rest are private (XEP-0223). The bot and
// the chats publish no keys, so that clients don't encrypt messages to them.

const (
	nodeBookmarks = "urn:xmpp:bookmarks:1" // XEP-0402
	nodeNick      = "http://jabber.org/protocol/nick"
	nodeAvatar    = "urn:xmpp:avatar:metadata"
)

// isPublicNode reports whether colleagues may read a node.
func isPublicNode(node string) bool {
	return slices.Contains([]string{nodeNick, nodeAvatar, xmpp.NSAvatarData, "urn:xmpp:vcard4"}, node) || isKeyNode(node)
}

// nodeNamespace returns the account data namespace that holds a node's items.
func nodeNamespace(node string) string { return xmpp.NSPubSub + " " + node }

// isKeyNode reports whether a node holds public keys for end-to-end encryption.
func isKeyNode(node string) bool {
	return strings.HasPrefix(node, xmpp.NSOMEMOLegacy) ||
		strings.HasPrefix(node, "urn:xmpp:omemo:") ||
		strings.HasPrefix(node, xmpp.NSOpenPGP)
}

// setNode handles the pubsub requests of type set. Only subscriptions may address another
// entity's node.
func setNode(ctx context.Context, q request) {
	action := q.query.First()
	node := action.Attr("node")
	item := action.Child(xmpp.NSPubSub, "item")
	switch {
	case node == "" || len(node) > 200:
		q.fail(q.iq, stanza.BadRequest, "a node is required")
	case action.Is(xmpp.NSPubSub, "subscribe"), action.Is(xmpp.NSPubSub, "unsubscribe"):
		q.setSubscription(ctx, action)
	case q.target.Account != q.m.account:
		q.fail(q.iq, stanza.ServiceUnavailable, "")
	case action.Is(xmpp.NSPubSub, "create"):
		q.createNode(ctx, node)
	case action.Is(xmpp.NSPubSub, "publish"):
		q.publish(ctx, node, item)
	case action.Is(xmpp.NSPubSub, "retract") && item.Attr("id") != "":
		if q.storeItem(ctx, node, item.Attr("id"), nil) {
			q.result(q.iq, nil)
			q.notifyNodeChange(ctx, node, element.New(xmpp.NSPubSubEvent, "retract").Set("id", item.Attr("id")))
		}
	default:
		q.fail(q.iq, stanza.FeatureNotImplemented, "this pubsub request is not supported")
	}
}

// publish stores an item. Most nodes have one item, which each new one replaces (XEP-0163 §4.3.1).
func (q request) publish(ctx context.Context, node string, item *element.Element) {
	options := formValues(q.query.Child(xmpp.NSPubSub, "publish-options").Child(xmpp.NSForm, "x"))
	if !accessModelMatches(node, options["pubsub#access_model"]) {
		q.failPubSub(stanza.Conflict, "precondition-not-met", fixedAccessModel)
		return
	}

	payload := item.First()
	if payload == nil {
		q.fail(q.iq, stanza.BadRequest, "the item needs a payload")
		return
	}

	id := cmp.Or(item.Attr("id"), newStanzaID())
	maxItems := strings.Join(options["pubsub#max_items"], "")
	if maxItems == "" {
		maxItems = q.nodeConfig(ctx, q.m.account, node).Attr("max_items")
	}

	store := q.storeItem
	if single := node != nodeBookmarks && (maxItems == "" || maxItems == "1"); single {
		store = q.replaceItems
	}
	if !store(ctx, node, id, payload) {
		return
	}
	if node == nodeMarkers {
		q.m.trimMarkers(ctx, id)
	}

	q.result(q.iq, element.New(xmpp.NSPubSub, "pubsub").Add(
		element.New(xmpp.NSPubSub, "publish").Set("node", node).Add(element.New(xmpp.NSPubSub, "item").Set("id", id))))
	q.notifyNodeChange(ctx, node, element.New(xmpp.NSPubSubEvent, "item").Set("id", id).Add(payload))
}

// accessModelMatches reports whether the requested access model matches the node's (XEP-0060
// §7.1.5).
func accessModelMatches(node string, model []string) bool {
	return len(model) == 0 || isPublicNode(node) == (model[0] != "whitelist")
}

// storeItem stores an item, or deletes it if payload is nil. It returns false if it sent an error
// response or the session ended.
func (q request) storeItem(ctx context.Context, node, id string, payload *element.Element) bool {
	return q.store(ctx, desk.IdempotencyKey{}, itemCommand(node, id, payload), invalidItem) // idempotent, so no key
}

const invalidItem = "an item needs an ID and is limited to 48 KB"

// replaceItems is like storeItem, but also deletes the node's other items, unless the new one is invalid.
func (q request) replaceItems(ctx context.Context, node, id string, payload *element.Element) bool {
	previous := q.nodeItems(ctx, q.m.account, node)
	refused, ok := q.commit(ctx, q.iq, desk.IdempotencyKey{}, itemCommand(node, id, payload))
	if !ok {
		return false
	}

	full := refused != nil && refused.Code == desk.Busy // the item is valid, but needs an old one's space
	if refused != nil && !full {
		q.fail(q.iq, stanza.NotAcceptable, invalidItem)
		return false
	}

	for _, old := range previous {
		if old.Item != id && !q.storeItem(ctx, node, old.Item, nil) {
			return false
		}
	}
	return !full || q.storeItem(ctx, node, id, payload)
}

// itemCommand returns the command that stores an item, or deletes it if payload is nil.
func itemCommand(node, id string, payload *element.Element) *desk.SetAccountData {
	x := &desk.SetAccountData{Namespace: nodeNamespace(node), Item: id}
	if payload != nil {
		x.Data = element.AppendXML(nil, payload, "")
	}
	return x
}

// nodeItems returns the items in one of an account's PEP nodes.
func (c *client) nodeItems(ctx context.Context, account, node string) []*desk.AccountData {
	out, _ := desk.Get(ctx, c.r.store, desk.StaffActor(account, ""), func(r desk.Reader) []*desk.AccountData {
		return r.AccountItems(nodeNamespace(node))
	})
	return out
}

// itemElement returns a stored item as an <item/> in the given namespace, or nil if it is corrupt.
func itemElement(space string, x *desk.AccountData) *element.Element {
	payload, err := element.Parse(x.Data, element.DefaultLimits())
	if err != nil {
		return nil
	}
	return element.New(space, "item").Set("id", x.Item).Add(payload)
}

// getNode handles a request for a node's items (XEP-0060 §6.5).
func getNode(ctx context.Context, q request) {
	query := q.query.First()
	node := query.Attr("node")
	switch {
	case q.target.Kind != xmpp.AccountEntity || !query.Is(xmpp.NSPubSub, "items"):
		q.fail(q.iq, stanza.FeatureNotImplemented, "")
		return
	case q.target.Account != q.m.account && !isPublicNode(node):
		q.fail(q.iq, stanza.ItemNotFound, "") // don't reveal that the node exists
		return
	}

	var wanted []string
	for item := range query.Elements() {
		wanted = append(wanted, item.Attr("id"))
	}

	list := element.New(xmpp.NSPubSub, "items").Set("node", node)
	for _, x := range q.nodeItems(ctx, q.target.Account, node) {
		if len(wanted) == 0 || slices.Contains(wanted, x.Item) {
			list.Add(itemElement(xmpp.NSPubSub, x))
		}
	}

	if list.First() == nil && q.nodeConfig(ctx, q.target.Account, node) == nil {
		q.fail(q.iq, stanza.ItemNotFound, "")
		return
	}
	q.result(q.iq, element.New(xmpp.NSPubSub, "pubsub").Add(list))
}
