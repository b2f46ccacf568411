// SPDX-License-Identifier: Apache-2.0

package router

import (
	"hash/fnv"
	"io"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/console"
	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/element"
)

// The groups of the contact list. Clients sort them by name; the numbers put ringing chats at the top.
const (
	groupWaiting = "1 Waiting"
	groupMine    = "2 Mine"
	groupTickets = "3 Tickets"
	groupDesk    = "4 Desk"
	groupStaff   = "5 Staff"
)

// staffGroups returns the groups of a colleague: if several libraries share the desk, one for each that they work for.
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

// contact is one item of the contact list (RFC 6121 §2.1.2). The zero value is none.
type contact struct {
	jid, name, subscription string
	groups                  []string
	closed                  bool   // a closed chat, or a line without a chat
	chat                    uint64 // the chat of the contact, 0 = none
	line                    uint64 // the fixed line of the contact, 0 = none
}

func (k contact) element() *element.Element {
	el := element.New(xmpp.NSRoster, "item").Set("jid", k.jid).Set("name", k.name).Set("subscription", k.subscription)
	for _, g := range k.groups {
		el.Add(element.Text(xmpp.NSRoster, "group", g))
	}
	return el
}

// hash returns a hash for comparing items, never 0. Keeping the complete list of each member of staff would take too much memory.
func (k contact) hash() uint64 {
	h := fnv.New64a()
	for _, s := range append([]string{k.jid, k.name, k.subscription}, k.groups...) {
		io.WriteString(h, s)
		h.Write([]byte{0}) // in no string that XML can hold
	}
	return max(h.Sum64(), 1)
}

// maxContact limits the name and the groups of a contact, in bytes.
const maxContact = 4 << 10

// encodeContact encodes the name and groups that an account gives a contact, for storage.
func encodeContact(item *element.Element) []byte {
	el := element.New("", "item").Set("name", item.Attr("name"))
	for g := range item.Named(xmpp.NSRoster, "group") {
		if g.Content() != "" {
			el.Add(element.Text("", "group", g.Content()))
		}
	}
	data := element.AppendXML(nil, el, "")
	if len(data) > maxContact {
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

// chatName returns the name of a chat as a contact of an account.
func chatName(r desk.Reader, chat *desk.Chat, account string) (string, error) {
	d, err := r.Department(chat.Department)
	if err != nil {
		return "", err
	}
	return console.RosterName(chat, d, account, console.Names(r)), nil
}

// hasPart reports whether an account may follow a chat's lines.
func hasPart(chat *desk.Chat, account string) bool {
	owns := chat.Owner == account && (chat.State == desk.Claimed || chat.State == desk.Closed)
	return owns || slices.Contains(chat.Joined, account) || slices.Contains(chat.Watching, account)
}
