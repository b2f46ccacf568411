// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strings"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Account data namespaces for PEP metadata.
const (
	nsNodeConfigs   = xmpp.NSPubSub + "#nodes"         // explicitly created nodes, by name
	nsSubscriptions = xmpp.NSPubSub + "#subscriptions" // the account's subscriptions, by subscriptionKey
)

const fixedAccessModel = "this node's access model can't be changed"

// failPubSub responds with a stanza error and a pubsub-specific condition.
func (q request) failPubSub(cond stanza.Condition, specific, text string) {
	q.sendError(q.iq, &xmpp.StanzaError{Condition: cond, Text: text, App: element.New(xmpp.NSPubSub+"#errors", specific)})
}

// nodeConfig returns a node's configuration, or nil if it was not explicitly created.
func (q request) nodeConfig(ctx context.Context, account, node string) *element.Element {
	return q.loadElement(ctx, account, nsNodeConfigs, node)
}

// createNode creates an empty node (XEP-0060 §8.1). Of its configuration, only max_items is stored.
func (q request) createNode(ctx context.Context, node string) {
	options := formValues(q.query.Child(xmpp.NSPubSub, "configure").Child(xmpp.NSForm, "x"))
	switch {
	case q.nodeConfig(ctx, q.m.account, node) != nil || len(q.nodeItems(ctx, q.m.account, node)) > 0:
		q.fail(q.iq, stanza.Conflict, "the node already exists")
	case !accessModelMatches(node, options["pubsub#access_model"]):
		q.failPubSub(stanza.NotAcceptable, "unsupported-access-model", fixedAccessModel)
	default:
		config := element.New("", "node").Set("max_items", strings.Join(options["pubsub#max_items"], ""))
		q.saveElement(ctx, nsNodeConfigs, node, config)
	}
}

// clearNode deletes or purges a node, and notifies its subscribers (XEP-0060 §8.4, §8.5). It
// succeeds even if the node does not exist: an auto-created node leaves no record once it is empty.
func clearNode(ctx context.Context, q request) {
	action := q.query.First()
	node := action.Attr("node")
	if !action.Is(xmpp.NSPubSubOwner, "delete") && !action.Is(xmpp.NSPubSubOwner, "purge") {
		q.fail(q.iq, stanza.FeatureNotImplemented, "node configuration is not supported")
		return
	}

	items := q.nodeItems(ctx, q.m.account, node)
	for _, x := range items {
		if !q.storeItem(ctx, node, x.Item, nil) {
			return
		}
	}

	created := q.nodeConfig(ctx, q.m.account, node) != nil
	if created && action.Local == "delete" {
		if !q.store(ctx, desk.IdempotencyKey{}, &desk.SetAccountData{Namespace: nsNodeConfigs, Item: node}, "invalid node name") {
			return
		}
	}

	q.result(q.iq, nil)
	if created || len(items) > 0 {
		q.notifySubscribers(ctx, element.New(xmpp.NSPubSubEvent, action.Local).Set("node", node))
	}
}

// subscriptionKey identifies the subscription of a bare or full JID to a node at the JID owner.
func subscriptionKey(subscriber, owner, node string) string {
	return subscriber + " " + owner + " " + node
}

// setSubscription handles an explicit subscribe or unsubscribe request (XEP-0060 §6.1, §6.2). Like
// a subscription through entity capabilities, it does not depend on the node's existence.
func (q request) setSubscription(ctx context.Context, action *element.Element) {
	node := action.Attr("node")
	subscriber, err := xmpp.ParseJID(action.Attr("jid"))
	readable := q.target.Account == q.m.account || isPublicNode(node)
	switch {
	case err != nil || subscriber.Bare().String() != q.s.Bare():
		q.failPubSub(stanza.BadRequest, "invalid-jid", "you can only subscribe your own JID")
		return
	case q.target.Kind != xmpp.AccountEntity || !readable:
		q.fail(q.iq, stanza.ItemNotFound, "")
		return
	}

	owner := q.r.domains.Account(q.target.Account)
	x := &desk.SetAccountData{Namespace: nsSubscriptions, Item: subscriptionKey(subscriber.String(), owner, node)}
	if action.Local == "unsubscribe" {
		if q.m.hasSubscription(ctx, x.Item) {
			q.saveData(ctx, x)
		} else {
			q.failPubSub(stanza.UnexpectedRequest, "not-subscribed", "")
		}
		return
	}

	subscription := element.New(xmpp.NSPubSub, "subscription").
		Set("node", node).Set("jid", subscriber.String()).Set("subscription", "subscribed")
	x.Data = element.AppendXML(nil, subscription, "")
	if q.store(ctx, q.key(q.num), x, "invalid node name") {
		q.result(q.iq, element.New(xmpp.NSPubSub, "pubsub").Add(subscription))
		q.sendLastItem(ctx, q.target.Account, node)
	}
}

// hasSubscription reports whether the account has the explicit subscription with the given key.
func (m *member) hasSubscription(ctx context.Context, key string) bool {
	data, _ := get(ctx, m, func(r desk.Reader) []byte { return r.AccountData(nsSubscriptions, key) })
	return len(data) > 0
}
