// SPDX-License-Identifier: Apache-2.0

package router

import (
	"hash/fnv"
	"io"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/stafftext"
)

// Roster groups. Clients sort them by name, so the numbers put ringing chats at the top.
const (
	groupWaiting = "1 Waiting"
	groupMine    = "2 Mine"
	groupTickets = "3 Tickets"
	groupDesk    = "4 Desk"
	groupStaff   = "5 Staff"
)

// conversationSubscription is the subscription of chats, slots and tickets. Monal counts a contact that
// does not receive the user's presence as a stranger, and can be set to discard its messages.
const conversationSubscription = "both"

// staffGroups returns a colleague's roster groups. On a shared desk, there is one for each library
// that they work for.
func staffGroups(p *desk.Staff, libraries []*desk.Library) (out []string) {
	for _, l := range libraries {
		if len(libraries) > 1 && l.Employs(p) {
			out = append(out, groupStaff+" of "+l.Name)
		}
	}

	if out == nil {
		return []string{groupStaff}
	}
	return out
}

// contact is a roster item (RFC 6121 §2.1.2). The zero value means no contact.
type contact struct {
	jid, name, subscription string
	groups                  []string
	closed                  bool   // a closed chat, or an empty slot
	chat                    uint64 // chat number, or 0
	slot                    uint64 // chat slot number, or 0
}

func (k contact) element() *element.Element {
	el := element.New(xmpp.NSRoster, "item").Set("jid", k.jid).Set("name", k.name).Set("subscription", k.subscription)
	for _, g := range k.groups {
		el.Add(element.Text(xmpp.NSRoster, "group", g))
	}
	return el
}

// hash returns a non-zero hash for detecting changes. Keeping every member's full roster would take
// too much memory.
func (k contact) hash() uint64 {
	h := fnv.New64a()
	for _, s := range append([]string{k.jid, k.name, k.subscription}, k.groups...) {
		io.WriteString(h, s)
		h.Write([]byte{0}) // NUL cannot occur in XML
	}
	return max(h.Sum64(), 1)
}

// maxContactBytes limits the name and the groups of a contact, in bytes.
const maxContactBytes = 4 << 10

// encodeContact encodes the name and groups that an account gives a contact, for storage.
func encodeContact(item *element.Element) []byte {
	el := element.New("", "item").Set("name", item.Attr("name"))
	for g := range item.Named(xmpp.NSRoster, "group") {
		if g.Content() != "" {
			el.Add(element.Text("", "group", g.Content()))
		}
	}

	data := element.AppendXML(nil, el, "")
	if len(data) > maxContactBytes {
		return []byte("<item/>")
	}
	return data
}

func decodeContact(x *desk.AccountData) (contact, bool) {
	el, err := element.Parse(x.Data, element.DefaultLimits())
	if err != nil {
		return contact{}, false
	}

	k := contact{jid: x.Item, name: el.Attr("name"), subscription: "none"}
	for g := range el.Elements() {
		k.groups = append(k.groups, g.Content())
	}
	return k, true
}

// chatName returns a chat's display name in an account's roster.
func chatName(r desk.Reader, chat *desk.Chat, account string) (string, error) {
	d, err := r.Department(chat.Department)
	if err != nil {
		return "", err
	}
	return stafftext.RosterName(chat, d, account, stafftext.PublicNames(r)), nil
}

// isParticipant reports whether an account owns, has joined or is watching a chat.
func isParticipant(chat *desk.Chat, account string) bool {
	owns := chat.Owner == account && (chat.State == desk.Claimed || chat.State == desk.Closed)
	return owns || slices.Contains(chat.Joined, account) || slices.Contains(chat.Watching, account)
}
