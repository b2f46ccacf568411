// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// Legacy clients keep bookmarks in private XML storage (XEP-0048), newer ones in a PEP node. The
// server keeps the two in sync (XEP-0402 §5).

const nsBookmarks = "storage:bookmarks"

// withBookmarks replaces the bookmarks in a legacy storage element with those from the PEP node.
func (q request) withBookmarks(ctx context.Context, storage *element.Element) *element.Element {
	items := q.nodeItems(ctx, q.m.account, nodeBookmarks)
	if len(items) == 0 {
		return storage
	}

	storage.Remove(nsBookmarks, "conference")
	for _, x := range items {
		if item := itemElement("", x); item != nil {
			storage.Add(convertBookmark(item.First(), nsBookmarks).Set("jid", x.Item))
		}
	}
	return storage
}

// convertBookmark converts a bookmark from one namespace to the other.
func convertBookmark(from *element.Element, space string) *element.Element {
	to := element.New(space, "conference").Set("name", from.Attr("name")).Set("autojoin", from.Attr("autojoin"))
	for _, name := range []string{"nick", "password"} {
		if text := from.ChildText(from.Space, name); text != "" {
			to.Add(element.Text(space, name, text))
		}
	}
	return to
}

// storeBookmarks copies a legacy client's bookmarks to the PEP node. It returns false if it sent an
// error response or the session ended.
func (q request) storeBookmarks(ctx context.Context, storage *element.Element) bool {
	kept := map[string]bool{}
	for room := range storage.Named(nsBookmarks, "conference") {
		j, err := xmpp.ParseJID(room.Attr("jid"))
		if err != nil {
			continue
		}

		id := j.Bare().String()
		kept[id] = true
		item := convertBookmark(room, nodeBookmarks)
		if old := q.loadElement(ctx, q.m.account, nodeNamespace(nodeBookmarks), id); old != nil {
			item.Add(old.Child(nodeBookmarks, "extensions"))
			if old.String() == item.String() {
				continue
			}
		}

		if !q.storeItem(ctx, nodeBookmarks, id, item) {
			return false
		}
		q.notifyNodeChange(ctx, nodeBookmarks, element.New(xmpp.NSPubSubEvent, "item").Set("id", id).Add(item))
	}

	for _, x := range q.nodeItems(ctx, q.m.account, nodeBookmarks) {
		if kept[x.Item] {
			continue
		}
		if !q.storeItem(ctx, nodeBookmarks, x.Item, nil) {
			return false
		}
		q.notifyNodeChange(ctx, nodeBookmarks, element.New(xmpp.NSPubSubEvent, "retract").Set("id", x.Item))
	}

	return true
}
